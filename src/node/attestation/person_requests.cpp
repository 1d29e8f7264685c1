/// The attestor's check of requests that end or question something: the revocation of a consent,
/// the withdrawal of a claim, a review. And whose consent it is.
#include "crypto/hash.h"
#include "node/attestation/attestation_client.h"
#include "node/attestation/attestor.h"

namespace baolian::node {
namespace {

Error refused(AttestationState state) {
  return fail(Errc::not_authorized, std::string(attestation_sentence(state)));
}

/// A code may be shown again for the same request, whose answer may have been lost. A further
/// review of the claim is another request.
Hash use_of(const PersonRequest& request) {
  if (request.earlier == 0) return request.about;
  Bytes both = to_bytes(request.about.view());
  append_big_endian(both, request.earlier, sizeof request.earlier);
  return crypto::sha256(both);
}

}  // namespace

Result<std::string> person_of_consent(const Services& services,
                                      const contracts::ConsentState& consent) {
  const auto form = services.forms.find(consent.terms.evidence);
  if (form) return form->form.person;
  return fail(Errc::not_found, "the form of the consent is not here");
}

Result<void> Attestor::check_request(const InstitutionId& from, const PersonRequest& request,
                                     const ShownForms& forms) const {
  if (forms.forms.size() != 1) return refused(AttestationState::form_differs);
  const ShownForm& shown = forms.forms.front();
  if (commitment_of(shown.kept) != request.evidence ||
      shown.kept.form.consent != contracts::id_cast<ConsentId>(request.about)) {
    return refused(AttestationState::form_differs);
  }
  if (!shown.code.empty()) {
    TRY(const CodeText code, read_code(shown.code));
    const Hash use = use_of(request);
    const auto found =
        codes_->find({code, request.subject, request.affected, from, use}, services_.clock());
    if (found.state != AttestationState::confirmed) return refused(found.state);
    if (found.authorization.act != request.act) return refused(AttestationState::code_wrong);
    return codes_->use(code, use);
  }
  if (!has_paper_number(shown.kept.form)) return refused(AttestationState::no_evidence);
  if (is_served_at(request, from, services_.state())) return ok();
  return fail(Errc::not_authorized,
              request.reporter.is_zero()
                  ? "a form counts at the counters of the bureau and of hospitals, but not at the "
                    "institution that may read; elsewhere the person needs a one-time code of such "
                    "a counter"
                  : "a form counts at the counters of the bureau and of the hospital that reported "
                    "the claim; elsewhere the person needs a one-time code of such a counter");
}

}  // namespace baolian::node
