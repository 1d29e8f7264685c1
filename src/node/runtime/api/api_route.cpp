#include "node/runtime/api/api_route.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baolian::node {

std::vector<Role> Roles::list() const {
  std::vector<Role> out;
  for (std::size_t i = 1; i < enum_names(Role{}).size(); ++i) {
    const auto role = static_cast<Role>(i);
    if ((bits_ & bit(role)) != 0) out.push_back(role);
  }
  return out;
}

std::vector<std::string_view> Roles::names() const {
  std::vector<std::string_view> out;
  for (const Role role : list()) out.push_back(enum_name(role));
  return out;
}

bool Roles::allow(const contracts::MemberState& member) const {
  return std::ranges::any_of(list(), [&](Role role) { return member.has(role); });
}

Result<void> Roles::require(const contracts::MemberState& member) const {
  if (allow(member)) return ok();
  return fail(Errc::not_authorized,
              fmt::format("your roles on the chain do not allow this; it takes {}; use the profile "
                          "of a user who has one",
                          fmt::join(names(), " or ")));
}

Fields operator+(Fields left, const Fields& right) {
  left.insert(left.end(), right.begin(), right.end());
  return left;
}

bool ApiRoute::has_path(const std::vector<std::string>& asked) const {
  std::string_view rest = path;
  for (const std::string& segment : asked) {
    if (rest.empty()) return false;
    const std::string_view own = rest.substr(1, rest.find('/', 1) - 1);
    if (own != "*" && own != segment) return false;
    rest.remove_prefix(1 + own.size());
  }
  return rest.empty();
}

std::vector<ApiRoute> joined(std::initializer_list<std::vector<ApiRoute>> lists) {
  std::vector<ApiRoute> out;
  for (const auto& routes : lists) out.insert(out.end(), routes.begin(), routes.end());
  return out;
}

}  // namespace baolian::node
