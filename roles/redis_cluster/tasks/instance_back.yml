---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Let a replica take over from its running master
  steadfast.ha.redis_cluster_step:
    step: promote
    config: {layout: "{{ __cluster_steps.promote.layout }}"}
    ports: "{{ __cluster_steps.promote.ports }}"
    timeout: "{{ __cluster_steps.promote.timeout }}"
  when: "'promote' in __cluster_steps"

# The module refuses to stop a master whose replica has not taken over.
- name: Start or restart the instance with its former files
  steadfast.ha.redis_cluster_step:
    step: restart_former
    config: {layout: "{{ __cluster_steps.restart_former.layout }}"}
    ports: "{{ __cluster_steps.restart_former.ports }}"
    is_last_copy: "{{ __cluster_steps.restart_former.is_last_copy }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'restart_former' in __cluster_steps"
