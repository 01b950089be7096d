---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Set up Apache httpd with mod_jk in front of Tomcat workers
    description:
      - Installs Apache and mod_jk from the distribution and writes the workers from the inventory group of Tomcat hosts, virtual hosts with their
        mounts, and a status worker.
      - Runs the role C(tomcat), which has one plan for both. Needs all Tomcat hosts and balancers in one play.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      mod_jk_group:
        type: str
        default: mod_jk
        description: Inventory group of the balancers.
      mod_jk_members:
        type: list
        elements: str
        default: '{{ groups[mod_jk_group] | default([]) }}'
        description: Inventory names of all balancers.
      mod_jk_absent_members:
        type: list
        elements: str
        default: []
        description:
          - Balancers that are down on purpose. Tomcats are not drained there. Any other balancer that does not answer stops the run.
      mod_jk_tomcat_group:
        type: str
        default: ''
        description: Inventory group of the Tomcat hosts, where the balancers do not have C(tomcat_group).
      mod_jk_tomcats:
        type: list
        elements: str
        default: '{{ groups[mod_jk_tomcat_group] | default([]) if mod_jk_tomcat_group else tomcat_members | default([]) }}'
        description: Inventory names of the Tomcat hosts. Their instances become workers, called like their routes.
      mod_jk_addresses:
        type: list
        elements: str
        default: []
        description:
          - Addresses from which this balancer speaks to Tomcat, to which the firewalls of the workers open AJP. Set it per host.
          - By default those that the firewall uses, C(node_firewall_addresses) or else C(node_addresses) and the primary address of
            each interface.
      mod_jk_secret:
        type: str
        default: ''
        description: The same as C(tomcat_ajp_secret); set one of them. Workers outside of the inventory get it too, unless they have their own.
      mod_jk_secret_file:
        type: path
        default: /etc/steadfast-tomcat/ajp-secret
        description: File on the balancer with the secret. Read only if no variable has it, and no Tomcat host is in the run.
      mod_jk_balancer:
        type: str
        default: loadbalancer
        description: Name of the balancing worker.
      mod_jk_balancer_options:
        type: dict
        default: {}
        description:
          - Directives of the balancing worker to their values, such as C(sticky_session), C(sticky_session_force), C(method).
          - With C(sticky_session_force), users of a worker that is drained get 503 until it is back.
      mod_jk_worker_options:
        type: dict
        default: {}
        description: Directives of every worker from the inventory, such as C(lbfactor), C(ping_timeout), C(reply_timeout).
      mod_jk_worker_overrides:
        type: dict
        default: {}
        description: Worker to directives of its own, such as C(activation), C(distance), C(domain), C(redirect).
      mod_jk_workers:
        type: list
        elements: dict
        default: []
        description: More workers, each with C(name), C(type) (C(ajp13), C(lb), C(status)) and directives.
      mod_jk_properties:
        type: str
        default: ''
        description:
          - More workers, as lines of an existing workers.properties.
          - A balancer among them that is called as O(mod_jk_balancer) has O(mod_jk_balancer_options) too.
      mod_jk_sites:
        type: list
        elements: dict
        default:
          - name: default
            mounts:
              - /*
        description: Virtual hosts. A site that you remove here is removed from Apache.
        options:
          name:
            type: str
            required: true
            description: Name of the file.
          file_name:
            type: str
            description: The whole name of the file, for a site that exists. Unlike others, it stays if you remove the site here.
          server_name:
            type: str
            description: Name of the host. Without it, it answers for all.
          server_aliases:
            type: list
            elements: str
            default: []
            description: More names.
          address:
            type: str
            default: '*'
            description: Address.
          port:
            type: int
            description: Port. By default 80, or 443 with TLS. The role adds C(Listen) if it is missing.
          tls:
            type: dict
            description: Makes it an HTTPS site.
            options:
              certificate:
                type: str
                description: The certificate and its chain, as PEM text.
              key:
                type: str
                description: Its key, as PEM text without a passphrase.
              certificate_file:
                type: path
                description: File on the balancer, instead of C(certificate).
              key_file:
                type: path
                description: File on the balancer, instead of C(key).
              redirect_from_port:
                type: int
                description: HTTP port, usually 80, whose users are sent to this site.
          verify:
            type: bool
            default: true
            description: Whether the health check requests its pages. Switch it off for a site that demands client certificates or a password.
          document_root:
            type: path
            description: Directory of what Apache serves itself.
          mounts:
            type: list
            elements: raw
            default: []
            description: What goes to Tomcat, each a path, C(PATH WORKER), a line C(JkMount PATH WORKER), or C(path) and C(worker).
          unmounts:
            type: list
            elements: raw
            default: []
            description: Paths that Apache serves itself, whatever worker they are mounted to.
          extra:
            type: str
            default: ''
            description: Lines for the virtual host, as they are.
      mod_jk_uri_map:
        type: list
        elements: raw
        default: []
        description: Mounts for all of O(mod_jk_sites), by C(uriworkermap.properties). A path that begins with C(!) is an exception.
      mod_jk_disabled_sites:
        type: list
        elements: str
        description: Sites of the distribution that are disabled, since they would answer first. By default C(000-default) on Debian and Ubuntu.
      mod_jk_modules:
        type: list
        elements: str
        default: []
        description: Modules of Apache to switch on for C(extra), such as C(headers) or C(rewrite). The role never switches one off.
      mod_jk_log_level:
        type: str
        choices:
          - trace
          - debug
          - info
          - warn
          - error
        default: info
        description: Log level of mod_jk.
      mod_jk_log_file:
        type: path
        default: ''
        description: Log file of mod_jk. By default C(mod_jk.log) beside Apache's logs.
      mod_jk_request_log_format:
        type: str
        default: ''
        description: Format of a log line for each request. By default requests are not logged.
      mod_jk_options:
        type: list
        elements: str
        default: []
        description: Words of JkOptions. The role sets C(+DisableReuse), unless you write C(-DisableReuse).
      mod_jk_status_worker:
        type: str
        default: jk-status
        description: Name of the status worker.
      mod_jk_status:
        type: dict
        default: {}
        description: Where the status worker answers. Each user of the balancer may read it, and root may change workers.
        options:
          address:
            type: str
            default: 127.0.0.1
            description: Address.
          port:
            type: int
            default: 8019
            description: Port.
          path:
            type: str
            default: /jk-status
            description: Path.
          allow:
            type: list
            elements: str
            default: []
            description: Networks that may read and change workers. That also gives them the AJP secret.
      mod_jk_max_request_workers:
        type: int
        default: 0
        description: How many requests Apache works on at once. Further ones wait. 0 keeps the distribution's limit, 150 on Debian. A change restarts Apache.
          Above 1000, raise C(maxThreads) in C(tomcat_ajp_options) too. The template of the sites has these lines.
      mod_jk_maintain_seconds:
        type: int
        default: 10
        description: Seconds between two rounds in which lost workers are tried again.
      mod_jk_sysctl:
        type: dict
        default: {net.ipv4.tcp_tw_reuse: 1, net.ipv4.tcp_keepalive_time: 60, net.ipv4.tcp_keepalive_intvl: 10}
        description: Kernel settings of the balancers. Without the first, 470 requests a second to one Tomcat use up all ports.
          Without the others, a worker of Apache waits two hours for a Tomcat that has lost its power.
      mod_jk_packages:
        type: list
        elements: str
        default: []
        description: Packages to install in place of the distribution's.
      mod_jk_source:
        type: dict
        default: {}
        description: Source of mod_jk (tomcat-connectors, a C(.tar.gz)) to build where no package brings it, or in place of it.
        options:
          url:
            type: str
            description: Where nodes fetch it.
          file:
            type: path
            description: The archive on the controller, in place of C(url).
          checksum:
            type: str
            description: Its checksum, such as C(sha256:...).
      mod_jk_manage_selinux:
        type: bool
        default: true
        description: Whether SELinux is set to let Apache connect to workers, and listen on the port of the status worker.
      mod_jk_settle_timeout:
        type: int
        default: 30
        description: Seconds within which Apache has to answer with new files, before it gets the former ones back.
      mod_jk_context_paths:
        type: list
        elements: str
        default: []
        description: For a drill or the adoption of a balancer that the role has not set up. Paths such as C(/shop) or C(/shop/a.jsp) that no C(JkMount) names.
      mod_jk_verify_pages:
        type: list
        elements: dict
        default: []
        description:
          - More pages that the health check asks for through each balancer, several times in one session.
          - It always asks for the pages of C(tomcat_applications) that a site mounts.
        options:
          path:
            type: str
            required: true
            description: Path.
          host:
            type: str
            description: Name of the virtual host.
          address:
            type: str
            description: Address to ask. By default all of the site.
          port:
            type: int
            description: Port. By default that of the site.
          requests:
            type: int
            default: 4
            description: How often.
          sticky:
            type: bool
            description: Whether the session has to stay at one worker. By default as C(sticky_session).
          replicated:
            type: bool
            default: true
            description: Whether the other workers have to go on with the session.
          session:
            type: bool
            default: true
            description: Whether the page has to start a session.
          read:
            type: str
            description: A page that shows the content of the session. All workers have to show the same.
      mod_jk_layout:
        type: dict
        default: {}
        description: Paths and unit of Apache, where they are not those of the distribution.
        options:
          config_dir:
            type: str
            description: Directory of Apache's configuration.
          main_file:
            type: str
            description: Main configuration file, relative to C(config_dir).
          conf_file:
            type: str
            description: File with the settings of mod_jk, relative to C(config_dir).
          load_file:
            type: str
            description: File that loads mod_jk, relative to C(config_dir).
          generated_file:
            type: str
            description: File for the role's checksum and for missing C(Listen) lines, relative to C(config_dir).
          sites_dir:
            type: str
            description: Directory of the sites, relative to C(config_dir).
          site_prefix:
            type: str
            description: What the file name of each site has before C(steadfast-). Apache reads the files in the order of their names.
          data_dir:
            type: str
            description: Directory of C(workers.properties) and of certificates, relative to C(config_dir).
          shm_file:
            type: str
            description: Value of C(JkShmFile).
          modules_dir:
            type: str
            description: Directory of Apache's modules.
          log_dir:
            type: str
            description: Directory of Apache's logs.
          binary:
            type: str
            description: The program.
          service_name:
            type: str
            description: The systemd unit.
      mod_jk_build_dir:
        type: path
        default: /usr/local/src/steadfast-mod-jk
        description: O(mod_jk_source) is built in C(steadfast-build) below this directory. Only root may be able to change it.
      mod_jk_config_template:
        type: str
        default: jk.conf.j2
        description: Template of C(jk.conf).
      mod_jk_workers_template:
        type: str
        default: workers.properties.j2
        description: Template of C(workers.properties).
      mod_jk_site_template:
        type: str
        default: site.conf.j2
        description: Template of the file of each site.
      mod_jk_uri_map_template:
        type: str
        default: uriworkermap.properties.j2
        description: Template of C(uriworkermap.properties).
      mod_jk_load_template:
        type: str
        default: jk.load.j2
        description: Template of the file that loads the module.
  verify:
    short_description: Check the health of Tomcats and balancers
    description:
      - Takes the variables above. Needs all Tomcat hosts and balancers in the play.
