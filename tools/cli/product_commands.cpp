/// product check, product explain: products as files, without any node. What explain prints is
/// personal data of whoever's bill it is: for the screen of who holds the file.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <optional>

#include "cli/commands.h"
#include "cli/output.h"
#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/explain.h"
#include "core/normalized_text.h"
#include "fhir/fhir.h"
#include "fhir/money.h"
#include "input/code_map_json.h"
#include "input/product_json.h"
#include "input/supplement_json.h"
#include "input/table.h"

namespace baolian::cli {
namespace {

using contracts::Decision;
using contracts::Language;
using contracts::Product;
using nlohmann::json;

/// A whole file; an error names it, since a command reads several.
Result<std::string> read_text(const std::string& path, std::size_t bytes_max) {
  auto text = fhir::read_bundle_file(path, bytes_max);
  if (!text) return fail(text.error().code, path + " cannot be read, or is too large");
  return text;
}

Result<Product> read_product(const std::string& path) {
  TRY(const std::string text, read_text(path, input::kProductBytesMax));
  return input::read_product_json(text);
}

// ---------------------------------------------------------------- check

Result<json> check(const std::string& path) {
  TRY(const Product product, read_product(path));
  json values = json::array();
  for (const auto& one : input::product_values(product)) {
    values.push_back({{"path", one.path},
                      {"value", one.value},
                      {"provenance", std::string(enum_name(one.provenance->kind))},
                      {"source", one.provenance->source}});
  }
  return json{{"name", {{"zh", product.name.zh}, {"en", product.name.en}}},
              {"content_hash", contracts::product_content_hash(product).hex()},
              {"order_free", contracts::is_order_free(product)},
              {"needs_protocol_version_3", product.needs_version_3()},
              {"values", values}};
}

void print_checked(const json& answer) {
  fmt::print("{}\n{}\ncontent hash {}\n", text_at(answer["name"], "zh"),
             text_at(answer["name"], "en"), text_at(answer, "content_hash"));
  if (answer["needs_protocol_version_3"].get<bool>()) {
    fmt::print("only a chain of protocol version 3 takes it\n");
  }
  fmt::print("{}\n\n", answer["order_free"].get<bool>()
                           ? "order-free: the year's sum does not depend on the order of bills"
                           : "not order-free: the year's sum may depend on the order of bills");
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
      "Needs no node. Shows whether the product is order-free, the hash of its content as on the\n"
      "chain, and the source of each value.\n\nExample:\n"
      "  baolian product check examples/products/tyynb-2023.json");
  const auto file = add_required(*command, "file", "product (JSON)");
  command->callback([file, &context] { show(context, check(*file), print_checked); });
}

// ---------------------------------------------------------------- explain

struct ExplainOptions {
  std::string file;
  std::string bill;
  std::string map;
  std::vector<std::string> supplements;
  std::vector<std::string> paid;
  std::vector<std::string> expense;
  std::vector<std::string> others_paid;
  std::string language = "en";
  std::uint16_t engine = 0;  ///< 0: the lowest that knows product and bills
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
  for (const auto& text : options.paid) {
    TRY(const auto one, numbered_amount(text, product.minor_digits));
    values[contracts::liability_accumulator(one.first)] = one.second;
    TRY(out.total_paid, fhir::add_amounts(out.total_paid, one.second));
  }
  for (const auto& [id, amount] : values) out.values.push_back({id, amount});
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
  const auto needs_4 = [](const fhir::Discharge& one) {
    const contracts::BillDetails& details = one.payload.details;
    return one.is_reversed || details.kind != contracts::ReportKind::inpatient_discharge;
  };
  const std::uint16_t lowest =
      product.needs_version_3() || std::ranges::any_of(file.discharges, needs_4) ? 4 : 3;
  if (options.engine == 0) return lowest;
  if (options.engine >= lowest) return options.engine;
  return fail(Errc::bad_argument, "this product or this kind of bill needs --engine 4");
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
                     {"invoice", payload.invoices[line.invoice].number},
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
    TRY(const std::string text, read_text(path, input::kSupplementBytesMax));
    TRY(out.emplace_back(), input::read_supplement_json(text, product.minor_digits));
  }
  return out;
}

Result<json> explain(const ExplainOptions& options) {
  TRY(const Product product, read_product(options.file));
  TRY(auto kept, accumulators(product, options));
  TRY(auto others, others_paid(product, options));
  TRY(const auto supplements, read_supplements(product, options));
  std::optional<contracts::CodeMap> map;
  if (!options.map.empty()) {
    TRY(const std::string text, read_text(options.map, input::kCodeMapBytesMax));
    TRY(map, input::read_code_map_json(text));
  }
  fhir::FhirOptions fhir;
  fhir.currency = product.currency;
  fhir.minor_digits = product.minor_digits;
  fhir.has_settlement = true;
  TRY(const std::string bundle, read_text(options.bill, fhir::kBundleBytesMax));
  TRY(const fhir::DischargeFile file, fhir::read_discharges(bundle, fhir));
  TRY(const std::uint16_t engine, engine_of(product, file, options));
  const Language language = options.language == "zh" ? Language::zh : Language::en;

  json decisions = json::array();
  for (const auto& discharge : file.discharges) {
    const auto& payload = discharge.payload;
    contracts::DecisionInput input{.product = product,
                                   .policy = {product.from_day, product.to_day},
                                   .accumulators = kept,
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
    const Decision decision = contracts::decide(input);
    decisions.push_back(decision_json(product, payload, decision, language));
    kept = decision.after;
  }
  if (!others.empty()) {
    return fail(Errc::bad_argument,
                "--others-paid: the file has no invoice " + others.begin()->first);
  }
  json skipped = json::array();
  for (const auto& stay : file.skipped) {
    skipped.push_back({{"encounter", stay.encounter_number}, {"message", stay.error.context}});
  }
  return json{{"product", contracts::product_content_hash(product).hex()},
              {"currency", product.currency},
              {"engine", engine},
              {"decisions", decisions},
              {"skipped", skipped}};
}

void print_explained(const json& answer) {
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

void add_product_explain(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("explain", "Decide a FHIR bundle's bills under a product");
  command->footer(
      "Needs no node and changes nothing: what the engine would decide, and why. The policy "
      "covers\n"
      "the product's days; the stays of a bundle follow each other in one policy year. Without\n"
      "--expense and --paid the year begins with the first of them. A bill with a settlement\n"
      "number counts as confirmed by the bureau.\n\nExamples:\n"
      "  baolian product explain examples/products/full-indemnity.json \\\n"
      "    --bill examples/discharges/published_case.json --language zh\n"
      "  baolian --json product explain tyynb.json --bill stay.json --expense 1=9150.00 \\\n"
      "    --paid 1=630.00");
  auto* options = add_action<ExplainOptions>(*command, context, explain, print_explained);
  command->add_option("file", options->file, "product (JSON)")->required();
  command->add_option("--bill", options->bill, "FHIR R4 bundle (JSON)")->required();
  command->add_option("--map", options->map, "code map (JSON); without it codes are as written");
  command->add_option("--supplement", options->supplements,
                      "supplement to the bill (JSON); may be repeated");
  command->add_option("--expense", options->expense,
                      "GROUP=AMOUNT: expense of the year before; may be repeated");
  command->add_option("--paid", options->paid,
                      "LIABILITY=AMOUNT: paid in the year before; may be repeated");
  command->add_option("--others-paid", options->others_paid,
                      "INVOICE=AMOUNT: paid by other insurers of the invoice with this number; may "
                      "be repeated");
  command
      ->add_option("--engine", options->engine,
                   "4 as on protocol version 3, or 3 as before; default: 3 if it knows the "
                   "product and the kinds of the bills")
      ->check(CLI::Range(3, int{contracts::kEngineVersion}));
  command->add_option("--language", options->language, "of the explanation: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
}

}  // namespace

void add_product_commands(CLI::App& product_group, Context& context) {
  add_check(product_group, context);
  add_product_explain(product_group, context);
}

}  // namespace baolian::cli
