# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change is a transaction: the run notes what serves, watches each step, and takes a harmful change back."""
