"""The demonstration of two regions, which checks its own amounts. Then a browser plays web/tests/stories/regions_counter.ts on its networks."""

import json
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from interfaces import console_stories
from support import network, ports
import scenario
import two_regions


def play_in_browser(place, binaries, output):
    chromium = console_stories.find_chromium()
    if not chromium or "No console" in output:
        print("the console's story was not run: Chromium or npm is not installed")
        return network.SKIPPED
    later = network.bundles.stay(2, two_regions.NEXT_PATIENT, [("进口耗材", 1000, "C")])
    (place / "later-stay.json").write_text(json.dumps(later), encoding="utf-8")
    calls = {"interfaces.console_stories.start_stopped": lambda: None, "stop_home": lambda: scenario.stop_recorded(place / "ningbo")}
    setting = {"chromium": chromium, "build": str(binaries.parent), "root": str(place),
               "consoles": dict(re.findall(r"(?m)^  (\S+) +(http://\S+)$", output))}
    return console_stories.run_stories(setting, ["regions_counter"], lambda name, _arguments: {"result": calls[name]()})


def test(_make, options):
    binaries = pathlib.Path(options.node).resolve().parent
    with tempfile.TemporaryDirectory(prefix="baolian-demo-") as directory:
        place = pathlib.Path(directory) / "networks"
        try:
            done = subprocess.run([sys.executable, two_regions.__file__, "--network", place, "--bin", binaries, "--base-port", str(ports.free_range()),
                                   "--console-port", str(ports.free_range()), *network.SUITE_OPTION], capture_output=True, text=True, timeout=300)
            print(done.stdout, flush=True)
            network.check(done.returncode == 0, f"the demonstration failed: {done.stderr[-3000:]}")
            code = play_in_browser(place, binaries, done.stdout)
        finally:
            stopped = scenario.stop_recorded(place)
        network.check(stopped >= len(two_regions.CHENGDU), f"--stop finds {stopped} nodes")
    return code


network.main(test)
