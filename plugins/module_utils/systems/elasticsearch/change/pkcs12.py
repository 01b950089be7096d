# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the PKCS#12 files of a node with openssl. Passwords go to its standard input."""

from __future__ import annotations

import os
import re
import shutil

from ....host.accounts import ROOT
from ....host.certificates import WARNING_DAYS
from ....pipeline.errors import ValidationError
from ....trust.files import describe_unsafe_files
from ..config.settings import HTTP_CA, HTTP_STORES
from ..read.local import LocalNode
from ..types import Config

_STORE_PATH = re.compile(r"xpack\.security\.(http|transport)\.ssl\.(key|trust)store\.path")
_CERTIFICATE = re.compile(
    r"^subject=(?P<subject>[^\n]*)\n+issuer=(?P<issuer>[^\n]*)\n+(?P<pem>-----BEGIN .*?-----END CERTIFICATE-----\n)",
    re.MULTILINE | re.DOTALL,
)


def _read_certificates(node: LocalNode, config: Config, setting: str) -> list[re.Match[str]]:
    """Return the certificates in the file that a setting names.

    Raises ValidationError if its password is wrong, and OSError if it cannot be read for another reason.
    """
    path = os.path.join(config["config_dir"], str(config["settings"][setting]))
    prefix = setting.removesuffix("path")
    password = config["keystore"].get(f"{prefix}secure_password", config["settings"].get(f"{prefix}password"))
    if not os.path.isfile(path):
        raise OSError(f"{path} does not exist. Put it there before the node starts")
    if not shutil.which("openssl"):
        raise OSError(f"{path} is not checked. Install openssl on the node")
    reason = describe_unsafe_files([path])
    account = node.service.account if reason else ROOT
    if reason and account.uid == 0:
        raise OSError(f"{path} is not checked until the user {node.service.service_user} exists: {reason}")
    command = ["timeout", "30", "openssl", "pkcs12", "-in", path, "-nokeys", "-passin", "stdin"]
    code, output, error = node.run_as(account, command, data=f"{password or ''}\n")
    if code:
        # Files from older versions of Java use RC2, which openssl 3 reads only with this option.
        code, output, _error = node.run_as(account, [*command, "-legacy"], data=f"{password or ''}\n")
    if not code:
        return list(_CERTIFICATE.finditer(output))
    if password is not None and "invalid password" in error:
        layer, store = setting.split(".")[2::2]
        raise ValidationError(f"the password of {path} is wrong. Correct {store}_password in elasticsearch_{layer}_tls")
    raise OSError(f"{path} is not checked: it is not a PKCS#12 file, or its password is not declared")


def check_stores(node: LocalNode, config: Config) -> tuple[list[str], list[str]]:
    """Return an error for each wrong password, and a warning for each file that is unreadable or expires soon."""
    errors = []
    warnings = []
    check_end = ["openssl", "x509", "-noout", "-checkend", str(WARNING_DAYS * 86400)]
    for setting in filter(_STORE_PATH.fullmatch, config["settings"]):
        try:
            certificates = _read_certificates(node, config, setting)
        except ValidationError as error:
            errors += error.messages
        except OSError as error:
            warnings.append(str(error))
        else:
            warnings += [
                f"the certificate {certificate['subject'].strip()} in {config['settings'][setting]} has expired, "
                f"or expires within {WARNING_DAYS} days. Renew it"
                for certificate in certificates
                if node.run_as(node.service.account, check_end, data=certificate["pem"])[0]
            ]
    return list(dict.fromkeys(errors)), list(dict.fromkeys(warnings))


def read_http_ca(node: LocalNode, config: Config) -> str:
    """Return the root certificates in the PKCS#12 files for HTTP, as PEM. Empty if a setting names a CA in that form.

    The modules and the drills cannot read PKCS#12.
    """
    roots = []
    for setting in HTTP_STORES:
        if not (setting in config["settings"] and HTTP_CA not in config["settings"]):
            continue
        try:
            certificates = _read_certificates(node, config, setting)
        except (ValidationError, OSError):
            continue  # check_stores reports it
        roots += [certificate["pem"] for certificate in certificates if certificate["subject"] == certificate["issuer"]]
    return "".join(dict.fromkeys(roots))
