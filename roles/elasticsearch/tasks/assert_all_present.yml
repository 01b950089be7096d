---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# any_errors_fatal does not see a failure in a rescue.
- name: Stop if another node has failed
  ansible.builtin.fail:
    msg: "Stopped, because {{ __elasticsearch_plan.details.changing | reject('in', ansible_play_hosts) | join(', ') }} failed. See above."
  when: __elasticsearch_plan.details.changing is not subset(ansible_play_hosts)
