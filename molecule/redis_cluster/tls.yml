---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A backup is restored into a second cluster, which speaks TLS. Then the first cluster changes to TLS while it runs, and back.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Take a backup
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_backup
  vars:
    ha_backup: "{{ scenario_proof }}/backup"

- name: Make certificates
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create one certificate for all machines
      ansible.builtin.command:
        cmd: >-
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -noenc -days 2 -subj /CN=scenario -keyout tls.key -out tls.crt
          -addext subjectAltName=IP:{{ groups.redis_cluster | map('extract', hostvars, ['lab_addresses', 'service']) | join(',IP:') }}
        chdir: "{{ scenario_proof }}"
      changed_when: true

- name: Install the CA on the client
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Copy the certificate
      ansible.builtin.copy:
        src: "{{ scenario_proof }}/tls.crt"
        dest: /root/tls.crt
        mode: "0644"

- name: Form a cluster with TLS
  hosts: redis_cluster
  vars: &second
    redis_cluster_instances: "{{ scenario_second }}"
    redis_cluster_tls_enabled: true
  tasks:
    - name: Install the certificate and the key
      ansible.builtin.copy:
        src: "{{ scenario_proof }}/{{ item }}"
        dest: "/etc/steadfast-redis/{{ item }}"
        group: "{{ redis_cluster_flavour }}"
        mode: "0640"
      loop: [tls.crt, tls.key]
      diff: false

    - name: Run the role
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

- name: Restore the backup
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_restore
  vars:
    <<: *second
    ha_backup: "{{ scenario_proof }}/backup"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
  vars: *second

- name: Read the keys from the second cluster
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read, keys_port: 7200, keys_ca: /root/tls.crt}

- name: Check the second cluster
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Run the cluster check of redis-cli
      ansible.builtin.shell:
        cmd: >-
          export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
          {{ scenario_cli }} --tls --cacert /etc/steadfast-redis/tls.crt --cluster check {{ redis_cluster_address }}:7200
      register: scenario_checked
      changed_when: false
      failed_when: "'[OK] All 16384 slots covered.' not in scenario_checked.stdout"

    # The client port and the cluster bus. Without TLS, the server would answer or wait.
    - name: Check that plain text is refused
      ansible.builtin.command:
        argv: [python3, -c, "{{ scenario_in_clear }}", "{{ redis_cluster_address }}", "{{ item }}"]
      loop: ["7200", "17200"]
      changed_when: false

- name: Remove the second cluster
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Stop its instances
      ansible.builtin.systemd_service:
        name: "steadfast-redis@{{ item }}.service"
        state: stopped
        enabled: false
      loop: "{{ scenario_second | map(attribute='port') }}"

    - name: Remove their files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: >-
        {{ (['/etc/systemd/system/steadfast-redis@', '/etc/systemd/system/steadfast-redis-watch@']
            | product(scenario_second | map(attribute='port'), ['.service']) | map('join') | list)
           + (['/etc/steadfast-redis/'] | product(scenario_second | map(attribute='port'), ['.conf', '.acl', '.json']) | map('join') | list)
           + (['/var/lib/steadfast-redis/'] | product(scenario_second | map(attribute='port')) | map('join') | list) }}

    - name: Remove the backup
      ansible.builtin.file:
        path: "{{ scenario_proof }}/backup"
        state: absent
      delegate_to: localhost
      run_once: true

- name: Watch the change to TLS with a plain-text client
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: tls}

- name: Try TLS on the port that this client uses
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        redis_cluster_tls_enabled: true
        step: {refusal: "would lock out the clients at {{ hostvars.client.lab_addresses.service }}[.]"}

- name: Offer both TLS and plain text
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_tls_enabled: true, redis_cluster_tls_port_offset: 1000, redis_cluster_keep_clear_port: true}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: tls
    watch_title: From clear to TLS
    watch_text: TLS switched on in all instances at once, then a rolling restart
    watch_budgets: "{{ scenario_planned }}"

- name: Close the ports without TLS
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_tls_enabled: true, redis_cluster_tls_port_offset: 1000}

- name: Read the keys with TLS
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read, keys_port: 8000, keys_ca: /root/tls.crt}

- name: Disable TLS
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_tls_port_offset: 1000}

- name: Read the keys without TLS
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}
