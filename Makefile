# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# `make` alone lists the targets. Every target has a `##` text; `##@` starts a group.

SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-builtin-rules --no-print-directory
.SUFFIXES:

TOOLS := collection/tools
BIN := .venv/bin
PYTHON_ENV := $(BIN)/python
TIERS = $(PYTHON_ENV) $(TOOLS)/tiers.py $(if $(filter-out 0,$(LIST)),--list)
# ANSIBLE=oldest|newest|2.18 runs plays and scenarios on another ansible-core. See collection/ansible-versions.txt.
export STEADFAST_ANSIBLE := $(or $(ANSIBLE),$(STEADFAST_ANSIBLE))
export STEADFAST_RELEASE := $(or $(RELEASE),$(STEADFAST_RELEASE))
export STEADFAST_IMAGE := $(or $(IMAGE),$(STEADFAST_IMAGE))
PYTEST = $(BIN)/python -m pytest -q $(TESTS)
# Only for tests that share nothing and measure nothing: one worker for each core.
# A test that hangs prints where.
SPREAD := --numprocesses auto --dist worksteal -o faulthandler_timeout=600
# For several stages the artefact is built once: a new build would remove it while a scenario uses it.
BUILD := $(if $(STEADFAST_BUILT),,build)
# For stages that need root. In CI, sudo cannot ask for a password.
AS_ROOT := $(if $(filter 0,$(shell id -u)),,sudo $(if $(CI),--non-interactive) --preserve-env)
# --NAME='VALUE', if there is a value.
option = $(if $(2),--$(1)='$(2)')

export ANSIBLE_INJECT_FACT_VARS := false
# A stage must not pick up collections or settings of the user's.
unexport ANSIBLE_CONFIG ANSIBLE_COLLECTIONS_PATH ANSIBLE_COLLECTIONS_PATHS ANSIBLE_ROLES_PATH PYTHONPATH PYTHONDONTWRITEBYTECODE

##@ See it work
.PHONY: help demo gameday rehearse
help: ## List the targets
	@awk -f $(TOOLS)/help.awk $(MAKEFILE_LIST)

demo: containers prepare ## Two nodes, a VIP, three faults, a verdict: make demo [SYSTEM=heartbeat]
	@$(PYTHON_ENV) $(TOOLS)/demo.py demo $(or $(SYSTEM),heartbeat)

gameday: containers prepare ## Every fault of a system, one after the other: make gameday [SYSTEM=heartbeat]
	@$(PYTHON_ENV) $(TOOLS)/demo.py gameday $(or $(SYSTEM),heartbeat)

rehearse: lab ## Your inventory on a twin in containers: make rehearse INVENTORY=FILE [PLAYBOOK=FILE] [FROM=REV] [RELEASE=trixie] [IMAGE=NAME] [KEEP=1]
	$(if $(INVENTORY),,$(error Name your inventory: make rehearse INVENTORY=FILE. See docs/rehearse.md))
	@$(AS_ROOT) molecule/lab/rehearse $(call option,inventory,$(INVENTORY)) $(call option,playbook,$(PLAYBOOK)) $(call option,from,$(FROM)) \
		$(call option,release,$(RELEASE)) $(call option,image,$(IMAGE)) $(if $(filter-out 0,$(KEEP)),--keep)

##@ Prepare
.PHONY: prepare prerequisites setup venv containers lab
prepare: prerequisites setup ## Install what a fresh Debian machine lacks (the other targets do this themselves)

prerequisites: ## Install missing Debian packages (sudo when not root)
	@$(TOOLS)/prerequisites $(PACKAGES)

# These need no browser and no linter. So they also work on Ubuntu, which has other names for them.
lab rehearse: PACKAGES := --lab
demo gameday: PACKAGES := $(if $(filter elasticsearch tomcat,$(SYSTEM)),--lab,--base)

setup: prerequisites venv ## Install the Debian packages and the pinned tools

venv: ## Make .venv with the pinned tools, link the checkout as steadfast.ha
	@$(TOOLS)/venv

containers: ## Say whether the lab's containers can run on this machine
	@$(TOOLS)/containers

lab: containers setup $(BUILD) ## Prepare all that tests on containers need
	@mkdir -p build/log

##@ Test
.PHONY: check test test-changed gate rotation stages
check: ## Lint and unit tests; needs neither root nor containers
	@$(MAKE) stages STAGES="$(CHECK)"

test: containers ## The same, and a cluster on real nodes; CI=1 adds integration tests and more clusters
	@$(MAKE) stages STAGES="$(if $(CI),$(CI_TEST),$(TEST))"

test-changed: venv ## What a change needs; LIST=1 only lists it: make test-changed [SINCE=REV] [LIST=1]
	@$(TIERS) changed $(SINCE:%=--since='%')

gate: venv ## What a release still waits for: make gate [LIST=1]
	@$(TIERS) gate

rotation: venv ## The other stages, the oldest first: make rotation [HOURS=4] [LIST=1]
	@$(TIERS) rotation $(HOURS:%=--hours=%)

stages: $(if $(filter-out lint unit,$(STAGES)),setup $(BUILD),venv) ## Run some stages and log their results: make stages STAGES="lint long-keepalived"
	@STEADFAST_BUILT=1 $(TOOLS)/stages $(STAGES)

##@ Single checks and measurements
.PHONY: lint ansible-lint unit programs plays rendered simulation soak fuzz bench compare-runs time-calls many-hosts workflows sanity format
lint: venv ## Style, types, YAML, shell, changelog
	@$(TOOLS)/lint

ansible-lint: setup ## Roles and playbooks: ansible-lint, and their syntax
	@$(TOOLS)/ansible-lint

# Tests that start Ansible: a tenth of all, and most of the time.
PLAYS := tests/unit/roles $(addprefix tests/unit/,systems/pacemaker/test_role_plays.py \
	modules/test_mod_jk_worker.py)

unit: venv ## Pure functions, recorded datagrams, the project's conventions
	@$(PYTEST) $(SPREAD) -m "not slow and not programs" $(PLAYS:%=--ignore=%) tests/unit

programs: setup ## What we render or parse, tried with Pacemaker's tools, Apache and keepalived; our agents
	@$(PYTEST) $(SPREAD) -m "programs and not slow" $(PLAYS:%=--ignore=%) tests/unit

plays: setup ## Our roles, playbooks and modules, run by Ansible with stand-ins for what touches a machine: make plays [ANSIBLE=oldest]
	@venv=$$($(TOOLS)/other-ansible "$(STEADFAST_ANSIBLE)"); $$venv/bin/python -m pytest -q $(SPREAD) -m "not slow" $(PLAYS)

rendered: setup ## Render each system for each distribution, on each version of ansible-core
	@for version in $$(grep -o '^[0-9]*[.][0-9]*' collection/ansible-versions.txt); do \
		venv=$$($(TOOLS)/other-ansible $$version); echo "--- ansible-core $$version"; \
		$$venv/bin/python -m pytest -q tests/unit/distributions; done

simulation: setup ## Whole clusters on a virtual clock under seeded faults
	@$(PYTEST) $(SPREAD) -m "not slow" tests/simulation

soak: setup $(if $(findstring lab,$(WITHOUT))$(PLAY),,$(BUILD)) ## Random operations on live clusters, then in the lab (root): make soak [MINUTES=30] [SEED=n] [WITHOUT=flap,lab]
	@$(AS_ROOT) $(PYTHON_ENV) tests/soak/soak.py --minutes $(or $(MINUTES),30) $(SEED:%=--seed %) $(WITHOUT:%=--without %) $(PLAY:%=--play %)

fuzz: setup ## Damaged datagrams and files for the daemon's parsers and decisions: make fuzz [MINUTES=30] [SEED=n]
	@$(PYTHON_ENV) tests/soak/fuzz.py --minutes $(or $(MINUTES),30) $(SEED:%=--seed %)

bench: setup ## Run the benchmarks on an idle machine, and write docs/performance.md (root): make bench [ROUNDS=3] [ONLY=pair]
	@$(if $(ONLY),:,$(AS_ROOT) $(PYTEST) -p no:cacheprovider tests/bench)
	@$(AS_ROOT) env PYTHONPATH=plugins:tests/integration $(PYTHON_ENV) tests/bench/side_by_side.py \
		$(ROUNDS:%=--rounds %) $(ONLY:%=--only %)

# Version 3.0.0. The goals are shares of its time.
GOALS_REVISION := 9722c853
compare-runs: lab ## Wall time of three kinds of run, against a revision or a public role (root): make compare-runs [REVISION=main] [SYSTEM=heartbeat] [PUBLIC_ROLE=DIR] [RUNS=1]
	@$(AS_ROOT) env PYTHONPATH=molecule/lab:. $(PYTHON_ENV) $(TOOLS)/compare_runs.py $(or $(REVISION),$(GOALS_REVISION)) $(SYSTEM) $(RUNS:%=--runs %) \
		$(call option,public-role,$(PUBLIC_ROLE))

time-calls: lab ## Wall time of each playbook and command, for a small and a large inventory (root): make time-calls [SYSTEM=heartbeat]
	@$(AS_ROOT) env PYTHONPATH=molecule/lab:. $(PYTHON_ENV) $(TOOLS)/time_calls.py $(SYSTEM)

many-hosts: setup ## Time and memory of the controller with 10, 50 and 200 stand-in hosts: make many-hosts [SYSTEM=checkup] [HOSTS="10 50"] [REVISION=9722c853]
	@PYTHONPATH=$(TOOLS):.:plugins:molecule/lab:tests/unit $(PYTHON_ENV) tests/bench/many_hosts.py $(SYSTEM:%=--role %) $(if $(HOSTS),--hosts $(HOSTS)) \
		$(REVISION:%=--revision %)

workflows: ## Check the GitHub workflows with actionlint
	@$(TOOLS)/workflows

sanity: $(BUILD) ## ansible-test sanity on the built artefact
	@$(TOOLS)/sanity

format: venv ## Format the Python files with ruff
	@$(BIN)/ruff format --quiet . && $(BIN)/ruff check --quiet --fix . && $(BIN)/ruff format --quiet .

##@ Ship
.PHONY: build site execution-environment docs figures changelog release
build: setup ## Build and check the collection's artefact, and install it into build/collections
	@$(PYTHON_ENV) $(TOOLS)/artefact.py build

site: $(BUILD) ## Check the artefact as Galaxy does, and build its documentation into build/site/html
	@$(TOOLS)/site

execution-environment: $(BUILD) ## Check the definition of the execution environment, and write its build context to build/context
	@source $(TOOLS)/uv-settings.sh; $(BIN)/uv tool run --quiet --python $(PYTHON_ENV) ansible-builder==3.2.0 \
		create --file collection/execution-environment.yml --context build/context

figures: prepare build ## Run the demo, and write the example report and the README's picture
	@$(TOOLS)/figures

docs: setup ## Write docs/reference and the other generated pages
	@$(PYTHON_ENV) $(TOOLS)/role_docs.py
	@$(PYTHON_ENV) $(TOOLS)/daemon_faults.py
	@PYTHONPATH=plugins $(PYTHON_ENV) $(TOOLS)/daemon_reference.py
	@$(PYTHON_ENV) $(TOOLS)/node_platforms.py
	@$(PYTHON_ENV) $(TOOLS)/tested.py
	@PYTHONPATH=molecule/lab:.:plugins $(PYTHON_ENV) -m steadfast_matrix.page

changelog: setup ## Write CHANGELOG.md from changelogs/fragments
	@$(TOOLS)/changelog

release: ## Check and build a release, without publishing it
	@$(TOOLS)/release

##@ Clean up
.PHONY: clean
clean: ## Remove lab, build/, .venv and caches; list the Debian packages that stay
	@$(TOOLS)/clean

include collection/stages.mk
