# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The format number of the JSON files that we store. docs/stored-files.md lists them."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, Optional, Union


class NewerFormatError(OSError):
    """A newer version has written a file. It is not damaged, and must not be taken for empty."""


def format_stored(
    content: Mapping[str, object], number: int, *, indent: Optional[int] = None, sort_keys: bool = False
) -> str:
    """Return the text of a file with this format number. Sets become sorted lists."""
    return json.dumps({**content, "format": number}, indent=indent, sort_keys=sort_keys, default=sorted) + "\n"


def parse_stored(text: Union[str, bytes], path: str, newest: int) -> Any:
    """Return the content of a file, without its format number. Versions 2.0.0 and 3.0.0 wrote no number.

    Raises NewerFormatError for a number above ``newest``, and ValueError if the text is no JSON.
    """
    content = json.loads(text)
    # A file without a number can have a user's name "format" as a key, but never with a number as its value.
    if isinstance(content, dict) and isinstance(content.get("format"), int):
        number = content.pop("format")
        if number > newest:
            raise NewerFormatError(
                f"a newer version of steadfast.ha has written {path}: it has format {number}, and this version reads "
                f"up to format {newest}. Use the newer version, and do not remove the file"
            )
    return content
