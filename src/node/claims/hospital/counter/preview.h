/// A hospital's side of a preview (预结算): who would pay what of a bill. Nothing is reported.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/hospital/counter/bureau_client.h"
#include "node/claims/hospital/counter/cover.h"

namespace baolian::node {

enum class PreviewState : std::uint8_t {
  agreed = 1,
  no_answer,
  consent_missing,
  person_decides,
  needs_paper,
};
constexpr auto enum_names(PreviewState) {
  return std::to_array<std::string_view>(
      {"", "agreed", "no_answer", "consent_missing", "person_decides", "needs_paper"});
}

struct PreviewPayer {
  PolicyId policy;
  std::string insurer_name;
  std::string product_name;
  std::string product_name_en;
  PreviewState state{PreviewState::no_answer};
  std::optional<std::uint64_t> pays_fen;
  std::uint64_t benefit_fen = 0;
  std::optional<std::string> reason;
  std::optional<std::string> reason_zh;

  FIELDS(PreviewPayer){
      FIELD(policy, "its policy"),
      FIELD(insurer_name, at_most(1024), "as on the chain"),
      FIELD(product_name, at_most(1024), "in Chinese"),
      FIELD(product_name_en, at_most(1024), "in English"),
      FIELD(state, "if the bill were settled now"),
      FIELD(pays_fen, "the payout; none unless it has agreed"),
      FIELD(benefit_fen, "the part of it that is a fixed benefit"),
      FIELD(reason, at_most(4096), "why it has not agreed, or on what condition it has"),
      FIELD(reason_zh, at_most(4096), "the same in Chinese"),
  };
};

struct Preview {
  std::string number;
  std::string currency;
  std::uint64_t total = 0;
  std::uint64_t public_funds = 0;
  bool complete = true;
  std::uint64_t patient_pays_fen = 0;
  std::vector<BillFault> faults;
  std::vector<BillFault> notes;
  std::vector<BillFault> warnings;
  std::vector<PreviewPayer> payers;

  FIELDS(Preview){
      FIELD(number, at_most(128), "of the stay, as written"),
      FIELD(currency, at_most(8), "ISO 4217"),
      FIELD(total, "of the bill, minor units"),
      field("public", &Preview::public_funds, "paid by public funds, minor units"),
      FIELD(complete, "all insurers have agreed"),
      FIELD(patient_pays_fen, "the open amount less the payouts that were named"),
      FIELD(faults, at_most(32768), "for which `settle` would refuse the bill"),
      FIELD(notes, at_most(16), "what else `settle` would do"),
      FIELD(warnings, at_most(1024), "of the risk rules, whose ids are the codes"),
      FIELD(payers, at_most(1024), "in the order of payers"),
  };
};

/// A bill at the counter, and what the node finds out about it without asking an insurer.
struct CheckedBill {
  std::vector<Payer> payers;
  std::vector<BillFault> faults;
  bool is_confirmed = false;  ///< by a bureau
};

/// All members outlive this object.
struct Previewer {
  const Services& services;
  const PublicContents& contents;
  CounterExchange& exchange;
  BureauClient& bureaus;

  /// Requires: as find_payers().
  CheckedBill check(const contracts::ClaimPayload& bill, const EncounterId& stay) const;
  /// Asks the insurers in turn. `recorded`: the block with the member's question. `corrects`: the
  /// stay if it is reported already, else zeros.
  Preview preview(const contracts::ClaimPayload& bill, const CheckedBill& checked, Height recorded,
                  const EncounterId& corrects) const;
};

}  // namespace baolian::node
