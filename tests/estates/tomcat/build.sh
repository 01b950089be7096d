#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three Tomcats that replicate sessions, behind two Apaches with mod_jk. Clients use /shop/ on either Apache.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on app1 app2 app3 lb1 lb2 <<'EOF'
add_hosts app1 app2 app3 lb1 lb2
case $ME in
    app*) apt_install default-jre-headless tomcat10 curl ;;
    lb*) apt_install apache2 libapache2-mod-jk curl ;;
esac
EOF

upload "$ESTATE_DIR/demo-1.war" /var/lib/tomcat10/webapps/shop.war app1 app2 app3

on app1 app2 app3 <<'EOF'
chown tomcat: /var/lib/tomcat10/webapps/shop.war
echo 'JAVA_OPTS="-Djava.awt.headless=true -Djava.net.preferIPv4Stack=true -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"' >>/etc/default/tomcat10
cp -p /etc/tomcat10/server.xml{,.orig}
cat >/etc/tomcat10/server.xml <<CONF
<?xml version="1.0" encoding="UTF-8"?>
<Server port="-1" shutdown="SHUTDOWN">
  <Listener className="org.apache.catalina.startup.VersionLoggerListener"/>
  <Service name="Catalina">
    <Connector port="8080" protocol="HTTP/1.1" connectionTimeout="20000" redirectPort="8443"/>
    <!-- before Ghostcat: <Connector port="8009" protocol="AJP/1.3"/> -->
    <Connector port="8009" protocol="AJP/1.3" address="$MY_IP" secret="Zq7xajp" connectionTimeout="600000"/>
    <Engine name="Catalina" defaultHost="localhost" jvmRoute="worker${ME#app}">
      <!-- from cluster-howto.html -->
      <Cluster className="org.apache.catalina.ha.tcp.SimpleTcpCluster" channelSendOptions="8">
        <Manager className="org.apache.catalina.ha.session.DeltaManager"
                 expireSessionsOnShutdown="false" notifyListenersOnReplication="true"/>
        <Channel className="org.apache.catalina.tribes.group.GroupChannel">
          <Membership className="org.apache.catalina.tribes.membership.McastService"
                      address="228.0.0.4" port="45564" frequency="500" dropTime="3000"/>
          <Receiver className="org.apache.catalina.tribes.transport.nio.NioReceiver"
                    address="$MY_IP2" port="4000" autoBind="100" selectorTimeout="5000" maxThreads="6"/>
          <Sender className="org.apache.catalina.tribes.transport.ReplicationTransmitter">
            <Transport className="org.apache.catalina.tribes.transport.nio.PooledParallelSender"/>
          </Sender>
          <Interceptor className="org.apache.catalina.tribes.group.interceptors.TcpFailureDetector"/>
          <Interceptor className="org.apache.catalina.tribes.group.interceptors.MessageDispatchInterceptor"/>
        </Channel>
        <Valve className="org.apache.catalina.ha.tcp.ReplicationValve" filter=""/>
        <Valve className="org.apache.catalina.ha.session.JvmRouteBinderValve"/>
        <ClusterListener className="org.apache.catalina.ha.session.ClusterSessionListener"/>
      </Cluster>
      <Host name="localhost" appBase="webapps" unpackWARs="true" autoDeploy="true"/>
    </Engine>
  </Service>
</Server>
CONF
# Multicast needs the default route.
mkdir -p /etc/systemd/system/tomcat10.service.d
printf '[Unit]\nWants=network-online.target\nAfter=network-online.target\n' >/etc/systemd/system/tomcat10.service.d/override.conf
systemctl daemon-reload
EOF

# One after the other: each fetches the sessions from one that is ready.
for app in app1 app2 app3; do
    on "$app" <<'EOF'
systemctl enable --now tomcat10
wait_for 180 prints Visit http http://127.0.0.1:8080/shop/index.jsp
EOF
done

on lb1 lb2 <<'EOF'
cat >/etc/libapache2-mod-jk/workers.properties <<CONF
worker.list=loadbalancer,jk-status

worker.template.type=ajp13
worker.template.port=8009
worker.template.lbfactor=100
worker.template.socket_connect_timeout=3000
worker.template.ping_mode=A
worker.template.reply_timeout=60000
worker.template.connection_pool_timeout=600
worker.template.secret=Zq7xajp

# the names must match jvmRoute
worker.worker1.reference=worker.template
worker.worker1.host=app1
worker.worker2.reference=worker.template
worker.worker2.host=app2
worker.worker3.reference=worker.template
worker.worker3.host=$IP_app3    # added later

worker.loadbalancer.type=lb
worker.loadbalancer.balanced_workers=worker1,worker2,worker3
worker.loadbalancer.sticky_session=true
worker.loadbalancer.sticky_session_force=false

worker.jk-status.type=status
worker.jk-status.read_only=true
CONF
chmod 640 /etc/libapache2-mod-jk/workers.properties
cat >/etc/apache2/sites-available/shop.conf <<CONF
# lb1 and lb2 are both in the DNS under this name
<VirtualHost *:80>
    ServerName shop.example.com
    DocumentRoot /var/www/html
    JkMountCopy On
    JkMount /shop loadbalancer
    JkMount /shop/* loadbalancer
</VirtualHost>
CONF
a2enmod -q jk
a2dissite -q 000-default
a2ensite -q shop
systemctl enable --now apache2
for n in 1 2 3; do wait_for 60 prints "\.worker$n" http http://127.0.0.1/shop/test.jsp; done

# A session of app1 must go on at the others.
replicates_to() {
    id=$(http http://app1:8080/shop/index.jsp | sed -n 's,.*<code>\(.*\)</code>.*,\1,p')
    sleep 1
    prints '<b>2</b>' http "http://$1:8080/shop/index.jsp" -b "JSESSIONID=$id"
}
for app in app2 app3; do wait_for 60 replicates_to $app; done
EOF
