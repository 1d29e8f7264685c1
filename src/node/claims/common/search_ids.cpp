#include "node/claims/common/search_ids.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <sstream>

#include "claims/claim_rows.h"
#include "contracts/consent/consent.h"
#include "core/normalized_text.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/ids_api.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

constexpr std::size_t kIdDigitsMin = 8;
/// Institutions choose the ids of records and products, so any number of them can begin alike.
constexpr std::size_t kCandidatesMax = 20;

bool concerns_us(const Services& services, IdKind kind, const Hash& id) {
  using contracts::id_cast;
  const ledger::StateReader& state = services.state();
  switch (kind) {
    case IdKind::claim: {
      const auto claim = contracts::find_claim(state, id_cast<ClaimId>(id));
      return claim && may_see(services, *claim);
    }
    case IdKind::policy: {
      const auto policy = contracts::find_policy(state, id_cast<PolicyId>(id));
      if (policy && policy->insurer() == services.self) return true;
      const auto filed = claims_under_policy(services, id_cast<PolicyId>(id));
      return filed && !filed->empty();
    }
    case IdKind::consent: {  // a counter serves each person whose pseudonym it can derive
      const auto consent = contracts::find_consent(state, id_cast<ConsentId>(id));
      return consent && (consent->terms.grantee == services.self ||
                         services.pseudonyms.can_derive(consent->terms.subject.audience));
    }
    case IdKind::encounter: {
      const auto stay = contracts::find_encounter(state, id_cast<EncounterId>(id));
      return (stay && stay->reporter == services.self) ||
             std::ranges::any_of(claims::claims_of_stay(state, id_cast<EncounterId>(id)),
                                 [&](const auto& one) { return may_see(services, one.claim); });
    }
    case IdKind::record:  // any member may ask for any record; the chain decides
    case IdKind::product:
    case IdKind::catalog:
    case IdKind::institution:
      break;
  }
  return true;
}

std::set<std::string> comma_separated(const std::string& text) {
  std::istringstream in(text);
  std::set<std::string> out;
  for (std::string one; std::getline(in, one, ',');) out.insert(one);
  return out;
}

Result<v1::CompleteIds::Out> complete_ids(const ApiCall& call, const v1::CompleteIds::In& in) {
  const auto kinds = comma_separated(in.kinds);
  const auto beginnings = comma_separated(in.digits);
  if (kinds.empty() || beginnings.empty()) return api::bad_body("give 'kinds' and 'digits'");
  std::set<Hash> found;
  for (const std::string& name : kinds) {
    TRY(const IdKind kind, api::one_of<IdKind>(name, "kinds"));
    for (const std::string& beginning : beginnings) {
      const auto digits = id_digits(beginning);
      if (!digits) return api::bad_body("each of 'digits' must be 8 to 64 hexadecimal digits");
      for (const Hash& id : ids_beginning_with(call.services, kind, *digits)) found.insert(id);
    }
  }
  return v1::CompleteIds::Out{{found.begin(), found.end()}};
}

}  // namespace

std::optional<std::string> id_digits(std::string_view text) {
  if (text.size() < kIdDigitsMin || text.size() > 2 * Hash::kSize) return std::nullopt;
  std::string out;
  for (const char letter : text) {
    if (std::isxdigit(static_cast<unsigned char>(letter)) == 0) return std::nullopt;
    out += static_cast<char>(std::tolower(letter));
  }
  return out;
}

std::optional<DocumentCode> document_code(std::string_view typed) {
  const std::string text = normalized(typed);
  if (text.size() != 21 || text[12] != '-') return std::nullopt;
  const auto id = id_digits(text.substr(0, 12));
  const auto check = id_digits(text.substr(13));
  if (!id || !check) return std::nullopt;
  return DocumentCode{*id, *check};
}

std::vector<Hash> ids_beginning_with(const Services& services, IdKind kind,
                                     const std::string& digits) {
  std::set<Hash> found;
  const auto search = [&](IdKind table) {
    Bytes prefix = to_bytes(std::string(enum_name(table)) + "/");
    const std::size_t place = prefix.size();
    append(prefix, *from_hex(digits.substr(0, digits.size() / 2 * 2)));
    ledger::find_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
      const Hash id = Hash::from(BytesView(row.key).subspan(place, Hash::kSize));
      if (id.hex().starts_with(digits) && concerns_us(services, kind, id)) found.insert(id);
      return found.size() >= kCandidatesMax;
    });
  };
  search(kind);
  if (kind == IdKind::consent) search(IdKind::policy);  // the consent that came with it has its id
  return {found.begin(), found.end()};
}

Result<std::vector<ClaimId>> claims_under_policy(const Services& services, const PolicyId& policy) {
  std::vector<ClaimId> out;
  const std::pair first(policy, ClaimId{});
  TRY(services.store.find_key(kClaimsOfPolicies, first, [&](const auto& key) {
    if (key.first == policy) out.push_back(key.second);
    return key.first != policy;
  }));
  return out;
}

std::vector<ApiRoute> id_routes() { return {v1::route<v1::CompleteIds>(complete_ids)}; }

}  // namespace baolian::node
