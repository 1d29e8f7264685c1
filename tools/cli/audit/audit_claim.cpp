// What a regulator asks of a claim: why it was paid so, and its bill under an order.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/claims/bill_view.h"
#include "cli/claims/opened_claim.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/member_names.h"
#include "cli/runtime/output.h"
#include "contracts/operations.h"
#include "crypto/base64.h"
#include "crypto/keystore.h"
#include "crypto/random.h"
#include "formats/input/table.h"
#include "node/audit/opened_escrow.h"
#include "node/runtime/store/audit_questions.h"

namespace baolian::cli {
namespace {

using contracts::RecordsRequest;
using nlohmann::json;

constexpr std::size_t kOrderBytesMax = 4 * 1024 * 1024;
/// A second person has so long to approve.
constexpr std::uint64_t kOrderLifeMs = 24ULL * 3600 * 1000;
/// Requests that wait for approval share the window of 1,024 nonces.
constexpr std::uint64_t kNonceSpread = 900;

// ------------------------------------------------------------------ escrow

/// The profile's own key for what is sealed to this member.
Result<crypto::EncryptionKeyPair> own_encryption_key(const Context& context) {
  TRY(const Profile profile, context.profile());
  TRY(const crypto::Secret seed, read_seed(profile.keystore_file, profile.passphrase_file,
                                           "encryption", "the key 'encryption'"));
  return crypto::make_encryption_key_pair(seed);
}

/// Older chains seal escrows to a person: opens those that the node could not. `files` gets what a
/// recomputation needs, by number of the decision.
Result<void> open_own_escrows(const Context& context, json& answer, json& files) {
  std::optional<crypto::EncryptionKeyRing> key;
  for (json& decision : answer["decisions"]) {
    if (!decision.contains("sealed_base64")) continue;
    if (!key) {
      TRY(crypto::EncryptionKeyPair own, own_encryption_key(context));
      key.emplace(crypto::EncryptionKeyRing{std::move(own), {}});
    }
    TRY(const Bytes sealed, crypto::base64_decode(exact_text_at(decision, "sealed_base64")));
    const auto kept = node::open_escrow(*key, sealed);
    if (!kept) {
      return fail(Errc::not_authorized,
                  "this escrow is sealed to another person: ask as the user of role "
                  "escrow_reader that `baolian audit members` shows. A bill that came under an "
                  "order opens alone with `baolian record read " +
                      text_at(answer, "record") + " --purpose HLEGAL`");
    }
    TRY(const Bytes bytes, from_hex(text_at(decision, "content")));
    TRY(const auto content, decode<contracts::ClaimsDecide>(bytes));
    TRY(const PolicyId policy, PolicyId::from_hex_text(text_at(answer, "policy")));
    TRY(node::v1::OpenedEscrow escrow, node::opened_escrow(policy, content, *kept));
    escrow.opening = node::decision_opening(*kept);
    json opened = node::api::answer_json(escrow);
    opened["number"] = decision["number"];
    files[std::to_string(content.number)] =
        crypto::base64_encode(node::encode_decision_file(kept->file));
    decision = std::move(opened);
  }
  return ok();
}

struct ClaimOptions {
  std::string claim;
  std::string reason;
  std::string language = "en";
  std::string prove;
  bool recompute = false;
  bool shows_amounts = false;
};

/// Puts what opens the decisions into the evidence file.
Result<void> add_openings(const json& answer, const std::string& file) {
  TRY(const std::string evidence, read_text_file(file, ledger::kEvidenceBytesMax));
  return write_text_file(file, opened_claim_text(answer, evidence), Readers::owner);
}

Result<json> ask_claim(Context& context, const ClaimOptions& options) {
  TRY(ApiClient client, context.connect());
  const std::string path = "/v1/audit/claims/" + options.claim;
  json question = {{"reason", options.reason}};
  if (options.shows_amounts) question["openings"] = true;
  TRY(json answer, client.request_json("POST", path + "/escrow", question));
  json files = json::object();
  TRY(open_own_escrows(context, answer, files));
  if (options.recompute) {
    const json recorded = answer["recorded"];
    json body = {{"opened", files}, {"request_id", crypto::random_id<RequestId>().hex()}};
    if (options.shows_amounts) body["openings"] = true;
    TRY(answer, client.request_json("POST", path + "/recompute", body));
    answer["recorded"] = recorded;
    const auto bill = bill_in(answer);
    if (bill) answer["bill"] = bill_json(*bill, bill_money(context));
  }
  if (!options.prove.empty()) {
    TRY(write_evidence(client, answer, options.prove));
    if (options.shows_amounts) {
      TRY(add_openings(answer, options.prove));
    }
  }
  for (json& decision : answer["decisions"]) decision.erase("opening");
  return answer;
}

void print_lines(const json& decision, const std::string& currency) {
  input::Table table(
      {{"  invoice", input::Align::right},
       {"coverage", input::Align::right},
       {"covered", input::Align::right},
       {"by deductible and tiers", input::Align::right},
       {decision.contains("granted_fen") ? "approved" : "paid", input::Align::right}});
  for (const json& line : decision["lines"]) {
    table.add_row({number_at(line, "invoice") == 0 ? "fixed benefit" : text_at(line, "invoice"),
                   text_at(line, "liability"), money(number_at(line, "eligible_fen"), currency),
                   money(number_at(line, "by_tiers_fen"), currency),
                   money(number_at(line, "paid_fen"), currency)});
  }
  fmt::print("{}", table.text());
}

void print_decision(const Profile& profile, const json& decision, const std::string& currency,
                    const std::string& language) {
  fmt::print("\ndecision {}: {} of {} paid, withheld: {}\n  decided {} {}\n",
             number_at(decision, "number"), money(number_at(decision, "payable_fen"), currency),
             money(number_at(decision, "billed_fen"), currency), text_at(decision, "withheld"),
             table_time(number_at(decision, "decided_ms")), decided_by(decision, profile, "en"));
  if (const std::string change = payout_change_text(decision, currency); !change.empty()) {
    fmt::print("  {}", change);
  }
  if (const auto ruling = decision.find("ruling"); ruling != decision.end()) {
    print_filled(*ruling, "  a person of the insurer ruled: {verdict}, {reason}\n");
    if (ruling->contains("facts")) fmt::print("  and entered: {}\n", listed((*ruling)["facts"]));
  }
  if (decision.contains("facts")) fmt::print("  facts: {}\n", listed(decision["facts"]));
  for (const json& one : decision.value("terms", json::array()))
    fmt::print("  {}\n", text_at(one, ("text_" + language).c_str()));
  for (const json& reason : decision["reasons"]) {
    print_filled(reason, "  reason: {code} ({detail:d})\n");
  }
  print_lines(decision, currency);
  for (const json& check : decision["checks"]) {
    fmt::print("  {} {}\n", check.value("holds", false) ? "ok    " : "FAILED",
               text_at(check, "what"));
  }
  for (const std::string& what : decision.value("not_run", std::vector<std::string>()))
    fmt::print("  NOT RUN {}\n", input::printable(what));
  if (decision.contains("recomputed_fen")) {
    fmt::print("  recomputed from the bill: {}\n{}",
               money(number_at(decision, "recomputed_fen"), currency),
               decision.value("explanation_" + language, ""));
  }
}

void print_claim_answer(const Profile& profile, const json& answer, const std::string& language) {
  const std::string currency = answer.value("currency", "CNY");
  fmt::print("claim {}\n{}, bill of {}, filed {}, {}\n", text_at(answer, "claim"),
             text_at(answer, "insurer_name"), text_at(answer, "reporter_name"),
             table_time(number_at(answer, "filed_ms")), text_at(answer, "state"));
  for (const json& decision : answer["decisions"]) {
    print_decision(profile, decision, currency, language);
  }
  if (answer["decisions"].empty()) fmt::print("no payable decision yet\n");
}

void print_ordered_bill(const Context& context, const json& answer, const std::string& language) {
  const auto bill = bill_in(answer);
  if (!bill) return;
  for (const json& one : answer.value("earlier_bills", json::array())) {
    if (const auto earlier = bill_in(one)) {
      fmt::print("\nversion {} of the bill\n{}", number_at(one, "bill_version"),
                 bill_text(*earlier, bill_money(context), language));
    }
  }
  if (number_at(answer, "bill_version") > 1)
    print_filled(answer, "\nversion {bill_version:d} of the bill, the newest");
  fmt::print("\n{}\n", bill_text(*bill, bill_money(context), language));
  for (const json& paper : answer.value("papers", json::array())) {
    fmt::print(
        "supporting document of this claim: baolian record read {} --purpose HLEGAL --output "
        "FILE\n",
        input::printable(paper.get<std::string>()));
  }
}

bool holds(const json& answer) {
  for (const json& decision : answer["decisions"]) {
    if (!decision.value("holds", false)) return false;
  }
  return true;
}

void add_claim(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("claim", "Why a claim paid this amount: for the regulator");
  command->footer(
      "Opens the escrow of each decision and compares it with the commitments on the chain.\n"
      "--recompute needs the bill: run `audit request-bill` first. It also replays the policy\n"
      "year, which can need further bills. The insurer's own staff uses `claim explain`.\n\n"
      "Examples:\n"
      "  baolian audit claim 41d0aa17 --reason 投诉-2026-118\n"
      "  baolian audit claim 41d0aa17 --recompute --language zh\n"
      "  baolian audit claim 41d0aa17 --recompute --prove court.json --show-amounts");
  auto options = std::make_shared<ClaimOptions>();
  command->add_option("claim", options->claim, "claim id, or its first digits")->required();
  command->add_flag("--recompute", options->recompute, "show the bill and repeat the payout");
  command->add_option("--reason", options->reason, "why you ask: kept by your institution, sealed");
  command->add_option("--language", options->language, "of the explanation: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
  command->add_option("--prove", options->prove, "write evidence of the claim's history");
  command
      ->add_flag("--show-amounts", options->shows_amounts,
                 "the evidence opens the decisions, with amounts and reasons")
      ->needs(command->get_option("--prove"));
  command->callback([options, &context] {
    const auto answer = ask_claim(context, *options);
    if (answer && !holds(*answer)) context.exit = Exit::invalid;
    const auto profile = context.profile();
    show(context, answer, [&](const json& shown) {
      print_claim_answer(profile ? *profile : Profile(), shown, options->language);
      print_ordered_bill(context, shown, options->language);
      print_recorded(shown);
      print_evidence(context, shown);
    });
  });
}

// ------------------------------------------------------------------ orders

/// What the node prepared must be a request by law for this order, in the signer's name.
Result<ledger::Operation> checked_request(const json& request, const json& order,
                                          const InstitutionId& institution) {
  ledger::Operation out;
  out.kind = static_cast<std::uint16_t>(RecordsRequest::kKind);
  TRY(out.content, from_hex(text_at(request, "content")));
  TRY(const RecordsRequest content, decode<RecordsRequest>(out.content));
  TRY(const Salt salt, Salt::from_hex_text(text_at(order, "salt")));
  const bool is_asked = content.basis.kind == contracts::BasisKind::legal &&
                        content.basis.id == node::order_id(salt, exact_text_at(order, "order")) &&
                        content.purpose == contracts::Purpose::hlegal &&
                        content.originator.institution == institution &&
                        content.record.record.hex() == text_at(request, "record");
  if (!is_asked) {
    return fail(Errc::bad_argument, "this is no request under the order that it names; not signed");
  }
  return out;
}

struct OrderOptions {
  std::string claim;
  std::string order;
  std::string output;
};

Result<json> request_bill(Context& context, const OrderOptions& options) {
  TRY(const Profile profile, context.profile());
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(json order,
      context.post("/v1/audit/claims/" + options.claim + "/order", {{"order", options.order}}));
  if (exact_text_at(order, "order") != options.order) {
    return fail(Errc::bad_argument, "the node prepared a request under another order; not signed");
  }
  const TimeMs not_after{now_ms().value + kOrderLifeMs};
  const auto random = crypto::random_id<RequestId>();
  const std::uint64_t offset = (random.bytes[0] * 256U + random.bytes[1]) % kNonceSpread;
  std::uint64_t nonce = number_at(order, "highest_nonce") + 1 + offset;
  for (json& request : order["requests"]) {
    TRY(const ledger::Operation operation, checked_request(request, order, profile.institution));
    const ledger::Cosignature first =
        ledger::cosign(operation, ledger::Capacity::originator, profile.institution, Nonce{nonce},
                       not_after, profile.chain_id, *signer);
    ++nonce;
    request["cosignatures"] = json::array({to_hex(encode(first))});
  }
  order.erase("highest_nonce");
  order["request_id"] = crypto::random_id<RequestId>().hex();
  order["first_member"] = profile.member.hex();
  order["valid_until_ms"] = not_after.value;
  const std::string file = options.output.empty()
                               ? fmt::format("bill-request-{:.12}.json", text_at(order, "claim"))
                               : options.output;
  TRY(write_text_file(file, order.dump(1) + "\n", Readers::owner));
  order["file"] = file;
  return order;
}

void add_request_bill(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("request-bill", "Request a claim's bill under an order");
  command->footer(
      "For a user of role lawful_access at the regulator. You sign; a second person\n"
      "signs with `baolian audit approve FILE` within 24 hours, and the hospital sends the bill.\n"
      "The chain shows that a bill was requested by law; the reference stays with you.\n\n"
      "Example:\n  baolian audit request-bill 41d0aa17 --order 浙0212-2026-0417");
  auto* options =
      add_action<OrderOptions>(*command, context, request_bill,
                               "signed and written to {file}\n"
                               "a second person approves until {valid_until_ms:time} with:\n"
                               "  baolian audit approve {file}\n");
  command->add_option("claim", options->claim, "claim id, or its first digits")->required();
  command->add_option("--order", options->order, "reference of the order")->required();
  command->add_option("--output", options->output, "file for the second person");
}

Result<json> approve(Context& context, const std::string& file) {
  TRY(const std::string text, read_json_file(file, kOrderBytesMax));
  json order = json::parse(text, nullptr, false);
  if (!order.is_object() || !order.contains("requests") || !order["requests"].is_array()) {
    return fail(Errc::bad_json, file + " was not written by `baolian audit request-bill`");
  }
  TRY(const Profile profile, context.profile());
  if (text_at(order, "first_member") == profile.member.hex()) {
    return fail(Errc::bad_argument, "you signed this request first; another person approves it");
  }
  if (number_at(order, "valid_until_ms") < now_ms().value) {
    return fail(Errc::bad_argument, "the first signature has expired; request the bill again");
  }
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  for (json& request : order["requests"]) {
    TRY(const ledger::Operation operation, checked_request(request, order, profile.institution));
    const ledger::Cosignature second =
        ledger::cosign(operation, ledger::Capacity::second_approver, profile.institution, Nonce{},
                       TimeMs{number_at(order, "valid_until_ms")}, profile.chain_id, *signer);
    request["cosignatures"].push_back(to_hex(encode(second)));
  }
  TRY(json answer, context.post("/v1/audit/orders", {{"request_id", order["request_id"]},
                                                     {"claim", exact_text_at(order, "claim")},
                                                     {"requests", order["requests"]}}));
  answer["order"] = order["order"];  // compared with the signed content above
  return answer;
}

void print_approved(const json& answer) {
  fmt::print("claim {} of {}, order {}\n", short_id(answer["claim"]),
             text_at(answer, "insurer_name"), text_at(answer, "order"));
  for (const json& request : answer["requests"]) {
    const std::string outcome = text_at(request, "outcome");
    fmt::print("record {}: {}\n", short_id(request.value("record", json())),
               outcome == "received" ? "received"
               : outcome == "granted"
                   ? "allowed; " +
                         input::printable(request.value("custodian_name", "its custodian")) +
                         " has not sent it yet"
                   : "refused: " + text_at(request, "code"));
  }
  fmt::print("next: baolian audit claim {} --recompute\n", short_id(answer["claim"]));
}

void add_approve(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("approve", "Approve a request for a bill, as second person");
  command->footer(
      "For another user of role lawful_access, compliance or auditor of the same institution.\n\n"
      "Example:\n  baolian audit approve bill-request-41d0aa17c3f2.json");
  const auto file = add_required(*command, "file", "written by `baolian audit request-bill`");
  command->callback([file, &context] {
    const auto answer = approve(context, *file);
    if (answer) {
      for (const json& request : (*answer)["requests"]) {
        if (text_at(request, "outcome") == "denied") context.exit = Exit::refused;
      }
    }
    show(context, answer, print_approved);
  });
}

}  // namespace

void add_regulator_commands(CLI::App& audit_group, Context& context) {
  add_claim(audit_group, context);
  add_request_bill(audit_group, context);
  add_approve(audit_group, context);
}

}  // namespace baolian::cli
