# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role elasticsearch brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ...uninstall.types import RETURN_NOTE, Footprint
from . import keystore
from .local import EXTRACTED_CA, PACKAGE_HOME, Service
from .types import Config, Params

_CONFIG_FILES = ("elasticsearch.yml", "jvm.options", "log4j2.properties", "jvm.options.d/steadfast.options")
_REPOSITORY_FILES = ("/etc/apt/*/steadfast-elasticsearch*", "/etc/yum.repos.d/steadfast-elasticsearch.repo")


class _Variables(TypedDict):
    log_dir: str
    repository_paths: list[str]


def describe_footprint(variables: _Variables, params: Params, config: Optional[Config]) -> Footprint:
    """Return the footprint. A template or ``elasticsearch_config`` can name other directories than the variables."""
    service, config_dir = Service.from_options(params), params["config_dir"]
    is_archive, home = params["install"] == "archive", f"{params['prefix']}/elasticsearch-{params['version']}"
    data = [*config["data_dir"], config["log_dir"]] if config else [*params["data_dir"], variables["log_dir"]]
    directories = config["directories"] if config else variables["repository_paths"]
    is_adopted = params["replace_config"]
    return Footprint(
        units=[service.unit_name],
        paths=[
            *(f"{config_dir}/{name}" for name in (*_CONFIG_FILES, EXTRACTED_CA)),
            *([home, f"{home}.part"] if is_archive else _REPOSITORY_FILES),
            service.unit_file,
            service.arguments_file,
            service.work_dir,
            f"/var/cache/{service.service_name}",
        ],
        secrets=[
            f"{config_dir}/{keystore.FILE}",
            *(file["dest"] for file in (config["certificates"] if config else ())),
            service.staging_dir,
            service.backup_dir,
        ],
        foreign_secrets=[f"{config_dir}/certs/*"],
        package_paths=[config_dir, *([] if is_archive else [PACKAGE_HOME])],
        data=data,
        backups=[path for path in directories if path not in data],
        users=[service.service_user],
        groups=[service.service_group],
        packages=[*params["java_packages"], *([] if is_archive else ["elasticsearch"])],
        owned_directories=[
            config_dir,
            f"{config_dir}/jvm.options.d",
            f"{params['home'] or PACKAGE_HOME}/plugins",
            *directories,
        ]
        if is_adopted
        else [],
        cluster_paths=[] if is_adopted else [f"{data[0]}/node*"],
        notes=[RETURN_NOTE] if is_adopted else [],
    )
