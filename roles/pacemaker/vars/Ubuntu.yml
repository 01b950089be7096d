---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Since 22.04 the agents are in two parts. 24.04 has no package resource-agents.
# Source: the release notes of 22.04 and 24.04 (github.com/ubuntu/ubuntu-release-notes), and
# docs/explanation/high-availability at github.com/canonical/ubuntu-server-documentation.
# Ubuntu's package index has the names from Debian.yml. In universe: corosync-qdevice, corosync-qnetd,
# resource-agents-extra, and on 22.04 pcs and fence-agents-extra.
# fence-agents-extra in 24.04: the release notes of 22.04 introduce it, and those of 24.10 still name it.
# Not checked: the path /etc/default/pacemaker. It is that of Debian's package, from which Ubuntu's is derived.
__pacemaker_agent_packages: [resource-agents-base, resource-agents-extra, fence-agents-base, fence-agents-extra]
__pacemaker_agent_aliases:
  resource-agents: [resource-agents-base, resource-agents-extra]
  fence-agents*: [fence-agents-base, fence-agents-extra]
__pacemaker_repositories: [universe]
