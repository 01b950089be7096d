# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the first example of a page of the documentation in the lab, from the text of that page.

Only addresses, fence devices, sources of packages and applications, and limits of the lab are replaced. No timer is.
Ansible runs with its default settings, in the network of the lab's client: so the controller reaches the service.
The lab connects as root, and saves Ansible from compiling the same code again and again. For a run without that help,
see ``steadfast_user.py``.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.stand_ins import STAND_INS

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
ARTEFACT = ROOT / "build" / "collections" / "ansible_collections" / "steadfast" / "ha"
_WEB = ("web1", "web2")
#: example -> the page that has it, its system, and its groups
EXAMPLES: Mapping[str, tuple[str, str, Mapping[str, tuple[str, ...]]]] = {
    "readme": ("README.md", "heartbeat", {"heartbeat": _WEB}),
    "heartbeat": ("docs/systems/heartbeat.md", "heartbeat", {"heartbeat": _WEB}),
    "keepalived": ("docs/systems/keepalived.md", "keepalived", {"keepalived": _WEB}),
    "pacemaker": ("docs/systems/pacemaker.md", "pacemaker", {"pacemaker": (*_WEB, "web3")}),
    "redis_cluster": ("docs/systems/redis_cluster.md", "redis_cluster", {"redis_cluster": ("db1", "db2", "db3")}),
    "elasticsearch": ("docs/systems/elasticsearch.md", "elasticsearch", {"elasticsearch": ("es1", "es2", "es3")}),
    "tomcat": ("docs/systems/tomcat.md", "tomcat", {"tomcat": ("app1", "app2", "app3"), "mod_jk": ("lb1", "lb2")}),
}
#: The same for the worked examples with other people's software. Their tests in ``tests/workloads`` install it.
WORKLOADS: Mapping[str, tuple[str, str, Mapping[str, tuple[str, ...]]]] = {
    # Elasticsearch decides which machines it needs.
    "web_stack": (
        "docs/examples/web-stack.md",
        "elasticsearch",
        {"mod_jk": ("lb1", "lb2"), "tomcat": ("app1", "app2"), "elasticsearch": ("data1", "data2", "data3")},
    ),
    "haproxy": ("docs/examples/haproxy.md", "keepalived", {"keepalived": ("lb1", "lb2"), "web": _WEB}),
    "postgresql": ("docs/examples/postgresql.md", "pacemaker", {"pacemaker": ("db1", "db2")}),
    "mariadb": ("docs/examples/mariadb.md", "pacemaker", {"pacemaker": ("db1", "db2")}),
    "large_redis": (
        "docs/examples/large-redis.md",
        "redis_cluster",
        {"redis_cluster": ("db1", "db2", "db3"), "spare": ("db4",)},
    ),
    "java_apps": (
        "docs/examples/java-applications.md",
        "tomcat",
        {"tomcat": ("app1", "app2"), "mod_jk": ("lb1", "lb2")},
    ),
}
ELASTICSEARCH_SECRETS = "/etc/steadfast-elasticsearch/secrets.json"
_PAGES = {**EXAMPLES, **WORKLOADS}


@dataclass(frozen=True)
class Example:
    """One example in a lab of its own."""

    name: str
    #: the directory in ``build``, and a part of the lab's name
    purpose: str = "example"
    #: Variables beside those of the page. The lab's addresses can be used as in any inventory of the lab.
    variables: Mapping[str, object] = field(default_factory=dict)
    #: of the machines. Empty for the Debian release that the system needs.
    release: str = ""

    @property
    def system(self) -> str:
        """The system, and the name of its playbook."""
        return _PAGES[self.name][1]

    @property
    def systems(self) -> list[str]:
        """All systems of the example, in the order in which its page builds them."""
        return [self.system, "keepalived"] if self.system == "tomcat" else [self.system]

    @property
    def directory(self) -> Path:
        """The operator's directory: inventory, logs and reports."""
        return ROOT / "build" / self.purpose / self.name

    @property
    def lab(self) -> Lab:
        """The lab. Raises LabError unless it is up."""
        return Lab.open(self.lab_name)

    @property
    def lab_name(self) -> str:
        """What ``lab --lab`` takes."""
        return f"{self.purpose}-{self.name.replace('_', '-')}"

    @property
    def collection(self) -> Path:
        """The operator's own copy of the artefact."""
        return self.directory / "collections" / "ansible_collections" / "steadfast" / "ha"

    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        """Group -> its machines."""
        return _PAGES[self.name][2]

    @property
    def nodes(self) -> list[str]:
        """All machines but the client."""
        return [host for hosts in self.groups.values() for host in hosts]

    @property
    def inventories(self) -> list[str]:
        """What the operator gives with ``--inventory``."""
        return ["inventory.yml", "lab-inventory.yml"]

    @property
    def uses_ssh(self) -> bool:
        """Whether the operator reaches the nodes by SSH, as the user ``admin`` with sudo."""
        return self.name == "readme" or self.release in STAND_INS

    def build(self) -> None:
        """Boot the machines, and run the playbooks of the page. Raises RuntimeError."""
        self.boot()
        self.provision()

    def provision(self) -> str:
        """Run the playbooks of the page, and return their output. Raises RuntimeError."""
        return "\n".join(self.check_playbook(f"steadfast.ha.{system}") for system in self.systems)

    def boot(self) -> None:
        """Boot new machines, and give them what an operator has before the first run. Raises RuntimeError."""
        self.remove()
        shutil.rmtree(self.directory, ignore_errors=True)
        shutil.copytree(ARTEFACT, self.collection)
        nodes = {host: {"groups": [group]} for group, hosts in self.groups.items() for host in hosts}
        topology = {
            "lab": self.lab_name,
            # Debian 12 has no Java for Elasticsearch 9.
            "release": self.release or ("trixie" if self.system == "elasticsearch" else "bookworm"),
            "shared": "/srv/shared",
            "nodes": {**nodes, "client": {"groups": ["lab_clients"]}},
        }
        (self.directory / "lab.yml").write_text(yaml.safe_dump(topology, sort_keys=False), encoding="utf-8")
        # With this Python, the machines get its package ``ansible``, and keep that loaded.
        subprocess.run(
            [sys.executable, HERE / "lab", "up", self.directory / "lab.yml"], check=True, capture_output=True
        )
        self.write_inventory()
        if self.uses_ssh:
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.directory / "key"], check=True)
        if self.system == "elasticsearch":
            (self.directory / "elasticsearch.json").write_bytes(
                subprocess.check_output([HERE / "lab", "archive", self.system])
            )
        variables = {
            "example": self.name,
            "example_dir": str(self.directory),
            "example_uses_ssh": self.uses_ssh,
            "ansible_pipelining": True,
        }
        self.check_playbook(str(HERE / "examples" / "prepare.yml"), "-e", json.dumps(variables), by_lab=True)

    def remove(self) -> None:
        """Remove the lab, if there is one."""
        subprocess.run([HERE / "lab", "down", "--lab", self.lab_name], check=False, capture_output=True)

    def list_options(self) -> list[str]:
        """Return the options for each run of the operator."""
        replacements = HERE / "examples" / f"{self.system}.yml"
        arguments = ["-e", f"@{replacements}"] if replacements.exists() else []
        if self.variables:
            arguments += ["-e", "@variables.yml"]
        return arguments

    def start_playbook(self, *arguments: str, by_lab: bool = False) -> subprocess.Popen[str]:
        """Start ansible-playbook as the operator would; or ``by_lab``, from outside and with all machines."""
        inventories = [str(self._lab_inventory)] if by_lab else self.inventories
        network = [] if by_lab else ["nsenter", "--net", f"--target={self.lab.state.nodes['client'].pid}"]
        options = ["-e", "ansible_connection=steadfast_lab ansible_user=root"] if by_lab else self.list_options()
        program = Path(sys.executable).with_name("ansible-playbook")
        return subprocess.Popen(
            # A shell lets its background jobs ignore Ctrl-C.
            [
                *("env", "--default-signal=INT"),
                *network,
                *self._list_wrappers(by_lab),
                str(program),
                *(f"--inventory={path}" for path in inventories),
                *arguments,
                *options,
            ],
            cwd=self.directory,
            env={name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def _list_wrappers(self, by_lab: bool) -> list[str]:
        """Return the commands that come before ansible-playbook, and set its environment."""
        return [
            # The controller shares its processors with the machines, and must not delay them.
            *("nice", "-n", "15"),
            "env",
            f"ANSIBLE_COLLECTIONS_PATH={self.directory / 'collections'}",
            f"ANSIBLE_CALLBACK_PLUGINS={HERE / 'callback'}",
            f"ANSIBLE_CONNECTION_PLUGINS={HERE / 'connection'}",
            f"ANSIBLE_SSH_CONTROL_PATH_DIR=/tmp/steadfast-ssh-{os.getpid()}",
            f"PYTHONPATH={HERE}:{ROOT}:{HERE / 'inside'}",
            f"LAB_BYTECODE={ROOT / 'build' / 'bytecode'}",
        ]

    def run_playbook(self, *arguments: str, by_lab: bool = False) -> tuple[int, str]:
        """Return the exit code and the output, which is also added to the file ``log``."""
        process = self.start_playbook(*arguments, by_lab=by_lab)
        output = process.communicate()[0]
        with (self.directory / "log").open("a", encoding="utf-8") as log:
            log.write(f"$ ansible-playbook {' '.join(arguments)}\n{output}\n")
        return process.returncode, output

    def check_playbook(self, *arguments: str, by_lab: bool = False) -> str:
        """Return the output. Raises RuntimeError if the run fails."""
        code, output = self.run_playbook(*arguments, by_lab=by_lab)
        if code:
            raise RuntimeError(f"ansible-playbook {arguments[0]} ended with {code}:\n{output[-6000:]}")
        return output

    @property
    def _lab_inventory(self) -> Path:
        return ROOT / "build" / "lab" / self.lab_name / "inventory.yml"

    def read_inventory(self) -> str:
        """Return the inventory, or the variables of its group, as the user has written them."""
        return read_example(self.name)

    def _read_lab_inventory(self) -> Any:
        return yaml.safe_load(self._lab_inventory.read_text(encoding="utf-8"))["all"]

    def find_address(self, node: str) -> str:
        """Return the address at which clients reach a machine."""
        return str(self._read_lab_inventory()["hosts"][node]["lab_addresses"]["service"])

    def replace_addresses(self, text: str) -> str:
        """Return the text of a page with the addresses of the lab."""
        return _replace_addresses(text, self._read_lab_inventory())

    def write_inventory(self) -> None:
        """Write the operator's files from the page."""
        example = yaml.safe_load(self.replace_addresses(self.read_inventory()))
        if "all" not in example:
            hosts = dict.fromkeys(_PAGES[self.name][2][self.system])
            example = {"all": {"children": {self.system: {"hosts": hosts, "vars": example}}}}
        (self.directory / "variables.yml").write_text(yaml.safe_dump(dict(self.variables)), encoding="utf-8")
        (self.directory / "inventory.yml").write_text(yaml.safe_dump(example, sort_keys=False), encoding="utf-8")
        self._write_connections(self._read_lab_inventory())

    def _write_connections(self, lab: Any) -> None:
        """Write the inventory that says how the machines are reached."""
        variables: dict[str, object] = {"example_dir": str(self.directory)}
        hosts = {}
        # The README has all that it needs, also the addresses of its machines.
        if self.name != "readme":
            variables.update(lab["vars"], ansible_pipelining=True)
            for name in self.nodes:
                addresses = lab["hosts"][name]["lab_addresses"]
                target = addresses["service"] if self.uses_ssh else lab["hosts"][name]["ansible_host"]
                hosts[name] = {"ansible_host": target, "lab_addresses": addresses}
        if self.uses_ssh:
            variables.pop("ansible_connection", None)
            variables.pop("ansible_python_interpreter", None)
            variables.update(
                ansible_user="admin",
                ansible_ssh_private_key_file=str(self.directory / "key"),
                ansible_ssh_common_args="-q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null",
            )
        else:
            # The lab connects as root.
            variables.update(ansible_connection="steadfast_lab", ansible_become=False)
        text = json.dumps({"all": {"hosts": hosts, "vars": variables}})
        (self.directory / "lab-inventory.yml").write_text(text, encoding="utf-8")


def read_example(name: str, checkout: Path = ROOT) -> str:
    """Return the first YAML block of the page of an example."""
    return read_first_block(checkout / _PAGES[name][0])


def read_first_block(page: Path) -> str:
    """Return the first YAML block of a Markdown file."""
    return str(re.findall(r"(?s)```yaml\n(.*?)```", page.read_text(encoding="utf-8"))[0])


def read_elasticsearch_password(example: Example, node: str = "") -> str:
    """Return the password of the user elastic, which the nodes have generated. Asks ``node``, or the first one."""
    return str(json.loads(example.lab.execute(node or example.nodes[0], "cat", ELASTICSEARCH_SECRETS)[1])["password"])


def format_elasticsearch_request(path: str, body: str = "", method: str | None = None) -> str:
    """Return a shell command by which a node of the example asks its Elasticsearch, and prints the answer."""
    script = (
        "import base64, json, ssl, urllib.request as web\n"
        f"login = 'elastic:' + json.load(open({ELASTICSEARCH_SECRETS!r}))['password']\n"
        "login = base64.b64encode(login.encode())\n"
        "headers = {'Authorization': b'Basic ' + login, 'Content-Type': 'application/json'}\n"
        f"request = web.Request('https://localhost:9200/{path}', {body.encode() or None!r}, headers, "
        f"method={method!r})\n"
        "print(web.urlopen(request, context=ssl._create_unverified_context()).read())"
    )
    return shlex.join(["python3", "-c", script])


def _replace_addresses(text: str, lab: Any) -> str:
    service = lab["vars"]["lab_networks"]["service"]
    node_addresses = [host["lab_addresses"]["service"] for host in lab["hosts"].values()]
    addresses = {
        "192.0.2.0/24": service["ipv4"],
        "192.0.2.10": service["vips"][0],
        "192.0.2.11": node_addresses[0],
        "192.0.2.12": node_addresses[1],
        # After the addresses that begin like it.
        "192.0.2.1": service["router"],
        "2001:db8::10": service["vips6"][0],
    }
    return re.sub("|".join(map(re.escape, addresses)), lambda match: addresses[match[0]], text)
