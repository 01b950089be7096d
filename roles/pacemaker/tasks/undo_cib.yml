---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop and remove the added resources, restore the rest of the CIB, and clear the failures
  steadfast.ha.pacemaker_step:
    step: undo
    arguments: "{{ __pacemaker_undo }}"
  register: __cluster_undone
