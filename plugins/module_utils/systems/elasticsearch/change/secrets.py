# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the password and the CA of a cluster, and the certificate of this node. All stay in a directory of root."""

from __future__ import annotations

import json
import os
import tempfile
from pathlib import Path
from secrets import token_hex

from ....host.files import hash_file, read_text, write_atomically
from ....host.ownership import set_owner
from ....host.paths import make_directories
from ..config import certificate
from ..config.generated import BOOTSTRAP_PASSWORD, TLS_FILES, Authority, Secrets, locate_copy
from ..config.service import Service
from ..read.local import LocalNode
from ..read.secrets import read_secrets
from ..types import Config

#: As long as the CA. Its key is on the same machine, so a shorter life would protect nothing.
_CERTIFICATE_DAYS = certificate.CA_DAYS


def add_generated_password(config: Config, service: Service) -> Config:
    """Return the configuration with the generated password for the keystore, as soon as the node has it."""
    if config["generation"]["has_password"] and (password := read_secrets(service)["password"]):
        return {**config, "keystore": {**config["keystore"], BOOTSTRAP_PASSWORD: password}}
    return config


def list_steps(service: Service, config: Config) -> list[str]:
    """Return what a node lacks of the generated secrets, for the plan. Raises ValidationError."""
    generation = config["generation"]
    names = [name for name, key in (("password", "has_password"), ("CA", "has_ca")) if generation.get(key)]
    if not names:
        return []
    if not generation["revision"]:
        return [f"generate the {' and the '.join(names)} in {service.secrets_file}"]
    if read_secrets(service)["revision"] != generation["revision"]:
        return [f"copy {service.secrets_file} from {generation['source']}"]
    if not generation["has_ca"]:
        return []
    reasons = certificate.check_certificate(service.secrets_dir, "node", config["names"])
    if read_text(f"{service.secrets_dir}/ca.crt") != _format_bundle(read_secrets(service)):
        reasons.append("the CA has changed")
    return [f"new certificate: {reason}" for reason in reasons] or [
        f"write {path}"
        for name, path in zip(TLS_FILES.values(), list_copies(config))
        if hash_file(path) != hash_file(f"{service.secrets_dir}/{name}")
    ]


def list_copies(config: Config) -> list[str]:
    """Return where the server reads the generated CA, its key and its certificate."""
    return [locate_copy(config["config_dir"], name) for name in TLS_FILES.values()]


def generate_secrets(node: LocalNode, config: Config, stage: str) -> bool:
    """Add what the file of this node lacks, or make one stage of a rotation. Return whether it has changed.

    ``stage`` is '', ``password``, or one of ``certificate.rotate_certificate``. Raises ValidationError.
    """
    before = read_secrets(node.service)
    secrets = before.copy()
    generation = config["generation"]
    if generation["has_password"] and (not secrets["password"] or stage == "password"):
        # After an interrupted rotation, only the login knows which of the two passwords the cluster has.
        secrets["former"] = node.password
        secrets["password"] = token_hex(20)
    count = len(secrets["authorities"])
    if generation["has_ca"] and (count == 0 or (count == 1 and stage == "add_ca")):
        authority = _create_authority(node.service, str(config["settings"]["cluster.name"]))
        secrets["authorities"] = [*secrets["authorities"], authority]
    elif stage == "switch_ca":
        secrets["signer"] = count - 1
    elif stage == "drop_ca":
        secrets["authorities"] = secrets["authorities"][-1:]
        secrets["signer"] = 0
    if secrets == before:
        return False
    write_secrets(node.service, {**secrets, "serial": secrets["serial"] + 1, "revision": token_hex(8)})
    return True


def write_secrets(service: Service, secrets: Secrets) -> None:
    """Replace the file of this node. Raises OSError."""
    _make_directory(service)
    write_atomically(service.secrets_file, json.dumps(secrets, indent=2).encode() + b"\n", 0o600)


def issue_certificate(service: Service, config: Config, *, has_new_key: bool) -> list[str]:
    """Make the certificate of this node, and return the texts of CA, key and certificate. Raises ValidationError."""
    secrets = read_secrets(service)
    signer = secrets["authorities"][secrets["signer"]]
    with tempfile.TemporaryDirectory(dir=service.secrets_dir) as work:
        Path(work, "ca.crt").write_text(signer["certificate"], encoding="ascii")
        Path(work, "ca.key").write_text(signer["key"], encoding="ascii")
        if not has_new_key:
            Path(work, "node.key").write_text(read_text(f"{service.secrets_dir}/node.key"), encoding="ascii")
        certificate.sign_certificate(
            work, "node", str(config["settings"]["node.name"]), config["names"], _CERTIFICATE_DAYS
        )
        texts = [_format_bundle(secrets), read_text(f"{work}/node.key"), read_text(f"{work}/node.crt")]
    for name, text in zip(TLS_FILES.values(), texts):
        write_atomically(f"{service.secrets_dir}/{name}", text.encode(), 0o600)
    return texts


def install_certificate(service: Service, config: Config) -> None:
    """Give the server its generated certificate. One that runs loads it by itself. Raises ValidationError."""
    paths = list_copies(config)
    make_directories(os.path.dirname(paths[0]))
    for path, text in zip(paths, issue_certificate(service, config, has_new_key=False)):
        write_atomically(path, text.encode(), 0o640, "root", service.service_group)


def _make_directory(service: Service) -> None:
    make_directories(service.secrets_dir, 0o700)
    set_owner(service.secrets_dir, mode=0o700)


def _create_authority(service: Service, cluster: str) -> Authority:
    _make_directory(service)
    with tempfile.TemporaryDirectory(dir=service.secrets_dir) as work:
        certificate.create_ca(work, cluster)
        return {"certificate": read_text(f"{work}/ca.crt"), "key": read_text(f"{work}/ca.key")}


def _format_bundle(secrets: Secrets) -> str:
    return "".join(authority["certificate"] for authority in secrets["authorities"])
