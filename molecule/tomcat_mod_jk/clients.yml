---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Verify fails when clients are not served. It only warns about what an operator has stopped.

- name: Drop the requests of clients in front of a balancer
  hosts: lb2
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Close port 80 in a chain that the role does not check
          at: lb2
          shell: >-
            nft 'add table inet scenario; add chain inet scenario first { type filter hook prerouting priority 0; };
            add rule inet scenario first iifname != lo tcp dport 80 drop'
        - name: Expect that verify fails
          playbook: tomcat_verify
          fails: true
          prints_once: "clients are not served: lb1 does not reach port 80 of lb2"
        - {name: Open the port, at: lb2, shell: nft delete table inet scenario}

- name: Let a page fail in all Tomcats
  hosts: tomcat
  gather_facts: false
  vars:
    scenario_page: /var/lib/steadfast-tomcat/instances/main/webapps/demo/test.jsp
  tasks:
    - name: Add an error to the page
      ansible.builtin.lineinfile: &error
        path: "{{ scenario_page }}"
        line: <% response.setStatus(500); %>

    - name: Wait until Tomcat has compiled the page
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/test.jsp
        status_code: 500
      register: scenario_answer
      until: scenario_answer is succeeded
      retries: 30
      delay: 1

    - name: Expect that verify fails
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      vars:
        step: {name: Verify, playbook: tomcat_verify, fails: true, prints_once: "lb1(?:, lb2)?: http://[^ ]*/demo/test.jsp: answers with 500"}

    - name: Remove the error
      ansible.builtin.lineinfile:
        <<: *error
        state: absent

- name: Stop one Tomcat and mask another one
  hosts: app2:app3
  gather_facts: false
  tasks:
    - name: Stop both Tomcats
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: stopped
        masked: "{{ inventory_hostname == 'app3' }}"

    - name: Expect that a run warns, and that verify fails because no Tomcat could take over
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      vars:
        step:
          name: "{{ item }}"
          playbook: "{{ item }}"
          fails: "{{ item == 'tomcat_verify' }}"
          prints_once: app2:main, app3:main. it was stopped by hand
      loop: [tomcat, tomcat_verify]

    - name: Start both Tomcats, and fail if they were running
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: started
        masked: false
      register: scenario_start
      failed_when: scenario_start is failed or scenario_start.status.MainPID != '0'

- name: Wait until the cluster is healthy
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Deploy an application that cannot start
  hosts: lb1
  gather_facts: false
  tasks:
    - name: Expect the reason once
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      vars:
        step:
          name: Deploy the broken archive
          playbook: tomcat
          with: {tomcat_application_files: {demo: "{{ demo_dir }}/broken.war"}}
          fails: true
          prints_once: The former state serves again
