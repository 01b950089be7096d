---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - pacemaker - a run no longer starts a group that an operator has stopped. ``target-role``, ``is-managed`` and ``maintenance`` now stay on
    groups, on legacy ``master`` resources and among the resource defaults.
