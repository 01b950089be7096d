# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The escapes of environment files, Java's options and redis.conf, judged by the programs that read them."""

from __future__ import annotations

import ctypes
import itertools
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
import redis_world
from file_readers import read_file
from first_examples import make_facts, make_run
from keepalived_group import Group
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.render.templates import mask_diff
from module_utils.systems.pacemaker.config.daemons import parse_environment
from module_utils.systems.redis_cluster.config.parser import split_words
from pipeline_run import ROOT, collect_configs
from tomcat_cluster import get_instance, get_workers, render_cluster

JDBC = "-Durl=jdbc:mysql://db/shop?ssl=true&user=a;b"
#: what the user types -> what Java gets
OPTIONS = {
    "-Dpw=Tr0ub$dor": ["-Dpw=Tr0ub$dor"],
    JDBC: [JDBC],
    "-Dhosts=*.a|localhost -Dx=<a>(b)#c`d -Dy={a,b}~": ["-Dhosts=*.a|localhost", "-Dx=<a>(b)#c`d", "-Dy={a,b}~"],
    r"-Dre=\d+\.x$ -Dlog=${catalina.base}/%p $$": [r"-Dre=\d+\.x$", "-Dlog=${catalina.base}/%p", "$$"],
    '-Da=\'b $c\' "-Dd=e $f \\"g\\"" -Dh=i\\ \\$j': ["-Da=b $c", '-Dd=e $f "g"', "-Dh=i $j"],
    "'-Da=it'\"'\"'s $(id)'": ["-Da=it's $(id)"],
    "-Da=$OWN -Db=\"${OWN} b\" -Dc='$OWN'": ["-Da=mine", "-Db=mine b", "-Dc=$OWN"],
}
VALUES = ["Tr0ub$dor", 'a "b" \\c\\', "it's `a` $b", " a ", "a #b;c", "grün%h", "--a --b", ""]


def render_environment(**variables: Any) -> str:
    return str(get_instance(render_cluster(**variables))["environment"]["text"])


def read_with_systemd(path: Path) -> dict[str, str]:
    """Return the variables by the function that systemd calls for EnvironmentFile=."""
    library = ctypes.CDLL(str(next(Path("/usr/lib").glob("*/systemd/libsystemd-shared-*.so"))))
    entries = ctypes.POINTER(ctypes.c_char_p)()
    assert library.load_env_file(None, bytes(path), ctypes.byref(entries)) >= 0
    assignments = itertools.takewhile(bool, (entries[index] for index in itertools.count()))
    return dict(assignment.decode().split("=", 1) for assignment in assignments)


@pytest.mark.programs
@pytest.mark.parametrize("shell", [["dash"], ["bash", "--posix"]], ids=["Debian", "EL"])
@pytest.mark.parametrize("name", ["CATALINA_OPTS", "JAVA_OPTS"])
def test_java_gets_its_options_through_systemd_and_catalina_sh(
    project: Path, tmp_path: Path, shell: list[str], name: str
) -> None:
    subprocess.run([project / "collection/tools/unpack-programs", "catalina", "tomcat10-common"], check=True)
    home = project / "build/catalina/usr/share/tomcat10"
    typed = " ".join(["-Dbegin", *OPTIONS, "-Dbase=$CATALINA_BASE/logs", "-Dend"])
    variables = {"java_options": typed} if name == "CATALINA_OPTS" else {}
    own = {"OWN": "mine", **({} if variables else {name: typed})}
    (tmp_path / "environment").write_text(render_environment(environment=own, **variables))
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/java").write_text("#!/bin/sh\nprintf '%s\\0' \"$@\"\n")
    (tmp_path / "bin/java").chmod(0o755)
    environment = read_with_systemd(tmp_path / "environment")
    environment.update(CATALINA_HOME=str(home), JRE_HOME=str(tmp_path), PATH=os.environ["PATH"])
    output = subprocess.check_output([*shell, home / "bin/catalina.sh", "run"], env=environment, text=True)
    arguments = output.split("\0")
    expected = [*itertools.chain(*OPTIONS.values()), f"-Dbase={environment['CATALINA_BASE']}/logs"]
    assert arguments[arguments.index("-Dbegin") + 1 : arguments.index("-Dend")] == expected


@pytest.mark.programs
def test_systemd_and_a_shell_read_the_environment_as_typed(tmp_path: Path) -> None:
    typed = {f"PCMK_{number}": value for number, value in enumerate(VALUES)}
    path = tmp_path / "environment"
    path.write_text(render_environment(environment=typed), encoding="utf-8")
    assert typed.items() <= read_with_systemd(path).items()
    config = make_run("pacemaker", make_facts("Debian 12"), pacemaker_environment=typed).render().nodes["web1"].config
    path.write_text(config["environment"]["text"], encoding="utf-8")
    assert read_with_systemd(path) == parse_environment(config["environment"]["text"]) == typed
    assert subprocess.check_output(["sh", "-c", '. "$0"; echo "$PCMK_2"', path], text=True) == f"{VALUES[2]}\n"


def test_a_value_with_its_own_quotes_keeps_its_line() -> None:
    run = make_run("pacemaker", make_facts("Debian 12"), pacemaker_environment={"A": '"a b"', "B": "a,b c", "C": True})
    assert run.render().nodes["web1"].config["environment"]["text"] == 'A="a b"\nB=a,b c\nC=True\n'


@pytest.mark.parametrize(
    "options",
    [
        "-Xms128m  -Xmx512m -Dhawtio.realm=* -Djdk.serialFilter=!a.B",
        "-Xlog:gc*:file=$CATALINA_BASE/logs/gc-%p.log -Da='b $c' -Dd=e\\&f",
    ],
)
def test_options_that_have_worked_keep_their_line(options: str) -> None:
    assert f' {options}"\n'.replace("\\", "\\\\") in render_environment(java_options=options)


def test_a_shell_reads_the_options_as_typed() -> None:
    values = read_file("environment.j2", render_environment(java_options=f"-Dpw=Tr0ub$dor {JDBC}"))
    assert {"-Dpw=Tr0ub$dor", JDBC} <= set(values)


@pytest.mark.parametrize(
    ("options", "character"),
    [
        ("-Dpw=Zq7's", '"\'"'),
        ('-Djson={"Zq7":1}', "'\"'"),
        ("-DZq7=$(hostname)", "'$('"),
        ('-DZq7="`hostname`"', "'`'"),
        ("-DZq7=${HOSTNAME}", "'$'"),
    ],
)
def test_an_option_that_can_mean_two_things_is_refused(options: str, character: str) -> None:
    with pytest.raises(ValidationError) as caught:
        render_cluster(instances=[{"name": "main", "java_options": options}])
    assert f"tomcat_instances[0].java_options: contains {character}" in str(caught.value)
    assert "Zq7" not in str(caught.value)


def test_a_property_in_server_xml_has_the_value_that_java_gets(tmp_path: Path) -> None:
    template = (ROOT / "roles/tomcat/templates/server.xml.j2").read_text(encoding="utf-8")
    (tmp_path / "own.xml.j2").write_text(template.replace("{{ computed.ajp_secret | escape }}", "${ajp.secret}"))
    variables = {"ajp_secret": "Tr0ub$dor", "java_options": "-Dajp.secret=Tr0ub$dor"}
    workers = get_workers(render_cluster(config_template=str(tmp_path / "own.xml.j2"), **variables))
    assert {worker["secret"] for worker in workers.values() if "secret" in worker} == {"Tr0ub$dor"}


def test_a_diff_masks_a_secret_that_was_escaped() -> None:
    secret = "Zq7$dor&{a,b}\\Zq7"
    diff = mask_diff(render_environment(java_options=f"-Dlogin={secret}"), [secret])
    assert "-Dlogin=***" in diff
    assert "Zq7" not in diff


@pytest.mark.parametrize(
    ("directive", "value", "words"),
    [
        ("tls-key-file-pass", "a b", ["a b"]),
        ("tls-key-file-pass", "a\"b'c\\", ["a\"b'c\\"]),
        ("tls-key-file-pass", '"a b"', ["a b"]),
        ("masteruser-x", "it's", ["it's"]),
        ("tls-protocols", "TLSv1.2 TLSv1.3", ["TLSv1.2 TLSv1.3"]),
        ("client-output-buffer-limit", "pubsub 0 0 0", ["pubsub", "0", "0", "0"]),
        ("notify-keyspace-events", "", [""]),
    ],
)
def test_a_directive_of_redis_gets_its_arguments(directive: str, value: str, words: list[str]) -> None:
    text = redis_world.render_node(config={directive: value})["instances"][0]["config"]["text"]
    assert [directive, *words] in [split_words(line) for line in text.splitlines() if line.startswith(directive)]


def test_a_directive_of_redis_with_an_open_quote_is_refused() -> None:
    with pytest.raises(ValidationError, match="redis_cluster_config: loadmodule contains a ' or \""):
        redis_world.render_node(config={"loadmodule": "/a.so it's"})


@pytest.mark.parametrize(
    ("check", "is_refused"),
    [
        (["/bin/curl", "-H", "Host: shop"], True),
        (["/bin/curl", ""], True),
        (["/bin/curl", "it's"], True),
        (["/bin/curl", "-H", "'Host: shop'"], False),
        (["/bin/curl --fail", "-m 1"], False),
    ],
)
def test_an_argument_that_keepalived_would_split_is_refused(check: list[str], is_refused: bool) -> None:
    group = Group(scripts=[{"name": "web", "service": "nginx", "check": check}])
    if is_refused:
        with pytest.raises(ValidationError, match=r"keepalived_scripts.*check.*contains"):
            group.render()
    else:
        assert " ".join(check) in group.render()


@pytest.mark.parametrize(
    ("variables", "refusal"),
    [
        ({"config": {"node.attr.a": "${HOSTNAME}-${node.name}-${RACK:a}"}}, ""),
        ({"config": {"node.attr.a": "${RACK}"}, "unit_extra": "Environment=RACK=a"}, ""),
        ({"config": {"node.attr.a": "${RACK}"}}, "elasticsearch_config.node.attr.a: contains '${'"),
        ({"version": "7.17.28", "jvm_options": ["-Da=b -Dc=d"]}, ""),
        ({"version": "7.17.28", "jvm_options": ["-Da=b c"]}, "elasticsearch_jvm_options entry 1: contains a blank"),
        ({"jvm_options": ["-Da=b c"]}, ""),
    ],
)
def test_elasticsearch_refuses_only_what_it_would_change(variables: dict[str, Any], refusal: str) -> None:
    run = make_run("elasticsearch", make_facts("Debian 12"), **{f"elasticsearch_{k}": v for k, v in variables.items()})
    if refusal:
        with pytest.raises(ValidationError) as caught:
            run.render()
        assert refusal in str(caught.value)
    else:
        assert collect_configs(run.render())
