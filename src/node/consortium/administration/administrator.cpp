// Findings about the node, its backups, proposals in words, and names of members.
#include <algorithm>

#include "contracts/membership/proposal_rows.h"
#include "core/clock.h"
#include "formats/input/table.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/administration/objections.h"
#include "node/consortium/administration/proposals_api.h"
#include "node/consortium/administration/routes.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using nlohmann::json;

constexpr std::uint32_t kMemberNameBytesMax = 128;

struct NodeFindings {
  std::vector<Finding> findings;

  FIELDS(NodeFindings){FIELD(findings, at_most(1000), "those of the doctor, and the backup")};
};

struct ListedBackups {
  std::vector<ListedBackup> backups;
  std::optional<TimeMs> next;
  bool lacks_key_parts = false;

  FIELDS(ListedBackups){
      FIELD(backups, at_most(api::kPageMax), "the newest first"),
      FIELD(next, "for `after`; null at the end"),
      FIELD(lacks_key_parts, "this node has keys or key parts that the newest backup lacks"),
  };
};

struct SuspensionCheck {
  std::optional<Objection> objection;

  FIELDS(SuspensionCheck){FIELD(objection, "null if nothing speaks against it")};
};

struct NamedMember {
  MemberId member;
  std::string name;

  FIELDS(NamedMember){FIELD(member, "its id"),
                      FIELD(name, at_most(kMemberNameBytesMax), "as stored")};
};

/// The rules read answers of the API, because the command line applies them too.
Result<json> own_answer(const std::vector<ApiRoute>& routes, std::string_view path,
                        const ApiCall& call) {
  const auto route = std::ranges::find(routes, path, &ApiRoute::path);
  ASSERT(route != routes.end());
  TRY(const std::string text, route->handler(call));
  return json::parse(text);
}

Result<NodeFindings> list_findings(const ApiCall& call) {
  TRY(const json status, own_answer(status_routes(), "/v1/status", call));
  NodeFindings out{examine_status(status)};
  out.findings.push_back(examine_backups(call.services.config.data_directory,
                                         call.services.config.keystore_file,
                                         call.services.store.rows(), wall_clock()));
  return out;
}

Result<ListedBackups> list_backups(const ApiCall& call) {
  TRY(const std::size_t limit, api::query_limit(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", UINT64_MAX));
  ListedBackups out;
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

Result<ProposalInWords> explain_changes(const std::vector<ApiRoute>& governance,
                                        const ApiCall& call,
                                        const contracts::GovernanceChanges& changes,
                                        const contracts::PseudonymChange& pseudonyms) {
  GovernanceView view;
  TRY(view.answer, own_answer(governance, "/v1/governance", call));
  std::vector<Words> sentences = words_of(changes, view);
  for (const Words& one : words_of(pseudonyms, view)) sentences.push_back(one);
  return ProposalInWords{std::move(sentences), strength_of(changes, view).text(),
                         side_effects(changes, view),
                         objection_to_vote(call.services.self, changes, view)};
}

Result<ProposalInWords> explain_proposal(const std::vector<ApiRoute>& governance,
                                         const ApiCall& call) {
  TRY(const ProposalId id, api::id_from<ProposalId>(call.path[2], "the proposal"));
  const auto proposal = contracts::find_proposal(call.services.state(), id);
  if (!proposal) return fail(Errc::not_found, "no such proposal");
  const InstitutionId& self = call.services.self;
  const auto votes = std::ranges::count(proposal->approvals, self) +
                     std::ranges::count(proposal->rejections, self);
  TRY(ProposalInWords out,
      explain_changes(governance, call, proposal->changes, proposal->pseudonyms));
  out.has_voted = votes > 0;
  return out;
}

Result<std::vector<InstitutionCard>> cards_in_request(const CheckNewProposal::In& in) {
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

Result<CheckNewProposal::Out> check_new_proposal(const std::vector<ApiRoute>& governance,
                                                 const ApiCall& call,
                                                 const CheckNewProposal::In& in) {
  TRY(const Bytes content, v1::bytes_of_hex(in.content, "content"));
  const auto proposal = decode<contracts::MembershipPropose>(content);
  if (!proposal) return api::bad_body("'content' is no encoded MembershipPropose");
  CheckNewProposal::Out out;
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

Result<MemberId> member_in_path(const ApiCall& call) {
  TRY(const MemberId id, api::id_from<MemberId>(call.path[2], "the member"));
  if (member_by_id(call.services.state(), call.services.self, id)) return id;
  return fail(Errc::not_found, "this institution has no such member");
}

Result<SuspensionCheck> check_suspension(const std::vector<ApiRoute>& governance,
                                         const ApiCall& call) {
  TRY(const MemberId id, member_in_path(call));
  TRY(const json members, own_answer(governance, "/v1/members", call));
  return SuspensionCheck{objection_to_suspension(members, id, call.services.clock(),
                                                 call.services.genesis.utc_offset_minutes)};
}

Result<NamedMember> name_member(const ApiCall& call) {
  TRY(const MemberId id, member_in_path(call));
  TRY(const std::string name, api::text(call.body, "name"));
  if (name.empty() || name.size() > kMemberNameBytesMax || input::printable(name) != name) {
    return api::bad_body("'name' must have 1 to 128 bytes and no invisible characters");
  }
  call.services.store.put(kMemberNames, id, name);
  return NamedMember{id, name};
}

}  // namespace

std::vector<ApiRoute> administrator_routes(const std::vector<ApiRoute>& governance) {
  constexpr Roles kAdministrators = {Role::system_admin, Role::security_admin, Role::audit_admin};
  return {
      {.method = "GET",
       .path = "/v1/findings",
       /// The findings of `baolian node doctor`, and about the backup. `advice` is empty if all is
       /// well.
       .summary = "The state of each part of this node, and what to do.",
       .roles = kAdministrators,
       .retry = Retry::runs_again,
       .names_its_height = true,
       .in_upgrade_mode = true,
       .answer = api::members_of<NodeFindings>(),
       .handler = api::answer(list_findings)},
      {.method = "GET",
       .path = "/v1/backups",
       /// The newest comes first. `key_parts` is a hash of the keystore and of the key parts.
       /// `lacks_key_parts`: the newest backup lacks some.
       .summary = "The backups that were made of this node.",
       .roles = kAdministrators,
       .retry = Retry::runs_again,
       .parameters = {{"limit", Field::count}, {"after", Field::number}},
       .in_upgrade_mode = true,
       .answer = api::members_of<ListedBackups>(),
       .handler = api::answer(list_backups)},
      {.method = "GET",
       .path = "/v1/governance/*",
       .summary = "A proposal in words, with warnings.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = api::members_of<ProposalInWords>(),
       .handler = api::answer(std::bind_front(explain_proposal, governance))},
      v1::route<CheckNewProposal>(std::bind_front(check_new_proposal, governance)),
      {.method = "GET",
       .path = "/v1/members/*/suspension",
       /// `objection` is null, or says why the member should stay and whether the administrator may
       /// overrule that.
       .summary = "What speaks against suspending a member.",
       .roles = {Role::security_admin},
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = api::members_of<SuspensionCheck>(),
       .handler = api::answer(std::bind_front(check_suspension, governance))},
      {.method = "POST",
       .path = "/v1/members/*/name",
       /// The name has at most 128 bytes. Only this node stores it.
       .summary = "Gives a member a name that only this node keeps.",
       .roles = {Role::security_admin},
       .retry = Retry::kept_answer,
       .members = {required({"name"})},
       .in_upgrade_mode = true,
       .answer = api::members_of<NamedMember>(),
       .handler = api::answer(name_member)},
  };
}

}  // namespace baolian::node
