#include "node/claims/hospital/discharges/unsent_discharges.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr std::size_t kTimeDigits = 15;  // names sort by time
constexpr std::string_view kAnywayEnding = "-anyway";
constexpr std::string_view kSenderMark =
    "-from-";  // then 1 if it is selected, or 0, and the member

TimeMs time_of_name(const std::string& name) {
  TimeMs out;
  std::from_chars(name.data(), name.data() + std::min(name.size(), kTimeDigits), out.value);
  return out;
}

/// Release 0.3 wrote no sender.
BillSender sender_of_name(std::string_view name) {
  const std::size_t mark = name.find(kSenderMark);
  if (mark == std::string_view::npos) return {.was_queued = true};
  const std::string_view text = name.substr(mark + kSenderMark.size(), 1 + 2 * MemberId::kSize);
  const auto member = MemberId::from_hex_text(text.substr(std::min<std::size_t>(text.size(), 1)));
  return {member ? *member : MemberId{}, text.starts_with('1'), /*was_queued=*/true};
}

}  // namespace

Result<UnsentDischarges> UnsentDischarges::open(const std::string& directory,
                                                const NodeKeys& keys) {
  TRY(vault::SealedDirectory files,
      vault::SealedDirectory::open(directory, "unsent-discharges", keys.storage()));
  return UnsentDischarges(keys, std::move(files));
}

std::string UnsentDischarges::ending_of(std::string_view content,
                                        fhir::BaseCostItem base_cost_item) const {
  const Hash hash = crypto::sha256(as_bytes(content));
  return fmt::format(
      "-{}-{}", base_cost_item == fhir::BaseCostItem::add ? 1 : 0,
      keys_.salt_of("unsent-discharges", RequestId::from(hash.view().first(RequestId::kSize)))
          .hex());
}

Result<void> UnsentDischarges::keep(std::string_view content, fhir::BaseCostItem base_cost_item,
                                    TimeMs arrived, const BillSender& sender, bool anyway) const {
  std::string ending = fmt::format("{}{}{}{}", ending_of(content, base_cost_item), kSenderMark,
                                   sender.is_selected ? 1 : 0, sender.member.hex());
  if (anyway) ending += kAnywayEnding;
  TRY(const std::vector<std::string> names, files_.names());
  const std::string name = fmt::format("{:0{}}", arrived.value, kTimeDigits) + ending;
  TRY(files_.put(name, as_bytes(content)));
  for (const std::string& other : names) {
    if (other < name && other.ends_with(ending)) (void)files_.erase(other);
  }
  return ok();
}

Result<std::optional<TimeMs>> UnsentDischarges::arrival_of(
    std::string_view content, fhir::BaseCostItem base_cost_item) const {
  TRY(const std::vector<std::string> names, files_.names());
  const std::string ending = names.empty() ? "" : ending_of(content, base_cost_item);
  for (const std::string& name : names) {
    if (name.find(ending) != std::string::npos) return std::optional(time_of_name(name));
  }
  return std::optional<TimeMs>();
}

std::vector<UnsentDischarges::File> UnsentDischarges::files() const {
  std::vector<File> out;
  const auto names = files_.names();
  if (!names) return out;
  for (auto name = names->rbegin(); name != names->rend(); ++name) {
    File file{*name, time_of_name(*name), fhir::BaseCostItem::leave_out,
              name->ends_with(kAnywayEnding), sender_of_name(*name)};
    if (name->size() < kTimeDigits + 2) continue;
    if ((*name)[kTimeDigits + 1] == '1') file.base_cost_item = fhir::BaseCostItem::add;
    out.push_back(std::move(file));
  }
  return out;
}

}  // namespace baolian::node
