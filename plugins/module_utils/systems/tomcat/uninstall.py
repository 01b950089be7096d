# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles tomcat and mod_jk bring to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ...uninstall.types import Footprint
from .mod_jk.types import Layout
from .types import Config, Params

_RETURN_NOTE = "all sessions end. The former Tomcats start together, and may wait a minute for each application"
_SECRET_FILES = ("conf/server.xml", "conf/environment", "conf/Catalina/localhost/*.xml", ".previous.json")


class _Variables(TypedDict):
    instances: list[dict[str, str]]
    base_dir: str
    application_dir: str
    config_dir: str
    user: str
    mod_jk_build_dir: str
    mod_jk_disabled_sites: list[str]
    mod_jk_source: dict[str, str]


def describe_footprint(variables: _Variables, params: Params, _config: Optional[Config]) -> Footprint:
    """Return the footprint of a Tomcat, a balancer, or a host that is both."""
    tomcat, balancer = params["tomcat"], params["balancer"]
    bases = [f"{variables['base_dir']}/{instance['name']}" for instance in variables["instances"] if tomcat]
    apache = [balancer["layout"]["service_name"]] if balancer else []
    paths = [f"{params['record_file']}*", f"{params['unit_dir']}/{params['service_name']}@.service"]
    paths += [f"{base}/{name}" for base in bases for name in ("conf", "lib", "temp", "work")]
    if tomcat:
        paths += [path for archive in tomcat["archives"].values() for path in (archive["path"], archive["deployed"])]
        paths += [f"{base}/webapps/{name}" for base in bases for name in tomcat["archives"]]
        paths += [tomcat["home"] + end for end in ("", ".new", ".tar.gz") if tomcat["archive"]]
    if balancer:
        named = [site["file_name"] for site in balancer["sites"] if "steadfast-" not in site["file_name"]]
        paths += [f"{balancer['layout']['sites_dir']}/{name}" for name in named]
        paths += [f"{balancer['layout']['sites_dir'].replace('-available', '-enabled')}/{name}" for name in named]
    former_units = params["former_units"] if tomcat else []
    return Footprint(
        notes=[_RETURN_NOTE] if former_units else [],
        units=[*apache, f"{params['service_name']}@*.service"],
        shared_units=apache,
        paths=[*paths, *(_list_apache_paths(variables, balancer["layout"]) if balancer else ())],
        directories=[variables["application_dir"]],
        secrets=[
            f"{variables['config_dir']}/ajp-secret",
            *(f"{base}/{name}" for base in bases for name in _SECRET_FILES),
        ],
        # logs, and what the applications have written
        data=bases,
        users=[variables["user"]] if tomcat else [],
        groups=[variables["user"]] if tomcat else [],
        packages=tomcat["packages"] if tomcat else [],
    )


def _list_apache_paths(variables: _Variables, layout: Layout) -> list[str]:
    enabled_dir = layout["sites_dir"].replace("-available", "-enabled")
    sites = f"{layout['sites_dir']}/{layout['site_prefix']}steadfast-*.conf"
    files = [layout["conf_file"], layout["load_file"], layout["generated_file"], sites]
    built = [variables["mod_jk_build_dir"], f"{layout['modules_dir']}/mod_jk*.so"]
    return [
        *files,
        *(f"{path}.2*~" for path in files),
        *(path.replace("-available/", "-enabled/") for path in files),
        *(f"{enabled_dir}/{name.removesuffix('.conf')}.conf" for name in variables["mod_jk_disabled_sites"]),
        *(built if variables["mod_jk_source"] else ()),
        layout["data_dir"],
        f"{layout['data_dir']}/workers.properties",
    ]
