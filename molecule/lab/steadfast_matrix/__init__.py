# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fault matrix: every fault, on the serving node and on an idle one, in the first example of each system.

``cells`` says what is played, ``play`` plays one cell with the drill, ``judge`` says whether it holds, ``records``
keeps the results, and ``page`` writes docs/drills/matrix.md from them.
"""
