# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action tomcat_member: read which cluster a host is in."""

from __future__ import annotations

from ..module_utils.pipeline.inventory.scopes import Membership
from ..module_utils.systems.tomcat.system import TOMCAT
from ..plugin_utils.steps.member import MemberAction


class ActionModule(MemberAction):
    system = TOMCAT

    def read_membership(self) -> Membership:
        """Tomcats and their balancers have one plan. Raises ValueError."""
        membership = super().read_membership()
        balancers = self.read_hosts("mod_jk_members")
        membership["absent"] += self.read_hosts("mod_jk_absent_members")
        if self.host in membership["members"]:
            membership["partners"] += balancers if self.host in balancers else self.read_hosts("tomcat_balancers")
        elif self.host in balancers:
            membership["partners"] = self.read_hosts("mod_jk_tomcats") + balancers
            membership["group"] = str(self.read_value("mod_jk_group"))
            membership["members"] = []
        return membership
