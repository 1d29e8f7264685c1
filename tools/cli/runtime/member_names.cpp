#include "cli/runtime/member_names.h"

#include <cstdio>
#include <filesystem>

#include "cli/runtime/output.h"
#include "core/file.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kNamesBytesMax = 4 * 1024 * 1024;

std::string folder_of(const Profile& profile) {
  return std::filesystem::absolute(profile.path).parent_path().string();
}

std::string names_file(const Profile& profile) { return folder_of(profile) + "/member-names.json"; }

json read_object(const std::string& file) {
  const auto text = read_json_file(file, kNamesBytesMax);
  const json read = text ? json::parse(*text, nullptr, false) : json();
  return read.is_object() ? read : json::object();
}

}  // namespace

std::map<std::string, std::string> member_names(const Profile& profile) {
  std::map<std::string, std::string> out;
  const std::string folder = folder_of(profile);
  const auto profiles = files::names_in(folder, ".json");
  for (const std::string& name : profiles ? *profiles : std::vector<std::string>{}) {
    const json one = read_object(folder + "/" + name + ".json");
    const auto member = one.find("member");
    if (member != one.end() && member->is_string()) out[member->get<std::string>()] = name;
  }
  const json stored = read_object(names_file(profile));
  for (const auto& [member, name] : stored.items()) {
    if (name.is_string()) out[member] = name.get<std::string>();
  }
  return out;
}

std::string decided_by(const json& decision, const Profile& profile, const std::string& language) {
  const auto names = member_names(profile);
  std::string out;
  for (const json& one : decision.value("adjusters", json::array())) {
    const std::string id = one.is_string() ? one.get<std::string>() : "";
    const auto name = names.find(id);
    out += (out.empty() ? "" : ", ") + (name == names.end() ? short_id(one) : name->second);
  }
  if (language == "zh") return out.empty() ? "自动理赔" : "理赔人员：" + out;
  return out.empty() ? "automatically" : "by adjuster " + out;
}

void name_member(const Profile& profile, const MemberId& member, const std::string& name) {
  json names = read_object(names_file(profile));
  names[member.hex()] = name;
  const auto written = files::replace_file(names_file(profile), as_bytes(names.dump(1) + "\n"));
  if (written) return;
  std::fprintf(stderr, "baolian: 'member list' will not show the name: %s\n",
               written.error().context.c_str());
}

std::string name_of_request(const std::string& file) {
  const std::string name = std::filesystem::path(file).filename().string();
  return name.substr(0, name.find('.'));
}

}  // namespace baolian::cli
