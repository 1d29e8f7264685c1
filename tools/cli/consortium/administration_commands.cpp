#include "cli/consortium/administration_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>

#include "cli/insurance/figures_commands.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "net/http_target.h"
#include "node/consortium/administration/administrator_api.h"
#include "node/consortium/administration/product_terms_api.h"
#include "node/insurance/policies/policies_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// Empty for a product of one insurer.
std::string sharing_of(const json& version) {
  const std::string sharers = sharers_text(version.value("sharers", json::array()));
  std::string out = sharers.empty() ? "" : "shared with " + sharers;
  if (!version.value("sharers_differ", false)) return out;
  return (out.empty() ? "not shared" : out) + ", whatever the terms say";
}

void print_product_list(const json& answer) {
  if (answer["products"].empty()) return fmt::print("no product is published\n");
  input::Table table({{"product"}, {"insurer"}, {"version"}, {"from"}, {"to"}, {"name"}, {""}});
  for (const json& one : answer["products"]) {
    for (const json& version : one["versions"]) {
      table.add_row({text_at(one, "product"), text_at(one, "publisher_name"),
                     text_at(version, "version"), text_at(version, "from"), text_at(version, "to"),
                     text_at(version["name"], "en"), sharing_of(version)});
    }
  }
  fmt::print("{}", table.text());
}

void print_product_file(const json& answer) {
  if (answer["terms"].is_null()) return fmt::print("this product has no content\n");
  print_printable(exact_text_at(answer["terms"], "file"));
  for (const json& version : answer["published"]["versions"]) {
    const std::string sharing = version["version"] == answer["version"] ? sharing_of(version) : "";
    if (!sharing.empty()) fmt::print(stderr, "{}\n", sharing);  // the output is a product's file
  }
}

struct EnrolmentPeriod {
  std::string product;
  std::string from = "1970-01-01";
  std::string to;
};

Result<json> sum_enrolment(const Context& context, const EnrolmentPeriod& period) {
  if ((period.from + period.to).find_first_not_of("0123456789-") != std::string::npos) {
    return fail(Errc::bad_argument, "write --from and --to as 2027-01-31");
  }
  TRY(ApiClient client, context.connect());
  const std::string target = "/v1/products/" + period.product + "/enrolment?from=" + period.from +
                             (period.to.empty() ? "" : "&to=" + period.to);
  TRY(json out, client.request_json("GET", target));
  out.erase("next");
  return out;
}

void print_enrolment_sums(const json& answer) {
  if (answer["days"].empty()) return fmt::print("nobody was enrolled\n");
  for (const json& row : answer["days"]) {
    print_filled(row, "{day}  {enrolled:d} enrolled, {confirmed:d} confirmed\n");
  }
  for (const json& row : answer["open"]) print_filled(row, "without effect: {count:d} {reason}\n");
}

struct WantedPolicies {
  std::string number;
  std::string file;
  std::string holder;
  std::string state;
  std::string product;
  std::string after;
  std::size_t limit = ApiClient::kRowsMax;
};

Result<json> find_policies(const Context& context, const WantedPolicies& wanted) {
  if (!wanted.number.empty() || !wanted.file.empty()) {
    TRY(const std::string person, read_one_person(context, wanted.number, wanted.file));
    return context.call<v1::FindPolicies>({.person = {person}});
  }
  TRY(v1::id_or_zeros<PolicyId>(wanted.after, "after"));
  const v1::ListPolicies::In in{.holder = wanted.holder,
                                .state = wanted.state,
                                .product = wanted.product,
                                .limit = std::min<std::size_t>(wanted.limit, 1000)};
  TRY(ApiClient client, context.connect());
  return client.request_list(v1::target_of<v1::ListPolicies>(in), "policies", wanted.after,
                             wanted.limit);
}

void print_policy_rows(const json& answer) {
  if (answer["policies"].empty()) return fmt::print("there is no such policy\n");
  input::Table table({{"policy"}, {"from"}, {"to"}, {"class"}, {"premium"}, {"state"}, {"holder"}});
  for (const json& one : answer["policies"]) {
    std::string state = text_at(one, "state");
    if (const std::uint64_t since = number_at(one, "waits_since_ms"); since > 0) {
      state += " since " + table_time(since);
    }
    if (one.contains("premium_refusal")) {
      state =
          "pending: " + text_at(one, "premium_refusal") + ", to pay by " + text_at(one, "pay_by");
    }
    table.add_row({text_at(one, "policy"), text_at(one, "from"), text_at(one, "to"),
                   text_at(one["class_name"], "en"), text_at(one, "premium_source"), state,
                   text_at(one, "holder")});
  }
  fmt::print("{}{} policies\n", table.text(), answer["policies"].size());
  if (!answer["next"].is_null()) print_filled(answer, "there are more: --behind {next}\n");
}

void print_found_policies(const json& answer) {
  if (answer.contains("next")) return print_policy_rows(answer);
  const auto product = [](const json& one) { return text_at(one["product_name"], "en"); };
  print_table(answer, "policies",
              {"policy", "from", "to", "state", "consent", {"product", product}},
              "this person has no policy here\n");
}

void print_backup_list(const json& answer) {
  const auto checked = [](const json& one) -> std::string {
    const std::uint64_t at = number_at(one, "checked_ms");
    return at == 0 ? "-" : table_time(at) + (one.value("damaged", false) ? " DAMAGED" : " whole");
  };
  print_table(
      answer, "backups",
      {{"made (" + zone_text() + ")", "time_ms"}, {"bytes", "size_bytes"}, {"checked", checked}},
      "no backup is known: baolian backup --help\n");
}

void add_product_questions(CLI::App& group, Context& context) {
  add_command<v1::ListProducts>(group, context,
                                {"list", "Published products and their versions",
                                 "Example:\n  baolian product list", kNoOptions, "products"},
                                print_product_list);

  add_command<v1::ShowProduct>(
      group, context,
      {"show",
       "The file of a published product",
       "--json also has the payout curves.\n\nExample:\n  baolian product show 9a… > next.json",
       {{"product: name or id of the product", "--version-number=version"}}},
      print_product_file);

  auto* counts =
      group.add_subcommand("enrolment", "Persons enrolled a day; consents without effect");
  counts->footer("Example:\n  baolian product enrolment 9a… --from 2026-12-01");
  auto* period = add_action<EnrolmentPeriod>(*counts, context, sum_enrolment, print_enrolment_sums);
  counts->add_option("product", period->product, "name or id of the product")->required();
  counts->add_option("--from", period->from, "first day of enrolment");
  counts->add_option("--to", period->to, "last one");
}

void add_policy_list(CLI::App& group, Context& context) {
  auto* list = group.add_subcommand("list", "The policies of this insurer, a holder or a person");
  list->footer(
      "A question about a person is recorded in your name.\n\nExamples:\n"
      "  baolian policy list --holder 示例学校\n  baolian policy list --state pending\n"
      "  baolian policy list --person 999999198001010011");
  auto* wanted = add_action<WantedPolicies>(*list, context, find_policies, print_found_policies);
  auto* person = list->add_option("--person", wanted->number, "number of the person");
  auto* file = list->add_option("--person-file", wanted->file, "file with that number; - = stdin");
  for (CLI::Option* filter :
       {list->add_option("--holder", wanted->holder, "name of the employer or school"),
        list->add_option("--state", wanted->state,
                         "active, pending, ended, lapsed, refund_due or refunded"),
        list->add_option("--product", wanted->product, "name or id of the product"),
        list->add_option("--limit", wanted->limit, "only the first so many")
            ->check(CLI::Range(1, 1000)),
        list->add_option("--behind", wanted->after, "where the list before ended")}) {
    filter->excludes(person, file);
  }
}

}  // namespace

void add_administration_commands(CLI::App& app, Context& context) {
  add_product_questions(*app.get_subcommand("product"), context);
  add_statistics_command(*app.get_subcommand("product"), context);
  add_sharing_commands(*app.get_subcommand("product"), context);

  add_policy_list(*app.get_subcommand("policy"), context);

  add_command<v1::ListBackups>(
      *app.get_subcommand("node"), context,
      {"backups", "The newest 1,000 backups and their checks",
       "Example:\n  baolian --profile hospital-a-system.json node backups", kNoOptions},
      print_backup_list);
}

}  // namespace baolian::cli
