---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# On a way back, for all nodes together, or for one node in its turn.
- name: Restore the former files and units
  steadfast.ha.cluster_checkpoint:
    step: restore
    restore: "{{ __cluster_steps.restore }}"
  when: "'restore' in __cluster_steps"
