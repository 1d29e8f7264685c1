// A shared product: the lead insurer writes a file, a person of each sharer signs it with an own
// key, and the lead insurer sends it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "cli/insurance/figures_commands.h"
#include "contracts/operations.h"
#include "core/decimal.h"
#include "crypto/base64.h"
#include "ledger/transaction.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kSharedFileBytesMax = 12 * 1024 * 1024;
constexpr const char* kRegistrationTarget = "/v1/products/registration";

Result<json> read_shared_file(const Context& context, const std::string& path) {
  TRY(const std::string text, read_json_file(path, kSharedFileBytesMax));
  json out = json::parse(text, nullptr, false);
  const auto has = [&out](const char* name) { return out.contains(name); };
  const bool is_one =
      out.is_object() &&
      std::ranges::all_of(
          std::array{"institution", "product", "version", "content_base64", "cosignatures"}, has) &&
      out["cosignatures"].is_object();
  if (!is_one) {
    return fail(Errc::bad_json, path + " was not written by baolian product publish --output");
  }
  TRY(const Profile profile, context.profile());
  if (exact_text_at(out, "chain_id") != profile.chain_id.hex()) {
    return fail(Errc::bad_argument, path + " is for another chain");
  }
  return out;
}

json publication_of(const json& file) {
  return {{"content_base64", file["content_base64"]},
          {"product", file["product"]},
          {"version", file["version"]}};
}

struct ApproveOptions {
  std::string file;
  bool signs = false;
  std::optional<std::uint64_t> version;
};

/// With more than four co-insurers, the product is published before they approve it.
Result<json> approve_published(Context& context, const ApproveOptions& options) {
  const std::string version = options.version ? "?version=" + std::to_string(*options.version) : "";
  TRY(const json product, context.get("/v1/products/" + options.file + version));
  TRY(const Profile profile, context.profile());
  json out = {{"product", product["published"]["product"]},
              {"institution_name", product["published"]["publisher_name"]},
              {"terms", exact_text_at(product["terms"], "file")},
              {"signed", options.signs}};
  for (const json& one : product["published"]["versions"]) {
    if (one["version"] == product["version"]) out.update(one);
  }
  for (const json& one : out.value("sharers", json::array())) {
    if (exact_text_at(one, "institution") != profile.institution.hex()) continue;
    out["own_share"] = one["share"];
    out["signed"] = options.signs || one.value("approved", true);
    if (!options.signs) return out;
    // The lead insurer can publish other terms between the reading and the signature.
    if (!options.version && product["published"]["versions"].size() > 1) {
      return fail(Errc::bad_argument,
                  "this product has several versions; name the one that you have read with "
                  "--version-number");
    }
    const std::string target = "/v1/products/" + exact_text_at(out, "product") + "/approve";
    TRY(const json approved, context.post(target, {{"version", out["version"]}}));
    out.update(approved);
    for (json& sharer : out["sharers"])
      sharer["approved"] = sharer == one || sharer.value("approved", true);
    return out;
  }
  return fail(Errc::bad_argument, "this institution is no co-insurer of the product");
}

Result<json> approve_shared(Context& context, const ApproveOptions& options) {
  if (!options.file.ends_with(".json") && !std::filesystem::exists(options.file))
    return approve_published(context, options);
  TRY(json file, read_shared_file(context, options.file));
  json body = publication_of(file);
  body["institution"] = file["institution"];
  TRY(json shown, context.post(kRegistrationTarget, body));
  TRY(const Profile profile, context.profile());
  if (shown["own_share"].is_null()) {
    return fail(Errc::bad_argument, "the lead insurer does not sign: baolian product send");
  }
  shown["file"] = options.file;
  shown["signed"] = options.signs;
  if (!options.signs) return shown;
  if (!shown.value("may_sign", false)) {
    return fail(Errc::not_authorized, "a data officer or a compliance officer signs a product");
  }
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(const Bytes bytes, crypto::base64_decode(exact_text_at(shown, "registration_base64")));
  TRY(const auto registration, decode<contracts::ProductRegister>(bytes));
  file["cosignatures"][profile.institution.hex()] = to_hex(encode(
      ledger::cosign(contracts::make_operation(registration, RequestId{}),
                     ledger::Capacity::countersigner, registration.insurer, Nonce{},
                     now_ms() + number_at(shown, "signature_ms"), profile.chain_id, *signer)));
  TRY(write_text_file(options.file, file.dump(1) + "\n"));
  return shown;
}

void print_approved_shared(const json& answer) {
  const bool is_signed = answer.value("signed", false);
  if (!is_signed) print_printable(exact_text_at(answer, "terms"));
  fmt::print(
      "{}, version {}\nlead insurer  {}\nco-insurers   {}\nyou bear      {} of all payouts\n",
      text_at(answer["name"], "en"), number_at(answer, "version"),
      text_at(answer, "institution_name"), sharers_text(answer["sharers"]),
      share_text(number_at(answer, "own_share")));
  if (!is_signed) {
    return fmt::print("nothing is signed yet: repeat the command with {}--sign\n",
                      answer.contains("file")
                          ? ""
                          : fmt::format("--version-number {} ", number_at(answer, "version")));
  }
  if (!answer.contains("file")) return fmt::print("your institution has approved it\n");
  fmt::print("signed in {}; to be sent within {} days\n", text_at(answer, "file"),
             number_at(answer, "signature_ms") / 86'400'000);
}

Result<json> send_shared(Context& context, const std::vector<std::string>& paths) {
  json body;
  json signatures = json::object();
  for (const std::string& path : paths) {
    TRY(const json file, read_shared_file(context, path));
    if (body.is_null()) body = publication_of(file);
    if (body != publication_of(file)) {
      return fail(Errc::bad_argument, path + " is no copy of " + paths.front());
    }
    signatures.update(file["cosignatures"]);
  }
  body["cosignatures"] = json::array();
  for (const json& one : signatures) body["cosignatures"].push_back(one);
  return context.post("/v1/products", body);
}

}  // namespace

std::string share_text(std::uint64_t share) {
  return decimal_text(share, 4, Zeros::trimmed) + " %";
}

std::string sharers_text(const json& sharers) {
  std::string out;
  for (const json& one : sharers) {
    out += fmt::format("{}{} {}{}", out.empty() ? "" : ", ", text_at(one, "name"),
                       share_text(number_at(one, "share")),
                       one.value("approved", true) ? "" : " (approval missing)");
  }
  return out;
}

Result<json> prepare_shared(const Context& context, json body, const std::string& output) {
  TRY(const json shown, context.post(kRegistrationTarget, body));
  TRY(const Profile profile, context.profile());
  body.erase("foreign_lists");
  body.erase("change_cover_basis");
  body["chain_id"] = profile.chain_id.hex();
  body["institution"] = shown["institution"];
  body["product"] = shown["product"];
  body["version"] = shown["version"];
  body["cosignatures"] = json::object();
  TRY(write_text_file(output, body.dump(1) + "\n"));
  return json{{"file", output},
              {"product", shown["product"]},
              {"version", shown["version"]},
              {"sharers", shown["sharers"]}};
}

void print_published(const json& answer) {
  if (!answer.contains("file")) {
    print_filled(answer, "product {product} version {version:d}, certified at height {height:d}\n");
    if (answer.contains("awaits_approval"))
      fmt::print("nobody can be enrolled yet. Next: baolian product approve, by each co-insurer\n");
    return;
  }
  fmt::print("{} is not published yet. Next: baolian product approve, by {}\n",
             text_at(answer, "file"), sharers_text(answer["sharers"]));
}

void add_sharing_commands(CLI::App& product_group, Context& context) {
  auto* approve = product_group.add_subcommand("approve", "Read and sign a shared product");
  approve->footer(
      "Shows the terms and the share of your institution. A data officer or a compliance officer\n"
      "signs the file. A product with more than four co-insurers has no file: it is published\n"
      "first, and --sign publishes the approval.\n\n"
      "Examples:\n"
      "  baolian product approve shared.json\n  baolian product approve shared.json --sign\n"
      "  baolian product approve 示范市惠民保 --sign");
  auto* options =
      add_action<ApproveOptions>(*approve, context, approve_shared, print_approved_shared);
  approve->add_option("product", options->file, "name or id of a published product, or its file")
      ->required();
  approve->add_option("--version-number", options->version,
                      "of that product; default: the newest. --sign needs it if there are several");
  approve->add_flag("--sign", options->signs, "agree to the terms and the share");

  auto* send =
      product_group.add_subcommand("send", "Publish a product that its co-insurers signed");
  send->footer("Example:\n  baolian product send shared.json");
  auto* files = add_action<std::vector<std::string>>(*send, context, send_shared, print_published);
  send->add_option("files", *files, "the signed file, or the copy of each co-insurer")->required();
}

}  // namespace baolian::cli
