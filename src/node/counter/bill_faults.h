/// What the clerk should correct before a bill is reported: all that would make an insurer ask for
/// papers, and what the bureau contradicts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "fhir/fhir.h"
#include "node/counter/counter_messages.h"

namespace baolian::node {

struct BillTotals;

struct BillFault {
  std::string code;
  std::string text;
  std::string text_zh;
  std::optional<std::uint32_t> invoice;
  std::optional<std::uint32_t> item;

  FIELDS(BillFault){
      FIELD(code, at_most(64), "a reason of a decision, or bureau_ and what differs"),
      FIELD(text, at_most(4096), "in English"),
      FIELD(text_zh, at_most(4096), "in Chinese"),
      FIELD(invoice, "index in the bill, from 0"),
      FIELD(item, "index in the bill, from 0"),
  };
};

/// What each invoice leaves to insurers and patient; 0 if its amounts contradict each other.
std::vector<contracts::InvoiceBalance> open_amounts(const contracts::ClaimPayload& bill);

/// The faults under any of these products. Without a product: those that every product minds.
std::vector<BillFault> find_faults(const contracts::ClaimPayload& bill,
                                   std::vector<contracts::Product> products, std::uint16_t engine);

/// What suggests that the bill is not meant to replace the one that has these totals.
std::vector<BillFault> version_faults(const BillTotals& reported, const fhir::Discharge& next);

BillFault bureau_fault(SettlementPart part);

/// Errc::rejected with the code bill_has_faults. Its text quotes the bill, so it is only for the
/// client that sent the bill.
Error faults_error(const std::vector<BillFault>& faults);

}  // namespace baolian::node
