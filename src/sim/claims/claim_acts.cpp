#include "sim/claims/claim_acts.h"

namespace baolian::sim {
namespace {

constexpr std::uint64_t kYearMs = 365ULL * 86'400'000;
constexpr std::uint64_t kSignatureHoldsMs = 5 * 60'000;

void enrol(ClaimScene& scene, ClaimWire& wire, std::size_t index, Prng& prng) {
  const Insurance& own = scene.world.insurers[index];
  using contracts::RecordClass;
  contracts::PoliciesEnrol content;
  content.product = own.product_id;
  content.purposes = {contracts::Purpose::hpaymt};
  content.classes = {RecordClass::administrative, RecordClass::bill, RecordClass::clinical_summary,
                     RecordClass::document};
  content.level_ceiling = contracts::Level::three;
  content.automatic = contracts::AutomaticReading::allowed;
  content.text_version = 1;
  const auto add = [&](const InsuredPerson::Cover& cover) {
    contracts::EnrolLine& line = content.lines.emplace_back();
    line.subject = cover.subject;
    line.evidence = cover.evidence;
    line.from_day = scene.world.today;
    line.to_day = scene.world.today + 334;
    line.consent_to = scene.events.wall() + kYearMs;
  };
  for (const InsuredPerson& person : scene.script.persons) {
    if (const auto& cover = person.covers[index]) add(*cover);
  }
  if (content.lines.empty()) {  // no person enrolled: add one who never has a bill
    add({{own.seat.institution, draw_id<Pseudonym>(prng)}, draw_id<Commitment>(prng)});
  }
  wire.submit(content, [&scene](const Certified& entry) {
    if (!entry.applied()) scene.checker.violation("an enrolment was refused");
  });
}

}  // namespace

void insure_persons(ClaimScene& scene, ClaimWire& wire, std::size_t index, Prng& prng) {
  const Insurance& own = scene.world.insurers[index];
  contracts::ProductRegister content;
  content.product = own.product_id;
  content.insurer = own.seat.institution;
  content.content = contracts::product_content_hash(own.product);
  content.cover_basis = own.product.cover_basis;
  content.authorization = own.product.authorization;
  content.payer_rank = own.product.payer_rank;
  content.premium_sources = own.product.premium_sources;
  content.from_day = own.product.from_day;
  content.to_day = own.product.to_day;
  wire.submit(content, [&scene, &wire, index, &prng](const Certified& entry) {
    if (!entry.applied()) return scene.checker.violation("a product was refused");
    enrol(scene, wire, index, prng);
  });
}

contracts::RecordsRequest bill_request(const Seat& seat, const ClaimId& claim,
                                       const contracts::RecordRef& bill) {
  contracts::RecordsRequest content;
  content.record = bill;
  content.purpose = contracts::Purpose::hpaymt;
  content.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(claim)};
  content.mode = contracts::ReadMode::automatic;
  content.trigger = contracts::Trigger::claim_filed;
  content.recipient = seat.vault;
  content.originator = {seat.institution, seat.agent_member, contracts::SignedBy::member};
  return content;
}

contracts::RecordsRelease bill_release(const Seat& seat, const GrantId& grant, const Bill& bill) {
  contracts::RecordsRelease content;
  content.grant = grant;
  content.commitment = bill.report.payload.commitment;
  content.wrap_hash = contracts::id_cast<Hash>(grant);
  content.ciphertext_hash = content.wrap_hash;
  content.vault = seat.vault;
  return content;
}

contracts::RecordsReceive bill_receipt(const Seat& seat, const GrantId& grant, const Bill& bill) {
  contracts::RecordsReceive content;
  content.grant = grant;
  content.commitment = bill.report.payload.commitment;
  content.vault = seat.vault;
  return content;
}

ledger::Cosignature countersign(ClaimScene& scene, const Seat& seat,
                                const ledger::Operation& operation, const InstitutionId& sender) {
  const auto out = ledger::cosign(operation, ledger::Capacity::countersigner, sender, Nonce{},
                                  scene.events.wall() + kSignatureHoldsMs,
                                  scene.world.world.chain_id, *seat.agent);
  scene.trace("countersign", out.signature.view());
  return out;
}

}  // namespace baolian::sim
