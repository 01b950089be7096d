# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists the packages that a run installs."""

from __future__ import annotations

from ....host.availability import PackageRequest, build_request
from ....host.packages import OsFamily, pin_version
from ..config.render import list_tls_packages
from ..types import Config, Params, Validation


def list_packages(params: Params, config: Config, validation: Validation) -> list[PackageRequest]:
    """Return Java and tools, and Elasticsearch if it comes from the vendor's repository."""
    if not validation["install"]:
        return []
    java = (params["java_packages"], "elasticsearch_java_packages")
    tls = (list_tls_packages(config["generation"]), "elasticsearch_security_enabled")
    requests = [build_request(java, (params["tool_packages"], "elasticsearch_install"), tls)]
    if params["install"] == "repository" and not validation["is_installed"]:
        os_family: OsFamily = "Debian" if config["download"].endswith(".deb") else "RedHat"
        major = params["version"].partition(".")[0]
        kind = "apt" if os_family == "Debian" else "yum"
        package = pin_version("elasticsearch", params["version"], os_family)
        url = f"{params['repository_url']}/packages/{major}.x/{kind}"
        variable = "elasticsearch_repository_url"
        requests.append(build_request(([package], "elasticsearch_version"), url=url, repository_variable=variable))
    return requests
