/// product check, product explain: products as files, without any node. What explain prints is
/// personal data of whoever's bill it is: for the screen of who holds the file.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <optional>

#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/table_options.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/money.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/code_map_json.h"
#include "formats/input/code_table.h"
#include "formats/input/product_file.h"
#include "formats/input/product_json.h"
#include "formats/input/supplement_json.h"
#include "formats/input/table.h"
#include "ledger/field_limits.h"
#include "node/insurance/pricing/tried_years.h"

namespace baolian::cli {
namespace {

using contracts::Decision;
using contracts::Language;
using contracts::Product;
using nlohmann::json;

// ---------------------------------------------------------------- check

Result<json> check(const std::string& path) {
  TRY(const input::ProductFile file, input::load_product_file(path));
  const Product& product = file.product;
  json lists = json::array();
  for (const input::ListFile& one : file.lists) {
    lists.push_back({{"catalog", one.id.hex()},
                     {"kind", std::string(enum_name(one.list.kind))},
                     {"name", {{"zh", one.list.name.zh}, {"en", one.list.name.en}}},
                     {"entries", one.list.entries.size()}});
  }
  const bool is_order_free = std::ranges::all_of(product.classes(), [&](const auto& one) {
    return contracts::is_order_free(product.for_class(one.id));
  });
  json values = json::array();
  for (const auto& one : input::product_values(product)) {
    values.push_back({{"path", one.path},
                      {"value", one.value},
                      {"provenance", std::string(enum_name(one.provenance->kind))},
                      {"source", one.provenance->source}});
  }
  return json{{"name", {{"zh", product.name.zh}, {"en", product.name.en}}},
              {"content_hash", contracts::product_content_hash(product).hex()},
              {"hash_algorithm", crypto::facts_of(crypto::suite()).hash_name},
              {"order_free", is_order_free},
              {"needs_protocol_version_3", product.needs_version_3()},
              {"needs_format_4", product.needs_format_4()},
              {"lists", lists},
              {"values", values}};
}

void print_checked(const json& answer) {
  fmt::print("{}\n{}\ncontent hash {} ({}; --suite or a profile chooses)\n",
             text_at(answer["name"], "zh"), text_at(answer["name"], "en"),
             text_at(answer, "content_hash"), text_at(answer, "hash_algorithm"));
  for (const auto& one : answer["lists"]) {
    fmt::print("list {}: {} ({}), {} {}\n", text_at(one, "catalog"), text_at(one["name"], "zh"),
               text_at(one["name"], "en"), number_at(one, "entries"), text_at(one, "kind"));
  }
  if (answer["needs_format_4"].get<bool>()) {
    fmt::print("format 4: it can be published once all institutions' nodes read this format\n");
  }
  fmt::print("{}\n\n",
             answer["order_free"].get<bool>()
                 ? "order-free: the year's sum does not depend on the order of bills"
                 : "not order-free: before protocol version 4, the year's sum may depend on "
                   "the order in which bills arrive");
  input::Table table({{"value"}, {""}, {"provenance"}, {"source"}});
  for (const auto& one : answer["values"]) {
    table.add_row({text_at(one, "path"), text_at(one, "value"), text_at(one, "provenance"),
                   text_at(one, "source")});
  }
  fmt::print("{}", table.text());
}

void add_check(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("check", "Read a product's file and check all of it");
  command->footer(
      "Needs no node. Checks the product, each of its classes and the list files that it names.\n"
      "Shows whether it is order-free, the hash of its content as on the chain, and the source of\n"
      "each value.\n\nExample:\n"
      "  baolian product check examples/products/tyynb-2023.json");
  const auto file = add_required(*command, "file", "product (JSON)");
  command->callback([file, &context] { show(context, check(*file), print_checked); });
}

// ---------------------------------------------------------------- explain

struct ExplainOptions {
  std::string file;
  std::string bill;
  std::string map;
  std::string source_system = input::kHospitalDiagnoses;
  std::string target_system = input::kInsuranceDiagnoses;
  input::TableChoices table;
  std::vector<std::string> supplements;
  std::vector<std::string> paid;
  std::vector<std::string> expense;
  std::vector<std::string> others_paid;
  std::vector<std::string> pre_existing_expense;
  std::vector<std::string> lists;
  std::vector<std::string> facts;
  std::vector<std::string> person_id_systems;
  std::string premium_class;
  std::string from;
  std::string to;
  std::string unbroken_from;
  std::string pre_existing;
  std::string reporter;
  std::string language = "en";
  std::uint16_t engine = 0;  ///< 0: the one that a node would take
};

/// "1=630.00" as (1, 63000).
Result<std::pair<std::uint16_t, std::uint64_t>> numbered_amount(const std::string& text,
                                                                unsigned minor_digits) {
  const std::size_t sign = text.find('=');
  const Error malformed = fail(Errc::bad_argument, "write --paid and --expense as NUMBER=AMOUNT");
  if (sign == std::string::npos || sign == 0) return malformed;
  const auto number = fhir::parse_amount(text.substr(0, sign), 0);
  if (!number || *number > 0x7FFF) return malformed;
  TRY(const std::uint64_t amount, fhir::parse_amount(text.substr(sign + 1), minor_digits));
  return std::pair{static_cast<std::uint16_t>(*number), amount};
}

Result<contracts::Accumulators> accumulators(const Product& product,
                                             const ExplainOptions& options) {
  contracts::Accumulators out;
  std::map<std::uint16_t, std::uint64_t> values;
  for (const auto& text : options.expense) {
    TRY(const auto one, numbered_amount(text, product.minor_digits));
    values[contracts::group_accumulator(one.first)] = one.second;
  }
  for (const auto& text : options.pre_existing_expense) {
    TRY(const auto one, numbered_amount(text, product.minor_digits));
    const contracts::DeductibleGroup* const group = product.find_group(one.first);
    if (group == nullptr || group->pre_existing_tiers.empty() ||
        one.second > values[contracts::group_accumulator(one.first)]) {
      return fail(Errc::bad_argument,
                  "--pre-existing-expense is a part of the --expense of a group "
                  "with pre_existing_tiers");
    }
    values[contracts::pre_existing_accumulator(one.first)] = one.second;
  }
  for (const auto& text : options.paid) {
    TRY(const auto one, numbered_amount(text, product.minor_digits));
    values[contracts::liability_accumulator(one.first)] = one.second;
    TRY(out.total_paid, fhir::add_amounts(out.total_paid, one.second));
  }
  for (const auto& [id, amount] : values) out.values.push_back({id, amount});
  return out;
}

Result<std::uint32_t> tried_day(const char* option, const std::string& text) {
  const auto time = fhir::parse_fhir_time(text, 0);
  if (time && time->precision == fhir::Precision::day) return fhir::civil_day(time->at, 0);
  return fail(Errc::bad_argument, std::string(option) + " must be a day such as 2027-01-31");
}

/// Without options the policy covers the product's days, and with format 3 at least a year.
Result<contracts::PolicyFacts> tried_policy(const Product& product, const ExplainOptions& options) {
  contracts::PolicyFacts out{product.from_day, product.to_day};
  if (!options.from.empty()) {
    TRY(out.from_day, tried_day("--from", options.from));
  }
  const std::uint32_t month = contracts::civil_month(out.from_day);
  const std::uint32_t year_ends = contracts::first_day_of_month(month + 12) + out.from_day -
                                  contracts::first_day_of_month(month) - 1;
  if (!options.to.empty()) {
    TRY(out.to_day, tried_day("--to", options.to));
  } else if (!options.from.empty()) {
    out.to_day = year_ends;
  } else if (product.needs_version_3()) {
    out.to_day = std::max(out.to_day, year_ends);
  }
  if (out.to_day >= out.from_day) return out;
  return fail(Errc::bad_argument, "--to is before the first day of the policy");
}

Result<std::uint8_t> tried_class(const Product& product, const std::string& wanted) {
  std::string known;
  for (const contracts::ProductClass& one : product.classes()) {
    const std::string id = std::to_string(one.id);
    if (wanted.empty() || wanted == id || same_normalized(wanted, one.name.zh) ||
        same_normalized(wanted, one.name.en)) {
      return one.id;
    }
    known += (known.empty() ? "" : ", ") + id + " (" + one.name.en + ')';
  }
  return fail(Errc::bad_argument, "--class must be the id or the name of a class: " + known);
}

Result<contracts::TermFacts> tried_terms(input::ProductFile file, std::uint32_t from_day,
                                         const ExplainOptions& options) {
  contracts::TermFacts out;
  TRY(out.premium_class, tried_class(file.product, options.premium_class));
  if (!options.unbroken_from.empty()) {
    TRY(out.unbroken_from_day, tried_day("--unbroken-from", options.unbroken_from));
    if (out.unbroken_from_day > from_day) {
      return fail(Errc::bad_argument, "--unbroken-from is after the first day of the policy");
    }
  }
  if (!options.pre_existing.empty()) out.is_pre_existing = options.pre_existing == "yes";
  for (const std::string& path : options.lists) {
    TRY(input::ListFile list, input::load_list_file(path));
    if (std::ranges::count(file.product.lists(), list.id) == 0) {
      return fail(Errc::bad_argument, "--list: the product does not name the list of " + path +
                                          ". A list's id depends on --suite");
    }
    file.lists.insert(file.lists.begin(), std::move(list));
  }
  TRY(out.lists, input::used_lists(file));
  out.reporter_name = options.reporter;
  return out;
}

/// Payments of other insurers, by invoice number. Those that fit a bill are removed.
using OthersPaid = std::map<std::string, std::uint64_t, std::less<>>;

Result<OthersPaid> others_paid(const Product& product, const ExplainOptions& options) {
  OthersPaid out;
  for (const auto& text : options.others_paid) {
    const std::size_t sign = text.rfind('=');
    if (sign == std::string::npos || sign == 0) {
      return fail(Errc::bad_argument, "write --others-paid as INVOICE=AMOUNT");
    }
    TRY(out[normalized(text.substr(0, sign))],
        fhir::parse_amount(text.substr(sign + 1), product.minor_digits));
  }
  return out;
}

/// What insurers may still pay of each invoice.
Result<std::vector<contracts::InvoiceBalance>> balances(const contracts::ClaimPayload& payload,
                                                        OthersPaid& paid) {
  std::vector<contracts::InvoiceBalance> out;
  for (const auto& invoice : payload.invoices) {
    const auto initial = contracts::initial_balance(invoice);
    std::uint64_t balance = initial ? *initial : 0;
    if (const auto found = paid.find(normalized(invoice.number)); found != paid.end()) {
      if (found->second > balance) {
        return fail(Errc::bad_amount,
                    "--others-paid is more than insurers may pay of invoice " + invoice.number);
      }
      balance -= found->second;
      paid.erase(found);
    }
    out.push_back({balance});
  }
  return out;
}

/// Engine 4 deducts from the expense only what earlier payers paid. Their products are not known.
contracts::EarlierPayer as_earlier_payer(const contracts::DecisionInput& input) {
  contracts::EarlierPayer out{{}, input.policy, {}};
  for (std::size_t i = 0; i < input.invoices.size(); ++i) {
    const auto initial = contracts::initial_balance(input.payload.invoices[i]);
    out.payouts.push_back((initial ? *initial : 0) - input.invoices[i].balance);
  }
  return out;
}

Result<std::uint16_t> engine_of(const Product& product, const fhir::DischargeFile& file,
                                const ExplainOptions& options) {
  const auto is_visit = [](const fhir::Discharge& one) {
    return one.payload.kind() == contracts::BillKind::outpatient;
  };
  const bool needs_6 = product.needs_format_4() || std::ranges::any_of(file.discharges, is_visit);
  if (options.engine == 0)
    return needs_6 ? contracts::kEngineVersionMax : contracts::kReplayingEngine;
  if (needs_6 && options.engine < 6) {
    return fail(Errc::bad_argument, "a product of format 4 or an ordinary visit needs --engine 6");
  }
  if (product.run_off_days && options.engine < 5) {
    return fail(Errc::bad_argument, "a product with run_off_days needs --engine 5");
  }
  const auto needs_4 = [](const fhir::Discharge& one) {
    const contracts::BillDetails& details = one.payload.details;
    return one.is_reversed || details.kind != contracts::ReportKind::inpatient_discharge;
  };
  const std::uint16_t lowest =
      product.needs_version_3() || std::ranges::any_of(file.discharges, needs_4) ? 4 : 3;
  if (options.engine >= lowest) return options.engine;
  return fail(Errc::bad_argument, "this product or this kind of bill needs --engine 4 or 5");
}

/// Each bill states those of `--fact` that it lacks.
Result<void> add_tried_facts(const ExplainOptions& options, fhir::DischargeFile& file) {
  contracts::FactValues facts;
  for (const std::string& text : options.facts) {
    const std::size_t sign = text.find('=');
    if (sign == std::string::npos) {
      return fail(Errc::bad_argument, "write --fact as NAME=VALUE, such as settled=no");
    }
    TRY(facts.emplace_back(),
        contracts::read_stated_fact(text.substr(0, sign), text.substr(sign + 1)));
  }
  TRY(contracts::check_stated_facts(facts));
  for (fhir::Discharge& discharge : file.discharges) {
    auto& context = discharge.payload.context;
    for (const contracts::FactValue& one : facts) {
      if (contracts::find_fact(contracts::known_facts(discharge.payload, 0), one.fact)) continue;
      contracts::set_fact((context ? *context : context.emplace()).facts, one);
    }
  }
  return ok();
}

contracts::BillOrder place_of_discharge(const fhir::Discharge& one) {
  return contracts::order_of(one.payload, {});
}

json decision_json(const Product& product, const contracts::ClaimPayload& payload,
                   const Decision& decision, Language language) {
  json reasons = json::array();
  for (const auto& reason : decision.reasons) {
    reasons.push_back({{"code", std::string(enum_name(reason.code))},
                       {"detail", reason.detail},
                       {"text", contracts::reason_text(product, payload, reason, language)}});
  }
  json lines = json::array();
  for (const auto& line : decision.lines) {
    lines.push_back({{"liability", line.liability},
                     {"invoice", line.invoice == contracts::kNoInvoice
                                     ? json()
                                     : json(payload.invoices[line.invoice].number)},
                     {"eligible_minor", line.eligible},
                     {"expense_before_minor", line.expense_before},
                     {"expense_after_minor", line.expense_after},
                     {"by_tiers_minor", line.by_tiers},
                     {"paid_minor", line.paid}});
  }
  return {{"encounter", payload.encounter_number},
          {"outcome", std::string(enum_name(decision.outcome))},
          {"billed_minor", decision.billed},
          {"payable_minor", decision.payable},
          {"benefit_minor", decision.benefit()},
          {"withheld", std::string(enum_name(decision.withheld))},
          {"reasons", reasons},
          {"lines", lines},
          {"total_paid_after_minor", decision.after.total_paid},
          {"explanation", contracts::explain(product, payload, decision, language)}};
}

Result<std::vector<contracts::BillSupplement>> read_supplements(const Product& product,
                                                                const ExplainOptions& options) {
  std::vector<contracts::BillSupplement> out;
  for (const auto& path : options.supplements) {
    TRY(const std::string text, read_text_file(path, input::kSupplementBytesMax));
    TRY(out.emplace_back(), input::read_supplement_json(text, product.minor_digits));
  }
  return out;
}

Result<contracts::CodeMap> tried_map(const ExplainOptions& options,
                                     std::vector<std::string>& notes) {
  TRY(const std::string file,
      read_text_file(options.map, std::max(input::kCodeMapBytesMax, input::kCodeTableBytesMax)));
  if (input::begins_like_json(file) || options.map.ends_with(".json"))
    return input::read_code_map_json(file);
  TRY(input::CodeTable table, input::read_code_table(file, options.map, options.table));
  contracts::CodeMap out;
  out.name = {"编码对照表", "code table"};
  out.provenance = "a table";
  out.source.system = options.source_system;
  out.target.system = options.target_system;
  out.entries = std::move(table.entries);
  notes = std::move(table.notes);
  TRY(ledger::check_field_limits(out));
  TRY(contracts::check_code_map(out));
  return out;
}

Result<void> check_for_several_persons(const ExplainOptions& options) {
  if (options.expense.empty() && options.paid.empty() && options.pre_existing_expense.empty() &&
      options.pre_existing.empty() && options.unbroken_from.empty() &&
      options.supplements.empty()) {
    return ok();
  }
  return fail(Errc::bad_argument,
              "the file has bills of several persons. --expense, --paid, --pre-existing, "
              "--pre-existing-expense, --unbroken-from and --supplement are about one person; "
              "give a file with that person's bills");
}

Result<json> explain(const ExplainOptions& options) {
  TRY(const input::ProductFile loaded, input::load_product_file(options.file));
  const Product& product = loaded.product;
  TRY(const contracts::PolicyFacts policy, tried_policy(product, options));
  TRY(const contracts::TermFacts terms, tried_terms(loaded, policy.from_day, options));
  TRY(const auto sums, accumulators(product, options));
  TRY(auto others, others_paid(product, options));
  TRY(const auto supplements, read_supplements(product, options));
  std::optional<contracts::CodeMap> map;
  std::vector<std::string> notes;
  if (!options.map.empty()) {
    TRY(map, tried_map(options, notes));
  }
  fhir::FhirOptions fhir;
  fhir.person_id_systems = fhir::chain_person_id_systems(options.person_id_systems);
  fhir.currency = product.currency;
  fhir.minor_digits = product.minor_digits;
  TRY(const std::string bytes, read_text_file(options.bill, fhir::kBundleBytesMax));
  TRY(const std::string bundle, fhir::to_utf8(bytes, options.table.encoding));
  TRY(fhir::DischargeFile file, fhir::read_discharges(bundle, fhir));
  TRY(add_tried_facts(options, file));
  TRY(const std::uint16_t engine, engine_of(product, file, options));
  if (engine >= 5) std::ranges::stable_sort(file.discharges, {}, place_of_discharge);
  const Language language = options.language == "zh" ? Language::zh : Language::en;

  node::pricing::TriedYears years(fhir.person_id_systems, sums);
  json decisions = json::array();
  for (const auto& discharge : file.discharges) {
    const auto& payload = discharge.payload;
    contracts::DecisionInput input{.product = product,
                                   .policy = policy,
                                   .accumulators = {},
                                   .payload = payload,
                                   .supplements = supplements,
                                   .invoices = {},
                                   .map = map ? &*map : nullptr,
                                   .ruling = {},
                                   .engine = engine};
    TRY(input.invoices, balances(payload, others));
    if (engine >= 4 && !options.others_paid.empty())
      input.settlement.earlier = {as_earlier_payer(input)};
    input.settlement.is_confirmed = !payload.details.settlement_number.empty();
    input.settlement.terms = terms;
    decisions.push_back(decision_json(product, payload, years.decide(input), language));
  }
  if (years.persons() > 1) TRY(check_for_several_persons(options));
  if (!others.empty()) {
    return fail(Errc::bad_argument,
                "--others-paid: the file has no invoice " + others.begin()->first);
  }
  json skipped = json::array();
  for (const auto& stay : file.skipped) {
    skipped.push_back({{"encounter", stay.encounter_number}, {"message", stay.error.context}});
  }
  return json{{"product", contracts::product_content_hash(product).hex()},
              {"hash_algorithm", crypto::facts_of(crypto::suite()).hash_name},
              {"currency", product.currency},
              {"engine", engine},
              {"decisions", decisions},
              {"skipped", skipped},
              {"notes", notes}};
}

void print_explained(const json& answer) {
  for (const auto& note : answer["notes"])
    fmt::print("{}\n", input::printable(note.get<std::string>()));
  for (const auto& decision : answer["decisions"]) {
    print_filled(decision, "{encounter}  {outcome}\n");
    // Names of items come from the bill: no control character of theirs reaches the terminal.
    print_printable(decision["explanation"].get_ref<const std::string&>());
    fmt::print("\n");
  }
  for (const auto& stay : answer["skipped"]) {
    print_filled(stay, "{encounter}  not read: {message}\n");
  }
}

void add_policy_options(CLI::App& command, ExplainOptions& options) {
  command.add_option("--class", options.premium_class,
                     "of the policy: its id or name; default: the product's first");
  command.add_option("--from", options.from, "first day of the policy; default: the product's");
  command.add_option("--to", options.to, "last day of the policy; default with --from: a year on");
  command.add_option("--unbroken-from", options.unbroken_from,
                     "first day of unbroken cover, if the policy renews earlier ones");
  command
      .add_option("--pre-existing", options.pre_existing,
                  "whether the person was treated for a pre-existing disease before that day")
      ->check(CLI::IsMember({"yes", "no"}));
  command.add_option("--pre-existing-expense", options.pre_existing_expense,
                     "GROUP=AMOUNT: the part of --expense for such diseases; may be repeated");
  command.add_option("--list", options.lists,
                     "list (JSON) that the product names by its id; may be repeated");
  command.add_option("--reporter", options.reporter,
                     "name of the hospital or pharmacy, for lists of institutions");
}

void add_product_explain(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("explain", "Decide the bills of a file under a product");
  command->footer(
      "Shows the automatic decision and its reasons, without a node. Each person's\n"
      "stays follow each other in one policy year. Without --expense and --paid the year begins\n"
      "with the first of them. A bill with a settlement number counts as confirmed by the bureau.\n"
      "Under a family deductible, all persons of the file are one family.\n"
      "\nExamples:\n"
      "  baolian product explain examples/products/full-indemnity.json \\\n"
      "    --bill examples/discharges/published_case.json --language zh\n"
      "  baolian --json product explain tyynb.json --bill stay.json --expense 1=9150.00 \\\n"
      "    --paid 1=630.00\n"
      "  baolian product explain examples/products/residents-shanghai.json --pre-existing yes \\\n"
      "    --bill examples/discharges/counter_bill.json");
  const auto ask = [&context](const ExplainOptions& given) {
    Result<json> answer = explain(given);
    if (answer && !(*answer)["skipped"].empty()) context.exit = Exit::failed;  // as `discharge`
    return answer;
  };
  auto* options = add_action<ExplainOptions>(*command, context, ask, print_explained);
  command->add_option("file", options->file, "product (JSON)")->required();
  command->add_option("--bill", options->bill, "FHIR, or calls of the national interface")
      ->required();
  command->add_option("--map", options->map,
                      "code map (JSON, CSV or xlsx); without it codes are as written");
  command->add_option("--source-system", options->source_system,
                      "of a table: the code system that bills name; default: Chinese ICD-10");
  command->add_option("--target-system", options->target_system,
                      "of a table: the one that products name; default: the insurance's ICD-10");
  add_table_options(*command, options->table, {"source", "target", "target_name"});
  command->add_option("--supplement", options->supplements,
                      "supplement to the bill (JSON); may be repeated");
  command->add_option("--expense", options->expense,
                      "GROUP=AMOUNT: expense of the year before; may be repeated");
  command->add_option("--paid", options->paid,
                      "COVERAGE=AMOUNT: paid in the year before; may be repeated");
  command->add_option("--others-paid", options->others_paid,
                      "INVOICE=AMOUNT: paid by other insurers of the invoice with this number; may "
                      "be repeated");
  command
      ->add_option("--person-id-system", options->person_id_systems,
                   "a further system of persons' numbers that the chain has")
      ->allow_extra_args(false);
  command
      ->add_option(
          "--fact", options->facts,
          "NAME=VALUE, such as settled=no: for the bills that do not state it; may be repeated")
      ->allow_extra_args(false);
  add_policy_options(*command, *options);
  command
      ->add_option("--engine", options->engine,
                   "4 as on networks of protocol version 3, or 3 as on older ones; default: 5, or "
                   "6 for format 4 and ordinary visits")
      ->check(CLI::Range(3, int{contracts::kEngineVersionMax}));
  command->add_option("--language", options->language, "of the explanation: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
}

}  // namespace

void add_product_commands(CLI::App& product_group, Context& context) {
  add_check(product_group, context);
  add_product_explain(product_group, context);
}

}  // namespace baolian::cli
