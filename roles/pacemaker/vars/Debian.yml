---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Source: the archives of Debian 12 and 13; the lab installs these packages.
__pacemaker_packages: [corosync, pacemaker, pacemaker-cli-utils]
__pacemaker_pcs_packages: [pcs]
__pacemaker_curl_packages: [curl]
__pacemaker_qdevice_packages: [corosync-qdevice]
__pacemaker_agent_packages: [resource-agents, fence-agents]
# A name in pacemaker_agent_packages that other distributions have -> the packages with these agents here.
__pacemaker_agent_aliases: {}
# A package that fence-agents only recommends, or not even that -> the agents that run a program of it. Source: the agents of Debian 12.
__pacemaker_agent_programs:
  ipmitool: [fence_ipmilan*, fence_idrac, fence_imm, "fence_ilo[345]"]
  snmp: [fence_*_snmp, fence_cisco_mds, fence_emerson, fence_ibmblade, fence_ifmib, fence_intelmodular, fence_ipdu, fence_lindypdu]
  openssh-client: [fence_*_ssh, fence_virsh, fence_vbox, fence_lpar, fence_ldom]
  sg3-utils: [fence_scsi]
  amtterm: [fence_amt]
__pacemaker_repositories: []
__pacemaker_environment_file: /etc/default/pacemaker
# Debian's policy does not let corosync start, nor an agent start a unit or announce an address. No list of rules covers all agents.
# So these two domains get what they have on EL, where they are unconfined.
__pacemaker_selinux_rules: ["corosync_t:permissive", "pacemaker_t:permissive"]
