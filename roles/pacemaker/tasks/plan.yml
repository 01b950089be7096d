---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Compare the node with its draft
  steadfast.ha.pacemaker_trial:
    draft: "{{ __pacemaker_mine.trial | combine(__pacemaker_platform, {'signer': __pacemaker_signer.content | default('')}) }}"
    secrets: "{{ pacemaker_secrets }}"
    password: "{{ __pacemaker_request.request.hacluster_password }}"
    # resources may refer to what the CIB has, so only a node can check them
    variables_only: "{{ 'checked' in __pacemaker_draft.tasks }}"
  register: __pacemaker_trial
  when: "'refused' not in __pacemaker_draft.tasks"

- name: Plan the change of the cluster
  steadfast.ha.cluster_plan:
    system: pacemaker
  register: __pacemaker_plan
  run_once: true
