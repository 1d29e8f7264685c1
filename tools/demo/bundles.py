"""What the demonstration and the end-to-end tests play with: made-up stays, derived from one of examples/discharges,
example products, and persons who agreed. All of it is of today: no cover begins in the past, no stay before its cover."""
import copy
import datetime
import json
import pathlib
import re

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "examples"
DISCHARGES = EXAMPLES / "discharges"
CHINESE_ID = "urn:oid:2.16.156.10011.1.3"
CLASS_URL = "https://baolian.example/fhir/StructureDefinition/catalogue-class"
ZONE = datetime.timezone(datetime.timedelta(hours=8))
PAYMENT_URL = "https://baolian.example/fhir/StructureDefinition/invoice-payment"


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
    time = r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)"
    text = json.dumps(bundle, ensure_ascii=False)
    text = re.sub(rf'("end": "){time}"', rf'\g<1>{day}T00:00:02+08:00"', text)
    text = re.sub(rf'(?<!"birthDate": )"{time}"', f'"{day}T00:00:01+08:00"', text)
    text = re.sub(r'(?<!T00:00:02\+08:00)(?<!"birthDate": )"\d{4}-\d\d-\d\d"', f'"{day}"', text)
    return json.loads(text)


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


def copy_for(number: int, person: str, example: str = "published_case") -> dict:
    """An example as a stay of `person`. `number` makes encounter and invoice its own."""
    bundle = read(example)
    for patient in resources(bundle, "Patient"):
        for identifier in patient["identifier"]:
            if identifier.get("system") == CHINESE_ID:
                identifier["value"] = person
    for encounter in resources(bundle, "Encounter"):
        encounter["identifier"][0]["value"] = f"ZY-DEMO-{number:05}"
    claim = resources(bundle, "Claim")[0]
    claim["identifier"][1]["value"] = f"{90000000 + number}"
    return bundle


def stay(number, person, items, diagnosis=None, example="published_case"):
    """A stay of `person` with a bill of these (name, amount, class or None, code if not the example's); all paid in cash."""
    bundle = copy_for(number, person, example)
    claim = resources(bundle, "Claim")[0]
    prototype = claim["item"][0]
    claim["item"] = [item_of(prototype, i + 1, *item) for i, item in enumerate(items)]
    total = round(sum(item[1] for item in items), 2)
    claim["total"]["value"] = total
    for extension in claim.get("extension", []):
        if extension["url"] == PAYMENT_URL:
            extension["extension"] = [{"url": "cash", "valueMoney": {"value": total, "currency": "CNY"}}]
    if diagnosis:
        condition = resources(bundle, "Condition")[0]
        condition["code"]["coding"][0].update(code=diagnosis[0], display=diagnosis[1])
        condition["code"]["text"] = diagnosis[1]
    return bundle
