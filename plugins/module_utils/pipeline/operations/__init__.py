# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is done with a running cluster: verbs, drills, adoption, a patch night, and the lock around them."""
