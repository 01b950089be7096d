# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sandbox of the unit. The test node runs with the same unit."""

from __future__ import annotations

import pytest
from elasticsearch_world import World
from module_utils.pipeline.errors import ValidationError


def test_names_users_and_directories_follow_the_variables() -> None:
    names = {"service_name": "es", "service_user": "search", "service_group": "staff"}
    paths = {"unit_dir": "/usr/local/lib/systemd/system", "work_dir": "/srv/work", "runtime_dir": "/run/es"}
    source = {"url": "https://example.test/es.tar.gz", "checksum": "sha256:00"}
    config = World(install="archive", source=source, **names, **paths).check().configs["es1"]
    lines = config["files"]["/usr/local/lib/systemd/system/es.service"].splitlines()
    assert {"User=search", "Group=staff", "CacheDirectory=es", "EnvironmentFile=-/run/es/es-forming.env"} <= set(lines)
    assert config["download"].startswith("/srv/work/")


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        ("service_user", "search", "set elasticsearch_install=archive"),
        ("service_user", "root", "does not run as root"),
        ("service_name", "es.service", "remove '.service'"),
        ("service_name", "a b", "invalid name"),
        ("unit_dir", "/etc/units", "does not read units there"),
        ("runtime_dir", "/srv/run", "survive a reboot"),
        ("work_dir", "/var/lib/elasticsearch/work", "overlaps"),
        ("unit_extra", "User=search", "set elasticsearch_service_user"),
    ],
)
def test_a_service_that_cannot_work_is_refused(name: str, value: str, words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        World(**{name: value}).check()


def test_java_may_call_chown_to_attach_the_entitlement_agent() -> None:
    filters = [line for line in World().file(".service").splitlines() if line.startswith("SystemCallFilter=")]
    # Later lines win, and @privileged contains @chown.
    assert filters[-2:] == ["SystemCallFilter=~@privileged", "SystemCallFilter=@chown"]
