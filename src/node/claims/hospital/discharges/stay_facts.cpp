#include "node/claims/hospital/discharges/stay_facts.h"

#include <algorithm>
#include <map>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/fhir/comparable_bill.h"
#include "node/claims/common/reported_numbers.h"

namespace baolian::node {
namespace {

Hash bill_hash(const contracts::ClaimPayload& bill) {
  return crypto::digest(as_bytes(fhir::comparable_bill(bill)));
}

bool is_one_day(const StayFacts& stay) { return stay.admitted_day == stay.discharged_day; }

bool know_times(const StayFacts& earlier, const StayFacts& later) {
  return earlier.times && later.times && !earlier.ends_with_date && !later.begins_with_date;
}

/// Whether `later` is a readmission. On the day of the discharge the times decide.
bool follows(const StayFacts& earlier, const StayFacts& later) {
  if (earlier.discharged_day != later.admitted_day) {
    return earlier.discharged_day < later.admitted_day;
  }
  if (!earlier.times || !later.times) return false;
  if (!know_times(earlier, later)) return !is_one_day(earlier) && !is_one_day(later);
  return earlier.times->discharged <= later.times->admitted &&
         earlier.times->admitted < later.times->admitted &&
         earlier.times->discharged < later.times->discharged;
}

/// Whether a correction has moved the days. It sees the numbers of new bills only.
bool is_moved(const StayFacts& facts, const StayFacts& other) {
  const auto is_shared = [&](const std::string& one) { return other.numbers.contains(one); };
  return touch(facts, other) && std::ranges::any_of(facts.numbers, is_shared);
}

/// Without the comparison that needs a hash of the bill.
Likeness plain_likeness(const StayFacts& facts, const StayFacts& other) {
  if (facts.bill == other.bill) return Likeness::all;
  const auto is_shared = [&](const InvoiceTag& tag) { return facts.invoices.contains(tag); };
  const bool has_invoice = std::any_of(other.invoices.begin(), other.invoices.end(), is_shared);
  const bool has_time =
      other.person.empty() || has_same_time(facts, other) || is_moved(facts, other);
  if (has_invoice && has_time) return Likeness::invoice_person_and_time;
  return has_invoice || has_time ? Likeness::one_sign : Likeness::none;
}

/// The versions of a stay whose numbers differ. An equal bill is a copy, and one of the two counts.
std::set<std::size_t> find_renumbered(const Services& services,
                                      const std::vector<fhir::Discharge>& bills) {
  std::map<std::string, std::vector<std::size_t>> by_identifier;
  for (std::size_t i = 0; i < bills.size(); ++i) {
    for (const std::string& key : identifier_keys(bills[i])) by_identifier[key].push_back(i);
  }
  std::set<std::size_t> out;
  for (const auto& [key, positions] : by_identifier) {
    if (positions.size() == 1) continue;
    std::vector<StayFacts> facts;
    for (const std::size_t position : positions) {
      const contracts::ClaimPayload& bill = bills[position].payload;
      facts.push_back(facts_of(services, bill));
      for (std::size_t i = 0; i + 1 < facts.size(); ++i) {
        const bool is_one =
            has_same_time(facts.back(), facts[i]) || is_moved(facts.back(), facts[i]);
        if (is_one && facts.back().stripped != facts[i].stripped) {
          out.insert({positions[i], position});
        }
      }
    }
  }
  return out;
}

}  // namespace

bool has_same_time(const StayFacts& a, const StayFacts& b) {
  return a.person == b.person && !follows(a, b) && !follows(b, a);
}

contracts::ClaimPayload without_format_3(contracts::ClaimPayload bill) {
  bill.details = {};
  bill.context.reset();
  for (contracts::Invoice& invoice : bill.invoices) {
    if (invoice.other_funds) invoice.aid = invoice.aid.value_or(0) + *invoice.other_funds;
    invoice.other_funds.reset();
  }
  return bill;
}

contracts::ClaimPayload with_computed_rest(contracts::ClaimPayload bill) {
  for (contracts::Invoice& invoice : bill.invoices) {
    if (!invoice.total || invoice.rest > 0U) continue;
    invoice.rest = invoice.total;
    for (const auto& part : {invoice.basic_pool, invoice.serious_illness, invoice.aid,
                             invoice.other_funds, invoice.account, invoice.cash}) {
      if (!part || !invoice.rest) continue;
      invoice.rest = *part <= *invoice.rest ? std::optional(*invoice.rest - *part) : std::nullopt;
    }
  }
  return bill;
}

BillHashes hashes_of(const contracts::ClaimPayload& bill) {
  contracts::ClaimPayload stripped = without_format_3(with_computed_rest(bill));
  stripped.encounter_number.clear();
  stripped.admitted = TimeMs{bill.admitted_day};
  stripped.discharged = TimeMs{bill.discharged_day};
  for (contracts::Invoice& invoice : stripped.invoices) {
    invoice.code.clear();
    invoice.number = bare_number(invoice.number);
  }
  return {{}, bill_hash(bill), bill_hash(stripped)};
}

BillHashes hashes_for(contracts::ClaimPayload bill, std::string person) {
  bill.person.value = std::move(person);
  return hashes_of(bill);
}

void set_times(const Services& services, const StayTimes& times, StayFacts& facts) {
  const auto is_midnight = [](TimeMs time, std::int64_t offset_minutes) {
    return (static_cast<std::int64_t>(time.value) + offset_minutes * 60'000) % 86'400'000 == 0;
  };
  // Some programs write a date as midnight in UTC. That is 08:00 in China, a usual time of
  // admission, so it counts as a date only if the stay has no length.
  if (times.admitted == times.discharged && is_midnight(times.admitted, 0)) return;
  facts.times = times;
  facts.begins_with_date = is_midnight(times.admitted, services.genesis.utc_offset_minutes);
  facts.ends_with_date = is_midnight(times.discharged, services.genesis.utc_offset_minutes);
}

bool touch(const StayFacts& a, const StayFacts& b) {
  return a.person == b.person &&
         (a.admitted_day == b.discharged_day || b.admitted_day == a.discharged_day);
}

bool may_be_readmission(const StayFacts& a, const StayFacts& b) {
  if (!a.has_days || !b.has_days) return true;
  return touch(a, b) && (!is_one_day(a) || !is_one_day(b) || !has_same_time(a, b));
}

std::string bare_number(std::string_view written) {
  const std::string number = normalized(written);
  return number.substr(std::min(number.find_first_not_of('0'), number.size()));
}

std::set<std::string> bare_numbers(const contracts::ClaimPayload& bill) {
  std::set<std::string> out;
  for (const contracts::Invoice& invoice : bill.invoices) out.insert(bare_number(invoice.number));
  return out;
}

std::vector<InvoiceTag> coded_invoices(const Services& services,
                                       const contracts::ClaimPayload& bill) {
  std::vector<InvoiceTag> out;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto tags = invoice_spellings(services, invoice.code, invoice.number);
    if (!tags.empty()) out.push_back(tags.back());
  }
  return out;
}

StayFacts outline_of(const Services& services, const contracts::ClaimPayload& bill,
                     const std::vector<std::size_t>& numbered_by_id) {
  StayFacts out;
  out.person = vault::normalize_person_id(bill.person.value);
  out.admitted_day = bill.admitted_day;
  out.discharged_day = bill.discharged_day;
  set_times(services, {{}, bill.admitted, bill.discharged}, out);
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    if (std::ranges::count(numbered_by_id, i) > 0) continue;
    out.numbers.insert(bare_number(bill.invoices[i].number));
  }
  return out;
}

StayFacts facts_of(const Services& services, const contracts::ClaimPayload& bill) {
  StayFacts out = outline_of(services, bill);
  const BillHashes hashes = hashes_of(bill);
  out.bill = hashes.bill;
  out.stripped = hashes.stripped;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto spellings = invoice_spellings(services, invoice.code, invoice.number);
    if (spellings.empty()) continue;
    out.invoices.insert(spellings.begin(), spellings.end());
    // A node of release 0.1 may have used yet another spelling.
    if (const auto tag = reported_invoice(services, invoice.code, invoice.number)) {
      out.invoices.insert(*tag);
    }
  }
  return out;
}

Likeness likeness(const contracts::ClaimPayload& bill, const StayFacts& facts,
                  const StayFacts& other) {
  const Likeness plain = plain_likeness(facts, other);
  if (plain != Likeness::none || facts.person == other.person) return plain;
  const BillHashes hashes = hashes_for(bill, other.person);
  const bool is_same = hashes.bill == other.bill || hashes.stripped == other.stripped;
  return is_same ? Likeness::one_sign : Likeness::none;
}

std::string identifier_key(const contracts::ClaimPayload& bill, std::string_view identifier) {
  return vault::normalize_person_id(bill.person.value) + "\n" + normalized(identifier);
}

std::set<std::string> identifier_keys(const fhir::Discharge& discharge) {
  std::set<std::string> out = {
      identifier_key(discharge.payload, discharge.payload.encounter_number)};
  for (const std::string& identifier : discharge.identifiers) {
    out.insert(identifier_key(discharge.payload, identifier));
  }
  return out;
}

std::set<std::size_t> find_unread_versions(const std::vector<fhir::Discharge>& bills,
                                           const std::vector<fhir::SkippedStay>& skipped) {
  std::set<std::string> numbers;
  std::set<std::string> identifiers;
  for (const fhir::SkippedStay& one : skipped) {
    if (!one.has_bill) continue;
    numbers.insert(normalized(one.encounter_number));
    for (const std::string& identifier : one.identifiers)
      identifiers.insert(normalized(identifier));
  }
  const auto is_number = [&](const std::string& one) { return numbers.contains(normalized(one)); };
  std::set<std::size_t> out;
  for (std::size_t i = 0; i < bills.size() && !numbers.empty(); ++i) {
    const std::string& number = bills[i].payload.encounter_number;
    if (is_number(number) || identifiers.contains(normalized(number)) ||
        std::ranges::any_of(bills[i].identifiers, is_number)) {
      out.insert(i);
    }
  }
  return out;
}

std::set<std::size_t> find_versions(const Services& services,
                                    const std::vector<fhir::Discharge>& bills) {
  std::map<std::string, std::vector<std::size_t>> by_number;
  for (std::size_t i = 0; i < bills.size(); ++i) {
    by_number[normalized(bills[i].payload.encounter_number)].push_back(i);
  }
  std::set<std::size_t> out = find_renumbered(services, bills);
  for (const auto& [number, positions] : by_number) {
    if (positions.size() == 1) continue;
    std::vector<StayFacts> facts;
    std::vector<Hash> without_person;
    for (const std::size_t position : positions) {
      facts.push_back(facts_of(services, bills[position].payload));
      without_person.push_back(hashes_for(bills[position].payload, "").stripped);
      const std::size_t last = facts.size() - 1;
      for (std::size_t i = 0; i < last; ++i) {
        const Likeness like = plain_likeness(facts[last], facts[i]);
        const bool is_same = like != Likeness::none || without_person[i] == without_person[last];
        if (is_same && like != Likeness::all) out.insert({positions[i], position});
      }
    }
  }
  std::set<Hash> versions;
  for (const std::size_t position : out)
    versions.insert(hashes_of(bills[position].payload).stripped);
  for (std::size_t i = 0; i < bills.size() && !versions.empty(); ++i) {
    if (versions.contains(hashes_of(bills[i].payload).stripped)) out.insert(i);
  }
  return out;
}

}  // namespace baolian::node
