---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Source: the archives of Debian 12 and 13; the lab installs these packages.
__tomcat_version: 10
# VERSION stands for tomcat_version.
__tomcat_packages: [tomcatVERSION-common, tomcatVERSION-user]
__tomcat_home_prefix: /usr/share/tomcat
__tomcat_converter: /usr/bin/javax2jakarta
__tomcat_converter_packages: [tomcat-jakartaee-migration]
# In place of those, with tomcat_archive.
__tomcat_archive_packages: [default-jre-headless]
__tomcat_repositories: []
# With NoNewPrivileges, Debian's policy keeps Java out of its own domain, and it cannot start in another. Both domains are unconfined.
__tomcat_selinux_rules: ["initrc_t:unconfined_java_t:process2:nnp_transition"]
