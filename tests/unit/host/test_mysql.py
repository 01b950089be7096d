# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login to MariaDB and MySQL always comes to its end, however the server's packets arrive."""

from __future__ import annotations

import pytest
from module_utils.host.mysql import USER, Login


def frame(number: int, payload: bytes) -> bytes:
    return len(payload).to_bytes(3, "little") + bytes([number]) + payload


def refuse(number: int, code: int) -> bytes:
    return frame(number, b"\xff" + code.to_bytes(2, "little") + b"no")


GREETING = frame(0, b"\x0a10.11.6-MariaDB\0" + bytes(60))


@pytest.mark.parametrize("size", [1, 1000])
@pytest.mark.parametrize(
    ("sent", "replies", "error"),
    [
        (GREETING + refuse(2, 1045), b"", ""),
        (GREETING + frame(2, b"\0\0\0\x02\0\0\0"), frame(0, b"\x01"), ""),
        (GREETING + frame(2, b"\xfecaching_sha2_password\0salt") + refuse(4, 1045), frame(3, b""), ""),
        (GREETING + frame(2, b"\xfeclient_ed25519\0salt") + refuse(4, 1045), frame(3, bytes(64)), ""),
        (refuse(0, 1130), b"", ""),
        (refuse(0, 1040), b"", "error 1040: no"),
        (b"HTTP/1.1 400 Bad Request\r\n", b"", "the answer is not that of MariaDB or MySQL"),
    ],
)
def test_each_answer_ends_the_login(sent: bytes, replies: bytes, error: str, size: int) -> None:
    login = Login()
    answer = b"".join(login.receive(sent[start : start + size]) for start in range(0, len(sent), size))
    assert (USER.encode() in answer) == sent.startswith(GREETING)
    assert answer.rpartition(b"_password\0")[2] == replies
    assert login.error == error


def test_a_proxy_without_a_server_is_no_answer() -> None:
    login = Login()
    login.receive(b"")
    assert login.error


def test_tls_is_used_where_it_is_offered_and_its_failure_is_final() -> None:
    login = Login()
    answer = login.receive(frame(0, b"\x0a11.8\0" + bytes(13) + b"\x00\x08" + bytes(45)))
    assert USER.encode() not in answer
    assert answer[36:38] == b"\x16\x03", "the hello of TLS follows the request for it"
    login.receive(refuse(2, 1043) * 9)
    assert login.is_broken
    assert login.error.startswith("TLS has failed")
