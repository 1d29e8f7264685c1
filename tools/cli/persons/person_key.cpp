#include "cli/persons/person_key.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <set>

#include "cli/persons/person_file.h"
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/rules.h"
#include "crypto/keystore.h"
#include "crypto/random.h"
#include "ledger/transaction.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::string_view kEntry = "person";
constexpr std::uint64_t kCosignatureLifeMs = 5 * 60 * 1000;

template <typename E>
bool same_names(const std::vector<E>& values, const json& names) {
  std::vector<std::string> left;
  for (const E value : values) left.emplace_back(enum_name(value));
  auto right = names.get<std::vector<std::string>>();
  std::sort(left.begin(), left.end());
  std::sort(right.begin(), right.end());
  return left == right;
}

/// A person signs what he asked for and not what a node makes of it.
bool is_what_was_asked(const ledger::Operation& operation, const json& asked,
                       const PublicKey& own_key) {
  if (auto give = contracts::content_of<contracts::ConsentGive>(operation)) {
    const contracts::ConsentTerms& terms = give->terms;
    const bool is_as_offered =
        !asked.contains("to_ms") ||
        (asked["to_ms"] == terms.to.value && asked.value("consent", "") == terms.id.hex() &&
         asked.value("encounter", "") == (terms.encounter ? terms.encounter->hex() : ""));
    return is_as_offered && terms.grantee.hex() == asked.value("grantee", "") &&
           same_names(terms.purposes, asked["purposes"]) &&
           same_names(terms.classes, asked["classes"]) &&
           static_cast<int>(terms.level_ceiling) == asked.value("level_max", 0);
  }
  if (auto revoke = contracts::content_of<contracts::ConsentRevoke>(operation)) {
    return revoke->consent.hex() == asked.value("consent", "");
  }
  if (auto withdraw = contracts::content_of<contracts::ClaimsWithdraw>(operation)) {
    return withdraw->claim.hex() == asked.value("claim", "");
  }
  if (auto review = contracts::content_of<contracts::ClaimsRequestReview>(operation)) {
    return review->claim.hex() == asked.value("claim", "");
  }
  if (auto settle = contracts::content_of<contracts::AccountsSettle>(operation)) {
    const contracts::AccountId& account = settle->account;
    const std::set<std::string> sides = {asked.value("payer", ""), asked.value("receiver", "")};
    return sides == std::set<std::string>{account.insurer.hex(), account.reporter.hex()} &&
           contracts::civil_month_text(account.month) == asked.value("month", "");
  }
  if (auto end = contracts::content_of<contracts::PoliciesEnd>(operation)) {
    const contracts::EndLine& line = end->lines.front();
    return end->lines.size() == 1 && asked.contains("lines") &&
           line.policy.hex() == asked["lines"][0].value("policy", "") &&
           contracts::civil_date_text(line.last_day) == asked.value("last_day", "");
  }
  auto registration = contracts::content_of<contracts::ConsentRegisterKey>(operation);
  return registration && registration->key == own_key;
}

Result<json> send_cosigned(ApiClient& client, const Profile& profile, const json& asked,
                           const json& prepared, const crypto::Signer& signer,
                           ledger::Capacity capacity) {
  if (!prepared.contains("to_sign")) return prepared;  // done before: the first outcome
  const json& wanted = prepared["to_sign"];
  ledger::Operation operation;
  operation.kind = wanted.value("kind", std::uint16_t{0});
  TRY(operation.content, from_hex(wanted.value("content", "")));
  TRY(const InstitutionId institution,
      InstitutionId::from_hex_text(wanted.value("institution", "")));
  if (!is_what_was_asked(operation, asked, signer.public_key())) {
    return fail(Errc::bad_argument, "the node prepared something else than was asked; not signed");
  }
  const Nonce nonce{std::strtoull(prepared.value("nonce", "0").c_str(), nullptr, 10)};
  const TimeMs not_after{now_ms().value + kCosignatureLifeMs};
  const ledger::Cosignature cosignature =
      ledger::cosign(operation, capacity, institution, nonce, not_after, profile.chain_id, signer);
  json body = {{"request_id", prepared["request_id"]},
               {"kind", operation.kind},
               {"content", wanted["content"]},
               {"cosignatures", wanted["cosignatures"]}};
  body["cosignatures"].push_back(to_hex(encode(cosignature)));
  // Only the routes of a person name an audience.
  return client.request_json(
      "POST", wanted.contains("audience") ? "/v1/my/operations" : "/v1/operations", body);
}

}  // namespace

Result<json> send_as_employee(Context& context, const std::string& target, json body,
                              const json& asked) {
  TRY(ApiClient client, context.connect());
  TRY(const Profile profile, context.profile());
  TRY(const auto signer, context.signer());
  body["employee_signs"] = true;
  TRY(const json prepared, client.request_json("POST", target, body));
  return send_cosigned(client, profile, asked, prepared, *signer, ledger::Capacity::originator);
}

Result<PublicKey> new_person_key(const std::string& path, const std::string& passphrase_file) {
  TRY(const crypto::Secret passphrase, read_passphrase_file(passphrase_file));
  crypto::Secret seed = crypto::new_seed();
  const PublicKey key = crypto::make_signer(seed)->public_key();
  crypto::Keystore keystore;
  TRY(keystore.add(std::string(kEntry), std::move(seed)));
  TRY(keystore.save_new(path, passphrase, crypto::Keystore::Cost::interactive));
  return key;
}

Result<PersonKey> PersonKey::load(const std::string& path, const std::string& passphrase_file) {
  TRY(const crypto::Secret seed, read_seed(path, passphrase_file, kEntry, "the person's key"));
  return PersonKey(crypto::make_signer(seed));
}

Result<json> PersonKey::sign_and_send(ApiClient& client, const Profile& profile, const json& asked,
                                      const json& prepared) const {
  return send_cosigned(client, profile, asked, prepared, *signer_, ledger::Capacity::person);
}

void KeyOptions::add_to(CLI::App& command, const char* name) {
  auto* key = command.add_option(name, file, "the person's own key, which then signs");
  auto* secret = command.add_option("--key-passphrase-file", passphrase_file,
                                    "file with the passphrase of the key");
  key->needs(secret);
}

Result<json> send_for_person(Context& context, const std::string& target, json body,
                             const KeyOptions& key) {
  TRY(ApiClient client, context.connect());
  if (key.file.empty()) return client.request_json("POST", target, body);
  TRY(const PersonKey person, PersonKey::load(key.file, key.passphrase_file));
  TRY(const Profile profile, context.profile());
  body["person_signs"] = true;
  TRY(const json prepared, client.request_json("POST", target, body));
  return person.sign_and_send(client, profile, body, prepared);
}

void RequestOptions::add_to(CLI::App& command, const char* form_name) {
  command.add_option(form_name, form, "number of the signed paper, scan or recording");
  command.add_option("--code-file", code_file, "file with the person's one-time code; - = stdin");
  key.add_to(command, "--person-key");
}

Result<v1::EvidenceInput> RequestOptions::read() const {
  v1::EvidenceInput out{.form = form};
  if (!code_file.empty()) {
    TRY(out.code, read_one_code(code_file));
  }
  return out;
}

Result<json> send_with_evidence(Context& context, v1::Request request, const char* about,
                                const std::string& id, const KeyOptions& key) {
  if (key.file.empty()) {
    return send_as_employee(context, request.target, std::move(request.body), {{about, id}});
  }
  // Named again, so that the key signs nothing else.
  request.body[about] = id;
  return send_for_person(context, request.target, std::move(request.body), key);
}

}  // namespace baolian::cli
