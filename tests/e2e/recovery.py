"""A node after a gap or a damage: an unreadable row, a log that a power failure tore, blocks that a snapshot skipped."""

import datetime
import signal

import evaluators
import network
from network import check
from policy_life import HOSPITAL, INSURER, Scene
from settlement_network import City, calendar

REPORTED_DEATHS = "garble:165"


def stop(net, name):
    process = net.processes.pop(name)
    process.send_signal(signal.SIGTERM)
    check(process.wait(timeout=30) == 0, f"{name} stops")


def start(scene, name, *options):
    scene.net.start(name, options=options)
    scene.city.wait(f"{name} is ready", lambda: (scene.net.status(name, quiet=True) or {}).get("ready"))


def warnings(scene, name):
    return " ".join(scene.net.status(name)["warnings"])


def unreadable_row(scene):
    """A person whose death cannot be read does not count as alive."""
    net, dead = scene.net, scene.person()
    policy = scene.enrol([dead], scene.family)[0]
    scene.by_officer("end", policy, "--reason", "death", "--last-day", scene.days.today.isoformat(), "--form", "S-1")
    stop(net, INSURER)
    check(evaluators.stolen(net, REPORTED_DEATHS, INSURER) == {"rows": 1}, "the node has recorded one death")
    start(scene, INSURER)
    scene.refused("store_corrupt", "enrol", "--person", dead, "--product", scene.town, "--from", "2027-02-01", "--to", "2027-12-20")
    scene.city.wait("the node warns", lambda: "cannot be read" in warnings(scene, INSURER))
    scene.enrol([scene.person()], scene.town)


STORIES = [unreadable_row]


def test(_make, options):
    with calendar(options, datetime.date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            city.start()
            scene = Scene(city, days, options.data)
            for story in STORIES:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in ("bureau", INSURER, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
