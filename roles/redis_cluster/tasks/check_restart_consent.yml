---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if a restart that loses writes was not allowed for this run
  steadfast.ha.cluster_stop:
    msg: >-
      No instance was restarted. For a restart that loses writes, redis_cluster_allow_unsafe_change counts only on the command line,
      because in a file it would also allow the losses of later runs. Remove it from the inventory or the play.
      To accept the loss that this plan shows, run once with -e redis_cluster_allow_unsafe_change=true.
  vars:
    # A variable of a task hides those of the inventory and the play, but not an extra variable.
    redis_cluster_allow_unsafe_change: false
  when: not redis_cluster_allow_unsafe_change | bool
