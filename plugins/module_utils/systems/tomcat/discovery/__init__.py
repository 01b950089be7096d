# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds Tomcats and Apaches by their processes and units, whoever has set them up."""
