# SPDX-License-Identifier: Apache-2.0
"""The AWS control plane, accessed through boto3. Imported only when needed.

1. Credentials come from the AWS credential provider chain. This module never stores, displays
   or logs them.
2. Queries are attempted up to three times, unless AWS denies access, which a retry with the
   same credentials would not change. Changes are sent only once, because a request that timed
   out may have succeeded, and a retry could hide that. Each call has its own client, so a stale
   connection is never reused.
3. botocore's ``before-send`` event shows whether a change request was sent. If it was sent and
   no complete response was received from AWS, the outcome is reported as unknown.
4. The optional query, ``describe_briefly``, is attempted once and never prompts. Its time limit
   includes name resolution and obtaining credentials, which botocore's timeouts do not cover.

Source: AWS CloudHSM API Reference; botocore's service model, version 2017-04-28.
"""

import getpass
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Mapping
from contextlib import closing, suppress
from typing import Any

import boto3
import botocore.session
from botocore import exceptions as boto
from botocore.config import Config
from botocore.credentials import ProcessProvider, create_credential_resolver
from botocore.parsers import ResponseParserError

from approver_gui.cluster.port import (
    AwsClusterState,
    ClusterDescription,
    HsmDescription,
    NewCluster,
    no_such_kind,
)
from approver_gui.errors import ApproverError, HsmUnreachableError
from approver_gui.features.setup.cluster import aws_answers
from approver_gui.text import Sentence, say

MAX_PAGES = 100
_PER_PAGE = 25
_CONNECT_S = 10
_READ_S = 20
_BRIEF_S = 5
_QUERY_ATTEMPTS = 3
_ONCE = 1
_SENDING = "before-send.cloudhsm-v2"
_RETRY_EVENT = "needs-retry.cloudhsm-v2"
type _Answer = Mapping[str, object]

_UNREADABLE = (
    ResponseParserError,
    LookupError,
    ValueError,
    TypeError,
    AttributeError,
    ArithmeticError,
    RecursionError,
)
"""The exceptions that botocore's parsers raise for a malformed response."""
_NO_LOGIN = (RuntimeError, EOFError, OSError)
"""The exceptions for expired credentials, a missing MFA code and an unreadable token file."""
_DESKTOP_VARIABLES = ("DISPLAY", "WAYLAND_DISPLAY", "BROWSER", "GPG_TTY")


class AwsControlPlane:
    """A ``port.ControlPlane`` for one AWS region and account. It connects lazily.

    In addition to the errors of that interface, queries raise ``UnexpectedAnswerError`` for an
    unusable response. ``endpoint`` is the URL of a service to use instead of AWS.
    """

    def __init__(
        self,
        region: str = "",
        profile: str = "",
        *,
        environ: Mapping[str, str] = os.environ,
        session: boto3.Session | None = None,
        endpoint: str = "",
        read_s: float = _READ_S,
    ) -> None:
        # boto3 does not read this variable
        self._region = region or environ.get("AWS_REGION", "")
        self._profile = profile
        self._session = session
        self._endpoint = endpoint
        self._read_s = read_s

    # --- Queries ---

    def clusters(self) -> tuple[ClusterDescription, ...]:
        return tuple(
            cluster for cluster in self._listed() if cluster.state != AwsClusterState.DELETED
        )

    def describe(self, cluster_id: str) -> ClusterDescription:
        for cluster in self._listed(Filters={"clusterIds": [cluster_id]}):
            if cluster.cluster_id == cluster_id:
                return cluster
        raise aws_answers.no_cluster(cluster_id)

    def describe_briefly(self, cluster_id: str) -> ClusterDescription:
        query = _BriefQuery(lambda: self.describe(cluster_id))
        return query.result(min(_BRIEF_S, self._read_s))

    def _listed(self, **filters: object) -> tuple[ClusterDescription, ...]:
        params: dict[str, object] = {"MaxResults": _PER_PAGE, **filters}
        clusters: list[ClusterDescription] = []
        for _ in range(MAX_PAGES):
            answer = self._query(params)
            try:
                page, token = aws_answers.page_of(answer)
            except ValueError as error:
                raise aws_answers.unexpected_response(
                    say("The list of clusters does not match the format of the AWS API.")
                ) from error
            clusters += page
            if not token:
                return tuple(clusters)
            params["NextToken"] = token
        raise aws_answers.unexpected_response(say("The list of clusters has too many pages."))

    # --- Changes ---

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        if not new_cluster.subnets:
            raise aws_answers.no_subnets()
        if why := new_cluster.problem_at_aws():
            raise no_such_kind(why)
        return self._change(
            "create_cluster",
            {
                "HsmType": new_cluster.hsm_type,
                "SubnetIds": list(new_cluster.subnets),
                "Mode": new_cluster.mode,
            },
            lambda answer: aws_answers.cluster_of(answer.get("Cluster")),
            say("Creation of a cluster was requested."),
            say(
                "Check the list of clusters. If it contains a new cluster, continue with that"
                " one. If none appears within a few minutes, create the cluster again."
            ),
        )

    def create_hsm(self, cluster_id: str, zone: str) -> HsmDescription:
        message = say("A new HSM was requested for {cluster} in {zone}.")
        return self._change(
            "create_hsm",
            {"ClusterId": cluster_id, "AvailabilityZone": zone},
            lambda answer: aws_answers.hsm_of(answer.get("Hsm")),
            message.format(cluster=cluster_id, zone=zone),
            say(
                "Check the cluster's HSMs before you add another. You are charged for each one."
            ),
        )

    def initialise(self, cluster_id: str, signed: bytes, anchor: bytes) -> None:
        self._change(
            "initialize_cluster",
            {
                "ClusterId": cluster_id,
                "SignedCert": signed.decode("ascii"),
                "TrustAnchor": anchor.decode("ascii"),
            },
            lambda answer: aws_answers.text_of(answer, "State"),
            say("Initialisation of {cluster} was requested.").format(cluster=cluster_id),
            say(
                "Check the cluster's state. INITIALIZE_IN_PROGRESS or INITIALIZED means that"
                " the request succeeded. If the state is still UNINITIALIZED after a few"
                " minutes, it failed and you can try again."
            ),
        )

    def delete_hsm(self, cluster_id: str, hsm_id: str) -> None:
        self._change(
            "delete_hsm",
            {"ClusterId": cluster_id, "HsmId": hsm_id},
            lambda answer: aws_answers.text_of(answer, "HsmId"),
            say("Deletion of {hsm} in {cluster} was requested.").format(
                hsm=hsm_id, cluster=cluster_id
            ),
            say(
                "Check the cluster's HSMs. You are charged for an HSM for as long as it exists."
            ),
        )

    def delete_cluster(self, cluster_id: str) -> None:
        self._change(
            "delete_cluster",
            {"ClusterId": cluster_id},
            lambda answer: aws_answers.cluster_of(answer.get("Cluster")),
            say("Deletion of {cluster} was requested.").format(cluster=cluster_id),
            say("Check whether the cluster is still in the list of clusters."),
        )

    # --- Sending requests ---

    def _query(self, params: Mapping[str, object]) -> _Answer:
        try:
            with closing(self._client(_ONCE if _brief_query() else _QUERY_ATTEMPTS)) as client:
                client.meta.events.register_first(_RETRY_EVENT, _should_retry)
                return dict(client.describe_clusters(**params))
        except boto.ClientError as error:
            raise _translate_error(_denial(error)) from error
        except boto.BotoCoreError as error:
            raise self._unreachable(error) from None  # the cause may quote credential sources
        except _UNREADABLE as error:
            raise aws_answers.unexpected_response(
                say("The response is not in the format that AWS uses.")
            ) from error
        except _NO_LOGIN as error:
            raise aws_answers.no_credentials(type(error).__name__) from None

    def _change[A](
        self,
        operation: str,
        params: Mapping[str, object],
        read: Callable[[_Answer], A],
        action: Sentence,
        hint: Sentence,
    ) -> A:
        sent: list[str] = []
        try:
            with closing(self._client(_ONCE)) as client:
                client.meta.events.register(_SENDING, lambda **_: sent.append(operation))
                return read(getattr(client, operation)(**params))
        except boto.ClientError as error:
            denial = _denial(error)
            if sent and not denial.proves_nothing_done:
                reason = f"{denial.code} {denial.sentence}"
                raise aws_answers.unknown(action, reason, hint) from error
            raise _translate_error(denial) from error
        except boto.BotoCoreError as error:
            if sent and not _failed_before_sending(error):
                raise aws_answers.unknown(action, str(error), hint) from error
            raise self._unreachable(error) from None  # the cause may quote credential sources
        except _UNREADABLE as error:
            if not sent:
                raise  # a bug in this program
            raise aws_answers.unknown(action, type(error).__name__, hint) from error
        except _NO_LOGIN as error:
            if sent:
                raise aws_answers.unknown(action, type(error).__name__, hint) from error
            raise aws_answers.no_credentials(type(error).__name__) from None

    def _client(self, attempts: int) -> Any:  # noqa: ANN401 -- boto3 makes its class at run time
        if self._session is None:
            self._session = _new_session(self._region, self._profile)
        create_client = self._session.client
        try:
            return create_client(
                "cloudhsmv2",
                region_name=self._region or None,
                endpoint_url=self._endpoint or None,
                config=Config(
                    connect_timeout=_CONNECT_S,
                    read_timeout=self._read_s,
                    retries={"mode": "standard", "total_max_attempts": attempts},
                ),
            )
        except boto.BotoCoreError:
            raise  # some are also ValueErrors
        except _UNREADABLE as error:  # such as invalid output of a credential_process
            raise aws_answers.no_credentials(type(error).__name__) from None

    def _unreachable(self, error: boto.BotoCoreError) -> HsmUnreachableError:
        match error:
            case boto.NoRegionError():
                return aws_answers.no_region()
            case boto.InvalidRegionError() | boto.EndpointProviderError():
                return aws_answers.bad_region(self._region)
            case boto.ProfileNotFound():
                return aws_answers.no_profile(self._profile)
            case boto.MissingDependencyException():  # botocore raises it only for awscrt
                return aws_answers.no_awscrt()
            case boto.ParamValidationError():
                raise error  # a bug in this program
            case boto.ConnectionError() | boto.HTTPClientError():
                return aws_answers.no_network(str(error))
            case _:
                return aws_answers.no_credentials(type(error).__name__)


class _BriefQuery(threading.Thread):
    """A query with a time limit. Credential providers do not prompt in its thread."""

    def __init__(self, describe: Callable[[], ClusterDescription]) -> None:
        super().__init__(name="aws-query", daemon=True)
        self._describe = describe
        self._outcome: ClusterDescription | ApproverError = aws_answers.no_network(
            "TimeoutError"
        )
        self._processes: list[subprocess.Popen[bytes]] = []
        self._process_lock = threading.Lock()
        self._has_ended = False

    def run(self) -> None:
        try:
            self._outcome = self._describe()
        except ApproverError as error:
            self._outcome = error
        except Exception as error:  # noqa: BLE001 -- credential providers can raise anything
            self._outcome = aws_answers.no_credentials(type(error).__name__)

    def result(self, timeout_s: float) -> ClusterDescription:
        self.start()
        try:
            self.join(timeout_s)
            outcome = self._outcome
        finally:
            has_killed = self._kill_processes()
        if isinstance(outcome, ApproverError):
            raise aws_answers.no_credentials("TimeoutError") if has_killed else outcome
        return outcome

    def start_process(self, command: list[str]) -> subprocess.Popen[bytes]:
        """Start a credential_process without input, a terminal or a display."""
        environ = dict(os.environ)
        for name in _DESKTOP_VARIABLES:
            environ.pop(name, None)
        with self._process_lock:
            if self._has_ended:
                raise TimeoutError
            process = subprocess.Popen(  # noqa: S603 -- from the user's AWS profile
                command,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                env=environ,
                start_new_session=True,
            )
            self._processes.append(process)
        return process

    def _kill_processes(self) -> bool:
        """End unfinished processes and their children, and return whether there were any."""
        with self._process_lock:
            self._has_ended = True
        running = [process for process in self._processes if process.returncode is None]
        for process in running:
            with suppress(OSError):
                if sys.platform == "win32":
                    process.kill()
                else:
                    os.killpg(process.pid, signal.SIGKILL)
        return bool(running)


def _brief_query() -> _BriefQuery | None:
    thread = threading.current_thread()
    return thread if isinstance(thread, _BriefQuery) else None


def _ask_mfa_code(prompt: str) -> str:
    if _brief_query():
        raise HsmUnreachableError(
            say("The AWS profile needs an MFA code"),
            say("This query never asks for one."),
            say("Choose another profile, or add it to ~/.aws/config."),
        )
    return getpass.getpass(prompt)


def _start_process(command: list[str], *, stdout: int, stderr: int) -> subprocess.Popen[bytes]:
    if query := _brief_query():
        return query.start_process(command)
    return subprocess.Popen(command, stdout=stdout, stderr=stderr)  # noqa: S603 -- as above


def _new_session(region: str, profile: str) -> boto3.Session:
    """Create a session with the usual credential providers, which a brief query can share."""
    session = botocore.session.Session(profile=profile or None)
    if _brief_query():  # for the requests to STS and IAM Identity Center
        session.set_default_client_config(Config(retries={"total_max_attempts": _ONCE}))

    def process_provider(name: str) -> ProcessProvider:
        return ProcessProvider(name, lambda: session.full_config, popen=_start_process)

    # botocore has no public way to configure the providers of its default chain.
    chain: Any = create_credential_resolver(session, region_name=region or None)
    chain.get_provider("custom-process")._popen = _start_process  # noqa: SLF001
    roles = chain.get_provider("assume-role")
    roles._prompter = _ask_mfa_code  # noqa: SLF001
    roles._profile_provider_builder._create_process_provider = process_provider  # noqa: SLF001
    session.register_component("credential_provider", chain)
    return boto3.Session(botocore_session=session)


def _should_retry(response: tuple[object, _Answer] | None, **_: object) -> bool | None:
    """Tell botocore not to retry a request to which AWS denied access.

    Returns False in that case, and otherwise None, which leaves the decision to botocore. Newer
    botocore versions retry after an expired token, which only helps if the token can be renewed
    automatically.
    """
    details = response[1].get("Error") if response else None
    code = str(details.get("Code", "")) if isinstance(details, dict) else ""
    return False if aws_answers.denies_access(code) else None


def _failed_before_sending(error: boto.BotoCoreError) -> bool:
    """Return whether the error occurred before a connection was established."""
    if isinstance(error, boto.SSLError):
        return "CERTIFICATE_VERIFY_FAILED" in str(error)
    return isinstance(error, boto.ConnectionError)


def _translate_error(denial: aws_answers.AwsError) -> ApproverError:
    return aws_answers.refused(denial) if denial.is_of_aws else aws_answers.not_aws(denial)


def _denial(error: boto.ClientError) -> aws_answers.AwsError:
    details = error.response.get("Error", {})
    status = error.response.get("ResponseMetadata", {}).get("HTTPStatusCode", 0)
    return aws_answers.AwsError(
        str(details.get("Code", "")), str(details.get("Message", "")), status
    )
