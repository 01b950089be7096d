---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# RHEL, Rocky and Alma. A minimal installation has no tar. 'dnf download' is a plugin, and the module rpm_key runs gpg.
# Sources: a report on Rocky 9 at github.com/kubernetes-sigs/kubespray, and for the names the lists of CentOS Stream
# (github.com/minimization/content-resolver-input).
__elasticsearch_tool_packages:
  archive: [tar]
  package: [tar]
  repository: [tar, dnf-plugins-core, gnupg2]
__elasticsearch_selinux_rules: []
