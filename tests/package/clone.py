"""A clone of the repository can be configured and installed: the commits lack nothing that an
installation needs. The clone takes the programs of this build, as compiling them again would only
repeat it.

    clone.py --build FOLDER    the build with the programs
"""

import argparse
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

SOURCE = pathlib.Path(__file__).resolve().parents[2]
INSTALLED = [
    "bin/baolian",
    "bin/baoliand",
    "lib/systemd/system/baoliand.service",
    "lib/sysusers.d/baolian.conf",
    "lib/tmpfiles.d/baolian.conf",
    "share/baolian/console/index.html",
    "share/baolian/console/verify.html",
    "share/man/man1/baolian.1.gz",
    "share/man/man8/baoliand.8.gz",
    "share/bash-completion/completions/baolian",
    "share/zsh/vendor-completions/_baolian",
    "share/doc/baolian/docs",
    "share/doc/baolian/examples/node.toml",
    "share/doc/baolian/examples/products/full-indemnity.json",
]


def run(*command):
    done = subprocess.run(
        [str(part) for part in command], capture_output=True, text=True, check=False
    )
    if done.returncode != 0:
        sys.exit(
            f"{' '.join(map(str, command))}: exit {done.returncode}\n"
            f"{done.stdout[-3000:]}{done.stderr[-3000:]}"
        )
    return done.stdout


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, required=True)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="baolian-clone-") as folder:
        clone, prefix = pathlib.Path(folder) / "baolian", pathlib.Path(folder) / "installed"
        run("git", "clone", "--quiet", f"file://{SOURCE}", clone)
        run("cmake", "-S", clone, "--preset", "release")
        programs = clone / "build/release/bin"
        programs.mkdir(exist_ok=True)
        for name in ("baolian", "baoliand"):
            shutil.copy(options.build / "bin" / name, programs)
        run("cmake", "--build", clone / "build/release", "--target", "console")
        run("cmake", "--install", clone / "build/release", "--prefix", prefix)
        missing = [name for name in INSTALLED if not (prefix / name).exists()]
        if missing:
            sys.exit(f"the installation lacks {missing}")
        unit = (prefix / "lib/systemd/system/baoliand.service").read_text(encoding="utf-8")
        if f"exec {prefix}/bin/baoliand " not in unit:
            sys.exit(f"the unit does not start the installed program:\n{unit}")
        os.environ["PATH"] = "/usr/bin:/bin"
        print(run(prefix / "bin/baoliand", "--version").strip())
    return 0


if __name__ == "__main__":
    sys.exit(main())
