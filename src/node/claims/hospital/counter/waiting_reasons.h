/// Why a claim waits for a paper or a person, as far as its hospital may know it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/common/counter_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// A text for the clerk.
struct CounterText {
  std::string zh;
  std::string en;
};

/// The reasons that a hospital may learn: those about its own bill, each code once. Reasons that
/// follow from the policy's other claims or from the insurer's own checks are left out.
std::vector<contracts::DecisionReason> reasons_for_hospital(
    const std::vector<contracts::DecisionReason>& reasons);

/// nullopt if a hospital may learn none of them.
std::optional<CounterText> waiting_text(const std::vector<contracts::DecisionReason>& reasons);

/// For a policy that pays nothing. nullopt if it runs on all days of the stay. Days are civil days.
std::optional<CounterText> outside_cover_text(std::uint32_t from, std::uint32_t to,
                                              std::uint32_t admitted, std::uint32_t discharged);

/// The insurer's side. Returns: Errc::not_found unless this hospital's claim waits here.
Result<ReasonsAnswer> answer_reasons(const Services& services, const InstitutionId& hospital,
                                     const ReasonsQuestion& question);

inline const CounterText kNoProgramMayRead{"患者未同意程序自动调阅账单，由保险公司人工审核",
                                           "the person's consent lets no program read the bill"};
inline const CounterText kSelfPayPart{
    "有非丙类项目注明了自费金额，请将该金额单列为丙类项目",
    "an item that is not of class C has a self-pay part; send that part as an item of class C"};
inline const CounterText kMayHaveDied{"被保险人可能已身故，由保险公司人工核定",
                                      "the insured person may have died, so an adjuster decides"};
inline const CounterText kInsurerOffline{"保险公司节点未连接",
                                         "the insurer's node is not connected"};

}  // namespace baolian::node
