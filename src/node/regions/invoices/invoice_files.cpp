#include "node/regions/invoices/invoice_files.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "crypto/base64.h"
#include "formats/fhir/json_tree.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/hospital/counter/bill_faults.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/regions/protocol/messages.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node::invoices {
namespace {

constexpr std::size_t kInvoiceDigitsMax = 22;

/// Empty unless the Bundle names exactly one.
std::string only_organization(std::string_view file) {
  std::vector<std::string> names;
  const fhir::JsonNode bundle = fhir::parse_json_start(file);
  for (const fhir::JsonNode& entry : bundle.items_of("entry")) {
    const fhir::JsonNode* const resource = entry.find("resource");
    if (fhir::written_text(resource, "resourceType") == "Organization")
      names.push_back(fhir::shown_name(fhir::written_text(resource, "name")));
  }
  return names.size() == 1 ? names.front() : "";
}

/// A check code, a prefix or a number in place of the code would give the invoice another tag.
bool is_public_invoice(const std::string& code, const std::string& number) {
  const auto has_digits = [](const std::string& text, std::size_t least, std::size_t most) {
    const std::string plain = normalized(text);
    return least <= plain.size() && plain.size() <= most &&
           plain.find_first_not_of("0123456789") == std::string::npos;
  };
  return is_digital_invoice(code, number) || (has_digits(code, 8, 12) && has_digits(number, 8, 10));
}

Result<fhir::Discharge> only_typed_bill(const Services& services, std::string_view file) {
  const ledger::Genesis& genesis = services.genesis;
  TRY(fhir::DischargeFile read,
      fhir::read_discharges(file, {.person_id_systems = genesis.person_id_systems,
                                   .currency = genesis.currency,
                                   .minor_digits = genesis.minor_digits,
                                   .utc_offset_minutes = genesis.utc_offset_minutes,
                                   .today = services.pseudonyms.today(),
                                   .bytes_max = kTypedBillBytesMax}));
  if (!read.skipped.empty()) return read.skipped.front().error;
  if (read.discharges.size() != 1 || read.discharges.front().payload.invoices.empty()) {
    return api::bad_body("the typed bill must have one stay, visit or sale with a valid invoice");
  }
  return std::move(read.discharges.front());
}

}  // namespace

std::string_view media_type_of(BytesView scan) {
  const std::string_view bytes = as_text(scan);
  if (bytes.starts_with("%PDF-")) return "application/pdf";
  if (bytes.starts_with("\xFF\xD8\xFF")) return "image/jpeg";
  return bytes.starts_with("\x89PNG\r\n\x1A\n") ? "image/png" : "";
}

Result<SubmittedFiles> read_submitted_files(const Services& services, const std::string& person,
                                            const std::vector<std::string>& scans,
                                            std::string_view bill) {
  if (scans.empty() || scans.size() > kScansMax) {
    return api::bad_body("hand in 1 to 20 scans of one bill");
  }
  SubmittedFiles out{.bill = std::string(bill)};
  std::size_t bytes = 0;
  for (const std::string& text : scans) {
    TRY(Bytes scan, api::base64_bytes(text, "scans"));
    if (media_type_of(scan).empty()) {
      return api::bad_body("scan " + std::to_string(out.scans.size() + 1) +
                           " is no PDF, JPEG or PNG file");
    }
    bytes += scan.size();
    if (bytes > kScanBytesMax) {
      return api::bad_body("the scans have more than 16 MiB together; make them smaller");
    }
    out.scans.push_back(std::move(scan));
  }
  if (!bill.empty()) TRY(read_typed_bill(services, person, bill));
  return out;
}

Result<TypedBill> read_typed_bill(const Services& services, const std::string& person,
                                  std::string_view file) {
  TypedBill out;
  TRY(out.discharge, only_typed_bill(services, file));
  contracts::ClaimPayload& bill = out.discharge.payload;
  if (vault::normalize_person_id(bill.person.value) != person)
    TRY(settle_person(services, bill.person));
  if (vault::normalize_person_id(bill.person.value) != person) {
    return api::bad_body("the typed bill names another person than the one who hands it in");
  }
  if (!out.discharge.numbered_by_id.empty() ||
      !std::ranges::all_of(
          bill.invoices, [](const auto& one) { return is_public_invoice(one.code, one.number); })) {
    return api::bad_body(
        "each invoice needs its code of 8 to 12 digits and its number of 8 to 10 digits, or only "
        "the 20 digits of a fully digital invoice");
  }
  out.hospital = only_organization(file);
  if (out.hospital.empty()) {
    return api::bad_body(
        "the typed bill must be JSON, and name its hospital or pharmacy in one Organization");
  }
  const std::vector<BillFault> faults = find_faults(bill, {});
  if (!faults.empty()) return refuse(ApiCode::bill_has_faults, faults_message(faults));
  return out;
}

std::set<std::pair<std::string, std::string>> divisions_of(const contracts::Invoice& invoice) {
  const std::string code = normalized(invoice.code);
  std::string number = normalized(invoice.number);
  number.erase(0, number.find_first_not_of('0'));
  std::set<std::pair<std::string, std::string>> out;
  for (; code.size() + number.size() <= kInvoiceDigitsMax; number.insert(0, 1, '0')) {
    if (!is_public_invoice(code, number)) continue;
    const std::string digits = code + number;
    for (std::size_t at = 0; at < digits.size(); ++at) {
      if (is_public_invoice(digits.substr(0, at), digits.substr(at)))
        out.emplace(digits.substr(0, at), digits.substr(at));
    }
  }
  return out;
}

fhir::Discharge handed_in_discharge(TypedBill typed, const SubmittedFiles& files,
                                    const std::string& checked) {
  fhir::Discharge out = std::move(typed.discharge);
  contracts::ClaimPayload& bill = out.payload;
  if (!bill.context) bill.context.emplace();
  bill.context->is_handed_in = true;
  bill.department =
      clipped(typed.hospital + (bill.department.empty() ? "" : ", ") + bill.department,
              contracts::kNameBytesMax);
  out.identifiers.clear();  // the other hospital's numbers say nothing about the office's stays

  std::string& source = out.source_bundle;
  source.resize(source.rfind(']'));
  source +=
      fmt::format(R"(,{{"resource":{{"resourceType":"DocumentReference","status":"current",)"
                  R"("author":[{{"display":{}}}],"description":{},"content":[)",
                  fhir::json_quoted(typed.hospital), fhir::json_quoted("checked: " + checked));
  for (const Bytes& scan : files.scans) {
    source += fmt::format(R"({}{{"attachment":{{"contentType":"{}","data":"{}"}}}})",
                          source.ends_with('[') ? "" : ",", media_type_of(scan),
                          crypto::base64_encode(scan));
  }
  source += "]}}]}\n";
  return out;
}

}  // namespace baolian::node::invoices
