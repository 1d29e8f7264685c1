#include "cli/runtime/institutions.h"

#include <filesystem>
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
    const auto profile = load_profile(path.string());
    if (profile && profile->chain_id == own.chain_id) out.insert(profile->institution);
  }
  return out;
}

}  // namespace

Result<InstitutionId> find_institution(const Context& context, const std::string& text) {
  if (const auto id = InstitutionId::from_hex_text(text)) return *id;
  TRY(const Profile own, context.profile());
  TRY(const nlohmann::json chain, context.get("/v1/governance"));
  std::set<InstitutionId> found;
  std::string names;
  for (const auto& row : chain.value("institutions", nlohmann::json::array())) {
    const std::string name = exact_text_at(row, "name");
    const auto id = InstitutionId::from_hex_text(exact_text_at(row, "institution"));
    if (id && name == text) found.insert(*id);
    names += (names.empty() ? "" : ", ") + name;
  }
  found.merge(with_short_name(own, text));  // one's name can be another one's short name
  if (found.empty()) {
    return fail(Errc::not_found,
                "no institution of this chain is called '" + text + "'; there are: " + names);
  }
  if (found.size() > 1) {
    return fail(Errc::bad_argument, "several institutions are called '" + text + "': give the id");
  }
  return *found.begin();
}

}  // namespace baolian::cli
