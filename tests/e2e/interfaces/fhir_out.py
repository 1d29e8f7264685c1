"""ClaimResponse, ExplanationOfBenefit and AuditEvent: their content, the required elements of R4 and of IHE BALP, and
the JSON schema of R4. Without that schema the test ends as skipped, after all other checks."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import check

PERSON = "999999198504040046"
ADJUSTER, HOSPITAL, AUDITOR = "insurer-a-adjuster", "hospital-a-registrar", "bureau-compliance"
HL7, DICOM = "http://terminology.hl7.org/CodeSystem/", "http://dicom.nema.org/resources/ontology/DCM"
# The schema cannot require primitive elements.
OF_CLAIMS = {"status", "type", "use", "patient", "created", "insurer", "outcome"}
REQUIRED = {"ClaimResponse": OF_CLAIMS, "ExplanationOfBenefit": OF_CLAIMS | {"provider", "insurance"},
            "AuditEvent": {"type", "recorded", "agent", "source"}}
seen = []


def has_empty(value):
    below = value.values() if isinstance(value, dict) else value if isinstance(value, list) else []
    return value in (None, "", [], {}) or any(map(has_empty, below))


def fetch(net, profile, *arguments, fine=(0,)):
    bundle = net.cli(profile, "fhir", *arguments, fine=fine)
    check(not has_empty(bundle), f"an empty element: {bundle}")
    seen.append(bundle)
    out = [one["resource"] for one in bundle.get("entry", []) if one["search"]["mode"] == "match"]
    check(all(REQUIRED[one["resourceType"]] <= set(one) for one in out), f"a required element is missing: {out}")
    return out


def totals(resource):
    return {one["category"]["coding"][0]["code"]: one["amount"]["value"] for one in resource.get("total", [])}


def check_claims(net, paid, waiting):
    payout = net.cli(ADJUSTER, "claim", "explain", paid)["decisions"][0]["payable_fen"] / 100
    for profile in (HOSPITAL, ADJUSTER):
        second, first = fetch(net, profile, "claim-response", "--person", PERSON)
        check((first["id"], first["outcome"], totals(first)) == (paid, "complete", {"benefit": payout, "granted": payout}), f"{first}")
        check(first["payment"]["amount"] == {"value": payout, "currency": "CNY"}, f"the payment: {first}")
        check(first["patient"]["identifier"]["value"] == PERSON, f"the person: {first}")
        check(second["outcome"] == "partial" and not totals(second), f"no sum before a decision: {second}")
    [benefit] = fetch(net, ADJUSTER, "explanation", "--claim", paid[:8])
    check(totals(benefit) == {"benefit": payout, "granted": payout, "submitted": 38000.17}, f"the sums: {benefit}")
    check([(one["productOrService"]["text"], one["net"]["value"]) for one in benefit["item"]] ==
          [("手术费", 30000.1), ("drug", 8000.07)], f"the items: {benefit}")
    check(round(sum(one["amount"]["value"] for one in benefit["adjudication"]), 2) == payout, f"by liability: {benefit}")
    [asking] = fetch(net, ADJUSTER, "explanation", waiting)
    check(asking["item"][0]["adjudication"][0]["reason"]["coding"][0]["code"] == "class_unknown", f"why: {asking}")
    link = net.post(HOSPITAL, "/v1/fhir/ClaimResponse/_search", {"text": PERSON, "limit": 1})[1]["link"][0]["url"]
    check([one["resource"]["id"] for one in net.post(HOSPITAL, link, {"text": PERSON})[1]["entry"]] == [paid], "the next page")
    check(not fetch(net, "hospital-b-registrar", "claim-response", paid), "another hospital gets nothing")
    for profile, command in (("hospital-a-compliance", "explanation"), (AUDITOR, "claim-response"), (ADJUSTER, "audit-event"),
                             ("insurer-a-compliance", "audit-event")):
        net.cli(profile, "fhir", command, "--person", PERSON, fine=(3,))


def check_patient_read(event):
    def code(system, value):
        return {"system": system, "code": value}

    def agents(system, value):
        return [one for one in event["agent"] if one["type"]["coding"] == [code(system, value)]]

    def entities(kind, role):
        return [one for one in event["entity"]
                if (one["type"], one["role"]) == (code(HL7 + "audit-entity-type", kind), code(HL7 + "object-role", role))]

    [client], [server], [user] = agents(DICOM, "110152"), agents(DICOM, "110153"), agents(HL7 + "v3-ParticipationType", "IRCP")
    [data], [patient] = entities("2", "4"), entities("1", "1")
    check(event["meta"]["profile"][0].endswith("/IHE.BasicAudit.PatientRead")
          and event["type"] == code(HL7 + "audit-event-type", "rest") and (event["action"], event["outcome"]) == ("R", "0")
          and event["subtype"] == [code("http://hl7.org/fhir/restful-interaction", "read")]
          and all(one["who"] and one["network"]["address"].startswith("127.") for one in (client, server))
          and user["who"] and user["requestor"] and "network" not in user
          and data["what"] and patient["what"]["type"] == "Patient", f"not as PatientRead requires: {event}")


def check_accesses(net, paid, waiting):
    claim = net.cli(ADJUSTER, "claim", "show", paid)
    net.cli(HOSPITAL, "claim", "withdraw", waiting[:8], "--reference", "2026-0118")
    for command in ("claim-response", "explanation"):
        check(not fetch(net, ADJUSTER, command, waiting, fine=(3,)), "nothing after a withdrawal")
    events = fetch(net, AUDITOR, "audit-event", "--person", PERSON)
    check("questions about the person" in json.dumps(seen[-1]), f"the Bundle names the rows that it lacks: {seen[-1]}")
    accesses = net.post(AUDITOR, "/v1/audit/person", {"person": {"value": PERSON}})[1]["accesses"]
    check([one["id"] for one in events] == [f"{one['height']}.{one['leaf']}" for one in accesses], "an event for each access")
    check(claim["reporter"] in [one["reader"] for one in accesses], "the hospital's look was recorded")
    refused = [one for one in events if one["outcomeDesc"] == "claim_state"]
    check(len(refused) == 2 and all(one["outcome"] == "4" and "meta" not in one for one in refused), f"{refused}")
    for terms in (["--record", claim["record"][:8]], ["--institution", "hospital-a"]):
        more = fetch(net, "hospital-a-compliance", "audit-event", *terms)
        check(more and PERSON not in json.dumps(more), f"{terms}: accesses under a pseudonym: {more}")
        check(not fetch(net, "hospital-a-compliance", "audit-event", *terms, "--to", "2020-01-01"), "the period counts")
        events += more
    net.cli("insurer-b-compliance", "fhir", "audit-event", "--institution", "hospital-a", fine=(3,))
    for event in events:
        if event["outcomeDesc"] != "claim_state":
            check_patient_read(event)


def check_schema(file):
    try:
        import jsonschema
        definitions = json.loads(file.read_text(encoding="utf-8"))["definitions"]
    except (ImportError, FileNotFoundError) as missing:
        print(f"SKIPPED: the check against the schema of R4: {missing}")
        sys.exit(77)
    definitions["ResourceList"] = {}  # each is checked as its own type, not against all types

    def errors(resource):
        schema = {"$ref": f"#/definitions/{resource['resourceType']}", "definitions": definitions}
        return [f"{list(one.path)}: {one.message}" for one in jsonschema.Draft6Validator(schema).iter_errors(resource)]

    for resource in seen + [one["resource"] for bundle in seen for one in bundle.get("entry", [])]:
        wrong = errors(resource)
        check(not wrong, f"{resource['resourceType']}: {wrong}")
    check(errors(seen[0]["entry"][0]["resource"] | {"created": "today"}), "the schema refuses a wrong element")


def test(make, options):
    net = make()
    net.start()
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "tyynb-demo-2026"))
    claims = []
    for items, state in (([("手术费", 30000.1, "C"), ("drug", 8000.07, "C")], "closed"), ([("device", 9000.0, None)], "waiting_paper")):
        claims.append(insured_stays.report(net, len(claims), PERSON, items)["claims"][0]["claim"])
        network.wait_for(state, 60, lambda: net.cli(ADJUSTER, "claim", "show", claims[-1])["state"] == state)
    check_claims(net, *claims)
    check_accesses(net, *claims)
    small = insured_stays.report(net, 2, PERSON, [("bed", 100.0, "A")])["claims"][0]["claim"]
    network.wait_for("a payout of 0", 60, lambda: fetch(net, HOSPITAL, "claim-response", small)[0]["disposition"] == "nothing_payable")
    check_schema(pathlib.Path(options.data) / "fhir-r4" / "fhir.schema.r4.json")
    print(f"{len(seen)} bundles fit the schema of R4")


network.main(test)
