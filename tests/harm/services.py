# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scripts that the cases of several systems run on the nodes."""

from __future__ import annotations

_DIRECTORY = "/etc/systemd/system/nginx.service.d"
#: nginx counts as started, and listens only after 12 s, as a Java application does.
SLOW_DOWN_NGINX = f"""
mkdir -p {_DIRECTORY}
cat > {_DIRECTORY}/slow.conf <<'END'
[Service]
Type=simple
PIDFile=
ExecStart=
ExecStart=/bin/sh -c "sleep 12; exec nginx -g 'daemon off;'"
END
systemctl daemon-reload
"""
RESTORE_NGINX = f"rm {_DIRECTORY}/slow.conf; systemctl daemon-reload"
