/// Between a bureau's register of deaths and the insurers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/insurance/policies/policy_forms.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node {

/// Entries that the bureau reads for one answer, and reports in one message.
inline constexpr std::uint32_t kDeathsOfMessage = 1'000;

struct DeathsQuestion {
  Version<kDeathsQuestion> version{};
  RequestId request{};
  Height height{};
  std::optional<Salt> after{};
  Bytes payees{};

  FIELDS(DeathsQuestion){FIELD(request, "names the answer"),
                         FIELD(height, "which the bureau must have first"),
                         FIELD(after, "`next` of the page before"),
                         FIELD(payees, at_most(1024 * 1024),
                               "AskedPayees, sealed to the bureau's vault key; empty: customers")};
};

struct AskedPayee {
  std::string person{};

  FIELDS(AskedPayee){FIELD(person, at_most(128), "normalized number")};
};

/// Heirs and guardians need no policy, so the bureau cannot check them. It records each question.
struct AskedPayees {
  Version<1> version{};
  std::vector<AskedPayee> payees{};

  FIELDS(AskedPayees){FIELD(payees, at_most(kDeathsOfMessage), "in any order")};
};

struct GivenDeath {
  std::string person{};
  std::uint32_t died_on = 0;
  TimeMs entered_at{};
  bool is_of_chain = false;
  std::vector<PolicyId> policies{};

  FIELDS(GivenDeath){
      FIELD(person, at_most(128), "normalized number"),
      FIELD(died_on, "civil day; 0: alive"),
      FIELD(entered_at, "of two entries the later one counts"),
      FIELD(is_of_chain, "the chain has shown it since that time"),
      FIELD(policies, at_most(65'535), "of the person at the asking insurer"),
  };
};

struct DeathsPage {
  Version<1> version{};
  std::vector<GivenDeath> deaths{};
  std::optional<Salt> next{};

  FIELDS(DeathsPage){FIELD(deaths, at_most(kDeathsOfMessage), "may be empty before the last page"),
                     FIELD(next, "none: the last page")};
};

struct DeathsAnswer {
  Version<kDeathsAnswer> version{};
  RequestId request{};
  Bytes sealed{};

  FIELDS(DeathsAnswer){
      FIELD(request, "of the question"),
      FIELD(sealed, at_most(4 * 1024 * 1024), "DeathsPage, sealed to the insurer's vault key")};
};

/// The bureau's signal. It does not say whose entry has changed.
struct DeathsChanged {
  Version<kDeathsChanged> version{};
  RequestId request{};

  FIELDS(DeathsChanged){FIELD(request, "names the reply")};
};

struct DeathsChangedReply {
  Version<kDeathsChangedReply> version{};
  RequestId request{};

  FIELDS(DeathsChangedReply){FIELD(request, "of the signal")};
};

/// Deaths that an insurer has recorded and the register lacks.
struct ReportedDeaths {
  Version<1> version{};
  ShownPolicies shown{};
  std::vector<std::uint32_t> days{};

  FIELDS(ReportedDeaths){FIELD(shown, "a policy of each person"),
                         FIELD(days, at_most(kDeathsOfMessage), "of death, in the same order")};
};

struct DeathReports {
  Version<kDeathReports> version{};
  RequestId request{};
  Height height{};
  Bytes sealed{};

  FIELDS(DeathReports){
      FIELD(request, "names the reply"), FIELD(height, "which the bureau must have first"),
      FIELD(sealed, at_most(4 * 1024 * 1024), "ReportedDeaths, sealed to the bureau's vault key")};
};

struct DeathReportsTaken {
  Version<kDeathReportsTaken> version{};
  RequestId request{};

  FIELDS(DeathReportsTaken){FIELD(request, "of the reports")};
};

/// A suspended insurer still pays its bank orders, so it may ask too.
inline constexpr Call<DeathsQuestion, DeathsAnswer> kDeathsCall{
    {.callers = any_institution, .timeout_ms = 5'000, .needs_only_connection = true}};
inline constexpr Call<DeathsChanged, DeathsChangedReply> kDeathsChangedCall{
    {.callers = active_institution, .timeout_ms = 5'000, .needs_only_connection = true}};
inline constexpr Call<DeathReports, DeathReportsTaken> kDeathReportsCall{
    {.callers = active_institution, .timeout_ms = 30'000, .needs_only_connection = true}};

}  // namespace baolian::node
