---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Rocky, Alma and the other rebuilds of RHEL, 9 and 10. Sources:
#   packages: vars/RedHat.yml at github.com/linux-system-roles/ha_cluster, and for pacemaker-cli
#     the errata of AlmaLinux (github.com/AlmaLinux/osv-database)
#   repository: etc/leapp/files/repomap.json at github.com/oamg/leapp-repository
#   path: "Host-Local Configuration" in Pacemaker Explained
__pacemaker_packages: [corosync, libknet1-plugins-all, pacemaker, pacemaker-cli]
__pacemaker_pcs_packages: [pcs]
# rpm needs curl or curl-minimal, and the two conflict.
__pacemaker_curl_packages: []
__pacemaker_qdevice_packages: [corosync-qdevice]
__pacemaker_agent_packages: [resource-agents, fence-agents-all]
__pacemaker_agent_aliases:
  fence-agents: [fence-agents-all]
# Here the package of an agent requires its programs.
__pacemaker_agent_programs: {}
__pacemaker_repositories: [highavailability]
__pacemaker_environment_file: /etc/sysconfig/pacemaker
__pacemaker_selinux_rules: []
