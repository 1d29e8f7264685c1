"""Claims that are filed and paid between the steps of a test."""

from support import insured_stays
from support import network


class Claims:
    """Pays a claim of a new person after each step."""

    def __init__(self, net):
        self.net = net
        self.count = 0
        self.product = insured_stays.publish(net, "full-indemnity")

    def pay_one(self, step, hospital="hospital-a"):
        self.count += 1
        person = f"99999919880615{self.count:04}"
        insured_stays.insure(self.net, person, self.product)
        report = insured_stays.report(self.net, self.count, person, [("surgery", 4200.0, "A")], hospital=hospital)
        claim = report["claims"][0]["claim"]
        network.wait_for(f"{step}: the claim is paid", 60,
                         lambda: self.net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] in ("paid", "closed"))
        print(f"{step}: a claim was paid", flush=True)
