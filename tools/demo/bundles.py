"""What the demonstration and the end-to-end tests play with: made-up stays, derived from one of examples/discharges,
example products, and persons who agreed. All of it is of today: no cover begins in the past, no stay before its cover."""
from __future__ import annotations

import copy
import datetime
import json
import pathlib
import re
import zlib

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "examples"
DISCHARGES = EXAMPLES / "discharges"
CHINESE_ID = "urn:oid:2.16.156.10011.1.3"
CLASS_URL = "https://baolian.example/fhir/StructureDefinition/catalogue-class"
ZONE = datetime.timezone(datetime.timedelta(hours=8))
PAYMENT_URL = "https://baolian.example/fhir/StructureDefinition/invoice-payment"
EXTENSIONS = "https://baolian.example/fhir/StructureDefinition/"
SALE_NUMBER = "https://baolian.example/fhir/NamingSystem/sale-number"


def resources(bundle, kind):
    return [entry["resource"] for entry in bundle["entry"] if entry["resource"]["resourceType"] == kind]


def today():
    """The civil day of the example chains."""
    return datetime.datetime.now(ZONE).date()


def cover():
    """A year from today on, as options of the command line."""
    return ["--from", today().isoformat(), "--to", (today() + datetime.timedelta(days=364)).isoformat()]


def as_of_today(bundle):
    """The same bundle with all dates of today but those of birth; stays begin and end in its first seconds."""
    day = today().isoformat()
    time = rf"(?!{day}T00:00:0\d\.)\d{{4}}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)"  # but those of period_of()
    text = json.dumps(bundle, ensure_ascii=False)
    text = re.sub(rf'("end": "){time}"', rf'\g<1>{day}T00:00:02+08:00"', text)
    text = re.sub(rf'(?<!"birthDate": )"{time}"', f'"{day}T00:00:01+08:00"', text)
    text = re.sub(r'(?<!T00:00:02\+08:00)(?<!"birthDate": )"\d{4}-\d\d-\d\d"', f'"{day}"', text)
    return json.loads(text)


def period_of(number: int, day: object = None) -> dict:
    """A millisecond in the first seconds of the day for each number. An adjuster would have to decide on stays of a person that overlap."""
    start = 1000 + number % 8000
    return {name: f"{day or today()}T00:00:{ms / 1000:06.3f}+08:00" for name, ms in (("start", start), ("end", start + 1))}


def at_time_of(number: int, bundle: dict) -> dict:
    """Gives the stays of the bundle the time of the stay with this number, as a copy has it."""
    for encounter in resources(bundle, "Encounter"):
        encounter["period"] = period_of(number)
    return bundle


def product(name):
    """An example product whose covers may begin today."""
    out = json.loads((EXAMPLES / "products" / f"{name}.json").read_text(encoding="utf-8"))
    out["from"] = (today() - datetime.timedelta(days=30)).isoformat()
    out["to"] = (today() + datetime.timedelta(days=330)).isoformat()
    return out


def enrol(ask, folder, insurer, institution, of_product, persons):
    """Enrols persons who agreed: they are on the bureau's list, which confirms their consents. `ask(profile, *arguments)`
    runs a command; `institution` is the insurer's id. The answer of `policy enrol`."""
    numbers = pathlib.Path(folder) / f"persons-{insurer}.txt"
    numbers.write_text("".join(f"{person}\n" for person in persons), encoding="utf-8")
    ask("bureau-officer", "consent", "agreed", str(numbers), "--grantee", institution, "--to",
        (today() + datetime.timedelta(days=1200)).isoformat())
    named = [part for person in persons for part in ("--person", person)]
    answer = ask(f"{insurer}-registrar", "policy", "enrol", "--product", of_product, *cover(), *named)
    if not answer["attested"]:
        raise ValueError(f"persons who agreed are not confirmed: {answer}")
    return answer


def person_of(bundle):
    for patient in resources(bundle, "Patient"):
        for identifier in patient["identifier"]:
            if identifier.get("system") == CHINESE_ID:
                return identifier["value"]
    raise ValueError("the bundle names no person")


def read(example):
    return as_of_today(json.loads((DISCHARGES / f"{example}.json").read_text(encoding="utf-8")))


def item_of(prototype, sequence, name, amount, catalogue_class, code=None):
    out = copy.deepcopy(prototype)
    out["sequence"] = sequence
    out["extension"] = [{"url": CLASS_URL, "valueCode": catalogue_class}] if catalogue_class else []
    if not out["extension"]:
        del out["extension"]
    out["productOrService"]["text"] = name
    if code:
        out["productOrService"]["coding"][0]["code"] = code
    out["net"]["value"] = amount
    return out


def made_up_name(person: str) -> str:
    """The same for each bill of a person. The given names mean "example", "invented" and the like."""
    families, given = "赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许何吕施张", ("示例", "样例", "虚构", "演示", "假设")
    rest, family = divmod(zlib.crc32(person.encode()), len(families))
    return families[family] + given[rest % len(given)]


def copy_for(number: int, person: str, example: str = "published_case") -> dict:
    """An example as a stay of `person`. `number` makes encounter, time and invoice its own."""
    bundle = read(example)
    for patient in resources(bundle, "Patient"):
        for identifier in patient["identifier"]:
            if identifier.get("system") == CHINESE_ID and identifier["value"] != person:
                identifier["value"] = person
                patient["name"] = [{"use": "official", "text": made_up_name(person)}]
    for encounter in resources(bundle, "Encounter"):
        encounter["identifier"][0]["value"] = f"ZY-DEMO-{number:05}"
        encounter["period"] = period_of(number)
    claim = resources(bundle, "Claim")[0]
    claim["identifier"][1]["value"] = f"{90000000 + number}"
    return bundle


def as_sale(bundle: dict) -> None:
    """Makes a stay a pharmacy's sale with the same number and diagnoses, on the day on which the stay begins."""
    encounter = resources(bundle, "Encounter")[0]
    bundle["entry"] = [entry for entry in bundle["entry"] if entry["resource"] is not encounter]
    conditions = resources(bundle, "Condition")
    for condition in conditions:
        condition.pop("encounter", None)
    for claim in resources(bundle, "Claim"):
        claim["type"]["coding"][0]["code"] = "pharmacy"
        claim["identifier"].append({"system": SALE_NUMBER, "value": encounter["identifier"][0]["value"]})
        claim["billablePeriod"] = {"start": encounter["period"]["start"]}
        claim["diagnosis"] = [{"sequence": i + 1, "diagnosisReference": {"reference": f"Condition/{one['id']}"}}
                              for i, one in enumerate(conditions)]
        for item in claim["item"]:
            item.pop("encounter", None)


def add_prescription(bundle: dict, number: str) -> None:
    """The sale fills this prescription for 30 days."""
    claims = resources(bundle, "Claim")
    bundle["entry"].append({"resource": {
        "resourceType": "MedicationRequest", "id": "prescription", "status": "active", "intent": "order",
        "identifier": [{"value": number, "assigner": {"display": "示范市第一医院（虚构）"}}],
        "subject": claims[0]["patient"], "medicationCodeableConcept": claims[0]["item"][0]["productOrService"],
        "authoredOn": claims[0]["billablePeriod"]["start"][:10],
        "dispenseRequest": {"expectedSupplyDuration": {"value": 30, "code": "d"}}}})
    for claim in claims:
        claim["prescription"] = {"reference": "MedicationRequest/prescription"}


def with_details(bundle: dict, kind: str = "inpatient_discharge", interim: bool = False, cancelled: bool = False,
                 settlement_number: str | None = None, registration: tuple[str, str] | None = None,
                 prescription: str | None = None) -> dict:
    """A copy of a bundle of one inpatient stay, with what bill format 3 adds. `kind` is named as in a product's `reports`.
    `interim`: the stay goes on, and its bills end where it ended. `cancelled`: all Claims are, which reverses the stay.
    `registration` is (number, code of the disease); `prescription` is the number that a sale fills."""
    out = copy.deepcopy(bundle)
    encounter = resources(out, "Encounter")[0]
    extensions = []
    if kind in ("outpatient", "special_outpatient", "therapy_course"):
        encounter["class"].update(code="AMB", display="ambulatory")
        extensions.append({"url": EXTENSIONS + "report-kind", "valueCode": kind.replace("_", "-")})
    elif kind not in ("inpatient_discharge", "pharmacy_sale"):
        raise ValueError(f"no such kind of bill: {kind}")
    if registration:
        extensions.append({"url": EXTENSIONS + "special-disease", "extension": [
            {"url": "number", "valueString": registration[0]}, {"url": "code", "valueCode": registration[1]}]})
    if extensions:
        encounter.setdefault("extension", []).extend(extensions)
    for claim in resources(out, "Claim"):
        if interim:
            claim["billablePeriod"] = dict(encounter["period"])
        if cancelled:
            claim["status"] = "cancelled"
        if settlement_number:
            claim.setdefault("extension", []).append({"url": EXTENSIONS + "settlement-number", "valueString": settlement_number})
    if interim:
        encounter["status"] = "in-progress"
        del encounter["period"]["end"]
    if kind == "pharmacy_sale":
        as_sale(out)
    if prescription:
        add_prescription(out, prescription)
    return out


def stay(number, person, items, diagnosis=None, example="published_case", funds=None, **details):
    """A stay of `person` with a bill of these (name, amount, class or None, code if not the example's). `funds` is what public
    funds paid, such as {"basic-pool": 800, "other-funds": 50}; the rest is paid in cash. `details`: see with_details()."""
    bundle = copy_for(number, person, example)
    claim = resources(bundle, "Claim")[0]
    prototype = claim["item"][0]
    claim["item"] = [item_of(prototype, i + 1, *item) for i, item in enumerate(items)]
    total = round(sum(item[1] for item in items), 2)
    claim["total"]["value"] = total
    for extension in claim.get("extension", []):
        if extension["url"] == PAYMENT_URL:
            parts = {**(funds or {}), "cash": round(total - sum((funds or {}).values()), 2)}
            extension["extension"] = [{"url": part, "valueMoney": {"value": amount, "currency": "CNY"}} for part, amount in parts.items()]
    if diagnosis:
        condition = resources(bundle, "Condition")[0]
        condition["code"]["coding"][0].update(code=diagnosis[0], display=diagnosis[1])
        condition["code"]["text"] = diagnosis[1]
    return with_details(bundle, **details)
