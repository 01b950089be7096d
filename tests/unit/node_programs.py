# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installs the programs of keepalived and Pacemaker into a directory."""

from __future__ import annotations

from pathlib import Path

from module_utils.host.files import FileEntry, decode_content
from module_utils.pipeline.render.program_files import describe_script, describe_zipapp
from module_utils.systems.keepalived.config.render import list_programs


def install_keepalived_programs(directory: Path) -> None:
    for entry in list_programs(str(directory), "/steadfast-run /steadfast-firewall-check "):
        _write(entry)


def install_agent_library(ocf_root: Path) -> None:
    _write(describe_zipapp(f"{ocf_root}/lib/steadfast/trust.pyz", "trust.approval"))
    _write(describe_zipapp(f"{ocf_root}/lib/steadfast/busy.pyz", "programs.busy_service"))
    _write(describe_script("pacemaker", "common.sh", f"{ocf_root}/lib/steadfast/common.sh"))


def read_agent(name: str) -> str:
    return describe_script("pacemaker", name, "")["content"]


def _write(entry: FileEntry) -> None:
    path = Path(entry["path"][0])
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(decode_content(entry))
    path.chmod(int(entry.get("mode", "0644"), 8))
