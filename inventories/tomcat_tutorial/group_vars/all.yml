---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role chooses the ports: AJP 8009 and 8109, HTTP 8080 and 8180.
tomcat_instances:
  - {name: tomcat1, route: worker1}
  - {name: tomcat2, route: worker2}
tomcat_applications:
  # built by examples/tomcat_demo/build.yml
  - {name: demo, file: /builds/demo-1.war}
tomcat_membership: multicast
tomcat_membership_options: {address: 228.0.0.4, port: 45564, frequency: 500, dropTime: 3000}
tomcat_cluster_address: 127.0.0.1

mod_jk_worker_options: {lbfactor: 100}
mod_jk_balancer_options: {sticky_session: false, sticky_session_force: false}
mod_jk_sites:
  - name: default
    mounts:
      - JkMount /*.jsp loadbalancer
      - JkMount /demo/* loadbalancer
mod_jk_log_level: debug
