---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role does not know the layout of EL's package tomcat, so it needs tomcat_archive. EL 10 has Java 21, and no 17.
# Sources: ALSA-2026:9689 and ALSA-2026:0002 of AlmaLinux, and configs/rhel-java--unwanted.yaml at
# github.com/minimization/content-resolver-input.
__tomcat_version: 10
__tomcat_packages: []
__tomcat_home_prefix: ""
__tomcat_converter: ""
__tomcat_converter_packages: []
# A minimal installation may lack tar.
__tomcat_archive_packages: [java-21-openjdk-headless, tar]
__tomcat_repositories: []
__tomcat_selinux_rules: []
