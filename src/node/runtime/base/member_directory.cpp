#include "node/runtime/base/member_directory.h"

#include <algorithm>

#include "contracts/membership/network.h"

namespace baolian::node {

MemberDirectory::MemberDirectory(const ledger::Chain& chain) : chain_(chain) { refresh(); }

ledger::Members MemberDirectory::members() const {
  const crypto::EpochRecord& epoch = chain_.epoch_at(chain_.height().next());
  const std::lock_guard lock(mutex_);
  return {ledger::InstitutionList(institutions_), epoch};
}

void MemberDirectory::refresh() {
  const auto newest = chain_.header(chain_.height());
  ASSERT(newest.has_value());
  auto read = std::make_shared<const std::vector<ledger::Institution>>(
      contracts::read_institutions(chain_.genesis(), chain_.state(), newest->timestamp));
  const std::lock_guard lock(mutex_);
  institutions_ = std::move(read);
  first_end_ = TimeMs{UINT64_MAX};
  for (const ledger::Institution& institution : *institutions_) {
    for (const ledger::Member& member : institution.members) {
      if (member.valid_to > newest->timestamp) first_end_ = std::min(first_end_, member.valid_to);
    }
  }
}

bool MemberDirectory::is_outdated() const {
  const TimeMs now = chain_.header(chain_.height())->timestamp;
  const std::lock_guard lock(mutex_);
  return now >= first_end_;
}

}  // namespace baolian::node
