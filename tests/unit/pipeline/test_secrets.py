# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No template of any role shows a user's secret in a diff, however the inventory defines it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from module_utils.host.files import diff_texts
from module_utils.pipeline.templates import mask_diff
from pipeline_run import DataLoader, Renderer, Templar

# isort: split
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible_collections.steadfast.ha.plugins.plugin_utils.systems import SYSTEMS

TEMPLATES = [template for load in SYSTEMS.values() for template in load().templates if template.variable]
KEYS = [("default", VaultSecret(b"key"))]
INVENTORY = """
inline: !vault {inline}
nested: {{entries: [!vault {nested}]}}
indirect: "{{{{ vault_value }}}}"
vault_value: pw42-indirect
"""


@pytest.mark.parametrize("template", TEMPLATES, ids=[template.variable for template in TEMPLATES])
def test_neither_a_secret_nor_its_former_value_shows(
    template: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(VaultSecretsContext, "_current", VaultSecretsContext(KEYS))
    encrypted = {name: VaultLib(KEYS).encrypt(f"pw42-{name}\n").decode() for name in ("inline", "nested")}
    quoted = {name: '"' + text.replace("\n", "\\n") + '"' for name, text in encrypted.items()}
    (tmp_path / "vars.yml").write_text(INVENTORY.format(**quoted))
    (tmp_path / "mine.j2").write_text("a {{ inline | trim }};\nb={{ nested.entries[0] | trim }}\nc: {{ indirect }}\n")
    loader = DataLoader()
    task_vars = loader.load_from_file(str(tmp_path / "vars.yml"), trusted_as_template=True)
    renderer = Renderer(loader, Templar(loader, task_vars), task_vars, {template.variable: f"{tmp_path}/mine.j2"}, [])
    text = renderer(template, {}, "/etc/x")["text"]
    assert text.count("pw42") == 3
    diff = diff_texts("/etc/x", "a pw42-old;\nb=pw42-old\nc: pw42-old\n", text)
    assert "pw42" not in mask_diff(diff, renderer.secrets)
