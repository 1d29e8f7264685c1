#include <string>

#include "crypto/hash.h"
#include "node/claims/insurer/risk/risk_api.h"
#include "node/claims/insurer/risk/risk_routes.h"
#include "node/records/access/record_access.h"
#include "node/risk/published_rules.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

Result<v1::RulesSummary> publish_risk_rules(const ApiCall& call,
                                            const v1::PublishRiskRules::In& in) {
  const Services& services = call.services;
  if (in.lists.size() > input::kRuleListsMax) {
    return fail(Errc::bad_argument,
                "rules can have at most " + std::to_string(input::kRuleListsMax) + " lists");
  }
  StoredRules published{.files = {in.rules}, .by = call.member.member.id, .at = services.clock()};
  for (const v1::RuleListInput& list : in.lists) {
    published.files.lists.push_back({list.name, list.text});
  }
  // Wrong files leave no entry that says they were published.
  if (const auto read = input::read_rules(published.files, services.genesis.minor_digits); !read) {
    return fail(Errc::bad_argument, read.error().context + ". The earlier rules stay in force");
  }
  TRY(services.access.record_question(call.member, "risk publish",
                                      crypto::digest(encode(published.files)).hex()));
  TRY(const auto version, services.risk_rules.publish(published));
  return summary_of_rules(*version);
}

Result<v1::GetRiskRules::Out> get_risk_rules(const ApiCall& call, const v1::GetRiskRules::In& in) {
  const PublishedRules& all = call.services.risk_rules;
  TRY(const auto version, in.rules_version
                              ? all.version(static_cast<std::uint32_t>(*in.rules_version))
                              : all.current());
  v1::GetRiskRules::Out out{summary_of_rules(*version), version->published.files};
  if (in.only_public) {
    TRY(out.files, input::public_rule_files(version->published.files));
  }
  return out;
}

}  // namespace

v1::RulesSummary summary_of_rules(const RulesVersion& version) {
  v1::RulesSummary out{.rules_version = version.number,
                       .name_zh = version.rules.name.zh,
                       .name_en = version.rules.name.en,
                       .rule_count = version.rules.rules.size()};
  if (!version.is_default()) out.published_ms = version.published.at;
  return out;
}

std::vector<ApiRoute> risk_rule_routes() {
  return {v1::route<v1::PublishRiskRules>(publish_risk_rules),
          v1::route<v1::GetRiskRules>(get_risk_rules)};
}

}  // namespace baolian::node
