/// Names of members for people. The chain has none, so they are in a file beside the profile of
/// whoever enrols members.
#pragma once

#include <map>
#include <string>

#include "cli/runtime/client.h"

namespace baolian::cli {

/// Names by member id in hex: those that were stored, and those of the profiles in the same folder.
std::map<std::string, std::string> member_names(const Profile& profile);

/// The adjusters who signed a decision, or that none did: names that this profile knows, else the
/// first digits of the member's id. `language`: zh or en.
std::string decided_by(const nlohmann::json& decision, const Profile& profile,
                       const std::string& language);

/// Stores a name. The command goes on if that fails, with a note on standard error.
void name_member(const Profile& profile, const MemberId& member, const std::string& name);

/// "doctor-2" of "files/doctor-2.request.json".
std::string name_of_request(const std::string& file);

}  // namespace baolian::cli
