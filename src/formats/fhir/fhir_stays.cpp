#include "formats/fhir/fhir_stays.h"

#include <algorithm>
#include <charconv>
#include <map>

#include "core/normalized_text.h"
#include "formats/fhir/fhir_charges.h"
#include "formats/fhir/fhir_details.h"
#include "formats/fhir/fhir_person.h"

namespace baolian::fhir {
namespace {

using contracts::ReportKind;

constexpr std::size_t kPartsDeep = 16;

/// Codes of HL7 v3 ActCode. Day surgery (SS) is a short stay; an observation (OBSENC) is not an
/// admission.
bool is_inpatient_class(std::string_view code) {
  return code == "IMP" || code == "ACUTE" || code == "NONAC" || code == "SS";
}

/// The class of an Encounter; empty if it has none. R4 has one Coding, R5 a list of
/// CodeableConcepts.
Result<std::string> class_of(const BundleEntry& entry) {
  const std::string place = entry.place();
  const JsonNode* node = entry.resource->find("class");
  if (node == nullptr) return std::string{};
  if (node->kind != JsonNode::Kind::list) {
    TRY(const JsonNode* coding, object_member(*entry.resource, "class", place));
    TRY(const std::string code, text_member(*coding, "code", 64, place));
    return normalized(code);
  }
  std::string out;
  for (const JsonNode& one : node->items) {
    TRY(const std::vector<Coding> codings, codings_of(&one, place));
    for (const Coding& coding : codings) {
      out = normalized(coding.code);
      if (is_inpatient_class(out)) return out;
    }
  }
  return out;
}

struct EncounterFacts {
  std::optional<ReportKind> kind;  ///< none: such Encounters are not reported
  Progress progress = Progress::other;
  std::string status;
  std::string class_code;
  bool is_ordinary_visit = false;
};

Result<EncounterFacts> facts_of(const BundleEntry& entry) {
  EncounterFacts out;
  TRY(out.status, text_member(*entry.resource, "status", 64, entry.place()));
  const std::string status = normalized(out.status);
  if (status == "FINISHED" || status == "COMPLETED") out.progress = Progress::finished;  // R4, R5
  if (status == "IN-PROGRESS") out.progress = Progress::going_on;
  if (status == "CANCELLED" || status == "ENTERED-IN-ERROR") out.progress = Progress::cancelled;
  TRY(out.class_code, class_of(entry));
  if (is_inpatient_class(out.class_code)) out.kind = ReportKind::inpatient_discharge;
  if (out.class_code != "AMB" && out.class_code != "EMER") return out;
  TRY(const auto stated, stated_kind(entry));
  out.is_ordinary_visit = stated == contracts::BillKind::outpatient;
  if (out.is_ordinary_visit) {
    out.kind = ReportKind::special_outpatient;
  } else if (stated && out.class_code == "AMB") {
    out.kind = static_cast<ReportKind>(*stated);
  }
  return out;
}

/// Why a resource is not the bill of a stay. Empty if it is one: an active Claim of use claim and
/// type institutional, or of a sale.
Result<std::string> why_no_bill(const BundleEntry& entry, bool is_of_sale) {
  if (entry.type != "Claim") return std::string("it is no Claim");
  const std::string place = entry.place();
  TRY(const std::string status, text_member(*entry.resource, "status", 64, place));
  TRY(const std::string use, text_member(*entry.resource, "use", 64, place));
  TRY(const JsonNode* type, object_member(*entry.resource, "type", place));
  TRY(const bool is_institutional, has_code(type, {"institutional"}, place));
  if (!same_normalized(status, "active")) return std::string("its status is not active");
  if (!same_normalized(use, "claim")) return std::string("its use is not claim");
  if (!is_institutional && !is_of_sale) return std::string("its type has no coding institutional");
  return std::string{};
}

/// Whether a Claim would be a bill of its stay if it were not cancelled.
bool was_bill(const BundleEntry& claim, bool is_of_sale) {
  const auto is_institutional = has_code(claim.resource->find("type"), {"institutional"}, "");
  return is_cancelled_bill(claim) && text_in(claim.resource, "use") == "CLAIM" &&
         (is_of_sale || (is_institutional && *is_institutional)) && !is_credit_note(claim);
}

/// The code for a message. Other text than a code could be personal data.
std::string shown_code(const std::string& code) {
  const bool is_code =
      !code.empty() && code.size() <= 16 && std::all_of(code.begin(), code.end(), [](char c) {
        return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '-';
      });
  return is_code ? code : "unknown";
}

std::string percent_decoded(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char* digits = text.data() + i + 1;
    unsigned char byte = 0;
    const bool is_escape = text[i] == '%' && i + 2 < text.size() &&
                           std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
    out += is_escape ? static_cast<char>(byte) : text[i];
    if (is_escape) i += 2;
  }
  return out;
}

/// The texts of a reference, and their parts: `Encounter?identifier=SYSTEM%7C7&status=finished`
/// has the number 7.
std::set<std::string> numbers_in(const JsonNode& reference) {
  std::set<std::string> out;
  for (const JsonNode& one : reference.items) out.merge(numbers_in(one));
  std::string text = normalized(reference.text);
  out.insert(text);
  text = percent_decoded(text.substr(0, text.find("/_HISTORY/")));
  for (const char* separators : {"?=|&,", "?=|&,/"}) {  // a number may have slashes
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = std::min(text.find_first_of(separators, begin), text.size());
      out.insert(normalized(text.substr(begin, end - begin)));
      begin = end + 1;
    }
  }
  out.erase("");
  return out;
}

class StayFinder {
 public:
  StayFinder(const Bundle& bundle, const FhirOptions& options)
      : bundle_(bundle), options_(options) {}

  FoundStays find() {
    for (const BundleEntry& entry : bundle_.entries()) {
      if (entry.type == "Encounter") look_at(entry);
    }
    for (const BundleEntry& entry : bundle_.contained()) {
      if (entry.type == "Encounter" && !add_copy(entry)) look_at(entry);
    }
    for (const BundleEntry* move : moves_) add_move(*move);
    for (const BundleEntry& entry : bundle_.entries()) {
      if (options_.may_sell && is_sale(entry)) add_sale(entry);
    }
    for (const BundleEntry& entry : bundle_.entries()) add_named(entry);
    for (const BundleEntry& entry : bundle_.contained()) {
      if (entry.type == "Condition") add_contained(entry);
    }
    for (const BundleEntry& entry : bundle_.entries()) {
      if (entry.type == "Invoice") add_invoice(entry);
    }
    for (const ReplacedBill& one : remove_replaced(bundle_, found_.stays, unread_)) {
      no_bills_[one.reason].push_back(one.bill->place());
    }
    for (Stay& stay : found_.stays) check_charged_once(stay);
    find_reversed();
    refuse_partial_bills();
    for (Stay& stay : found_.stays) {
      if (stay.progress == Progress::cancelled && !stay.claims.empty()) {
        stay.refuse(
            invalid_at(stay.encounter->place(), "an Encounter with status " +
                                                    shown_code(facts_of(*stay.encounter)->status) +
                                                    " has a valid bill; cancel both, or neither"));
      }
      if (stay.progress == Progress::finished || is_reported(stay)) continue;
      count_unfinished(*facts_of(*stay.encounter));
      if (stay.progress == Progress::cancelled) add_other(*stay.encounter, stay.progress);
    }
    std::erase_if(found_.stays, [](const Stay& stay) { return !is_reported(stay); });
    say_what_is_none();
    return std::move(found_);
  }

 private:
  static bool is_reported(const Stay& stay) {
    if (stay.is_reversed || !stay.claims.empty()) return true;
    if (stay.progress == Progress::cancelled) return false;
    if (stay.kind == ReportKind::pharmacy_sale) return stay.refused.has_value();
    // A contained Encounter may only describe where something else took place.
    return stay.progress == Progress::finished && !stay.encounter->is_contained;
  }

  /// A reversal takes money back. So a draft, or a valid bill in a form that is not read, prevents
  /// it: that may be the new issue.
  void find_reversed() {
    std::set<std::size_t> doubted;
    std::set<const BundleEntry*> persons;  // of such bills that name no stay; null = not known
    for (const UnreadBill& one : unread_) {
      const std::string use = text_in(one.bill->resource, "use");
      const bool is_request = use == "PREAUTHORIZATION" || use == "PREDETERMINATION";
      if (is_cancelled_bill(*one.bill) || is_request || one.is_elsewhere) continue;
      doubted.insert(one.stays.begin(), one.stays.end());
      if (one.stays.empty()) persons.insert(bundle_.follow(*one.bill, "patient"));
    }
    for (std::size_t i = 0; i < found_.stays.size(); ++i) {
      Stay& stay = found_.stays[i];
      if (!stay.claims.empty() || stay.void_bills.empty() || doubted.contains(i)) continue;
      const BundleEntry* own = bundle_.follow(*stay.encounter, subject_key(*stay.encounter));
      stay.is_reversed = std::ranges::none_of(persons, [&](const BundleEntry* person) {
        return person == nullptr || own == nullptr || same_patient(bundle_, person, own);
      });
    }
  }

  /// Without one of its invoices, a bill would pass as complete with too low an amount.
  void refuse_partial_bills() {
    const auto day = [](const JsonNode* period, std::string_view key) {
      return text_in(period, key).substr(0, 10);
    };
    for (Stay& stay : found_.stays) {
      if (unlinked_.empty() || stay.claims.empty() || stay.encounter->type != "Encounter") continue;
      const BundleEntry* own = bundle_.follow(*stay.encounter, subject_key(*stay.encounter));
      const JsonNode* const days = stay.encounter->resource->find("period");
      for (const BundleEntry* bill : unlinked_) {
        const BundleEntry* person = bundle_.follow(*bill, "patient");
        const JsonNode* const billed = bill->resource->find("billablePeriod");
        const bool is_apart =
            (!day(billed, "end").empty() && day(billed, "end") < day(days, "start")) ||
            (!day(days, "end").empty() && day(days, "end") < day(billed, "start"));
        if (own == nullptr || person == nullptr || is_apart || !same_patient(bundle_, person, own))
          continue;
        stay.refuse(
            invalid_at(bill->place(),
                       "this invoice of the patient names no Encounter of the file; give it "
                       "an item.encounter, or leave it out"));
      }
    }
  }

  void count_unfinished(const EncounterFacts& facts) {
    const bool is_inpatient = facts.kind == ReportKind::inpatient_discharge;
    ++unfinished_[{is_inpatient ? "inpatient" : "outpatient", shown_code(facts.status)}];
  }

  /// Adds messages about resources that a user could mistake for a stay or a bill.
  void say_what_is_none() {
    const auto say = [this](std::size_t count, const std::string& noun, const std::string& rest) {
      found_.passed_over.push_back(std::to_string(count) + " " + noun + (count == 1 ? " " : "s ") +
                                   rest);
    };
    for (const auto& [what, count] : unfinished_) {
      say(count, what.first + " encounter", "with status " + what.second + ": not finished");
    }
    for (const auto& [code, count] : other_classes_) {
      say(count, "finished encounter", "of class " + code + ": no inpatient stay");
    }
    if (conditions_astray_ > 0) {
      say(conditions_astray_, "Condition",
          "of an Encounter that is not in the file: no diagnosis, unless a stay or bill names it");
    }
    for (const auto& [reason, places] : no_bills_) {
      const std::string more =
          places.size() == 1 ? "" : " and " + std::to_string(places.size() - 1) + " more";
      found_.passed_over.push_back(places.front() + more + ": no bill of its stay, since " +
                                   reason);
    }
  }

  void look_at(const BundleEntry& entry) {
    if (const JsonNode* accounts = entry.resource->find("account")) accounts_[&entry] = accounts;
    for (const JsonNode& one : entry.resource->items_of("identifier")) {
      if (const JsonNode* value = one.find("value"))
        by_number_.emplace(normalized(value->text), &entry);
    }
    const Result<EncounterFacts> facts = facts_of(entry);
    if (!facts.has_value()) return add_stay(entry, facts.error());
    if (whole_of(entry) != &entry) {
      moves_.push_back(&entry);
    } else if (!facts->kind) {
      if (facts->progress == Progress::finished) ++other_classes_[shown_code(facts->class_code)];
      add_other(entry, facts->progress);
    } else if (facts->progress == Progress::other) {
      count_unfinished(*facts);
      add_other(entry, facts->progress);
    } else {
      add_stay(entry, std::nullopt);
      Stay& stay = found_.stays.back();
      stay.kind = *facts->kind;
      stay.progress = facts->progress;
      stay.is_ordinary_visit = facts->is_ordinary_visit;
      stay.is_emergency = facts->class_code == "EMER";
    }
  }

  void add_other(const BundleEntry& entry, Progress progress) {
    if (entry.is_contained) return;
    found_.other_encounters.push_back(
        {.encounter = &entry, .encounters = {&entry}, .refused = {}, .progress = progress});
  }

  /// Claims with the same number are the invoices of one sale.
  void add_sale(const BundleEntry& claim) {
    const Result<std::string> number = sale_number(claim);
    if (number) {
      const auto [known, is_new] = sales_.emplace(normalized(*number), found_.stays.size());
      stay_of_.emplace(&claim, known->second);
      if (!is_new) return;
    }
    add_stay(claim, number ? std::nullopt : std::optional(number.error()));
    found_.stays.back().kind = ReportKind::pharmacy_sale;
  }

  void add_stay(const BundleEntry& entry, std::optional<Error> refused) {
    stay_of_.emplace(&entry, found_.stays.size());
    found_.stays.push_back(
        {.encounter = &entry, .encounters = {&entry}, .refused = std::move(refused)});
  }

  /// Adds the Encounter to a known stay if it is a copy of that stay's Encounter, and returns
  /// whether it is. Each resource that contains an Encounter has its own copy.
  bool add_copy(const BundleEntry& entry) {
    for (std::size_t i = 0; i < found_.stays.size(); ++i) {
      if (!same_content(*found_.stays[i].encounter->resource, *entry.resource)) continue;
      found_.stays[i].encounters.insert(&entry);
      stay_of_.emplace(&entry, i);
      return true;
    }
    return false;
  }

  /// The stay that a transfer between wards is part of, or the therapy course of a session. A
  /// newborn's Encounter is part of the mother's, but is a stay of its own.
  const BundleEntry* whole_of(const BundleEntry& entry) const {
    const BundleEntry* out = &entry;
    const Result<EncounterFacts> own = facts_of(entry);
    if (!own.has_value() || own->kind == ReportKind::special_outpatient) return out;
    const ReportKind kind = own->kind.value_or(ReportKind::therapy_course);
    for (std::size_t i = 0; i < kPartsDeep; ++i) {
      const BundleEntry* above = bundle_.follow(*out, "partOf");
      if (above == nullptr || above->type != "Encounter" || above == &entry) return out;
      const Result<EncounterFacts> facts = facts_of(*above);
      if (!facts.has_value() || facts->kind != kind || !is_same_subject(entry, *above)) return out;
      out = above;
    }
    return out;
  }

  bool is_same_subject(const BundleEntry& a, const BundleEntry& b) const {
    return same_patient(bundle_, bundle_.follow(a, "subject"), bundle_.follow(b, "subject"));
  }

  /// Adds a transfer to its stay. If the stay has not ended, the transfer is ignored: it is not a
  /// discharge.
  void add_move(const BundleEntry& move) {
    const auto stay = stay_of_.find(whole_of(move));
    if (stay == stay_of_.end()) return;
    found_.stays[stay->second].encounters.insert(&move);
    stay_of_.emplace(&move, stay->second);
  }

  /// Finds a Condition's Encounter by a number in its reference, so that no exclusion is missed.
  /// Encounters of other persons do not count.
  std::set<const BundleEntry*> encounters_by_number(const BundleEntry& condition) const {
    const JsonNode* named = condition.resource->find("encounter");
    if (named == nullptr) return {};
    std::set<const BundleEntry*> out;
    for (const std::string& number : numbers_in(*named)) {
      const auto [first, last] = by_number_.equal_range(number);
      for (auto one = first; one != last; ++one) {
        const BundleEntry& encounter = *one->second;
        const bool is_known = bundle_.follow(condition, "subject") != nullptr &&
                              bundle_.follow(encounter, "subject") != nullptr;
        if (!is_known || is_same_subject(condition, encounter)) out.insert(&encounter);
      }
    }
    return out;
  }

  /// All entries that the resource refers to by `encounter` or `item[].encounter`. Malformed
  /// references are ignored, because the resource can be of any type.
  std::set<const BundleEntry*> encounters_named(const BundleEntry& entry) const {
    std::set<const BundleEntry*> out;
    const auto add_one = [&](const JsonNode* reference) {
      if (const BundleEntry* encounter = bundle_.resolve(entry, reference)) out.insert(encounter);
    };
    const auto add = [&](const JsonNode& owner) {
      add_one(owner.find("encounter"));
      for (const JsonNode& reference : owner.items_of("encounter")) add_one(&reference);
    };
    add(*entry.resource);
    if (out.empty() && entry.type == "Condition") return encounters_by_number(entry);
    for (const JsonNode& item : entry.resource->items_of("item")) add(item);
    return out;
  }

  static bool has_encounter(const std::set<const BundleEntry*>& entries) {
    return std::ranges::any_of(entries, [](const auto* one) { return one->type == "Encounter"; });
  }

  void add_named(const BundleEntry& entry) {
    const bool is_of_sale = entry.type == "Claim" && stay_of_.contains(&entry);
    const std::set<const BundleEntry*> encounters =
        is_of_sale ? std::set{&entry} : encounters_named(entry);
    const std::set<std::size_t> named = stays_among(encounters);
    if (entry.type == "Condition" && encounters.empty() && entry.resource->find("encounter")) {
      ++conditions_astray_;
    }
    const Result<std::string> no_bill = why_no_bill(entry, is_of_sale);
    const bool is_bill = no_bill.has_value() && no_bill->empty();
    if (is_bill && encounters.empty()) {
      no_bills_["no item.encounter leads to an Encounter of the file"].push_back(entry.place());
      if (!is_credit_note(entry)) unlinked_.push_back(&entry);
    }
    if (!is_of_sale && is_sale(entry)) {
      no_bills_["only a pharmacy reports sales"].push_back(entry.place());
    }
    if (entry.type == "Claim" && (!is_bill || named.empty())) {
      unread_.push_back({&entry, named, named.empty() && has_encounter(encounters)});
    }
    if (named.empty()) return;
    for (const std::size_t index : named) {
      Stay& stay = found_.stays[index];
      stay.named_by.insert(&entry);
      if (entry.type == "Claim") stay.has_bill = true;
      if (is_cancelled_bill(entry)) stay.has_cancelled_bill = true;
      if (was_bill(entry, is_of_sale)) stay.void_bills.push_back(&entry);
      if (!no_bill.has_value()) stay.refuse(no_bill.error());
      if (!is_bill) continue;
      stay.claims.push_back(&entry);
      if (named.size() == 1) continue;
      stay.refuse(
          invalid_at(entry.place(), "an invoice belongs to one inpatient stay; its items name " +
                                        std::to_string(named.size())));
    }
    if (entry.type == "Claim" && no_bill.has_value() && !no_bill->empty()) {
      no_bills_[*no_bill].push_back(entry.place());
    }
  }

  /// A contained Condition is of the Encounter that it names, else of the one that contains it.
  void add_contained(const BundleEntry& condition) {
    std::set<const BundleEntry*> encounters = encounters_named(condition);
    const auto& entries = bundle_.entries();
    const auto container =
        std::ranges::lower_bound(entries, condition.index, {}, &BundleEntry::index);
    const JsonNode* named = condition.resource->find("encounter");
    const JsonNode* reference = member_in(named, "reference");
    if (named == nullptr || (reference != nullptr && reference->text == "#")) {
      encounters.insert(&*container);
    }
    for (const std::size_t index : stays_among(encounters)) {
      found_.stays[index].named_by.insert(&condition);
    }
  }

  /// The Encounters that the Invoice's ChargeItems refer to, else those of its account.
  std::set<const BundleEntry*> encounters_charged(const BundleEntry& invoice) const {
    std::set<const BundleEntry*> out;
    for (const BundleEntry* charge : charges_of(bundle_, invoice)) {
      for (const char* key : {"context", "encounter"}) {  // R4, R5
        const BundleEntry* named = bundle_.follow(*charge, key);
        if (named != nullptr && named->type == "Encounter") out.insert(named);
      }
    }
    const JsonNode* account = invoice.resource->find("account");
    if (!out.empty() || account == nullptr) return out;
    for (const auto& [encounter, accounts] : accounts_) {
      const auto is_same = [&, from = encounter](const JsonNode& other) {
        return is_same_target(invoice, *account, *from, other);
      };
      if (std::ranges::any_of(accounts->items, is_same)) out.insert(encounter);
    }
    return out;
  }

  std::set<std::size_t> stays_among(const std::set<const BundleEntry*>& encounters) const {
    std::set<std::size_t> out;
    for (const BundleEntry* encounter : encounters) {
      if (const auto stay = stay_of_.find(encounter); stay != stay_of_.end()) {
        out.insert(stay->second);
      }
    }
    // A bill of a stay may also name an admission that was called off.
    const auto is_cancelled = [&](std::size_t index) {
      return found_.stays[index].progress == Progress::cancelled;
    };
    if (!std::ranges::all_of(out, is_cancelled)) std::erase_if(out, is_cancelled);
    return out;
  }

  /// Whether two references have the same target, even if the Bundle does not contain it.
  bool is_same_target(const BundleEntry& from_a, const JsonNode& a, const BundleEntry& from_b,
                      const JsonNode& b) const {
    const BundleEntry* target = bundle_.resolve(from_a, &a);
    if (target != nullptr) return target == bundle_.resolve(from_b, &b);
    const JsonNode* text_a = a.find("reference");
    const JsonNode* text_b = b.find("reference");
    return text_a != nullptr && text_b != nullptr && !text_a->text.empty() &&
           text_a->text == text_b->text;
  }

  /// Why an Invoice is not the bill of a stay. Empty if it is one.
  std::string why_no_bill_of(const BundleEntry& invoice, const std::set<std::size_t>& stays) const {
    const std::string status = text_in(invoice.resource, "status");
    if (status != "ISSUED" && status != "BALANCED")
      return "its status is neither issued nor balanced";
    if (stays.empty()) {
      return "neither the context of its ChargeItems nor its account leads to an inpatient stay";
    }
    // Claims and Invoices of a stay are the same bill, in the forms for the payer and for the
    // hospital.
    const auto& claims = found_.stays[*stays.begin()].claims;
    const bool has_claims = !claims.empty() && claims.front()->type == "Claim";
    return has_claims ? "the stay has Claims, which are read" : "";
  }

  const BundleEntry* keep_converted(const BundleEntry& invoice, JsonNode claim) {
    found_.converted.push_back(std::move(claim));
    found_.converted_entries.push_back(invoice);
    found_.converted_entries.back().resource = &found_.converted.back();
    return &found_.converted_entries.back();
  }

  /// An Invoice that is no bill of a stay can still say which bill counts.
  void add_unread_invoice(const BundleEntry& entry, const std::set<std::size_t>& charged) {
    if (is_cancelled_bill(entry)) {
      for (const std::size_t index : charged) found_.stays[index].has_cancelled_bill = true;
    }
    Result<JsonNode> claim = claim_of_invoice(bundle_, entry);
    const BundleEntry* bill = claim ? keep_converted(entry, *std::move(claim)) : &entry;
    if (is_cancelled_bill(entry) && !is_credit_note(*bill)) {
      for (const std::size_t index : charged) {
        found_.stays[index].void_bills.push_back(bill);
      }
    }
    unread_.push_back({bill, charged, charged.empty() && has_encounter(encounters_named(*bill))});
  }

  void add_invoice(const BundleEntry& entry) {
    const std::set<const BundleEntry*> encounters = encounters_charged(entry);
    const std::set<std::size_t> charged = stays_among(encounters);
    for (const std::size_t index : charged) found_.stays[index].has_bill = true;
    const std::string no_bill = why_no_bill_of(entry, charged);
    if (!no_bill.empty()) {
      add_unread_invoice(entry, charged);
      return no_bills_[no_bill].push_back(entry.place());
    }
    if (charged.size() > 1) {
      for (const std::size_t index : charged) {
        found_.stays[index].refuse(invalid_at(
            entry.place(),
            "an invoice belongs to one inpatient stay; its charges or its account name " +
                std::to_string(charged.size())));
      }
      return;
    }
    Stay& stay = found_.stays[*charged.begin()];
    Result<JsonNode> claim = claim_of_invoice(bundle_, entry);
    if (!claim.has_value()) return stay.refuse(claim.error());
    stay.claims.push_back(keep_converted(entry, *std::move(claim)));
    const bool is_by_account = !has_encounter(encounters_named(*stay.claims.back()));
    if (is_by_account && !std::ranges::includes(stay.encounters, encounters)) {
      stay.refuse(invalid_at(entry.place(),
                             "its account is also that of an Encounter outside of the stay; give "
                             "a line a ChargeItem whose context names the Encounter"));
    }
    invoice_of_.emplace(stay.claims.back(), &entry);
    stay.named_by.insert(&entry);
    for (const BundleEntry* charge : charges_of(bundle_, entry)) stay.named_by.insert(charge);
  }

  /// Only Invoices that count: a credit note and a new issue name the charges of the old one.
  void check_charged_once(Stay& stay) {
    for (const BundleEntry* bill : stay.claims) {
      const auto invoice = invoice_of_.find(bill);
      if (invoice == invoice_of_.end()) continue;
      for (const BundleEntry* charge : charges_of(bundle_, *invoice->second)) {
        if (charged_.insert(charge).second) continue;
        stay.refuse(invalid_at(bill->place(), "an earlier Invoice charges the same ChargeItem"));
      }
    }
  }

  const Bundle& bundle_;
  const FhirOptions& options_;
  FoundStays found_;
  std::vector<const BundleEntry*> moves_;
  std::map<const BundleEntry*, const JsonNode*> accounts_;    ///< of Encounters
  std::multimap<std::string, const BundleEntry*> by_number_;  ///< Encounters
  std::size_t conditions_astray_ = 0;
  std::vector<UnreadBill> unread_;
  std::vector<const BundleEntry*> unlinked_;  ///< valid invoices that name no Encounter
  std::map<const BundleEntry*, const BundleEntry*> invoice_of_;  ///< of a converted one
  std::set<const BundleEntry*> charged_;
  std::map<const BundleEntry*, std::size_t> stay_of_;
  std::map<std::string, std::size_t> sales_;                               ///< by number
  std::map<std::pair<std::string, std::string>, std::size_t> unfinished_;  ///< by class and status
  std::map<std::string, std::size_t> other_classes_;                       ///< finished ones
  std::map<std::string, std::vector<std::string>> no_bills_;  ///< ignored bills, by reason
};

/// The national codes in the Reference `key`, or else in the nearest organization that it leads to:
/// a ward or a doctor's role has those of its hospital.
std::vector<std::string> provider_codes_at(const Bundle& bundle, const BundleEntry& entry,
                                           std::string_view key) {
  constexpr int kLevelsMax = 8;                // references may form a circle
  constexpr std::size_t kIdentifiersMax = 64;  // many stays can name one organization
  std::vector<std::string> out;
  const auto add = [&](const JsonNode* identifier) {
    if (identifier == nullptr) return;
    const auto is_valid = is_in_use(*identifier, "");
    std::string code = text_in(identifier, "value");
    if (is_valid && *is_valid && is_provider_code(code)) out.push_back(std::move(code));
  };
  const BundleEntry* at = &entry;
  for (int level = 0; level < kLevelsMax && out.empty(); ++level) {
    add(member_in(at->resource->find(key), "identifier"));
    at = bundle.follow(*at, key);
    if (at == nullptr) break;
    key = at->type == "Organization" ? "partOf" : "organization";
    if (at->type != "Organization") continue;
    const auto identifiers = at->resource->items_of("identifier");
    for (const JsonNode& one : identifiers.first(std::min(identifiers.size(), kIdentifiersMax)))
      add(&one);
  }
  return out;
}

}  // namespace

bool is_cancelled_bill(const BundleEntry& entry) {
  const std::string status = text_in(entry.resource, "status");
  return (entry.type == "Claim" || entry.type == "Invoice") &&
         (status == "CANCELLED" || status == "ENTERED-IN-ERROR");
}

FoundStays find_stays(const Bundle& bundle, const FhirOptions& options) {
  return StayFinder(bundle, options).find();
}

Result<void> check_provider_codes(const std::vector<std::string>& stated,
                                  const std::vector<std::string>& own, const std::string& place) {
  bool names_other = false;
  for (const std::string& written : stated) {
    const std::string code = normalized(written);
    if (std::ranges::count(own, code) > 0) return ok();
    names_other = names_other || is_provider_code(code);
  }
  if (own.empty() || !names_other) return ok();
  return invalid_at(
      place,
      "the bill states the national code of another provider. Send it to that provider's node; or, "
      "for a campus of yours, add the code to provider_codes in node.toml");
}

Result<void> check_providers(const Bundle& bundle, const Stay& stay,
                             const std::vector<std::string>& own) {
  if (own.empty()) return ok();
  std::set<const BundleEntry*> entries = stay.encounters;
  entries.insert(stay.claims.begin(), stay.claims.end());
  entries.insert(stay.void_bills.begin(), stay.void_bills.end());
  for (const BundleEntry* entry : stay.named_by) {
    if (entry->type == "Invoice") entries.insert(entry);  // `claims` has a copy without the issuer
  }
  for (const BundleEntry* entry : entries) {
    for (const std::string_view key : {"serviceProvider", "provider", "issuer"}) {
      TRY(check_provider_codes(provider_codes_at(bundle, *entry, key), own, entry->place()));
    }
  }
  return ok();
}

}  // namespace baolian::fhir
