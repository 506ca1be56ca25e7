# SPDX-License-Identifier: Apache-2.0
"""The order of magnitude of each currency, so that a fixed threshold has a similar value.

These are not exchange rates. A currency that is not listed counts like the euro.
"""

from decimal import Decimal

_CODES_BY_EXPONENT = {
    -5: "BTC XBT",
    -3: "ETH",
    1: "AED BOB BRL BWP CNH CNY CZK DKK GHS GTQ HKD HNL ILS MAD MDL MOP MXN MYR NAD NOK PEN PLN"
    " QAR RON SAR SEK TJS TTD ZAR ZMW",
    2: "AFN ALL BDT DOP DZD EGP ETB INR ISK JMD JPY KES KGS MKD MUR MZN NIO NPR PHP RSD RUB THB"
    " TRY TWD UAH UYU XPF",
    3: "AMD AOA ARS CDF CLP CRC HUF IQD KRW KZT LKR MMK MWK NGN PKR RWF TZS XAF XOF",
    4: "COP GNF IDR KHR LAK MGA MNT PYG UGX UZS VND",
    5: "IRR LBP",
}
_SCALES = {
    code: Decimal(10) ** exponent
    for exponent, codes in _CODES_BY_EXPONENT.items()
    for code in codes.split()
} | dict.fromkeys(("BHD", "KWD", "OMR"), Decimal("0.3"))


def currency_scale(code: str) -> Decimal:
    """Return the units of a currency that are worth very roughly one euro."""
    return _SCALES.get(code, Decimal(1))
