# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the picture of the drill with the longest outage as SVG. Usage: ``draw_drill.py REPORT.json``."""

from __future__ import annotations

import json
import sys
from pathlib import Path

from module_utils.drill.report.formatting import find_longest_outage_us
from module_utils.drill.report.picture import render_picture
from module_utils.drill.report.schema import check_report

if __name__ == "__main__":
    report = check_report(json.loads(Path(sys.argv[1]).read_text(encoding="utf-8")))
    sys.stdout.write(render_picture(max(report["runs"], key=find_longest_outage_us)))
