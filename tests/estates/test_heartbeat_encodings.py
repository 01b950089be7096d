# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator has saved a file of a running pair in UTF-16."""

from __future__ import annotations

from steadfast_examples import Example
from steadfast_verbs import has_changed, open_example, run_verb

KEYS = "/etc/ha.d/authkeys"
#: as in docs/your-files.md
CONVERT = f"""text=$(iconv -f UTF-16 -t UTF-8 {KEYS}) && printf '%s\\n' "$text" > {KEYS}"""


def test_heartbeat_refuses_utf16_before_any_change_and_the_command_of_the_docs_helps() -> None:
    with open_example(Example("heartbeat", purpose="utf16")) as example:
        script = f"iconv -t UTF-16 {KEYS} > /run/keys && cat /run/keys > {KEYS}"
        assert example.lab.execute("web2", "sh", "-c", script)[0] == 0
        output = run_verb(example, "", fails=True)
        assert f"{KEYS}:1: the file has zero bytes" in " ".join(output.split())
        assert not has_changed(output)
        assert example.lab.execute("web2", "sh", "-c", CONVERT)[0] == 0
        assert not has_changed(run_verb(example, ""))
