---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A consent counts only from extra variables. So a play that needs one sets scenario_accepted.
ha_accept: "{{ ['not-distributable:/local'] + scenario_accepted | default([]) }}"
