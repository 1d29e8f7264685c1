#include "node/persons/attestation/enrolled_persons.h"

#include <spdlog/spdlog.h>

#include <utility>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kAfterFailureMs = 60'000;
constexpr std::size_t kNamedMax = 1'000'000;

}  // namespace

Result<std::unique_ptr<EnrolledPersons>> EnrolledPersons::open(const std::string& data_directory,
                                                               const vault::StorageKeys& key,
                                                               NotificationOutbox& notices) {
  TRY(vault::SealedDirectory waiting,
      vault::SealedDirectory::open(data_directory + "/enrolled", "enrolled", key));
  return std::unique_ptr<EnrolledPersons>(new EnrolledPersons(std::move(waiting), notices));
}

bool EnrolledPersons::is_new(const ConsentId& consent) {
  const std::lock_guard lock(named_mutex_);
  if (named_.size() >= kNamedMax) named_before_ = std::exchange(named_, {});
  return !named_before_.contains(consent) && named_.insert(consent).second;
}

Result<void> EnrolledPersons::keep(ShownForms forms) const {
  if (forms.forms.empty()) return ok();
  for (ShownForm& form : forms.forms) form.code.clear();
  Bytes plain = encode(forms);
  auto kept = waiting_.put(crypto::sha256(plain).hex(), plain);
  crypto::wipe(plain);
  return kept;
}

void EnrolledPersons::tell(TimeMs now, const std::function<std::string()>& text,
                           const std::function<bool()>& goes_on) {
  const std::unique_lock lock(telling_, std::try_to_lock);
  if (!lock || now < not_before_) return;
  const auto names = waiting_.names();
  if (!names || names->empty()) return;
  const std::string words = text();
  for (const std::string& name : *names) {
    if (!goes_on()) return;
    if (unreadable_.contains(name)) continue;
    if (const auto told = tell_file(name, words, now); !told) {
      spdlog::warn(
          "the persons of enrolled/{}.sealed were not informed: {}; tried again in a minute", name,
          errc_name(told.error().code));
      not_before_ = now + kAfterFailureMs;
      return;
    }
  }
}

Result<void> EnrolledPersons::tell_file(const std::string& name, const std::string& text,
                                        TimeMs now) {
  const auto forms = waiting_.get_object<ShownForms>(name);
  if (!forms) {
    unreadable_.insert(name);
    spdlog::error(
        "enrolled/{}.sealed cannot be read ({}): restore it, or inform its persons by hand", name,
        errc_name(forms.error().code));
    return ok();
  }
  GroupNotice notice;
  notice.kind = NoticeKind::enrolled;
  TRY(const Hash group, Hash::from_hex_text(name));
  notice.id = notice_id(notice.kind, group, 0);
  notice.text = text;
  for (const ShownForm& form : forms->forms) notice.recipients.push_back(form.kept.form.person);
  TRY(notices_.deliver_to_group(notice, now));
  return waiting_.erase(name);
}

}  // namespace baolian::node
