---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An archive for Tomcat 9 with a context.xml of its own, in two versions, behind HTTPS and an old workers.properties.
- name: Make the archive
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Add a context.xml, and a page that looks up resources
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "-", "{{ scenario_javax_dir }}"]
        stdin: |
          import shutil, sys, zipfile
          with zipfile.ZipFile(shutil.copy(sys.argv[1] + "/demo-2.war", sys.argv[1] + "/shop.war"), "a") as war:
              entry = "<Environment name='shop/%s' value='archive' type='java.lang.String'/>"
              war.writestr("META-INF/context.xml", "<Context>" + entry % "greeting" + entry % "mode" + "</Context>")
              lookup = '<%= new javax.naming.InitialContext().lookup("java:comp/env/shop/NAME") %>'
              war.writestr("jndi.jsp", " ".join(lookup.replace("NAME", name) for name in ("greeting", "mode", "db")))
      changed_when: false

    - name: Make a certificate
      ansible.builtin.command: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout -
      register: scenario_pem
      changed_when: false

# The two instances of the machine take turns
- name: Deploy the shop
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: &shop
    tomcat_applications:
      - {name: "shop##1", file: "{{ demo_dir }}/demo-1.war"}
      - name: "shop##2"
        file: "{{ scenario_javax_dir }}/shop.war"
        convert: true
        pages: [/, /count, /jndi.jsp]
        environment: {shop/mode: inventory}
        resources: [{name: shop/db, type: javax.sql.DataSource, url: "jdbc:none"}]
    tomcat_ajp_options: {secretRequired: false, address: 0.0.0.0}
    mod_jk_sites:
      - name: shop
        server_name: localhost
        mounts: [/shop/*]
        tls: {certificate: &pem "{{ hostvars.localhost.scenario_pem.stdout }}", key: *pem, redirect_from_port: 80}
    mod_jk_properties: |
      worker.template.max_packet_size=65536
      worker.old1.reference=worker.template
      worker.old2.reference=worker.template
      worker.old2.port=8109
      worker.loadbalancer.type=lb
      worker.loadbalancer.balance_workers=old1,old2
    mod_jk_balancer_options: {recover_time: 2}
    mod_jk_verify_pages: [{path: "/shop/count?n=17", read: /shop/numbers}]
    # a reload cannot move a port to all addresses
    mod_jk_status: {address: 0.0.0.0}

- name: Request the pages as a browser does
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Send HTTP requests with a large header
      ansible.builtin.uri:
        url: http://localhost{{ item.path }}
        headers: {X-Ticket: "{{ 'x' * 20000 }}"}
        ca_path: /etc/apache2/steadfast/shop.certificate.pem
        return_content: true
      loop:
        - {path: /shop, pattern: version 2}
        - {path: /shop/count, pattern: version 2}
        - {path: /shop/jndi.jsp, pattern: archive inventory .*DataSource}
      register: scenario_page
      failed_when: scenario_page.content is not search(item.pattern) or scenario_page.url is not match('https:')

- name: Deploy the shop again
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: *shop

- name: Restore the settings of the tutorial
  ansible.builtin.import_playbook: steadfast.ha.tomcat
