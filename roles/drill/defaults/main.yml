---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Consent
drill_confirm: false

# Who measures what
drill_client: ""
drill_nodes: ""
drill_vip: ""
drill_vip_unit: ""
drill_service: ""
drill_probes: []

# What is broken
drill_series: []
drill_fault: ""
drill_target: holder
drill_rejoin_playbook: ""

# Budgets
drill_budgets: {}
drill_budget_ms: null
drill_budget_factor: 1
drill_enforce: true

# Power switch
drill_power_off_command: ""
drill_power_on_command: ""
drill_power_host: localhost
drill_power_environment: {}

# Commands, for other systems
drill_holder_command: ""
drill_healthy_command: ""
drill_settled_command: ""
drill_about_command: ""
drill_log_command: ""
drill_log_format: journal
drill_log_reader: ""

# Times and limits
drill_baseline_ms: 2000
drill_steady_ms: 3000
drill_timeout_seconds: 120
drill_max_downtime: null
drill_tries: 3
drill_quorum: null
drill_accept_quorum_loss: ""
drill_become: true

# Report
drill_report_dir: ""
drill_title: ""
drill_about: {}

# Game day
drill_gameday: []
drill_seed: ""
drill_resume_enabled: true
