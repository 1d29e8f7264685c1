/// A hospital's counter asks a bureau's node for the reported accesses to a person's data.
#pragma once

#include "node/records/reports/report_index.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/audit_questions.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct ReportedAccessesRequest {
  Version<kReportedAccessesRequest> version;
  RequestId request;
  Height height;
  std::uint32_t leaf = 0;
  KeptQuestion question;
  TimeMs from;
  TimeMs to;

  FIELDS(ReportedAccessesRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "of the recorded question"),
      FIELD(leaf, "of the recorded question"),
      FIELD(question, "opens its commitment, and names the person"),
      FIELD(from, "of the period, ms"),
      FIELD(to, "of the period, ms"),
  };
};

struct ReportedAccessesReply {
  Version<kReportedAccessesReply> version;
  RequestId request;
  std::optional<FoundRows> found;

  FIELDS(ReportedAccessesReply){FIELD(request, "of the request"), FIELD(found, "none: refused")};
};

bool may_ask_for_accesses(const Services& services, const InstitutionId& id);
inline constexpr Call<ReportedAccessesRequest, ReportedAccessesReply> kReportedAccessesCall{
    {.callers = may_ask_for_accesses, .timeout_ms = 10'000, .concurrency = 2}};

}  // namespace baolian::node
