# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster's own CA and the certificates of its nodes, in a directory. Uses openssl."""

from __future__ import annotations

import ipaddress
import os
import re
import secrets
import shutil
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from ....host.deletion import remove_tree
from ....host.files import read_text
from ....host.git import ignore_in_git
from ....pipeline.errors import ValidationError

#: in the directory of the CA: the CA that replaces it when a rotation ends
NEXT_DIR = "next"
#: for git, also in the directories below
KEY_FILES = "*.key"
_NAME = re.compile(r"(\*\.)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?")
_SUBJECT_NAME = re.compile(r"(?:DNS|IP Address):([^,\s]+)")
_RENEW_S = 30 * 86400
CA_DAYS = 3650
_NEW_KEY = "genpkey -algorithm ec -pkeyopt ec_paramgen_curve:prime256v1 -out".split()
#: The CA signs nodes only. A node is both client and server of the others.
_CA_EXTENSIONS = (
    "basicConstraints = critical, CA:TRUE, pathlen:0\nkeyUsage = critical, keyCertSign, cRLSign\n"
    "subjectKeyIdentifier = hash\n"
)
_NODE_EXTENSIONS = (
    "basicConstraints = critical, CA:FALSE\nkeyUsage = critical, digitalSignature, keyAgreement\n"
    "extendedKeyUsage = serverAuth, clientAuth\nauthorityKeyIdentifier = keyid\n"
)


def _run_openssl(*arguments: str, is_required: bool = False) -> str:
    """Return the output of openssl, or an empty string if it fails."""
    if not shutil.which("openssl"):
        raise ValidationError("openssl is missing on the machine that has the CA. Install it")
    process = subprocess.run(["openssl", *arguments], capture_output=True, text=True, check=False)  # noqa: S603, S607 - from the caller's PATH
    if process.returncode and is_required:
        raise ValidationError(f"openssl {arguments[0]}: {process.stderr.strip()}")
    return "" if process.returncode else process.stdout


def read_certificates(path: str) -> list[str]:
    """Return the certificates in a PEM file; none if it does not exist."""
    return re.findall(r"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----\n", read_text(path))


def format_subject_names(names: Iterable[str]) -> str:
    """Return host names and addresses as openssl takes them: ``DNS:es1, IP:192.0.2.1``. Raises ValidationError."""
    entries = set()
    for name in names:
        try:
            entries.add(f"IP:{ipaddress.ip_address(name)}")
        except ValueError:
            if not _NAME.fullmatch(name):
                raise ValidationError(
                    f"elasticsearch_certificate_names: invalid host name or address {name!r}"
                ) from None
            entries.add(f"DNS:{name}")
    return ", ".join(sorted(entries))


def list_renewal_reasons(directory: str, name: str, names: Iterable[str]) -> list[str]:
    """Return why the certificate of a node has to be made; empty when it is right. Raises ValidationError."""
    if name == "ca":
        raise ValidationError("ca.crt is the certificate of the CA. Give this host another name in the inventory")
    missing_ca_files = [path for path in (f"{directory}/ca.crt", f"{directory}/ca.key") if not os.path.exists(path)]
    if len(missing_ca_files) == 1:
        raise ValidationError(
            f"{missing_ca_files[0]} is missing. Restore it from a backup: the nodes trust no other CA"
        )
    reasons = check_certificate(directory, name, names)
    return ["there is none"] if missing_ca_files else reasons


def check_certificate(directory: str, name: str, names: Iterable[str]) -> list[str]:
    """Return what is wrong with NAME.crt, judged by its key and by ca.crt. Raises ValidationError."""
    desired_names = format_subject_names(names)
    crt = f"{directory}/{name}.crt"
    if not os.path.exists(crt):
        return ["there is none"]
    output = _run_openssl("x509", "-in", crt, "-noout", "-pubkey", "-ext", "subjectAltName")
    current_names = format_subject_names(_SUBJECT_NAME.findall(output))
    checks = {
        f"it is for {current_names}": current_names == desired_names,
        "another CA has signed it": _run_openssl("verify", "-no_check_time", "-CAfile", f"{directory}/ca.crt", crt),
        "its key is another one": (_run_openssl("pkey", "-in", f"{directory}/{name}.key", "-pubout") or "no key")
        in output,
        "it ends soon": _run_openssl("x509", "-in", crt, "-noout", "-checkend", str(_RENEW_S)),
    }
    return [reason for reason, is_right in checks.items() if not is_right]


def list_lost_names(directory: str, name: str, names: Iterable[str]) -> list[str]:
    """Return the host names and addresses in a node's certificate that ``names`` lacks. Raises ValidationError."""
    output = _run_openssl("x509", "-in", f"{directory}/{name}.crt", "-noout", "-ext", "subjectAltName")
    desired_names = format_subject_names(names).split(", ")
    return [entry for entry in _SUBJECT_NAME.findall(output) if format_subject_names([entry]) not in desired_names]


def issue_certificate(directory: str, cluster: str, name: str, names: Iterable[str], days: int) -> None:
    """Make the certificate of a node, and the CA if there is none. Raises ValidationError."""
    os.makedirs(directory, mode=0o700, exist_ok=True)
    ignore_in_git(directory, KEY_FILES)
    if not os.path.exists(f"{directory}/ca.crt"):
        create_ca(directory, cluster)
    sign_certificate(directory, name, name, names, days)


def create_ca(directory: str, cluster: str) -> None:
    """Write ca.crt and ca.key. Some clients find a CA by its name alone, so each gets another one."""
    _write_certificate(directory, "ca", f"{cluster[:45]} authority {secrets.token_hex(4)}", _CA_EXTENSIONS, CA_DAYS)


def sign_certificate(directory: str, name: str, subject: str, names: Iterable[str], days: int) -> None:
    """Write NAME.crt for a node, by the CA in the same directory. Raises ValidationError."""
    extensions = f"{_NODE_EXTENSIONS}subjectAltName = {format_subject_names(names)}\n"
    _write_certificate(directory, name, subject[:64], extensions, days)


def rotate_certificate(directory: str, cluster: str, name: str, names: Iterable[str], days: int, *, stage: str) -> None:
    """Make a new key and certificate for a node, after one stage of a rotation. Raises ValidationError.

    ``add_ca`` adds a new CA to ca.crt, ``switch_ca`` signs with it, and ``drop_ca`` removes the former one.
    ``renew`` leaves the CA as it is. Each stage can be repeated.
    """
    ignore_in_git(directory, KEY_FILES)
    next_dir = Path(directory, NEXT_DIR)
    bundle = Path(directory, "ca.crt")
    if stage == "add_ca":
        next_dir.mkdir(mode=0o700, exist_ok=True)
        if not (next_dir / "ca.crt").exists():
            create_ca(str(next_dir), cluster)
        certificates = dict.fromkeys(read_certificates(str(bundle)) + read_certificates(f"{next_dir}/ca.crt"))
        (next_dir / "bundle").write_text("".join(certificates), encoding="ascii")
        (next_dir / "bundle").replace(bundle)
    elif stage == "drop_ca" and (next_dir / "ca.crt").exists():
        shutil.copy(next_dir / "ca.key", directory)
        (next_dir / "ca.crt").replace(bundle)
        remove_tree(str(next_dir))
    with tempfile.TemporaryDirectory(dir=directory, prefix=".") as work:
        for file in ("ca.crt", "ca.key"):
            shutil.copy(Path(next_dir if stage == "switch_ca" else directory, file), work)
        issue_certificate(work, cluster, name, names, days)
        for file in (f"{name}.key", f"{name}.crt"):
            os.replace(f"{work}/{file}", f"{directory}/{file}")


def _write_certificate(directory: str, name: str, subject: str, extensions: str, days: int) -> None:
    """Write NAME.crt, signed by the CA, and NAME.key if it is missing.

    An existing private key stays, so that a running node never loads a new key with the old certificate.
    """
    with tempfile.TemporaryDirectory(dir=directory, prefix=".") as work:
        key = f"{directory}/{name}.key"
        if not _run_openssl("pkey", "-in", key, "-pubout"):
            key = f"{work}/new.key"
            _run_openssl(*_NEW_KEY, key, is_required=True)
        Path(work, "extensions").write_text(extensions, encoding="utf-8")
        _run_openssl("req", "-new", "-key", key, "-subj", f"/CN={subject}", "-out", f"{work}/request", is_required=True)
        options = ["-signkey", key] if name == "ca" else ["-CA", f"{directory}/ca.crt", "-CAkey", f"{directory}/ca.key"]
        options += ["-set_serial", f"0x{secrets.token_hex(16)}", "-days", str(days), "-extfile", f"{work}/extensions"]
        _run_openssl(
            "x509", "-req", "-sha256", "-in", f"{work}/request", *options, "-out", f"{work}/crt", is_required=True
        )
        os.chmod(key, 0o600)
        os.replace(key, f"{directory}/{name}.key")
        os.replace(f"{work}/crt", f"{directory}/{name}.crt")
