#include "contracts/facts.h"

#include <algorithm>
#include <array>

#include "contracts/facts_writer.h"
#include "contracts/membership/state.h"
#include "contracts/state_keys.h"
#include "ledger/evidence/evidence_texts.h"

namespace baolian::contracts {
namespace {

// Published: no range may change.
constexpr std::array kCodes1 = std::to_array<NumberRange>({{0, 8},
                                                           {20, 23},
                                                           {30, 45},
                                                           {50, 59},
                                                           {100, 122},
                                                           {200, 210},
                                                           {220, 231},
                                                           {300, 304},
                                                           {310, 316},
                                                           {320, 322},
                                                           {330, 332},
                                                           {400, 420},
                                                           {430, 433},
                                                           {440, 457},
                                                           {460, 466}});
constexpr std::array kKinds1 = std::to_array<NumberRange>(
    {{10, 15}, {101, 104}, {201, 214}, {301, 301}, {311, 315}, {321, 321}, {401, 414}, {901, 901}});

constexpr std::array kCodes2 =
    std::to_array<NumberRange>({{60, 62}, {70, 95}, {232, 234}, {317, 319}, {467, 470}});
constexpr std::array kKinds2 = std::to_array<NumberRange>({{16, 19}, {215, 215}, {415, 416}});

// No published file is about an operation of protocol version 3, so these need no new texts.
constexpr std::array kCodesOfProtocol3 = std::to_array<NumberRange>({{25, 25},
                                                                     {63, 63},
                                                                     {96, 98},
                                                                     {130, 131},
                                                                     {240, 243},
                                                                     {305, 309},
                                                                     {323, 324},
                                                                     {340, 345},
                                                                     {471, 475},
                                                                     {500, 505}});
constexpr std::array kKindsOfProtocol3 = std::to_array<NumberRange>(
    {{20, 20}, {302, 302}, {312, 312}, {315, 316}, {417, 417}, {501, 501}});
constexpr std::array kCodesOfProtocol4 =
    std::to_array<NumberRange>({{99, 99}, {250, 257}, {476, 480}});

Error invalid(std::string what) { return fail(Errc::evidence_invalid, std::move(what)); }

Result<void> write_facts(OperationKind kind, FactWriter& facts) {
  // Texts version 1 have no facts of the kinds that protocol version 2 added.
  if (!facts.has_texts(2) && !is_executed(facts.operation().kind, 1)) return ok();
  for (const auto handlers :
       {consent_facts(), records_facts(), policy_facts(), claims_facts(), decision_facts()}) {
    const auto found = std::ranges::find(handlers, kind, &FactHandler::kind);
    if (found != handlers.end()) return found->write(facts);
  }
  return ok();  // a kind of a later version has only the facts that the ledger adds
}

bool is_among(std::span<const NumberRange> ranges, std::uint16_t number) {
  return std::ranges::any_of(ranges, [&](const NumberRange& range) {
    return range.first <= number && number <= range.last;
  });
}

/// Whether the number has a name in these texts.
template <typename Ranges>
bool has_name(std::uint16_t number, std::uint16_t texts, const Ranges& ranges) {
  for (std::uint16_t version = 1; version <= texts; ++version) {
    if (is_among(ranges(version), number)) return true;
  }
  return false;
}

/// The name in these texts; empty if the number has none.
std::string_view fact_code_name(std::uint16_t code, const ledger::FactForm& form) {
  const bool is_new = (form.protocol_version >= 3 && is_among(kCodesOfProtocol3, code)) ||
                      (form.protocol_version >= 4 && is_among(kCodesOfProtocol4, code));
  return is_new || has_name(code, form.texts, fact_codes) ? code_name(code) : std::string_view{};
}
std::string_view fact_kind_name(std::uint16_t kind, const ledger::FactForm& form) {
  const bool is_new = form.protocol_version >= 3 && is_among(kKindsOfProtocol3, kind);
  if (is_new) return kind_name(kind);
  // Texts version 1 published the names under which these numbers were reserved.
  if (kind == static_cast<std::uint16_t>(OperationKind::policies_end)) return "policies.lapse";
  if (kind == static_cast<std::uint16_t>(OperationKind::policies_set_balances)) {
    return "policies.rebase";
  }
  return has_name(kind, form.texts, fact_kinds) ? kind_name(kind) : std::string_view{};
}

/// Adds an enforced fact about the whole operation, unless its value is empty.
void add_unless_empty(std::vector<ledger::Fact>& facts, std::string name, std::string_view value) {
  if (value.empty()) return;
  facts.push_back({std::move(name), std::string(value), ledger::Label::enforced, {}, std::nullopt});
}

std::optional<PublicKey> present_key(const ledger::StateReader& state,
                                     const InstitutionId& institution, const MemberId& member) {
  const auto row = ledger::read_as<MemberKey>(state, keys::member_id(institution, member));
  return row ? std::optional(row->signing_key) : std::nullopt;
}

bool is_recorded_question(const ledger::OperationLeaf& leaf) {
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  return receipt && find_event<ListQueried>(*receipt);
}

}  // namespace

std::span<const NumberRange> fact_codes(std::uint16_t texts) {
  if (texts == 1) return kCodes1;
  return kCodes2;
}
std::span<const NumberRange> fact_kinds(std::uint16_t texts) {
  if (texts == 1) return kKinds1;
  return kKinds2;
}

const ledger::Cosignature* FactWriter::find_cosignature(ledger::Capacity capacity) const {
  const auto& all = operation_.cosignatures;
  const auto found = std::ranges::find_if(
      all, [&](const ledger::Cosignature& one) { return one.capacity == capacity; });
  return found == all.end() ? nullptr : &*found;
}

std::string FactWriter::time(TimeMs time) const {
  if (has_texts(2)) return ledger::chain_time(time, form_.utc_offset_minutes);
  constexpr std::string_view kUtc = "+00:00";
  std::string text = ledger::civil_time(time, 0);
  if (text.ends_with(kUtc)) text.replace(text.size() - kUtc.size(), kUtc.size(), "Z");
  return text;
}

std::string FactWriter::code(std::uint16_t code) const {
  const std::string name(fact_code_name(code, form_));
  return name.empty() ? std::to_string(code) : name;
}

void FactWriter::listed(std::string_view name, const RecordRef& record) {
  if (rules().has_evaluators) return stated(name, record_text(record), "sender");
  enforced(name, record_text(record));
}

void FactWriter::employee(const std::optional<Originator>& employee) {
  if (!employee) return;
  if (employee->signed_by == SignedBy::member) return enforced("employee", employee->member.hex());
  stated("employee", employee->member.hex(), institution_text(employee->institution));
}

std::string subject_text(const SubjectId& subject) {
  const std::string audience = subject.is_care() ? "care" : subject.audience.hex();
  return audience + "/" + subject.value.hex();
}

std::string record_text(const RecordRef& record) {
  return record.record.hex() + " version " + std::to_string(record.version);
}

std::string institution_text(const InstitutionId& id) { return "institution " + id.hex(); }

Result<std::vector<ledger::Fact>> read_facts(const ledger::OperationLeaf& leaf,
                                             const ledger::FactForm& form) {
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  if (!receipt) return invalid("a receipt does not decode: " + receipt.error().context);
  if (receipt->status == ledger::ReceiptStatus::transaction_rejected) {
    return std::vector<ledger::Fact>{};
  }
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return invalid("an operation does not decode: " + operation.error().context);
  std::vector<ledger::Fact> out;
  add_unless_empty(out, "operation", fact_kind_name(operation->kind, form));
  if (receipt->status == ledger::ReceiptStatus::rejected) {
    add_unless_empty(out, "code_name", fact_code_name(receipt->code, form));
    return out;
  }
  const auto kind = static_cast<OperationKind>(operation->kind);
  if (kind == OperationKind::records_request && find_event<Granted>(*receipt) &&
      find_event<Denied>(*receipt)) {
    return invalid("a request is both granted and denied");
  }
  FactWriter facts(*operation, *receipt, form);
  TRY(write_facts(kind, facts));
  for (ledger::Fact& fact : facts.take()) out.push_back(std::move(fact));
  return out;
}

ledger::FactReader fact_reader() {
  return {.facts = &read_facts,
          .institution_key = &keys::institution,
          .institution_name = [](BytesView value) -> std::optional<std::string> {
            auto institution = decode<InstitutionState>(value);
            if (!institution) return std::nullopt;
            return std::move(institution->name);
          },
          .member_key = &keys::member,
          .signing_key = &present_key,
          .is_question = &is_recorded_question};
}

}  // namespace baolian::contracts
