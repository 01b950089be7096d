---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

namespace: steadfast
name: ha
version: 0.2.0
readme: README.md
authors:
  - the steadfast.ha authors
description: >-
  High-availability clusters that are provisioned by roles and proven by drills: heartbeat pairs with a VIP
  today, on a memory-safe heartbeat daemon that speaks the Linux-HA 3.0.6 wire protocol
license:
  - GPL-3.0-or-later
tags:
  - linux
  - infrastructure
  - networking
  - ha
  - cluster
  - failover
  - heartbeat
  - vip
dependencies: {}
repository: https://github.com/steadfast-ha/steadfast.ha
documentation: https://github.com/steadfast-ha/steadfast.ha/tree/main/docs
homepage: https://github.com/steadfast-ha/steadfast.ha
issues: https://github.com/steadfast-ha/steadfast.ha/issues

# What a user of the installed collection has no use for. collection/tools/artefact.py checks the result against a
# list of what may be in it, so that a new top-level folder is a decision and not an accident.
build_ignore:
  # hidden: tooling, caches, version control
  - .*
  # tooling of this checkout
  - Makefile
  - ansible.cfg
  - pyproject.toml
  - collection
  # made by builds and tests
  - build
  - "*.tar.gz"
  - "*.py[co]"
  - "*.retry"
  - "__pycache__"
  - "*/__pycache__"
  - changelogs/.plugin-cache.yaml
  # Reports of drills would be more than half of the collection. That of `make demo` stays as an example.
  - docs/reports/[!h]*
  - docs/reports/heartbeat-*
  # tests and the lab: they need the checkout around them
  - molecule
  - inventories/lab
  # everything under tests/ except tests/sanity and tests/config.yml; patterns cannot say "except"
  - tests/[!sc]*
  - tests/simulation
  - tests/soak
  - tests/conftest.py
