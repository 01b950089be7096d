---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

maintain_tasks: ""
maintain_reboot: false
maintain_timeout: 600
