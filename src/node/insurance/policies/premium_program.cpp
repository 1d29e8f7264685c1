#include <nlohmann/json.hpp>

#include "contracts/calendar.h"
#include "node/insurance/policies/personal_accounts.h"
#include "node/runtime/base/json_file.h"
#include "node/runtime/scheduling/program_run.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kPremiumProgramMs = 60'000;
constexpr std::size_t kPremiumOutputBytesMax = 1024 * 1024;

/// `success`: the outcome that says that the money has moved.
Result<PersonalAccounts::Outcomes> read_premium_answers(const std::string& output,
                                                        const std::string& success) {
  using nlohmann::json;
  const auto text = json_file_text(output);
  const json object = text ? json::parse(*text, nullptr, false) : json();
  if (!object.is_object() || !object.contains("answers") || !object["answers"].is_array()) {
    return fail(Errc::bad_json, "its output is not one JSON object with the list 'answers'");
  }
  PersonalAccounts::Outcomes out;
  for (const json& answer : object["answers"]) {
    const auto member = [&](const char* name) {
      const json value = answer.is_object() ? answer.value(name, json()) : json();
      return value.is_string() ? value.get<std::string>() : std::string();
    };
    const auto policy = PolicyId::from_hex_text(member("policy"));
    if (!policy) return fail(Errc::bad_json, "an answer has no 'policy'");
    const auto refusal = enum_from_name<PremiumOutcome>(member("outcome"));
    if (member("outcome") == success) {
      out[*policy] = PremiumOutcome::done;
    } else if (success == "debited" && refusal && is_refusal(*refusal)) {
      out[*policy] = *refusal;
    } else if (member("outcome") != "pending") {
      return fail(Errc::bad_json, "an answer has an unknown 'outcome'");
    }
  }
  return out;
}

class ProgramAccounts final : public PersonalAccounts {
 public:
  ProgramAccounts(const Services& services, const std::atomic<bool>& stopping)
      : services_(services), stopping_(stopping) {}

  Result<Outcomes> debit(const InstitutionId& insurer,
                         const std::vector<PremiumOrder>& orders) override {
    nlohmann::json input = {{"action", "debit"},
                            {"insurer", insurer.hex()},
                            {"insurer_name", institution_name(services_.state(), insurer)},
                            {"currency", services_.genesis.currency}};
    for (const PremiumOrder& one : orders) {
      input["premiums"].push_back({{"policy", one.policy.hex()},
                                   {"person", one.person},
                                   {"payer", one.payer},
                                   {"amount_fen", one.amount},
                                   {"product", one.product.hex()},
                                   {"from", contracts::civil_date_text(one.from_day)},
                                   {"to", contracts::civil_date_text(one.to_day)}});
    }
    return ask(input, "debited");
  }

  Result<Outcomes> give_back(const std::vector<PolicyId>& policies) override {
    nlohmann::json input = {{"action", "return"}};
    for (const PolicyId& one : policies) {
      input["premiums"].push_back(nlohmann::json::object({{"policy", one.hex()}}));
    }
    return ask(input, "returned");
  }

 private:
  Result<Outcomes> ask(const nlohmann::json& input, const std::string& success) const {
    TRY(const std::string output,
        ask_program(services_.config.premium_program, as_bytes(input.dump() + "\n"),
                    kPremiumProgramMs, stopping_, kPremiumOutputBytesMax));
    return read_premium_answers(output, success);
  }

  const Services& services_;
  const std::atomic<bool>& stopping_;
};

}  // namespace

std::unique_ptr<PersonalAccounts> accounts_of_program(const Services& services,
                                                      const std::atomic<bool>& stopping) {
  return std::make_unique<ProgramAccounts>(services, stopping);
}

}  // namespace baolian::node
