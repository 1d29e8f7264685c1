/// Bills that another bill of the file replaces or cancels (docs/spec/bills.md, section 3).
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/fhir_person.h"
#include "formats/fhir/fhir_stays.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

std::optional<SignedAmount> amount_in(const JsonNode* money) {
  const JsonNode* value = member_in(money, "value");
  if (value == nullptr || value->kind != JsonNode::Kind::number) return std::nullopt;
  const auto amount = parse_signed_amount(value->text, kMinorDigitsMax);
  return amount ? std::optional(*amount) : std::nullopt;
}

/// Total and lines of a bill as sorted texts. With `is_reversed`, all amounts have the other sign.
/// Empty if an amount is missing or cannot be read.
std::vector<std::string> charges_of_bill(const BundleEntry& bill, bool is_reversed) {
  std::vector<std::string> out;
  const auto add = [&](std::string text, const JsonNode* money) {
    const auto amount = amount_in(money);
    if (!amount) return false;
    const bool is_negative = amount->value > 0 && amount->is_negative != is_reversed;
    out.push_back(std::move(text) + (is_negative ? "-" : "+") + std::to_string(amount->value));
    return true;
  };
  if (!add("", bill.resource->find("total"))) return {};
  for (const JsonNode& item : bill.resource->items_of("item")) {
    const auto codings = codings_of(item.find("productOrService"), bill.place());
    if (!codings.has_value()) return {};
    std::set<std::string> codes;
    for (const Coding& coding : *codings) {
      codes.insert(normalized(coding.system) + '|' + normalized(coding.code));
    }
    std::string text;
    for (const std::string& code : codes) text += code + ' ';
    if (!add(std::move(text), item.find("net"))) return {};
  }
  std::sort(out.begin(), out.end());
  return out;
}

/// The first of these members that the bill has. An Invoice that could not be converted to a Claim
/// still has the member names of an Invoice.
const JsonNode* first_member(const BundleEntry& bill, std::initializer_list<const char*> keys) {
  for (const char* key : keys) {
    if (const JsonNode* found = bill.resource->find(key)) return found;
  }
  return nullptr;
}

const JsonNode* total_of(const BundleEntry& bill) {
  return first_member(bill, {"total", "totalGross", "totalNet"});
}

/// Whether the member `key` of the node, or of any node below it, passes the test.
template <typename Test>
bool has_text(const JsonNode* node, std::string_view key, const Test& test) {
  if (node == nullptr) return false;
  if (test(text_in(node, key))) return true;
  return std::ranges::any_of(node->items,
                             [&](const JsonNode& one) { return has_text(&one, key, test); });
}

/// Whether the type calls the bill a credit note. Some programs write its amounts without a sign.
bool has_credit_type(const BundleEntry& bill) {
  const auto is_credit = [](const std::string& text) {
    const auto has = [&](const char* word) { return text.contains(word); };
    // 381 is the document code of UN/CEFACT.
    return text == "381" ||
           std::ranges::any_of(std::array{"CREDIT", "REFUND", "红字", "红冲", "冲红", "退费"}, has);
  };
  return std::ranges::any_of(std::array{"code", "display", "text"}, [&](const char* key) {
    return has_text(bill.resource->find("type"), key, is_credit) ||
           has_text(bill.resource->find("subType"), key, is_credit);
  });
}

/// For a bill that is not read, and so may have any form.
bool may_be_credit_note(const BundleEntry& bill) {
  const JsonNode* amounts = total_of(bill);
  if (amounts == nullptr) amounts = first_member(bill, {"item", "lineItem"});
  return has_credit_type(bill) ||
         has_text(amounts, "value", [](const std::string& text) { return text.starts_with('-'); });
}

/// The runs of letters and of digits, these without leading zeros, each between spaces: "No.0017"
/// gives " NO 17 ". Empty if there is none.
std::string words_of(std::string_view text) {
  std::string out;
  char before = ' ';  // 'A' after a letter, '1' within a number
  for (const char c : normalized(text)) {
    const char kind = c >= 'A' && c <= 'Z' ? 'A' : c >= '0' && c <= '9' ? '1' : ' ';
    if (kind != before && !out.ends_with(' ')) out += ' ';
    if (c == '0' && before != '1') continue;
    if (kind != ' ') out += c;
    before = kind;
  }
  if (!out.ends_with(' ')) out += ' ';
  return out == " " ? "" : out;
}

/// Whether any text of a relation has these words, whatever form the relation has.
bool mentions(const JsonNode& node, const std::string& words) {
  if (node.kind == JsonNode::Kind::text || node.kind == JsonNode::Kind::number) {
    return !words.empty() && words_of(node.text).find(words) != std::string::npos;
  }
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    const bool is_vocabulary =
        i < node.keys.size() && (node.keys[i] == "system" || node.keys[i] == "relationship");
    if (!is_vocabulary && mentions(node.items[i], words)) return true;
  }
  return false;
}

/// Whether a relation has the id or a number of this bill, in any spelling.
bool resembles(const JsonNode& relation, const BundleEntry& bill) {
  if (mentions(relation, words_of(bill.id)) || mentions(relation, words_of(bill.full_url))) {
    return true;
  }
  return std::ranges::any_of(bill.resource->items_of("identifier"), [&](const auto& one) {
    // Many invoices have the same code.
    return !text_in(&one, "system").ends_with("/INVOICE-CODE") &&
           mentions(relation, words_of(text_in(&one, "value")));
  });
}

/// A single relation is sometimes written without its list.
std::span<const JsonNode> relations_of(const BundleEntry& bill) {
  const JsonNode* related = bill.resource->find("related");
  if (related == nullptr) return {};
  if (related->kind == JsonNode::Kind::list) return related->items;
  return {related, 1};
}

bool have_same(const BundleEntry& a, const BundleEntry& b, std::string_view key) {
  const JsonNode* of_a = a.resource->find(key);
  const JsonNode* of_b = b.resource->find(key);
  return of_a == nullptr || of_b == nullptr ? of_a == of_b : same_content(*of_a, *of_b);
}

/// Beyond this, a stay is refused: each of its relations is compared with each of its bills.
constexpr std::size_t kBillsMax = 256;

/// A relation that is not understood refuses its stay. Otherwise both bills would be paid.
class ReplacedBills {
 public:
  ReplacedBills(const Bundle& bundle, std::vector<Stay>& stays) : bundle_(bundle), stays_(stays) {}

  std::vector<ReplacedBill> remove(const std::vector<UnreadBill>& unread) {
    for (Stay& stay : stays_) {
      if (stay.claims.size() > kBillsMax) {
        stay.refuse(fail_at(Errc::limit_exceeded, stay.encounter->place(),
                            "a stay has at most 64 invoices"));
        continue;
      }
      for (const BundleEntry* bill : stay.claims) add_numbers(stay, *bill);
    }
    std::vector<std::pair<Stay*, const BundleEntry*>> replacing;
    for (Stay& stay : stays_) {
      if (stay.claims.size() > kBillsMax) continue;
      cancel_credited(stay);
      // What a bill replaced stays replaced when a credit note cancels that bill.
      for (const BundleEntry* bill : stay.claims) {
        if (is_credit_note(*bill)) continue;
        replacing.emplace_back(&stay, bill);
        if (!has_credit_type(*bill)) continue;
        stay.refuse(
            fail_at(Errc::bad_amount, bill->place(),
                    "its type is that of a credit note, but its total is not negative; give its "
                    "amounts a minus sign, or send only the valid bills"));
      }
    }
    remove_found();
    for (const auto& [stay, bill] : replacing) look_at_related(*stay, *bill);
    std::vector<const UnreadBill*> valid;
    for (const UnreadBill& one : unread) {
      const BundleEntry& bill = *one.bill;
      const bool is_draft = text_in(bill.resource, "status") == "DRAFT";
      if (!is_draft && !is_cancelled_bill(bill)) valid.push_back(&one);
      // A valid Invoice may be a part of a Claim that counts.
      if (!is_draft && (bill.type == "Claim" || is_cancelled_bill(bill))) add_unpaid(bill);
    }
    for (const UnreadBill* one : valid) refuse_related_stays(*one->bill);
    refuse_circles();
    remove_found();
    for (const ReplacedBill& one : out_) add_unpaid(*one.bill);
    for (const UnreadBill* one : valid) {
      if (may_be_credit_note(*one->bill)) refuse_credited_stays(*one);
    }
    for (const UnreadBill& one : unmatched_) refuse_credited_stays(one);
    return std::move(out_);
  }

 private:
  using Bills = std::vector<const BundleEntry*>;

  void add(const BundleEntry* bill, const char* reason) {
    if (found_.insert(bill).second) out_.push_back({bill, reason});
  }

  void remove_found() {
    for (Stay& stay : stays_) {
      const auto is_found = [&](const BundleEntry* bill) { return found_.contains(bill); };
      for (const BundleEntry* bill : stay.claims) {
        if (is_found(bill)) stay.void_bills.push_back(bill);
      }
      std::erase_if(stay.claims, is_found);
    }
    for (const BundleEntry* bill : found_) stay_of_.erase(bill);
  }

  void cancel_credited(Stay& stay) {
    const auto is_note = [](const BundleEntry* bill) { return is_credit_note(*bill); };
    if (std::ranges::none_of(stay.claims, is_note)) return;
    std::map<std::vector<std::string>, Bills> charged;
    for (const BundleEntry* bill : stay.claims) {
      if (!is_credit_note(*bill)) charged[charges_of_bill(*bill, false)].push_back(bill);
    }
    for (const BundleEntry* note : stay.claims) {
      if (!is_credit_note(*note)) continue;
      const Bills named = named_by(*note);
      if (named.size() == 1 && named[0] != nullptr && is_cancelled_bill(*named[0])) {
        add(note, "it is a credit note for another bill");
        continue;
      }
      // The note may name the wrong Encounter.
      for (const BundleEntry* target : named) {
        const auto other = stay_of_.find(target);
        if (other != stay_of_.end() && other->second != &stay)
          refuse_for_unread(*other->second, *note);
      }
      const auto credited = charges_of_bill(*note, true);
      Bills& bills = charged[credited];
      if (credited.empty() || bills.empty()) {
        unmatched_.push_back({note, {}, true});
        stay.refuse(fail_at(Errc::bad_amount, note->place(),
                            "the total is negative, and the stay has no bill with the same lines "
                            "that this credit note cancels; send only the corrected bill, with "
                            "returns as negative lines"));
        continue;
      }
      const BundleEntry* bill = credited_one(stay, *note, named, bills);
      add(bill, "a credit note cancels it");
      add(note, "it is a credit note for another bill");
      std::erase(bills, bill);
    }
  }

  /// What a credit note says that it cancels; null for a relation that leads to no single entry.
  Bills named_by(const BundleEntry& note) const {
    std::set<const BundleEntry*> out;
    for (const JsonNode& one : relations_of(note)) {
      if (one.items.empty() && one.text.empty()) continue;
      if (!is_replacing(note, one) && is(note, one, "associated")) continue;
      const Bills targets = targets_of(note, one);
      out.insert(targets.size() == 1 ? targets[0] : bundle_.resolve(note, one.find("claim")));
    }
    return {out.begin(), out.end()};
  }

  /// Which of the bills with the note's lines it cancels: a new issue may differ only in who paid.
  const BundleEntry* credited_one(Stay& stay, const BundleEntry& note, const Bills& named,
                                  const Bills& bills) const {
    const auto is_one_of_them = [&](const Bills& some) {
      return some.size() == 1 && std::ranges::count(bills, some[0]) > 0;
    };
    if (is_one_of_them(named)) return named[0];
    if (!named.empty()) {
      stay.refuse(invalid_at(note.place(),
                             "this credit note has the lines of one bill, but related names "
                             "another one, or none of the file; send only the valid bills"));
    }
    for (const BundleEntry* one : bills) {
      for (const JsonNode& relation : relations_of(*one)) {
        const Bills replaced = targets_of(*one, relation);
        if (is_replacing(*one, relation) && is_one_of_them(replaced)) return replaced[0];
      }
    }
    const auto is_alike = [&](const BundleEntry* other) {
      return have_same(*bills[0], *other, "extension") && have_same(*bills[0], *other, "item");
    };
    if (stay.has_cancelled_bill || !std::ranges::all_of(bills, is_alike)) {
      stay.refuse(invalid_at(note.place(),
                             "this credit note fits several bills; name the cancelled one in "
                             "related, or send only the valid bill"));
    }
    return bills[0];
  }

  void add_numbers(Stay& stay, const BundleEntry& bill) {
    stay_of_.emplace(&bill, &stay);
    for (const JsonNode& one : bill.resource->items_of("identifier")) {
      by_number_[{text_in(&one, "system"), text_in(&one, "value")}].insert(&bill);
    }
  }

  /// The other bills of the file to which the relation leads, by reference or by number. A number
  /// counts in the bill's own stay first: invoices with different codes can share it.
  Bills targets_of(const BundleEntry& bill, const JsonNode& relation) const {
    const auto is_other = [&](const BundleEntry* one) {
      return one != &bill && stay_of_.contains(one);
    };
    const JsonNode* reference = relation.find("claim");
    if (const BundleEntry* target = bundle_.resolve(bill, reference)) {
      return is_other(target) ? Bills{target} : Bills{};
    }
    const JsonNode* number = member_in(reference, "identifier");
    if (text_in(number, "value").empty()) return {};
    const auto found = by_number_.find({text_in(number, "system"), text_in(number, "value")});
    if (found == by_number_.end()) return {};
    const auto own = stay_of_.find(&bill);
    Bills of_file;
    Bills of_stay;
    for (const BundleEntry* one : found->second) {
      if (!is_other(one)) continue;
      of_file.push_back(one);
      if (own != stay_of_.end() && stay_of_.at(one) == own->second) of_stay.push_back(one);
    }
    return of_stay.empty() ? of_file : of_stay;
  }

  static bool is(const BundleEntry& bill, const JsonNode& relation, std::string_view code) {
    const auto found = has_code(relation.find("relationship"), {code}, bill.place());
    return found && *found;
  }
  static bool is_replacing(const BundleEntry& bill, const JsonNode& relation) {
    return is(bill, relation, "prior") || is(bill, relation, "replaces");
  }

  const BundleEntry* person_of(const Stay& stay) const {
    return bundle_.follow(*stay.encounter, subject_key(*stay.encounter));
  }
  bool is_same_person(const Stay& a, const Stay& b) const {
    return &a == &b || same_patient(bundle_, person_of(a), person_of(b));
  }

  /// For a relation of `from` that leads to no bill that counts. It follows the relations of a
  /// Claim that does not count, which may have replaced one that does.
  void check_names_no_other(Stay& stay, const BundleEntry& bill, const BundleEntry& from,
                            const JsonNode& relation, std::set<const BundleEntry*>& seen) const {
    const BundleEntry* target = bundle_.resolve(from, relation.find("claim"));
    if (target != nullptr && target != &from && !stay_of_.contains(target)) {
      if (seen.size() > kBillsMax || !seen.insert(target).second) return;
      for (const JsonNode& next : relations_of(*target)) {
        if (!is(*target, next, "associated")) check_names_no_other(stay, bill, *target, next, seen);
      }
      return;
    }
    for (const BundleEntry* other : stay.claims) {
      if (other == &bill || !resembles(relation, *other)) continue;
      stay.refuse(invalid_at(
          bill.place(),
          "related seems to name " + other->place() +
              ", but not directly or in another form; refer to that entry in related.claim, or "
              "send only the valid bill"));
    }
  }

  void look_at_related(Stay& stay, const BundleEntry& bill) {
    for (const JsonNode& one : relations_of(bill)) {
      if (!is_replacing(bill, one) && is(bill, one, "associated")) continue;
      const Bills targets = targets_of(bill, one);
      if (targets.empty()) {
        std::set<const BundleEntry*> seen;
        check_names_no_other(stay, bill, bill, one, seen);
        continue;
      }
      const bool is_by_number = bundle_.resolve(bill, one.find("claim")) == nullptr;
      const bool is_clear =
          targets.size() == 1 && (!is_by_number || is_same_person(stay, *stay_of_.at(targets[0])));
      if (!is_replacing(bill, one)) {
        stay.refuse(invalid_at(bill.place(),
                               "related names another bill of the file, but not whether this one "
                               "replaces it; use the relationship prior, replaces or associated"));
      } else if (is_clear) {
        add(targets[0], "another bill replaces it");
        replaced_by_.emplace(targets[0], &bill);
      } else {
        stay.refuse(invalid_at(bill.place(),
                               "the number in related is that of several bills, or of another "
                               "person's; refer to the entry itself, or send only the valid bill"));
      }
    }
  }

  /// Null if the bill names no Patient of the file.
  const BundleEntry* person_of(const BundleEntry& bill) const {
    const BundleEntry* found = bundle_.resolve(bill, first_member(bill, {"patient", "subject"}));
    return found != nullptr && found->type == "Patient" ? found : nullptr;
  }

  /// The stays that may be of the bill's person: all, if that is not known.
  const std::vector<Stay*>& stays_of_person(const BundleEntry& bill) {
    const BundleEntry* person = person_of(bill);
    const auto [found, is_new] = stays_of_person_.try_emplace(person);
    for (std::size_t i = 0; is_new && i < stays_.size(); ++i) {
      const BundleEntry* other = person_of(stays_[i]);
      if (person == nullptr || other == nullptr || same_patient(bundle_, person, other)) {
        found->second.push_back(&stays_[i]);
      }
    }
    return found->second;
  }

  static void refuse_for_unread(Stay& stay, const BundleEntry& bill) {
    if (stay.refused) return;
    stay.refuse(invalid_at(
        bill.place(),
        "it may correct a bill of the stay, but is no invoice of the stay; send only the "
        "valid bills, or send it in their form and with a line that names the Encounter"));
  }

  /// For a valid bill that is not read, but may replace one that is.
  void refuse_related_stays(const BundleEntry& bill) {
    for (const JsonNode& one : relations_of(bill)) {
      if (is(bill, one, "associated")) continue;
      // A claim of a pharmacy or doctor may name the stay's invoice for other reasons.
      if (!is_replacing(bill, one) && !may_be_credit_note(bill)) continue;
      for (const BundleEntry* target : targets_of(bill, one)) {
        refuse_for_unread(*stay_of_.at(target), bill);
      }
      for (Stay* stay : stays_of_person(bill)) {
        std::set<const BundleEntry*> seen;
        if (!stay->refused) check_names_no_other(*stay, bill, bill, one, seen);
      }
    }
  }

  void add_unpaid(const BundleEntry& bill) {
    const auto total = amount_in(total_of(bill));
    if (total && !may_be_credit_note(bill)) unpaid_[total->value].insert(person_of(bill));
  }

  /// A credit note that is not read refuses each stay that it may be for. It is harmless only if
  /// the file shows its bill, and no bill that counts has its amount.
  void refuse_credited_stays(const UnreadBill& note) {
    const auto total = amount_in(total_of(*note.bill));
    const auto unpaid = total ? unpaid_.find(total->value) : unpaid_.end();
    const BundleEntry* person = person_of(*note.bill);
    const bool is_explained = note.is_elsewhere || (person != nullptr && unpaid != unpaid_.end() &&
                                                    unpaid->second.contains(person));
    const auto has_its_amount = [&](const BundleEntry* bill) {
      const auto other = amount_in(total_of(*bill));
      return total && other && other->value == total->value;
    };
    const auto check = [&](Stay& stay) {
      if (stay.refused || stay.claims.empty()) return;
      if (!is_explained || std::ranges::any_of(stay.claims, has_its_amount)) {
        refuse_for_unread(stay, *note.bill);
      }
    };
    for (const std::size_t index : note.stays) check(stays_[index]);
    if (!note.stays.empty()) return;
    for (Stay* stay : stays_of_person(*note.bill)) check(*stay);
  }

  void refuse_circles() {
    for (const auto& [bill, first] : replaced_by_) {
      const BundleEntry* next = first;
      for (std::size_t i = 0; i < kBillsMax && next != bill && replaced_by_.contains(next); ++i) {
        next = replaced_by_.at(next);
      }
      if (next != bill) continue;
      stay_of_.at(bill)->refuse(invalid_at(
          bill->place(), "bills replace each other in a circle; send only the valid one"));
    }
  }

  const Bundle& bundle_;
  std::vector<Stay>& stays_;
  std::vector<ReplacedBill> out_;
  std::vector<UnreadBill> unmatched_;            ///< credit notes of a stay that has no such bill
  std::set<const BundleEntry*> found_;           ///< the bills in out_
  std::map<const BundleEntry*, Stay*> stay_of_;  ///< of all that are left
  std::map<const BundleEntry*, std::vector<Stay*>> stays_of_person_;
  /// The persons of the bills that do not count, by the total.
  std::map<std::uint64_t, std::set<const BundleEntry*>> unpaid_;
  std::map<const BundleEntry*, const BundleEntry*> replaced_by_;
  std::map<std::pair<std::string, std::string>, std::set<const BundleEntry*>> by_number_;
};

}  // namespace

bool is_credit_note(const BundleEntry& bill) {
  const auto total = amount_in(bill.resource->find("total"));
  return total && total->is_negative;
}

std::vector<ReplacedBill> remove_replaced(const Bundle& bundle, std::vector<Stay>& stays,
                                          const std::vector<UnreadBill>& unread) {
  return ReplacedBills(bundle, stays).remove(unread);
}

}  // namespace baolian::fhir
