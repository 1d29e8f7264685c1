/// Bills that another bill of the file replaces or cancels (docs/fhir-profile.md, section 3).
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/normalized_text.h"
#include "fhir/fhir_stays.h"
#include "fhir/money.h"

namespace baolian::fhir {
namespace {

std::optional<SignedAmount> amount_in(const JsonNode* money) {
  const JsonNode* value = money == nullptr ? nullptr : money->find("value");
  if (value == nullptr || value->kind != JsonNode::Kind::number) return std::nullopt;
  const auto amount = parse_signed_amount(value->text, kMinorDigitsMax);
  return amount ? std::optional(*amount) : std::nullopt;
}

bool is_credit_note(const BundleEntry& bill) {
  const auto total = amount_in(bill.resource->find("total"));
  return total && total->is_negative;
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
  const JsonNode* items = bill.resource->find("item");
  if (items == nullptr) return out;
  for (const JsonNode& item : items->items) {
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

std::string text_in(const JsonNode& node, std::string_view key) {
  const JsonNode* member = node.find(key);
  return member == nullptr ? std::string() : normalized(member->text);
}

/// The letters and digits of a number or of a reference's last part, without leading zeros.
std::string plain_number(const JsonNode* node, std::string_view key) {
  std::string out = node == nullptr ? std::string() : text_in(*node, key);
  if (key == "reference") out.erase(0, out.find_last_of("/:") + 1);  // npos + 1 is 0
  std::erase_if(out, [](char c) { return (c < '0' || c > '9') && (c < 'A' || c > 'Z'); });
  return out.erase(0, out.find_first_not_of('0'));
}

/// Whether a reference that leads nowhere has a number of this bill in another spelling.
bool resembles(const JsonNode& reference, const BundleEntry& bill) {
  std::set<std::string> numbers{plain_number(bill.resource, "id")};
  if (const JsonNode* identifiers = bill.resource->find("identifier")) {
    for (const JsonNode& one : identifiers->items) numbers.insert(plain_number(&one, "value"));
  }
  numbers.erase("");
  return numbers.contains(plain_number(reference.find("identifier"), "value")) ||
         numbers.contains(plain_number(&reference, "reference")) ||
         numbers.contains(plain_number(&reference, "display"));
}

class ReplacedBills {
 public:
  ReplacedBills(const Bundle& bundle, std::vector<Stay>& stays) : bundle_(bundle), stays_(stays) {}

  std::vector<ReplacedBill> remove() {
    for (Stay& stay : stays_) cancel_credited(stay);
    remove_found();
    for (const Stay& stay : stays_) {
      for (const BundleEntry* bill : stay.claims) add_numbers(*bill);
    }
    for (Stay& stay : stays_) {
      for (const BundleEntry* bill : stay.claims) look_at_related(stay, *bill);
    }
    remove_found();
    return std::move(out_);
  }

 private:
  static void refuse(Stay& stay, Errc code, std::string what) {
    if (!stay.refused) stay.refused = fail(code, std::move(what));
  }

  void add(const BundleEntry* bill, const char* reason) {
    if (found_.insert(bill).second) out_.push_back({bill, reason});
  }

  void remove_found() {
    for (Stay& stay : stays_) {
      std::erase_if(stay.claims, [&](const BundleEntry* bill) { return found_.contains(bill); });
    }
  }

  void cancel_credited(Stay& stay) {
    if (std::none_of(stay.claims.begin(), stay.claims.end(),
                     [](const BundleEntry* bill) { return is_credit_note(*bill); })) {
      return;
    }
    std::multimap<std::vector<std::string>, const BundleEntry*> charged;
    for (const BundleEntry* bill : stay.claims) {
      if (!is_credit_note(*bill)) charged.emplace(charges_of_bill(*bill, false), bill);
    }
    for (const BundleEntry* note : stay.claims) {
      if (!is_credit_note(*note)) continue;
      const auto credited = charges_of_bill(*note, true);
      const auto bill = credited.empty() ? charged.end() : charged.find(credited);
      if (bill == charged.end()) {
        refuse(stay, Errc::bad_amount,
               note->place() +
                   ": the total is negative, and the stay has no bill with the same lines "
                   "that this credit note cancels; send only the corrected bill, with "
                   "returns as negative lines");
        continue;
      }
      add(bill->second, "a credit note cancels it");
      add(note, "it is a credit note for another bill");
      charged.erase(bill);
    }
  }

  void add_numbers(const BundleEntry& bill) {
    bills_.insert(&bill);
    const JsonNode* identifiers = bill.resource->find("identifier");
    if (identifiers == nullptr) return;
    for (const JsonNode& one : identifiers->items) {
      by_number_.emplace(std::pair(text_in(one, "system"), text_in(one, "value")), &bill);
    }
  }

  /// The bill of the file to which the relation leads, by reference or by number; null if none
  /// does.
  const BundleEntry* target_of(const BundleEntry& bill, const JsonNode& related) const {
    const JsonNode* reference = related.find("claim");
    if (reference == nullptr) return nullptr;
    const BundleEntry* target = bundle_.resolve(bill, reference);
    if (target != nullptr) return bills_.contains(target) && target != &bill ? target : nullptr;
    const JsonNode* number = reference->find("identifier");
    if (number == nullptr || text_in(*number, "value").empty()) return nullptr;
    const auto [first, last] =
        by_number_.equal_range(std::pair(text_in(*number, "system"), text_in(*number, "value")));
    const auto found =
        std::find_if(first, last, [&](const auto& one) { return one.second != &bill; });
    return found == last ? nullptr : found->second;
  }

  /// Otherwise a mistake in the relation would get both bills paid.
  void check_names_no_other(Stay& stay, const BundleEntry& bill, const JsonNode* reference) const {
    if (reference == nullptr || bundle_.resolve(bill, reference) != nullptr) return;
    for (const BundleEntry* other : stay.claims) {
      if (other == &bill || !resembles(*reference, *other)) continue;
      refuse(stay, Errc::fhir_invalid,
             bill.place() + ": related seems to name " + other->place() +
                 ", but in another spelling; copy system and value of its identifier, or send only "
                 "the valid bill");
    }
  }

  void look_at_related(Stay& stay, const BundleEntry& bill) {
    const JsonNode* related = bill.resource->find("related");
    if (related == nullptr) return;
    for (const JsonNode& one : related->items) {
      const BundleEntry* target = target_of(bill, one);
      const JsonNode* relationship = one.find("relationship");
      const auto is = [&](std::string_view code) {
        const auto found = has_code(relationship, code, bill.place());
        return found && *found;
      };
      if (target == nullptr) {
        if (!is("associated")) check_names_no_other(stay, bill, one.find("claim"));
      } else if (is("prior") || is("replaces")) {
        add(target, "another bill replaces it");
      } else if (!is("associated")) {
        refuse(stay, Errc::fhir_invalid,
               bill.place() +
                   ": related names another bill of the file, but not whether this one "
                   "replaces it; use the relationship prior, replaces or associated");
      }
    }
  }

  const Bundle& bundle_;
  std::vector<Stay>& stays_;
  std::vector<ReplacedBill> out_;
  std::set<const BundleEntry*> found_;  ///< the bills in out_
  std::set<const BundleEntry*> bills_;  ///< all that are left
  std::multimap<std::pair<std::string, std::string>, const BundleEntry*> by_number_;
};

}  // namespace

std::vector<ReplacedBill> remove_replaced(const Bundle& bundle, std::vector<Stay>& stays) {
  return ReplacedBills(bundle, stays).remove();
}

}  // namespace baolian::fhir
