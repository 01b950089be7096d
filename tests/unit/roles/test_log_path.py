# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What we print also reaches the file in Ansible's log_path, on each version of ansible-core."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path


def test_a_section_is_once_on_the_screen_and_once_in_the_log(project: Path, tmp_path: Path) -> None:
    program = "from plugins.plugin_utils.runtime.output import print_section; print_section('Plan', 'restart')"
    environment = {**os.environ, "ANSIBLE_LOG_PATH": str(tmp_path / "log")}
    screen = subprocess.check_output([sys.executable, "-c", program], cwd=project, env=environment, text=True)
    for text in (screen, (tmp_path / "log").read_text()):
        assert (text.count("=== Plan ="), text.count("restart")) == (1, 1)
