---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each tutorial, by the group of its machines in lab.yml. All that differs from its inventory is here.
#   replaced: text of the inventory -> text for the lab. $a1, $b1: the first machine on the first and on the second network.
#   variables: what containers need.  wrong: a variable that the system refuses.  has_firewall: the machines drop all but SSH and ping.
#   wrong_for_program: a variable that only the program refuses.  installed: what that refusal says was installed.
#   url, answer: what the client asks for, and gets.  node, prints: a command for the first machine, and its output.
ucast:
  system: heartbeat
  inventory: heartbeat_tutorials/ucast.yml
  has_firewall: true
  replaced: {192.168.0.21: $a1, 192.168.0.22: $a2, 10.0.0.20: $b1, 10.0.0.21: $b2, 192.168.0.30: $vip, 192.168.0.250: $client}
  wrong: {heartbeat_deadtime: nonsense}
  url: http://$vip/
  answer: Welcome to nginx
  node: uname -n; grep ^ucast /etc/ha.d/ha.cf; getent hosts slave
  prints: master ucast eth0 $a2 ucast eth1 $b2 $a2 slave
mcast:
  system: heartbeat
  inventory: heartbeat_tutorials/mcast.yml
  replaced: {172.16.1.11: $a1, 172.16.1.12: $a2, 192.168.249.188: $vip, 172.16.0.1: $client, httpd: apache2}
  wrong: {heartbeat_compression: nonsense}
  url: http://$vip/
  answer: It works
  node: ssh -o BatchMode=yes node2 'uname -n; systemctl show -P ActiveState,UnitFileState apache2; chronyc -c tracking | cut -d, -f2'
  prints: node2.hoo.com inactive disabled $client
keepalived:
  system: keepalived
  inventory: keepalived_tutorial
  has_firewall: true
  replaced: {192.168.188.11: $a1, 192.168.188.12: $a2, 192.168.188.100: $vip, ens33: eth0}
  wrong: {keepalived_instances: [{name: VI_1, interface: nonsense, virtual_router_id: 51, addresses: [{ip: $vip}]}]}
  wrong_for_program: {keepalived_global_extra: nonsense}
  installed: keepalived
  url: http://$vip/
  answer: Welcome to nginx
  node: ip address | grep -ow $vip
  prints: $vip
pacemaker:
  system: pacemaker
  inventory: pacemaker_tutorial
  has_firewall: true
  replaced: {192.168.122.168: $a1, 192.168.122.169: $a2, 192.168.122.170: $vip, 192.168.122.1: $client}
  variables:
    pacemaker_agent_packages: [resource-agents]
    pacemaker_secrets: {}
    pacemaker_fence_devices:
      - name: power
        agent: fence_steadfast_lab
        ports: {node1: pacemaker1, node2: pacemaker2}
        parameters: {ip: $router, token_file: /etc/steadfast-lab.token, pcmk_delay_max: 5s}
  wrong: {pacemaker_web_servers: [{name: web, address: nonsense, unit: nginx.service}]}
  url: http://$vip/
  answer: Welcome to nginx
  node: ssh -o BatchMode=yes node2 'uname -n; pcs pcsd status | grep -c Online; chronyc -c tracking | cut -d, -f2'
  prints: node2 2 $client
elasticsearch:
  system: elasticsearch
  inventory: elasticsearch_tutorial
  has_firewall: true
  replaced: {192.168.1.184: $a1, 192.168.1.185: $a2, 192.168.1.186: $a3, 192.168.1.0/24: $client}
  # the reasons are in molecule/elasticsearch/inventory
  variables:
    lab_archive: "{{ lookup('ansible.builtin.file', '$directory/elasticsearch.json') | from_json }}"
    elasticsearch_version: "{{ lab_archive.version }}"
    elasticsearch_install: archive
    elasticsearch_source: {file: "{{ lab_archive.path }}", checksum: "{{ lab_archive.checksum }}"}
    elasticsearch_java_packages: [default-jre-headless]
    elasticsearch_heap: 384m
    # As in the tutorial, the client has no login.
    elasticsearch_security_enabled: false
    elasticsearch_limit_nofile: 10000
    elasticsearch_sysctl: {}
    elasticsearch_settle_timeout: 300
  wrong: {elasticsearch_heap: nonsense}
  url: http://$a2:9200/_cat/health
  answer: imooc-es-cluster green 3 3
  node: getent hosts es-node3
  prints: $a3 es-node3
redis:
  system: redis_cluster
  inventory: redis_cluster_tutorial
  replaced: {192.0.2.21: $a1}
  variables:
    redis_cluster_flavour: redis
    redis_cluster_sysctl: {net.core.somaxconn: 1024}
    redis_cluster_transparent_hugepages: unmanaged
    redis_cluster_limit_nofile: 10000
  wrong: {redis_cluster_address: nonsense!}
  node: REDISCLI_AUTH=`cat /etc/steadfast-redis/password` redis-cli -h $a1 -p 7000 cluster info | grep -E '_(state|known_nodes|size)'
  prints: cluster_state:ok cluster_known_nodes:6 cluster_size:3
tomcat:
  system: tomcat
  inventory: tomcat_tutorial
  replaced: {192.0.2.31: $a1, /builds: $directory/applications}
  wrong: {mod_jk_worker_options: {lbfactor: nonsense}}
  wrong_for_program: {tomcat_java_options: "-XX:+nonsense"}
  installed: Tomcat, Apache, applications
  url: http://$a1/demo/test.jsp
  answer: .worker
  node: ss -Hltn | grep -o ':8[01]09' | sort
  prints: :8009 :8109
