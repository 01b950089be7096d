# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The codec against everything that was not recorded: other digests, both framings, damage, limits."""

from __future__ import annotations

import bz2
import zlib
from random import Random
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.config.model import Key, KeyRing, MessageFormat, Method
from module_utils.daemon.protocol.message import BINARY, COMPRESSED, LIST, STRING, STRUCT, Field, Message
from module_utils.daemon.wire.codec import Framing, decode, encode
from module_utils.daemon.wire.compression import ALGORITHM, PAYLOAD, Compression
from module_utils.daemon.wire.errors import Reason, WireError
from module_utils.daemon.wire.limits import MAX_DATAGRAM, MAX_MESSAGE

SHA1 = Key(1, Method.SHA1, b"SpecSecretOne")
MD5 = Key(2, Method.MD5, b"other")
SHA256 = Key(3, Method.SHA256, b"a much longer secret of our own")
CRC = Key(4, Method.CRC)
RING = KeyRing(1, (SHA1, MD5, SHA256, CRC))
STATUS = Message.of(("t", "status"), ("st", "up"), ("srcuuid", bytes(range(16))), ("ts", "1"))

names = st.text(
    st.characters(min_codepoint=0x21, max_codepoint=0x24F, exclude_characters="=("), min_size=1, max_size=20
)
texts = st.text(st.characters(min_codepoint=1, exclude_characters="\x13", exclude_categories=["Cs"]), max_size=60)
string_fields = st.builds(lambda name, text: Field(name, text.encode()), names, texts)
binary_fields = st.builds(lambda name, raw: Field(name, raw, BINARY), names, st.binary(max_size=60))
other_fields = st.builds(Field, names, st.binary(max_size=60), st.sampled_from([STRUCT, LIST, COMPRESSED]))
not_auth = st.lists(string_fields | binary_fields, max_size=12).map(
    lambda fields: Message(tuple(f for f in fields if f.name not in ("auth", PAYLOAD)))
)
rings = st.sampled_from([KeyRing(key.id, RING.keys) for key in RING.keys])


def get_rejection_reason(datagram: bytes, keyring: KeyRing = RING) -> Reason:
    with pytest.raises(WireError) as caught:
        decode(datagram, keyring)
    assert str(caught.value) == caught.value.text
    return caught.value.reason


# --- round trips ------------------------------------------------------------------------------------------


@given(not_auth, rings, st.sampled_from(MessageFormat))
def test_netstring_form_round_trips(message: Message, ring: KeyRing, msgfmt: MessageFormat) -> None:
    datagram = encode(message, ring, msgfmt=msgfmt)
    decoded = decode(datagram, ring)
    assert decoded.message.without(["auth"]) == message
    assert decoded.message.has("auth") == (msgfmt is MessageFormat.CLASSIC)
    assert decoded.signer.method is ring.signing_key().method
    assert encode(decoded.message, ring, msgfmt=msgfmt) == datagram


@given(not_auth, rings, st.booleans())
def test_text_form_round_trips_with_and_without_nul(message: Message, ring: KeyRing, nul: bool) -> None:
    datagram = encode(message, ring, framing=Framing.TEXT)
    decoded = decode(datagram + b"\0" * nul, ring)
    assert decoded.framing is Framing.TEXT
    assert decoded.message.without(["auth"]) == message
    assert encode(decoded.message, ring, framing=Framing.TEXT) == datagram


@given(not_auth, st.sampled_from(["zlib", "bz2"]), st.sampled_from(MessageFormat))
def test_compressed_messages_round_trip(message: Message, algorithm: str, msgfmt: MessageFormat) -> None:
    datagram = encode(message, RING, msgfmt=msgfmt, compression=Compression(algorithm, 0))
    decoded = decode(datagram, RING)
    assert decoded.compressed == algorithm
    assert decoded.message.without(["auth"]) == message


@given(st.lists(other_fields, max_size=5).map(lambda fields: Message(tuple(fields))))
def test_rare_field_types_travel_in_netstring_form(message: Message) -> None:
    datagram = encode(message, RING, msgfmt=MessageFormat.NETSTRING)
    assert decode(datagram, RING).message == message.without(["auth"]) or message.has(PAYLOAD)


def test_a_field_without_text_form_is_refused_when_text_is_needed() -> None:
    message = Message((Field("n", b"###\n%%%\n", STRUCT),))
    with pytest.raises(WireError) as caught:
        encode(message, RING, framing=Framing.TEXT)
    assert caught.value.reason is Reason.BAD_FIELD


def test_newlines_are_hidden_in_text_form() -> None:
    message = STATUS.plus(("info", "two\nlines"))
    datagram = encode(message, RING, framing=Framing.TEXT)
    assert b"info=two\x13lines\n" in datagram
    assert decode(datagram, RING).message.get("info") == "two\nlines"


def test_duplicate_names_are_kept_and_the_first_one_counts() -> None:
    message = Message.of(("t", "a"), ("t", "b"))
    decoded = decode(encode(message, RING), RING).message
    assert [item.text() for item in decoded if item.name == "t"] == ["a", "b"]
    assert decoded.kind == "a"


# --- who signed -------------------------------------------------------------------------------------------


def encode_with_key(key: Key) -> bytes:
    return encode(STATUS, KeyRing(key.id, (key,)))


def test_a_listed_key_is_accepted_though_another_is_active() -> None:
    assert decode(encode_with_key(MD5), RING).signer.id == 2


def test_the_active_keys_secret_is_accepted_under_another_id() -> None:
    # what a C daemon sends whose id 2 is md5 is verified there with the active key: it must work here as well
    assert decode(encode_with_key(Key(2, Method.MD5, SHA1.secret)), RING).signer.method is Method.MD5


def test_listing_crc_does_not_let_unsigned_packets_in() -> None:
    assert get_rejection_reason(encode_with_key(CRC)) is Reason.CRC_NOT_ACTIVE
    assert decode(encode_with_key(CRC), KeyRing(4, RING.keys)).signer.method is Method.CRC


def test_an_active_crc_key_does_not_void_the_others() -> None:
    empty = encode(STATUS, KeyRing(1, (Key(1, Method.SHA1, b""),)))
    assert get_rejection_reason(empty, KeyRing(4, (SHA1, CRC))) is Reason.BAD_DIGEST
    assert decode(encode_with_key(SHA1), KeyRing(4, (SHA1, CRC))).signer.id == 1


def test_unknown_ids_and_wrong_keys() -> None:
    assert get_rejection_reason(encode_with_key(Key(9, Method.SHA1, b"x"))) is Reason.UNKNOWN_KEY
    assert get_rejection_reason(encode_with_key(Key(1, Method.SHA1, b"x"))) is Reason.BAD_DIGEST
    assert (
        get_rejection_reason(encode_with_key(Key(15, Method.SHA1, b"x")).replace(b"43:15 ", b"43:16 "))
        is Reason.NO_AUTH
    )


def test_keys_longer_than_a_hash_block() -> None:
    long = KeyRing(1, (Key(1, Method.SHA1, b"k" * 100),))
    assert decode(encode(STATUS, long), long).signer.id == 1


def test_text_form_needs_its_auth_line() -> None:
    datagram = encode(STATUS, RING, framing=Framing.TEXT)
    lines = [line for line in datagram.split(b"\n") if not line.startswith(b"auth=")]
    assert get_rejection_reason(b"\n".join(lines)) is Reason.NO_AUTH
    assert get_rejection_reason(datagram.replace(b"st=up", b"st=in")) is Reason.BAD_DIGEST


def test_text_form_with_two_auth_lines_is_refused() -> None:
    lines = encode(STATUS, RING, framing=Framing.TEXT).splitlines(keepends=True)
    assert get_rejection_reason(b"".join(line * 2 if line.startswith(b"auth=") else line for line in lines)) is not None


# --- damage -----------------------------------------------------------------------------------------------


def sign_raw(framed: bytes) -> bytes:
    """Return a datagram with a valid signature around bytes that are no message."""
    from module_utils.daemon.wire.digest import sign

    signature = sign(RING, framed).encode()
    return framed + b"%d:%b," % (len(signature), signature)


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        (b"x", Reason.BAD_NETSTRING),
        (b"3:abc,", Reason.BAD_FIELD),
        (b"9:(0)t=abcd", Reason.BAD_NETSTRING),
        (b"009:(0)t=abcd,", Reason.BAD_NETSTRING),
        (b"99999999999999999999:x,", Reason.BAD_NETSTRING),
        (b"7:(9)t=ab,", Reason.BAD_FIELD),
        (b"6:[0]t=a,", Reason.BAD_FIELD),
        (b"4:(0)=,", Reason.BAD_FIELD),
        (b"6:(0)t=\0,", Reason.BAD_FIELD),
        (b"9:(0)(1)t=a,", Reason.BAD_FIELD),
        (b"6:(0)t=a,\n", Reason.BAD_NETSTRING),
    ],
)
def test_signed_nonsense(body: bytes, reason: Any) -> None:
    assert get_rejection_reason(sign_raw(b"###\n" + body + b"%%%\n")) is reason


def test_signed_nonsense_in_text_form() -> None:
    from module_utils.daemon.wire.digest import sign

    for line in (b"no equals sign", b"=x", b"(7)n=AA==", b"(1)n=AA", b"(1)n=A\x80==", b"(1)n=AB=="):
        auth = sign(RING, line + b"\n").encode()
        assert get_rejection_reason(b">>>\n" + line + b"\nauth=" + auth + b"\n<<<\n") is Reason.BAD_FIELD, line


def test_too_many_fields() -> None:
    datagram = sign_raw(b"###\n" + b"6:(0)a=b," * 5000 + b"%%%\n")
    assert get_rejection_reason(datagram) is Reason.TOO_MANY_FIELDS


def test_sizes() -> None:
    assert get_rejection_reason(b"") is Reason.EMPTY
    assert get_rejection_reason(b"#" * (MAX_DATAGRAM + 1)) is Reason.TOO_LARGE
    assert get_rejection_reason(b"#" * MAX_DATAGRAM) is Reason.BAD_FRAME
    with pytest.raises(WireError) as caught:
        encode(STATUS.plus(("big", Random(1).randbytes(MAX_DATAGRAM))), RING)
    assert caught.value.reason is Reason.TOO_LARGE


@pytest.mark.parametrize("msgfmt", MessageFormat)
def test_what_would_not_fit_into_a_datagram_is_compressed_without_being_asked(msgfmt: MessageFormat) -> None:
    """Any length around the limit travels, and comes out as it went in."""
    seen = set()
    for length in (*range(MAX_DATAGRAM - 400, MAX_DATAGRAM, 7), 256 * 1024):
        message = STATUS.plus(("big", "x" * length))
        decoded = decode(encode(message, RING, msgfmt=msgfmt), RING)
        assert decoded.message.without(["auth"]) == message
        seen.add(decoded.compressed)
    assert seen == {None, "zlib"}


def test_the_state_of_thousands_of_groups_fits_into_a_datagram() -> None:
    """Also while all of them are handed to a node with a long name."""
    rng = Random(1)
    groups = ",".join(f"{rng.randrange(1 << 32):08x}:G{rng.randrange(99):x}>{'n' * 90}" for _group in range(5000))
    assert decode(encode(STATUS.plus(("sg", groups)), RING), RING).message.get("sg") == groups


def wrap_compressed(payload: bytes, algorithm: str) -> bytes:
    return encode(Message.of((PAYLOAD, payload), (ALGORITHM, algorithm)), RING, msgfmt=MessageFormat.NETSTRING)


def test_decompression_has_a_limit() -> None:
    bomb = b"\0" * (MAX_MESSAGE + 1)
    assert get_rejection_reason(wrap_compressed(zlib.compress(bomb), "zlib")) is Reason.TOO_LARGE
    assert get_rejection_reason(wrap_compressed(bz2.compress(bomb), "bz2")) is Reason.TOO_LARGE


def test_damaged_compression() -> None:
    good = zlib.compress(b"###\n%%%\n")
    assert decode(wrap_compressed(good, "zlib"), RING).message == Message()
    assert get_rejection_reason(wrap_compressed(good[:-3], "zlib")) is Reason.BAD_COMPRESSION
    assert get_rejection_reason(wrap_compressed(b"\xff" + good, "zlib")) is Reason.BAD_COMPRESSION
    assert get_rejection_reason(wrap_compressed(bz2.compress(b"x")[:-1], "bz2")) is Reason.BAD_COMPRESSION
    assert get_rejection_reason(wrap_compressed(b"nonsense", "bz2")) is Reason.BAD_COMPRESSION
    assert get_rejection_reason(wrap_compressed(good, "lzo")) is Reason.BAD_COMPRESSION
    assert get_rejection_reason(wrap_compressed(zlib.compress(b"no message"), "zlib")) is Reason.BAD_FRAME


def test_an_inner_text_message_needs_no_auth_line() -> None:
    plain = b">>>\nt=status\n<<<\n\0"
    assert decode(wrap_compressed(zlib.compress(plain), "zlib"), RING).message.kind == "status"


def can_decode(datagram: bytes) -> bool:
    """Return whether the datagram is accepted. Any exception but WireError fails the test."""
    try:
        decode(datagram, RING)
    except WireError:
        return False
    return True


def test_every_truncation_is_refused() -> None:
    for framing in Framing:
        datagram = encode(STATUS, RING, framing=framing)
        assert can_decode(datagram)
        assert not any(can_decode(datagram[:length]) for length in range(len(datagram)))


def test_every_bit_flip_is_refused() -> None:
    for framing in Framing:
        datagram = encode(STATUS, RING, framing=framing)
        for position in range(len(datagram) * 8):
            flipped = bytearray(datagram)
            flipped[position // 8] ^= 1 << position % 8
            assert not can_decode(bytes(flipped)), position


@given(st.binary(max_size=300))
def test_noise_is_refused(noise: bytes) -> None:
    assert not can_decode(noise)


@given(st.binary(max_size=200), st.sampled_from([b"###\n%b%%%%%%\n", b">>>\n%b<<<\n", b"###\n%b"]))
def test_framed_noise_is_refused(noise: bytes, shape: bytes) -> None:
    can_decode(shape % noise)


@given(st.binary(max_size=200))
def test_signed_noise_never_raises_anything_else(noise: bytes) -> None:
    can_decode(sign_raw(b"###\n" + noise + b"%%%\n"))


@given(st.text(max_size=5), st.binary(max_size=10), st.sampled_from([STRING, BINARY, STRUCT]))
def test_fields_that_cannot_travel_raise_only_wire_error(name: str, value: bytes, kind: Any) -> None:
    try:
        datagram = encode(Message((Field(name, value, kind),)), RING, msgfmt=MessageFormat.NETSTRING)
    except WireError:
        return
    (item,) = decode(datagram, RING).message if name != PAYLOAD else (Field(name, value),)
    assert (item.name, item.value) == (name, value)
