---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What make test leaves out. Each part leaves workers and balancers as it found them.

- name: Ask workers and balancers whether all is well
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Ask for what can't work
  ansible.builtin.import_playbook: refusals.yml

- name: See what verify says when clients are not served
  ansible.builtin.import_playbook: clients.yml

- name: Drain a worker while users are at work
  ansible.builtin.import_playbook: drain.yml

- name: Deploy another version while users are at work
  ansible.builtin.import_playbook: deploy.yml

- name: Change the AJP secret while users are at work
  ansible.builtin.import_playbook: secret.yml

- name: Try what the balancers do with sessions
  ansible.builtin.import_playbook: sticky.yml

- name: Try other ways to replicate sessions
  ansible.builtin.import_playbook: replication.yml

- name: Deploy to all by one
  ansible.builtin.import_playbook: farm.yml

- name: Go on where a run was interrupted, and after an upgrade
  ansible.builtin.import_playbook: interrupted.yml

- name: Bring more workers
  ansible.builtin.import_playbook: scale_out.yml

- name: Remove one and bring it back while users are at work
  ansible.builtin.import_playbook: grow.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml
  vars: {ha_system: tomcat}

- name: Run the playbooks again
  ansible.builtin.import_playbook: again.yml
  vars: {scenario_with_keepalived: true}
