/// The notice to a person whose consent was revoked.
#include <spdlog/spdlog.h>

#include "contracts/consent/consent.h"
#include "node/attestation/attestation_client.h"
#include "node/claims/claim_agent.h"
#include "node/correspondence/service_counters.h"

namespace baolian::node {

/// The institution that took the consent down has the form with the person's number.
void ClaimAgent::on_consent_revoked(const contracts::ConsentRevoked& event) {
  const auto consent = contracts::find_consent(services_.state(), event.consent);
  if (!consent || consent->submitted_by != services_.self) return;
  const auto person = person_of_consent(services_, *consent);
  if (!person) {
    spdlog::warn("the person of a revoked consent is not informed: {}",
                 errc_name(person.error().code));
    return;
  }
  Notice notice;
  notice.kind = NoticeKind::revoked;
  notice.id = notice_id(notice.kind, contracts::id_cast<Hash>(event.consent), 1);
  notice.recipient = *person;
  notice.text = notice_text(notice.kind, institution_name(services_.state(), services_.self),
                            notice_places(service_counters(services_, services_.self, {})));
  post(notice);
}

}  // namespace baolian::node
