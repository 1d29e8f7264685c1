"""The civil clock of all programs that a test starts, moved on at will; pauses and time limits stay as in production.

As a program it runs any command on a later day: shifted_clock.py FOLDER_OF_THE_PROGRAMS DAYS COMMAND..."""

import os
import pathlib
import shutil
import struct
import subprocess
import sys
import tempfile
import time
import types

# A test that runs on a later day moves its clocks from there.
VARIABLES = ("LD_PRELOAD", "BAOLIAN_CLOCK_SHIFT")
INHERITED = {name: os.environ[name] for name in VARIABLES if "BAOLIAN_CLOCK_SHIFT" in os.environ}
INHERITED_MS = struct.unpack("<q", pathlib.Path(INHERITED["BAOLIAN_CLOCK_SHIFT"]).read_bytes())[0] if INHERITED else 0


def install(programs, root, name="clock"):
    """Call before the first program is started. The library (shifted_clock.cpp) lies beside them."""
    library = pathlib.Path(programs.load).resolve().parent / "libbaolian-shifted-clock.so"
    # LD_PRELOAD is divided at spaces, which the project's own path may have.
    return Clock(shutil.copy(library, root / f"{name}.so"), root / name)


def uninstall():
    """Programs that are started from now on have the test's own clock again. Returns the variables of the other one."""
    removed = {name: os.environ.pop(name) for name in VARIABLES}
    os.environ.update(INHERITED)
    return removed


class Clock:
    def __init__(self, library, file):
        self.file = file
        self.shift_s = 0
        self.library = library
        file.write_bytes(struct.pack("<q", INHERITED_MS))
        self.use()

    def use(self):
        """Programs that are started from now on have this clock."""
        os.environ.update({"LD_PRELOAD": str(self.library), "BAOLIAN_CLOCK_SHIFT": str(self.file)})

    def move(self, seconds, pause=1):
        """All programs see it at once. The pause lets their threads notice."""
        self.shift_s += seconds
        with open(self.file, "r+b") as file:
            file.write(struct.pack("<q", INHERITED_MS + self.shift_s * 1000))
        time.sleep(pause)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)  # some tests start programs as another user
        install(types.SimpleNamespace(load=f"{sys.argv[1]}/baolian-load"), pathlib.Path(folder)).move(int(sys.argv[2]) * 86400, pause=0)
        sys.exit(subprocess.call(sys.argv[3:]))
