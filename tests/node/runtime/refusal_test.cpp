#include "node/runtime/base/refusal.h"

#include "contracts/operations.h"
#include "node/runtime/api/api_errors.h"
#include "node/runtime/base/upgrade_mode.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

std::optional<contracts::Code> code_in(std::string text) {
  return refusal_code(refusal_from_text(Errc::not_authorized, std::move(text)));
}

}  // namespace

TEST_CASE("refusals: a system is told to send its business again after the upgrade", "[node]") {
  CHECK(check_business_allowed(crypto::kProtocolVersionReleased).has_value());
  const net::HttpResponse answer = api::error_response(check_business_allowed(3).error());
  CHECK(answer.status == 503);
  CHECK(net::find_header(answer.headers, "Retry-After") == "60");
  CHECK(answer.body.starts_with(R"({"code":"upgrade_required","details":{"needed":4,"version":3},)"
                                R"("message":"This network has )"));
}

TEST_CASE("refusals: one operation makes a transaction business", "[node]") {
  using enum contracts::OperationKind;
  ledger::Transaction transaction;
  const auto is_business_with = [&](contracts::OperationKind kind) {
    transaction.body.operations.emplace_back().kind = static_cast<std::uint16_t>(kind);
    return is_business(encode(transaction));
  };
  CHECK_FALSE(is_business_with(membership_propose));
  CHECK_FALSE(is_business_with(membership_pseudonym_keys));
  CHECK_FALSE(is_business_with(records_read));
  CHECK(is_business_with(records_request));
}

TEST_CASE("refusals: the code is found behind words of this node", "[node]") {
  const Error own = refuse(Errc::bad_argument, contracts::Code::stale_balance, "it has changed");
  CHECK(own == refusal_from_text(Errc::bad_argument, "stale_balance: it has changed"));
  CHECK(refusal_code(own) == contracts::Code::stale_balance);
  CHECK(code_in("the reporter refused to countersign: " + own.context) ==
        contracts::Code::stale_balance);
}

TEST_CASE("refusals: the code is a field that outlasts a new text", "[node]") {
  const Error cause = refuse(Errc::rejected, contracts::Code::payee_wrong, "the patient has left");
  const Error wrapped = rewrap(cause, Errc::busy, "not signed yet");
  CHECK(wrapped.code == Errc::busy);
  CHECK(wrapped.context == "not signed yet");
  CHECK(refusal_code(wrapped) == contracts::Code::payee_wrong);
  CHECK(refusal_code(fail(Errc::io_failed, "payee_wrong: no such file")) == std::nullopt);
}

TEST_CASE("refusals: the node's own codes are fields too", "[node]") {
  const Error own = refuse(ApiCode::receipt_missing, "why");
  CHECK(own == refusal_from_text(Errc::rejected, "receipt_missing: why"));
  CHECK(is_refusal(rewrap(own, Errc::busy, "other words"), ApiCode::receipt_missing));
  CHECK_FALSE(is_refusal(own, ApiCode::receipt_above_bill));
  CHECK_FALSE(is_refusal(fail(own.code, own.context), ApiCode::receipt_missing));
  CHECK(refusal_code(own) == std::nullopt);
  const Error paused = refuse(Errc::busy, NodeReason::payouts_paused, "any words");
  CHECK(is_refusal(paused, NodeReason::payouts_paused));
  CHECK(refusal_name(paused).empty());
  for (const auto& one : contracts::codes()) {
    if (one.code != contracts::Code::applied)
      CHECK(refusal_code(refuse(Errc::rejected, one.code, "")) == one.code);
  }
}

TEST_CASE("refusals: texts of release 90ad32a are understood", "[node]") {
  CHECK(code_in("stale_payload: there is a newer version of the bill") ==
        contracts::Code::stale_payload);
  CHECK(code_in("stale_balance: that balance is not known here") == contracts::Code::stale_balance);
}

TEST_CASE("refusals: other texts name no code", "[node]") {
  for (const char* text : {"", ":", ": ", "its node is away", "a stale_balance somewhere",
                           "what: stale_balance", "stale_balances: no"}) {
    CHECK(code_in(text) == std::nullopt);
  }
}

TEST_CASE("refusals: a long reason is cut between characters", "[node]") {
  std::string text(511, 'x');
  CHECK(reason_text(fail(Errc::busy, text)) == text);
  CHECK(reason_text(fail(Errc::busy, text + "中")) == text);
  CHECK(reason_text(fail(Errc::busy, text + "xy")) == text + "x");
}

}  // namespace baolian::node
