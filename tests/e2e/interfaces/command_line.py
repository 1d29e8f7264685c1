"""Help, advice on typing errors, and completion, without a node: command_line.py PROGRAM"""

import os
import pathlib
import pty
import re
import select
import shutil
import signal
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import command_options
from support.network import check

PROGRAM = pathlib.Path(sys.argv[1]).resolve()
SUMMARIES = pathlib.Path(__file__).resolve().parents[3] / "tools" / "cli" / "summaries.txt"
CHINESE = "zh_CN.UTF-8"


def run(line, language="C", code=0):
    done = subprocess.run([PROGRAM, *line.split()], capture_output=True, encoding="utf-8", env={"LANG": language}, check=False)
    check(done.returncode == code, f"{line}: exit {done.returncode}: {done.stderr}")
    return done.stderr if code else done.stdout


def titles(text):
    return re.findall(r"(?m)^(\S.*):$", text)


def check_summaries():
    jobs = [f"{job} commands" for job in ("Common", "Hospital", "Insurer", "Patient", "Audit", "Operation")]
    check(titles(run("--help")) == [*jobs, "Options"], f"each command needs a group in {SUMMARIES.name}: {run('--help')}")
    check(command_options.section(run("--help"), "Hospital commands")[0].startswith("counter "), "the counter comes first")
    check(titles(run("--help", CHINESE)) == ["常用命令", "医院", "保险公司", "患者", "审计", "运维", "选项"], "Chinese titles")
    rows = re.findall(r"(?m)^([a-z -]+) \| (.+)", SUMMARIES.read_text(encoding="utf-8").partition("\n= ")[2])
    commands = [name.removeprefix("baolian ") for name in command_options.commands(PROGRAM) if name != "baolian"]
    names = [name for name, _ in rows]
    check(sorted(names) == sorted(commands), f"{SUMMARIES.name} needs one line for each command, and no other: {set(names) ^ set(commands)}")
    for name, summary in rows:
        check(re.search("[一-鿿]", summary) and run(f"{name} --help", CHINESE).startswith(summary + "\n"), f"{name} in Chinese")
    check(re.search(r"(?m)^  preview +预结算", run("counter --help", CHINESE)), "a group lists Chinese summaries")
    check(run("--json claim --help", CHINESE) == run("claim --help"), "--json has one language")


def check_help():
    for path in ("", "help", "claim", "audit claim"):
        check(run(f"help {path}") == run(f"{path} --help"), f"help {path}")
    for words, found in [("TWICE", ["audit invoice"]), ("冲红", ["counter reverse", "invoice return"]), ("claim repayment", ["claim cancel-money-back"])]:
        check(re.findall(r"(?m)^baolian (.+?)  ", run(f"help {words}")) == found, f"help {words}")
    check("Usage: baolian product show" in run("product show 惠民保 --help"), "help asks no node for a name")


def check_typing_errors():
    for line, advice in [
            ("cliam list", "baolian has no command 'cliam'. Did you mean 'claim'?"),
            ("cliam --help", "'cliam'. Did you mean 'claim'?"),
            ("audt claim", "baolian has no command 'audt'. Did you mean 'audit'?"),
            ("--profile claim claim lst", "baolian claim has no command 'lst'. Did you mean 'list'?"),
            ("help claim tmeline", "'tmeline'. Did you mean 'timeline'?"),
            ("dash", "'dash'. Did you mean 'dashboard'?"),
            ("settle", "'settle'. Did you mean 'counter settle'?"),
            ("refund", "'refund'. See 'baolian --help'."),
            ("xyzzy", "'xyzzy'. See 'baolian --help'."),
            ("--profil x claim list", "baolian has no option '--profil'. Did you mean '--profile'?"),
            ("claim list -json", "'-json'. Did you mean '--json'?"),
            ("policy enrol --prodcut=x", "baolian policy enrol has no option '--prodcut'. Did you mean '--product'?"),
            ("product show --verison-number 1 x", "'--verison-number'. Did you mean '--version-number'?"),
            ("claim review x --refuse 1", "--refuse no longer exists. Write --refuse-item"),
            ("claim list surplus", "not expected: surplus"),
            ("claim", "A subcommand is required")]:
        check(advice in run(line, code=2), f"{line}: {run(line, code=2)}")
    check("没有命令 'lst'。是否要输入 'list'？" in run("claim lst", CHINESE, 2), "the advice in Chinese")
    check(run("--json claim lst", CHINESE, 2) == run("claim lst", code=2), "--json has one language")


def check_chinese_errors():
    for line, chinese in [
            ("claim", "请在后面加上子命令"),
            ("claim show", "缺少参数 claim。"),
            ("claim list surplus", "有多余的参数：surplus。"),
            ("--profile", "--profile 后面缺少取值。"),
            ("--timeout-ms soon claim list", "--timeout-ms 的取值无法识别。"),
            ("record list --limit 0", "--limit 须大于 0。"),
            ("record list --limit 5000", "--limit 的取值须在 1 至 1000 之间。"),
            ("--evidence-version 99 claim list", "--evidence-version 的取值须在")]:
        first, english = run(line, CHINESE, 2).splitlines()
        check(chinese in first and english.strip() in run(line, code=2), f"{line}: {first} {english}")
        check(run(f"--json {line}", CHINESE, 2) == run(line, code=2), "--json has one language")


def completed(shell, setup, lines, folder):
    """Types each line into an interactive shell, where `baolian` then prints its arguments."""
    process, terminal = pty.fork()
    if process == 0:
        os.chdir(folder)
        os.execvpe(shell[0], shell, {"PATH": f"{PROGRAM.parent}:{os.environ['PATH']}", "HOME": str(folder), "TERM": "dumb"})

    def answer(line):
        os.write(terminal, f"{line}\n".encode())
        shown = b""
        while not (found := re.search(rb"GOT<(.*)>", shown)):
            check(select.select([terminal], [], [], 60)[0], f"{shell[0]} does not answer {line!r}: {shown!r}")
            shown += os.read(terminal, 4096)
        return found[1].decode()
    try:
        answer(setup + """; baolian() { echo GOT"<$*>"; }; baolian""")
        return {line: answer(f"baolian {line}") for line in lines}
    finally:
        os.kill(process, signal.SIGKILL)
        os.waitpid(process, 0)
        os.close(terminal)


def check_completion(folder):
    wanted = {
        "coun\tsett\t": "counter settle",
        "help coun\tsett\t": "help counter settle",
        "--profile network --json claim timel\t": "--profile network --json claim timeline",
        "--profile=network claim timel\t": "--profile=network claim timeline",
        "claim review --verd\ta\t--whole\t": "claim review --verdict accept --whole-ids",
        "claim review --verdict=a\t": "claim review --verdict=accept",
        "claim list --verd\t": "claim list --verd",
        "--profile bi\t": "--profile bill.json",
        "counter settle bi\t": "counter settle bill.json",
    }
    (folder / "bill.json").touch()
    (folder / "_baolian").write_text(run("completion zsh"), encoding="utf-8")
    shells = [(["bash", "--norc"], "source <(baolian completion bash)")]
    if shutil.which("zsh"):
        start = "autoload compinit; compinit -u -D"
        shells += [(["zsh", "-f"], f"fpath+=($PWD); {start}"), (["zsh", "-f"], f"{start}; source <(baolian completion zsh)")]
    else:
        print("zsh is not installed, so its completion is not checked")
    for shell, setup in shells:
        got = completed(shell, setup, wanted, folder)
        check(got == wanted, f"{setup}: {dict(got.items() - wanted.items())}")


check_summaries()
check_help()
check_typing_errors()
check_chinese_errors()
with tempfile.TemporaryDirectory(prefix="baolian-completion-") as temporary:
    check_completion(pathlib.Path(temporary))
