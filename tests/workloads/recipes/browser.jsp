<%-- SPDX-FileCopyrightText: 2026 the steadfast.ha authors --%>
<%-- SPDX-License-Identifier: GPL-3.0-or-later --%>
<%-- A browser runs this page. It writes what each recipe has given. --%>
<%@ page isELIgnored="true" import="java.net.URI, jakarta.websocket.*, jakarta.websocket.server.*" %>
<%!
public static class Echo extends Endpoint {
    public void onOpen(Session connection, EndpointConfig config) {
        connection.getAsyncRemote().sendText("open");
    }
}
%>
<%
if (request.getHeader("Upgrade") != null) {
    // Spring accepts a WebSocket only from the origin that the request itself names.
    URI origin = URI.create(request.getHeader("Origin"));
    int port = origin.getPort() > 0 ? origin.getPort() : origin.getScheme().equals("https") ? 443 : 80;
    boolean isSame = origin.getScheme().equals(request.getScheme()) && origin.getHost().equals(request.getServerName());
    if (!isSame || port != request.getServerPort() || session.isNew()) {
        response.sendError(403);
        return;
    }
    ServerContainer sockets = (ServerContainer) application.getAttribute(ServerContainer.class.getName());
    ServerEndpointConfig echo = ServerEndpointConfig.Builder.create(Echo.class, "/socket/browser.jsp").build();
    sockets.upgradeHttpToWebSocket(request, response, echo, java.util.Collections.emptyMap());
    return;
}
if (request.getParameter("ask") != null) {
    out.print(String.join(" ", request.getRequestURI(), request.getScheme(), request.getRemoteAddr(), "" + request.getAttribute("eppn"),
        "" + (request.getHeader("Cookie") != null && request.getHeader("Cookie").length() > 20000), "" + session.isNew()));
    return;
}
%>
<pre id="result"></pre>
<script>
const note = (name, text) => document.getElementById("result").append(`${name}: ${text.trim()}\n`);
const ask = async (name, path) => note(name, await (await fetch(path)).text());
note("origin", location.origin);
for (let number = 0; number < 8; number++) document.cookie = `large${number}=${"x".repeat(3000)}; path=/shop/browser.jsp`;
const socket = new WebSocket(`${location.origin.replace("http", "ws")}/shop/socket/browser.jsp`);
socket.onmessage = event => note("socket", event.data);
socket.onerror = () => note("socket", "refused");
ask("page", "browser.jsp?ask");
ask("slash", "a%2Fb.jsp?ask");
</script>
<%-- The browser prints the page when this has ended. --%>
<img src="count?ms=5000">
