# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Request attributes: Apache sends one for each JkEnvVar, and Tomcat answers 403 unless its connector allows it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

_DIRECTIVE = re.compile(r"""^[ \t]*JkEnvVar[ \t]+["']?([^\s"']+).*\n?""", re.IGNORECASE | re.MULTILINE)
#: Source: allowedRequestAttributesPattern in the reference of Tomcat's AJP connector.
_ALWAYS_ALLOWED = re.compile(
    r"JK_LB_ACTIVATION|AJP_(LOCAL_ADDR|REMOTE_PORT|SSL_PROTOCOL)|CERT_(ISSUER|SUBJECT|COOKIE|FLAGS|SERIALNUMBER)"
    r"|HTTPS_(SERVER_SUBJECT|SERVER_ISSUER|SECRETKEYSIZE|KEYSIZE)"
)


def list_sent_attributes(apache_text: str) -> list[str]:
    """Return the names of the attributes that these lines of Apache's configuration send."""
    return _DIRECTIVE.findall(apache_text)


def remove_sent_attributes(apache_text: str, names: Collection[str]) -> str:
    """Return the text without the JkEnvVar lines for these names."""
    return _DIRECTIVE.sub(lambda match: "" if match[1] in names else match[0], apache_text)


def build_attribute_pattern(names: Iterable[str]) -> str:
    """Return an allowedRequestAttributesPattern for exactly these names."""
    return "|".join(re.sub(r"[^\w-]", r"\\\g<0>", name) for name in names)


def list_plain_names(pattern: str) -> list[str]:
    """Return the names in a pattern that ``build_attribute_pattern`` has made."""
    return [part.replace("\\", "") for part in pattern.split("|") if re.fullmatch(r"([\w-]|\\\W)+", part)]


def list_refused_attributes(pattern: str, names: Iterable[str]) -> list[str]:
    """Return the names that a connector with this pattern refuses. A pattern that only Java can read allows all."""
    try:
        allowed = re.compile(pattern)
    except re.error:
        return []
    return [name for name in names if not allowed.fullmatch(name) and not _ALWAYS_ALLOWED.fullmatch(name)]
