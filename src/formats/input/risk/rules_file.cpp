#include "formats/input/risk/rules_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>

#include "core/file.h"
#include "core/text_file.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/risk/rules_json.h"

namespace baolian::input {
namespace {

Result<std::string> load_rule_text(const std::string& path) {
  TRY(const std::string bytes, read_text_file(path, kRuleFileBytesMax));
  return fhir::with_place(path, fhir::to_utf8(bytes));
}

}  // namespace

Result<risk::Rules> read_rules(const RuleFiles& files, std::uint8_t minor_digits) {
  std::set<std::string> named;
  const auto source = [&](const std::string& name) -> Result<std::string> {
    named.insert(name);
    const auto found = std::ranges::find(files.lists, name, &RuleList::name);
    if (found != files.lists.end()) return found->text;
    return fail(Errc::bad_argument, name + " is missing; send it together with the rules");
  };
  auto out = read_rules_json(files.rules, source, minor_digits);
  if (!out) return fail(Errc::bad_argument, out.error().context);
  for (const RuleList& list : files.lists) {
    if (named.erase(list.name) == 0) {
      return fail(Errc::bad_argument,
                  list.name + " is there twice, or no rule names it; leave it out");
    }
  }
  return out;
}

Result<RuleFiles> load_rule_files(const std::string& path, std::uint8_t minor_digits) {
  RuleFiles out;
  TRY(out.rules, load_rule_text(path));
  const auto source = [&](const std::string& name) -> Result<std::string> {
    TRY(std::string text, load_rule_text(std::filesystem::path(path).parent_path() / name));
    out.lists.push_back({name, text});
    return text;
  };
  const auto read = read_rules_json(out.rules, source, minor_digits);
  if (!read) return fhir::fail_at(Errc::bad_argument, path, read.error().context);
  return out;
}

Result<RuleFiles> public_rule_files(const RuleFiles& files) {
  TRY(const std::string text, fhir::to_utf8(files.rules));
  TRY(const fhir::JsonNode tree, fhir::parse_json(text));
  const auto as_written = [&](const fhir::JsonNode& object) {
    return std::string_view(text).substr(object.begin, object.end - object.begin);
  };
  const fhir::JsonNode* const name = tree.find("name");
  if (name == nullptr) return fail(Errc::bad_argument, "name is missing");
  std::vector<std::string_view> rules;
  std::set<std::string> named;
  for (const fhir::JsonNode& rule : tree.items_of("rules")) {
    const fhir::JsonNode* const is_public = rule.find("public");
    if (is_public == nullptr || is_public->text != "true") continue;
    rules.push_back(as_written(rule));
    if (const fhir::JsonNode* const list = rule.find("list")) named.insert(list->text);
  }
  RuleFiles out{.rules = fmt::format("{{\n  \"name\": {},\n  \"rules\": [\n    {}\n  ]\n}}\n",
                                     as_written(*name), fmt::join(rules, ",\n    "))};
  for (const RuleList& list : files.lists) {
    if (named.contains(list.name)) out.lists.push_back(list);
  }
  return out;
}

Result<std::vector<std::string>> write_rule_files(const RuleFiles& files,
                                                  const std::string& folder) {
  std::vector<RuleList> all = {{std::string(kRulesFileName), files.rules}};
  all.insert(all.end(), files.lists.begin(), files.lists.end());
  std::vector<std::string> paths;
  for (const RuleList& one : all) {
    const std::string& path =
        paths.emplace_back(folder / std::filesystem::path(one.name).filename());
    const auto present = baolian::files::read_file(path);
    if (!present && present.error().code != Errc::not_found) return present.error();
    if (present && as_text(*present) != one.text) {
      return fail(Errc::already_exists, path + " exists with another content; name another folder");
    }
  }
  TRY(baolian::files::make_directory(folder));
  for (std::size_t i = 0; i < all.size(); ++i) {
    TRY(baolian::files::replace_file(paths[i], as_bytes(all[i].text)));
  }
  return paths;
}

}  // namespace baolian::input
