#include "formats/fhir/fhir_invoice.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/normalized_text.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kInvoiceCodeSystem =
    "https://baolian.example/fhir/NamingSystem/invoice-code";
constexpr std::string_view kPaymentExtension =
    "https://baolian.example/fhir/StructureDefinition/invoice-payment";
constexpr std::string_view kCatalogueExtension =
    "https://baolian.example/fhir/StructureDefinition/catalogue-class";
constexpr std::string_view kSelfPayExtension =
    "https://baolian.example/fhir/StructureDefinition/self-pay";

constexpr std::string_view kBaseCostSystem = "https://baolian.example/fhir/CodeSystem/added-item";
constexpr std::string_view kBaseCostCode = "BASE-COST";
constexpr std::string_view kBaseCostName =
    "base encounter cost, added by --base-cost-item (not in the source) "
    "就诊基础费用（按 --base-cost-item 添加，源文件中没有）";

/// An item, and its data that version 1 of the payload cannot contain.
struct ReadItem {
  Item item;
  std::vector<Coding> further_codes;
  bool is_credit = false;
  bool states_class = false;  ///< perhaps one that cannot be read
};

using CareTeam = std::map<std::string, std::string, std::less<>>;  // sequence -> practitioner

/// What all items of one invoice share.
struct ItemContext {
  StayContext& stay;
  const BundleEntry& claim;
  const CareTeam& team;
  std::map<ProblemCode, std::int64_t> faults = {};  ///< counts; one problem for each kind
};

Result<std::string> first_identifier(const JsonNode& resource, std::string_view place) {
  TRY(const auto identifiers, shared_list(resource, "identifier", place));
  for (const JsonNode& identifier : identifiers) {
    TRY(const bool is_valid, is_in_use(identifier, place));
    if (!is_valid) continue;
    TRY(std::string value, text_member(identifier, "value", kIdentifierBytesMax, place));
    if (!value.empty()) return value;
  }
  return std::string{};
}

Result<CareTeam> read_care_team(const Bundle& bundle, const BundleEntry& claim) {
  const std::string place = claim.place() + " careTeam";
  CareTeam out;
  TRY(const auto members, list_member(*claim.resource, "careTeam", place));
  for (const JsonNode& member : members) {
    TRY(const std::string sequence, number_member(member, "sequence", place));
    TRY(const JsonNode* provider, object_member(member, "provider", place));
    if (provider == nullptr) continue;
    TRY(const JsonNode* identifier, object_member(*provider, "identifier", place));
    std::string who;
    if (identifier != nullptr) {
      TRY(who, text_member(*identifier, "value", kIdentifierBytesMax, place));
    }
    const BundleEntry* practitioner = bundle.resolve(claim, provider);
    if (who.empty() && practitioner != nullptr && practitioner->type == "Practitioner") {
      TRY(who, first_identifier(*practitioner->resource, practitioner->place()));
    }
    if (who.empty()) {
      TRY(who, text_member(*provider, "display", kIdentifierBytesMax, place));
    }
    out.emplace(sequence, std::move(who));
  }
  return out;
}

// Reads code and number of the invoice. Returns false if the source has no number; then the number
// is the Claim's id, which is unique only on its server.
Result<bool> read_numbers(const BundleEntry& claim, Invoice& invoice,
                          std::set<std::string>& others) {
  const std::string place = claim.place();
  TRY(const auto identifiers, list_member(*claim.resource, "identifier", place));
  for (const JsonNode& identifier : identifiers) {
    TRY(const bool is_valid, is_in_use(identifier, place));
    if (!is_valid) continue;
    TRY(const std::string system, code_member(identifier, "system", kSystemBytesMax, place));
    TRY(std::string value, code_member(identifier, "value", kIdentifierBytesMax, place));
    if (same_normalized(system, kInvoiceCodeSystem)) {
      if (invoice.code.empty()) invoice.code = std::move(value);
    } else if (same_normalized(system, kInvoiceNumberSystem)) {
      if (invoice.number.empty()) invoice.number = std::move(value);
    } else if (!value.empty()) {
      others.insert(normalized(system) + '|' + normalized(value));
    }
  }
  if (!invoice.number.empty()) return true;
  invoice.code.clear();
  TRY(invoice.number, code_member(*claim.resource, "id", kIdentifierBytesMax, place));
  if (!invoice.number.empty()) return false;
  return invalid_at(place, "neither an invoice number nor an id; give the Claim an identifier");
}

constexpr std::array<std::string_view, 7> kPaymentParts = {
    "basic-pool", "serious-illness", "aid", "other-funds", "account", "cash", "rest"};

Error amount_missing(std::string_view place) {
  return invalid_at(place, "a part without valueMoney; give its amount, or leave it out");
}

// Reads the amount of one of our own extensions. It must not be absent, because it would count as
// 0.
Result<std::uint64_t> read_stated(StayContext& stay, const JsonNode& node, std::string_view place) {
  TRY(const JsonNode* money, object_member(node, "valueMoney", place));
  TRY(const std::optional<std::uint64_t> amount, stay.money.read(money, place));
  if (amount) return *amount;
  return amount_missing(place);
}

// Refuses unknown parts of a payment, because every part that others paid reduces the payable
// amount.
Result<void> check_parts(const JsonNode& payment, std::string_view place) {
  TRY(const auto parts, list_member(payment, "extension", place));
  for (const JsonNode& part : parts) {
    TRY(const std::string url, code_member(part, "url", kSystemBytesMax, place));
    if (!std::ranges::contains(kPaymentParts, url)) {
      return invalid_at(
          place,
          "a part has an unknown name; use basic-pool, serious-illness, aid, other-funds, "
          "account, cash or rest");
    }
  }
  return ok();
}

// Reads the parts of the invoice-payment extension. They must give the total: what is left may have
// been paid by a fund, and an insurer would pay it again.
// Before format 3 the payload has one field for medical aid and other funds: insurers pay neither
// again.
Result<void> read_payment(StayContext& stay, const BundleEntry& claim, Invoice& invoice,
                          std::vector<Problem>& problems) {
  const std::string place = claim.place() + " invoice-payment";
  TRY(const JsonNode* payment, extension(*claim.resource, kPaymentExtension, place));
  const auto part = [&](std::string_view url) -> Result<std::optional<std::uint64_t>> {
    if (payment == nullptr) return std::optional<std::uint64_t>{};
    TRY(const JsonNode* node, extension(*payment, url, place));
    if (node == nullptr) return std::optional<std::uint64_t>{};
    TRY(const std::uint64_t amount, read_stated(stay, *node, place));
    return std::optional(amount);
  };
  if (payment != nullptr) {
    TRY(check_parts(*payment, place));
  }
  TRY(invoice.basic_pool, part("basic-pool"));
  TRY(invoice.serious_illness, part("serious-illness"));
  TRY(invoice.aid, part("aid"));
  TRY(invoice.other_funds, part("other-funds"));
  TRY(invoice.account, part("account"));
  TRY(invoice.cash, part("cash"));
  TRY(invoice.rest, part("rest"));
  if (!invoice.total) return ok();

  std::uint64_t known = invoice.rest.value_or(0);
  for (const auto& amount : {invoice.basic_pool, invoice.serious_illness, invoice.aid,
                             invoice.other_funds, invoice.account, invoice.cash}) {
    TRY(known, add_amounts(known, amount.value_or(0)));
  }
  const std::int64_t left =
      static_cast<std::int64_t>(*invoice.total) - static_cast<std::int64_t>(known);
  // The engine takes an unknown rest for the patient's money, once any part is stated.
  if (payment != nullptr && !invoice.rest) invoice.rest = 0;
  if (left != 0) {
    problems.push_back({ProblemCode::payment_parts_mismatch, left});
  } else if (invoice.cash && invoice.rest > 0U) {
    // If the person's cash is stated, the rest has a payer that the bill does not name.
    problems.push_back(
        {ProblemCode::payment_parts_mismatch, static_cast<std::int64_t>(*invoice.rest)});
  }
  return ok();
}

Result<void> read_quantity(ItemContext& context, const JsonNode& node, std::string_view place,
                           ReadItem& out) {
  TRY(const JsonNode* quantity, object_member(node, "quantity", place));
  if (quantity == nullptr) return ok();
  TRY(const std::string text, number_member(*quantity, "value", std::string(place) + " quantity"));
  if (text.empty()) return ok();
  const Result<SignedAmount> millionths = parse_signed_amount(text, 6);
  // With a comparator such as "<" the number is a bound, not a quantity. The quantity of a return
  // may lack its minus sign, but that of a charge must not be negative.
  if (!millionths.has_value() || quantity->find("comparator") != nullptr ||
      (millionths->is_negative && !out.is_credit)) {
    ++context.faults[ProblemCode::quantity_unreadable];
    return ok();
  }
  out.item.quantity_millionths = millionths->value;
  return ok();
}

Result<void> read_item_extensions(ItemContext& context, const JsonNode& node,
                                  std::string_view place, ReadItem& out) {
  Item& item = out.item;
  TRY(const JsonNode* catalogue, extension(node, kCatalogueExtension, place));
  out.states_class = catalogue != nullptr;
  if (catalogue != nullptr) {
    TRY(const std::string code, code_member(*catalogue, "valueCode", kIdentifierBytesMax, place));
    const auto known = enum_from_name<CatalogueClass>(code);
    if (!known) ++context.faults[ProblemCode::catalogue_class_unreadable];
    item.catalogue_class = known.value_or(CatalogueClass::unknown);
  }
  TRY(const JsonNode* self_pay, extension(node, kSelfPayExtension, place));
  if (self_pay == nullptr) return ok();
  TRY(const JsonNode* money, object_member(*self_pay, "valueMoney", place));
  TRY(const std::optional<SignedAmount> amount, context.stay.money.read_signed(money, place));
  if (!amount) return amount_missing(place);
  item.self_pay = amount->value;
  if (item.amount && *item.self_pay > *item.amount) {
    ++context.faults[ProblemCode::self_pay_exceeds_amount];
  }
  return ok();
}

// "2026" and "2026-03" are valid FHIR dates without a day.
bool is_year_or_month(std::string_view text) {
  return text.size() <= 7 && text.find_first_not_of("0123456789-") == std::string_view::npos;
}

Result<void> read_item_day(ItemContext& context, const JsonNode& node, std::string_view place,
                           Item& item) {
  TRY(std::string text, text_member(node, "servicedDate", 64, place));
  TRY(const JsonNode* period, object_member(node, "servicedPeriod", place));
  if (text.empty() && period != nullptr) {
    TRY(text, text_member(*period, "start", 64, place));
  }
  if (text.empty()) return ok();
  if (is_year_or_month(text)) {
    ++context.faults[ProblemCode::item_date_incomplete];
    return ok();
  }
  const int zone = context.stay.utc_offset_minutes;
  TRY(const FhirTime time, with_place(place, parse_fhir_time(text, zone)));
  TRY(item.day, civil_day(time.at, zone));
  return ok();
}

Result<void> count_other_encounters(ItemContext& context, const JsonNode& node,
                                    std::string_view place) {
  TRY(const auto encounters, list_member(node, "encounter", place));
  const auto is_own = [&](const JsonNode& reference) {
    return context.stay.encounters.contains(context.stay.bundle.resolve(context.claim, &reference));
  };
  if (!std::ranges::all_of(encounters, is_own))
    ++context.faults[ProblemCode::other_encounters_named];
  return ok();
}

Result<std::string> prescriber_of(const JsonNode& node, const CareTeam& team,
                                  std::string_view place) {
  const JsonNode* sequences = node.find("careTeamSequence");
  if (sequences == nullptr) return std::string{};
  if (sequences->kind != JsonNode::Kind::list || sequences->items.empty() ||
      sequences->items.front().kind != JsonNode::Kind::number) {
    return invalid_at(place, "careTeamSequence must be a list of numbers");
  }
  const auto member = team.find(sequences->items.front().text);
  return member == team.end() ? std::string{} : member->second;
}

Result<ReadItem> read_item(ItemContext& context, const JsonNode& node, const std::string& place) {
  TRY(refuse_modifiers(node, place));
  ReadItem out;
  Item& item = out.item;
  TRY(const JsonNode* product, object_member(node, "productOrService", place));
  TRY(out.further_codes, codings_of(product, place));
  if (!out.further_codes.empty()) {
    item.code = std::move(out.further_codes.front().code);
    item.system = std::move(out.further_codes.front().system);
    out.further_codes.erase(out.further_codes.begin());
  }
  TRY(item.name, concept_name(product, place));
  TRY(const JsonNode* net, object_member(node, "net", place));
  if (net != nullptr) TRY(number_member(*net, "value", place + " net"));
  TRY(const std::optional<SignedAmount> amount, context.stay.money.read_signed(net, place));
  if (amount) {
    item.amount = amount->value;
    out.is_credit = amount->is_negative;
  }
  TRY(read_quantity(context, node, place, out));
  TRY(read_item_extensions(context, node, place, out));
  TRY(read_item_day(context, node, place, item));
  TRY(count_other_encounters(context, node, place));
  TRY(item.prescriber, prescriber_of(node, context.team, place));
  return out;
}

Error too_many_items(std::string_view place) {
  return fail_at(Errc::limit_exceeded, place,
                 "a stay has at most " + std::to_string(kItemsMax) + " items");
}

/// Gives a part of an item the item's codes, and the values that the part does not state.
void inherit(ReadItem& part, const ReadItem& whole) {
  Item& item = part.item;
  const auto& codes = whole.further_codes;
  part.further_codes.insert(part.further_codes.end(), codes.begin(), codes.end());
  if (item.code.empty()) {
    item.system = whole.item.system;
    item.code = whole.item.code;
  } else if (!whole.item.code.empty()) {
    part.further_codes.push_back({whole.item.system, whole.item.code, "", ""});
  }
  std::erase_if(part.further_codes, [&](const Coding& one) {
    return one.system == item.system && one.code == item.code;
  });
  if (item.name.empty()) item.name = whole.item.name;
  // A part that was returned has the class of its charge.
  if (!part.states_class && (!part.is_credit || whole.is_credit)) {
    item.catalogue_class = whole.item.catalogue_class;
    part.states_class = whole.states_class;
  }
  if (!item.day) item.day = whole.item.day;
  item.prescriber = whole.item.prescriber;
}

/// Whether the parts state amounts whose sum is that of the whole, if that states one.
Result<bool> add_up(const std::vector<ReadItem>& parts, const ReadItem& whole) {
  std::uint64_t charged = whole.is_credit ? whole.item.amount.value_or(0) : 0;
  std::uint64_t credited = whole.is_credit ? 0 : whole.item.amount.value_or(0);
  for (const ReadItem& part : parts) {
    if (!part.item.amount) return false;
    std::uint64_t& sum = part.is_credit ? credited : charged;
    TRY(sum, add_amounts(sum, *part.item.amount));
  }
  return !whole.item.amount || charged == credited;
}

/// The lines of an item: its details, such as the parts of a package, or else the item itself.
/// `levels`: the names of the lists below this node.
Result<std::vector<ReadItem>> read_lines(ItemContext& context, const JsonNode& node,
                                         const std::string& place,
                                         std::span<const char* const> levels) {
  TRY(ReadItem whole, read_item(context, node, place));
  std::span<const JsonNode> nodes;
  if (!levels.empty()) {
    TRY(nodes, list_member(node, levels.front(), place));
  }
  std::vector<ReadItem> parts;
  bool has_own_terms = false;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::string inner = place + " " + levels.front() + " " + std::to_string(i);
    TRY(auto lines, read_lines(context, nodes[i], inner, levels.subspan(1)));
    for (ReadItem& line : lines) {
      has_own_terms = has_own_terms || !line.item.code.empty() || line.states_class;
      inherit(line, whole);
      parts.push_back(std::move(line));
    }
    if (parts.size() > kItemsMax) return too_many_items(place);
  }
  if (!has_own_terms) return std::vector{std::move(whole)};
  TRY(const bool is_whole, add_up(parts, whole));
  if (is_whole) return parts;
  return invalid_at(
      place, std::string("its ") + levels.front() +
                 " has codes or classes, but no amounts that add up to its net; give each part "
                 "its net, or leave the parts out");
}

Result<void> append_item(ReadItem read, std::string_view place, ClaimPayload& payload) {
  if (payload.items.size() >= kItemsMax) return too_many_items(place);
  const auto index = static_cast<std::uint16_t>(payload.items.size());
  if (read.is_credit) payload.additions.credits.push_back(index);
  TRY(append_codes(payload.additions.item_codes, index, read.further_codes, kItemCodesMax, place));
  read.item.invoice = static_cast<std::uint16_t>(payload.invoices.size());
  payload.items.push_back(std::move(read.item));
  return ok();
}

// Handles a difference between the total of an invoice and the sum of its items: adds a problem, or
// the one line for the base cost. Requires: the invoice is not yet in the payload.
// Returns: Errc::limit_exceeded if the payload cannot have another item.
Result<void> settle_difference(const StayContext& stay, std::string_view place,
                               std::int64_t difference, ClaimPayload& payload) {
  if (difference == 0) return ok();
  // Base cost can explain only a total above the sum of the items.
  if (difference < 0 || stay.base_cost_item == BaseCostItem::leave_out) {
    payload.problems.push_back({ProblemCode::items_total_mismatch, difference});
    return ok();
  }
  if (payload.items.size() >= kItemsMax) {
    return fail_at(Errc::limit_exceeded, place,
                   "no room for the base cost item; a stay has at most " +
                       std::to_string(kItemsMax) + " items");
  }
  Item item;
  item.invoice = static_cast<std::uint16_t>(payload.invoices.size());
  item.code = kBaseCostCode;
  item.system = kBaseCostSystem;
  item.name = kBaseCostName;
  item.amount = static_cast<std::uint64_t>(difference);
  payload.items.push_back(std::move(item));
  payload.problems.push_back({ProblemCode::base_cost_item_added, difference});
  return ok();
}

Result<void> read_items(StayContext& stay, const BundleEntry& claim, const Invoice& invoice,
                        ClaimPayload& payload) {
  TRY(const CareTeam team, read_care_team(stay.bundle, claim));
  TRY(const auto nodes, list_member(*claim.resource, "item", claim.place()));
  if (nodes.size() > kItemsMax - payload.items.size()) return too_many_items(claim.place());
  constexpr std::array kLevels{"detail", "subDetail"};
  ItemContext context{stay, claim, team};
  std::uint64_t charged = 0;
  std::uint64_t credited = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::string place = claim.place() + " item " + std::to_string(i);
    TRY(auto lines, read_lines(context, nodes[i], place, kLevels));
    for (ReadItem& read : lines) {
      std::uint64_t& sum = read.is_credit ? credited : charged;
      TRY(sum, with_place(place, add_amounts(sum, read.item.amount.value_or(0))));
      TRY(append_item(std::move(read), place, payload));
    }
  }
  if (invoice.total) {
    const auto difference = static_cast<std::int64_t>(*invoice.total) -
                            static_cast<std::int64_t>(charged) +
                            static_cast<std::int64_t>(credited);
    TRY(settle_difference(stay, claim.place(), difference, payload));
  }
  for (const auto& [code, count] : context.faults) payload.problems.push_back({code, count});
  return ok();
}

/// The charges of an invoice, in a form that does not depend on their order or names.
auto charges_in(const ClaimPayload& payload, std::size_t invoice) {
  std::multiset<std::pair<std::optional<std::uint64_t>, std::optional<CivilDay>>> out;
  for (const Item& item : payload.items) {
    if (item.invoice == invoice) out.emplace(item.amount, item.day);
  }
  return out;
}

/// A hospital may write one bill as a Claim for each insurer. Only numbers tell equal bills apart.
Result<void> check_told_apart(const StayContext& stay, const ClaimPayload& payload,
                              const std::string& place) {
  const std::size_t last = payload.invoices.size() - 1;
  const auto lacks_number = [&](std::size_t i) {
    return std::ranges::count(stay.numbered_by_id, i) > 0;
  };
  for (std::size_t i = 0; i < last; ++i) {
    if (!lacks_number(i) && !lacks_number(last)) continue;
    const bool is_equal = payload.invoices[i].total == payload.invoices[last].total &&
                          charges_in(payload, i) == charges_in(payload, last);
    const auto& own = stay.other_numbers;
    if (!is_equal && (own[i].empty() || own[i] != own[last])) continue;
    return invalid_at(
        place,
        "an earlier Claim of the stay has the same amounts or identifiers, and one of "
        "them has no invoice number; send a bill once, or give each its invoice number");
  }
  return ok();
}

/// Compares currency codes in any spelling. Chinese programs often write RMB instead of CNY.
bool is_same_currency(std::string_view written, std::string_view code) {
  return same_normalized(written, code) || (code == "CNY" && same_normalized(written, "RMB"));
}

}  // namespace

Result<std::optional<std::uint64_t>> MoneyReader::read(const JsonNode* money,
                                                       std::string_view place) {
  TRY(const std::optional<SignedAmount> amount, read_signed(money, place));
  if (!amount) return std::optional<std::uint64_t>{};
  if (!amount->is_negative) return std::optional(amount->value);
  return fail_at(Errc::bad_amount, place,
                 "an amount is negative; only lines of a bill may be, not its "
                 "total or a payment");
}

Result<std::optional<SignedAmount>> MoneyReader::read_signed(const JsonNode* money,
                                                             std::string_view place) {
  if (money == nullptr) return std::optional<SignedAmount>{};
  TRY(const std::string value, number_member(*money, "value", place));
  TRY(const std::string currency, text_member(*money, "currency", 64, place));
  if (value.empty()) return std::optional<SignedAmount>{};
  if (currency_.empty()) {
    return fail_at(Errc::bad_amount, place,
                   "an amount without a currency, and none is given; name "
                   "the currency of the file");
  }
  if (currency.empty()) ++without_currency_;
  if (!currency.empty() && !is_same_currency(currency, currency_)) {
    const std::string found = is_currency_code(currency) ? currency : "another currency";
    return fail_at(Errc::bad_amount, place,
                   "an amount is in " + found + ", but amounts here are in " + currency_);
  }
  TRY(const SignedAmount amount, with_place(place, parse_signed_amount(value, minor_digits_)));
  return std::optional(amount);
}

Result<std::string> stated_currency(const BundleEntry& claim) {
  const std::string place = claim.place();
  TRY(const JsonNode* total, object_member(*claim.resource, "total", place));
  if (total != nullptr) {
    TRY(std::string currency, text_member(*total, "currency", 64, place));
    if (!currency.empty()) return currency;
  }
  TRY(const auto items, list_member(*claim.resource, "item", place));
  for (const JsonNode& item : items) {
    TRY(const JsonNode* net, object_member(item, "net", place));
    if (net == nullptr) continue;
    TRY(std::string currency, text_member(*net, "currency", 64, place));
    if (!currency.empty()) return currency;
  }
  return std::string{};
}

/// An invoice with a code exists once, and export programs drop the code, or drop or add leading
/// zeros. If neither has a code, zeros may tell two numbers apart.
bool is_same_invoice(const Invoice& a, const Invoice& b) {
  const auto plain = [](const std::string& written) {
    const std::string text = normalized(written);
    if (text.find_first_not_of("0123456789") != std::string::npos) return text;
    return text.substr(std::min(text.find_first_not_of('0'), text.size()));
  };
  const bool a_has_code = !normalized(a.code).empty();
  const bool b_has_code = !normalized(b.code).empty();
  if (!a_has_code && !b_has_code) return same_normalized(a.number, b.number);
  return plain(a.number) == plain(b.number) &&
         (!a_has_code || !b_has_code || plain(a.code) == plain(b.code));
}

std::string invoice_number_of(const BundleEntry& claim) {
  Invoice invoice;
  std::set<std::string> others;
  return read_numbers(claim, invoice, others).has_value() ? invoice.number : std::string();
}

Result<void> append_invoice(StayContext& stay, const BundleEntry& claim, ClaimPayload& payload) {
  const std::string place = claim.place();
  TRY(refuse_modifiers(*claim.resource, place));
  if (payload.invoices.size() >= kInvoicesMax) {
    return fail_at(Errc::limit_exceeded, place,
                   "a stay has at most " + std::to_string(kInvoicesMax) + " invoices");
  }
  Invoice invoice;
  TRY(const bool has_number, read_numbers(claim, invoice, stay.other_numbers.emplace_back()));
  if (!has_number) stay.numbered_by_id.push_back(payload.invoices.size());
  for (const Invoice& other : payload.invoices) {
    if (is_same_invoice(other, invoice)) {
      return invalid_at(place,
                        "an earlier Claim of the stay is the same invoice; each settlement needs "
                        "its own invoice number");
    }
  }
  TRY(const JsonNode* total, object_member(*claim.resource, "total", place));
  TRY(invoice.total, stay.money.read(total, place + " total"));
  if (!invoice.total) {
    payload.problems.push_back(
        {ProblemCode::invoice_without_total, static_cast<std::int64_t>(payload.invoices.size())});
  }
  TRY(read_payment(stay, claim, invoice, payload.problems));
  TRY(read_items(stay, claim, invoice, payload));
  payload.invoices.push_back(std::move(invoice));
  return check_told_apart(stay, payload, place);
}

}  // namespace baolian::fhir
