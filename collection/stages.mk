# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The stages of `make test` and `make test-all`. Apart from the Makefile, so that another order outdates no record.

# QUICK is `make test`, fastest first. EVERYTHING is for CI. `~`: in the background, with idle processor time.
# `=`: two at a time, the longest first. Redis and Elasticsearch run alone: on a busy machine their probes see false outages.
QUICK := setup build lint+unit ~ansible-lint ~simulation =scenario:heartbeat
REST := $(addprefix =scenario:,tomcat_mod_jk pacemaker keepalived heartbeat_interop) \
	=matrix-sample scenario:elasticsearch@ansible=newest scenario:redis_cluster
# What needs only processor time, and has no timeout, fills the gaps of the stages that wait.
BACKGROUND := ~ansible-lint ~plays@ansible=newest ~simulation
EVERYTHING := setup build lint+unit $(BACKGROUND) integration soak+fuzz =scenario:heartbeat $(REST)
# Only in test-all.
SYSTEMS := heartbeat keepalived pacemaker elasticsearch tomcat_mod_jk redis_cluster
VERSIONS := plays plays@ansible=oldest rendered \
	$(foreach line,oldest newest,$(SYSTEMS:%=scenario:%@ansible=$(line)@full=0)) \
	$(foreach major,7 8,scenario:elasticsearch@elasticsearch=$(major)@full=0)
by_system = $(addprefix =$(1)@system=,tomcat pacemaker keepalived heartbeat) $(addprefix $(1)@system=,redis_cluster elasticsearch)
SELDOM := scenario:redis_single_host workflows sanity site =scenario:tomcat_single_host \
	=scenario:pacemaker_pair =scenario:heartbeat_devices =scenario:node =scenario:tutorials $(VERSIONS) \
	$(foreach target,examples verbs estates machines matrix,$(call by_system,$(target))) examples@system=readme security selinux
# Each full list has a record for each release: one can take more than an hour.
LISTS := $(filter-out $(VERSIONS),$(filter scenario:% =scenario:%,$(EVERYTHING) $(SELDOM)))
RECORDED := $(filter-out $(LISTS),$(EVERYTHING)) $(foreach release,bookworm trixie,$(LISTS:%=%@release=$(release))) \
	$(filter-out $(LISTS),$(SELDOM))
