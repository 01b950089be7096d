# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""authkeys: the rules of the file, and that no diagnostic reveals a secret."""

from __future__ import annotations

import pytest
from module_utils.daemon.config.authkeys import parse_authkeys
from module_utils.daemon.config.diagnostics import Diagnostic, Severity
from module_utils.daemon.config.model import KeyRing, Method

SECRET = "ee869d3d86e1556f"


def parse_keyring(text: str) -> KeyRing:
    result = parse_authkeys(text)
    assert result.keyring is not None, [str(item) for item in result.diagnostics]
    return result.keyring


def list_diagnostics(text: str, severity: Severity) -> list[Diagnostic]:
    return [item for item in parse_authkeys(text).diagnostics if item.severity is severity]


@pytest.mark.parametrize("method", ["md5", "sha1", "sha256"])
def test_keyed_methods(method: str) -> None:
    keyring = parse_keyring(f"auth 1\n1 {method} {SECRET}\n")
    assert keyring.signing_key().method is Method(method)
    assert keyring.signing_key().secret == SECRET.encode()
    assert parse_authkeys(f"auth 1\n1 {method} {SECRET}\n").diagnostics == ()


def test_crc_has_no_key_and_a_warning() -> None:
    assert parse_keyring("auth 1\n1 crc\n").signing_key().secret == b""
    assert "not a key" in list_diagnostics("auth 1\n1 crc\n", Severity.WARNING)[0].message
    assert "forged" in list_diagnostics(f"auth 1\n1 sha1 {SECRET}\n2 crc\n", Severity.WARNING)[0].message


def test_blanks_comments_crlf_and_a_hash_in_the_key() -> None:
    keyring = parse_keyring(f"\r\n  # 注释\r\n\tauth\t15\r\n #x\r\n  15  sha1\t#{SECRET}#\r\n")
    assert keyring.active == 15
    assert keyring.signing_key().secret == f"#{SECRET}#".encode()


def test_last_definition_wins() -> None:
    keyring = parse_keyring(f"auth 1\n1 md5 first-{SECRET}\n1 sha1 second-{SECRET}\n")
    assert keyring.signing_key().secret == f"second-{SECRET}".encode()


def test_several_keys() -> None:
    keyring = parse_keyring(f"auth 2\n1 sha1 old-{SECRET}\n2 sha1 new-{SECRET}\n")
    assert [key.id for key in keyring.keys] == [1, 2]
    assert keyring.signing_key().id == 2


def test_words_after_number_and_key_are_ignored_with_a_warning() -> None:
    text = f"auth 2 //选择使用sha1加密\n2 sha1 {SECRET} more words\n"
    assert parse_keyring(text).active == 2
    assert [(item.line, item.column) for item in list_diagnostics(text, Severity.WARNING)] == [(1, 8), (2, 25)]


def test_comment_after_crc_is_only_warned_of() -> None:
    text = "auth 1\n1 crc //校验\n"
    assert parse_keyring(text).signing_key().secret == b""
    diagnostics = [item for item in list_diagnostics(text, Severity.WARNING) if item.column == 7]
    assert [item.message for item in diagnostics] == ["taken as a comment, which the C daemon would not do: write '#'"]


def test_key_may_begin_with_two_slashes() -> None:
    assert parse_keyring(f"auth 1\n1 sha1 //{SECRET} //说明\n").signing_key().secret == f"//{SECRET}".encode()


def test_auth_without_blank() -> None:
    assert parse_keyring(f"auth1\n1 sha1 {SECRET}\n").active == 1


def test_last_auth_line_counts() -> None:
    assert parse_keyring(f"auth 1\n1 sha1 {SECRET}a\nauth 2\n2 sha1 {SECRET}b\n").active == 2


@pytest.mark.parametrize(
    ("text", "position", "expected"),
    [
        ("", (1, 1), "'auth NUMBER' is missing"),
        (f"1 sha1 {SECRET}\n", (1, 1), "'auth NUMBER' is missing"),
        ("auth 1\n", (1, 6), "auth key [1] not found"),
        (f"auth 2\n1 sha1 {SECRET}\n", (1, 6), "auth key [2] not found"),
        (f"1 sha1 {SECRET}\n auth 1\n", (2, 7), "must come before the key line"),
        (f"auth 16\n1 sha1 {SECRET}\n", (1, 6), "0 to 15"),
        (f"auth\n1 sha1 {SECRET}\n", (1, 1), "number of a key"),
        (f"auth one\n1 sha1 {SECRET}\n", (1, 6), "number of a key"),
        (f"auht 1\nauth 1\n1 sha1 {SECRET}\n", (1, 1), "must be 'auth'"),
        ("auth 1\n1 sha1\n", (2, 3), "key 1 is missing"),
        ("auth 1\n1\n", (2, 1), "no method"),
        ("auth 1\n1 crc word\n", (2, 7), "crc takes no key"),
        (f"auth 1\n1 shal {SECRET}\n", (2, 3), "unknown method 'shal'"),
        (f"auth 1\n1 sha1 {SECRET}\n16 sha1 {SECRET}\n", (3, 1), "out of range"),
        (f"auth 1\n1 sha1 {SECRET}\nsha1 {SECRET}\n", (3, 1), "begins with its number"),
        (f"auth 1\n1 sha1 {SECRET}\nxyz\n", (3, 1), "neither 'auth NUMBER'"),
        (f"auth 1\n1 sha1 schlüssel{SECRET}\n", (2, 8), "ASCII"),
    ],
)
def test_error(text: str, position: tuple[int, int], expected: str) -> None:
    result = parse_authkeys(text)
    assert result.keyring is None
    diagnostics = [item for item in result.diagnostics if item.severity is Severity.ERROR]
    assert len(diagnostics) == 1, [str(item) for item in diagnostics]
    assert (diagnostics[0].line, diagnostics[0].column) == position
    assert expected in diagnostics[0].message


def test_nearest_method() -> None:
    (diagnostic,) = list_diagnostics(f"auth 1\n1 shal {SECRET}\n", Severity.ERROR)
    assert (diagnostic.word, diagnostic.nearest) == ("shal", "sha1")


@pytest.mark.parametrize(("mode", "refused"), [(0o600, False), (0o400, False), (0o620, False), (0o602, False),
                                               (0o640, True), (0o644, True), (0o660, True), (0o604, True)])  # fmt: skip
def test_mode(mode: int, refused: bool) -> None:
    result = parse_authkeys(f"auth 1\n1 sha1 {SECRET}\n", mode=0o100000 | mode)
    assert (result.keyring is None) is refused
    if refused:
        assert f"mode {mode:04o}" in result.diagnostics[0].message
        assert "chmod 600" in result.diagnostics[0].message


@pytest.mark.parametrize(("mode", "count"), [(0o600, 0), (0o400, 0), (0o620, 1), (0o602, 1)])
def test_writable_by_others_warns(mode: int, count: int) -> None:
    assert len(parse_authkeys(f"auth 1\n1 sha1 {SECRET}\n", mode=mode).diagnostics) == count


@pytest.mark.parametrize(
    "text",
    [
        "auth 1\n1 {secret} sha1\n",
        "auth 1\n1 sha1 x {secret}\n",
        "auth 1\n{secret}\n",
        "auth {secret}\n1 sha1 {secret}\n",
        "auth 1 {secret}\n1 sha1 {secret}\n1 sha1 {secret}\n",
        "a{secret}\n",
        "auth{secret}\n",
        "auth 1\n1 crc {secret}\n",
        "auth 1\n99 sha1 {secret}\n",
        "{secret} 1 sha1\n",
        "auth 1\n1 sha1{secret}\n",
        "auth 1\n1 sha1 é{secret}\n",
    ],
)
def test_no_diagnostic_reveals_a_secret(text: str) -> None:
    secret = "Tr0ub4dor"
    result = parse_authkeys(text.format(secret=secret))
    assert result.diagnostics
    for item in result.diagnostics:
        assert secret not in repr(item)
        assert secret not in str(item)
    assert secret not in repr(result)


@pytest.mark.parametrize("word", ["HI!", "Hello!", "short"])
def test_a_warning_about_a_weak_key_does_not_reveal_it(word: str) -> None:
    (diagnostic,) = list_diagnostics(f"auth 1\n1 sha1 {word}\n", Severity.WARNING)
    assert word not in repr(diagnostic).replace("is short", "")
