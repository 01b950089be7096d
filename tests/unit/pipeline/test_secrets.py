# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No template of any role shows a user's secret in a diff, however the inventory defines it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from module_utils.host.files import diff_texts
from module_utils.pipeline.render.templates import mask_diff
from pipeline_run import DataLoader, Renderer, Templar

# isort: split
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible_collections.steadfast.ha.plugins.plugin_utils.systems import SYSTEMS

TEMPLATES = [template for system in SYSTEMS.values() for template in system.templates if template.variable]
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


#: lines of a user's template -> what the next version has in their place
REMOVALS = {
    "run /bin/notify {{ vault_word }} now\n": "run /bin/notify now\n",
    "  option: '{{ vault_words }}'\n": "  option: 'none'\n",
    '<a b="{{ vault_word | e }}"/>\n': "",
    "url http://host/?k={{ vault_word | urlencode }} {{ vault_word | to_json }}\n": "",
    "key {{ vault_lines }}\n": "",
    "password {{ vault_words }}\n": "",
    "db --password {{ vault_word }}\n": "db\n",
}
VAULT = {"vault_word": 'pw42<&"pw42', "vault_words": "pw42 and pw42", "vault_lines": "pw42-first\npw42-second\n"}


def render_file(template: Any, path: Path, text: str, variables: dict[str, str]) -> tuple[str, list[str]]:
    """Return the text of the file, and the secrets that this run knows."""
    path.write_text(text)
    loader = DataLoader()
    renderer = Renderer(loader, Templar(loader, variables), variables, {template.variable: str(path)}, [])
    return renderer(template, {}, "/etc/x")["text"], renderer.secrets


@pytest.mark.parametrize("lines", REMOVALS)
def test_a_secret_shows_neither_when_it_comes_nor_when_it_goes_with_its_variable(lines: str, tmp_path: Path) -> None:
    # Redis allows no comments in its ACL file. There, a sign stands before each secret.
    assert [entry.variable for entry in TEMPLATES if entry.comment_style == "none"] == ["redis_cluster_acl_template"]
    for template in {entry.comment_style: entry for entry in TEMPLATES if entry.comment_style != "none"}.values():
        before, secrets = render_file(template, tmp_path / "old.j2", f"start\n{lines}", VAULT)
        assert "pw42" in before
        assert "pw42" not in mask_diff(diff_texts("/etc/x", "", before), secrets)
        after, secrets = render_file(template, tmp_path / "new.j2", f"start\n{REMOVALS[lines]}", {})
        assert "pw42" not in mask_diff(diff_texts("/etc/x", f"added by hand\n{before}", after), secrets)


def test_other_lines_stay_readable_and_most_files_need_no_mark(tmp_path: Path) -> None:
    before, _secrets = render_file(TEMPLATES[0], tmp_path / "old.j2", "token: 3000\nrun {{ vault_word }}\n", VAULT)
    assert "-token: 3000\n-run ***\n" in mask_diff(diff_texts("/etc/x", before, ""), [])
    text, _secrets = render_file(TEMPLATES[0], tmp_path / "new.j2", "auth_pass {{ vault_a }}\n", {"vault_a": "pw42"})
    assert text == "auth_pass pw42\n"


@pytest.mark.parametrize(
    "line",
    [
        "x --token pw42",
        "password: 'pw42 pw42'",
        "Authorization: Bearer pw42",
        "db_pass = pw42",
        "a://b:pw42@c",
        "pwd=pw42",
    ],
)
def test_a_keyword_gives_a_secret_away_in_a_file_that_others_wrote(line: str) -> None:
    assert "pw42" not in mask_diff(diff_texts("/etc/x", line, "other\n"), [])
