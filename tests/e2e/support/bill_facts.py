"""Bills that state facts, and a product whose payout shows which facts have arrived."""
from __future__ import annotations

from support.network import bundles
from support.settlement_files import Json

FACTS_URL = "https://baolian.example/fhir/StructureDefinition/bill-facts"


def with_facts(bundle: Json, **facts: str) -> Json:
    if facts:
        parts = [{"url": name, "valueCode": value} for name, value in facts.items()]
        bundles.resources(bundle, "Encounter")[0].setdefault("extension", []).append({"url": FACTS_URL, "extension": parts})
    return bundle


def product_with_case(**when: list[str]) -> Json:
    """It pays 60 % of such bills, and all of the others."""
    terms = bundles.product("full-indemnity") | {"from": "2026-01-01"}
    terms["groups"][0]["cases"] = [{"when": when, "ratios": ["0.6"]}]
    return terms
