---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Break a running cluster, measure what a client sees, and heal it
    description: Without C(drill_confirm) it only shows its plan. It fails if an outage is longer than its budget.
    options:
      drill_confirm:
        type: bool
        default: false
        description: Must be true. Without it, the role only prints what it would break.
      drill_client:
        type: str
        default: ''
        description: The host of the inventory that measures, or a group whose first host does. It needs only Python. Unless set, the controller
          if it reaches the service, else a node that cannot become the holder.
      drill_nodes:
        type: raw
        default: ''
        description: The nodes, as a group or a list of hosts. Unless set, those of the one cluster in the inventory.
      drill_vip:
        type: str
        default: ''
        description: The address to watch, if the cluster has several.
      drill_vip_unit:
        type: str
        default: ''
        description: The systemd unit that serves clients at that address. The standard series stops and freezes it. Unless set, the unit that has
          the port of the clients, or else the one that a resource or a check names.
      drill_service:
        type: str
        default: ''
        description: The systemd unit that faults stop, kill or freeze, and whose log is in the report. Unless set, that of the system.
      drill_probes:
        type: list
        elements: dict
        default: []
        description: What the client asks, in place of the probes of the system. The options are those of M(steadfast.ha.drill_probe).
      drill_series:
        type: list
        elements: dict
        default: []
        description: The steps, in place of the standard series.
        options: &step
          fault:
            type: str
            required: true
            description: A kind of M(steadfast.ha.drill_fault), or V(heal) to measure the end of the fault before.
          target:
            type: str
            default: holder
            description: A node, V(holder), V(other) for a node that would take over, or V(last) for that of the step before.
              In a stack, V(balancer) is the node with the VIP.
          title:
            type: str
            description: For the report.
          options:
            type: dict
            description: The options of the fault.
          from:
            type: list
            elements: str
            description: Nodes whose addresses are added to the option C(peers), or V(others).
          budgets:
            type: dict
            description: Are merged over O(drill_budgets).
          heal:
            type: bool
            description: Whether the fault is healed after the measurement. True, unless the next step is V(heal), V(power_on) or V(service_start).
          heal_command:
            type: str
            description: A shell command that runs on the target after the fault is healed.
          settled_command:
            type: str
            description: In place of O(drill_settled_command).
          max_seconds:
            type: float
            description: In place of O(drill_max_downtime).
          accept_quorum_loss:
            type: str
            description: In place of O(drill_accept_quorum_loss).
      drill_fault:
        type: str
        default: ''
        description: One fault, in place of a series.
      drill_target:
        type: str
        default: holder
        description: The target of O(drill_fault).
      drill_rejoin_playbook:
        type: str
        default: ''
        description: The path of a playbook that rebuilds a lost primary of a database, so that the drill can measure its return. The variable
          C(lost_node) names the node. Unless set, the drill ends after that loss.
      drill_budgets:
        type: dict
        default: {}
        description: The name or kind of a probe, or C(*), with the outage that it may see in milliseconds, or with a dictionary of measures.
          Other probes get a budget from the timers of the cluster.
      drill_budget_ms:
        type: float
        description: The outage that each probe may see.
      drill_budget_factor:
        type: float
        default: 1
        description: Multiplies the budgets that follow from the timers, for slow or busy machines.
      drill_enforce:
        type: bool
        default: true
        description: Whether the run fails if a drill is over its budget.
      drill_power_off_command:
        type: raw
        default: ''
        description: Switches a node off, and returns when it is off. A shell command, or a list of words. C($NODE) or the variable C(node) is
          the node.
      drill_power_on_command:
        type: raw
        default: ''
        description: Switches a node on.
      drill_power_host:
        type: str
        default: localhost
        description: The host that runs both commands, and switches the node on if the run is interrupted.
      drill_power_environment:
        type: dict
        default: {}
        description: Environment variables for both commands, for their secrets.
      drill_holder_command:
        type: str
        default: ''
        description: For another system, a shell command that succeeds on the holder only.
      drill_healthy_command:
        type: str
        default: ''
        description: A shell command that succeeds on each node of a healthy cluster. It is checked beside the rules of C(ha_system).
      drill_settled_command:
        type: str
        default: ''
        description: A shell command that succeeds on the other nodes when they have taken over. C($TARGET) is the broken node.
      drill_about_command:
        type: str
        default: ''
        description: A shell command that prints one line about a node for the report.
      drill_log_command:
        type: str
        default: ''
        description: A shell command that prints the log of a node since C($SINCE), in seconds since 1970. It replaces the journal.
      drill_log_format:
        type: str
        default: journal
        description: V(journal) is C(journalctl -o json). In V(plain), each line begins with seconds since 1970.
        choices:
          - journal
          - plain
      drill_log_reader:
        type: str
        default: ''
        description: Which lines are events. Unless set, V(any); for another system V(key-value).
        choices:
          - ''
          - key-value
          - any
      drill_baseline_ms:
        type: float
        default: 2000
        description: How long the client must be served before a fault.
      drill_steady_ms:
        type: float
        default: 3000
        description: How long the client must be served after a fault.
      drill_timeout_seconds:
        type: float
        default: 120
        description: How long to wait until the cluster is healthy.
      drill_max_downtime:
        type: float
        description: Seconds after which a fault heals by itself, also if the run was interrupted. Unless set, twice its budget and about a minute;
          with budgets of your own at least 60, or 600 if the next step ends it.
      drill_tries:
        type: int
        default: 3
        description: How often a drill is run if the client was too busy to judge it.
      drill_quorum:
        type: int
        description: How many nodes must stay without a fault. Unless set, the majority; of two nodes, one.
      drill_accept_quorum_loss:
        type: str
        default: ''
        description: Exactly C(yes, I accept losing quorum) allows a fault that leaves fewer.
      drill_become:
        type: bool
        default: true
        description: Whether to become root on the nodes.
      drill_report_dir:
        type: str
        default: ''
        description: The directory of the report. An existing report is added to. Unless set, C(build/drill), or C(build/gameday) for a game day.
      drill_title:
        type: str
        default: ''
        description: The title of a new report.
      drill_about:
        type: dict
        default: {}
        description: Facts for the end of the report.
      drill_gameday:
        type: list
        elements: dict
        default: []
        description: The drills of a game day. Unless set, those of the series.
        options:
          name:
            type: str
            required: true
            description: Letters, digits, C(-) and C(_).
          steps:
            type: list
            elements: dict
            required: true
            description: They stay in this order.
            options: *step
      drill_seed:
        type: str
        default: ''
        description: Decides the order of a game day. Unless set, it is drawn. The report has it.
      drill_resume_enabled:
        type: bool
        default: true
        description: Whether a game day that was not finished goes on.
  gameday:
    short_description: The same in a random order, with a stop at the first failure
    description: The playbook C(steadfast.ha.gameday) calls it.
