# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The format of the file with the password and the CA that the nodes generate if the inventory has none."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypedDict, Union

from ....pipeline.errors import ValidationError
from ....programs.stored import NewerFormatError, parse_stored

FORMAT = 1
#: the user whose first password comes from this setting of the keystore
FIRST_USER = "elastic"
BOOTSTRAP_PASSWORD = "bootstrap.password"  # noqa: S105 - a name, no secret
#: In the directory of the secrets. A node reads copies of them, in this order: see ``locate_copy``.
TLS_FILES = {"ca_file": "ca.crt", "key_file": "node.key", "cert_file": "node.crt"}


class Authority(TypedDict):
    """A CA, in PEM."""

    certificate: str
    key: str


class Secrets(TypedDict):
    """The file ``Service.secrets_file``."""

    format: int
    #: Each change counts this up, and makes a new random ``revision``.
    serial: int
    revision: str
    #: '' if the inventory has the password
    password: str
    #: the password before the last rotation. It still works if that was interrupted.
    former: str
    #: All are trusted. There are two during a rotation, and none if the inventory has the certificates.
    authorities: list[Authority]
    #: the index of the one that signs
    signer: int


class SecretsState(TypedDict):
    """What the controller may know of the generated secrets of a node."""

    path: str
    #: 0 if the node has none
    serial: int
    revision: str
    has_password: bool
    ca_count: int
    #: whether the node's file names the certificates of the generated CA
    is_ca_used: bool
    #: whether the role has logged in with the generated password
    is_password_used: bool


class Generation(TypedDict):
    """The secrets that the nodes generate and keep."""

    has_password: bool
    has_ca: bool
    #: the host that has them, or makes them
    source: str
    #: what it has now; '' if it first has to generate something
    revision: str
    is_ca_new: bool


def parse_secrets(text: str, path: str) -> Secrets:
    """Return the content of the file; for an empty text, no secrets. Raises ValidationError, which shows none."""
    empty = Secrets(format=FORMAT, serial=0, revision="", password="", former="", authorities=[], signer=0)
    if not text:
        return empty
    try:
        secrets: Secrets = parse_stored(text, path, FORMAT)
        secrets["format"] = FORMAT
        if secrets.keys() >= empty.keys():
            return secrets
    except NewerFormatError as error:
        raise ValidationError(str(error)) from None
    except (ValueError, TypeError):
        pass
    raise ValidationError(f"{path} is damaged. If another member has this file, remove it here, and run the role")


def extract_password(text: str) -> str:
    """Return the password in the text of the file. Raises ValidationError."""
    return parse_secrets(text, "the file of the secrets")["password"]


def locate_copy(config_dir: str, name: str) -> str:
    """Return where the server reads one of ``TLS_FILES``. The operator may have files with the plain names."""
    return f"{config_dir}/certs/generated-{name}"


def uses_generated_ca(settings: Mapping[str, Union[str, list[str]]], config_dir: str) -> bool:
    """Return whether a node has its certificate for the other nodes from the generated CA."""
    return settings.get("xpack.security.transport.ssl.certificate") == locate_copy(config_dir, TLS_FILES["cert_file"])
