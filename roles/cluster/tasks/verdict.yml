---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Show the result
  steadfast.ha.cluster_verdict:
    stages: "{{ __cluster_scopes.stages }}"
  run_once: true
  when: __maintain_stage is undefined
