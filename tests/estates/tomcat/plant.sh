#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the Tomcats and balancers of build.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault not-distributable: app3 runs a build of the shop without <distributable/>; its sessions die with it, and it can take over none.
upload "$ESTATE_DIR/local.war" /root/shop-hotfix.war app3
on app3 <<'EOF'
systemctl stop tomcat10
rm -rf /var/lib/tomcat10/webapps/shop
cp /root/shop-hotfix.war /var/lib/tomcat10/webapps/shop.war
systemctl start tomcat10
wait_for 180 prints Visit http http://127.0.0.1:8080/shop/index.jsp
EOF

# fault membership-differs: app2 uses another multicast port, and is a cluster of its own; its sessions die with it.
on app2 <<'EOF'
sed -i 's/port="45564"/port="45565"/' /etc/tomcat10/server.xml
systemctl restart tomcat10
wait_for 180 prints Visit http http://127.0.0.1:8080/shop/index.jsp
EOF

# fault sticky-forced: lb1 has sticky_session_force; when a Tomcat dies, its users get errors instead of another Tomcat.
on lb1 <<'EOF'
sed -i 's/sticky_session_force=false/sticky_session_force=true/' /etc/libapache2-mod-jk/workers.properties
systemctl restart apache2
EOF

# fault workers-left-disabled: lb2 has had worker2 and worker3 disabled since a release; when app1 dies, lb2 serves no new visitor.
on lb2 <<'EOF'
printf 'worker.worker%s.activation=d\n' 2 3 >>/etc/libapache2-mod-jk/workers.properties
systemctl restart apache2
EOF

# fault ajp-secret-differs: app1 has a new AJP secret on disk only; after a restart it answers both balancers with 403.
on app1 <<'EOF'
sed -i 's/secret="Zq7xajp"/secret="Zq7xnew24"/' /etc/tomcat10/server.xml
EOF

# fault duplicate-route: the file of app3 has the jvmRoute of app2, not loaded yet; after a restart its users are sent to the wrong Tomcat.
on app3 <<'EOF'
sed -i 's/jvmRoute="worker3"/jvmRoute="worker2"/' /etc/tomcat10/server.xml
EOF

# fault not-enabled: apache2 is not enabled on lb2; after a reboot only one balancer is left.
on lb2 <<'EOF'
systemctl disable apache2
EOF

on lb1 lb2 <<'EOF'
wait_for 60 prints Visit http http://127.0.0.1/shop/index.jsp
EOF
