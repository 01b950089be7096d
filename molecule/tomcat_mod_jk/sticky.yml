---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Tests sticky_session and sticky_session_force with local requests on the balancers.

- name: Configure round robin
  hosts: tomcat:mod_jk
  tasks:
    - name: Read the process id of Apache
      ansible.builtin.command: &apache
        argv: [systemctl, show, --property=MainPID, --value, apache2.service]
      register: scenario_apache
      changed_when: false

    - name: Switch stickiness off
      ansible.builtin.include_role:
        name: steadfast.ha.mod_jk
      vars:
        mod_jk_balancer_options: {recover_time: 2, sticky_session: false, method: Next}

- name: Check that requests rotate over the workers
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Send requests in one session
      steadfast.ha.mod_jk_session:
        url: http://127.0.0.1/demo/count?n=1
        sticky: false
        requests: 6
      register: scenario_hops

    - name: Record the routes and the sessions
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: round_robin
        record_data: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_hops') | list }}"

- name: Stop one worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Stop Tomcat
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: stopped

- name: Use a session of the stopped worker
  hosts: tomcat:mod_jk:!app1
  vars: {tomcat_absent_members: [app1]}
  tasks:
    - name: Test with and without sticky_session_force
      ansible.builtin.include_tasks: tasks/sticky.yml
      loop:
        - {force: true, status: 503}
        - {force: false, status: 200}
      loop_control:
        loop_var: case
        label: "force {{ case.force }}"

- name: Start the worker again
  hosts: app1
  gather_facts: false
  tasks:
    - name: Start Tomcat
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: started

    - name: Wait until Tomcat serves
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/count
      register: scenario_served
      until: scenario_served is not failed
      retries: 60
      delay: 1

- name: Restore the settings of the balancers
  hosts: tomcat:mod_jk
  roles:
    - role: steadfast.ha.mod_jk

# Each change must be a reload, so that requests in progress continue.
- name: Check that Apache was not restarted
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Fail if Apache has a new process id
      ansible.builtin.command: *apache
      register: scenario_apache_now
      changed_when: false
      failed_when: scenario_apache_now.stdout != scenario_apache.stdout or scenario_apache.stdout == '0'

# A drill cannot test the ping, because a request in progress always waits for reply_timeout. Here no request is in progress.
- name: Start a session on app1
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Send requests in one session
      steadfast.ha.mod_jk_session:
        url: http://127.0.0.1/demo/count?n=1
        begin: app1

- name: Freeze this worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Send SIGSTOP to Tomcat
      ansible.builtin.command:
        argv: [systemctl, kill, --signal=STOP, steadfast-tomcat@main.service]
      changed_when: true

    # Otherwise the request would also wait for the replication.
    - name: Wait until the peers have dropped the worker
      ansible.builtin.pause:
        seconds: 5

- name: Request a page with a timeout below reply_timeout
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Send a request with a session of the frozen worker
      ansible.builtin.uri:
        url: http://127.0.0.1/demo/count?n=1
        headers: {Cookie: JSESSIONID=begin.app1}
        return_content: true
        timeout: "{{ mod_jk_worker_options.reply_timeout // 1000 - 1 }}"
      register: scenario_answer
      ignore_errors: true # noqa: ignore-errors - the worker must be resumed first

- name: Resume the worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Send SIGCONT to Tomcat
      ansible.builtin.command:
        argv: [systemctl, kill, --signal=CONT, steadfast-tomcat@main.service]
      changed_when: true

- name: Record what the balancers answered while the worker was frozen
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Record the responses
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: frozen_worker
        record_data: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_answer') | list }}"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

# Its peers have dropped it. Until it has restarted, a rolling change may be refused.
- name: Restart the worker that was frozen
  hosts: app1
  gather_facts: false
  tasks:
    - name: Restart Tomcat
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: restarted

- name: Wait until the cluster is healthy
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
