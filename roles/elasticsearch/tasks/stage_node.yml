---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stage the program, configuration, keystore and plugins
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: stage
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'stage' in __cluster_steps"

- name: Start a test node with the new configuration
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: test
  when: "'test' in __cluster_steps"
