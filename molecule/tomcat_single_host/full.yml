---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the cluster at its end.

- name: Install Tomcat from an archive
  ansible.builtin.import_playbook: archive.yml

- name: Use options beyond the tutorial
  ansible.builtin.import_playbook: options.yml

- name: Serve an older application with resources by HTTPS
  ansible.builtin.import_playbook: shop.yml

- name: Build mod_jk from source
  ansible.builtin.import_playbook: source.yml
