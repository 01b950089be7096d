---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In the plan: load a new key and certificate; trust a new CA, too; load a certificate of the new CA; stop trusting the former CA.
- name: Run the stages of the rotation
  ansible.builtin.include_tasks: rotate_stage.yml
  loop: "{{ __cluster_steps.rotate_certificates.stages }}"
  loop_control:
    loop_var: __elasticsearch_stage
  when: "'rotate_certificates' in __cluster_steps"

# In the plan: the same; write a new password.
- name: Run the stages of the rotation, with the generated secrets
  ansible.builtin.include_tasks: secrets.yml
  loop: "{{ __cluster_steps.rotate_generated.stages }}"
  loop_control:
    loop_var: __elasticsearch_stage
  when: "'rotate_generated' in __cluster_steps"
