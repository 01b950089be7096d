# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many spellings by which root would run a user's file, and many in which that file is only data."""

from __future__ import annotations

import itertools
import shlex
import subprocess
from pathlib import Path

import pytest
from module_utils.host.unit_commands import describe_unsafe_commands
from module_utils.systems.keepalived.config.parser import parse_config
from module_utils.systems.keepalived.read.scripts import check_scripts
from module_utils.trust.commands import describe_unsafe_command
from module_utils.trust.launchers import INTERPRETERS

pytestmark = pytest.mark.needs_root

#: A user owns APP, and root owns SAFE.
SETUP = """umask 022; mkdir app safe; cd safe
echo '#!/bin/sh' | tee APP/x plain node1-check.sh >/dev/null
ln -s /usr/bin/python3 APP/python; ln -s /bin/sh my-shell; ln -s APP/x link; ln -s /usr/bin/setarch x86_64
echo '#!APP/python' >venv; echo '#! SAFE/venv' >nested; echo '#!/bin/sh APP/x' >argument
echo '#!/usr/bin/env -S nice APP/python -u' >split; echo '#!SAFE/loop' >loop
echo '#!/usr/bin/perl -CS -IAPP' >perl-library; echo '#!/usr/bin/env perl' >perl-plain
chmod +x * APP/x; chown 65534 APP"""
WRAPPERS = [
    "",
    *"""/usr/bin/env | env -i - A=b | env -uA -- | timeout 5 | timeout -s KILL -k1 5s | timeout --sig KILL -- 5
    | nice -n -5 | ionice -c3 -n 7 | chrt -f 1 | taskset -c 0 | nohup | setsid -fw | stdbuf -oL -e 0 | busybox env
    | flock -w 3 APP/lock | sudo -n A=b | sudo -u #0 | runuser -u root -- | setpriv --reuid=0 | time -o APP/x
    | xargs -n 1 | ip netns exec a | systemd-run -u a --wait | /lib64/ld-linux-x86-64.so.2 | chroot / | unshare -n
    | sh -c 'exec "$@"' sh | SAFE/steadfast-check a.service | nice -5
    | setarch -R | setarch x86_64 -R | ip -n a net e a | ip -all netns exec | ip vrf exec a | xargs -iE""".split("|"),
]
UNSAFE = r"""APP/x
APP/missing
SAFE/../app/x
SAFE/link
SAFE/venv
SAFE/nested
SAFE/argument
SAFE/split
SAFE/my-shell APP/x
/bin/sh APP/x
/bin/bash -euo pipefail +x -- APP/x
/bin/bash --norc -O extglob APP/x
/bin/bash --rcfile APP/x -i
/bin/sh -c APP/x
/bin/sh -ec 'true && A=1 exec 2>&1 "APP/x" | cat'
/bin/sh -c 'if [ "$(APP/x)" ]; then :; fi'
/bin/sh -c '. APP/x'
/bin/sh -c 'cd APP; ./x'
/bin/sh -c '"$0"' APP/x
/bin/sh -c 'export PATH=APP:$PATH; x'
/bin/sh -c 'eval "sh APP/x"'
/usr/bin/python3.11 -u -W ignore -Xdev APP/x
/usr/bin/python3 APP
/usr/bin/perl -w -Mstrict APP/x
/usr/bin/perl -IAPP SAFE/plain
/usr/bin/gawk -F : -f APP/x
/usr/bin/java -Xmx1g -Dpath=1 -jar APP/x
/usr/bin/java -cp SAFE:APP/x Main
/usr/bin/node --title a APP/x
env -S 'sh APP/x'
env -C APP sh x
env -C APP python3 -m x
env PATH=APP x
env LD_PRELOAD=APP/x /bin/true
env PYTHONPATH=APP SAFE/plain
flock SAFE/lock -c APP/x
/bin/sh -c ~root/..APP/x
/bin/bash -c '[[ $(APP/x) ]]'
linux64 APP/x
runuser -u nobody -- sh -c 'true; timeout 2 sudo -n APP/x'
systemd-run -p User=nobody -p ExecStartPre=+APP/x /bin/true
/bin/sh -c 'PATH=/bin:~root/..APP x'
start-stop-daemon --start --exec /bin/sh -- APP/x
runuser -u nobody -- sudo -n APP/x
systemd-run -p WorkingDirectory=APP sh x
su -c APP/x
su - root -c APP/x
su root APP/x
bash -oe pipefail APP/x
bash -eou pipefail APP/x
bash -oc pipefail APP/x
sh -c 'bash -o "$A" APP/x'
zsh -onoclobber APP/x
sh -n +n APP/x
perl -CE APP/x
perl -i.save APP/x
perl -Mlib=SAFE,APP -MEv SAFE/plain
perl '-Mlib qw(APP)' SAFE/plain
perl SAFE/perl-library
perl SAFE/venv
SAFE/perl-library
ruby -i.save APP/x
sed -i.save -f APP/x
env 'PERL5OPT=-IAPP -MEv' perl SAFE/plain
env RUBYOPT=-rAPP/x SAFE/plain
env 'NODE_OPTIONS=--require APP/x' SAFE/plain
env PYTHONPYCACHEPREFIX=APP SAFE/plain
script -qc APP/x /dev/null
script /dev/null --command APP/x
awk -W exec APP/x
bash -c 'exec -a name APP/x'
bash -c 'command -p APP/x'
bash -c 'pushd APP; ./x'
sh -c "trap 'APP/x' EXIT"
sh -c 'case a in b) true;; a) APP/x;; esac'
sh -c '(case a in a) true;; esac && APP/x)'
sh -c 'case $(APP/x) in a) true;; esac'
python3 -m cProfile -o SAFE/out APP/x
python3 -m pdb -c c APP/x
env -C APP python3 -m x -I
sh -c "test -z \"$(APP/x 'a')\""
sh -c 'test -z "$(APP/x "a b")"'
sh -c 'test -z "$(echo $(APP/x) a)"'
sh -c 'test -z "a `APP/x`"'
bash -c '[[ -n `APP/x` ]]'
sh -c 'cd APP; (cd /usr); ./x'
sh -c 'cd APP; a=$(cd /usr); b="$(cd /usr)"; ./x'
bash -c 'cd APP; pushd /usr; popd; ./x'
bash -c 'builtin source APP/x'
bash -c 'function f { APP/x; }; f'
bash -c 'coproc APP/x'
sudo A=1 -u root APP/x
sudo -R / APP/x
sg root 'sh APP/x'
env A/B=1 APP/x
systemd-run -p User=nobody --uid root APP/x
systemd-run -p 'Environment=A=1 BASH_ENV=APP/x' bash -c true
SAFE/x86_64 APP/x
unshare -R / APP/x
systemd-run -M .host APP/x
sh -c 'cd APP; cd /usr; cd -; ./x'
sh -c 'cd APP || cd /usr; ./x'""".splitlines()
SAFE = r"""SAFE/plain APP/x
SAFE/node1-check.sh APP/x
/usr/bin/test -x APP/x
/bin/sh SAFE/plain -c APP/x
/bin/sh SAFE/venv
/bin/sh -c 'grep ";APP/x" APP/x >APP/log; <APP/x cat # ; APP/x'
/bin/sh -c 'cat "$0"' APP/x
/usr/bin/python3 SAFE/plain APP/x
/usr/bin/python3 -m json.tool APP/x
/usr/bin/perl -ne print APP/x
/usr/bin/awk /tmp/ APP/x
/usr/bin/java -jar SAFE/plain APP/x
env CONFIG=APP/x SAFE/plain
/bin/bash -c '[[ -f APP/x && APP/x -nt /bin/sh ]]'
systemd-run -p User=nobody APP/x
sudo -u nobody APP/x
sudo -u nobody sh -c 'APP/x; sudo true'
start-stop-daemon --status --exec APP/x
runuser -u nobody -- sh APP/x
su - nobody -c APP/x
setpriv --reuid=65534 APP/x
sh -n APP/x
sh -c 'case APP/x in APP/a|APP/b) true;; (APP/c | APP/d) false;; esac'
sh -c 'command -v APP/x; trap - EXIT'
perl -CE SAFE/perl-plain APP/x
SAFE/perl-plain APP/x
awk -W interactive 1 APP/x
script -qc true APP/x
SAFE/script start APP/x
sh -c "echo '$(APP/x)' '`APP/x`'"
sh -c '(cd APP; cat x); ./usr/bin/true'
sudo A=1 -u nobody APP/x
python3 -m cProfile -o APP/x SAFE/plain APP/x""".splitlines()


@pytest.fixture(scope="module")
def tree(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("tree")
    subprocess.run(["sh", "-ec", fill(SETUP, directory)], cwd=directory, check=True, timeout=60)
    return directory


def fill(text: str, tree: Path) -> str:
    return text.replace("APP", f"{tree}/app").replace("SAFE", f"{tree}/safe")


def ask(command: str, tree: Path) -> str:
    return describe_unsafe_command(shlex.split(fill(command, tree)))


@pytest.mark.parametrize("command", UNSAFE)
def test_the_code_of_a_user_is_found_behind_each_wrapper(tree: Path, command: str) -> None:
    assert [wrapper for wrapper in WRAPPERS if not ask(f"{wrapper} {command}", tree).endswith("/app")] == []


@pytest.mark.parametrize("command", SAFE)
def test_data_and_the_commands_of_other_users_stay_allowed(tree: Path, command: str) -> None:
    assert [wrapper for wrapper in WRAPPERS if ask(f"{wrapper} {command}", tree)] == []


def test_no_pair_of_wrappers_hides_a_script(tree: Path) -> None:
    assert [pair for pair in itertools.product(WRAPPERS, repeat=2) if not ask(f"{' '.join(pair)} APP/x", tree)] == []


def test_each_interpreter_shows_its_script(tree: Path) -> None:
    assert [name for name in INTERPRETERS if not ask(f"{name} -f APP/x", tree)] == []


def test_python_would_import_from_a_shared_directory(tmp_path: Path) -> None:
    tmp_path.chmod(0o1777)
    (tmp_path / "script").touch(0o644)
    assert describe_unsafe_command(["python3", f"{tmp_path}/script"])
    assert not describe_unsafe_command(["python3", "-I", f"{tmp_path}/script"])


def test_a_refusal_names_the_script_and_no_other_argument(tree: Path) -> None:
    assert ask("/bin/sh APP/x secret", tree) == fill("another user than root can change APP/x through APP", tree)
    assert "secret" not in ask("env -C APP node --token secret x", tree)


def test_what_cannot_be_followed_is_not_run(tree: Path) -> None:
    assert "cannot be checked" in ask("SAFE/loop", tree)


@pytest.mark.parametrize(
    ("unit", "is_safe"),
    [
        ("ExecStop=-/bin/sh \\\n APP/x", False),
        ("WorkingDirectory=APP\nExecStart=@/bin/sh name x", False),
        ("User=nobody\nExecStartPre=+APP/x", False),
        ("User=nobody\nPermissionsStartOnly=true\nExecStartPre=APP/x", False),
        ("EnvironmentFile=-APP/env\nExecStart=/bin/true", False),
        ('Environment="PYTHONPATH=APP"\nExecStart=/bin/true', False),
        ("Environment=A=APP/x\nExecStart=/bin/sh ${A}", False),
        ("ExecStart=/bin/sh SAFE/../\\141\\u0070p/x", False),
        ("ExecSearchPath=APP:/usr/bin\nExecStart=x", False),
        ("ExecStart=/bin/true ; APP/x", False),
        ("ExecStart=/bin/sh SAFE/../\\x61pp/x", False),
        ("ExecStart=/bin/sh %E/..APP/x", False),
        ("Environment=DATA=APP/x\nExecStart=SAFE/plain $DATA", True),
        ("User=nobody\nEnvironmentFile=APP/env\nExecStart=APP/x", True),
        ("ExecStart=APP/x\nExecStart=\nExecStart=SAFE/plain APP/x", True),
    ],
)
def test_the_commands_of_a_unit(tree: Path, unit: str, is_safe: bool) -> None:
    assert (not describe_unsafe_commands(fill(unit, tree))) == is_safe


@pytest.mark.parametrize(
    "block",
    [
        "vrrp_script a {\nscript \"/bin/sh 'APP/x'\"\nuser root\n}",
        'vrrp_script a {\nscript "SAFE/steadfast-check a /bin/sh APP/x"\nuser root\n}',
        'vrrp_script a {\nscript "SAFE/steadfast-run cloud id=a user=root -- /bin/true + SAFE/venv"\n}',
        'vrrp_script a {\nscript "/usr/bin/sudo -n APP/x"\nuser nobody\n}',
        'vrrp_instance a {\nnotify_master "/bin/sh APP/x" root\n}',
        'vrrp_instance a {\nnotify_stop "/bin/sh SAFE/../\\141\\x70p/x" root\n}',
        'vrrp_instance a {\nnotify "SAFE/steadfast-run notify id=a user=root -- /bin/sh SAFE/../\\141pp/x"\n}',
        'vrrp_instance a {\nnotify_stop "/bin/sh -c \\"APP/x\\"" root\n}',
        "vrrp_instance a {\nnotify_stop '/bin/sh APP/x' root\n}",
        'global_defs {\nscript_user nobody\nstartup_script "/bin/sh APP/x"\n}',
        'virtual_server 192.0.2.1 80 {\nMISC_CHECK {\nmisc_path "/bin/sh APP/x"\nuser root\n}\n}',
    ],
)
def test_each_kind_of_script_in_keepalived_conf(tree: Path, block: str) -> None:
    findings = check_scripts(lambda _command: (0, "", ""), parse_config(fill(block, tree), "keepalived.conf"))
    assert [finding.subject for finding in findings if finding.rule == "root-command-unsafe"] == [f"{tree}/app"]
