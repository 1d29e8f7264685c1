#include "cli/runtime/short_ids.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "node/claims/common/search_ids.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kWholeIdDigits = 64;
constexpr std::size_t kIdsAtOnce = 400;  // a signed request's target has at most 4,096 bytes
constexpr std::uint32_t kShorteningMs = 5000;

bool prints_whole_ids = false;

/// The kinds of ids that an option or member of this name has; empty: none. Chain ids, keys, hashes
/// and request ids are not among them, because people compare or repeat all their digits.
std::string id_kinds_of(const std::string& name, bool is_option) {
  using Kinds = std::map<std::string, std::string>;
  static const Kinds kBoth = {
      {"claim", "claim"},         {"claims", "claim"},        {"policy", "policy"},
      {"policies", "policy"},     {"consent", "consent"},     {"record", "record,claim"},
      {"product", "product"},     {"catalog", "catalog"},     {"grantee", "institution"},
      {"insurer", "institution"}, {"reporter", "institution"}};
  static const Kinds kOptions = {{"audience", "institution"},
                                 {"hospital", "institution"},
                                 {"institution", "institution"},
                                 {"after", "record,claim"},
                                 {"id", "record,claim,policy,institution"}};
  static const Kinds kMembers = {{"encounter", "encounter"},
                                 {"id", "encounter"},
                                 {"papers", "record,claim"},
                                 {"next", "record,claim"},
                                 {"about", "claim,consent"}};
  const Kinds& kinds = kBoth.contains(name) ? kBoth : is_option ? kOptions : kMembers;
  return kinds.contains(name) ? kinds.at(name) : "";
}

std::string ids_target(const std::string& kinds, const std::string& digits) {
  return fmt::format("/v1/ids?kinds={}&digits={}", kinds, digits);
}

/// Whether the text is the name of a product, and no id or file.
bool is_product_name(const CLI::Option& option, const std::string& text) {
  if (text.empty() || node::id_digits(text)) return false;
  std::error_code error;
  return !option.get_description().ends_with("its file") ||
         !(text.ends_with(".json") || std::filesystem::exists(text, error));
}

void complete_id_options(const CLI::App& app, CLI::App& command, const Context& context) {
  // These work on files, find all ids that begin so, or have a cursor that is no id.
  static const std::set<std::string> kLeftAlone = {
      "archive", "emergency", "genesis", "keys", "network", "verify", "search", "my", "feed"};
  if (kLeftAlone.contains(command.get_name())) return;
  for (CLI::Option* option : command.get_options()) {
    const std::string kinds = id_kinds_of(option->get_single_name(), /*is_option=*/true);
    if (kinds.empty() || option->get_expected_max() == 0) continue;
    // Auditors' questions complete ids too, and say why another institution's list is refused.
    const bool must_exist =
        !kinds.ends_with("institution") && !option->get_description().ends_with("its first digits");
    option->transform(
        [&app, &command, &context, option, kinds, must_exist](const std::string& text) {
          const bool will_run =
              app.remaining_size(/*recurse=*/true) == 0 && command.count("--help") == 0;
          if (!will_run) return text;
          auto id = kinds == "product" && is_product_name(*option, text)
                        ? product_called(context, text)
                        : whole_id(context, kinds, must_exist, text);
          if (!id) throw UnknownId{id.error()};
          return *id;
        });
  }
  for (CLI::App* below : command.get_subcommands({})) complete_id_options(app, *below, context);
}

/// Where an answer has ids: by their kinds, then by their first digits.
using IdPlaces = std::map<std::string, std::map<std::string, std::vector<std::string*>>>;

void find_id_places(json& value, const std::string& name, IdPlaces& out) {
  if (value.is_structured()) {
    for (auto one = value.begin(); one != value.end(); ++one) {
      find_id_places(*one, value.is_object() ? one.key() : name, out);
    }
  }
  auto* const text = value.get_ptr<std::string*>();
  if (text == nullptr || text->size() != kWholeIdDigits || !node::id_digits(*text)) return;
  const std::string kinds = id_kinds_of(name, /*is_option=*/false);
  if (!kinds.empty()) out[kinds][text->substr(0, kShortIdDigits)].push_back(text);
}

/// Keeps as many digits as tell the id from its neighbours. An id that the node does not find stays
/// whole, because no command would take its first digits.
void cut_id(std::string& id, const std::set<std::string>& known) {
  const auto place = known.find(id);
  if (place == known.end()) return;
  for (std::size_t size = kShortIdDigits; size < id.size(); size += 4) {
    const std::string digits = id.substr(0, size);
    const bool has_later = std::next(place) != known.end() && std::next(place)->starts_with(digits);
    if (!has_later && known.lower_bound(digits) == place) return id.resize(size);
  }
}

Result<void> cut_ids(const Context& context, const IdPlaces& places) {
  TRY(const Profile profile, context.profile());
  TRY(ApiClient client, ApiClient::connect(profile, std::min(context.timeout_ms, kShorteningMs)));
  for (const auto& [kinds, by_digits] : places) {
    for (auto first = by_digits.begin(), end = first; first != by_digits.end();) {
      std::string digits;
      for (std::size_t i = 0; i < kIdsAtOnce && end != by_digits.end(); ++i, ++end) {
        digits += (i == 0 ? "" : ",") + end->first;
      }
      TRY(const json answer, client.request_json("GET", ids_target(kinds, digits)));
      const auto known = answer.at("ids").get<std::set<std::string>>();
      for (; first != end; ++first) {
        for (std::string* id : first->second) cut_id(*id, known);
      }
    }
  }
  return ok();
}

}  // namespace

Result<std::string> whole_id(const Context& context, const std::string& kinds, bool must_exist,
                             const std::string& text) {
  const auto digits = node::id_digits(text);
  if (!digits || digits->size() == kWholeIdDigits) return text;
  const auto answer = context.get(ids_target(kinds, *digits));
  if (!answer) return answer.error();
  const json& ids = answer->at("ids");
  const std::string kind = kinds.substr(0, kinds.find(','));
  if (ids.size() > 1) {
    return fail(Errc::bad_argument,
                fmt::format("more than one {} begins with {}; give more digits: {}", kind, text,
                            listed(ids)));
  }
  if (!ids.empty() && ids[0].get<std::string>().starts_with(*digits)) {
    return ids[0].get<std::string>();
  }
  if (!must_exist) return text;
  return fail(Errc::not_found,
              fmt::format("no {} that this institution may see begins with {}; check the digits, "
                          "or give all 64",
                          kind, text));
}

void accept_short_ids(CLI::App& app, const Context& context) {
  app.add_flag("--whole-ids", prints_whole_ids, "do not shorten ids that commands take")
      ->envname("BAOLIAN_WHOLE_IDS");
  complete_id_options(app, app, context);
}

json with_short_ids(const Context& context, json answer) {
  const bool has_asked_node = newest_block_time() != TimeMs{};
  if (prints_whole_ids || !has_asked_node) return answer;
  IdPlaces places;
  find_id_places(answer, "", places);
  // The command is done, and whole ids are right too.
  if (!places.empty()) (void)cut_ids(context, places);
  return answer;
}

std::string short_id(const json& value) {
  const auto digits = value.is_string() ? node::id_digits(value.get<std::string>()) : std::nullopt;
  if (!digits) return "-";
  if (prints_whole_ids) return digits->substr(0, 12);  // for scripts that expect these columns
  const bool is_cut = digits->size() < kWholeIdDigits;
  return is_cut ? *digits : digits->substr(0, kShortIdDigits);
}

}  // namespace baolian::cli
