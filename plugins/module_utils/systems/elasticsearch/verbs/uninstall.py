# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role elasticsearch brings to a node, for the verb uninstall."""

from __future__ import annotations

import re
from typing import Optional, TypedDict

from ....host.directories import DirectoryNeed, require_trusted
from ....uninstall.types import RETURN_NOTE, Footprint
from ..change import keystore
from ..config.entries import CONFIG_FILES, PACKAGE_FILES, list_config_entries, list_entries
from ..config.generated import TLS_FILES, locate_copy
from ..config.service import PACKAGE_CONFIG, PACKAGE_DATA, PACKAGE_HOME, Service
from ..types import Config, Params

_PACKAGE_DIRS = (PACKAGE_CONFIG, PACKAGE_DATA, "/var/log/elasticsearch")
#: such as /etc, /home/NAME and /usr/local/etc
_COMMON_DIRECTORY = re.compile(r"(/home|/usr|/usr/local|/var)?/(?!.*elastic)[^/]*")
_REPOSITORY_FILES = ("/etc/apt/*/steadfast-elasticsearch*", "/etc/yum.repos.d/steadfast-elasticsearch.repo")


class _Variables(TypedDict):
    cluster_name: str
    log_dir: str
    repository_paths: list[str]


def describe_footprint(variables: _Variables, params: Params, config: Optional[Config]) -> Footprint:
    """Return the footprint. A template or ``elasticsearch_config`` can name other directories than the variables."""
    service = Service.from_options(params)
    config_dir = params["config_dir"]
    is_archive = params["install"] == "archive"
    home = f"{params['prefix']}/elasticsearch-{params['version']}"
    data = [*config["data_dir"], config["log_dir"]] if config else [*params["data_dir"], variables["log_dir"]]
    directories = config["directories"] if config else variables["repository_paths"]
    is_adopted = params["replace_config"]
    cluster = str(config["settings"].get("cluster.name")) if config else variables["cluster_name"]
    entries = list_entries(cluster, data[:-1], data[-1])
    of_packages = [*PACKAGE_FILES, *(plugin["name"] for plugin in params["plugins"])]
    return Footprint(
        units=[service.unit_name],
        paths=[
            *(f"{config_dir}/{name}" for name in CONFIG_FILES),
            *([home, f"{home}.part"] if is_archive else _REPOSITORY_FILES),
            service.unit_file,
            service.arguments_file,
            service.joined_file,
            service.download_dir,
            f"/var/cache/{service.service_name}",
        ],
        secrets=[
            f"{config_dir}/{keystore.FILE}",
            *(file["dest"] for file in (config["certificates"] if config else ())),
            *(locate_copy(config_dir, name) for name in TLS_FILES.values()),
            service.secrets_dir,
            service.keystore_digest_file,
            service.staging_dir,
            service.backup_dir,
            Service(service.service_name).write_mark,
        ],
        foreign_secrets=[f"{config_dir}/certs/*"],
        package_paths=[*(f"{config_dir}/{name}" for name in of_packages), *([] if is_archive else [PACKAGE_HOME])],
        package_data=[config_dir, *(() if is_archive else _PACKAGE_DIRS)],
        data=data,
        data_entries=[f"{path}/{name}" for path, names in entries.items() for name in names],
        needs=_list_needs(params, config) if config else [],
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


def _list_needs(params: Params, config: Config) -> list[DirectoryNeed]:
    service = Service.from_options(params)
    needs = require_trusted(
        elasticsearch_work_dir=service.work_dir,
        elasticsearch_unit_dir=service.unit_dir,
        elasticsearch_runtime_dir=service.runtime_dir,
    )
    for path in (service.staging_dir, service.backup_dir, service.download_dir):
        needs.append(DirectoryNeed(variable="elasticsearch_work_dir", path=path, kind="temporary"))
    if params["install"] == "archive" and not params["home"]:
        needs += require_trusted(elasticsearch_prefix=params["prefix"])
        needs.append(DirectoryNeed(variable="elasticsearch_prefix", path=f"{config['home']}.part", kind="temporary"))
    for entry in config["directory_files"]:
        (path,) = entry["path"]
        need = DirectoryNeed(
            variable="elasticsearch_data_dir",
            path=path,
            kind="writable",
            entries=entry["entries"],
            owner=entry["owner"],
        )
        if path == config["log_dir"]:
            need["variable"] = "elasticsearch_log_dir"
        elif path not in config["data_dir"]:
            need["variable"] = "elasticsearch_repository_paths"
            need["kind"] = "shared"
        needs.append(need)
    need = DirectoryNeed(
        variable="elasticsearch_config_dir",
        path=config["config_dir"],
        kind="exact",
        entries=list_config_entries(config),
        owner="root",
        group=service.service_group,
        mode="3770",
    )
    if params["replace_config"] and not _COMMON_DIRECTORY.fullmatch(config["config_dir"]):
        need["adopted_with"] = "elasticsearch.yml"
    return [*needs, need]
