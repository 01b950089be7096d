---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# EL 10. Red Hat does not support mod_jk there, so it is built from mod_jk_source. Sources:
#   mod_jk: "Apache HTTP Server Connectors and Load Balancing Guide" of JBoss Core Services 2.4.62, chapter 1, and
#     the package lists of CentOS Stream 10 (github.com/minimization/content-resolver-input), which lack it
#   packages: ALSA-2026:34109 of AlmaLinux
#   paths: manifests/params.pp at github.com/puppetlabs/puppetlabs-apache, and github.com/sclorg/httpd-container
#   modules_dir, binary and unit: SPECS/httpd.spec of EL 9 and 10 at github.com/openela-main/httpd
#   ssl.conf: SOURCES/ssl.conf of EL 9 there
#   build: native/configure.ac at github.com/apache/tomcat-connectors asks for a C compiler, apxs and its libtool.
#     By httpd.spec, httpd-devel has apxs and requires the headers of APR, and in EL 10 libtool.
__mod_jk_packages:
  apache: [httpd]
  ssl: [mod_ssl]
  source: [httpd-devel, gcc, make, redhat-rpm-config, tar]
__mod_jk_repositories: []
__mod_jk_disabled_sites: []
__mod_jk_layout:
  config_dir: /etc/httpd
  main_file: conf/httpd.conf
  conf_file: conf.d/mod_jk_steadfast.conf
  load_file: conf.modules.d/90-steadfast-jk.conf
  generated_file: conf.d/jk_steadfast.conf
  sites_dir: conf.d
  # Apache reads conf.d in the order of the names. The sites come after conf_file, and before ssl.conf of mod_ssl.
  # Otherwise the site in ssl.conf would get all unknown names on port 443.
  site_prefix: site-
  data_dir: steadfast
  # SELinux lets Apache map files here, but not in its directory in /run.
  shm_file: /var/cache/httpd/jk-runtime-status
  modules_dir: /usr/lib64/httpd/modules
  log_dir: /var/log/httpd
  binary: /usr/sbin/httpd
  service_name: httpd.service
__mod_jk_lock_dir: ""
__mod_jk_selinux_rules: []
