# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default paths and packages of Apache on each distribution. ``mod_jk_layout`` replaces any of the paths."""

from __future__ import annotations

import os
from collections.abc import Mapping

from ....host.packages import OsFamily
from ....pipeline.errors import raise_errors
from ....pipeline.types import select_keys
from .types import Layout

DEFAULT_LAYOUTS: Mapping[OsFamily, Layout] = {
    # A file in NAME-available is enabled by a link in NAME-enabled.
    "Debian": {
        "config_dir": "/etc/apache2",
        "main_file": "apache2.conf",
        "conf_file": "mods-available/jk.conf",
        "load_file": "mods-available/jk.load",
        "generated_file": "mods-available/jk_steadfast.conf",
        "sites_dir": "sites-available",
        "data_dir": "steadfast",
        "shm_file": "${APACHE_RUN_DIR}/jk-runtime-status",
        "modules_dir": "/usr/lib/apache2/modules",
        "log_dir": "/var/log/apache2",
        "binary": "/usr/sbin/apache2",
        "service_name": "apache2.service",
    },
    "RedHat": {
        "config_dir": "/etc/httpd",
        "main_file": "conf/httpd.conf",
        "conf_file": "conf.d/steadfast-jk.conf",
        "load_file": "conf.modules.d/90-steadfast-jk.conf",
        "generated_file": "conf.d/jk_steadfast.conf",
        "sites_dir": "conf.d",
        "data_dir": "steadfast",
        "shm_file": "run/jk-runtime-status",
        "modules_dir": "/usr/lib64/httpd/modules",
        "log_dir": "/var/log/httpd",
        "binary": "/usr/sbin/httpd",
        "service_name": "httpd.service",
    },
}
#: What is needed -> its packages. "source" builds mod_jk; other keys are modules of Apache.
PACKAGES: Mapping[OsFamily, Mapping[str, list[str]]] = {
    "Debian": {"apache": ["apache2"], "jk": ["libapache2-mod-jk"], "source": ["apache2-dev", "gcc", "make"]},
    "RedHat": {"apache": ["httpd"], "ssl": ["mod_ssl"], "source": ["httpd-devel", "gcc", "make", "redhat-rpm-config"]},
}
_RELATIVE_KEYS = ("main_file", "conf_file", "load_file", "generated_file", "sites_dir", "data_dir")


def build_layout(os_family: OsFamily, overrides: Mapping[str, str]) -> Layout:
    """Return the layout of a distribution with the user's changes, with absolute paths. Raises ValidationError."""
    paths = {key: str(path) for key, path in {**DEFAULT_LAYOUTS[os_family], **overrides}.items()}
    paths["config_dir"] = os.path.normpath(paths["config_dir"])
    paths.update({key: os.path.join(paths["config_dir"], paths[key]) for key in _RELATIVE_KEYS})
    outside = [
        paths[key] for key in _RELATIVE_KEYS if not os.path.normpath(paths[key]).startswith(paths["config_dir"] + "/")
    ]
    # The private Apache works in a copy of that directory. It would otherwise overwrite a live file.
    raise_errors(f"mod_jk_layout: {path} must be in {paths['config_dir']}" for path in outside)
    return select_keys(Layout, paths)


def get_workers_file(layout: Layout) -> str:
    """Return the path of workers.properties."""
    return f"{layout['data_dir']}/workers.properties"
