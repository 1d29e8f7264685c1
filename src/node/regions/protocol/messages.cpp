#include "node/regions/protocol/messages.h"

#include <algorithm>
#include <utility>

#include "contracts/adjudication/payout.h"
#include "crypto/commitment.h"
#include "ledger/evidence/evidence_facts.h"
#include "ledger/json.h"
#include "node/claims/hospital/discharges/bill_format.h"

namespace baolian::node::regions {
namespace {

using ledger::Json;

/// Requests, messages and signed answers are objects without nesting.
constexpr ledger::JsonBounds flat_bounds(std::size_t bytes_max) {
  return {.bytes_max = bytes_max, .depth_max = 4, .values_max = 256};
}

std::string compact_text(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

template <typename T>
Result<T> read_json_form(std::string_view text, const ledger::JsonBounds& bounds) {
  TRY(const Json value, ledger::parse_json_text(text, bounds));
  return ledger::from_json_form<T>(value);
}

/// nullptr if the message has all that its kind needs.
const char* lack_of(const Message& one) {
  const auto unless = [](bool has, const char* what) { return has ? nullptr : what; };
  switch (one.kind) {
    case MessageKind::cover:
      return unless(!one.person.empty() && !one.form.empty(), "a person and a form");
    case MessageKind::preview:
      return unless(!one.bill.empty() && !one.form.empty(), "a bill and a form");
    case MessageKind::bill:
      return unless(
          one.stay && one.bill_version > 0 && !one.bill.empty() && one.paid_fen.value_or(0) >= 0,
          "a stay, a version, its bill, and no negative payment");
    case MessageKind::leave:
      return unless(one.stay && one.bill_version > 0 && one.paid_fen,
                    "a stay, a version and the payment");
    case MessageKind::show:
    case MessageKind::print:
      return unless(one.stay.has_value(), "a stay");
    case MessageKind::account:
      break;
  }
  return unless(one.month > 0 && one.month < UINT16_MAX, "a month");
}

Hash answer_digest(const SignedAnswer& answer, const ChainId& home) {
  return crypto::digest({as_bytes("baolian region answer"), home.view(), answer.commitment.view(),
                         as_bytes(answer.answer)});
}

/// Also for the errors of the server, and of a node that is no office.
Answer unsigned_refusal(const net::HttpResponse& response) {
  const auto body = ledger::parse_json_text(response.body, flat_bounds(65'536));
  const auto member = [&](const char* name) {
    const bool has = body && body->contains(name) && body->at(name).is_string();
    return has ? body->at(name).get<std::string>() : std::string();
  };
  if (const auto known = enum_from_name<Refusal>(member("code"))) {
    return refused(*known, member("message"));
  }
  return refused(response.status == 413 ? Refusal::rejected : Refusal::busy,
                 "the office's address answers with status " + std::to_string(response.status) +
                     ": " + member("message"));
}

}  // namespace

Bytes travelling_bill(contracts::ClaimPayload bill, bool reads_format_4) {
  if (!reads_format_4) lower_bill_format(bill);
  bill.records.clear();
  bill.openings = {};
  bill.details.settlement_salt = {};
  return contracts::encode_bill(bill);
}

std::optional<contracts::ExportedStay> exported_stay(const Message& message) {
  if (!message.stay) return std::nullopt;
  contracts::ExportedStay out{*message.stay};
  if (message.kind == MessageKind::bill) out.bill_version = message.bill_version;
  return out;
}

Commitment Request::commitment() const {
  return contracts::commit_export_message(salt, as_bytes(message));
}

Result<Request> make_request(const Message& message) {
  Request out{compact_text(ledger::to_json_form(message)), crypto::new_salt()};
  TRY(read_message(out.message));
  return out;
}

Result<Message> read_message(std::string_view text) {
  TRY(Message out, read_json_form<Message>(text, flat_bounds(kRequestBytesMax)));
  if (const char* const lack = lack_of(out)) {
    return fail(Errc::bad_argument,
                std::string("the message '").append(enum_name(out.kind)) + "' needs " + lack);
  }
  if (!ledger::is_one_line(out.form)) {
    return fail(Errc::bad_argument, "the number of the form must be one line of text");
  }
  constexpr auto kMost = static_cast<std::int64_t>(contracts::kExpenseMax);
  const std::int64_t paid = out.paid_fen.value_or(0);
  const std::int64_t part = out.wrong_person_paid_fen.value_or(0);
  if (std::min(paid, part) < -kMost || std::max(paid, part) > kMost ||
      out.refund_fen > contracts::kExpenseMax) {
    return fail(Errc::bad_argument, "the payment or the refund is higher than any bill");
  }
  return out;
}

std::string request_body(const Request& request, std::string_view genesis_file) {
  Json out = ledger::to_json_form(request);
  if (!genesis_file.empty()) out["genesis"] = genesis_file;
  return compact_text(out);
}

Result<RequestBody> read_request_body(std::string_view body) {
  TRY(Json value, ledger::parse_json_text(body, flat_bounds(kRequestBytesMax)));
  RequestBody out;
  if (value.contains("genesis")) {
    if (!value["genesis"].is_string()) return fail(Errc::bad_json, "genesis: expected a text");
    out.genesis_file = value["genesis"].get<std::string>();
    value.erase("genesis");
  }
  TRY(out.request, ledger::from_json_form<Request>(value));
  return out;
}

Repetition repetition_of(Refusal refusal) {
  if (refusal == Refusal::rejected) return Repetition::never;
  const bool is_spent = refusal == Refusal::evidence_invalid ||
                        refusal == Refusal::evidence_expired ||
                        refusal == Refusal::already_answered;
  return is_spent ? Repetition::new_operation : Repetition::same_request;
}

Answer refused(Refusal refusal, std::string_view reason) {
  return {.refusal = refusal, .reason = clipped(reason, 1024)};
}

net::HttpResponse signed_response(const Answer& answer, const Commitment& commitment,
                                  const ChainId& home, const crypto::Signer& key) {
  SignedAnswer out{commitment, compact_text(ledger::to_json_form(answer))};
  out.signature = key.sign(answer_digest(out, home).view());
  return {.body = compact_text(ledger::to_json_form(out)), .headers = {{kBillFormatHeader, "4"}}};
}

net::HttpResponse refusal_response(Refusal refusal, std::string_view reason) {
  const Repetition repetition = repetition_of(refusal);
  net::HttpResponse out;
  out.status = refusal == Refusal::busy          ? 503
               : refusal == Refusal::daily_limit ? 429
               : refusal == Refusal::rejected    ? 400
                                                 : 403;
  if (refusal == Refusal::busy) out.headers.emplace_back("Retry-After", "1");
  const char* const advice = repetition == Repetition::never ? "correct the request"
                             : repetition == Repetition::same_request
                                 ? "send the message again later"
                                 : "record a new export, and send its evidence";
  out.body = compact_text({{"code", enum_name(refusal)},
                           {"message", clipped(reason, 1024)},
                           {"what_to_do", advice},
                           {"request_id", ""}});
  return out;
}

Result<Answer> read_response(const net::HttpResponse& response, const Region& home,
                             const Commitment& commitment) {
  if (response.status != 200) return unsigned_refusal(response);
  TRY(const auto sent, read_json_form<SignedAnswer>(response.body, flat_bounds(kAnswerBytesMax)));
  if (!home.office || sent.commitment != commitment ||
      !crypto::verifier().verify(home.office->key, answer_digest(sent, home.chain_id).view(),
                                 sent.signature)) {
    return fail(Errc::bad_signature, "the answer lacks the signature of the office of " +
                                         home.name + "; ask the bureau to check its directory");
  }
  // Only the rows of an account need more values, and each of theirs takes over 24 bytes.
  const std::size_t values_max = 200'000 + sent.answer.size() / 24;
  return read_json_form<Answer>(sent.answer,
                                {.bytes_max = kAnswerBytesMax, .values_max = values_max});
}

}  // namespace baolian::node::regions
