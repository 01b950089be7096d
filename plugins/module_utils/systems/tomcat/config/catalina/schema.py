# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The attributes and classes that Tomcat knows. For a misspelt attribute, Tomcat only logs a warning and goes on.

Source: the configuration reference of Tomcat 9 to 11.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .....pipeline.errors import ErrorMessage, ValidationError, suggest
from .types import SEND_FLAGS


def _split_words(text: str) -> frozenset[str]:
    return frozenset(text.split())


CONNECTOR = _split_words(
    "redirectPort scheme secure URIEncoding useBodyEncodingForURI maxParameterCount "
    "maxPostSize proxyName proxyPort allowTrace asyncTimeout enableLookups encodedSolidusHandling "
    "parseBodyMethods maxSavePostSize xpoweredBy useIPVHosts acceptCount acceptorThreadPriority "
    "bindOnInit connectionLinger connectionTimeout keepAliveTimeout maxConnections maxThreads "
    "minSpareThreads processorCache tcpNoDelay threadPriority threadsMaxIdleTime useVirtualThreads "
    "rejectSuspiciousURIs maxPartCount maxPartHeaderSize maxCookieCount allowBackslash"
)
HTTP = CONNECTOR | _split_words(
    "compression compressionMinSize compressibleMimeType noCompressionUserAgents connectionUploadTimeout "
    "disableUploadTimeout maxHttpHeaderSize maxHttpRequestHeaderSize maxHttpResponseHeaderSize "
    "maxKeepAliveRequests maxSwallowSize relaxedPathChars relaxedQueryChars rejectIllegalHeader "
    "restrictedUserAgents server serverRemoveAppProvidedValues maxExtensionSize maxTrailerSize "
    "maxHeaderCount allowedTrailerHeaders SSLEnabled useKeepAliveResponseHeader continueResponseTiming "
    "noCompressionEncodings compressionLevel"
)
AJP = CONNECTOR | _split_words(
    "allowedRequestAttributesPattern packetSize tomcatAuthentication tomcatAuthorization ajpFlush "
    "clientCertProvider maxHeaderCount address secretRequired"
)
EXECUTOR = _split_words(
    "maxThreads minSpareThreads maxIdleTime maxQueueSize prestartminSpareThreads daemon threadPriority "
    "namePrefix threadRenewalDelay"
)
MANAGER = _split_words(
    "expireSessionsOnShutdown notifyListenersOnReplication maxInactiveInterval sessionIdLength "
    "maxActiveSessions processExpiresFrequency secureRandomClass secureRandomAlgorithm "
    "secureRandomProvider recordAllActions sessionAttributeNameFilter "
    "sessionAttributeValueClassNameFilter warnOnSessionAttributeFilterFailure persistAuthentication "
    "notifySessionAttributeListenersOnReplication notifyContainerListenersOnReplication"
)
DELTA = MANAGER | _split_words(
    "stateTransferTimeout sendAllSessions sendAllSessionsSize sendAllSessionsWaitTime stateTimestampDrop "
    "enableStatistics"
)
BACKUP = MANAGER | _split_words("mapSendOptions rpcTimeout terminateOnStartFailure accessTimeout")
MULTICAST = _split_words(
    "address port frequency dropTime bind ttl domain soTimeout recoveryEnabled recoveryCounter "
    "recoverySleepTime localLoopbackDisabled"
)
STATIC = _split_words("expirationTime connectTimeout rpcTimeout useThread pingInterval")
RECEIVER = _split_words(
    "selectorTimeout maxThreads minThreads maxIdleTime ooBInline rxBufSize txBufSize soKeepAlive "
    "soLingerOn soLingerTime soReuseAddress soTrafficClass tcpNoDelay timeout useBufferPool udpPort "
    "udpRxBufSize udpTxBufSize"
)
TRANSPORT = _split_words(
    "timeout poolSize maxWait maxRetryAttempts rxBufSize txBufSize directBuffer keepAliveCount "
    "keepAliveTime ooBInline soKeepAlive soLingerOn soLingerTime soReuseAddress soTrafficClass tcpNoDelay "
    "throwOnFailedAck removeSuspectsTimeout"
)
FARM = _split_words("deployDir tempDir watchDir watchEnabled processDeployFrequency maxValidTime")

_GROUP = "org.apache.catalina.tribes.group.interceptors."
#: Short name -> class and its attributes.
INTERCEPTORS: Mapping[str, tuple[str, frozenset[str]]] = {
    "TcpFailureDetector": (
        f"{_GROUP}TcpFailureDetector",
        _split_words(
            "connectTimeout performConnectTest performSendTest performReadTest readTestTimeout "
            "removeSuspectsTimeout optionFlag"
        ),
    ),
    "MessageDispatchInterceptor": (
        f"{_GROUP}MessageDispatchInterceptor",
        _split_words("optionFlag maxThreads maxSpareThreads keepAliveTime alwaysSend maxQueueSize useDeepClone"),
    ),
    "TcpPingInterceptor": (f"{_GROUP}TcpPingInterceptor", _split_words("interval useThread staticOnly")),
    "ThroughputInterceptor": (f"{_GROUP}ThroughputInterceptor", _split_words("interval")),
    "EncryptInterceptor": (
        f"{_GROUP}EncryptInterceptor",
        _split_words("encryptionAlgorithm encryptionKey providerName replayWindowTime replayWindowMessageCount"),
    ),
    "OrderInterceptor": (f"{_GROUP}OrderInterceptor", _split_words("expire maxQueue forwardExpired")),
    "FragmentationInterceptor": (f"{_GROUP}FragmentationInterceptor", _split_words("expire maxSize")),
    "GzipInterceptor": (f"{_GROUP}GzipInterceptor", _split_words("compressionMinSize")),
    "DomainFilterInterceptor": (f"{_GROUP}DomainFilterInterceptor", _split_words("domain logInterval")),
}
#: Classes of Tomcat 5 and 6 -> their present names, or '' if they are no longer needed.
RENAMED: Mapping[str, str] = {
    "MessageDispatch15Interceptor": "MessageDispatchInterceptor",
    "AsyncSocketSender": "",
    "JvmRouteSessionIDBinderListener": "",
}
#: Short name -> class of common valves. Others need their full class name.
VALVES: Mapping[str, str] = {
    "AccessLogValve": "org.apache.catalina.valves.AccessLogValve",
    "ExtendedAccessLogValve": "org.apache.catalina.valves.ExtendedAccessLogValve",
    "RemoteIpValve": "org.apache.catalina.valves.RemoteIpValve",
    "RemoteAddrValve": "org.apache.catalina.valves.RemoteAddrValve",
    "RemoteHostValve": "org.apache.catalina.valves.RemoteHostValve",
    "RemoteCIDRValve": "org.apache.catalina.valves.RemoteCIDRValve",
    "ErrorReportValve": "org.apache.catalina.valves.ErrorReportValve",
    "StuckThreadDetectionValve": "org.apache.catalina.valves.StuckThreadDetectionValve",
    "HealthCheckValve": "org.apache.catalina.valves.HealthCheckValve",
    "CrawlerSessionManagerValve": "org.apache.catalina.valves.CrawlerSessionManagerValve",
    "SemaphoreValve": "org.apache.catalina.valves.SemaphoreValve",
    "RewriteValve": "org.apache.catalina.valves.rewrite.RewriteValve",
    "SSLValve": "org.apache.catalina.valves.SSLValve",
    "LoadBalancerDrainingValve": "org.apache.catalina.valves.LoadBalancerDrainingValve",
    "PersistentValve": "org.apache.catalina.valves.PersistentValve",
    "SingleSignOn": "org.apache.catalina.authenticator.SingleSignOn",
    "ClusterSingleSignOn": "org.apache.catalina.ha.authenticator.ClusterSingleSignOn",
}


#: The realms that have a short name.
REALMS = ("UserDatabaseRealm", "MemoryRealm", "DataSourceRealm", "JNDIRealm", "JAASRealm")
#: Attributes that the role sets itself -> the variable to use instead.
MANAGED: Mapping[str, str] = {
    "address": "tomcat_address, tomcat_http_address or tomcat_cluster_address",
    "port": "tomcat_ports",
    "autoBind": "tomcat_ports",
    "secret": "tomcat_ajp_secret",
    "requiredSecret": "tomcat_ajp_secret",
    "executor": "tomcat_executor",
    "protocol": "",
    "className": "",
    "name": "",
}


def check_name(where: str, name: str, known: Collection[str]) -> str:
    """Return the name. Raises ValidationError with the nearest known one if it is unknown."""
    if name not in known:
        raise ValidationError(ErrorMessage(f"{where}: unknown name {suggest(name, sorted(known))}", "unknown-key"))
    return name


def check_attributes(variable: str, names: Collection[str], known: Collection[str]) -> None:
    """Raise ValidationError for an attribute that is unknown, or that the role sets."""
    for name in names:
        if name in MANAGED and name not in known:
            instead = f", and use {MANAGED[name]}" if MANAGED[name] else ""
            raise ValidationError(
                ErrorMessage(f"{variable}: {name} is set by the role. Remove it here{instead}", "conflict")
            )
        check_name(variable, name, known)


def expand_class(name: str) -> str:
    """Return the full class name of a valve, realm or interceptor, or '' for one that Tomcat no longer needs."""
    if name in REALMS:
        return f"org.apache.catalina.realm.{name}"
    name = RENAMED.get(name, name)
    return INTERCEPTORS[name][0] if name in INTERCEPTORS else VALVES.get(name, name)


def parse_send_options(value: object) -> int:
    """Return channelSendOptions as a number, from a number or from the names of flags. Raises ValidationError."""
    variable = "tomcat_send_options"
    if isinstance(value, list):
        number = sum(SEND_FLAGS[check_name(variable, name, SEND_FLAGS)] for name in set(map(str, value)))
    else:
        try:
            number = int(str(value))
        except ValueError:
            flags = ", ".join(SEND_FLAGS)
            raise ValidationError(
                ErrorMessage(f"{variable}: {value!r} is neither a number nor a list of {flags}", "wrong-format")
            ) from None
    if not 0 <= number < 128:
        raise ValidationError(ErrorMessage(f"{variable}: {number} is outside 0-127", "out-of-range"))
    if number & SEND_FLAGS["synchronized_ack"] and number & SEND_FLAGS["asynchronous"]:
        raise ValidationError(
            ErrorMessage(f"{variable}: {number} is both synchronous (4) and asynchronous (8). Choose one", "conflict")
        )
    return number
