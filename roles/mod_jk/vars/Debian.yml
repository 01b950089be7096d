---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Source: the archives of Debian 12 and 13; the lab installs these packages.
# What is needed -> its packages. "source" builds mod_jk. Beside "apache", the other keys are modules of Apache.
__mod_jk_packages:
  apache: [apache2]
  jk: [libapache2-mod-jk]
  source: [apache2-dev, gcc, make]
__mod_jk_repositories: []
__mod_jk_disabled_sites: [000-default]
# A file in NAME-available is enabled by a link in NAME-enabled.
__mod_jk_layout:
  config_dir: /etc/apache2
  main_file: apache2.conf
  conf_file: mods-available/jk.conf
  load_file: mods-available/jk.load
  generated_file: mods-available/jk_steadfast.conf
  sites_dir: sites-available
  site_prefix: ""
  data_dir: steadfast
  shm_file: ${APACHE_RUN_DIR}/jk-runtime-status
  modules_dir: /usr/lib/apache2/modules
  log_dir: /var/log/apache2
  binary: /usr/sbin/apache2
  service_name: apache2.service
# apache2ctl creates it, in a directory in which each user may write.
__mod_jk_lock_dir: /run/lock/apache2
# Debian's policy does not let Apache map the shm_file.
__mod_jk_selinux_rules: ["httpd_t:httpd_runtime_t:file:map"]
