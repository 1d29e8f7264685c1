#include "vault/release_gate.h"

namespace baolian::vault {
namespace {

/// The release content of a certified and applied operation that releases this grant.
Result<contracts::RecordsRelease> applied_release(const CertifiedOperation& certified,
                                                  const GrantId& grant, const TrustRoot& trust) {
  TRY(check_certified(certified, trust));
  auto operation = decode<ledger::Operation>(certified.leaf.operation);
  auto receipt = decode<ledger::Receipt>(certified.leaf.receipt);
  if (!operation || !receipt) return not_proved("the leaf holds no operation with a receipt");
  auto release = contracts::content_of<contracts::RecordsRelease>(*operation);
  if (!release) return not_proved("the certified operation is not a release");
  if (receipt->status != ledger::ReceiptStatus::applied) {
    return not_proved("the chain rejected the release");
  }
  if (release->grant != grant) return not_proved("the release is of another grant");
  return release;
}

}  // namespace

Result<ReleaseGate::Prepared> ReleaseGate::prepare(const GrantFacts& grant) {
  TRY(const RecordStore::SealedWrap fresh,
      store_.seal_wrap(grant.record, grant.commitment, grant.recipient));
  TRY(const Bytes stored, store_.put_outgoing(grant.grant, fresh.wrap));
  return Prepared{delivery_hash(stored), fresh.ciphertext_hash};
}

Result<Delivery> ReleaseGate::deliver(const CertifiedOperation& release, const GrantFacts& grant,
                                      const TrustRoot& trust) const {
  TRY(const contracts::RecordsRelease content, applied_release(release, grant.grant, trust));
  auto wrap = store_.outgoing(grant.grant);
  if (!wrap && wrap.error().code == Errc::not_found) {
    return fail(Errc::not_found, "there is no wrap for this grant: it was received or has expired");
  }
  if (!wrap) return std::move(wrap).error();
  TRY(Bytes ciphertext, store_.ciphertext(grant.record));
  if (content.wrap_hash != delivery_hash(*wrap)) {
    return not_proved("the release names another wrap");
  }
  if (content.ciphertext_hash != crypto::digest(ciphertext) ||
      content.commitment != grant.commitment) {
    return not_proved("the release names another record");
  }
  return Delivery{{}, release, *std::move(wrap), std::move(ciphertext)};
}

Result<SealedRecord> ReleaseGate::accept(Delivery delivery, const GrantFacts& grant,
                                         const TrustRoot& trust) const {
  TRY(const contracts::RecordsRelease content,
      applied_release(delivery.release, grant.grant, trust));
  if (content.wrap_hash != delivery_hash(delivery.sealed_wrap) ||
      content.ciphertext_hash != crypto::digest(delivery.ciphertext)) {
    return not_proved("the release names other bytes");
  }
  if (content.commitment != grant.commitment) return not_proved("the release names another record");
  TRY(crypto::Secret wrap, crypto::open_sealed(own_key_, delivery.sealed_wrap));
  TRY(check_record(grant.record, grant.commitment, delivery.ciphertext, wrap.view()));
  return SealedRecord{grant.record, std::move(delivery.ciphertext), std::move(wrap),
                      grant.commitment};
}

}  // namespace baolian::vault
