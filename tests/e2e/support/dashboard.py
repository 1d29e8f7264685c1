"""Reads the dashboard of a node."""

from support import network


def counted(net, profile, query=""):
    """The answer, once it is complete."""
    def probe():
        answer, error = net.questions.ask(net.profile(profile), f"/v1/dashboard{query}")
        network.check(answer, f"the dashboard of {profile}: {error}")
        return answer if answer["complete"] else None

    return network.wait_for(f"the dashboard of {profile} is complete", 120, probe)


def figures(row, names="insured stays claims automatic paid refused"):
    return tuple(row[name] for name in names.split())
