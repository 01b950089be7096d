#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# As the tutorials do it: Apache and two unpacked Tomcats on one machine, which root starts with startup.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

archive=$(../../../molecule/lab/lab archive tomcat | python3 -c 'import json, sys; print(json.load(sys.stdin)["path"])')
upload "$archive" /root/tomcat.tar.gz app1

on app1 <<'EOF'
apt_install default-jre-headless apache2 libapache2-mod-jk curl
echo "127.0.1.1 $ME" >>/etc/hosts
for n in 1 2; do
    mkdir /opt/tomcat$n
    cd /opt/tomcat$n
    tar xzf /root/tomcat.tar.gz --strip-components=1
    rm -r webapps/{docs,examples}
    mkdir -p webapps/demo/WEB-INF intranet/start
    echo intranet >intranet/start/index.html
    echo '<web-app><distributable/></web-app>' >webapps/demo/WEB-INF/web.xml
    cat >webapps/demo/index.jsp <<'JSP'
<% String numbers = (String) session.getAttribute("n"), number = request.getParameter("n");
if (numbers == null) numbers = "";
if (number != null) session.setAttribute("n", numbers += " " + Integer.parseInt(number));
%><%= request.getParameter("list") == null ? "numbers" : numbers %>
JSP
    echo "CATALINA_OPTS='-Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true -Ddb.password=Zq7x$n'" >bin/setenv.sh
    # Both receivers ask for port 4000, and the second one takes 4001.
    sed -i -f - conf/server.xml <<SED
s/"8005"/"8${n}05"/
s/"8080"/"8${n}80"/
/<Service name/a <Connector port="8${n}09" protocol="AJP/1.3" secretRequired="false"/>
s|defaultHost="localhost">|defaultHost="localhost" jvmRoute="worker$n"><Cluster className="org.apache.catalina.ha.tcp.SimpleTcpCluster"/>|
/<\/Host>/a <Host name="intranet" appBase="intranet"><Context path="" docBase="start"/></Host>
SED
    systemd-run --scope setsid bin/startup.sh >/dev/null 2>&1
    wait_for 180 prints numbers http "http://127.0.0.1:8${n}80/demo/index.jsp"
done

cat >/etc/apache2/workers.properties <<CONF
worker.list= worker1,worker2,loadbalancer    # all of them
worker.worker1.host=127.0.0.1
worker.worker1.port=8109
worker.worker1.type=ajp13
worker.worker1.lbfactor=100
worker.worker2.host=127.0.0.1
worker.worker2.port=8209
worker.worker2.type=ajp13
worker.worker2.lbfactor=100
worker.loadbalancer.type=lb
worker.loadbalancer.balanced_workers=worker1,worker2
worker.loadbalancer.sticky_session_force=false
CONF
a2dismod -q jk
a2dissite -q 000-default
cat >>/etc/apache2/apache2.conf <<CONF
LoadModule jk_module /usr/lib/apache2/modules/mod_jk.so
JkWorkersFile workers.properties
JkLogFile /var/log/apache2/mod_jk.log
JkShmFile /var/log/apache2/jk-runtime-status
JkMount /*.jsp loadbalancer
JkMount /helloapp/* loadbalancer
CONF
systemctl enable --now apache2
wait_for 60 prints numbers http http://127.0.0.1/demo/index.jsp
EOF
