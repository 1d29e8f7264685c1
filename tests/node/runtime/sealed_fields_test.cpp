#include "ledger/field_limits.h"
#include "node/claims/accounts/account_messages.h"
#include "node/insurance/policies/premium_messages.h"
#include "node/insurance/products/pre_existing_query.h"
#include "node/persons/correspondence/letter_messages.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/founding/pseudonym_keys.h"
#include "support/catch.h"
#include "vault/envelope.h"
#include "vault/release_gate.h"

namespace baolian::node {
namespace {

/// Whether the field takes a box of the suite sm, which is the larger one, with this content.
template <typename Message>
bool takes_box_of(Bytes Message::*field, const auto& content) {
  Message message;
  constexpr std::size_t kBoxBytes = 185;
  (message.*field).resize(encode(content).size() + kBoxBytes);
  return ledger::check_field_limits(message).has_value();
}

}  // namespace

TEST_CASE("each sealed field of at most 4 KiB takes its largest content") {
  const std::string number(128, '1');
  CHECK(takes_box_of(&KeyPartReply::sealed, KeyPart{}));
  CHECK(takes_box_of(&PassedKey::box, Hash{}));
  CHECK(takes_box_of(&vault::Delivery::sealed_wrap, vault::WrapContent{}));
  CHECK(takes_box_of(&PreExistingReply::sealed, HistoryAnswer{}));

  NamedPatient patient;
  patient.person = number;
  patient.name.resize(fhir::kPatientNameBytesMax, 'n');
  CHECK(takes_box_of(&NameOfBill::sealed, patient));
  CHECK(takes_box_of(&PreExistingRequest::sealed, patient));  // it has only the number
  CHECK_FALSE(takes_box_of(&KeyPartReply::sealed, patient));

  AccountDetails details;
  details.reference.text.resize(BankReference::kBytesMax, 'r');
  details.sum = AccountOpening{};
  CHECK(takes_box_of(&AccountRequest::sealed, details));
  CHECK(takes_box_of(&AccountReply::sealed, AccountOpening{}));

  LetterQuestion question;
  question.receipt = LetterReceipt{{}, {}, number};
  CHECK(takes_box_of(&LetterRequest::sealed, question));

  PremiumOutcomes outcomes;
  outcomes.lines.resize(1000, PremiumOutcome::open);
  CHECK(takes_box_of(&PremiumReply::sealed, outcomes));
}

}  // namespace baolian::node
