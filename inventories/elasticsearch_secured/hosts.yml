---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three nodes with TLS and users. Between the nodes, the certificates come from the cluster's own CA. For clients, you provide them.
#
#   ansible-playbook -i inventories/elasticsearch_secured playbooks/elasticsearch.yml --ask-vault-pass
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    elasticsearch:
      hosts:
        es1: {ansible_host: 192.0.2.31}
        es2: {ansible_host: 192.0.2.32}
        es3: {ansible_host: 192.0.2.33}
