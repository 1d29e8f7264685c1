#include "cli/runtime/institutions.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "cli/runtime/output.h"

namespace baolian::cli {
namespace {

/// "insurer-a" for "insurer-a-adjuster" and "insurer-a-department-2".
std::string short_name_of(const std::string& stem) {
  const std::size_t department = stem.rfind("-department-");
  const std::size_t end = department == std::string::npos ? stem.rfind('-') : department;
  return end == std::string::npos ? stem : stem.substr(0, end);
}

std::set<InstitutionId> with_short_name(const Profile& own, const std::string& text) {
  std::set<InstitutionId> out;
  std::error_code error;
  const auto directory = std::filesystem::absolute(own.path, error).parent_path();
  for (std::filesystem::directory_iterator file(directory, error), end; !error && file != end;
       file.increment(error)) {
    const auto& path = file->path();
    if (path.extension() != ".json" || short_name_of(path.stem().string()) != text) continue;
    const auto profile = read_profile(path.string());
    if (profile && profile->chain_id == own.chain_id) out.insert(profile->institution);
  }
  return out;
}

/// What a typed name can mean.
struct NameMatches {
  std::map<std::string, std::string> found;  ///< by id: what tells it from the others
  std::set<std::string> names;               ///< all that exist

  Result<std::string> only_id(const char* kind, const std::string& text) const {
    if (found.size() == 1) return found.begin()->first;
    if (found.empty()) {
      return fail(Errc::not_found, fmt::format("no {} of this chain is called '{}'; there are: {}",
                                               kind, text, fmt::join(names, ", ")));
    }
    std::vector<std::string> candidates;
    candidates.reserve(found.size());
    for (const auto& [id, detail] : found) candidates.push_back(fmt::format("{} ({})", id, detail));
    return fail(Errc::bad_argument, fmt::format("several {}s are called '{}'; give the id: {}",
                                                kind, text, fmt::join(candidates, ", ")));
  }
};

}  // namespace

Result<InstitutionId> find_institution(const Context& context, const std::string& text) {
  if (const auto id = InstitutionId::from_hex_text(text)) return *id;
  TRY(const Profile own, context.profile());
  TRY(const nlohmann::json chain, context.get("/v1/governance"));
  NameMatches matches;
  // One's name can be another one's short name.
  for (const InstitutionId& id : with_short_name(own, text)) matches.found[id.hex()] = text;
  for (const auto& row : chain.value("institutions", nlohmann::json::array())) {
    const std::string name = exact_text_at(row, "name");
    const std::string id = exact_text_at(row, "institution");
    matches.names.insert(name);
    if (name != text && !matches.found.contains(id)) continue;
    matches.found[id] = name + ", " + exact_text_at(row, "standing");
  }
  TRY(const std::string id, matches.only_id("institution", text));
  return InstitutionId::from_hex_text(id);
}

Result<InstitutionId> find_insurer(const Context& context, const std::string& text) {
  TRY(const InstitutionId id, find_institution(context, text));
  TRY(const nlohmann::json chain, context.get("/v1/governance"));
  for (const auto& row : chain.value("institutions", nlohmann::json::array())) {
    if (row.at("institution") == id.hex() &&
        std::count(row.at("kinds").begin(), row.at("kinds").end(), "insurer") == 0)
      return fail(Errc::bad_argument, fmt::format("'{}' is no insurer", text));
  }
  return id;
}

Result<std::string> product_called(const Context& context, const std::string& name) {
  TRY(ApiClient client, context.connect());
  TRY(const nlohmann::json list, client.request_list("/v1/products", "products"));
  NameMatches matches;
  for (const auto& product : list.at("products")) {
    for (const auto& version : product.at("versions")) {
      for (const auto& in_language : version.at("name")) {  // null has no elements
        matches.names.insert(in_language.get<std::string>());
        if (in_language != name) continue;
        matches.found[exact_text_at(product, "product")] = exact_text_at(product, "publisher_name");
      }
    }
  }
  return matches.only_id("product", name);
}

}  // namespace baolian::cli
