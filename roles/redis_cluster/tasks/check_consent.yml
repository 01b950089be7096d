---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop unless the repairs that lose data were allowed on the command line
  steadfast.ha.cluster_stop:
    msg: >-
      No step that changes an instance was carried out. lose_data and takeover count only on the command line, because in a file
      they would also allow the losses of later runs. Remove them from redis_cluster_allowed_repairs in the inventory or the play.
      To accept the losses that this plan shows, give redis_cluster_allowed_repairs with -e.
  vars:
    # A variable of a task hides those of the inventory and the play, but not an extra variable.
    redis_cluster_allowed_repairs: []
  when: redis_cluster_allowed_repairs | length == 0
