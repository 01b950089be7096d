# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles tomcat and mod_jk bring to a node, for the verb uninstall."""

from __future__ import annotations

import os
from typing import Optional, TypedDict

from ....host.directories import DirectoryNeed, require_trusted
from ....uninstall.types import Footprint
from ..config.catalina.encryption import KEY_FILE
from ..config.catalina.types import ARCHIVES, MEMBERSHIP_CONTEXT, MEMBERSHIP_DIR, RESTART_MARK
from ..config.mod_jk.types import TMPFILES_FILE, Layout
from ..types import Config, Params

_RETURN_NOTE = "all sessions end. The former Tomcats start together, and may wait a minute for each application"
#: An interrupted run of version 3.0.0 or older leaves .previous.json.
_SECRET_FILES = ("conf/server.xml", "conf/environment", "conf/Catalina/localhost/*.xml", ".previous.json")
#: What else is in conf and lib is the operator's, such as a key store, and counts as data.
_INSTANCE_FILES = (
    "conf/logging.properties",
    "conf/web.xml",
    "conf/catalina.properties",
    MEMBERSHIP_CONTEXT,
    MEMBERSHIP_DIR,
    "temp",
    "work",
)
_BASE_ENTRIES = ("bin", "conf", "lib", "logs", "temp", "watch", "webapps", "work", ".previous.json", RESTART_MARK)
_APACHE_ENTRIES = ("workers.properties", "uriworkermap.properties", ".previous.json", "*.certificate.pem", "*.key.pem")
#: in mod_jk_build_dir; see roles/mod_jk/tasks/build.yml
_BUILD = "steadfast-build"


class _Variables(TypedDict):
    instances: list[dict[str, str]]
    base_dir: str
    application_dir: str
    config_dir: str
    user: str
    mod_jk_build_dir: str
    mod_jk_disabled_sites: list[str]
    mod_jk_source: dict[str, str]


def describe_footprint(variables: _Variables, params: Params, config: Optional[Config]) -> Footprint:
    """Return the footprint of a Tomcat, a balancer, or a host that is both."""
    tomcat = params["tomcat"]
    balancer = params["balancer"]
    bases = [f"{variables['base_dir']}/{instance['name']}" for instance in variables["instances"] if tomcat]
    apache = [balancer["layout"]["service_name"]] if balancer else []
    paths = [
        params["record_file"],
        f"{params['record_file']}.drained",
        f"{params['unit_dir']}/{params['service_name']}@.service",
    ]
    paths += [f"{base}/{name}" for base in bases for name in _INSTANCE_FILES]
    if tomcat:
        paths += [f"{variables['base_dir']}/{name}/{link}" for name, links in tomcat["links"].items() for link in links]
        paths += [path for archive in tomcat["archives"].values() for path in (archive["path"], archive["deployed"])]
        paths += [f"{base}/webapps/{name}" for base in bases for name in tomcat["archives"]]
        paths += [tomcat["home"] + end for end in ("", ".new", ".tar.gz") if tomcat["archive"]]
    if balancer and balancer["lock_dir"]:
        paths.append(TMPFILES_FILE)
    if balancer:
        named = [site["file_name"] for site in balancer["sites"] if "steadfast-" not in site["file_name"]]
        paths += [f"{balancer['layout']['sites_dir']}/{name}" for name in named]
        paths += [f"{balancer['layout']['sites_dir'].replace('-available', '-enabled')}/{name}" for name in named]
    former_units = params["former_units"] if tomcat else []
    return Footprint(
        notes=[_RETURN_NOTE] if former_units else [],
        units=[*apache, f"{params['service_name']}@*.service"],
        shared_units=apache,
        shared_paths=[f"{balancer['layout']['sites_dir'].replace('-available', '-enabled')}/*.conf"]
        if balancer
        else [],
        paths=[*paths, *(_list_apache_paths(variables, balancer["layout"]) if balancer else ())],
        directories=[variables["application_dir"]],
        secrets=[
            f"{variables['config_dir']}/ajp-secret",
            f"{variables['config_dir']}/{KEY_FILE}",
            *(f"{base}/{name}" for base in bases for name in _SECRET_FILES),
        ],
        # logs, and what the applications have written
        data=bases,
        data_entries=[f"{base}/{name}" for base in bases for name in _BASE_ENTRIES],
        needs=_list_needs(variables, params, config) if config else [],
        users=[variables["user"]] if tomcat else [],
        groups=[variables["user"]] if tomcat else [],
        packages=tomcat["packages"] if tomcat else [],
    )


def _list_apache_paths(variables: _Variables, layout: Layout) -> list[str]:
    enabled_dir = layout["sites_dir"].replace("-available", "-enabled")
    sites = f"{layout['sites_dir']}/{layout['site_prefix']}steadfast-*.conf"
    files = [layout["conf_file"], layout["load_file"], layout["generated_file"], sites]
    built = [f"{variables['mod_jk_build_dir']}/{_BUILD}", f"{layout['modules_dir']}/mod_jk*.so"]
    return [
        *files,
        *(f"{path}.2*~" for path in files),
        *(path.replace("-available/", "-enabled/") for path in files),
        *(f"{enabled_dir}/{name.removesuffix('.conf')}.conf" for name in variables["mod_jk_disabled_sites"]),
        *(built if variables["mod_jk_source"] else ()),
        *(f"{layout['data_dir']}/{name}" for name in _APACHE_ENTRIES),
    ]


def _list_needs(variables: _Variables, params: Params, config: Config) -> list[DirectoryNeed]:
    needs = require_trusted(tomcat_record_file=os.path.dirname(params["record_file"]))
    if params["balancer"] and variables["mod_jk_source"]:
        build = f"{variables['mod_jk_build_dir']}/{_BUILD}"
        needs += require_trusted(mod_jk_build_dir=variables["mod_jk_build_dir"])
        needs.append(DirectoryNeed(variable="mod_jk_build_dir", path=build, kind="temporary"))
    tomcat = params["tomcat"]
    if not tomcat or not config["tomcat"]:
        return needs
    needs += require_trusted(
        tomcat_base_dir=tomcat["base_dir"],
        tomcat_application_dir=tomcat["application_dir"],
        tomcat_config_dir=variables["config_dir"],
        tomcat_unit_dir=params["unit_dir"],
    )
    if tomcat["archive"]:
        needs += require_trusted(tomcat_install_dir=os.path.dirname(tomcat["home"]))
        needs.append(DirectoryNeed(variable="tomcat_install_dir", path=f"{tomcat['home']}.new", kind="temporary"))
    user = tomcat["user"]
    instances = config["tomcat"]["instances"]
    needs.append(
        DirectoryNeed(
            variable="tomcat_base_dir", path=tomcat["base_dir"], kind="readable", entries=list(instances), owner=user
        )
    )
    closed = DirectoryNeed(variable="tomcat_base_dir", path="", kind="exact", owner="root", group=user, mode="0750")
    # An archive may have passwords.
    needs.append(
        {**closed, "variable": "tomcat_application_dir", "path": tomcat["application_dir"], "entries": [ARCHIVES]}
    )
    for base in (instance["base"] for instance in instances.values()):
        needs.append({**closed, "path": base, "entries": _BASE_ENTRIES})
        needs += [{**closed, "path": f"{base}/{name}"} for name in ("conf", "lib", "watch")]
        needs += [{**closed, "path": f"{base}/{name}", "owner": user} for name in ("logs", "temp", "webapps", "work")]
    return needs
