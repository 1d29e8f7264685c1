#include "node/runtime/base/outlet_member.h"

#include "core/text.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "crypto/signing.h"
#include "formats/fhir/fhir.h"
#include "ledger/evidence/evidence_facts.h"

namespace baolian::node {
namespace {

constexpr std::string_view kOutletMark = "outlet ";
constexpr std::size_t kSoftwareBytesMax = 64;

}  // namespace

Result<void> check_outlet_card(const OutletCard& card) {
  if (!fhir::is_provider_code(card.code)) {
    return fail(Errc::bad_argument,
                "an outlet's code is its national one: H or P and 11 digits, such as H33020000001");
  }
  if (card.name.find_first_not_of(' ') == std::string::npos || !is_utf8(card.name) ||
      !ledger::is_one_line(card.name)) {
    return fail(Errc::bad_argument, "an outlet's name must be one line of text");
  }
  return ok();
}

MemberId outlet_member_id(const PublicKey& key) {
  return MemberId::from(crypto::digest({as_bytes("outlet"), key.view()}).view());
}

ledger::Member outlet_member(const OutletCard& card, const MemberId& responsible) {
  constexpr TimeMs kNoEnd{253'402'300'799'000};  // 9999-12-31
  return {.id = outlet_member_id(card.key),
          .kind = ledger::MemberKind::system,
          .signing_key = crypto::make_signer(crypto::new_seed())->public_key(),
          .encryption_key = crypto::make_encryption_key_pair(crypto::new_seed()).public_key,
          .roles = {ledger::Role::gateway},
          .valid_from = {},
          .valid_to = kNoEnd,
          .software =
              clipped(std::string(kOutletMark) + card.code + " " + card.name, kSoftwareBytesMax),
          .responsible = responsible};
}

std::string_view outlet_title(std::string_view software) {
  if (!software.starts_with(kOutletMark)) return {};
  const std::string_view title = software.substr(kOutletMark.size());
  return fhir::is_provider_code(title.substr(0, title.find(' '))) ? title : std::string_view();
}

std::string_view outlet_code(std::string_view software) {
  const std::string_view title = outlet_title(software);
  return title.substr(0, title.find(' '));
}

bool is_gateway_of(const contracts::MemberState& member, const InstitutionId& institution) {
  return member.institution == institution && member.has(ledger::Role::gateway) &&
         outlet_code(member.member.software).empty();
}

}  // namespace baolian::node
