# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the parsers of all formats share: their limits, and the messages about files that cannot be read."""
