#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <set>
#include <utility>

#include "cli/insurance/enrolment.h"
#include "cli/insurance/policy_life_commands.h"
#include "cli/insurance/simulate_command.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "formats/input/table.h"
#include "node/insurance/policies/policies_api.h"
#include "progress_bar.h"
#include "vault/subject_keys.h"

namespace baolian::cli {

using nlohmann::json;

namespace {

Result<std::vector<std::string>> read_enrolled(const Context& context,
                                               const EnrolOptions& options) {
  TRY(OpenList list, open_list(context, options.list, input::ListPurpose::enrols));
  TRY(std::vector<std::string> out, persons_to_enrol(list.reader, options.list.file));
  TRY(confirm_list(options.list, list,
                   enrolment_text(options) + "; the list's own days and classes are not read",
                   Asking::for_unknown));
  return out;
}

/// How many consents have effect, and why the others have none.
struct ConsentCounts {
  std::uint64_t confirmed = 0;
  std::uint64_t open = 0;
  std::map<std::string, std::uint64_t> reasons;

  void add(const json& lines) {
    for (const json& line : lines) {
      const bool has_effect = text_at(line, "state") == "confirmed";
      ++(has_effect ? confirmed : open);
      if (!has_effect) ++reasons[text_at(line, "reason")];
    }
  }
  void print() const {
    fmt::print("{} consents have effect, {} have none\n", confirmed, open);
    for (const auto& [reason, count] : reasons) fmt::print("  {}: {}\n", count, reason);
  }
};

}  // namespace

void EnrolOptions::add_to(CLI::App& command) {
  command.add_option("--product", product, "name or id of the product")->required();
  command.add_option("--person", persons, "number of a person; may be repeated");
  command.add_option("--person-file", list.file,
                     "file of numbers, one a line or a table; - = stdin");
  add_list_options(command, list, input::ListPurpose::enrols);
  command.add_option("--codes", codes_file,
                     "file of one-time codes, lines of person number and code; - = stdin");
  command.add_option("--from", from, "first day of cover")->required();
  command.add_option("--to", to, "last day of cover")->required();
  command.add_option("--consent-to", consent_to,
                     "last day of the consents; default two years after the cover");
  command.add_option("--premium-class", premium_class,
                     "id or name of a class; default the only one that fits the age, or adult");
  command.add_option("--holder", holder, "the employer or school that takes out the policies");
  command.add_option("--family", family, "number of the family that shares a deductible");
  command.add_option("--birth", birth, "day of birth of one person whose number has none");
  command.add_option("--product-version", product_version,
                     "of the product; default the newest that has the day of --from");
  command.add_flag("--skip-enrolled", skip_enrolled,
                   "skip persons who already have this product for these days; otherwise the node "
                   "refuses the list, since it would pay twice");
  command.add_flag("--again", again, "also insure a person whose death was recorded by mistake");
  command.add_flag("--new-policy-year", new_policy_year,
                   "refuse a policy that would continue the year of one that ended early");
}

Result<void> EnrolOptions::read(const Context& context) {
  if (list.file == "-" && codes_file == "-") {
    return fail(Errc::bad_argument, "only one of --person-file and --codes can be stdin");
  }
  if (!persons.empty()) {
    TRY(const std::vector<std::string> systems, person_systems(context));
    for (std::size_t i = 0; i < persons.size(); ++i) {
      const std::string option =
          persons.size() == 1 ? "--person" : fmt::format("--person number {}", i + 1);
      TRY(persons[i], check_person(systems, persons[i], option));
    }
  }
  if (!list.file.empty()) {
    TRY(const std::vector<std::string> more, read_enrolled(context, *this));
    persons.insert(persons.end(), more.begin(), more.end());
  }
  if (persons.empty()) {
    return fail(Errc::bad_argument, "name the persons with --person or --person-file");
  }
  if (!birth.empty() && persons.size() > 1) {
    return fail(Errc::bad_argument, "--birth is for one person; import a list of several");
  }
  if (codes_file.empty()) return ok();
  TRY(codes_, read_codes(context, codes_file));
  std::set<std::string> enrolled;
  for (const auto& person : persons) enrolled.insert(vault::normalize_person_id(person));
  const auto strangers = std::count_if(codes_.begin(), codes_.end(), [&](const auto& code) {
    return !enrolled.contains(code.first);
  });
  if (strangers == 0) return ok();
  return fail(Errc::bad_argument,
              fmt::format("{}: {} codes are of persons who are not enrolled here; nothing was sent",
                          codes_file, strangers));
}

v1::EnrolmentInput EnrolOptions::part(std::size_t first) const {
  v1::EnrolmentInput out{.product = product,
                         .choices = {.holder = holder, .new_policy_year = new_policy_year},
                         .purposes = {"HPAYMT"},
                         .classes = {"bill", "clinical_summary", "document"},
                         .level_max = 3,
                         .skip_enrolled = skip_enrolled,
                         .attest = attest};
  for (std::size_t i = first; i < persons.size() && i < first + kPersonsOfCall; ++i) {
    v1::EnrolLineInput line{.person = v1::PersonInput{persons[i]}, .from = from, .to = to};
    line.family = family;
    if (!birth.empty()) line.birth = birth;
    if (!premium_class.empty()) line.premium_class = premium_class;
    const auto code = codes_.find(vault::normalize_person_id(persons[i]));
    if (code != codes_.end()) line.code = code->second;
    out.lines.push_back(std::move(line));
  }
  if (product_version > 0) out.choices.version = product_version;
  if (again) out.choices.again = true;
  if (!consent_to.empty()) out.choices.consent_to = consent_to;
  return out;
}

void join_enrolled(json& out, json part) {
  if (out.is_null()) {
    out = std::move(part);
    return;
  }
  out["attested"] = out.value("attested", false) && part.value("attested", false);
  for (const char* list : {"policies", "consents", "lines"}) {
    if (!part.contains(list)) continue;
    for (json& item : part[list]) out[list].push_back(std::move(item));
  }
  for (const char* name : {"height", "certified_ms"}) out[name] = part[name];
  out["skipped_enrolled"] =
      number_at(out, "skipped_enrolled") + number_at(part, "skipped_enrolled");
}

void print_states(const json& lines) {
  ConsentCounts counts;
  counts.add(lines);
  counts.print();
}

namespace {

constexpr std::size_t kPoliciesShown = 50;

/// The id of a later call of one command: repeating the command repeats each of its calls.
std::string request_of_part(const std::string& base, std::size_t part) {
  if (part == 0) return base;
  const std::string name = base + "/" + std::to_string(part);
  return crypto::digest(as_bytes(name)).hex().substr(0, 2 * RequestId::kSize);
}

Result<json> enrol(Context& context, EnrolOptions& options) {
  TRY(options.read(context));
  TRY(ApiClient client, context.connect());
  const std::string request =
      context.request_id.empty() ? crypto::random_id<RequestId>().hex() : context.request_id;
  const bool shows =
      tools::ProgressBar::is_wanted() && options.persons.size() > EnrolOptions::kPersonsOfCall;
  tools::ProgressBar progress;
  json out;
  for (std::size_t first = 0; first < options.persons.size();
       first += EnrolOptions::kPersonsOfCall) {
    client.use_request_id(request_of_part(request, first / EnrolOptions::kPersonsOfCall));
    auto answer = client.call<v1::Enrol>({.enrolment = options.part(first)});
    if (!answer) {
      Error error = std::move(answer).error();
      if (first > 0) {
        error.context += fmt::format(
            "; {} persons are enrolled. To go on without enrolling them twice, repeat the command "
            "with --request-id {}",
            first, request);
      }
      return error;
    }
    join_enrolled(out, *std::move(answer));
    if (shows) {
      progress.show("enrolled", first + EnrolOptions::kPersonsOfCall, options.persons.size());
    }
  }
  if (shows) progress.clear();
  return out;
}

void print_enrolled(const json& answer) {
  fmt::print("{} policies, consents {}; certified at height {} after {} ms\n",
             answer["policies"].size(),
             answer.value("attested", false) ? "attested" : "not attested: without effect",
             number_at(answer, "height"), number_at(answer, "certified_ms"));
  if (answer.contains("lines") && !answer.value("attested", false)) print_states(answer["lines"]);
  if (const std::uint64_t skipped = number_at(answer, "skipped_enrolled"); skipped > 0) {
    fmt::print("{} persons had a policy of this product already\n", skipped);
  }
  const json& policies = answer["policies"];
  for (std::size_t i = 0; i < policies.size() && i < kPoliciesShown; ++i) {
    fmt::print("  {}\n", input::printable(policies[i].get<std::string>()));
  }
  if (policies.size() > kPoliciesShown) fmt::print("  ... more with --json\n");
}

struct ConfirmOptions {
  std::vector<std::string> policies;
  std::string codes_file;
  std::string after;
};

/// Asks page by page. The lines are kept only for --json.
Result<ConsentCounts> confirm_pages(const Context& context, const ConfirmOptions& options,
                                    v1::ConfirmPolicies::In in, Spool& lines) {
  TRY(ApiClient client, context.connect());
  ConsentCounts out;
  const char* joint = "\n";
  std::string after = options.after;
  const std::vector<std::string>& named = options.policies;
  for (std::size_t first = 0;;) {
    for (; first < named.size() && in.policies.size() < EnrolOptions::kPersonsOfCall; ++first) {
      in.policies.push_back(named[first]);
    }
    in.after = after;
    auto part = client.call<v1::ConfirmPolicies>(in);
    if (!part && after.empty()) return part.error();
    if (!part) {
      return fail(
          part.error().code,
          fmt::format("{}; {} consents were confirmed before. To go on from there, add --behind {}",
                      part.error().context, out.confirmed, after));
    }
    out.add((*part)["lines"]);
    for (const json& line : (*part)["lines"]) {
      if (context.json) lines.add(std::exchange(joint, ",\n") + line.dump());
    }
    if ((*part)["next"].is_null() && first == named.size()) return out;
    in.policies.clear();
    if (named.empty()) after = exact_text_at(*part, "next");
    if (tools::ProgressBar::is_wanted()) {
      tools::ProgressBar().show("asked about", out.confirmed + out.open, named.size(),
                                fmt::format("{} confirmed", out.confirmed));
    }
  }
}

Result<void> confirm(const Context& context, const ConfirmOptions& options) {
  std::vector<v1::CodeInput> codes;
  if (!options.codes_file.empty()) {
    TRY(const auto read, read_codes(context, options.codes_file));
    for (const auto& [person, code] : read) {
      codes.push_back({.person = v1::PersonInput{.value = person}, .code = code});
    }
  }
  Spool lines;
  const auto counts = confirm_pages(context, options, {.codes = std::move(codes)}, lines);
  if (tools::ProgressBar::is_wanted()) tools::ProgressBar().clear();
  if (!counts) return counts.error();
  warn_if_behind();
  if (!context.json) {
    counts->print();
    return ok();
  }
  TRY(lines.check());
  json head = {{"confirmed", counts->confirmed}};
  if (!node_is_behind().empty()) head["node_is_behind"] = node_is_behind();
  std::string text = head.dump();
  text.back() = ',';
  fmt::print("{}\"lines\":[", text);
  TRY(lines.print());
  fmt::print("\n]}}\n");
  return ok();
}

void add_confirm(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("confirm", "Ask the attestor again about consents without effect");
  command->footer(
      "Evidence may have come after the enrolment: a code, or the bureau's list. Without ids,\n"
      "the node asks about each of this insurer's policies whose consent has no effect.\n\n"
      "Examples:\n"
      "  baolian policy confirm\n  baolian policy confirm 7c1e… --codes codes.csv");
  const auto options = std::make_shared<ConfirmOptions>();
  on_run(*command, context, [&context, options] { return confirm(context, *options); });
  command->add_option("--behind", options->after, "go on where the command stopped");
  command->add_option("policy", options->policies, "policy ids");
  command->add_option("--codes", options->codes_file,
                      "file of one-time codes, lines of person number and code; - = stdin");
}

void add_register(CLI::App& app, Context& context) {
  auto* group = add_group(app, "product", "Products of an insurer");
  add_product_commands(*group, context);
  add_simulate_command(*group, context);
  add_publish_command(*group, context);
  auto* command = group->add_subcommand("register", "Register a product without content");
  command->footer(
      "Claims of such a product are filed and opened, never decided.\n\nExample:\n"
      "  baolian product register --from 2026-01-01 --to 2026-12-31");
  const auto from =
      add_optional(*command, "--from", "first day on which cover may start", "2026-01-01");
  const auto to = add_optional(*command, "--to", "last one", "2026-12-31");
  command->callback([from, to, &context] {
    const json body = {{"cover_basis", "discharge"},
                       {"per_claim_authorization", false},
                       {"payer_rank", 10},
                       {"premium_sources", {"cash"}},
                       {"from", *from},
                       {"to", *to}};
    show(context, context.post("/v1/products", body),
         "product {product}, certified at height {height:d}\n");
  });
}

}  // namespace

void add_policy_commands(CLI::App& app, Context& context) {
  add_register(app, context);
  auto* group = add_group(app, "policy", "Enrol insured persons and manage their policies");
  add_policy_show_command(*group, context);
  add_import_command(*group, context);
  add_confirm(*group, context);
  add_past_cover_commands(*group, context);
  add_policy_life_commands(*group, context);
  add_manual_review_command(*group, context);
  auto* command = group->add_subcommand("enrol", "Enrol persons, each with a policy and a consent");
  command->footer(
      "The node writes every policy, then asks the bureau's attestor. A consent has effect if\n"
      "the person agreed at the bureau, or has a one-time code in --codes. Any other person\n"
      "is asked at the first discharge.\n\n"
      "Examples, for a product whose cover may start in 2027:\n"
      "  baolian policy enrol --product 9a… --person 999999198001010011 \\\n"
      "    --from 2027-01-01 --to 2027-12-31\n"
      "  baolian policy enrol --product 9a… --person-file persons.csv --codes codes.csv \\\n"
      "    --from 2027-01-01 --to 2027-12-31");
  auto* options = add_action<EnrolOptions>(*command, context, enrol, print_enrolled);
  options->add_to(*command);
  command->add_flag("!--no-attest", options->attest, "do not ask an attestor");
}

}  // namespace baolian::cli
