/// The contents, events, state, bills and products of docs/reference/types.md. They are made from
/// the declared types; the test holds the page against them.
/// BAOLIAN_REWRITE=1 writes them anew.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "contracts/adjudication/product.h"
#include "contracts/claims/payload.h"
#include "contracts/events.h"
#include "contracts/facts.h"
#include "contracts/membership/pseudonym_state.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "contracts/policies/life.h"
#include "contracts/products/figures.h"
#include "contracts/records/access_report.h"
#include "contracts/state.h"
#include "core/codec_table.h"
#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::contracts;

namespace {

constexpr const char* kTypesPage = BAOLIAN_SOURCE_DIR "/docs/reference/types.md";
constexpr const char* kTextsPage = BAOLIAN_SOURCE_DIR "/docs/reference/evidence-texts.md";

std::string load(const char* page) {
  std::ifstream in(page);
  std::stringstream out;
  out << in.rdbuf();
  return out.str();
}

/// Hexadecimal digits, 32 bytes a line, between fences that name the block. Not "hex": the blocks
/// of that name are the ledger's.
std::string bytes_block(const std::string& name, BytesView bytes) {
  std::string out = "```bytes " + name + "\n";
  for (std::size_t at = 0; at < bytes.size(); at += 32) {
    out += to_hex(bytes.subspan(at, std::min<std::size_t>(32, bytes.size() - at))) + "\n";
  }
  return out + "```\n\n";
}

/// The bytes of a block of the document; empty if there is none.
Bytes block_of(const std::string& document, const std::string& name) {
  const std::string head = "```bytes " + name + "\n";
  const std::size_t begin = document.find(head);
  if (begin == std::string::npos) return {};
  std::string digits = document.substr(begin + head.size());
  digits.resize(digits.find("```"));
  std::erase(digits, '\n');
  auto bytes = from_hex(digits);
  return bytes.has_value() ? *bytes : Bytes{};
}

/// 32 bytes that count from `first`.
template <typename Id>
Id counting(std::uint8_t first) {
  Id out;
  for (std::size_t i = 0; i < Id::kSize; ++i) {
    out.bytes[i] = static_cast<std::uint8_t>(first + i);
  }
  return out;
}

// ------------------------------------------------------------------ the worked examples

constexpr std::uint64_t kPaid = 311'290;
constexpr std::uint64_t kReported = 325'500;

/// r of the payout: that of the golden vectors of tests/crypto.
crypto::Scalar payout_blinding() {
  const auto bytes = from_hex("03fcae421b119b26bafd00b62f5b87e41fe5abef52055e4964b82fb213f59301");
  return crypto::Scalar::from(*bytes);
}
crypto::Scalar balance_blinding() {
  crypto::Scalar out;
  out.bytes[0] = 1;
  return out;
}
GroupElement committed(std::uint64_t amount, const crypto::Scalar& blinding) {
  return crypto::pedersen_commit(amount, blinding).value();
}

AccumulatorAmount example_amount() { return {{}, counting<PolicyId>(0xC0), 1, kReported}; }

Commitment example_accumulator() {
  return crypto::commit(crypto::domain::kAccumulator, counting<Salt>(0xE0),
                        encode(example_amount()));
}

ClaimsDecide example_decide() {
  ClaimsDecide out;
  out.claim = counting<ClaimId>(0);
  out.outcome = Outcome::payable;
  out.lines = {{counting<InvoiceTag>(0x20), committed(kPaid, payout_blinding()),
                committed(kReported, balance_blinding())}};
  out.accumulators = {{1, Commitment{}, example_accumulator()}};
  out.withheld = Withheld::declared;
  out.decision = counting<Commitment>(0x60);
  out.escrow = counting<Hash>(0x80);
  return out;
}

/// The offsets of the example's fields, as a reader would count them.
std::string example_offsets() {
  return "| offset | bytes | field |\n|---|---|---|\n"
         "| 0 | 1 | version |\n| 1 | 32 | claim |\n| 33 | 2 | number |\n"
         "| 35 | 4 | payload_version |\n| 39 | 1 | outcome |\n| 40 | 4 | product_version |\n"
         "| 44 | 32 | map |\n| 76 | 2 | rule_set |\n| 78 | 2 | engine |\n"
         "| 80 | 4 | number of lines |\n| 84 | 1 | option of the invoice: there is one |\n"
         "| 85 | 32 | its tag |\n| 117 | 32 | payout |\n| 149 | 32 | balance_before |\n"
         "| 181 | 32 | total_before |\n| 213 | 4 | number of accumulators |\n"
         "| 217 | 2 | id |\n| 219 | 32 | before |\n| 251 | 32 | after |\n"
         "| 283 | 1 | withheld |\n| 284 | 32 | decision |\n| 316 | 32 | escrow |\n"
         "| 348 | 1 | countersigning |\n\n";
}

std::string sums() {
  const ClaimsDecide example = example_decide();
  const auto after = crypto::subtract(example.lines[0].balance_before, example.lines[0].payout);
  return "### Examples of sums\n\n"
         "H, of the second_generator `" +
         std::string(crypto::domain::kPedersenH) + "`:\n\n" +
         bytes_block("pedersen-h", crypto::pedersen_h().view()) + "r, and C(0, r):\n\n" +
         bytes_block("pedersen-r", payout_blinding().view()) +
         bytes_block("pedersen-0", committed(0, payout_blinding()).view()) +
         "P = C(311290, r), a payout of 3,112.90:\n\n" +
         bytes_block("pedersen-payout", example.lines[0].payout.view()) +
         "B = C(325500, 1), and B - P:\n\n" +
         bytes_block("pedersen-balance", example.lines[0].balance_before.view()) +
         bytes_block("pedersen-balance-after", after.value().view()) +
         "An accumulator is H(\"accumulator\" `||` 32-byte salt `||` canonical AccumulatorAmount); "
         "zeros where none was written. Of policy c0 c1 ... df, id 1, amount 325500, with the salt "
         "e0 e1 ... ff:\n\n" +
         bytes_block("accumulator-amount", encode(example_amount())) +
         bytes_block("accumulator", example_accumulator().view()) +
         "The decision is H(\"decision\" `||` 32-byte salt `||` canonical Decision of the "
         "insurer's "
         "engine); the escrow H(\"escrow\" `||` sealed bytes). A decision's id is (claim, "
         "number).\n\n"
         "Example: content of claims.decide. Claim 00 01 ... 1f, its first decision, invoice 20 21 "
         "... 3f, P, B and accumulator as above, nothing paid under the policy before, no code "
         "map, "
         "withheld declared, decision 60 61 ... 7f, escrow 80 81 ... 9f, countersigned.\n\n" +
         bytes_block("claims-decide", encode(example)) + example_offsets();
}

// ------------------------------------------------------------------ parameters

struct ParameterText {
  ParameterId id;
  const char* meaning;
};

std::string parameters() {
  const ParameterText texts[] = {
      {ParameterId::transaction_expiry_max_ms,
       "expires_at of a transaction is at most so far ahead"},
      {ParameterId::grant_automatic_ms, "a program's grant expires"},
      {ParameterId::grant_person_ms, "a person's grant expires"},
      {ParameterId::release_end_ms, "a released grant ends"},
      {ParameterId::filing_lapse_ms, "after a report, claims.file lapses"},
      {ParameterId::insurer_request_ms, "filed: the insurer requests the payload"},
      {ParameterId::hospital_release_ms, "granted: the reporter releases the payload"},
      {ParameterId::insurer_decide_ms, "opened: the insurer decides"},
      {ParameterId::transaction_weight_max, "key writes that a transaction declares at most"},
      {ParameterId::block_weight_max, "key writes that a block's transactions declare at most"},
      {ParameterId::person_paper_ms, "waiting_paper: the person brings the paper"},
      {ParameterId::insurer_review_ms, "needs_person: a person decides, from the opening"},
      {ParameterId::second_review_ms, "review requested: two persons decide"},
      {ParameterId::insurer_pay_ms, "decided: the insurer pays"},
      {ParameterId::insurer_explain_ms, "decided: the insurer explains what is withheld"},
      {ParameterId::countersign_silence_ms,
       "version 1: opened, a decision without countersignature is allowed; version 2: asked, a "
       "regulator may countersign"},
      {ParameterId::regulator_silence_ms,
       "then, since version 2, a decision without countersignature is allowed"},
      {ParameterId::challenge_ms, "challenged: the decision is opened; since version 2"},
      {ParameterId::cover_days_min, "shortest cover of a policy in days; since version 2"},
      {ParameterId::pseudonyms_a_day,
       "numbers for which an institution may ask the evaluators in a day; since version 3"},
      {ParameterId::pseudonyms_ahead,
       "the same for an insurer, above the persons that it enrols; since version 3"},
      {ParameterId::pseudonym_key_years,
       "years from the last day of pseudonym keys to their destruction; since version 3"},
      {ParameterId::account_settle_ms, "end of a month: its accounts are settled; since version 3"},
      {ParameterId::members_max, "members that an institution may enrol; since version 4"},
      {ParameterId::access_report_ms,
       "end of a system's reported log: the next report; since version 3"},
  };
  std::string out =
      "### Parameters of an epoch\n\nA parameter that is not in the EpochRecord has its default. "
      "Durations are in ms.\n\n| id | meaning | default |\n|---|---|---|\n";
  crypto::EpochRecord none;
  none.protocol_version = crypto::kProtocolVersionMax;
  for (const ParameterText& text : texts) {
    out += "| " + std::to_string(static_cast<std::uint16_t>(text.id)) + " | " + text.meaning +
           " | " + std::to_string(parameter(none, text.id)) + " |\n";
  }
  out +=
      "\nAn operation declares 1000 + kind, and 2000 + kind for each line, and 3000 + kind for "
      "each "
      "filing, at least 1; a transaction 1 more than its operations. Lines are: consents of "
      "consent.confirm, lines of policies.enrol and policies.end, policies of policies.premium, "
      "invoices of claims.report and claims.amend, lines and accumulators of claims.decide and "
      "policies.set_balances, count_max of system.sweep. Content that does not decode, and kinds "
      "without "
      "a row, declare 1. Where protocol version 2 has another default, it stands behind the one of "
      "version 1. A weight of version 3 or 4 also holds if the EpochRecord has a lower one. "
      "On version 4, membership.propose and membership.approve declare at least 3,000, or half of "
      "transaction_weight_max if that is less.\n\n| "
      "kind | "
      "name | base | a line | a filing |\n|---|---|---|---|---|\n";
  const auto value_in = [](std::uint16_t version, unsigned id) -> std::uint64_t {
    const auto all = default_parameters(version);
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const auto& p) { return p.id == id; });
    return found == all.end() ? 0 : found->value;
  };
  const auto value_of = [&](unsigned id) {
    const std::uint64_t first = value_in(1, id);
    const std::uint64_t second = value_in(2, id);
    const std::uint64_t third = value_in(3, id);
    const std::uint64_t fourth = value_in(4, id);
    return std::to_string(first) + (first == second ? "" : "; " + std::to_string(second)) +
           (second == third ? "" : "; version 3: " + std::to_string(third)) +
           (third == fourth ? "" : "; version 4: " + std::to_string(fourth));
  };
  for (const KindEntry& entry : operation_kinds()) {
    if (entry.availability == Availability::reserved) continue;
    const auto kind = static_cast<std::uint16_t>(entry.kind);
    out += "| " + std::to_string(kind) + " | " + std::string(entry.name) + " | " +
           value_of(1000U + kind) + " | " + value_of(2000U + kind) + " | " +
           value_of(3000U + kind) + " |\n";
  }
  return out + "\n";
}

template <typename T>
std::string type_section() {
  return "**" + std::string(T::kTypeName) + "**\n\n" + format_table<T>() + "\n";
}
template <typename... T>
std::string type_sections() {
  return (type_section<T>() + ...);
}

template <typename T>
std::string content_section() {
  const auto number = static_cast<std::uint16_t>(T::kKind);
  return "**" + std::string(T::kTypeName) + "**: content of " + std::string(kind_name(number)) +
         ", kind " + std::to_string(number) + "\n\n" + format_table<T>() + "\n";
}
template <typename T>
std::string event_section() {
  const auto number = static_cast<std::uint16_t>(T::kKind);
  return "**" + std::string(T::kTypeName) + "**: event " + std::string(event_name(number)) +
         ", kind " + std::to_string(number) + "\n\n" + format_table<T>() + "\n";
}

std::string contents() {
  std::string out =
      "## Operations of the native contracts\n\n"
      "What each operation means, who signs it and what is checked: docs/spec/contracts.md. "
      "Numbers of operations:\n\n| kind | name | |\n|---|---|---|\n";
  const auto note_of = [](Availability availability) {
    switch (availability) {
      case Availability::available:
        return "";
      case Availability::reserved:
        return "reserved";
      case Availability::since_4:
        return "since protocol version 4; reserved before";
      case Availability::since_3:
        return "since protocol version 3; reserved before";
      case Availability::new_in_3:
        return "since protocol version 3; unknown before";
      case Availability::since_2:
        return "since protocol version 2; reserved before";
      case Availability::new_in_2:
        return "since protocol version 2; unknown before";
    }
    return "";
  };
  for (const KindEntry& entry : operation_kinds()) {
    out += "| " + std::to_string(static_cast<std::uint16_t>(entry.kind)) + " | " +
           std::string(entry.name) + " | " + note_of(entry.availability) + " |\n";
  }
  out += "\nParts of contents:\n\n";
  out +=
      type_sections<SubjectId, Basis, Originator, Journal, RecordRef, ExportedStay,
                    ConsentException, ConsentTerms, ConsentReference, EnrolLine, PayloadRef,
                    InvoiceLine, Filing, RecordList, Disclosure, PayoutLine, AccumulatorLine,
                    AccumulatorAmount, InstitutionChange, StandingChange, NodeAddition, NodeChange,
                    MemberKeyChange, GovernanceChanges, VersionSwitchBody, AdministratorSignature,
                    EmergencyPlan, PseudonymChange, ReportedAccess, Settlement, AccountId, Sharer,
                    EndLine, BalanceLine, PersonRow, DayReport, MonthReport>();
  out += "Contents:\n\n";
  out += content_section<ConsentGive>() + content_section<ConsentConfirm>() +
         content_section<ConsentRevoke>() + content_section<ConsentRegisterKey>() +
         content_section<RecordsRegister>() + content_section<RecordsRead>() +
         content_section<RecordsRequest>() + content_section<RecordsRelease>() +
         content_section<RecordsReceive>() + content_section<ProductRegister>() +
         content_section<PoliciesEnrol>() + content_section<ClaimsReport>() +
         content_section<ClaimsFile>() + content_section<ClaimsDecide>() +
         content_section<ClaimsSupplement>() + content_section<ClaimsPay>() +
         content_section<ClaimsWithdraw>() + content_section<ClaimsRequestReview>() +
         content_section<ClaimsLateCountersign>() + content_section<ClaimsExplained>() +
         content_section<CatalogPublish>() + content_section<SystemSweep>() +
         content_section<RecordsList>() + content_section<RecordsDeposit>() +
         content_section<ClaimsAsk>() + content_section<ClaimsNotReceived>() +
         content_section<ClaimsChallenge>() + content_section<MembershipPropose>() +
         content_section<MembershipApprove>() + content_section<MembershipReject>() +
         content_section<MembershipWithdraw>() + content_section<MembershipApply>() +
         content_section<MembershipNodeSynced>() + content_section<MembershipEnrolMember>() +
         content_section<MembershipSuspendMember>() + content_section<MembershipRotateKey>() +
         content_section<MembershipEmergency>() + content_section<VersionSwitch>() +
         content_section<MembershipPseudonymKeys>() + content_section<RecordsReport>() +
         content_section<ClaimsAmendDischarge>() + content_section<ClaimsAmend>() +
         content_section<AccountsSettle>() + content_section<PoliciesPremium>() +
         content_section<PoliciesEnd>() + content_section<PoliciesSetBalances>() +
         content_section<ProductReport>() + content_section<RecordsErase>() +
         content_section<RecordsEraseReceipt>() + content_section<RecordsExport>();
  return out + sums();
}

std::string events() {
  std::string out =
      "## Events of the native contracts\n\nBodies of the events in receipts. A code is a "
      "receipt code of docs/reference/errors.md.\n\n";
  out += type_sections<FiledClaim, FilingRefusal, WithdrawnClaim, Alarm, DoubledInvoice, DueReport,
                       Settled, DueAccount>();
  out += event_section<ConsentGiven>() + event_section<ConsentsConfirmed>() +
         event_section<ConsentRevoked>() + event_section<PersonKeyRegistered>() +
         event_section<RecordRegistered>() + event_section<RecordWasRead>() +
         event_section<Granted>() + event_section<Denied>() + event_section<Released>() +
         event_section<Received>() + event_section<ProductRegistered>() +
         event_section<Enrolled>() + event_section<Reported>() + event_section<Filed>() +
         event_section<NotFiled>() + event_section<ClaimOpened>() +
         event_section<ClaimsWithdrawn>() + event_section<ClaimDecided>() +
         event_section<ClaimSupplemented>() + event_section<ClaimPaid>() +
         event_section<ClaimWithdrawn>() + event_section<ReviewRequested>() +
         event_section<ClaimExplained>() + event_section<LateCountersigned>() +
         event_section<CatalogPublished>() + event_section<FlagRaised>() +
         event_section<AlarmsRaised>() + event_section<ListQueried>() + event_section<Deposited>() +
         event_section<ReporterAsked>() + event_section<DeliveryMissed>() +
         event_section<DecisionChallenged>() + event_section<DecisionVoided>() +
         event_section<RegulatorCountersigned>() + event_section<Proposed>() +
         event_section<Voted>() + event_section<ProposalClosed>() + event_section<EpochFixed>() +
         event_section<MemberChanged>() + event_section<PseudonymKeysChanged>() +
         event_section<AccessesReported>() + event_section<InvoicesDoubled>() +
         event_section<ReportsMissed>() + event_section<DischargeAmended>() +
         event_section<EncounterAmended>() + event_section<ClaimReopened>() +
         event_section<AccountSettled>() + event_section<AccountsOverdue>() +
         event_section<PremiumsAnswered>() + event_section<PoliciesEnded>() +
         event_section<BalancesSet>() + event_section<ProductReported>() +
         event_section<RecordErased>() + event_section<ErasureAnswered>() +
         event_section<RecordExported>();
  return out;
}

std::string deadline_kinds() {
  std::string out;
  const auto names = enum_names(DeadlineKind{});
  for (std::size_t i = 1; i < names.size(); ++i) {
    if (names[i].empty()) continue;
    out += (i > 1 ? ", " : " ") + std::to_string(i) + " " + std::string(names[i]);
  }
  return out;
}

std::string state_values() {
  return "## State of the native contracts\n\nValues under the keys of formats.md, section 9.\n\n" +
         type_sections<ChainRules, InstitutionState, MemberState, MemberKey, NonceWindow,
                       ConsentState, PersonKeyState, RecordState, RecordMarks, RecordVersion,
                       HolderState, GrantState, ProductState, CatalogState, ListsOfDay,
                       MembersEnrolled, PolicyEndState, PolicyDeathState, EnrolmentConsent,
                       PolicyState, EncounterState, InvoiceState, DecisionRef, ClaimState,
                       DecisionState, PolicyTotal, AccumulatorState, ClaimPointer, QuestionState,
                       MissingDelivery, UnopenedDecision, GovernanceState, NodeState, StandingState,
                       KeyCheckState, ProposalState, RecentProposals, EvaluatorsState,
                       PseudonymKeysState, AccessSourceState, EncounterSettlement, InvoicePayout,
                       PayoutState, AccountState, PolicyLife, ClassCount, ProductPersons,
                       ProductPayouts, ProductEntry, ErasureState, Marker>() +
         "Kinds in the keys of deadlines:" + deadline_kinds() + ".\n\n" + parameters();
}

/// The document with this text between the markers of a name.
std::string with_part(std::string document, const std::string& name, const std::string& text) {
  const std::string first = "<!-- " + name + ": made from the source -->\n";
  const std::size_t begin = document.find(first);
  const std::size_t end = document.find("<!-- " + name + ": end -->\n");
  REQUIRE((begin < end && end != std::string::npos));
  return document.replace(begin, end - begin, first + "\n" + text);
}

std::string filled(const std::string& document) {
  return with_part(with_part(document, "contracts", contents() + events() + state_values()),
                   "bills",
                   type_sections<BillDetails, SpecialDisease, Prescription, PublicSettlement,
                                 SettlementTerms, Liability3, LiabilityTerms, Benefit, CodeRange,
                                 DeductibleGroup3, Tier, PolicyTerms, ProductClass, ClassAmount,
                                 ProductSharer, BothLanguages, CodeList, PublicFile, BillContext,
                                 FactValue, Liability4, DeductibleGroup4, GroupCase, Sublimit>());
}

/// The rows between the markers of a frozen block: number and name.
std::vector<std::pair<std::uint16_t, std::string>> frozen_rows(const std::string& document,
                                                               const std::string& name) {
  const std::size_t begin = document.find("<!-- frozen:" + name + " -->\n");
  const std::size_t end = document.find("<!-- frozen: end -->\n", begin);
  if (begin == std::string::npos || end == std::string::npos) return {};
  std::istringstream in(document.substr(begin, end - begin));
  std::vector<std::pair<std::uint16_t, std::string>> rows;
  std::string line;
  while (std::getline(in, line)) {
    unsigned number = 0;
    char text[64] = {};
    if (std::sscanf(line.c_str(), "| %u | %63[a-z_.] |", &number, text) == 2) {
      rows.emplace_back(static_cast<std::uint16_t>(number), text);
    }
  }
  return rows;
}

/// Every number that has a name in the source and stands in the ranges of texts version 1.
template <typename NameOf>
std::vector<std::pair<std::uint16_t, std::string>> named(std::span<const NumberRange> ranges,
                                                         const NameOf& name_of) {
  std::vector<std::pair<std::uint16_t, std::string>> rows;
  for (const NumberRange& range : ranges) {
    for (std::uint32_t number = range.first; number <= range.last; ++number) {
      const auto small = static_cast<std::uint16_t>(number);
      rows.emplace_back(small, std::string(name_of(small)));
    }
  }
  return rows;
}

}  // namespace

// Never written anew: what was published stays, while the tables of the source may grow.
TEST_CASE("evidence-texts.md: codes and kinds of texts version 1 are frozen", "[docs][facts]") {
  const std::string document = load(kTextsPage);
  const auto codes = frozen_rows(document, "codes 1");
  const auto kinds = frozen_rows(document, "kinds 1");
  CHECK(codes.size() == 153);
  CHECK(kinds.size() == 46);
  CHECK(codes == named(fact_codes(), [](std::uint16_t code) { return code_name(code); }));
  CHECK(kinds == named(fact_kinds(), [](std::uint16_t kind) {
          ledger::OperationLeaf leaf;
          leaf.operation = encode(ledger::Operation{kind, {}, {}, {}});
          leaf.receipt = encode(ledger::Receipt{{}, ledger::ReceiptStatus::rejected, 20, {}});
          return std::string(read_facts(leaf).value().front().value);
        }));
}

TEST_CASE("evidence-texts.md: codes and kinds of texts version 2 are frozen", "[docs][facts]") {
  const std::string document = load(kTextsPage);
  const auto codes = frozen_rows(document, "codes 2");
  const auto kinds = frozen_rows(document, "kinds 2");
  CHECK(codes.size() == 39);
  CHECK(kinds.size() == 7);
  CHECK(codes == named(fact_codes(2), [](std::uint16_t code) { return code_name(code); }));
  CHECK(kinds == named(fact_kinds(2), [](std::uint16_t kind) { return kind_name(kind); }));
}

TEST_CASE("evidence-texts.md: a protocol version names the codes of its table", "[docs][facts]") {
  const auto name_under = [](std::uint16_t version, std::uint16_t code) {
    ledger::OperationLeaf leaf;
    leaf.operation = encode(ledger::Operation{10, {}, {}, {}});
    leaf.receipt = encode(ledger::Receipt{{}, ledger::ReceiptStatus::rejected, code, {}});
    const auto facts = read_facts(leaf, {.texts = 3, .protocol_version = version}).value();
    return facts.back().name == "code_name" ? facts.back().value : "";
  };
  for (const std::uint16_t version : {std::uint16_t{3}, std::uint16_t{4}}) {
    std::vector<std::pair<std::uint16_t, std::string>> added;
    for (std::uint16_t code = 1; code < 1000; ++code) {
      const std::string name = name_under(version, code);
      if (name != name_under(static_cast<std::uint16_t>(version - 1), code))
        added.emplace_back(code, name);
    }
    CHECK(added == frozen_rows(load(kTextsPage), "codes protocol " + std::to_string(version)));
  }
}

TEST_CASE("types.md: the worked examples of sums and decisions decode", "[docs]") {
  const std::string document = load(kTypesPage);
  const auto element = [&](const std::string& name) {
    const Bytes bytes = block_of(document, name);
    REQUIRE(bytes.size() == GroupElement::kSize);
    return GroupElement::from(bytes);
  };
  CHECK(element("pedersen-h") == crypto::pedersen_h());
  const auto r = crypto::Scalar::from(block_of(document, "pedersen-r"));
  CHECK(element("pedersen-0") == committed(0, r));
  CHECK(element("pedersen-payout") == committed(311'290, r));
  CHECK(crypto::add(element("pedersen-balance-after"), element("pedersen-payout")).value() ==
        element("pedersen-balance"));
  // The balance that is left opens to the difference.
  CHECK(element("pedersen-balance-after") ==
        committed(14'210, crypto::subtract(balance_blinding(), r)));
  const auto amount = decode<AccumulatorAmount>(block_of(document, "accumulator-amount"));
  REQUIRE(amount.has_value());
  CHECK(amount->amount == 325'500);
  const Bytes content = block_of(document, "claims-decide");
  const auto decide = decode<ClaimsDecide>(content);
  REQUIRE(decide.has_value());
  CHECK(encode(*decide) == content);
  CHECK(*decide == example_decide());
  // The offsets that the page names.
  CHECK(content.size() == 349);
  CHECK(BytesView(content).subspan(85, 1)[0] == 0x20);
  CHECK(GroupElement::from(BytesView(content).subspan(117, 32)) == element("pedersen-payout"));
  CHECK(GroupElement::from(BytesView(content).subspan(149, 32)) == element("pedersen-balance"));
  CHECK(Commitment::from(BytesView(content).subspan(251, 32)) ==
        Commitment::from(block_of(document, "accumulator")));
  CHECK(content[283] == static_cast<std::uint8_t>(Withheld::declared));
  CHECK(content[316] == 0x80);
}

TEST_CASE("facts: a number that is not of texts version 1 is shown as a number", "[facts]") {
  const auto leaf_of = [](std::uint16_t kind, const ledger::Receipt& receipt) {
    ledger::OperationLeaf leaf;
    leaf.operation = encode(
        ledger::Operation{.kind = kind, .request_id = {}, .content = {}, .cosignatures = {}});
    leaf.receipt = encode(receipt);
    return leaf;
  };
  ledger::Receipt rejected;
  rejected.status = ledger::ReceiptStatus::rejected;
  rejected.code = 9;
  CHECK(read_facts(leaf_of(16, rejected)).value().empty());
  rejected.code = 8;
  CHECK(read_facts(leaf_of(15, rejected)).value().size() == 2);
  const auto reserved = read_facts(leaf_of(408, ledger::Receipt{}));
  REQUIRE(reserved.has_value());
  REQUIRE(reserved->size() == 1);
  CHECK(reserved->front().value == "claims.undo");
}

TEST_CASE("facts: what was checked against a statement is stated", "[facts]") {
  RecordsRequest content;
  content.originator.signed_by = SignedBy::institution;
  const std::string reader = "institution " + content.originator.institution.hex();
  ledger::OperationLeaf leaf;
  leaf.operation = encode(make_operation(content, {}));
  Denied denied;
  denied.subject = SubjectId{};
  ledger::Receipt receipt;
  receipt.events.push_back(make_event(denied));
  leaf.receipt = encode(receipt);
  const auto facts = read_facts(leaf);
  REQUIRE(facts.has_value());
  std::size_t seen = 0;
  for (const ledger::Fact& fact : *facts) {
    if (fact.name != "mode" && fact.name != "member" && fact.name != "subject") continue;
    INFO(fact.name);
    CHECK(fact.label == ledger::Label::stated);
    CHECK(fact.by == (fact.name == "subject" ? "custodian" : reader));
    ++seen;
  }
  CHECK(seen == 3);
  receipt.events.push_back(make_event(Granted{}));
  leaf.receipt = encode(receipt);
  CHECK_FALSE(read_facts(leaf).has_value());
}

TEST_CASE("types.md has the contents, events and state of the source", "[docs]") {
  const std::string document = load(kTypesPage);
  REQUIRE_FALSE(document.empty());
  const std::string wanted = filled(document);
  if (std::getenv("BAOLIAN_REWRITE") != nullptr) {
    std::ofstream(kTypesPage) << wanted;
    return;
  }
  // Not CHECK(a == b): a difference would print the whole document.
  const bool is_same = document == wanted;
  CHECK(is_same);
}
