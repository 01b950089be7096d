# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change saves on a node: the files, and the keys of its entries in the checkpoint."""

from __future__ import annotations

from ..config.service import EXTRACTED_CA, VENDOR_FILES
from . import keystore

#: Empty. The node has staged files.
STAGED = "staged-files"
#: ``Previous``. The run has stopped the node, and ``PLUGINS`` is a directory with its plugins.
NODE = "stopped-node"
PLUGINS = "plugins"
#: a list of ``SavedObject``
OBJECTS = "objects"
#: The node composes them, or takes them from the program.
COMPOSED_FILES = (*VENDOR_FILES, keystore.FILE, EXTRACTED_CA)


def list_config_files(config_dir: str) -> list[str]:
    """Return the files in the directory of the configuration that a change can replace."""
    return [
        f"{config_dir}/{name}" for name in (*COMPOSED_FILES, "jvm.options.d/steadfast.options", "elasticsearch.yml")
    ]
