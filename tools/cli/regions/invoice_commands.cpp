#include "cli/regions/invoice_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/persons/person_file.h"
#include "cli/persons/person_key.h"
#include "cli/runtime/route_command.h"
#include "crypto/base64.h"
#include "node/claims/hospital/invoices/submissions.h"
#include "node/regions/invoices/invoices_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct InvoiceOptions {
  std::string id;
  std::string person;
  std::string person_file;
  std::vector<std::string> scans;
  std::string bill;
  std::string checked;
  std::uint64_t bill_version = 0;
  std::string output;
  KeyOptions key;
};

Result<std::vector<std::string>> encoded_scans(const std::vector<std::string>& paths) {
  std::vector<std::string> out;
  std::size_t bytes = 0;
  for (const std::string& path : paths) {
    TRY(const std::string scan, read_text_file(path, node::invoices::kScanBytesMax));
    bytes += scan.size();
    if (bytes > node::invoices::kScanBytesMax) {
      return fail(Errc::bad_argument,
                  "the scans have more than 16 MiB together; make them smaller");
    }
    out.push_back(crypto::base64_encode(as_bytes(scan)));
  }
  return out;
}

Result<std::string> typed_bill_text(const std::string& path) {
  if (path.empty()) return std::string();
  return read_json_file(path, node::invoices::kTypedBillBytesMax);
}

Result<json> submit_invoice(Context& context, const InvoiceOptions& given) {
  v1::SubmitInvoice::In in;
  TRY(in.person.value, read_one_person(context, given.person, given.person_file));
  TRY(in.scans, encoded_scans(given.scans));
  TRY(const std::string bill, typed_bill_text(given.bill));
  in.bill = bill;
  return context.call<v1::SubmitInvoice>(in);
}

Result<json> accept_invoice(Context& context, const InvoiceOptions& given) {
  TRY(const std::string bill, typed_bill_text(given.bill));
  return context.call<v1::AcceptInvoice>({given.id, bill, given.checked, given.bill_version});
}

/// The names are this program's, so no sender decides how a file is opened.
Result<json> save_invoice(Context& context, const InvoiceOptions& given) {
  TRY(json out, context.call<v1::ShowInvoice>({given.id}));
  std::error_code ignored;  // the write reports it
  std::filesystem::create_directories(given.output, ignored);
  const std::string stem = given.output + "/" + short_id(out["invoice"]);
  out["files"] = json::array();
  const auto save = [&](const std::string& path, std::string_view content) {
    out["files"].push_back(path);
    return write_text_file(path, content, Readers::owner);
  };
  for (const json& scan : out.value("scans", json::array())) {
    const std::string type = exact_text_at(scan, "type");
    const char* const ending = type == "image/png" ? "png" : type == "image/jpeg" ? "jpg" : "pdf";
    TRY(const Bytes bytes, crypto::base64_decode(exact_text_at(scan, "data")));
    TRY(save(fmt::format("{}-{}.{}", stem, out["files"].size() + 1, ending), as_text(bytes)));
  }
  const std::string bill = exact_text_at(out, "bill");
  if (!bill.empty()) TRY(save(stem + ".json", bill));
  out.erase("scans");
  out.erase("bill");
  return out;
}

Result<ApiClient> connect_with_own_key(const Context& context, const KeyOptions& key) {
  TRY(Profile profile, context.profile());
  profile.member = {};
  profile.keystore_file = key.file;
  profile.passphrase_file = key.passphrase_file;
  return ApiClient::connect(profile, context.timeout_ms);
}

Result<json> submit_own_invoice(Context& context, const InvoiceOptions& given) {
  TRY(auto scans, encoded_scans(given.scans));
  TRY(ApiClient client, connect_with_own_key(context, given.key));
  client.use_request_id(context.request_id);
  return client.call<v1::SubmitMyInvoice>({std::move(scans)});
}

Result<json> own_invoices(Context& context, const InvoiceOptions& given) {
  TRY(ApiClient client, connect_with_own_key(context, given.key));
  return client.call<v1::MyInvoices>({});
}

/// With the command that ends each wait.
void print_invoice_obstacles(const json& row, bool is_own) {
  for (const json& one : row.value("waits_for", json::array())) {
    const std::string what = text_at(one, "what");
    fmt::print("{} waits for {} at {}", short_id(row["invoice"]),
               what == "premium" ? "the premium" : "a consent", text_at(one, "insurer_name"));
    if (what != "premium") {
      fmt::print(": baolian {}", is_own ? "my consent " + short_id(one["policy"])
                                        : "consent give --grantee " + short_id(one["insurer"]));
    }
    fmt::print("{}\n", what == "stay_consent" ? " --encounter " + text_at(row, "encounter") : "");
  }
}

void print_invoice(const json& row) {
  fmt::print("invoice {}: {}{}\n", short_id(row["invoice"]), text_at(row, "state"),
             row.value("repeated", false) ? " (as before)" : "");
  if (number_at(row, "bill_version") > 0) {
    fmt::print("bill version {}; claims: {}\n", number_at(row, "bill_version"),
               listed(row["claims"], "none yet"));
  }
  print_invoice_obstacles(row, /*is_own=*/false);
}

void print_invoice_list(const json& answer) {
  print_table(answer, "invoices",
              {{"invoice", "invoice:id"},
               "person",
               {"handed in at", "sender_name"},
               {"on", "sent_ms"},
               "state",
               {"version", "bill_version"},
               "claims",
               "reason"},
              "no invoice");
  for (const json& row : answer["invoices"])
    print_invoice_obstacles(row, answer.contains("takes_invoices"));
  if (!answer.value("current", true))
    fmt::print("NOT CURRENT: the clearing centre has not answered\n");
  if (answer.contains("next") && answer["next"].is_string()) print_next_page(answer);
}

void add_office_invoice_commands(CLI::App& group, Context& context) {
  auto* show = group.add_subcommand("show", "At the clearing centre: save the scans of an invoice");
  show->footer(
      "The node logs the access.\n\nExample:\n  baolian invoice show 41d07c2e --output scans");
  auto* shown = add_action<InvoiceOptions>(*show, context, save_invoice, [](const json& answer) {
    print_invoice(answer);
    fmt::print("person {}\nsaved: {}\n", text_at(answer, "person_number"),
               listed(answer["files"], "nothing"));
  });
  show->add_option("invoice", shown->id, "its id")->required();
  show->add_option("--output", shown->output, "a folder for the scans and the typed bill")
      ->required();

  auto* accept = group.add_subcommand("accept", "At the clearing centre: report an invoice");
  accept->footer(
      "Check each invoice at the finance authority first.\n\nExample:\n"
      "  baolian invoice accept 41d07c2e --bill bill.json --checked 查验-0412");
  auto* options = add_action<InvoiceOptions>(*accept, context, accept_invoice, print_invoice);
  accept->add_option("invoice", options->id, "its id")->required();
  accept->add_option("--bill", options->bill, "a FHIR Bundle in JSON")->required();
  accept->add_option("--checked", options->checked, "reference of that check")->required();
  accept->add_option("--bill-version", options->bill_version,
                     "of the accepted bill that this one corrects");

  add_command<v1::ReturnInvoice>(
      group, context,
      {"return", "At the clearing centre: return an invoice, or reverse an accepted one",
       "The person gets a notice.\n\nExample:\n"
       "  baolian invoice return 41d07c2e --reason 缺少费用清单"},
      print_invoice);
}

void add_own_invoice_commands(CLI::App& my, Context& context) {
  const auto add = [&](const char* name, const char* what, const char* files, auto ask,
                       auto print) {
    auto* command = my.add_subcommand(name, what);
    command->footer(fmt::format(
        "Example:\n  baolian my {}{} --person-key my.key --key-passphrase-file words.txt", name,
        files));
    auto* options = add_action<InvoiceOptions>(*command, context, ask, print);
    options->key.add_to(*command, "--person-key");
    command->get_option("--person-key")->required();
    if (*files != '\0')
      command->add_option("file", options->scans, "PDF, JPEG or PNG files of one bill")->required();
  };
  add("invoice", "Hand in a bill from outside the network", " invoice.pdf", submit_own_invoice,
      print_invoice);
  add("invoices", "What has come of the invoices that I handed in", "", own_invoices,
      print_invoice_list);
}

}  // namespace

void add_invoice_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "invoice", "Bills of hospitals outside the network");
  auto* submit = group.add_subcommand("submit", "Send a person's invoice to the clearing centre");
  submit->footer(
      "One submission reaches all the person's insurers.\n\nExample:\n"
      "  baolian invoice submit --person-file - --scan invoice.pdf charges.jpg");
  auto* options = add_action<InvoiceOptions>(*submit, context, submit_invoice, print_invoice);
  add_person_options(*submit, options->person, options->person_file);
  submit->add_option("--scan", options->scans, "PDF, JPEG or PNG files of one bill")->required();
  submit->add_option("--bill", options->bill, "the typed bill, a FHIR Bundle in JSON");

  add_command<v1::ListInvoices>(group, context,
                                {"list", "The invoices that were handed in, and their states",
                                 "Example:\n  baolian invoice list --waiting"},
                                print_invoice_list);
  add_command<v1::FindInvoices>(group, context,
                                {"find", "The invoices of one person",
                                 "The bureau also sees those that an insurer took.\n\nExample:\n"
                                 "  baolian invoice find --person-file -"},
                                print_invoice_list);
  add_office_invoice_commands(group, context);
  add_own_invoice_commands(*app.get_subcommand("my"), context);
}

}  // namespace baolian::cli
