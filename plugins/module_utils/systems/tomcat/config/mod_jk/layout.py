# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The paths of Apache. Those of each distribution are in ``roles/mod_jk/vars``, and ``mod_jk_layout`` replaces any."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping

from .....pipeline.errors import ErrorMessage, ValidationError, raise_errors
from .....pipeline.types import select_keys
from .types import Layout

_RELATIVE_KEYS = ("main_file", "conf_file", "load_file", "generated_file", "sites_dir", "data_dir")


def build_layout(defaults: Mapping[str, str], overrides: Mapping[str, str]) -> Layout:
    """Return the layout of a distribution with the user's changes, with absolute paths. Raises ValidationError."""
    paths = {key: str(path) for key, path in {**defaults, **overrides}.items()}
    paths["config_dir"] = os.path.normpath(paths["config_dir"])
    paths.update({key: os.path.join(paths["config_dir"], paths[key]) for key in _RELATIVE_KEYS})
    outside = [
        paths[key] for key in _RELATIVE_KEYS if not os.path.normpath(paths[key]).startswith(paths["config_dir"] + "/")
    ]
    # The private Apache works in a copy of that directory. It would otherwise overwrite a live file.
    raise_errors(f"mod_jk_layout: {path} must be in {paths['config_dir']}" for path in outside)
    # The role removes the files with this prefix that are not its sites.
    if not re.fullmatch(r"[A-Za-z0-9_-]*", paths["site_prefix"]):
        raise ValidationError(
            ErrorMessage("mod_jk_layout: site_prefix may have only letters, digits, - and _", "bad-character")
        )
    return select_keys(Layout, paths)


def get_workers_file(layout: Layout) -> str:
    """Return the path of workers.properties."""
    return f"{layout['data_dir']}/workers.properties"
