/// What a hospital's counter asks insurers and bureaus. Questions and answers are sealed to the
/// receiver's vault. They are sent in the class `sync`, like those of institution_messages.h.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "ledger/transaction.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

template <std::uint8_t kKind>
struct CounterRequest {
  Version<kKind> version;
  RequestId request;
  Height height;
  Bytes sealed;

  FIELDS(CounterRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "that the receiver must have; of a preview, the block that records it"),
      FIELD(sealed, at_most(128 * 1024), "the question, for the receiver's vault"),
  };
};

template <std::uint8_t kKind>
struct CounterReply {
  Version<kKind> version;
  RequestId request;
  Bytes sealed;
  std::string reason;

  FIELDS(CounterReply){
      FIELD(request, "of the request"),
      FIELD(sealed, at_most(16 * 1024), "the answer, for the asking vault; empty = refused"),
      FIELD(reason, at_most(512), "of a refusal; no personal data"),
  };
};

using PreviewRequest = CounterRequest<kPreviewRequest>;
using PreviewReply = CounterReply<kPreviewReply>;
using ReasonsRequest = CounterRequest<kReasonsRequest>;
using ReasonsReply = CounterReply<kReasonsReply>;
using SettlementRequest = CounterRequest<kSettlementRequest>;
using SettlementReply = CounterReply<kSettlementReply>;

/// Hospitals and pharmacies that may act.
bool has_counter(const Services& services, const InstitutionId& id);

inline constexpr Call<PreviewRequest, PreviewReply> kPreviewCall{
    {.callers = has_counter, .timeout_ms = 2'000, .concurrency = 4}};
inline constexpr Call<ReasonsRequest, ReasonsReply> kReasonsCall{
    {.callers = has_counter, .timeout_ms = 2'000, .concurrency = 4}};
inline constexpr Call<SettlementRequest, SettlementReply> kSettlementCall{
    {.callers = has_counter, .timeout_ms = 3'000, .concurrency = 4}};

/// All that an insurer learns of a bill before it is reported.
struct PreviewQuestion {
  Version<1> version;
  PolicyId policy;
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
  contracts::ReportKind kind{contracts::ReportKind::inpatient_discharge};
  std::vector<contracts::InvoiceBalance> invoices;
  std::vector<contracts::ExpenseLine> expenses;
  EncounterId corrects{};
  contracts::Accumulators stay_expenses{};

  FIELDS(PreviewQuestion){
      FIELD(policy, "of this insurer"),
      FIELD(first_day, "civil day"),
      FIELD(last_day, "civil day"),
      FIELD(kind, "of the bill"),
      FIELD(invoices, at_most(contracts::kInvoicesMax), "what earlier payers leave of each"),
      FIELD(expenses, at_most(2048), "by invoice and liability"),
      FIELD(corrects, "the stay, if the chain has it already; else zeros"),
  };
  ADDED_FIELD(stay_expenses, "as in GrantFacts; since protocol version 4");
};

/// The same with what only cases and sublimits need. Without that, only `question` is sent.
struct PreviewQuestion3 {
  Version<3> version;
  PreviewQuestion question;
  contracts::FactValues facts{};
  std::optional<contracts::BillOrder> order{};

  FIELDS(PreviewQuestion3){
      FIELD(question, "as in versions 1 and 2"),
      FIELD(facts, set_of(contracts::kStatedFacts.size() + 1), "on which the grant depends"),
      FIELD(order, "among the bills of its day; none = the last"),
  };
};

struct PreviewAnswer {
  Version<1> version;
  bool needs_person = false;
  std::vector<std::uint64_t> payouts;
  std::uint64_t benefit = 0;
  std::uint64_t set_off = 0;

  FIELDS(PreviewAnswer){
      FIELD(needs_person, "a person would decide; then there are no payouts"),
      FIELD(payouts, at_most(contracts::kInvoicesMax), "one for each invoice, minor units"),
      FIELD(benefit, "fixed benefits, minor units"),
  };
  ADDED_FIELD(set_off, "of payouts and benefit, against an overpayment; since protocol version 4");
};

struct ReasonsQuestion {
  Version<1> version;
  ClaimId claim;

  FIELDS(ReasonsQuestion){FIELD(claim, "that waits for a paper or a person")};
};

struct ReasonsAnswer {
  static constexpr std::uint32_t kReasonsMax = 32;
  Version<1> version;
  std::vector<contracts::DecisionReason> reasons;

  FIELDS(ReasonsAnswer){
      FIELD(reasons, set_of(kReasonsMax), "only report_differs and fact_unknown have a detail"),
  };
};

struct SettlementQuestion {
  Version<1> version;
  contracts::PublicSettlement settlement;
  Salt salt;
  std::optional<ledger::Operation> operation;

  FIELDS(SettlementQuestion){
      FIELD(settlement, "as the bill states it"),
      FIELD(salt, "opens the operation's commitment to it"),
      FIELD(operation, "claims.report or claims.amend to countersign; none = only compare"),
  };
};

/// What a bureau compares.
enum class SettlementPart : std::uint8_t {
  person = 1,
  total,
  basic_pool,
  serious_illness,
  aid,
  other_funds,
  class_c,
};
constexpr auto enum_names(SettlementPart) {
  return std::to_array<std::string_view>(
      {"", "person", "total", "basic_pool", "serious_illness", "aid", "other_funds", "class_c"});
}

struct SettlementAnswer {
  Version<1> version;
  std::vector<SettlementPart> differences;
  std::optional<ledger::Cosignature> cosignature;

  FIELDS(SettlementAnswer){
      FIELD(differences, set_of(7), "between the bill and the bureau's settlement"),
      FIELD(cosignature, "over the operation, if nothing differs"),
  };
};

}  // namespace baolian::node
