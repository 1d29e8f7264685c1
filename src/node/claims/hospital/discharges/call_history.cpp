#include "node/claims/hospital/discharges/call_history.h"

#include <algorithm>
#include <iterator>

#include "node/runtime/store/bill_checks.h"

namespace baolian::node {
namespace {

static_assert(fhir::kCallsOfStayMax <= CallHistory::kCallsMax);

Salt seen_calls_name(const Services& services, const contracts::ClaimPayload& bill) {
  return name_of(services, bill.encounter_number, "calls");
}

Salt reported_calls_name(const Services& services, const Commitment& list) {
  return name_of(services, "", "calls\n" + list.hex());
}

Salt last_reported_name(const Services& services, const contracts::ClaimPayload& bill) {
  return name_of(services, bill.encounter_number, "reported calls");
}

CallHistory history_of(const fhir::Discharge& discharge) {
  CallHistory out;
  for (const std::string& call : discharge.calls) out.calls.push_back({call});
  return out;
}

Result<std::vector<std::string>> kept_calls(const Services& services, const Salt& name) {
  TRY(const auto kept, services.store.get(kCallHistories, name));
  std::vector<std::string> out;
  if (!kept) return out;
  std::ranges::transform(kept->calls, std::back_inserter(out), &KeptCall::name);
  return out;
}

}  // namespace

Result<std::optional<BillFault>> missing_call_fault(const Services& services,
                                                    const fhir::Discharge& discharge) {
  if (discharge.calls.empty()) return std::optional<BillFault>();
  TRY(const auto seen, kept_calls(services, seen_calls_name(services, discharge.payload)));
  std::vector<std::string> missing;
  std::ranges::set_difference(seen, discharge.calls, std::back_inserter(missing));
  if (missing.empty()) return std::optional<BillFault>();
  return std::optional(
      BillFault{"earlier_version",
                "this file lacks the call " + missing.front() +
                    " that another file of the stay had, so it is older or incomplete",
                "该文件缺少此前已收到的交易 " + missing.front() + "，属于旧版本或内容不全"});
}

Result<void> keep_seen_calls(const Services& services, const fhir::Discharge& discharge,
                             bool is_accepted) {
  if (discharge.calls.empty()) return ok();
  const Salt name = seen_calls_name(services, discharge.payload);
  TRY(const auto seen, kept_calls(services, name));
  if (seen != discharge.calls && (is_accepted || std::ranges::includes(discharge.calls, seen))) {
    services.store.put(kCallHistories, name, history_of(discharge));
  }
  return ok();
}

void add_reported_calls(const Services& services, const fhir::Discharge& discharge,
                        const Commitment& list, Changes& changes) {
  if (discharge.calls.empty()) return;
  changes.put(kCallHistories, reported_calls_name(services, list), history_of(discharge));
  changes.put(kCallHistories, last_reported_name(services, discharge.payload),
              history_of(discharge));
}

Result<bool> are_calls_replaced(const Services& services, const fhir::Discharge& discharge,
                                const Commitment& list) {
  if (discharge.calls.empty() || discharge.is_reversed ||
      services.store.has(kCallHistories, reported_calls_name(services, list))) {
    return false;
  }
  TRY(const auto last, kept_calls(services, last_reported_name(services, discharge.payload)));
  return std::ranges::none_of(discharge.calls,
                              [&](const std::string& call) {
                                return call.starts_with("2304") &&
                                       !std::ranges::binary_search(last, call);
                              }) &&
         !last.empty();
}

Result<bool> continues_calls(const Services& services, const fhir::Discharge& discharge,
                             const Commitment& list) {
  if (discharge.calls.empty()) return false;
  TRY(const auto reported, kept_calls(services, reported_calls_name(services, list)));
  return !reported.empty() && discharge.calls.size() > reported.size() &&
         std::ranges::includes(discharge.calls, reported);
}

Result<void> copy_reported_calls(const Services& services, const Commitment& from,
                                 const Commitment& to) {
  TRY(const auto calls, services.store.get(kCallHistories, reported_calls_name(services, from)));
  if (calls) services.store.put(kCallHistories, reported_calls_name(services, to), *calls);
  return ok();
}

}  // namespace baolian::node
