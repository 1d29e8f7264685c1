/// Applies an adjuster's ruling to the next version of a bill, if what it was about is unchanged.
#include <algorithm>
#include <map>
#include <tuple>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

/// A version of the bill as the adjuster got it, before any ruling. Its parts are compared as
/// bytes that leave out their positions and invoices.
class ComparedBill {
 public:
  explicit ComparedBill(const DecisionInput& input)
      : product_(compared_product(input)), input_(with_product(input, product_)) {
    input_.ruling.reset();
    bill_ = assemble(input_);
    for (std::size_t i = 0; i < bill_.items.size(); ++i) places_[item(i)].push_back(i);
  }

  std::size_t size() const { return bill_.items.size(); }
  bool is_computable() const { return amounts_computable(input_, bill_); }

  /// The position in `next` of an item of this bill. Equal items must be equally many.
  std::optional<std::uint16_t> place_in(const ComparedBill& next, std::size_t index) const {
    if (index >= bill_.items.size()) return std::nullopt;
    const std::vector<std::size_t>& here = places_.at(item(index));
    const auto there = next.places_.find(item(index));
    if (there == next.places_.end() || there->second.size() != here.size()) return std::nullopt;
    const auto nth = static_cast<std::size_t>(std::ranges::find(here, index) - here.begin());
    return static_cast<std::uint16_t>(there->second[nth]);
  }

  /// Whether `next` has a further charge with a code or the name of this bill's item.
  bool has_more_like(const ComparedBill& next, std::size_t index) const {
    if (index >= bill_.items.size()) return false;
    const auto marks = codes_and_name(*bill_.items[index].item, bill_.items[index].codes);
    const auto is_shared = [&](const std::string& mark) { return marks.contains(mark); };
    return std::ranges::any_of(next.places_, [&](const auto& there) {
      const BillItem& one = next.bill_.items[there.second.front()];
      const auto here = places_.find(there.first);
      const bool is_new = here == places_.end() || here->second.size() < there.second.size();
      return is_new && !one.is_credit &&
             std::ranges::any_of(codes_and_name(*one.item, one.codes), is_shared);
    });
  }

  /// The items that the liability may take, and what others paid of their invoices. A benefit
  /// depends on diagnoses and days instead.
  Bytes items_of(std::uint32_t id) const {
    const Liability* const liability = product_.find_liability(id);
    if (liability != nullptr && liability->terms.benefit) {
      Bytes out = diagnoses();
      append(out, encode(benefit_by_terms(input_, bill_, *liability)));
      return out;
    }
    std::multiset<Bytes> parts;
    std::set<std::size_t> invoices;
    for (std::size_t i = 0; liability != nullptr && i < bill_.items.size(); ++i) {
      if (!liability->takes_codes(bill_.items[i].codes)) continue;
      parts.insert(item(i));
      invoices.insert(bill_.items[i].item->invoice);
    }
    std::uint64_t by_others = 0;
    for (const std::size_t invoice : invoices) {
      by_others += paid_by_funds(input_.payload.invoices[invoice]);
      for (const EarlierPayer& payer : input_.settlement.earlier)
        by_others += paid_by(payer, invoice);
    }
    Bytes out = encode(by_others);
    for (const Bytes& part : parts) append(out, part);
    return out;
  }

  /// Each doubt with what it is about.
  std::set<std::pair<ReasonCode, Bytes>> doubts() const {
    Findings findings;
    find_doubts(input_, bill_, findings);
    std::set<std::pair<ReasonCode, Bytes>> out;
    for (const auto* reasons : {&findings.papers, &findings.persons}) {
      for (const DecisionReason& one : *reasons) out.emplace(one.code, subject_of(one));
    }
    return out;
  }

 private:
  Bytes item(std::size_t index) const {
    const BillItem& one = bill_.items[index];
    Item plain = *one.item;
    plain.invoice = 0;
    Bytes out = encode(plain);
    out.push_back(one.is_credit ? 1 : 0);
    for (const CodedValue& code : one.codes)
      append(out, as_bytes(code.system + '\n' + code.code + '\n'));
    return out;
  }

  Bytes diagnoses() const {
    Bytes out;
    for (const CodedValue& code : diagnosis_keys(input_, /*only_principal=*/false))
      append(out, as_bytes(code.system + '\n' + code.code + '\n'));
    return out;
  }

  Bytes subject_of(const DecisionReason& reason) const {
    switch (reason.code) {
      case ReasonCode::invoice_without_total:
      case ReasonCode::payment_parts_mismatch:
      case ReasonCode::items_total_mismatch:
      case ReasonCode::payment_split_missing:
        return encode(input_.payload.invoices[reason.detail]);
      case ReasonCode::item_without_amount:
      case ReasonCode::class_unknown:
      case ReasonCode::return_unclear:
      case ReasonCode::item_not_listed:
        return item(reason.detail);
      case ReasonCode::diagnosis_ambiguous:
      case ReasonCode::diagnosis_excluded:
      case ReasonCode::diagnosis_unmapped:
        return encode(input_.payload.diagnoses[reason.detail]);
      case ReasonCode::liability_by_person:
        return items_of(reason.detail);
      case ReasonCode::history_unknown:
        return diagnoses();
      case ReasonCode::prescriber_not_listed: {
        const auto& prescription = input_.payload.details.prescription;
        return to_bytes(prescription ? prescription->hospital : std::string());
      }
      case ReasonCode::settlement_unconfirmed:
        return encode(public_settlement(input_.payload));
      case ReasonCode::stay_before_enrolment:
        return encode(input_.payload.admitted_day);
      default:
        return encode(input_.payload.details.kind);
    }
  }

  const Product product_;
  DecisionInput input_;
  AssembledBill bill_;
  std::map<Bytes, std::vector<std::size_t>> places_;
};

template <typename Entry>
bool move_entries(const ComparedBill& from, const ComparedBill& to, std::vector<Entry>& entries) {
  for (Entry& entry : entries) {
    const auto place = from.place_in(to, entry.item);
    if (!place) return false;
    entry.item = *place;
  }
  std::ranges::sort(entries);
  return true;
}

std::set<DecisionReason> doubts_without_ruling(const DecisionInput& published) {
  const Product product = compared_product(published);
  DecisionInput input = with_product(published, product);
  input.ruling.reset();
  const AssembledBill bill = assemble(input);
  Findings findings;
  if (amounts_computable(input, bill)) find_doubts(input, bill, findings);
  std::set<DecisionReason> out(findings.papers.begin(), findings.papers.end());
  out.insert(findings.persons.begin(), findings.persons.end());
  return out;
}

std::uint64_t paid_by_earlier_payers(const DecisionInput& input) {
  std::uint64_t out = 0;
  for (const EarlierPayer& payer : input.settlement.earlier) {
    for (std::size_t i = 0; i < payer.payouts.size(); ++i)
      out = add_limited(out, paid_by(payer, i));
  }
  return out;
}

/// What decides which days of the stay are covered.
auto cover_of_stay(const DecisionInput& published, const ClaimPayload& stay) {
  const Product product = compared_product(published);
  const DecisionInput input = with_product(published, product);
  const auto& grant = input.settlement.grant;
  return std::tuple(std::max<std::uint64_t>(waiting_ends(input), stay.admitted_day),
                    std::min(input.policy.to_day, stay.discharged_day),
                    stay.discharged_day > input.policy.to_day && grant && grant->has_other_cover);
}

/// Engine 5: whether cover and earlier payers are as the adjuster saw them, as far as the ruling
/// can rest on them. Requires: `input` has the ruling.
bool has_same_grounds(const DecisionInput& earlier, const DecisionInput& input) {
  const bool has_same_cover =
      cover_of_stay(earlier, input.payload) == cover_of_stay(input, input.payload);
  const std::uint64_t paid_then = paid_by_earlier_payers(earlier);
  const std::uint64_t paid_now = paid_by_earlier_payers(input);
  if (input.ruling->verdict == ReviewDecision::decline) {
    return has_same_cover && paid_now >= paid_then &&
           earlier.settlement.terms.unbroken_from_day == input.settlement.terms.unbroken_from_day;
  }
  const RulingEntries& entries = input.ruling->entries;
  if (entries.expenses.empty() && entries.refused_items.empty()) return true;
  if (!has_same_cover) return false;
  const bool is_unclear = !expenses_if_all_refuse(input).empty();
  if (paid_now == paid_then) return !is_unclear || !expenses_if_all_refuse(earlier).empty();
  return !is_unclear && std::ranges::all_of(entries.expenses, [&](const RecognizedExpense& one) {
    const Liability* const liability = input.product.find_liability(one.liability);
    return liability != nullptr && liability->terms.benefit;
  });
}

/// What a bill says about the treatment. An adjuster's entry can rest on any of it.
Bytes treatment_of(const ClaimPayload& bill) {
  BillDetails details;
  details.kind = bill.details.kind;
  details.registration = bill.details.registration;
  details.prescription = bill.details.prescription;
  BillAdditions codes;
  codes.diagnosis_codes = bill.additions.diagnosis_codes;
  Bytes out = encode(bill.admitted_day);
  append(out, encode(details));
  append(out, encode(bill.kind()));
  append(out, encode(codes));
  for (const Diagnosis& one : bill.diagnoses) append(out, encode(one));
  return out;
}

/// Engine 5: whether the ruling holds for the same bill with other payers, cover or sums.
bool holds_for_same_bill(DecisionInput earlier, DecisionInput input) {
  earlier.accumulators = input.settlement.standing->before;
  input.ruling = earlier.ruling;
  std::set<DecisionReason> answered = doubts_without_ruling(earlier);
  // An adjuster can enter a benefit while another bill uses it up.
  for (const RecognizedExpense& one : input.ruling->entries.expenses) {
    if (one.amount > 0) answered.insert({ReasonCode::liability_by_person, one.liability});
  }
  return check_ruling(input) && has_same_grounds(earlier, input) &&
         std::ranges::includes(answered, doubts_without_ruling(input)) &&
         !is_large(input, decide(input));
}

}  // namespace

std::vector<std::optional<std::uint16_t>> item_places(const DecisionInput& earlier,
                                                      const DecisionInput& input) {
  const ComparedBill from(earlier);
  const ComparedBill to(input);
  std::vector<std::optional<std::uint16_t>> out(from.size());
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = from.place_in(to, i);
  return out;
}

std::optional<Ruling> carried_ruling(const DecisionInput& earlier, const DecisionInput& input) {
  Ruling out = *earlier.ruling;
  if (input.engine >= 5 && input.settlement.standing && !input.settlement.is_corrected) {
    return holds_for_same_bill(earlier, input) ? earlier.ruling : std::nullopt;
  }
  // Nothing says for which part of the bill a claim was declined.
  if (out.verdict != ReviewDecision::accept) return std::nullopt;
  if (input.engine >= 5 && out.entries != RulingEntries{} &&
      treatment_of(earlier.payload) != treatment_of(input.payload))
    return std::nullopt;
  // An entered fact must not override what the correction states or shows.
  if (const FactValues now = known_facts(input.payload, 0);
      !out.entries.facts.empty() && now != known_facts(earlier.payload, 0) &&
      now != known_facts(earlier.payload, 0, out.entries.facts))
    return std::nullopt;
  DecisionInput ruled = input;
  ruled.ruling = out;  // its facts select the same liabilities in both versions
  const ComparedBill from(earlier);
  const ComparedBill to(ruled);
  if (!from.is_computable() || !to.is_computable()) return std::nullopt;
  const auto is_unchanged = [&](const RecognizedExpense& one) {
    return from.items_of(one.liability) == to.items_of(one.liability);
  };
  // A refusal can be about the treatment, whatever the day or the amount of its line.
  const auto has_more = [&](const RefusedItem& one) { return from.has_more_like(to, one.item); };
  const bool fits = std::ranges::includes(from.doubts(), to.doubts()) &&
                    std::ranges::none_of(out.entries.refused_items, has_more) &&
                    std::ranges::all_of(out.entries.expenses, is_unchanged) &&
                    move_entries(from, to, out.entries.item_classes) &&
                    move_entries(from, to, out.entries.refused_items);
  if (!fits) return std::nullopt;
  ruled.ruling = out;
  const bool holds = check_ruling(ruled) && (input.engine < 5 || has_same_grounds(earlier, ruled));
  return holds ? std::optional(out) : std::nullopt;
}

}  // namespace baolian::contracts
