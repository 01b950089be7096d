# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node of a version before 2.0.0 is refused, and no other one.

The code of 1.0.0 and 2.0.0 has written the files in ``recorded``:

* ``1.0.0``: the first examples of all systems, and qnetd.
* ``upgraded``: that record, after 2.0.0 has added each system. ``keepalived-upgraded``: after it has added only one.
* ``adopted``: a Pacemaker cluster that 2.0.0 has adopted.
* ``uninstalled``: qnetd, and what the uninstall of 1.0.0 leaves of a system whose data stays.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from first_examples import SYSTEMS
from module_utils.uninstall import record
from module_utils.uninstall.record import check_version
from module_utils.uninstall.removal import Uninstall

#: '' is the role node.
ROLES = {*SYSTEMS, ""}
ADVICE = "Uninstall it with its own version first"


def write_record(text: str) -> None:
    Path(record.RECORD_DIR).mkdir(exist_ok=True)
    Path(record.RECORD_DIR, "record.json").write_text(text)


def read_recorded(name: str) -> str:
    return (Path(__file__).parent / "recorded" / f"{name}.json").read_text()


def list_refused() -> set[str]:
    return {role for role in ROLES if ADVICE in "".join(check_version(role))}


@pytest.mark.parametrize(
    ("name", "refused"),
    [
        ("1.0.0", ROLES),
        ("keepalived-upgraded", ROLES - {"keepalived", ""}),
        ("upgraded", set()),
        ("adopted", set()),
        ("uninstalled", set()),
    ],
)
def test_only_what_2_0_0_has_not_taken_over_is_refused(name: str, refused: set[str]) -> None:
    write_record(read_recorded(name))
    assert list_refused() == refused


def test_no_new_system_comes_beside_one_of_1_0_0() -> None:
    """It would add keys to the record. 1.0.0 could then no longer read it for its uninstall."""
    write_record(read_recorded("1.0.0"))
    assert ADVICE in "".join(check_version("new"))


def test_a_damaged_record_is_left_to_the_step_that_needs_it() -> None:
    write_record("{")
    assert list_refused() == set()


def test_what_the_uninstall_of_1_0_0_has_left_claims_no_file_of_the_operator(tmp_path: Path) -> None:
    write_record(read_recorded("uninstalled").replace("/ROOT", str(tmp_path)))
    assert f"{tmp_path}/etc" in Path(record.RECORD_DIR, "record.json").read_text()
    (tmp_path / "etc").mkdir()
    (tmp_path / "etc" / "synonyms.txt").write_text("mine")
    uninstall = Uninstall(lambda _command: (0, "[]", ""), record.read_record(), "elasticsearch", deletes_data=True)
    assert uninstall.find_removal()["paths"] == []
