---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the cluster at its end.

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Try invalid variables
  ansible.builtin.import_playbook: refusals.yml

- name: Check that verify fails when clients are not served
  ansible.builtin.import_playbook: clients.yml

- name: Drain a worker under load
  ansible.builtin.import_playbook: drain.yml

- name: Deploy another version under load
  ansible.builtin.import_playbook: deploy.yml

- name: Change the AJP secret under load
  ansible.builtin.import_playbook: secret.yml

- name: Test sticky sessions
  ansible.builtin.import_playbook: sticky.yml

- name: Try other ways to replicate sessions
  ansible.builtin.import_playbook: replication.yml

- name: Test the farm deployer
  ansible.builtin.import_playbook: farm.yml

- name: Resume after an interrupted run and after a package upgrade
  ansible.builtin.import_playbook: interrupted.yml

- name: Add workers
  ansible.builtin.import_playbook: scale_out.yml

- name: Remove a worker and add it again under load
  ansible.builtin.import_playbook: grow.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml
  vars: {ha_system: tomcat}

- name: Run the playbooks again
  ansible.builtin.import_playbook: again.yml
  vars: {rerun_id: gameday_rerun, scenario_with_keepalived: true}
