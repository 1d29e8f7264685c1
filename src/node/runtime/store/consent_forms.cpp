#include "node/runtime/store/consent_forms.h"

#include <algorithm>

#include "core/assert.h"
#include "crypto/commitment.h"
#include "node/runtime/store/tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

constexpr std::string_view kGuardianMark = "guardian=";

/// The form with this commitment; nullptr if there is none.
const KeptForm* form_of(const KeptForms& kept, const Commitment& commitment) {
  for (const KeptForm& form : kept.forms) {
    if (commitment_of(form) == commitment) return &form;
  }
  return nullptr;
}

}  // namespace

KeptForm new_form(const ConsentId& consent, std::string person, std::string reference) {
  return {{{}, consent, std::move(person), std::move(reference)}, crypto::new_salt()};
}

Commitment commitment_of(const KeptForm& form) {
  return crypto::commit(crypto::domain::kSalted, form.salt, encode(form.form));
}

KeptForms taken_form(const ConsentId& about, std::string person, std::string reference,
                     const PublicKey& member) {
  KeptForms out;
  out.taken_by = member;
  out.taker_salt = crypto::new_salt();
  out.forms.push_back(new_form(about, std::move(person), std::move(reference)));
  const Commitment taker = crypto::commit(crypto::domain::kSalted, out.taker_salt, member.view());
  out.forms.front().salt = Salt::from(taker.view());
  return out;
}

Bytes KeptForms::stored() const {
  if (taken_by.is_zero()) return encode(*this);
  if (taker_salt.is_zero()) return encode(KeptForms2{{}, *this, taken_by});
  return encode(KeptForms3{{}, *this, taken_by, taker_salt});
}

Result<KeptForms> KeptForms::from_stored(BytesView plain) {
  const std::uint8_t version = plain.empty() ? 0 : plain.front();
  if (version == Version<3>::kValue) {
    TRY(KeptForms3 read, decode<KeptForms3>(plain));
    read.kept.taken_by = read.taken_by;
    read.kept.taker_salt = read.taker_salt;
    return std::move(read.kept);
  }
  if (version != Version<2>::kValue) return decode<KeptForms>(plain);
  TRY(KeptForms2 read, decode<KeptForms2>(plain));
  read.kept.taken_by = read.taken_by;
  return std::move(read.kept);
}

std::string guardian_reference(std::string_view guardian, std::string_view reference) {
  return std::string(kGuardianMark).append(guardian).append(";").append(reference);
}

FormReference read_reference(const ConsentForm& form) {
  const std::string_view text = form.reference;
  const std::size_t end = text.find(';');
  if (!text.starts_with(kGuardianMark) || end == std::string_view::npos) {
    return {std::nullopt, form.reference};
  }
  return {std::string(text.substr(kGuardianMark.size(), end - kGuardianMark.size())),
          std::string(text.substr(end + 1))};
}

bool has_paper_number(const ConsentForm& form) {
  const std::string paper = vault::normalize_person_id(read_reference(form).paper);
  return std::any_of(paper.begin(), paper.end(), [](char c) { return c >= '0' && c <= '9'; });
}

ShownForms shown(const KeptForms& kept) {
  ShownForms out;
  for (const auto& form : kept.forms) out.forms.push_back({ConsentId{}, form, ""});
  return out;
}

void put_forms(Changes& changes, const KeptForms& forms) {
  ASSERT(!forms.forms.empty());
  const Commitment first = commitment_of(forms.forms.front());
  changes.put(kForms, first, forms);
  for (std::size_t i = 1; i < forms.forms.size(); ++i) {
    changes.put(kFormLines, commitment_of(forms.forms[i]), first);
  }
}

void ConsentForms::keep(const KeptForms& forms) const {
  Changes changes;
  put_forms(changes, forms);
  store_.commit(std::move(changes));
}

Result<KeptForm> ConsentForms::find(const Commitment& commitment) const {
  TRY(const KeptForms operation, find_operation(commitment));
  return *form_of(operation, commitment);
}

Result<KeptForms> ConsentForms::find_operation(const Commitment& commitment) const {
  TRY(const std::optional<Commitment> first, store_.get(kFormLines, commitment));
  TRY(std::optional<KeptForms> forms, store_.get(kForms, first.value_or(commitment)));
  if (forms && form_of(*forms, commitment) != nullptr) return *std::move(forms);
  return fail(Errc::not_found,
              "no form with that commitment is kept here. Ask the attestor's node");
}

}  // namespace baolian::node
