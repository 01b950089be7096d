---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - role node - configures a second network and bonds under a rollback timer, chrony, iSCSI, multipath, disk names, kernel settings, a watchdog
    driver, SELinux and the hour of automatic updates. It prints a plan, and checks the variables of the systems before it changes anything.
  - playbooks node and node_verify - set up and check these prerequisites without a system.
  - roles heartbeat and pacemaker - add a link over ``node_cluster_address``. Redis and Elasticsearch use that address on request.
  - role node - ``node_packages`` and ``node_services`` install what the cluster serves.
  - role node - opens the ports of the systems in its play by itself. Verify also checks host name, hosts file and SSH trust.
bugfixes:
  - role node - ``node_firewall_openings`` in the inventory had no effect in the playbooks of the systems.
  - role node - a line of ``/etc/hosts`` that contradicts a member becomes a comment. It was removed.
  - role node, playbook heartbeat_to_pacemaker - an address on a VLAN interface such as ``eth0.5`` was not found.
  - playbook pacemaker - checks the variables before it installs qnetd.
  - role node - the playbook of one system no longer closes the firewall openings of another system on the same host.
  - role node - refuses an opening that would close SSH to Ansible. An opening for ICMP no longer drops other ICMP, which IPv6 needs.
  - role node - keeps the domain of ``hostname -f``, and the SSH trust of a second cluster or of members outside ``--limit``.
  - role pacemaker - fails on every host when a declared resource does not start, and leaves no failed unit when the quorum device is removed.
breaking_changes:
  - The verify playbooks fail for a prerequisite that the inventory asks for and the node has no record of. After the upgrade, run your playbook once.
  - role node - turning off ``node_manage_firewall`` under a running cluster needs ``node_allow_unsafe_change``.
  - The module ``node_trial`` and the filters ``node_hosts``, ``node_openings``, ``node_authorized_keys`` and ``node_known_hosts`` are removed.
  - Kernel settings, SELinux and time for Redis, Elasticsearch, Pacemaker and mod_jk are made by the role ``node``. In a play of your own, list it
    before the system under ``roles``.
  - role node - turning off ``node_manage_ssh_trust`` or ``node_manage_hosts`` now removes what the role has written.
