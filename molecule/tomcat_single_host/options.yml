---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Options beyond the tutorial: downloads by URL, a thread pool, valves, more mounts and an unmount, distances, a request log, and a status
# page for other hosts.

- name: Find the archive of Tomcat 9
  ansible.builtin.import_playbook: fetch_archive.yml

- name: Offer files by HTTP
  hosts: node1
  gather_facts: false
  tasks:
    - name: Create a directory
      ansible.builtin.file:
        path: /srv/offered
        state: directory
        mode: "0755"

    - name: Copy the archives
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /srv/offered/
        mode: "0644"
      loop: ["{{ scenario_archive.path }}", "{{ scenario_javax_dir }}/demo-2.war"]

    - name: Start a web server
      ansible.builtin.command:
        argv: [systemd-run, --unit=offered, --working-directory=/srv/offered, python3, -m, http.server, "8090", --bind, 127.0.0.1]
      changed_when: true

    - name: Wait until the web server answers
      ansible.builtin.uri:
        url: http://127.0.0.1:8090/demo-2.war
        method: HEAD
      register: options_download
      until: options_download.status == 200
      retries: 30
      delay: 1

    - name: Compute the checksums
      ansible.builtin.stat:
        path: "/srv/offered/{{ item | basename }}"
        checksum_algorithm: sha256
      loop: ["{{ scenario_archive.path }}", demo-2.war]
      register: options_files

- name: Apply the options
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: &options
    tomcat_archive:
      url: "http://127.0.0.1:8090/{{ scenario_archive.path | basename }}"
      checksum: "sha256:{{ hostvars.node1.options_files.results[0].stat.checksum }}"
    tomcat_applications:
      - {name: demo, file: "{{ scenario_javax_dir }}/demo-1.war", pages: [/, /test.jsp, /count]}
      - name: helloapp
        url: http://127.0.0.1:8090/demo-2.war
        checksum: "sha256:{{ hostvars.node1.options_files.results[1].stat.checksum }}"
        pages: [/count]
    tomcat_executor: {maxThreads: 40, minSpareThreads: 3, namePrefix: pool-}
    tomcat_http_options: {connectionTimeout: 15000, maxHttpHeaderSize: 16384}
    tomcat_ajp_options: {connectionTimeout: 60000, packetSize: 16384}
    tomcat_engine_valves:
      - {class: RemoteIpValve, options: {remoteIpHeader: x-forwarded-for}}
    tomcat_valves:
      - class: AccessLogValve
        options: {prefix: asked, suffix: .log, pattern: "%a %r", rotatable: false, buffered: false, requestAttributesEnabled: true}
      - {class: ErrorReportValve, options: {showServerInfo: false}}
    mod_jk_balancer_options: {method: Request}
    mod_jk_worker_options: {max_packet_size: 16384}
    mod_jk_worker_overrides: {worker1: {distance: 0}, worker2: {distance: 2}}
    mod_jk_sites:
      - {name: default, mounts: [/helloapp/*], unmounts: [/helloapp/test.jsp]}
    mod_jk_uri_map: [/demo/*, "!/demo/test.jsp"]
    mod_jk_request_log_format: "%w %R %U %s"
    mod_jk_status: &status {address: "{{ lab_addresses.service }}", allow: ["{{ hostvars.client.lab_addresses.service }}"]}
    mod_jk_verify_pages:
      - {path: /demo/count, sticky: true}

- name: Check the effect of the options
  hosts: node1
  gather_facts: false
  tasks:
    - name: Request mounted and unmounted pages
      ansible.builtin.uri:
        url: "http://127.0.0.1{{ item.path }}"
        status_code: "{{ item.status }}"
        return_content: true
        headers: {X-Forwarded-For: 203.0.113.9}
      loop:
        - {path: /helloapp/count, status: 200}
        - {path: /helloapp/test.jsp, status: 404}
        - {path: /demo/count, status: 200}
        - {path: /demo/test.jsp, status: 404}
      register: options_responses

    - name: Record the mounted pages
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: mounted_pages
        record_data:
          helloapp: "{{ options_responses.results[0].content }}"
          demo: "{{ options_responses.results[2].content }}"

    - name: Find the request in the logs of mod_jk and of Tomcat
      ansible.builtin.command:
        argv: [grep, --max-count=1, "{{ item.pattern }}", "{{ item.file }}"]
      loop:
        - {pattern: 'loadbalancer.* worker1 /helloapp/count 200\|loadbalancer worker1 /helloapp/count 200', file: /var/log/apache2/mod_jk.log}
        - {pattern: ^203.0.113.9 GET /helloapp/count, file: /var/lib/steadfast-tomcat/instances/tomcat1/logs/asked.log}
      changed_when: false

    - name: Look for the threads of the pool
      ansible.builtin.shell:
        cmd: grep --quiet '^pool-' /proc/$(systemctl show --property=MainPID --value steadfast-tomcat@tomcat1.service)/task/*/comm
      changed_when: false

- name: Request the status page from the client
  hosts: client
  gather_facts: false
  tasks:
    - name: Expect status 200
      ansible.builtin.uri:
        url: "http://{{ hostvars.node1.lab_addresses.service }}:8019/jk-status"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
  vars: *options

- name: Apply the options again
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: *options

- name: Close the status page for other hosts
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    <<: *options
    mod_jk_status: {address: "{{ lab_addresses.service }}"}

- name: Request the status page from the client again
  hosts: client
  gather_facts: false
  tasks:
    - name: Expect status 403
      ansible.builtin.uri:
        url: "http://{{ hostvars.node1.lab_addresses.service }}:8019/jk-status"
        status_code: 403

- name: Restore the settings of the tutorial
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Stop serving the archives
  hosts: node1
  gather_facts: false
  tasks:
    - name: Stop the web server
      ansible.builtin.systemd_service:
        name: offered.service
        state: stopped
