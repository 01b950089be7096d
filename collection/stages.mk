# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The stages, and the tiers that they form. A stage is a target of make: `make core-keepalived` runs one by itself.
# collection/what-to-test.txt says which of them a change needs.

SYSTEMS := heartbeat keepalived pacemaker redis_cluster elasticsearch tomcat
MAIN_SCENARIOS := $(SYSTEMS:tomcat=tomcat_mod_jk)
SIDE_SCENARIOS := heartbeat_interop heartbeat_devices pacemaker_pair redis_single_host tomcat_single_host


# The tiers.
CHECK := lint unit
TEST := $(CHECK) core-heartbeat
INTEGRATION := $(addprefix integration-,daemon redis_cluster drill lab tomcat fault elasticsearch packages)
DAEMON := simulation short-fuzz short-soak integration-daemon
# The short stages of a round come last, so that no processor waits for a long one at its end.
CI_TEST := $(TEST) programs ansible-lint short-plays simulation short-fuzz \
	$(addprefix short-integration-,daemon redis_cluster drill lab) core-keepalived \
	$(addprefix short-integration-,tomcat elasticsearch fault packages) short-soak
CONTROLLER := programs ansible-lint plays-oldest plays-newest rendered sanity site
GATE := $(CHECK) $(CONTROLLER) workflows $(DAEMON) $(INTEGRATION) $(addprefix example-,readme site $(SYSTEMS)) \
	$(addprefix rehearsal-,readme $(SYSTEMS)) rehearsals \
	$(MAIN_SCENARIOS:%=oldest-%) $(MAIN_SCENARIOS:%=newest-%) core-heartbeat_interop matrix-sample \
	$(foreach kind,el9 ubuntu,$(kind)-heartbeat $(kind)-keepalived)
LONG_LISTS := $(addprefix long-,$(filter-out heartbeat_devices,$(MAIN_SCENARIOS) $(SIDE_SCENARIOS)))
ROTATION := $(LONG_LISTS) $(LONG_LISTS:long-%=other-debian-%) \
	$(addprefix core-,$(filter-out heartbeat_interop,$(SIDE_SCENARIOS)) node tutorials) \
	$(addprefix newest-,$(SIDE_SCENARIOS) node) oldest-tutorials \
	$(foreach kind,alone verbs estates machines matrix harm monitoring,$(SYSTEMS:%=$(kind)-%)) elasticsearch-7 elasticsearch-8 security selinux sbd \
	$(addprefix workload-,haproxy postgresql mariadb large_redis java_apps lvs web_stack) \
	$(addprefix workload-,busy_tomcat cut_tomcat mod_jk_recipes elasticsearch_clients) \
	$(foreach kind,el9 ubuntu,$(addprefix $(kind)-,pacemaker redis_cluster tomcat)) workflow-steps \
	$(addprefix upgrade-,guide $(SYSTEMS)) $(addprefix rehearsal-,web_stack haproxy postgresql mariadb large_redis java_apps lvs) \
	$(addprefix cloud-,heartbeat keepalived pacemaker) $(addprefix slow-,unit simulation soak fuzz)
ALL := $(GATE) $(ROTATION) $(CI_TEST) $(MAIN_SCENARIOS:%=core-%)

# Stages run two at a time, in three rounds. First those that keep a processor busy, so that they delay no cluster.
BUSY := $(CHECK) $(CONTROLLER) workflows simulation short-plays short-fuzz slow-unit slow-simulation slow-fuzz
# Last, and alone, those whose probes see false outages on a busy machine.
# Beside another cluster, a long list also takes nearly twice as long.
ALONE := long-% other-debian-% upgrade-% \
	$(foreach kind,core oldest newest,$(kind)-heartbeat $(kind)-tomcat_mod_jk) elasticsearch-% security selinux sbd \
	$(addprefix rehearsal-,readme web_stack large_redis java_apps mariadb) rehearsals \
	$(foreach kind,core oldest newest example rehearsal alone verbs estates machines matrix harm monitoring el9 ubuntu,$(kind)-redis_% $(kind)-elasticsearch)

# One stage, with its output in a file, its progress on the screen, and its result in the log.
stage.%:
	@$(PYTHON_ENV) $(TOOLS)/stage.py $*

round-1: $(addprefix stage.,$(filter $(BUSY),$(STAGES))) ; @:
round-2: $(addprefix stage.,$(filter-out $(BUSY) $(ALONE),$(STAGES))) ; @:
round-3: $(addprefix stage.,$(filter $(ALONE),$(STAGES))) ; @:

# For the tools.
print-groups:
	@$(foreach group,ALL CHECK CONTROLLER DAEMON GATE LONG_LISTS ROTATION BUSY ALONE,echo $(group) $($(group));)

# The stages of one scenario or example use the same lab, so they take turns.
in_lab = flock --close build/$(1).lab-lock
LAB_PYTEST = $(AS_ROOT) $(PYTHON_ENV) -m pytest --verbose --durations=10 $(TESTS)
# Each lab.yml names one Debian release.
other_release = $(if $(shell grep '^release: trixie' molecule/$(1)/lab.yml),bookworm,trixie)

##@ Single stages. Most take options of pytest: TESTS="-k drain" or TESTS=--last-failed
integration-%: setup ## Real programs of one directory of tests/integration (root)
	@$(AS_ROOT) $(PYTEST) -p no:cacheprovider --durations=10 tests/integration/$*

short-integration-%: setup ## The same without the slow tests
	@$(AS_ROOT) $(PYTEST) -p no:cacheprovider --durations=10 -m "not slow" tests/integration/$*

core-%: lab ## The core of a Molecule scenario: make core-keepalived [RELEASE=trixie] [IMAGE=NAME] [ANSIBLE=oldest]
	@$(call in_lab,$*) $(TOOLS)/scenario $*

oldest-%: ## The same with the oldest ansible-core, on Debian 12
	@$(MAKE) core-$* ANSIBLE=oldest RELEASE=bookworm

newest-%: ## The same with the newest ansible-core, on Debian 13
	@$(MAKE) core-$* ANSIBLE=newest RELEASE=trixie

long-%: lab ## The long list of a scenario
	@$(call in_lab,$*) $(LAB_PYTEST) molecule/$*/test_long_list.py

other-debian-%: ## The same on the Debian release that its lab.yml does not name
	@$(MAKE) long-$* RELEASE=$(call other_release,$*)

example-%: lab ## The first example of a system's page, or of the readme, as a user runs it
	@$(call in_lab,example-$*) $(LAB_PYTEST) tests/examples --example $* -m "not verbs"

example-site: lab ## The repository in examples/site, as a user runs it
	@$(call in_lab,example-site) $(LAB_PYTEST) tests/site

verbs-%: lab ## The same with each verb and a patch night, while a client watches
	@$(call in_lab,example-$*) $(LAB_PYTEST) tests/examples --example $*

alone-%: lab ## The play in the README of a system's role, which has that role alone
	@$(LAB_PYTEST) 'tests/rehearsal/test_examples.py::test_the_play_of_a_role_runs_twice[$*]'

rehearsal-%: lab ## A rehearsal of the first example of a system's page, of the readme, or of a page in docs/examples
	@$(LAB_PYTEST) tests/rehearsal/test_examples.py -k 'passes and $*'

rehearsals: lab ## Rehearsals with mistakes, and with a playbook that tries to reach production
	@$(LAB_PYTEST) --ignore=tests/rehearsal/test_examples.py tests/rehearsal

estates-%: lab ## Check up and adopt clusters of a system that shell scripts have built
	@$(LAB_PYTEST) tests/estates --system $*

machines-%: lab ## The first example of a system with the firewalls and network managers of EL and Ubuntu
	@$(LAB_PYTEST) tests/machines/test_delivered.py --system $*

el9-%: lab ## The first example of a system on the stand-in for Enterprise Linux 9: make el9-keepalived
	@$(LAB_PYTEST) tests/machines/test_stand_ins.py -k $@

ubuntu-%: lab ## The same on the stand-in for Ubuntu 24.04
	@$(LAB_PYTEST) tests/machines/test_stand_ins.py -k $@

workflow-steps: lab ## The steps of the GitHub workflows, on the stand-in for Ubuntu 24.04
	@$(LAB_PYTEST) tests/machines/test_workflows.py

matrix-%: lab ## Every fault on a system: make matrix-keepalived [TESTS="-k power/serving"]
	@$(call in_lab,matrix-$*) $(LAB_PYTEST) tests/matrix --system $*

harm-%: lab ## Harmful, wrong and right changes: make harm-keepalived [TESTS="-k planted"] [SEED=n] [COUNT=30] [KILLS=all]
	@$(call in_lab,harm-$*) $(LAB_PYTEST) -raP tests/harm --system $*

monitoring-%: lab ## steadfast-health and its alerts, with Prometheus: make monitoring-keepalived [TESTS="-k lost"] [QUICK=1]
	@$(call in_lab,monitoring-$*) $(LAB_PYTEST) -raP tests/monitoring --system $*

cloud-%: lab ## An Elastic IP, with the command aws and a stand-in for AWS: make cloud-keepalived
	@source $(TOOLS)/uv-settings.sh; .venv/bin/uv pip install --quiet --python .venv/bin/python --target .cache/moto \
		'moto[ec2]==5.2.7' flask==3.1.3 flask-cors==6.1.0
	@$(LAB_PYTEST) tests/cloud --system $*

workload-%: lab ## A worked example with other people's software: make workload-postgresql
	@$(call in_lab,workload-$*) $(LAB_PYTEST) tests/workloads/test_$*.py

upgrade-%: lab ## Build a system's first example with the last release, and upgrade it while a client watches. Needs a full clone
	@$(call in_lab,upgrade-$*) $(LAB_PYTEST) tests/upgrade --system $*

upgrade-guide: setup ## Search for changes since the last release that the porting guide does not name
	@$(PYTEST) tests/upgrade/test_porting_guide.py

matrix-sample: ## Two cells of the matrix
	@$(MAKE) matrix-keepalived TESTS="-k 'service-kill/serving or cable-eth0/serving'"

security: lab ## The playbooks on machines with hostile users, and with other people's data
	@$(LAB_PYTEST) tests/security

selinux: lab ## The confined daemons in an emulated machine with SELinux enforcing
	@$(LAB_PYTEST) tests/machines/test_selinux.py

sbd: lab ## SBD in an emulated machine, which it resets
	@$(LAB_PYTEST) tests/machines/test_sbd.py

# Variants of other targets.
plays-oldest plays-newest:
	@$(MAKE) plays ANSIBLE=$(@:plays-%=%)

# Without the two files that run whole roles again and again. They take more than half of the time.
# With the oldest ansible-core, because all other stages of CI have the newest.
short-plays:
	@PYTEST_ADDOPTS="$(addprefix --ignore=tests/unit/roles/,test_any_play.py test_cluster.py)" $(MAKE) plays-oldest

elasticsearch-7 elasticsearch-8:
	@STEADFAST_ELASTICSEARCH=$(@:elasticsearch-%=%) $(MAKE) core-elasticsearch

# Its parts are tests of Molecule's verifier.
long-heartbeat_interop:
	@STEADFAST_FULL=1 PYTEST_ADDOPTS="$(TESTS)" $(MAKE) core-heartbeat_interop

short-soak short-fuzz:
	@$(MAKE) $(@:short-%=%) MINUTES=1 SEED=1 WITHOUT=lab

slow-soak slow-fuzz:
	@$(MAKE) $(@:slow-%=%) MINUTES=10

slow-unit slow-simulation: setup
	@$(PYTEST) $(SPREAD) -m slow tests/$(@:slow-%=%)
