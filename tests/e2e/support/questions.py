"""Questions to nodes that a test asks again and again.

One baolian-load answers them all. A new process of the CLI for each takes a hundred times the CPU time.
"""

import json
import os
import subprocess


class Questions:
    def __init__(self, program, timeout_ms=5000):
        self.command = [program, "--questions", "--timeout-ms", str(timeout_ms)]
        self.idle = []  # processes; a thread takes one for itself

    def ask(self, profile, target, body=None):
        """The answer's JSON and None, or None and the reason why there is none."""
        clock = os.environ.get("BAOLIAN_CLOCK_SHIFT")
        try:
            asked_with, process = self.idle.pop()
        except IndexError:
            asked_with, process = None, None
        if process is None or asked_with != clock:
            self.end(process)
            process = subprocess.Popen(self.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       text=True, encoding="utf-8")
        process.stdin.write(f"{profile}\t{target}" + ("" if body is None else f"\t{json.dumps(body)}") + "\n")
        process.stdin.flush()
        told = json.loads(process.stdout.readline())
        self.idle.append((clock, process))
        return told.get("answer"), told.get("error")

    def close(self):
        while self.idle:
            self.end(self.idle.pop()[1])

    @staticmethod
    def end(process):
        if process:
            process.communicate()
