---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The secrets go from one node to the others. The controller has them only in its memory.
# __elasticsearch_stage: the stage of a rotation, if this is one.
- name: Read or generate the password and the CA on one node
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: generate
    stage: "{{ __elasticsearch_stage | default('') }}"
  register: __elasticsearch_generated
  when: "'generate' in __cluster_steps"

- name: Write the generated secrets, and the certificate of the node
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: secrets
    secrets: "{{ hostvars[__elasticsearch_config.generation.source].__elasticsearch_generated.secrets }}"
    stage: "{{ __elasticsearch_stage | default('') }}"
  when: "'secrets' in __cluster_steps"
