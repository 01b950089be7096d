# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""PKCS#12 files: their settings and secrets, and what the role reads from real files."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import SECURED, TLS, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import pkcs12
from module_utils.systems.elasticsearch.config import certificate
from module_utils.systems.elasticsearch.read.local import LocalNode

KEYS, TRUST, CA = (f"/etc/elasticsearch/certs/{name}" for name in ("keys.p12", "trust.p12", "ca.crt"))
HTTP = "xpack.security.http.ssl."


def render_config(**variables: Any) -> Any:
    return FakeCluster(**{**SECURED, **variables}).update_states(master="", members=[]).check().nodes["es1"].config


def select_layer(values: dict[str, Any], layer: str) -> dict[str, Any]:
    prefix = f"xpack.security.{layer}.ssl."
    selected = {name.removeprefix(prefix): value for name, value in values.items() if name.startswith(prefix)}
    return {name: value for name, value in selected.items() if name not in ("enabled", "verification_mode")}


@pytest.mark.parametrize(
    ("layer", "tls", "settings", "secrets"),
    [
        ("transport", {}, {"truststore.path": KEYS}, {"truststore.secure_password": "horse"}),
        ("transport", {"ca_file": CA}, {"certificate_authorities": [CA]}, {}),
        ("transport", {"truststore_file": TRUST}, {"truststore.path": TRUST}, {"truststore.secure_password": ""}),
        ("http", {}, {}, {}),
        (
            "http",
            {"truststore_file": TRUST, "truststore_password": "zebra"},
            {"truststore.path": TRUST},
            {"truststore.secure_password": "zebra"},
        ),
    ],
)
def test_paths_go_into_the_file_and_passwords_into_the_keystore(
    layer: str, tls: dict[str, str], settings: dict[str, Any], secrets: dict[str, str]
) -> None:
    config = render_config(**{f"{layer}_tls": {"keystore_file": KEYS, "keystore_password": "horse", **tls}})
    assert select_layer(config["settings"], layer) == {"keystore.path": KEYS, **settings}
    assert select_layer(config["keystore"], layer) == {"keystore.secure_password": "horse", **secrets}
    assert [word for word in ("horse", "zebra") if word in str(config["files"])] == []


@pytest.mark.parametrize(
    ("tls", "message"),
    [
        ({**TLS, "keystore_file": KEYS}, "or only keystore_file"),
        ({"keystore_file": KEYS, "truststore_file": TRUST, "ca_file": CA}, "Remove one of them"),
        ({**TLS, "keystore_password": "horse"}, "has keystore_password, but no keystore_file"),
        ({"keystore_file": "/srv/keys.p12"}, "reads it nowhere else"),
    ],
)
def test_contradictions_are_refused(tls: dict[str, str], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        render_config(transport_tls=tls)


def run(command: list[str], data: str = "", **_options: object) -> tuple[int, str, str]:
    assert "horse" not in " ".join(command)
    process = subprocess.run(command, input=data, capture_output=True, text=True, check=False)
    return process.returncode, process.stdout, process.stderr


def make_config(directory: Path, *options: str, password: str = "horse", days: int = 100) -> Any:
    """Write http.p12 with a key, its certificate and the CA. Return the config of a node that uses it."""
    certificate.issue_certificate(str(directory), "a", "es1", ["es1"], days)
    command = "openssl pkcs12 -export -in es1.crt -inkey es1.key -certfile ca.crt -out http.p12 -passout".split()
    subprocess.run([*command, f"pass:{password}", *options], cwd=directory, check=True)
    return {
        "config_dir": str(directory),
        "settings": {f"{HTTP}keystore.path": "http.p12"},
        "keystore": {f"{HTTP}keystore.secure_password": password},
    }


@pytest.mark.parametrize(("options", "password"), [([], "horse"), ([], ""), (["-legacy"], "horse")])
def test_the_ca_for_clients_is_taken_from_the_file(tmp_path: Path, options: list[str], password: str) -> None:
    config = make_config(tmp_path, *options, password=password)
    findings = pkcs12.check_stores(LocalNode(run), config)
    assert findings == ([], [])
    assert pkcs12.read_http_ca(LocalNode(run), config) == (tmp_path / "ca.crt").read_text()
    config["settings"][f"{HTTP}certificate_authorities"] = ["ca.crt"]
    assert pkcs12.read_http_ca(LocalNode(run), config) == ""


def test_a_wrong_password_is_an_error_that_does_not_show_it(tmp_path: Path) -> None:
    config = make_config(tmp_path)
    config["keystore"][f"{HTTP}keystore.secure_password"] = "another horse"
    assert pkcs12.check_stores(LocalNode(run), config)[0] == [
        f"the password of {tmp_path}/http.p12 is wrong. Correct keystore_password in elasticsearch_http_tls"
    ]


def test_what_expires_or_cannot_be_read_gets_a_warning(tmp_path: Path) -> None:
    config = make_config(tmp_path, days=29)
    assert "expires within 30 days" in "".join(pkcs12.check_stores(LocalNode(run), config)[1])
    config["keystore"] = {}
    assert "its password is not declared" in "".join(pkcs12.check_stores(LocalNode(run), config)[1])
    (tmp_path / "http.p12").unlink()
    assert "does not exist" in "".join(pkcs12.check_stores(LocalNode(run), config)[1])
