#include "cli/insurance/policy_life_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>

#include "cli/persons/list_input.h"
#include "cli/persons/person_file.h"
#include "cli/persons/person_key.h"
#include "contracts/calendar.h"
#include "ledger/genesis.h"
#include "node/insurance/policies/policies_api.h"
#include "progress_bar.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kLifeLinesOfCall = 200;
constexpr std::size_t kLifeRefusalsShown = 20;

using input::ListColumn;
using input::ListPurpose;
using input::ListRow;

/// The "lines" of requests, with their places in a file.
template <typename Line>
struct NamedLines {
  std::vector<Line> lines;
  std::vector<std::size_t> places;

  void add_person(std::size_t place, const std::string& number) {
    lines.push_back({.person = v1::PersonInput{number}});
    places.push_back(place);
  }
};

template <typename Line>
struct NamedList {
  std::map<std::string, NamedLines<Line>> by_last_day;  ///< empty: the lines have none of their own
  json refused = json::array();

  void refuse(const ListRow& row) {
    refused.push_back({{"line", row.row.line}, {"reason", row.note.reason()}});
  }
};

using Payers = NamedList<v1::PremiumInput>;
using Leavers = NamedList<v1::NamedPolicy>;
using Balances = NamedList<v1::BalanceInput>;

struct LifeListOptions : ListInput {
  std::string product;
  std::string output;

  std::string of_product() const { return product.empty() ? "" : ", of product " + product; }
};

struct EndOptions : LifeListOptions {
  std::string policy;
  std::string reason;
  std::string last_day;
  bool all = false;
  RequestOptions evidence;
};

std::int32_t today_on(const ledger::Genesis& genesis) {
  return static_cast<std::int32_t>(contracts::civil_day(now_ms(), genesis.utc_offset_minutes));
}

Error no_number_in(const std::string& path) {
  return fail(Errc::bad_argument, path + ": there is no person's number in it");
}

Result<Payers> read_payers(const Context& context, const LifeListOptions& options) {
  TRY(OpenList list, open_list(context, options, ListPurpose::premiums));
  Payers out;
  while (true) {
    TRY(const std::optional<ListRow> row, list.reader.next());
    if (!row) break;
    if (row->note) {
      out.refuse(*row);
      continue;
    }
    auto& named = out.by_last_day[""];
    named.add_person(row->row.line, row->person);
    named.lines.back().paid_fen = row->paid;
  }
  if (out.by_last_day.empty() && out.refused.empty()) return no_number_in(options.file);
  TRY(confirm_list(options, list, "record that the premiums were paid" + options.of_product()));
  return out;
}

/// The persons whose policies end, each with the last day.
class LeaverList {
 public:
  LeaverList(OpenList& list, const EndOptions& options, const ledger::Genesis& genesis)
      : list_(list),
        options_(options),
        today_(today_on(genesis)),
        utc_offset_(genesis.utc_offset_minutes) {}

  static ListPurpose purpose_of(const EndOptions& options) {
    if (options.reason == "unpaid") return ListPurpose::unpaid;
    if (options.reason == "no_consent") return ListPurpose::no_consent;
    return options.reason == "death" ? ListPurpose::deaths : ListPurpose::ends;
  }

  Result<Leavers> read() {
    TRY(std::vector<ListRow> rows, read_rows());
    Leavers out;
    for (ListRow& row : rows) {
      const auto day = last_day_of(row);
      if (!day) list_.reader.refuse(row, {input::LineCode::other, day.error().context});
      if (!day || row.note) {
        out.refuse(row);
        continue;
      }
      out.by_last_day[own_day(row).empty() ? "" : day_text(*day)].add_person(row.row.line,
                                                                             row.person);
    }
    const std::string last_day = !options_.last_day.empty() ? options_.last_day
                                 : has_days_                ? "that of each line"
                                                            : day_text(today_);
    TRY(confirm_list(options_, list_,
                     fmt::format("end policies{}; reason: {}; last day: {}", options_.of_product(),
                                 options_.reason, last_day)));
    return out;
  }

 private:
  static std::string day_text(std::int32_t day) {
    return contracts::civil_date_text(static_cast<std::uint32_t>(day));
  }
  bool has_changes() const { return list_.reader.heading().has(ListColumn::change); }
  std::string_view own_day(const ListRow& row) const {
    return list_.reader.cell(row, ListColumn::to);
  }

  Result<std::vector<ListRow>> read_rows() {
    std::vector<ListRow> out;
    while (true) {
      TRY(std::optional<ListRow> row, list_.reader.next());
      if (!row) break;
      has_days_ |= !own_day(*row).empty();
      out.push_back(*std::move(row));
    }
    if (!out.empty()) return out;
    if (!has_changes()) return no_number_in(options_.file);
    return fail(Errc::bad_argument,
                options_.file + ": its column of changes names no person who leaves");
  }

  /// Returns: why the line is refused.
  Result<std::int32_t> last_day_of(const ListRow& line) const {
    const auto refused = [](const std::string& why) { return fail(Errc::bad_argument, why); };
    const auto named = input::read_day(options_.last_day);
    const std::string_view own = own_day(line);
    const bool is_death = options_.reason == "death";
    if (own.empty()) {
      // In a list of all employees, only those who leave have a day.
      if (has_days_ && !(named && has_changes()))
        return refused("the line has no last day; write it");
      if (is_death && !named) return refused("name the day of death with --last-day");
      return named ? *named : today_;
    }
    if (named && !input::may_mean_day(own, *named, utc_offset_)) {
      return refused("the line has another last day than --last-day; leave that option out");
    }
    const auto day = named ? named : input::read_day(own, utc_offset_);
    if (!day) return refused("its last day: " + day.error().context);
    if (is_death && (*day > today_ || *day < 0)) return refused("the day of death is not possible");
    if (is_death || *day >= today_) return *day;
    return refused(
        "its last day has passed, and only a death ends cover in the past; correct it, or "
        "use --columns to=- with --last-day");
  }

  OpenList& list_;
  const EndOptions& options_;
  const std::int32_t today_;
  const int utc_offset_;
  bool has_days_ = false;
};

/// Sends the lines in parts. Those for an officer go into the file `output`.
template <typename Route, typename Line>
Result<json> send_named(Context& context, const typename Route::In& common,
                        const NamedList<Line>& list, const std::string& output) {
  std::size_t all = 0;
  for (const auto& [day, named] : list.by_last_day) all += named.lines.size();
  const bool has_parts = all > kLifeLinesOfCall || list.by_last_day.size() > 1;
  if (!context.request_id.empty() && has_parts) {
    return fail(Errc::bad_argument, "leave out --request-id: repeating this list is safe");
  }
  TRY(ApiClient client, context.connect());
  json out;
  add_changed(out, json::object());
  out["refused"] = list.refused;
  json parts = json::array();
  const bool shows = tools::ProgressBar::is_wanted() && has_parts;
  tools::ProgressBar progress;
  std::size_t done = 0;
  for (const auto& [day, named] : list.by_last_day) {
    typename Route::In in = common;
    if constexpr (std::same_as<Route, v1::EndPolicies>) {
      if (!day.empty()) in.last_day = day;
    }
    for (std::size_t first = 0; first < named.lines.size(); first += kLifeLinesOfCall) {
      const std::size_t end = std::min(first + kLifeLinesOfCall, named.lines.size());
      in.lines = std::vector<Line>(named.lines.data() + first, named.lines.data() + end);
      TRY(json answer, client.call<Route>(in));
      add_changed(out, answer);
      for (const json& one : answer["refused"]) {
        const std::size_t index = std::min<std::size_t>(first + number_at(one, "index"), end - 1);
        out["refused"].push_back(
            {{"line", named.places[index]}, {"reason", text_at(one, "reason")}});
      }
      if (answer.contains("for_officer")) parts.push_back(std::move(answer["for_officer"]));
      done += end - first;
      if (shows) progress.show("persons", done, all);
    }
  }
  if (shows) progress.clear();
  std::stable_sort(out["refused"].begin(), out["refused"].end(),
                   [](const json& a, const json& b) { return a["line"] < b["line"]; });
  if (!parts.empty()) {
    TRY(write_text_file(output, json{{"parts", parts}}.dump(1) + "\n", Readers::owner));
    out["file"] = output;
  }
  if (!out["refused"].empty()) context.exit = Exit::failed;
  return out;
}

/// The file of an earlier run may hold a signature, or the only copy of openings.
Result<void> check_new_output(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return ok();
  return fail(Errc::already_exists, path + " exists; name another --output");
}

Result<json> receive_list(Context& context, const LifeListOptions& options) {
  TRY(const Payers named, read_payers(context, options));
  return send_named<v1::ReceivePremiums>(context, {.product = options.product}, named,
                                         options.output);
}

Result<json> end_overdue(Context& context, v1::EndPolicies::In in) {
  TRY(ApiClient client, context.connect());
  in.all = true;
  json out;
  while (true) {
    TRY(const json answer, client.call<v1::EndPolicies>(in));
    add_changed(out, answer);
    if (answer.value("next", json()).is_null()) return out;
    in.after = exact_text_at(answer, "next");
  }
}

Result<json> end_with_key(Context& context, const EndOptions& options, v1::EndPolicies::In in) {
  if (options.policy.empty() || options.last_day.empty()) {
    return fail(Errc::bad_argument, "a key signs for one policy and its --last-day; name both");
  }
  in.lines.emplace().push_back({.policy = options.policy});
  const v1::Request request = v1::request_of(v1::EndPolicies::kRoute, in);
  TRY(json answer, send_for_person(context, request.target, request.body, options.evidence.key));
  // The answer to the signed operation names no policies.
  if (!answer.contains("policies")) answer["policies"] = json::array({options.policy});
  if (!answer["refused"].empty())
    return fail(Errc::rejected, text_at(answer["refused"][0], "reason"));
  json out;
  add_changed(out, answer);
  return out;
}

Result<json> end_named(Context& context, const EndOptions& options) {
  if (int{options.all} + int{!options.policy.empty()} + int{!options.file.empty()} != 1) {
    return fail(Errc::bad_argument, "name a policy, or --person-file, or --all");
  }
  if (options.reason == "alive" && (options.output.empty() || options.policy.empty())) {
    return fail(Errc::bad_argument,
                "name one policy, --form, and an --output file for the officer");
  }
  if (options.reason == "death" && options.output.empty()) {
    return fail(
        Errc::bad_argument,
        "an officer of the bureau signs a death; name --last-day, --form and an --output file");
  }
  if (options.reason == "death" && options.last_day.empty() && options.file.empty()) {
    return fail(Errc::bad_argument, "name the day of death with --last-day");
  }
  if (!options.last_day.empty() && !input::read_day(options.last_day)) {
    return fail(Errc::bad_argument, "--last-day must be a date such as 2027-06-30");
  }
  v1::EndPolicies::In in{.reason = options.reason, .product = options.product};
  if (!options.last_day.empty()) in.last_day = options.last_day;
  in.form = options.evidence.form;
  if (!options.evidence.code_file.empty()) {
    TRY(in.code, read_one_code(options.evidence.code_file));
  }
  if (!options.output.empty()) {
    TRY(check_new_output(options.output));
    in.officer_signs = true;
  }
  if (options.all) return end_overdue(context, std::move(in));
  if (!options.evidence.key.file.empty()) return end_with_key(context, options, std::move(in));
  if (options.policy.empty()) {
    TRY(const ledger::Genesis genesis, context.genesis());
    TRY(OpenList list, open_list(context, options, LeaverList::purpose_of(options)));
    TRY(const Leavers leavers, LeaverList(list, options, genesis).read());
    return send_named<v1::EndPolicies>(context, in, leavers, options.output);
  }
  Leavers named;
  named.by_last_day[""] = {.lines = {v1::NamedPolicy{.policy = options.policy}}, .places = {1}};
  TRY(json out, send_named<v1::EndPolicies>(context, in, named, options.output));
  if (out["refused"].empty()) return out;
  return fail(Errc::rejected, text_at(out["refused"][0], "reason"));
}

Result<v1::SumsInput> read_balance_row(const OpenList& list, const ListRow& row) {
  if (row.note) return fail(Errc::bad_argument, row.note.reason());
  v1::SumsInput out;
  const std::map<ListColumn, std::optional<std::uint64_t>*> sums = {
      {ListColumn::liability, &out.liability},
      {ListColumn::expense, &out.expense_fen},
      {ListColumn::pre_existing, &out.pre_existing_fen},
      {ListColumn::paid, &out.paid_fen}};
  for (const auto& [column, sum] : sums) {
    const std::string_view cell = list.reader.cell(row, column);
    if (cell.empty() && (column == ListColumn::liability || column == ListColumn::pre_existing))
      continue;
    const auto value =
        input::read_amount(cell, column == ListColumn::liability ? 0 : list.use.minor_digits);
    if (!value) {
      return fail(Errc::bad_argument,
                  fmt::format("column {}: {}",
                              input::column_letters(list.reader.heading().of(column).front()),
                              value.error().context));
    }
    *sum = *value;
  }
  return out;
}

/// One bad row stops all: the other rows of its person would give a wrong balance, for good.
Result<Balances> read_balances(const Context& context, const LifeListOptions& options) {
  const std::string& path = options.file;
  TRY(OpenList list, open_list(context, options, ListPurpose::balances));
  const input::ListHeading& heading = list.reader.heading();
  if (!heading.has(ListColumn::expense) || !heading.has(ListColumn::paid)) {
    return fail(Errc::bad_argument, path +
                                        " needs the columns person, expense and paid; name others "
                                        "as in --rows heading=1 --columns paid=C");
  }
  Balances balances;
  auto& out = balances.by_last_day[""];
  std::map<std::string, std::size_t> lines_of_persons;
  while (true) {
    TRY(const std::optional<ListRow> row, list.reader.next());
    if (!row) break;
    const auto sums = read_balance_row(list, *row);
    if (!sums) {
      return fail(Errc::bad_argument, fmt::format("{}: line {}: {}; nothing was sent", path,
                                                  row->row.line, sums.error().context));
    }
    const auto [at, is_new] = lines_of_persons.emplace(row->person, out.lines.size());
    if (is_new) out.add_person(row->row.line, row->person);
    out.lines[at->second].sums.push_back(*sums);
  }
  if (out.lines.empty()) return fail(Errc::bad_argument, path + ": there is no balance in it");
  TRY(confirm_list(options, list, "prepare the balances of policies" + options.of_product()));
  return balances;
}

Result<json> prepare_balance_file(Context& context, const LifeListOptions& options) {
  TRY(check_new_output(options.output));
  TRY(const Balances named, read_balances(context, options));
  return send_named<v1::PrepareBalances>(context, {.product = options.product}, named,
                                         options.output);
}

struct PayeeOptions : ListInput {
  std::string policy;
  std::string form;
};

Result<json> name_payee(Context& context, const PayeeOptions& options) {
  TRY(OpenList list, open_list(context, options, ListPurpose::one_person));
  TRY(const std::vector<std::string> persons, persons_to_enrol(list.reader, options.file));
  if (persons.size() != 1) {
    return fail(Errc::bad_argument, fmt::format("{}: one person is needed, there are {}",
                                                options.file, persons.size()));
  }
  TRY(confirm_list(options, list, "name the payee for policy " + options.policy));
  return context.call<v1::SetPayee>(options.policy,
                                    {.person = {persons.front()}, .form = options.form});
}

void print_payee(const json& answer) {
  print_filled(answer,
               answer["state"] == "set"
                   ? "payouts for this person go to {payee}; refused orders that go there now: "
                     "{orders_changed:d}\n"
                   : "{payee} is proposed; a second user gives the same number\n");
}

void add_end_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("end", "End policies early");
  command->footer(
      "Reasons:\n"
      "  unpaid      the premium was not paid; the policy never began\n"
      "  no_consent  no consent had effect within 30 days; the policy never began\n"
      "  left        the person leaves the employer or school that pays; needs --form and\n"
      "              --output unless the product's only premium source is policyholder\n"
      "  death       needs --last-day, --form and --output; then policy approve and policy send\n"
      "  alive       takes a mistaken death back, with --form and --output. That\n"
      "              restores the policies, as does a later day of death\n"
      "  request     the person wants it: --code-file, --person-key, or --form and --output\n"
      "If a list has a column of changes, only those who leave (减员) count. A column 离职日期 or\n"
      "变动日期 gives each line its last day. Repeating is safe.\n\n"
      "Examples:\n  baolian policy end --all --reason unpaid\n"
      "  baolian policy end --person-file leavers.csv --reason left --last-day 2027-06-30\n"
      "  baolian policy end 7c1e --reason death --last-day 2027-03-02 --form S-17 --output "
      "end.json");
  auto* options = add_action<EndOptions>(*command, context, end_named, print_changed);
  command->add_option("policy", options->policy, "its id");
  command->add_option("--person-file", options->file, "list of persons; - = stdin");
  add_list_options(*command, *options, ListPurpose::ends);
  command->add_flag("--all", options->all, "all whose time to pay or to consent is over");
  command->add_option("--reason", options->reason, "why")
      ->required()
      ->check(CLI::IsMember({"unpaid", "no_consent", "left", "death", "request", "alive"}));
  command->add_option("--last-day", options->last_day, "last day of cover; default: today");
  command->add_option("--product", options->product,
                      "only policies of this product; a death ends all");
  command->add_option("--output", options->output, "write a file for an officer of the bureau");
  options->evidence.add_to(*command, "--form");
}

struct ClassOptions {
  v1::ChangeClass::In in;
  std::string code_file;
  std::string consent_code_file;
  std::string output;
};

Result<json> change_policy_class(Context& context, const ClassOptions& options) {
  v1::ChangeClass::In in = options.in;
  if (!options.code_file.empty()) {
    TRY(in.code, read_one_code(options.code_file));
  }
  if (!options.consent_code_file.empty()) {
    TRY(in.consent_code, read_one_code(options.consent_code_file));
  }
  TRY(ApiClient client, context.connect());
  TRY(json out, client.call<v1::ChangeClass>(in));
  if (out.contains("for_officer")) {
    TRY(check_new_output(options.output));
    const json file = {{"parts", json::array({out["for_officer"]})}};
    TRY(write_text_file(options.output, file.dump(1) + "\n", Readers::owner));
    out.erase("for_officer");
    out["file"] = options.output;
  } else if (!out.value("has_consent", false)) {
    context.exit = Exit::failed;
  }
  return out;
}

void print_class_change(const json& answer) {
  if (answer.contains("file")) {
    print_filled(answer,
                 "next: baolian policy approve {file}, by an officer of the bureau, and\n"
                 "baolian policy send; then repeat this command to confirm the consent\n");
  } else {
    print_filled(answer, "policy {policy} continues the year's deductibles and limits\n");
    if (!answer.value("has_consent", false)) {
      fmt::print("its claims wait for a consent: repeat this with a new --consent-code-file\n");
    }
  }
  if (answer.contains("has_other_number"))
    fmt::print("it has only one of the person's numbers: run baolian policy add-number again\n");
  fmt::print("no premium is debited or refunded; settle any difference with the policyholder\n");
}

void add_class_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("change-class", "Continue a policy's year in another class");
  command->footer(
      "Ends the policy and enrols the person for its remaining days.\n"
      "The end needs --code-file, or --form and --output, unless the product's only premium\n"
      "source is policyholder. No premium is debited or refunded. Repeating is safe.\n\n"
      "Example:\n  baolian policy change-class 7c1e --premium-class 2 --from 2027-07-01 \\\n"
      "    --code-file end.txt --consent-code-file consent.txt");
  auto* options =
      add_action<ClassOptions>(*command, context, change_policy_class, print_class_change);
  command->add_option("policy", options->in.policy, "its id")->required();
  command->add_option("--premium-class", options->in.premium_class, "id or name")->required();
  command->add_option("--from", options->in.from, "first day of the new class")->required();
  auto* code = command->add_option("--code-file", options->code_file, "one-time code for an end");
  auto* form = command->add_option("--form", options->in.form, "number of the person's form");
  form->excludes(code)->needs(
      command->add_option("--output", options->output, "file for an officer of the bureau")
          ->needs(form));
  command->add_option("--consent-code-file", options->consent_code_file,
                      "one-time code for the new policy's consent");
  command->add_flag("--without-consent-code", options->in.without_consent_code,
                    "the bureau's list has the person, or the consent follows");
}

void add_payee_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("payee", "Send the payouts for a person to somebody else");
  command->footer(
      "A data officer proposes the payee, and a second user confirms with the same number.\n"
      "The payee applies to all of the person's policies here, also to later renewals.\n\n"
      "Example:\n  baolian policy payee 7c1e --person-file heir.txt --form G-2027-114");
  auto* options = add_action<PayeeOptions>(*command, context, name_payee, print_payee);
  command->add_option("policy", options->policy, "its id")->required();
  command->add_option("--person-file", options->file, "file with the payee's number; - = stdin")
      ->required();
  add_list_options(*command, *options, ListPurpose::one_person);
  command->add_option("--form", options->form, "number of the document that names the payee");
}

}  // namespace

void add_changed(json& all, const json& part) {
  if (all.is_null()) {
    all = {{"policies", json::array()}, {"unchanged", 0}, {"refused", json::array()}};
  }
  all["unchanged"] = number_at(all, "unchanged") + number_at(part, "unchanged");
  if (part.contains("height")) all["height"] = part["height"];
  const json policies = part.value("policies", json::array());
  if (part.contains("repeated")) {
    all["unchanged"] = number_at(all, "unchanged") + policies.size();
  } else {
    for (const json& id : policies) all["policies"].push_back(id);
  }
  // A later part may end what an earlier one has left.
  if (all.contains("remaining_policies")) {
    std::erase_if(all["remaining_policies"].get_ref<json::array_t&>(),
                  [&](const json& id) { return std::ranges::contains(policies, id); });
  }
  for (const char* const name : {"claims_after_end", "remaining_policies", "restored_cover",
                                 "premiums_returned", "lost_cover"}) {
    for (const json& id : part.value(name, json::array())) all[name].push_back(id);
  }
}

void print_changed(const json& answer) {
  fmt::print("policies {}: {}", answer.contains("file") ? "prepared" : "changed",
             answer["policies"].size());
  const std::uint64_t unchanged = number_at(answer, "unchanged");
  if (unchanged > 0) fmt::print("; done before: {}", unchanged);
  const json& refused = answer["refused"];
  if (!refused.empty()) fmt::print("; refused lines: {}", refused.size());
  fmt::print("\n");
  for (std::size_t i = 0; i < std::min(refused.size(), kLifeRefusalsShown); ++i) {
    print_filled(refused[i], "  line {line:d}: {reason}\n");
  }
  if (refused.size() > kLifeRefusalsShown) fmt::print("  ... --json shows all\n");
  if (answer.contains("file")) {
    print_filled(answer, "next: baolian policy approve {file}, by an officer of the bureau\n");
  }
  for (const json& claim : answer.value("claims_after_end", json::array())) {
    fmt::print(
        "claim {} was decided for a stay that ended after the last day; see 'claim cases' unless "
        "the node decides it again\n",
        short_id(claim));
  }
  for (const json& days : answer.value("restored_cover", json::array())) {
    fmt::print("policy {} has its days from {} to {} again\n", short_id(days["policy"]),
               text_at(days, "from"), text_at(days, "to"));
  }
  for (const json& policy : answer.value("premiums_returned", json::array())) {
    fmt::print(
        "TO DO: collect the premium of policy {} again; the death returned it to the account\n",
        short_id(policy));
  }
  for (const json& lost : answer.value("lost_cover", json::array())) {
    fmt::print(
        "NOT DONE YET: policy {0} lacks its cover from {1} to {2}. Restore it, with the policy's "
        "class:\n"
        "  baolian policy enrol-past --again --product {3} --from {1} --to {2} --person NUMBER "
        "--output past.json\n",
        short_id(lost["policy"]), text_at(lost, "from"), text_at(lost, "to"),
        short_id(lost["product"]));
  }
  const json remaining = answer.value("remaining_policies", json::array());
  for (std::size_t i = 0; i < std::min(remaining.size(), kLifeRefusalsShown); ++i) {
    fmt::print(
        "policy {} of the same person was not ended and goes on after the last day; after a death, "
        "repeat 'policy end'\n",
        short_id(remaining[i]));
  }
  if (remaining.size() > kLifeRefusalsShown) fmt::print("  ... --json shows all\n");
}

void add_policy_life_commands(CLI::App& policy_group, Context& context) {
  auto* received = policy_group.add_subcommand(
      "received", "Record premiums of pending policies paid in another way");
  received->footer(
      "If a policy's first day has passed, its cover begins tomorrow. Repeating is safe.\n\n"
      "Example:\n  baolian policy received paid.csv");
  auto* paid = add_action<LifeListOptions>(*received, context, receive_list, print_changed);
  received->add_option("file", paid->file, "list of the insured persons; - = stdin")->required();
  add_list_options(*received, *paid, ListPurpose::premiums);
  received->add_option("--product", paid->product, "only policies of this product");

  add_end_command(policy_group, context);
  add_class_command(policy_group, context);

  auto* balances =
      policy_group.add_subcommand("set-balances", "Prepare what persons used up before the chain");
  balances->footer(
      "The table has the columns person, expense and paid, and optionally pre_existing. A product\n"
      "with several coverages may need the column liability.\n"
      "An officer of the bureau signs the output (policy approve), then it is sent\n"
      "(policy send).\n\nExample:\n  baolian policy set-balances spring.csv --output "
      "balances.json");
  auto* sums = add_action<LifeListOptions>(*balances, context, prepare_balance_file, print_changed);
  balances->add_option("file", sums->file, "the table; - = stdin")->required();
  add_list_options(*balances, *sums, ListPurpose::balances);
  balances->add_option("--product", sums->product, "only policies of this product");
  balances->add_option("--output", sums->output, "the file to write")->required();

  add_payee_command(policy_group, context);
}

}  // namespace baolian::cli
