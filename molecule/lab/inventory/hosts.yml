---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The lab's generated inventory lists the machines. This one is loaded after it, and only adds variables.
all: {}
