# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs that run what their arguments name: wrappers and interpreters. Source: the manual of each."""

from __future__ import annotations

from collections.abc import Sequence

#: program -> meaning -> its options with that meaning. Each takes a value. The meanings:
#: value      nothing that is run
#: attached   the same, but only in the word of the option, as in -i.bak. It may be left out
#: setting    the name of a shell's option, in the next word: -oe pipefail
#: mode       with "exec", the first operand is the script
#: use        a module of Perl. The module lib takes directories of code
#: user       who runs the command
#: directory  where it runs
#: variable   NAME=VALUE for its environment
#: words      more arguments, in one word
#: shell      a text for a shell
#: library    files or directories of code, separated by colons
#: script     the script. The operands are data then
#: code       the program itself, or a module. The operands are data then
#: module     the same, and the options after it are the module's
Meanings = dict[str, str]

_SU = {
    "value": "-g --group -G --supp-group -w --whitelist-environment",
    "user": "-u --user",
    "shell": "-c --command --session-command",
    "library": "-s --shell",
}
WRAPPERS: dict[str, Meanings] = {
    "busybox": {},
    "choom": {"value": "-n --adjust"},
    "chronic": {},
    "chroot": {"value": "--groups", "user": "--userspec"},
    "chrt": {"value": "-T --sched-runtime -P --sched-period -D --sched-deadline"},
    "doas": {"value": "-C", "user": "-u"},
    "env": {"value": "-u --unset -a --argv0", "directory": "-C --chdir", "words": "-S --split-string"},
    "faketime": {},
    "flock": {"value": "-w --wait --timeout -E --conflict-exit-code", "shell": "-c --command"},
    "ionice": {"value": "-c --class -n --classdata"},
    "ld.so": {"value": "--argv0", "library": "--library-path --preload --audit"},
    "linux": {},  # linux32 and linux64
    "nice": {"value": "-n --adjustment"},
    "nohup": {},
    "nsenter": {"value": "-t --target -G --setgid", "user": "-S --setuid"},
    "prlimit": {},
    "runuser": _SU,
    "script": {"value": "-B -E -I -O -T -m -o", "attached": "-t", "shell": "-c --command"},
    "setarch": {},
    "setpriv": {
        "value": "--ruid --euid --rgid --egid --regid --groups --inh-caps --ambient-caps --bounding-set --securebits "
        "--pdeathsig --selinux-label --apparmor-profile",
        "user": "--reuid",
    },
    "setsid": {},
    "sg": {"shell": "-c"},
    "start-stop-daemon": {
        "value": "-p --pidfile -n --name -u --user -g --group -N --nicelevel -k --umask -O --output",
        "user": "-c --chuid",
        "directory": "-d --chdir",
        "script": "-x --exec -a --startas",
    },
    "stdbuf": {"value": "-i --input -o --output -e --error"},
    "steadfast-check": {},
    "su": _SU,
    "sudo": {
        "value": "-g --group -p --prompt -C --close-from -r --role -t --type -T --command-timeout",
        "user": "-u --user",
        "directory": "-D --chdir",
        "library": "-R --chroot",
    },
    "systemd-cat": {"value": "-t --identifier -p --priority --stderr-priority"},
    "systemd-inhibit": {"value": "--what --who --why --mode"},
    "systemd-run": {
        "value": "-u --unit -p --property --description --slice --service-type --gid --nice --on-active -M --machine",
        "user": "--uid",
        "directory": "--working-directory",
        "variable": "-E --setenv",
    },
    "taskset": {},
    "time": {"value": "-f --format -o --output"},
    "timeout": {"value": "-s --signal -k --kill-after"},
    "unshare": {
        "value": "-G --setgid --propagation",
        "user": "-S --setuid",
        "directory": "-w --wd",
        "library": "-R --root",
    },
    "xargs": {
        "value": "-a --arg-file -d --delimiter -E -I -L -n --max-args -P --max-procs -s --max-chars",
        "attached": "-e -i -l",
    },
}
#: of systemd-run -> its meaning
PROPERTIES = {"Environment": "variable", "EnvironmentFile": "library", "User": "user", "WorkingDirectory": "directory"}
#: the wrappers with one operand before their command
HAS_OPERAND = "chroot chrt faketime flock script setarch sg steadfast-check taskset timeout".split()
INTERPRETERS: dict[str, Meanings] = {
    "awk": {
        "value": "-F -v --assign",
        "script": "-f --file -E --exec",
        "library": "-i --include -l --load",
        "mode": "-W",
    },
    "expect": {"value": "-c", "script": "-f -b"},
    "java": {"script": "-jar", "library": "-cp -classpath --class-path -p --module-path", "code": "-m --module"},
    "lua": {"value": "-e -l"},
    "make": {"script": "-f --file --makefile", "library": "-C --directory"},
    "node": {"code": "-e --eval -p --print", "library": "-r --require --import"},
    "perl": {"code": "-e -E", "attached": "-C -D -F -V -d -i -x", "use": "-M -m", "library": "-I"},
    "php": {"code": "-r", "value": "-d", "script": "-f --file", "library": "-c --php-ini -z"},
    "python": {"module": "-c -m", "value": "-W -X --check-hash-based-pycs"},
    "ruby": {"code": "-e", "value": "-E", "attached": "-F -K -W -i -x", "library": "-I -r", "directory": "-C"},
    "run-parts": {"value": "-a --arg -u --umask --regex"},
    "sed": {"code": "-e --expression", "attached": "-i", "script": "-f --file"},
    "sh": {"setting": "-o -O", "library": "--rcfile --init-file"},
    "tclsh": {"value": "-encoding"},
}
_PROFILER = {"value": "-o --outfile -s --sort", "module": "-m"}
#: the modules of Python that run a script
SCRIPT_MODULES: dict[str, Meanings] = {
    "cProfile": _PROFILER,
    "doctest": {"value": "-o --option"},
    "pdb": {"value": "-c --command", "module": "-m"},
    "profile": _PROFILER,
    "trace": {"value": "-f --file -C --coverdir --ignore-module --ignore-dir", "module": "--module"},
}
#: Their first operand is no file.
TAKES_CODE = ("awk", "make", "sed")
#: Their values name code that a program loads.
CODE_VARIABLES = (
    "BASH_ENV CLASSPATH LD_AUDIT LD_LIBRARY_PATH LD_PRELOAD NODE_PATH PATH PERL5LIB PERLLIB PYTHONHOME PYTHONPATH "
    "PYTHONPYCACHEPREFIX PYTHONUSERBASE RUBYLIB"
).split()
#: variable -> the interpreter that takes options from it
OPTION_VARIABLES = {"NODE_OPTIONS": "node", "PERL5OPT": "perl", "RUBYOPT": "ruby"}

_OTHER_NAMES = {
    **dict.fromkeys("ash bash csh dash fish ksh mksh posh rbash tcsh yash zsh".split(), "sh"),
    **dict.fromkeys(("gawk", "mawk", "nawk"), "awk"),
    **dict.fromkeys(("platform-python", "pypy"), "python"),
    "luajit": "lua",
    "nodejs": "node",
}


def normalize_name(path: str) -> str:
    """Return the name that a program has in the tables: ``python`` for /usr/bin/python3.11."""
    name = path.rpartition("/")[2]
    if name.startswith("ld-linux"):
        return "ld.so"
    name = name.removesuffix("-static").rstrip("0123456789.")
    return _OTHER_NAMES.get(name, name)


def split_options(arguments: Sequence[str], meanings: Meanings) -> tuple[list[tuple[str, str]], list[str]]:
    """Return meaning and value of each option before the first operand, and the rest. Source: getopt_long(3).

    An option without a value has the meaning ``flag``, and itself as the value.
    """
    known = {option: meaning for meaning, names in meanings.items() for option in names.split()}
    options: list[tuple[str, str]] = []
    rest = list(arguments)
    while rest and rest[0].startswith(("-", "+")) and "module" not in dict(options):
        word = rest.pop(0)
        if word == "--":
            break
        for option, attached in _split_word(word, known):
            if option not in known:
                options.append(("flag", option))
            elif known[option] == "attached":
                options.append(("value", attached))
            elif known[option] == "setting":
                # Other shells take the name from the same word, so a path is the script.
                if rest and "/" not in rest[0] and "." not in rest[0]:
                    options.append(("value", rest.pop(0)))
            elif attached or rest:
                options.append((known[option], attached or rest.pop(0)))
    return options, rest


def split_wrapper(name: str, arguments: Sequence[str]) -> tuple[list[tuple[str, str]], list[str]]:
    """Return the same for a wrapper. For env and sudo, NAME=VALUE is an option, and sudo takes more after it."""
    options, rest = split_options(arguments, WRAPPERS[name])
    while name in ("env", "sudo") and "words" not in dict(options) and rest and "=" in rest[0]:
        if name == "sudo" and rest[0].startswith("/"):
            break
        options.append(("variable", rest.pop(0)))
        if name == "sudo":
            more, rest = split_options(rest, WRAPPERS[name])
            options += more
    return options, rest


def _split_word(word: str, known: dict[str, str]) -> list[tuple[str, str]]:
    """Return each option in a word such as ``-euo`` or ``--sig=KILL``, with the value that the word gives it."""
    if word in known or word == "--start":  # That is no short form of --startas.
        return [(word, "")]
    if word.startswith("--"):
        name, _equals, value = word.partition("=")
        return [(min((option for option in known if option.startswith(name)), key=len, default=name), value)]
    if "-jar" in known:  # Java does not join its options.
        return [(word, "")]
    options = []
    for end, letter in enumerate(word[1:], 2):
        options.append((f"-{letter}", word[end:]))
        if known.get(f"-{letter}") not in (None, "setting"):
            break
    return options
