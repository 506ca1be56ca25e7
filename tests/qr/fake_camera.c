// SPDX-License-Identifier: Apache-2.0
/* A camera that is a file of YUYV pictures: answers the requests for it with the kernel's own
   structures, so that a wrong offset or size on the other side shows. LD_PRELOAD it. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <linux/videodev2.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
static unsigned width = 1280, height = 720, count, next, queued, streams;
static unsigned extra_caps;
static char *mine; /* read at load time: the reader clears its environment */
__attribute__((constructor)) static void start(void) { mine = getenv("FAKE_CAMERA"); if (mine) mine = strdup(mine);
    if (getenv("FAKE_IO_MC")) extra_caps = V4L2_CAP_IO_MC; }
int ioctl(int fd, unsigned long request, ...) {
    va_list rest; va_start(rest, request); void *at = va_arg(rest, void *); va_end(rest);
    static int (*real)(int, unsigned long, void *);
    if (!real) real = dlsym(RTLD_NEXT, "ioctl");
    char link[64], path[4096];
    strcpy(link, "/proc/self/fd/"); char n[12]; int i = 0, v = fd; do n[i++] = '0' + v % 10; while (v /= 10);
    char *end = link + 14; while (i) *end++ = n[--i]; *end = 0;
    ssize_t got = readlink(link, path, sizeof path - 1);
    if (!mine || got < 0 || (path[got] = 0, strcmp(path, mine))) return real(fd, request, at);
    unsigned size = width * height * 2;
    switch ((unsigned)request) {
    case VIDIOC_QUERYCAP: { struct v4l2_capability *c = at; memset(c, 0, sizeof *c);
        strcpy((char *)c->card, "Integrated Camera"); c->capabilities = V4L2_CAP_VIDEO_CAPTURE | V4L2_CAP_STREAMING | V4L2_CAP_DEVICE_CAPS;
        c->device_caps = V4L2_CAP_VIDEO_CAPTURE | V4L2_CAP_STREAMING | extra_caps; return 0; }
    case VIDIOC_S_FMT: { struct v4l2_format *f = at; if (f->type != V4L2_BUF_TYPE_VIDEO_CAPTURE) { errno = EINVAL; return -1; }
        f->fmt.pix.width = width; f->fmt.pix.height = height; f->fmt.pix.pixelformat = V4L2_PIX_FMT_YUYV;
        f->fmt.pix.bytesperline = width * 2; f->fmt.pix.sizeimage = size; return 0; }
    case VIDIOC_REQBUFS: { struct v4l2_requestbuffers *r = at; if (r->memory != V4L2_MEMORY_MMAP || r->type != 1) { errno = EINVAL; return -1; }
        struct stat s; fstat(fd, &s); count = s.st_size / size; r->count = count; return 0; }
    case VIDIOC_QUERYBUF: { struct v4l2_buffer *b = at; if (b->index >= count || b->type != 1) { errno = EINVAL; return -1; }
        b->m.offset = b->index * size; b->length = size; return 0; }
    case VIDIOC_QBUF: { struct v4l2_buffer *b = at; if (b->index >= count || b->memory != V4L2_MEMORY_MMAP) { errno = EINVAL; return -1; }
        queued++; return 0; }
    case VIDIOC_STREAMON: if (*(int *)at != 1 || queued != count) { errno = EINVAL; return -1; } streams = 1; return 0;
    case VIDIOC_STREAMOFF: streams = 0; return 0;
    case VIDIOC_DQBUF: { struct v4l2_buffer *b = at; if (!streams || b->memory != V4L2_MEMORY_MMAP) { errno = EINVAL; return -1; }
        b->index = next++ % count; b->bytesused = size; b->flags = V4L2_BUF_FLAG_MAPPED; queued--; return 0; }
    }
    errno = ENOTTY; return -1;
}
