---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The way of most users: packages from a signed apt repository, and PKCS#12 files from elasticsearch-certutil. Then an upgrade by apt.
- name: Remove the cluster
  ansible.builtin.import_playbook: remove.yml

- name: Build the repository, and serve it
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Build the packages and sign the lists
      ansible.builtin.command:
        argv:
          - "{{ playbook_dir }}/files/build-repository"
          - "{{ scenario_dir }}/shared/repository"
          - "{{ hostvars.node1.elasticsearch_java_packages | first }}"
          - "{{ scenario_previous.path }}"
          - "{{ scenario_archive.path }}"
      delegate_to: localhost
      register: scenario_repository
      changed_when: true

    - name: Start a web server
      ansible.builtin.shell: >-
        systemctl status scenario-repository || systemd-run --unit=scenario-repository python3 -m http.server --directory /srv/shared 8080
      changed_when: true

- name: Make certificates as the vendor's documentation says
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Let apt reach the repository without the lab's cache
      ansible.builtin.copy:
        content: |
          Acquire::http::Proxy::{{ hostvars.client.lab_addresses.service }} "DIRECT";
        dest: /etc/apt/apt.conf.d/99-scenario
        mode: "0644"

    # The lab's package has a link to this Java.
    - name: Install Java
      ansible.builtin.apt:
        name: "{{ elasticsearch_java_packages }}"

    - name: Run elasticsearch-certutil
      ansible.builtin.script:
        cmd: "files/make-certificates {{ groups.elasticsearch | map('extract', hostvars, ['lab_addresses', 'service']) | join(',') }}"
      environment: {STORE_PASSWORD: "{{ scenario_store_password }}"}
      run_once: true
      changed_when: true

    - name: Create a directory for the files
      ansible.builtin.file:
        path: /etc/elasticsearch/certs
        state: directory
        mode: "0755"

    # The auto-configuration of the package would use the same names.
    - name: Copy the files to the node
      ansible.builtin.copy:
        src: "/srv/shared/certificates/{{ item }}"
        dest: /etc/elasticsearch/certs/
        remote_src: true
        mode: "0644"
      loop: [transport.p12, http.p12]

- name: Try a forged repository, and a wrong password
  hosts: elasticsearch
  vars: &packaged
    elasticsearch_install: repository
    elasticsearch_repository_url: "http://{{ hostvars.client.lab_addresses.service }}:8080/repository{{ step.directory | default('') }}"
    elasticsearch_repository_key_fingerprint: "{{ hostvars.client.scenario_repository.stdout }}"
    elasticsearch_java_home: ""
    elasticsearch_security_enabled: true
    elasticsearch_transport_tls: {keystore_file: /etc/elasticsearch/certs/transport.p12}
    elasticsearch_http_tls:
      keystore_file: /etc/elasticsearch/certs/http.p12
      keystore_password: "{{ step.password | default(scenario_store_password) }}"
    elasticsearch_password: "{{ scenario_password }}"
    elasticsearch_keystore: {bootstrap.password: "{{ scenario_password }}"}
    elasticsearch_security_roles: "{{ scenario_roles }}"
    elasticsearch_users: "{{ scenario_users }}"
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Try a wrong password, password: not-this-one, refusal: the password of /etc/elasticsearch/certs/http.p12 is wrong}
        - name: Try the forged repository
          directory: /forged
          refusal: (?s)Cannot use .*forged.*(No good signature from required signer|public key is not available).*has to be signed by the key
        - name: Check that nothing is installed, and that apt still works
          at: "{{ groups.elasticsearch }}"
          shell: |
            test ! -e /usr/share/elasticsearch
            apt-get update --error-on=any

- name: Install the version before from the repository
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    <<: *packaged
    elasticsearch_version: "{{ scenario_previous.version }}"

- name: Log in to the packaged cluster
  ansible.builtin.import_playbook: client_login.yml
  vars: {scenario_record: before-upgrade}

- name: Add Elastic's own line for the same repository
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Follow the vendor's page, and check that apt reads its sources
      ansible.builtin.shell: |
        set -eu
        cp /srv/shared/repository/GPG-KEY-elasticsearch /usr/share/keyrings/elasticsearch-keyring.asc
        for major in {{ scenario_major | int - 1 }} {{ scenario_major }}; do
            echo "deb [signed-by=/usr/share/keyrings/elasticsearch-keyring.asc] $URL/packages/$major.x/apt stable main"
        done >/etc/apt/sources.list.d/elastic.list
        apt-get update --error-on=any
      environment: {URL: "http://{{ hostvars.client.lab_addresses.service }}:8080/repository"}
      changed_when: true

- name: Watch an upgrade by apt
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: package, watch_probe_options: "{{ scenario_probe_login }}"}

- name: Upgrade the package
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: *packaged

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: package
    watch_title: An upgrade by apt
    watch_text: "The package {{ scenario_archive.version }} on one node after the other"
    watch_budgets: "{{ scenario_planned }}"

- name: Lose the elected master
  ansible.builtin.import_playbook: power_loss.yml

- name: Log in after the upgrade by apt
  ansible.builtin.import_playbook: client_login.yml
  vars: {scenario_record: after-upgrade}

- name: Check the packaged nodes
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Check that the package has configured nothing, and that the certificates are still those of the operator
      ansible.builtin.shell: |
        set -eu
        cmp /srv/shared/certificates/http.p12 /etc/elasticsearch/certs/http.p12
        cmp /srv/shared/certificates/transport.p12 /etc/elasticsearch/certs/transport.p12
        test ! -e /etc/elasticsearch/certs/http_ca.crt
        test "$(dpkg-query --show --showformat='${Version}' elasticsearch)" = {{ scenario_archive.version }}
        test -z "$(grep --recursive --files-with-matches hidden- /etc/elasticsearch /var/log/elasticsearch /etc/systemd/system)"
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: *packaged

- name: Ask a node whose file does not name its address
  hosts: node3
  gather_facts: false
  tasks:
    - name: Let the node listen only on its site address
      ansible.builtin.shell: |
        set -eu
        sed -i -e '/^network.publish_host:/d' -e 's/^network.host:.*/network.host: _site_/' /etc/elasticsearch/elasticsearch.yml
        systemctl restart elasticsearch
      changed_when: true

    - name: Wait until the node is healthy
      steadfast.ha.elasticsearch_info: &healthy
        password: "{{ scenario_password }}"
        wait: 300
        fail_on_problems: true

    - name: Name the address by a variable
      ansible.builtin.lineinfile:
        path: /etc/elasticsearch/elasticsearch.yml
        regexp: "^network.host:"
        line: "network.host: ${HOST_IP}"

    - name: Check that the node is still found
      steadfast.ha.elasticsearch_info: *healthy
