#include "node/persons/attestation/enrolled_persons.h"

#include <utility>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr Backoff kAfterFailedNotice{60'000, 60'000};
constexpr std::size_t kNamedMax = 1'000'000;

}  // namespace

Result<std::unique_ptr<EnrolledPersons>> EnrolledPersons::open(const std::string& data_directory,
                                                               const vault::StorageKeys& key,
                                                               NotificationOutbox& notices,
                                                               Reconciler& reconciler, Text text) {
  TRY(vault::SealedDirectory waiting,
      vault::SealedDirectory::open(data_directory + "/enrolled", "enrolled", key));
  return std::unique_ptr<EnrolledPersons>(
      new EnrolledPersons(std::move(waiting), notices, reconciler, std::move(text)));
}

EnrolledPersons::EnrolledPersons(vault::SealedDirectory waiting, NotificationOutbox& notices,
                                 Reconciler& reconciler, Text text)
    : waiting_(std::move(waiting)),
      notices_(notices),
      text_(std::move(text)),
      files_(
          reconciler, {.name = "enrolment_notices", .backoff = kAfterFailedNotice},
          [this](const auto&) { return scan(); }, std::bind_front(&EnrolledPersons::notify, this)) {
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
  const std::string name = crypto::digest(plain).hex();
  auto kept = waiting_.put(name, plain);
  crypto::wipe(plain);
  if (kept) files_.enqueue(name);
  return kept;
}

Result<KeyPage<std::string>> EnrolledPersons::scan() const {
  TRY(auto names, waiting_.names());
  return KeyPage<std::string>{std::move(names)};
}

Result<Next> EnrolledPersons::notify(const std::string& name) {
  const std::string file = "enrolled/" + name + ".sealed";
  const auto forms = waiting_.get_object<ShownForms>(name);
  if (!forms) {
    const Errc code = forms.error().code;
    if (code == Errc::not_found) return Next::done();
    return fail(code, file + " cannot be read (" + std::string(errc_name(code)) +
                          "): restore it, or inform its persons by hand");
  }
  GroupNotice notice;
  notice.kind = NoticeKind::enrolled;
  TRY(const Hash group, Hash::from_hex_text(name));
  notice.id = notice_id(notice.kind, group, 0);
  notice.text = text_();
  for (const ShownForm& form : forms->forms) notice.recipients.push_back(form.kept.form.person);
  notices_.post_to_each(notice);
  TRY(waiting_.erase(name));
  return Next::done();
}

}  // namespace baolian::node
