#include "cli/administration_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>

#include "cli/person_file.h"
#include "input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

Result<json> all_products(const Context& context) {
  TRY(ApiClient client, context.connect());
  return client.request_list("/v1/products", "products");
}

void print_product_list(const json& answer) {
  if (answer["products"].empty()) return fmt::print("no product is published\n");
  input::Table table({{"product"}, {"insurer"}, {"version"}, {"from"}, {"to"}, {"name"}});
  for (const json& one : answer["products"]) {
    for (const json& version : one["versions"]) {
      table.add_row({text_at(one, "product"), text_at(one, "publisher_name"),
                     text_at(version, "version"), text_at(version, "from"), text_at(version, "to"),
                     text_at(version["name"], "en")});
    }
  }
  fmt::print("{}", table.text());
}

void print_product_file(const json& answer) {
  if (answer["terms"].is_null()) return fmt::print("this product has no content\n");
  print_printable(exact_text_at(answer["terms"], "file"));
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
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> days;
  std::map<std::string, std::uint64_t> open;
  std::string after;
  do {
    TRY(const json page,
        client.request_json("GET", target + (after.empty() ? "" : "&after=" + after)));
    for (const json& row : page["days"]) {
      auto& [enrolled, confirmed] = days[text_at(row, "day")];
      enrolled += number_at(row, "enrolled");
      confirmed += number_at(row, "confirmed");
    }
    for (const json& row : page["open"]) open[text_at(row, "reason")] += number_at(row, "count");
    after = exact_text_at(page, "next");
  } while (!after.empty());
  json out = {{"days", json::array()}, {"open", json::array()}};
  for (const auto& [day, sums] : days) {
    out["days"].push_back({{"day", day}, {"enrolled", sums.first}, {"confirmed", sums.second}});
  }
  for (const auto& [why, count] : open) out["open"].push_back({{"reason", why}, {"count", count}});
  return out;
}

void print_enrolment_sums(const json& answer) {
  if (answer["days"].empty()) return fmt::print("nobody was enrolled\n");
  for (const json& row : answer["days"]) {
    print_filled(row, "{day}  {enrolled:d} enrolled, {confirmed:d} confirmed\n");
  }
  for (const json& row : answer["open"]) print_filled(row, "without effect: {count:d} {reason}\n");
}

struct InsuredPerson {
  std::string number;
  std::string file;
};

Result<json> policies_of_person(const Context& context, const InsuredPerson& insured) {
  TRY(const std::string person, read_one_person(context, insured.number, insured.file));
  return context.post("/v1/policies/query", {{"person", {{"value", person}}}});
}

void print_person_policies(const json& answer) {
  if (answer["policies"].empty()) return fmt::print("this person has no policy here\n");
  input::Table table({{"policy"}, {"from"}, {"to"}, {"state"}, {"consent"}, {"product"}});
  for (const json& one : answer["policies"]) {
    table.add_row({text_at(one, "policy"), text_at(one, "from"), text_at(one, "to"),
                   text_at(one, "state"), text_at(one, "consent"),
                   text_at(one["product_name"], "en")});
  }
  fmt::print("{}", table.text());
}

void print_backup_list(const json& answer) {
  if (answer["backups"].empty()) return fmt::print("no backup is known: baolian backup --help\n");
  input::Table table({{"made (" + zone_text() + ")"}, {"bytes", input::Align::right}, {"checked"}});
  for (const json& one : answer["backups"]) {
    const std::uint64_t checked = number_at(one, "checked_ms");
    const char* const verdict = one.value("damaged", false) ? " DAMAGED" : " whole";
    table.add_row({table_time(number_at(one, "time_ms")), text_at(one, "size_bytes"),
                   checked == 0 ? "-" : table_time(checked) + verdict});
  }
  fmt::print("{}", table.text());
}

void add_product_questions(CLI::App& group, Context& context) {
  auto* list = group.add_subcommand("list", "Published products and their versions");
  list->footer("Example:\n  baolian product list");
  list->callback([&context] { show(context, all_products(context), print_product_list); });

  auto* one = group.add_subcommand("show", "The file of a published product");
  one->footer(
      "--json also has the payout curves.\n\nExample:\n  baolian product show 9a… > next.json");
  const auto id = add_required(*one, "product", "product id");
  const auto version = add_optional(*one, "--version-number", "default: the newest");
  one->callback([id, version, &context] {
    const std::string query = version->empty() ? "" : "?version=" + *version;
    show(context, context.get("/v1/products/" + *id + query), print_product_file);
  });

  auto* counts =
      group.add_subcommand("enrolment", "Persons enrolled a day; consents without effect");
  counts->footer("Example:\n  baolian product enrolment 9a… --from 2026-12-01");
  auto* period = add_action<EnrolmentPeriod>(*counts, context, sum_enrolment, print_enrolment_sums);
  counts->add_option("product", period->product, "product id")->required();
  counts->add_option("--from", period->from, "first day of enrolment");
  counts->add_option("--to", period->to, "last one");
}

}  // namespace

void add_administration_commands(CLI::App& app, Context& context) {
  add_product_questions(*app.get_subcommand("product"), context);

  auto* list = app.get_subcommand("policy")->add_subcommand("list", "The policies of a person");
  list->footer(
      "The question is recorded in your name.\n\nExample:\n  baolian policy list --person "
      "999999198001010018");
  auto* person =
      add_action<InsuredPerson>(*list, context, policies_of_person, print_person_policies);
  list->add_option("--person", person->number, "number of the person");
  list->add_option("--person-file", person->file, "file with that number; - = stdin");

  auto* backups = app.get_subcommand("node")->add_subcommand(
      "backups", "The newest 1,000 backups and their checks");
  backups->footer("Example:\n  baolian --profile hospital-a-system.json node backups");
  backups->callback([&context] { show(context, context.get("/v1/backups"), print_backup_list); });
}

}  // namespace baolian::cli
