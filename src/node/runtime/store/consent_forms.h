/// Forms of what persons agreed to or requested: what a person signed on paper or said at a
/// counter, stored by the institution that recorded it. The chain has only a salted commitment to
/// the form (`evidence` of consent.give, consent.revoke, claims.withdraw, claims.request_review and
/// each line of policies.enrol). Form and salt are stored here encrypted, so that the commitment
/// can be opened later in court.
///
/// The forms of an operation are stored together, before the operation is sent. The attestor also
/// stores them, before it cosigns.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The evidence commitment is commit("salted", salt, canonical ConsentForm).
struct ConsentForm {
  static constexpr std::uint32_t kReferenceBytesMax = 128;
  Version<1> version;
  ConsentId consent;
  std::string person;     ///< the person id as given to the API
  std::string reference;  ///< number of the paper, scan or recording; may be empty

  FIELDS(ConsentForm){
      FIELD(consent,
            "the consent given or revoked, or the claim; zeros in an enrolment, whose id is made "
            "of the commitment"),
      FIELD(person, at_most(128), "person id; empty if consent or claim exist already"),
      FIELD(reference, at_most(kReferenceBytesMax), "number of the paper, scan or recording"),
  };
};

struct KeptForm {
  ConsentForm form;
  Salt salt;

  FIELDS(KeptForm){FIELD(form, "the form"), FIELD(salt, "opens its commitment")};
};

/// Forms of one operation, in the order of its lines.
struct KeptForms {
  Version<1> version;
  std::vector<KeptForm> forms;
  PublicKey taken_by;  ///< the member who recorded them; not in version 1
  Salt taker_salt;     ///< only in version 3

  Bytes stored() const;
  /// Reads every version.
  static Result<KeptForms> from_stored(BytesView bytes);
  FIELDS(KeptForms){FIELD(forms, at_most(1000), "one a line of the operation")};
};

/// Version 2 of the file: version 1 and the member who recorded the forms.
struct KeptForms2 {
  Version<2> version;
  KeptForms kept;
  PublicKey taken_by;

  FIELDS(KeptForms2){FIELD(kept, "as in version 1"), FIELD(taken_by, "signing key of the member")};
};

/// Version 3: a single form whose salt is commit("salted", taker_salt, taken_by). The commitment on
/// the chain therefore also proves who took the form down.
struct KeptForms3 {
  Version<3> version;
  KeptForms kept;
  PublicKey taken_by;
  Salt taker_salt;

  FIELDS(KeptForms3){
      FIELD(kept, "as in version 1"),
      FIELD(taken_by, "signing key of the member"),
      FIELD(taker_salt, "opens the salt of the form"),
  };
};

/// Makes a form with a new salt.
KeptForm new_form(const ConsentId& consent, std::string person, std::string reference);
Commitment commitment_of(const KeptForm& form);
/// A form that names the member who took it down (KeptForms3). `about`: the consent or claim.
KeptForms taken_form(const ConsentId& about, std::string person, std::string reference,
                     const PublicKey& member);

/// The reference of a form that a guardian signed. It begins with the guardian's person id, in the
/// field that every version of a node reads.
std::string guardian_reference(std::string_view guardian, std::string_view reference);
struct FormReference {
  std::optional<std::string> guardian;
  std::string paper;  ///< number of the paper, scan or recording; may be empty
};
FormReference read_reference(const ConsentForm& form);
/// Whether the form names a paper by a number. Words such as "none" are no evidence.
bool has_paper_number(const ConsentForm& form);

struct Person;

/// A form as sent to an attestor, with the one-time code if the person has one.
struct ShownForm {
  ConsentId consent;  ///< on the chain; zeros: the consent in the operation itself
  KeptForm kept;
  std::string code;
  std::shared_ptr<const Person> person{};  ///< what another institution proved with it; not sent

  FIELDS(ShownForm){
      FIELD(consent, "consent on the chain, or zeros"),
      FIELD(kept, "the form with its salt"),
      FIELD(code, at_most(64), "one-time code; may be empty"),
  };
};

/// Sent sealed to the attestor. Nodes of release 0.1 send KeptForms instead.
struct ShownForms {
  Version<2> version;
  std::vector<ShownForm> forms;

  FIELDS(ShownForms){FIELD(forms, at_most(1000), "one a person")};
};
ShownForms shown(const KeptForms& kept);

class ConsentForms {
 public:
  /// `store` outlives this object.
  explicit ConsentForms(const LocalStore& store) : store_(store) {}

  /// Durable when it returns. Requires: at least one form.
  void keep(const KeptForms& forms) const;
  /// The form with this commitment. Returns: Errc::not_found; the errors of LocalStore::get().
  Result<KeptForm> find(const Commitment& commitment) const;
  /// All forms of the operation that has a form with this commitment. Returns: as find().
  Result<KeptForms> find_operation(const Commitment& commitment) const;

 private:
  const LocalStore& store_;
};

/// Adds the rows of an operation's forms.
void put_forms(Changes& changes, const KeptForms& forms);

}  // namespace baolian::node
