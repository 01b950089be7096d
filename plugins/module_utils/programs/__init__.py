# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What our programs on the nodes share: how they are packed and loaded, and how they start a user's command."""
