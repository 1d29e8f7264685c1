"""The civil clock of all programs that a test starts, moved on at will; pauses and time limits stay as in production."""

import os
import pathlib
import shutil
import struct
import time


def install(programs, root, name="clock"):
    """Call before the first program is started. The library (shifted_clock.cpp) lies beside them."""
    library = pathlib.Path(programs.load).resolve().parent / "libbaolian-shifted-clock.so"
    # LD_PRELOAD is divided at spaces, which the project's own path may have.
    return Clock(shutil.copy(library, root / f"{name}.so"), root / name)


class Clock:
    def __init__(self, library, file):
        self.file = file
        self.shift_s = 0
        self.library = library
        file.write_bytes(struct.pack("<q", 0))
        self.use()

    def use(self):
        """Programs that are started from now on have this clock."""
        os.environ.update({"LD_PRELOAD": str(self.library), "BAOLIAN_CLOCK_SHIFT": str(self.file)})

    def move(self, seconds, pause=1):
        """All programs see it at once. The pause lets their threads notice."""
        self.shift_s += seconds
        with open(self.file, "r+b") as file:
            file.write(struct.pack("<q", self.shift_s * 1000))
        time.sleep(pause)
