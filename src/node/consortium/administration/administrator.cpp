// Findings about the node, its backups, proposals in words, and names of members.
#include <algorithm>

#include "contracts/membership/proposal_rows.h"
#include "core/clock.h"
#include "formats/input/table.h"
#include "node/consortium/administration/administrator_api.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/administration/objections.h"
#include "node/consortium/administration/routes.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using nlohmann::json;

constexpr std::uint32_t kMemberNameBytesMax = 128;

/// The rules read answers of the API, because the command line applies them too.
Result<json> own_answer(const std::vector<ApiRoute>& routes, std::string_view path,
                        const ApiCall& call) {
  const auto route = std::ranges::find(routes, path, &ApiRoute::path);
  ASSERT(route != routes.end());
  TRY(const std::string text, route->handler(call));
  return json::parse(text);
}

Result<v1::ListFindings::Out> list_findings(const ApiCall& call, const v1::NoInputs&) {
  TRY(const json status, own_answer(status_routes(), "/v1/status", call));
  v1::ListFindings::Out out{examine_status(status)};
  out.findings.push_back(examine_backups(call.services.config.data_directory,
                                         call.services.config.keystore_file,
                                         call.services.store.rows(), wall_clock()));
  return out;
}

Result<v1::ListBackups::Out> list_backups(const ApiCall& call, const v1::ListBackups::In& in) {
  const std::size_t limit = std::min(in.limit.value_or(api::kPageMax), api::kPageMax);
  const std::uint64_t after = in.after.value_or(UINT64_MAX);
  v1::ListBackups::Out out;
  TRY(out.backups, read_backup_list(call.services.config.data_directory));
  out.lacks_key_parts =
      lacks_keys(out.backups, call.services.store.rows(), call.services.config.keystore_file);
  // After a wrong clock the times are not in the order of the list.
  const auto last = std::ranges::find(out.backups, TimeMs{after}, &ListedBackup::time_ms);
  if (last != out.backups.end()) {
    out.backups.erase(out.backups.begin(), last + 1);
  } else {
    std::erase_if(out.backups, [&](const ListedBackup& one) { return one.time_ms.value >= after; });
  }
  if (out.backups.size() > limit) {
    out.backups.resize(limit);
    out.next = out.backups.back().time_ms;
  }
  return out;
}

Result<v1::ProposalInWords> explain_changes(const std::vector<ApiRoute>& governance,
                                            const ApiCall& call,
                                            const contracts::GovernanceChanges& changes,
                                            const contracts::PseudonymChange& pseudonyms) {
  GovernanceView view;
  TRY(view.answer, own_answer(governance, "/v1/governance", call));
  std::vector<Words> sentences = words_of(changes, view);
  for (const Words& one : words_of(pseudonyms, view)) sentences.push_back(one);
  return v1::ProposalInWords{std::move(sentences), strength_of(changes, view).text(),
                             side_effects(changes, view),
                             objection_to_vote(call.services.self, changes, view)};
}

Result<v1::ProposalInWords> explain_proposal(const std::vector<ApiRoute>& governance,
                                             const ApiCall& call,
                                             const v1::ExplainProposal::In& in) {
  const auto proposal = contracts::find_proposal(call.services.state(), in.proposal);
  if (!proposal) return fail(Errc::not_found, "no such proposal");
  const InstitutionId& self = call.services.self;
  const auto votes = std::ranges::count(proposal->approvals, self) +
                     std::ranges::count(proposal->rejections, self);
  TRY(v1::ProposalInWords out,
      explain_changes(governance, call, proposal->changes, proposal->pseudonyms));
  out.has_voted = votes > 0;
  return out;
}

Result<std::vector<InstitutionCard>> cards_in_request(const v1::CheckNewProposal::In& in) {
  if (in.cards.size() > contracts::kInstitutionsAddedMax) {
    return api::bad_body("'cards' has more than 100 cards");
  }
  std::vector<InstitutionCard> out;
  const auto add = [&](const std::string& text, const std::string& place) -> Result<void> {
    auto card = read_card(text);
    if (!card) return api::bad_body(place + ": " + card.error().context);
    out.push_back(*std::move(card));
    return ok();
  };
  if (in.card) TRY(add(*in.card, "'card'"));
  for (const std::string& text : in.cards) TRY(add(text, "card " + std::to_string(out.size() + 1)));
  return out;
}

Result<v1::CheckNewProposal::Out> check_new_proposal(const std::vector<ApiRoute>& governance,
                                                     const ApiCall& call,
                                                     const v1::CheckNewProposal::In& in) {
  TRY(const Bytes content, v1::bytes_of_hex(in.content, "content"));
  const auto proposal = decode<contracts::MembershipPropose>(content);
  if (!proposal) return api::bad_body("'content' is no encoded MembershipPropose");
  v1::CheckNewProposal::Out out;
  TRY(const std::vector<InstitutionCard> cards, cards_in_request(in));
  if (!cards.empty()) {
    if (!std::ranges::equal(proposal->changes.added, cards, {}, {},
                            &InstitutionCard::institution)) {
      return api::bad_body("'content' does not add the institution of each card");
    }
    // If the cards cannot be admitted together, the objection says why.
    if (const auto fingerprint = cards_fingerprint(cards)) out.fingerprint = *fingerprint;
  }
  TRY(out.told, explain_changes(governance, call, proposal->changes, proposal->pseudonyms));
  return out;
}

Result<void> require_own_member(const ApiCall& call, const MemberId& id) {
  if (member_by_id(call.services.state(), call.services.self, id)) return ok();
  return fail(Errc::not_found, "this institution has no such member");
}

Result<v1::CheckSuspension::Out> check_suspension(const std::vector<ApiRoute>& governance,
                                                  const ApiCall& call,
                                                  const v1::CheckSuspension::In& in) {
  TRY(require_own_member(call, in.member));
  TRY(const json members, own_answer(governance, "/v1/members", call));
  return v1::CheckSuspension::Out{objection_to_suspension(
      members, in.member, call.services.clock(), call.services.genesis.utc_offset_minutes)};
}

Result<v1::NameMember::Out> name_member(const ApiCall& call, const v1::NameMember::In& in) {
  TRY(require_own_member(call, in.member));
  const std::string& name = in.name;
  if (name.empty() || name.size() > kMemberNameBytesMax || input::printable(name) != name) {
    return api::bad_body("'name' must have 1 to 128 bytes and no invisible characters");
  }
  call.services.store.put(kMemberNames, in.member, name);
  return v1::NameMember::Out{in.member, name};
}

}  // namespace

std::vector<ApiRoute> administrator_routes(const std::vector<ApiRoute>& governance) {
  return {
      v1::route<v1::ListFindings>(list_findings),
      v1::route<v1::ListBackups>(list_backups),
      v1::route<v1::ExplainProposal>(std::bind_front(explain_proposal, governance)),
      v1::route<v1::CheckNewProposal>(std::bind_front(check_new_proposal, governance)),
      v1::route<v1::CheckSuspension>(std::bind_front(check_suspension, governance)),
      v1::route<v1::NameMember>(name_member),
  };
}

}  // namespace baolian::node
