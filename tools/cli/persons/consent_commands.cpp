#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/persons/person_file.h"
#include "cli/persons/person_key.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "crypto/hash.h"
#include "node/claims/access/consents_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct GiveOptions {
  std::string person;
  std::string person_file;
  std::string guardian;
  std::string code_file;
  std::string grantee;
  std::vector<std::string> purposes = {"HPAYMT"};
  std::vector<std::string> classes = {"bill", "clinical_summary", "document"};
  int level = 3;
  std::string from;
  std::string to;
  std::string form;
  KeyOptions key;
  std::string encounter;
  bool attest = false;
  bool automatic = true;
  bool after_revocation = false;
};

Result<json> give(Context& context, const GiveOptions& options) {
  TRY(const std::string person, read_one_person(context, options.person, options.person_file));
  TRY(const InstitutionId grantee, find_institution(context, options.grantee));
  json body = {{"person", {{"value", person}}}, {"grantee", grantee.hex()},
               {"purposes", options.purposes},  {"classes", options.classes},
               {"level_max", options.level},    {"automatic", options.automatic},
               {"attest", options.attest}};
  if (!options.guardian.empty()) body["guardian"] = options.guardian;
  if (!options.code_file.empty()) {
    TRY(body["code"], read_one_code(options.code_file));
    body["attest"] = true;
  }
  if (!options.encounter.empty()) body["encounter"] = options.encounter;
  if (!options.form.empty()) body["form"] = options.form;
  if (options.after_revocation) body["after_revocation"] = true;
  if (!options.from.empty()) body["from"] = options.from;
  if (!options.to.empty()) body["to"] = options.to;
  return send_for_person(context, "/v1/consents", std::move(body), options.key);
}

void print_given(const json& answer) {
  print_filled(answer,
               "consent {consent} ({attestation}) until {to}, certified at height {height:d} after "
               "{certified_ms:d} ms\n");
  if (!answer.value("serves_policy", true))
    fmt::print("it serves no policy: a later enrolment needs its own consent\n");
}

struct RevokeOptions {
  std::string consent;
  std::string person;
  std::string person_file;
  std::string grantee;
  std::string purpose;
  RequestOptions evidence;
};

Result<json> revoke_one(Context& context, const std::string& id, const v1::EvidenceInput& evidence,
                        const KeyOptions& key) {
  const v1::RevokeConsent::In in{.evidence = evidence};
  return send_with_evidence(context, v1::request_of(v1::RevokeConsent::kRoute, in, id), "consent",
                            id, key);
}

/// The chain takes one consent in each operation, and the employee or the person signs each.
Result<json> revoke_all(Context& context, const RevokeOptions& options) {
  v1::RevokeConsents::In in;
  TRY(in.person.value, read_one_person(context, options.person, options.person_file));
  TRY(in.grantee, find_institution(context, options.grantee));
  TRY(const v1::EvidenceInput evidence, options.evidence.read());
  in.evidence = evidence;
  in.evidence.person_signs = !options.evidence.key.file.empty();
  in.evidence.employee_signs = !in.evidence.person_signs;
  v1::Request request = v1::request_of(v1::RevokeConsents::kRoute, in);
  if (!options.purpose.empty()) request.body["purpose"] = options.purpose;
  TRY(json out, context.post(request.target, request.body));
  for (const json& one : out["unsigned_consents"]) {
    const std::string id = one.get<std::string>();
    Context part = context;
    if (!part.request_id.empty()) {
      const std::string both = context.request_id + id;
      part.request_id = crypto::digest(as_bytes(both)).hex().substr(0, 2 * RequestId::kSize);
    }
    const auto done = revoke_one(part, id, evidence, options.evidence.key);
    if (!done) {
      return fail(done.error().code,
                  done.error().context + ". The person's withdrawal is not complete");
    }
    out["revoked"].push_back(id);
    out["height"] = number_at(*done, "height");
  }
  out.erase("unsigned_consents");
  return out;
}

Result<json> revoke_consents(Context& context, const RevokeOptions& options) {
  if (!options.grantee.empty()) return revoke_all(context, options);
  if (options.consent.empty()) {
    return fail(Errc::bad_argument, "name --person and --grantee, or the id of one consent");
  }
  TRY(const v1::EvidenceInput evidence, options.evidence.read());
  return revoke_one(context, options.consent, evidence, options.evidence.key);
}

void print_revoked(const json& answer) {
  if (!answer.contains("revoked")) {
    print_filled(answer, "revoked, certified at height {height:d}\n");
    fmt::print("only this consent has ended; --person and --grantee end all to the institution\n");
    return;
  }
  fmt::print("the consents to {} have ended; revoked now: {}\n", text_at(answer, "grantee_name"),
             answer["revoked"].size());
  if (answer.value("only_own_part", false)) {
    fmt::print(
        "NOT INCLUDED: consents that concern other hospitals, if any; use --form, or ask the "
        "bureau\n");
  }
}

void add_revoke(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("revoke", "End a person's consents to an institution");
  command->footer(
      "Ends the consents of all years, on one form or code. The id of a consent ends only that\n"
      "one, such as one that was entered by mistake.\n"
      "At a counter of the bureau or of a hospital: --form is the number of what the person "
      "signed\n"
      "there. Elsewhere the person shows a one-time code or signs with an own key.\n\nExamples:\n"
      "  baolian consent revoke --person-file - --grantee 示例保险甲 --form 2026-0119\n"
      "  baolian consent revoke 5f3c… --code-file code.txt");
  auto* options = add_action<RevokeOptions>(*command, context, revoke_consents, print_revoked);
  auto* id = command->add_option("consent", options->consent, "id of one consent");
  auto* grantee =
      command->add_option("--grantee", options->grantee, "name or id of who may no longer read");
  grantee->excludes(id);
  command->add_option("--person", options->person, "number of the person")->needs(grantee);
  command->add_option("--person-file", options->person_file, "file with that number; - = stdin")
      ->needs(grantee);
  command->add_option("--purpose", options->purpose, "only consents with this purpose: TREAT ...")
      ->needs(grantee);
  options->evidence.add_to(*command, "--form");
}

void print_consents(const json& answer) {
  print_table(answer, "consents",
              {"consent",
               {"grantee", "grantee_name"},
               "purposes",
               "state",
               "attestation",
               {"until", "to_ms:time"},
               {"product", "product_name_en"},
               {"only for stay", "encounter:id"}});
  if (const auto left_out = number_at(answer, "not_confirmed_left_out")) {
    fmt::print("{} further consents are not confirmed and have no effect; they are not shown\n",
               left_out);
  }
  if (answer.contains("only_own_part"))
    fmt::print("NOT INCLUDED: consents that concern other institutions, if any; ask the bureau\n");
  print_gaps(answer);
}

void add_give(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("give", "Record a consent that a person gave");
  command->footer(
      "At a counter of the bureau or of a hospital: --form is the number of what the person "
      "signed\n"
      "there. An institution that is itself the grantee needs the person's one-time code\n"
      "(--code-file). Without evidence nothing is recorded. The person's number never reaches\n"
      "the chain.\n\nFor an insurer, the form must say: a preview shows the insurer the hospital "
      "and the amount,\nand a payout entitles it to newer versions of that bill.\n\nExamples:\n"
      "  baolian consent give --person 999999198001010011 --grantee 3f… --form 2026-0117\n"
      "  baolian consent give --person-file child.txt --guardian 999999198001010011 \\\n"
      "    --grantee 3f… --form 2026-0118\n"
      "  baolian consent give --person-file - --grantee 3f… --code-file code.txt");
  auto* options = add_action<GiveOptions>(*command, context, give, print_given);
  add_person_options(*command, options->person, options->person_file);
  command->add_option("--guardian", options->guardian,
                      "number of the guardian who gives it for a person under 18");
  command->add_option("--code-file", options->code_file,
                      "file with the person's one-time code; - = stdin");
  command->add_option("--grantee", options->grantee, "name or id of who may read")->required();
  command->add_option("--purpose", options->purposes, "TREAT, HPAYMT, HOPERAT ...");
  command->add_option("--class", options->classes, "administrative, bill, clinical_summary ...");
  command->add_option("--level", options->level, "highest level included, 1 to 5");
  command->add_option("--from", options->from, "first day, default now");
  command->add_option("--to", options->to,
                      "last day; default in a year, for an insurer two years after the cover");
  options->key.add_to(*command, "--person-key");
  command->add_option("--form", options->form, "number of the signed paper, scan or recording");
  command->add_option("--encounter", options->encounter,
                      "for the claims of this stay only: its number at the hospital that asks");
  command->add_flag("--attest", options->attest,
                    "without a form or code: the evidence is the bureau's list");
  command->add_flag("--after-revocation", options->after_revocation,
                    "the person signed this form after the last revocation");
  command->add_flag("!--no-automatic", options->automatic, "only staff may read, no programs");
}

void print_form(const json& answer) {
  for (const json& list : answer.value("agreed_lists", json::array())) {
    const std::uint64_t agreed = number_at(list, "agreed_ms");
    fmt::print(
        "on a list of {}, which {} took in while the block of {} was the newest;\n"
        "`baolian audit staff` has the exact time\n",
        agreed == 0 ? "an unknown day" : table_time(agreed), short_id(list["taken_by"]),
        table_time(number_at(list, "taken_ms")));
  }
  for (const json& one : answer.value("person_signatures", json::array())) {
    fmt::print("signed with the person's own key: {}\n", one.get<std::string>());
  }
  if (!answer.contains("salt")) return;
  print_filled(answer,
               "consent     {consent}\nperson      {person}\nform        {form}\n"
               "salt        {salt}\n");
  print_filled(answer, "canonical   {canonical}\ncommitment  {commitment}  (on the chain)\n");
  if (!answer.contains("taken_by")) return;
  print_filled(answer, "taken by    {taken_by}\n");
}

void add_form(CLI::App& group, Context& context) {
  add_command<v1::ShowConsentForm>(
      group, context,
      {"form", "The form behind a consent's commitment",
       "For a court: the hash of \"salted\", salt and canonical form is the commitment on the\n"
       "chain. The salt is such a hash too, of \"salted\", taker_salt and the key of the employee\n"
       "who took the form down. Only a node that took the form down or attested it keeps it.\n"
       "`genesis show` names the hash.\n"
       "For a revocation, a withdrawal or a review give its commitment, which --json audit staff\n"
       "shows.\n\nExample:\n"
       "  baolian consent form 5f3c…"},
      print_form);
}

Result<json> new_key(const KeyOptions& key) {
  TRY(const PublicKey made, new_person_key(key.file, key.passphrase_file));
  return json{{"key", made.hex()}, {"file", key.file}, {"suite", enum_name(crypto::suite())}};
}

void add_new_key(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("new-key", "Make a key of a person's own");
  command->footer(
      "One key for each institution that is to read, or one for all who treat: the same key\n"
      "twice would show that two pseudonyms are one person.\n"
      "Without a profile, a network with SM2, SM3 and SM4 needs --suite sm.\n\nExample:\n"
      "  baolian consent new-key wang.key --key-passphrase-file wang.passphrase");
  auto* key = add_action<KeyOptions>(*command, context, new_key,
                                     "key {key} in {file}, for the suite {suite}\n");
  command->add_option("file", key->file, "the new file")->required();
  command->add_option("--key-passphrase-file", key->passphrase_file, "seals it")->required();
}

struct RegisterKeyOptions {
  std::string person;
  std::string audience = "care";
  std::string form;
  std::string code_file;
  KeyOptions key;
};

Result<json> register_key(Context& context, const RegisterKeyOptions& options) {
  TRY(const PersonKey key, PersonKey::load(options.key.file, options.key.passphrase_file));
  json body = {{"person", {{"value", options.person}}},
               {"audience", options.audience},
               {"form", options.form},
               {"key", key.public_key().hex()}};
  if (options.audience != "care") {
    TRY(const InstitutionId insurer, find_institution(context, options.audience));
    body["audience"] = insurer.hex();
  }
  if (!options.code_file.empty()) {
    TRY(body["code"], read_one_code(options.code_file));
  }
  return send_for_person(context, "/v1/person-keys", body, options.key);
}

void add_register_key(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("register-key", "Register a person's own key, attested");
  command->footer(
      "For data officers. The person gets a notice.\n"
      "An attestor vouches that the key is in the person's hand: at its own counter by the form\n"
      "that the person signed (--form), elsewhere by a one-time code (--code-file). From then on\n"
      "the person's signature alone attests consents for this audience.\n\nExample:\n"
      "  baolian consent register-key --person 999999198001010011 --person-key wang.key \\\n"
      "    --key-passphrase-file wang.passphrase --form 2026-0117");
  auto* options = add_action<RegisterKeyOptions>(*command, context, register_key,
                                                 "registered, certified at height {height:d}\n");
  command->add_option("--person", options->person, "number of the person")->required();
  command->add_option("--audience", options->audience, "care, or the name or id of an insurer");
  command->add_option("--form", options->form, "number of the paper, scan or recording");
  command->add_option("--code-file", options->code_file,
                      "file with a code of baolian consent authorize --register-key; - = stdin");
  options->key.add_to(*command, "--person-key");
  command->get_option("--person-key")->required();
}

}  // namespace

void add_consent_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "consent", "Give, revoke and list consents");
  add_give(*group, context);
  add_form(*group, context);
  add_new_key(*group, context);
  add_register_key(*group, context);
  add_attestor_commands(*group, context);
  add_revoke(*group, context);

  add_command<v1::QueryConsents>(*group, context,
                                 {"list",
                                  "Consents of a person",
                                  "Example:\n  baolian consent list --person 999999198001010011",
                                  {{"--person"}}},
                                 print_consents);
}

}  // namespace baolian::cli
