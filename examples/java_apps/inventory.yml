---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

all:
  vars:
    ha_accept: ["not-distributable:/hawtio"]
  children:
    tomcat:
      hosts: {app1: {}, app2: {}}
      vars:
        tomcat_applications:
          - {name: hawtio, file: /builds/hawtio-war-4.2.0.war}
          - {name: shop, file: /builds/shop.war, pages: [/, /welcome.jsp]}
          - {name: reports, file: /builds/reports.war}
        tomcat_java_options: -Xmx192m -Duser.home=/srv/shop -Dhawtio.realm=* -Dhawtio.roles=staff
        tomcat_writable_dirs: [/srv/shop]
        tomcat_realm: {class: UserDatabaseRealm}
        tomcat_instances:
          - name: main
            links: {conf/tomcat-users.xml: /etc/tomcat-users.xml}
    mod_jk:
      hosts: {lb1: {}, lb2: {}}
      vars:
        mod_jk_workers:                 # a balancer of mod_jk knows only one cookie
          - {name: reports, type: lb, balance_workers: [app1, app2], session_cookie: REPORTS}
        mod_jk_sites:
          - {name: shop, mounts: [/hawtio/*, /shop/*, /reports/* reports]}
    keepalived:
      hosts: {lb1: {}, lb2: {}}
      vars:
        keepalived_instances:
          - name: web
            virtual_router_id: 51
            addresses: [192.0.2.10/24]
            health_checks: [{url: "http://127.0.0.1:8019/jk-status"}]
        node_manage_firewall: true
