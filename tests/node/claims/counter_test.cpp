#include "node/claims/common/bureau_desk.h"
#include "node/claims/hospital/counter/bill_faults.h"
#include "node/claims/hospital/counter/split.h"
#include "node/claims/hospital/counter/waiting_reasons.h"
#include "node/claims/insurer/decisions/preview_desk.h"
#include "node/runtime/api/api_errors.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::ReasonCode;

template <typename Id>
Id counter_id(std::uint8_t number) {
  Id out;
  out.bytes[0] = number;
  return out;
}

template <typename T>
std::string field_names() {
  std::string out;
  visit_fields<T>([&](const auto&... f) { (out.append(f.name).append(" "), ...); });
  return out;
}

TEST_CASE("a preview tells an insurer only policy, days, kind and sums", "[counter]") {
  CHECK(field_names<PreviewRequest>() == "version request height sealed ");
  CHECK(field_names<PreviewQuestion>() ==
        "version policy first_day last_day kind invoices expenses corrects ");
  CHECK(field_names<PreviewQuestion3>() == "version question facts order ");
  CHECK(field_names<contracts::InvoiceBalance>() == "balance ");
  // A hospital does not know the history, so it never sets is_pre_existing.
  CHECK(field_names<contracts::ExpenseLine>() == "invoice liability amount is_pre_existing ");
}

TEST_CASE("a recorded question pays for one preview of each policy of one person", "[counter]") {
  const TimeMs at{1'000'000};
  const auto policy = counter_id<PolicyId>;
  const PreviewAllowance::Questions one{counter_id<InstitutionId>(1), Height{7}, at, 1};
  PreviewAllowance allowance;
  CHECK_FALSE(allowance.take({one.hospital, Height{6}, at, 0}, policy(1), at));
  CHECK(allowance.take(one, policy(1), at));
  CHECK_FALSE(allowance.take(one, policy(1), at));
  for (std::uint8_t i = 2; i <= 16; ++i) CHECK(allowance.take(one, policy(i), at));
  CHECK_FALSE(allowance.take(one, policy(17), at));

  const PreviewAllowance::Questions two{counter_id<InstitutionId>(2), Height{7}, at, 2};
  CHECK(allowance.take(two, policy(1), at));
  CHECK(allowance.take(two, policy(1), at + PreviewAllowance::kQuestionMs));
  CHECK_FALSE(allowance.take(two, policy(2), at + (PreviewAllowance::kQuestionMs + 1)));
  CHECK_FALSE(allowance.take(one, policy(1), at));  // it was forgotten
}

TEST_CASE("a hospital learns only the reasons that concern its own bill", "[counter]") {
  const auto months = static_cast<std::uint32_t>(contracts::ReportDifference::months);
  const std::vector<contracts::DecisionReason> all = {{ReasonCode::class_unknown, 3},
                                                      {ReasonCode::class_unknown, 4},
                                                      {ReasonCode::report_differs, months},
                                                      {ReasonCode::policy_under_review, 0},
                                                      {ReasonCode::prescription_filled, 0}};
  const std::vector<contracts::DecisionReason> told = {{ReasonCode::class_unknown, 0},
                                                       {ReasonCode::report_differs, months}};
  CHECK(reasons_for_hospital(all) == told);
  CHECK_THAT(waiting_text(all)->en, Catch::Contains("differs from its report (months)"));
  CHECK_THAT(waiting_text({{ReasonCode::report_differs, 999}})->zh, Catch::Contains("999"));
  CHECK_FALSE(waiting_text({{ReasonCode::prescription_filled, 0}}).has_value());
}

TEST_CASE("a bureau compares a bill with what its program prints", "[counter]") {
  const std::string amounts =
      R"("total_fen":9,"basic_pool_fen":1,"serious_illness_fen":2,"aid_fen":3,"other_funds_fen":0)";
  const std::string start = R"({"found":true,"person":"99999919800101001x",)" + amounts;
  const auto known = read_settlement(start + R"(,"class_c_fen":4})").value().value();
  contracts::PublicSettlement bill{{}, "JS-1", "99999919800101001X", 9, 1, 2, 3, 0, 4};
  CHECK(settlement_differences(bill, known).empty());
  bill.aid = bill.class_c = 5;
  CHECK(settlement_differences(bill, known) ==
        std::vector{SettlementPart::aid, SettlementPart::class_c});
  bill.person = "999999198504040046";
  CHECK(settlement_differences(bill, known) == std::vector{SettlementPart::person});

  CHECK_FALSE(read_settlement(R"({"found":false})").value().has_value());
  for (const std::string& wrong : std::vector<std::string>{
           "", "[]", "{}", R"({"found":true})", start + "}", start + R"(,"class_c_fen":-4})",
           start + R"(,"class_c_fen":0.5})"}) {
    CAPTURE(wrong);
    CHECK_FALSE(read_settlement(wrong).has_value());
  }
}

TEST_CASE("a hospital knows the doubts of an office of release 0.4", "[counter]") {
  const auto doubt_in = [](const char* reason) {
    Split sent;
    sent.payers.emplace_back().reason = reason;
    Split received = decode<Split>(encode(sent)).value();
    read_doubts(received);
    return api::answer_json(received.payers.front()).value("doubt", "none");
  };
  CHECK(doubt_in("not final, the insured person may have died; ask this insurer") ==
        "may_have_died");
  CHECK(doubt_in("not final, the insurer is about to take back kept money") == "falls_again");
  CHECK(doubt_in("not final, the policies may be paid on different classes or items; the "
                 "hospital must check") == "facts_differ");
  CHECK(doubt_in("not final, this node has lost the bill; send it again") == "bill_lost");
  CHECK(doubt_in("the insurer's node is not connected") == "none");
}

TEST_CASE("an error's code and faults do not come from its text", "[counter]") {
  const auto faults = nlohmann::json::array({{{"code", "earlier_version"}}});
  const auto body_of = [&](const Error& error) {
    return nlohmann::json::parse(api::error_response(error, {}, {}, &faults).body);
  };
  const auto plain = body_of(fail(Errc::rejected, "nothing was reported: why\nfaults=[1]"));
  CHECK(plain.at("code") == "rejected");
  CHECK(plain.at("message") == "nothing was reported: why\nfaults=[1]");
  CHECK_FALSE(plain.contains("faults"));
  const auto refused = body_of(refuse(ApiCode::bill_has_faults, "why"));
  CHECK(refused.at("code") == "bill_has_faults");
  CHECK(refused.at("message") == "why");
  CHECK(refused.at("faults") == faults);
}

TEST_CASE("the refusal of a bill with many faults stays short", "[counter]") {
  const std::string text = faults_message(std::vector(500, bureau_fault(SettlementPart::total)));
  CHECK(text.size() < 2'000);
  CHECK_THAT(text, Catch::Contains("480 more"));
}

}  // namespace
}  // namespace baolian::node
