# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first example with Prometheus, set up as docs/systems/monitoring.md says."""

from __future__ import annotations

import base64
import json
import os
import re
import time
import urllib.parse
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import yaml
from steadfast_examples import ROOT, Example
from steadfast_matrix.cluster import add_small_disks
from steadfast_matrix.load import find_vip

PAGE = ROOT / "docs" / "systems" / "monitoring.md"
#: With this, timer, scrapes and the wait of the alerts are six times as fast. It then proves no time.
IS_QUICK = bool(os.environ.get("QUICK"))
#: seconds within which an alert has to fire, or to end
LIMIT_S = 100 if IS_QUICK else 300
_QUICK_TIMER = "/etc/systemd/system/steadfast-health.timer.d/quick.conf"
_GET = (
    "import sys, urllib.request; print(urllib.request.urlopen('http://localhost:9090' + sys.argv[1]).read().decode())"
)


def read_page_blocks() -> list[Any]:
    """Return the variables and the settings of Prometheus that the page has."""
    return [yaml.safe_load(block) for block in re.findall(r"(?s)```yaml\n(.*?)```", PAGE.read_text(encoding="utf-8"))]


def wait_for(read: Callable[[], object], what: str, limit_s: float = LIMIT_S) -> float:
    """Return the seconds until ``read`` returned something true. Raises TimeoutError."""
    started = time.monotonic()
    while not read():
        if time.monotonic() - started > limit_s:
            raise TimeoutError(f"waited {limit_s} s for {what}")
        time.sleep(2)
    return time.monotonic() - started


class MonitoredExample(Example):
    """The nodes have node_exporter, and the client has Prometheus."""

    def build(self) -> None:
        self.boot()
        add_small_disks(self)
        self.check_playbook(str(Path(__file__).with_name("prepare.yml")), by_lab=True)
        self.provision()

    def start_prometheus(self) -> None:
        """A lab that was kept may have had the other speed."""
        settings = read_page_blocks()[1]
        targets = [f"{self.find_address(node)}:9100" for node in self.nodes]
        settings["scrape_configs"][0]["static_configs"] = [{"targets": targets}]
        rules = (self.collection / "examples" / "prometheus" / "steadfast-alerts.yml").read_text(encoding="utf-8")
        if IS_QUICK:
            settings["global"] = dict.fromkeys(settings["global"], "3s")
            rules = rules.replace("for: 2m", "for: 20s")
        self._set_timers("[Timer]\nOnUnitActiveSec=10s\n" if IS_QUICK else "")
        self.write_file("client", "/etc/prometheus/steadfast-alerts.yml", rules)
        self.write_file("client", "/etc/prometheus/prometheus.yml", json.dumps(settings))
        self.run("client", "systemctl restart prometheus")
        wait_for(lambda: self.lab.execute("client", "python3", "-c", _GET, "/-/ready")[0] == 0, "Prometheus")

    def stop_prometheus(self) -> None:
        """The fast timers would only slow the other tests down."""
        self.run("client", "systemctl stop prometheus")
        self._set_timers("")

    def _set_timers(self, drop_in: str) -> None:
        for node in self.nodes:
            self.write_file(node, _QUICK_TIMER, drop_in)
            self.run(node, "systemctl daemon-reload && systemctl restart steadfast-health.timer")

    def keep_variables(self, variables: Mapping[str, object]) -> None:
        """Give them to all later runs."""
        path = self.directory / "variables.yml"
        path.write_text(json.dumps({**yaml.safe_load(path.read_text(encoding="utf-8")), **variables}), encoding="utf-8")

    def run(self, node: str, script: str) -> str:
        """Return the output of a shell script. Raises RuntimeError if it fails."""
        code, output = self.lab.execute(node, "sh", "-c", f"exec 2>&1; {script}", timeout=180)
        if code:
            raise RuntimeError(f"{node}: {script} ended with {code}: {output}")
        return output

    def write_file(self, node: str, path: str, text: str) -> None:
        content = base64.b64encode(text.encode()).decode()
        self.run(node, f"mkdir -p {os.path.dirname(path)} && echo {content} | base64 -d > {path}")

    def ask_prometheus(self, endpoint: str, **parameters: object) -> Any:
        path = f"/api/v1/{endpoint}?{urllib.parse.urlencode(parameters)}"
        return json.loads(self.lab.execute("client", "python3", "-c", _GET, path)[1])["data"]

    def query(self, expression: str) -> list[Any]:
        return list(self.ask_prometheus("query", query=expression)["result"])

    def list_alerts(self, *states: str) -> list[Any]:
        return [alert for alert in self.ask_prometheus("alerts")["alerts"] if alert["state"] in states]

    def is_calm(self) -> bool:
        """Return whether each cluster would survive a loss, no run is seen, and no alert fires or is about to."""
        surviving = self.query("steadfast:cluster_survives == 1 unless steadfast:cluster_changing")
        return len(surviving) == len(self.systems) and not self.list_alerts("pending", "firing")

    def wait_until_calm(self) -> float:
        """Return the seconds that it took. Raises TimeoutError with what the nodes say."""
        try:
            return wait_for(self.is_calm, "the end of all alerts")
        except TimeoutError as error:
            alerts = [alert["annotations"]["summary"] for alert in self.list_alerts("pending", "firing")]
            raise TimeoutError(f"{error}: {alerts}\n{self.describe_nodes()}") from None

    def ask_nodes(self, *options: str) -> dict[str, tuple[int, str]]:
        """Return exit code and output of the command on each node that has power."""
        nodes = [node for node in self.nodes if self.lab.power_state(node) == "on"]
        with ThreadPoolExecutor(len(nodes)) as pool:
            answers = pool.map(lambda node: self.lab.execute(node, "steadfast-health", *options), nodes)
            return dict(zip(nodes, answers))

    def is_green(self) -> bool:
        """Return whether the command is ok, or only warns, on each node that has power."""
        return all(code < 2 for code, _text in self.ask_nodes().values())

    def verify(self) -> str:
        """Return the error of verify, or ''. It does not wait for a node to recover. Raises RuntimeError."""
        for system in self.systems:
            code, output = self.run_playbook(f"steadfast.ha.{system}_verify", "-e", "cluster_wait=1")
            if code:
                reason = re.search(r"(?s)=== Stopped =+\n(.*?)\nfatal: ", output)
                if not reason:
                    raise RuntimeError(f"verify has failed without a verdict:\n{output[-3000:]}")
                return reason[1]
        return ""

    def describe_nodes(self) -> str:
        return "\n".join(output for _code, output in self.ask_nodes().values())

    def sort_by_vip(self, nodes: list[str]) -> list[str]:
        """Return the nodes, with the one that has the VIP at the end."""
        return sorted(nodes, key=lambda node: f" {find_vip(self)}/" in self.run(node, "ip address"))
