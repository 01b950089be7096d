# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds certificates that Apache accepts and browsers do not: expired, or made for another name."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Mapping, Sequence

from .....host.files import read_text
from ...config.lines import read_lines
from ...config.mod_jk.apache_parser import parse_apache
from ...config.mod_jk.parser import ParsedSite

_WARNING_DAYS = 14


def _run_openssl(pem: str, *arguments: str) -> str:
    command = ["openssl", "x509", "-noout", *arguments]
    return subprocess.run(command, input=pem, capture_output=True, text=True, check=False).stdout  # noqa: S603 - no shell; our own arguments


def _expires_within(pem: str, days: int) -> bool:
    return "will expire" in _run_openssl(pem, "-checkend", str(days * 86400))


def _list_certificate_flaws(pem: str, names: Sequence[str]) -> list[str]:
    flaws = [
        f"is not valid for {name}"
        for name in names
        if "*" not in name and "NOT" in _run_openssl(pem, "-checkhost", name)
    ]
    return flaws + (["has expired"] if _expires_within(pem, 0) else [])


def check_certificates(sites: Sequence[ParsedSite], new_files: Mapping[str, str]) -> tuple[list[str], list[str]]:
    """Return the errors and the warnings about the certificates of these sites.

    ``new_files``: path -> PEM text of those that the role is going to write.
    A flaw is an error only if the certificate in use does not have it.
    """
    errors: list[str] = []
    warnings: list[str] = []
    for site in sites:
        path = site.host.scope.get("sslcertificatefile")
        where = site.host.where
        if not path:
            continue
        if not shutil.which("openssl"):
            warnings.append(f"{where}: not checked: the certificate, because openssl is not installed")
            continue
        live_hosts = parse_apache(read_lines(site.path), {}).virtual_hosts
        in_use = "".join(read_text(host.scope.get("sslcertificatefile")) for host in live_hosts if host.is_tls)
        pem = new_files.get(path) or read_text(path)
        for flaw in _list_certificate_flaws(pem, site.host.names):
            messages = errors if in_use and flaw not in _list_certificate_flaws(in_use, site.host.names) else warnings
            messages.append(f"{where}: the certificate {flaw}. Browsers will refuse it. Check tls in mod_jk_sites")
        if _expires_within(pem, _WARNING_DAYS) and not _expires_within(pem, 0):
            warnings.append(f"{where}: the certificate expires within {_WARNING_DAYS} days. Renew it")
    return errors, warnings
