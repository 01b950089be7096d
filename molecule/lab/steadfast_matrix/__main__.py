# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the cells that have no good record for the present code, and writes docs/drills/matrix.md. Needs root."""

from __future__ import annotations

import argparse
import fnmatch
import itertools
import signal
import sys
import tempfile
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from .cells import SYSTEMS, Cell
from .cluster import build_cluster, is_usable, make_example, mark_healthy
from .judge import list_failures
from .limits import list_all_cells
from .page import format_result, write_page
from .play import play_cell
from .records import RECORDS, compute_checksum, load_records, save_record

_INTERRUPTED = threading.Event()


def parse_arguments() -> argparse.Namespace:
    """Ends the program if they are wrong."""
    parser = argparse.ArgumentParser(prog="make matrix", description=__doc__)
    parser.add_argument("--system", action="append", choices=SYSTEMS, help="default: all")
    parser.add_argument("--cell", action="append", help="such as power/serving or 'cable-*'; default: all")
    parser.add_argument("--jobs", type=int, default=1, help="systems at the same time")
    parser.add_argument("--again", action="store_true", help="also the cells that have a good record")
    parser.add_argument("--no-record", action="store_true", help="play the cells, and change no file of the checkout")
    parser.add_argument("--keep", action="store_true", help="leave the labs up")
    parser.add_argument("--page", action="store_true", help="only write the page")
    return parser.parse_args()


def is_done(cell: Cell, directory: Path) -> bool:
    """Return whether a cell has held with the present code."""
    record = load_records(directory, cell.system.name).get(cell.name)
    checksum = compute_checksum(cell.system.name)
    return bool(record and record["checksum"] == checksum and not list_failures(cell, record))


def play_system(cells: Sequence[Cell], directory: Path, keeps_labs: bool) -> list[Cell]:
    """Play cells of one system, and print a line for each. Returns those that could not be played."""
    unplayed = list(cells)
    for _remedy, group in itertools.groupby(enumerate(cells, 1), key=lambda entry: entry[1].remedy):
        numbered = list(group)
        example = make_example(numbered[0][1])
        try:
            for number, cell in numbered:
                if _INTERRUPTED.is_set():
                    return unplayed
                if is_usable(example):
                    mark_healthy(example, False)
                else:
                    print(f"{cell.system.name}: building the cluster; see {example.directory}/log", flush=True)
                    build_cluster(example, cell)
                record = play_cell(example, cell)
                mark_healthy(example, record["verify_after"]["is_green"])
                save_record(directory, cell, record)
                unplayed.remove(cell)
                lines = [f"{cell.system.name} {number}/{len(cells)} {cell.name}: {format_result(cell, record)}"]
                print("\n    ".join([*lines, *list_failures(cell, record)]), flush=True)
        except RuntimeError as error:
            print(f"{example.name}: the cluster could not be built. {error}", flush=True)
        finally:
            if not keeps_labs:
                example.remove()
    return unplayed


def _interrupt(_signal: int, _frame: object) -> None:
    print("The present cell is played to its end. The same command goes on from there.", flush=True)
    _INTERRUPTED.set()


def main() -> int:
    """Return 0 if all chosen cells hold."""
    arguments = parse_arguments()
    if arguments.page:
        write_page()
        return 0
    chosen = [
        [
            cell
            for cell in list_all_cells(SYSTEMS[name])
            if any(fnmatch.fnmatch(cell.name, pattern) for pattern in arguments.cell or ["*"])
        ]
        for name in arguments.system or SYSTEMS
    ]
    if not any(chosen):
        sys.exit(
            f"No cell is called {', '.join(arguments.cell)}. A name looks like power/serving; "
            "see docs/drills/matrix.md."
        )
    signal.signal(signal.SIGINT, _interrupt)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(arguments.jobs) as pool:
        directory = Path(scratch) if arguments.no_record else RECORDS
        due = [[cell for cell in cells if not is_done(cell, directory) or arguments.again] for cells in chosen]
        unplayed = list(itertools.chain(*pool.map(lambda cells: play_system(cells, directory, arguments.keep), due)))
        failed = [
            f"{cell.system.name} {cell.name}"
            for cells in chosen
            for cell in cells
            if cell in unplayed or not is_done(cell, directory)
        ]
    if not arguments.no_record:
        write_page()
    print(
        f"{sum(map(len, chosen)) - len(failed)} cells hold.",
        *(f"Does not hold, or has not run: {name}" for name in failed),
        sep="\n",
    )
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
