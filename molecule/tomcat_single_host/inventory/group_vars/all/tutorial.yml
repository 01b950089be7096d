---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The classic tutorial on one machine: its names, ports, addresses and directives.
tomcat_instances:
  - {name: tomcat1, route: worker1}
  - {name: tomcat2, route: worker2}
tomcat_address: 127.0.0.1
tomcat_ports: {shutdown: 8005}
tomcat_cluster_address: 127.0.0.1
tomcat_membership: multicast
tomcat_membership_options: {address: 228.0.0.4, port: 45564, frequency: 500, dropTime: 3000}
tomcat_manager_options: {expireSessionsOnShutdown: false, notifyListenersOnReplication: true}
tomcat_receiver_options: {selectorTimeout: 5000, maxThreads: 6}
# The two interceptors of the tutorial, with their old names.
tomcat_interceptors:
  - {class: TcpFailureDetector}
  - {class: MessageDispatch15Interceptor}
tomcat_applications:
  - {name: demo, file: "{{ demo_dir }}/demo-1.war", pages: [/, /test.jsp, /count]}
  # the tutorial's state before <distributable/>: its session changes from hop to hop
  - {name: local, file: "{{ demo_dir }}/local.war", pages: [/test.jsp]}
  - {name: helloapp, file: "{{ demo_dir }}/demo-1.war", pages: [/]}
# Two JVMs share two cores with the rest of the lab. So they get a small heap and only the fast compiler.
tomcat_java_options: -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1

mod_jk_addresses: [127.0.0.1]
mod_jk_worker_options: {lbfactor: 100}
mod_jk_balancer_options:
  balanced_workers: [worker1, worker2]
  sticky_session: false
  sticky_session_force: false
  recover_time: 2
mod_jk_maintain_seconds: 2
mod_jk_sites:
  - name: default
    mounts:
      - JkMount /*.jsp loadbalancer
      - JkMount /helloapp/* loadbalancer
      - JkMount /demo/* loadbalancer
mod_jk_log_level: debug
# requests go from one to the other, and the session stays the same
mod_jk_verify_pages:
  - {path: /demo/test.jsp, sticky: false}
  # the content of the session stays too
  - {path: "/demo/count?n=17", read: /demo/numbers, sticky: false}

# The application local is there to show what happens to sessions that are not replicated.
ha_accept: ["not-distributable:/local"]
