# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of all parsers. docs/your-files.md lists them, and a test compares."""

from __future__ import annotations

#: of any file that is read into memory, and of one that is only read through
MAX_TEXT_BYTES = 32 << 20
MAX_ARCHIVE_BYTES = 4 << 30
#: of a configuration, with all that it includes
MAX_CHARACTERS = 8_000_000
MAX_LINES = 200_000
MAX_LINE_LENGTH = 100_000
MAX_INCLUDES = 20_000
#: PATH_MAX of Linux
MAX_PATTERN_LENGTH = 4096
#: of blocks, elements, includes, and names that stand for other names
MAX_DEPTH = 64
#: of the names of nested blocks, which are a part of each key in them
MAX_KEY_LENGTH = 1000
#: what variables, sequences and entities add to a configuration
MAX_EXPANDED_CHARACTERS = 4_000_000
MAX_EXPANSIONS = 100_000
MAX_XML_ELEMENTS = 100_000
#: that adopt moves from the files of one cluster into the vault
MAX_SECRETS = 1000
#: A reader that skips invalid lines gives up after so many.
MAX_INVALID_LINES = 20
