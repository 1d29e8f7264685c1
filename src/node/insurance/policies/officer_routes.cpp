/// Changes of policies that an officer of the bureau signs: the officer's node shows what stands
/// behind the commitments, and the insurer's node sends the signed operation.
#include <fmt/format.h>

#include <algorithm>

#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "crypto/sealed_box.h"
#include "node/claims/common/deaths.h"
#include "node/insurance/policies/class_change.h"
#include "node/insurance/policies/death_records.h"
#include "node/insurance/policies/life_requests.h"
#include "node/insurance/policies/life_routes.h"
#include "node/insurance/policies/policies_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {
namespace {

/// The file must travel to the bureau and back.
constexpr std::uint64_t kChangeSignatureMs = 7ULL * 86'400'000;

Result<ledger::Operation> read_change(const std::string& kind,
                                      const std::optional<std::string>& base64,
                                      const RequestId& id) {
  TRY(const Bytes content, v1::bytes_of_base64(base64, "content_base64"));
  if (kind == "end") {
    TRY(const auto end, decode<contracts::PoliciesEnd>(content));
    return contracts::make_operation(end, id);
  }
  if (kind != "balances") return api::bad_body("'kind' must be end or balances");
  TRY(const auto balances, decode<contracts::PoliciesSetBalances>(content));
  return contracts::make_operation(balances, id);
}

Result<OfficerPapers> open_papers(const ApiCall& call, const std::optional<std::string>& base64,
                                  const char* name) {
  TRY(const Bytes sealed, v1::bytes_of_base64(base64, name));
  const auto plain = crypto::open_sealed(call.services.keys.vault_encryption(), sealed);
  if (!plain) return api::bad_body("this file is damaged, or sealed to another institution");
  return decode<OfficerPapers>(plain->view());
}

Error papers_differ() {
  return api::bad_body("the file shows something else than the operation says; prepare it again");
}

/// An operation has another order than the insurer's list, so this names the policy too.
Error line_refused(std::size_t index, const PolicyId& policy, const char* why) {
  return api::bad_body(fmt::format(
      "line {}, policy {}: {}. The insurer prepares the file again; if this line fails again, "
      "without it",
      index + 1, policy.hex(), why));
}

const char* why_no_person(const std::optional<contracts::PolicyState>& policy,
                          const InstitutionId& insurer) {
  if (!policy) return "this node knows no such policy; it may be behind the insurer's node";
  if (policy->insurer() != insurer) return "it is another insurer's policy";
  return "the file does not prove whose policy it is";
}

Result<void> check_balances(const contracts::PoliciesSetBalances& content,
                            const OfficerPapers& papers) {
  if (papers.balances.size() != content.lines.size()) return papers_differ();
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const auto line = commit_balance(content.lines[i].policy, papers.balances[i]);
    const auto is_same = [](const auto& one, const auto& other) {
      return one.id == other.id && one.after == other.after;
    };
    if (!line || line->total != content.lines[i].total ||
        !std::ranges::equal(line->accumulators, content.lines[i].accumulators, is_same)) {
      return line_refused(i, content.lines[i].policy,
                          "the file shows other amounts than the operation has");
    }
  }
  return ok();
}

std::string opening_sum_name(std::uint16_t id) {
  const auto number = static_cast<std::uint16_t>(id & 0xFFU);
  if (id == contracts::group_accumulator(number)) return fmt::format("expense of group {}", number);
  if (id == contracts::pre_existing_accumulator(number)) {
    return fmt::format("pre-existing expense of group {}", number);
  }
  if (id == contracts::liability_accumulator(number)) {
    return fmt::format("paid by coverage {}", number);
  }
  return fmt::format("sum {}", id);
}

Result<void> add_ends(const contracts::PoliciesEnd& content, const OfficerPapers& papers,
                      std::vector<v1::ChangeLine>& lines) {
  if (papers.ends.size() != content.lines.size()) return papers_differ();
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    if (commitment_of(papers.ends[i]) != content.lines[i].evidence) {
      return line_refused(i, content.lines[i].policy,
                          "the file shows another reason or form than the operation has");
    }
    const std::string& reference = papers.ends[i].form.reference;
    const std::size_t space = std::min(reference.find(' '), reference.size());
    lines[i].reason = reference.substr(0, space);
    std::string form = reference.substr(std::min(space + 1, reference.size()));
    if (const auto day = content.died_on) {
      if (lines[i].reason != (*day > 0 ? "death" : "alive")) return papers_differ();
      lines[i].died_on = death_day_text(*day);
      // Released commands show no further field.
      if (*day > 0 && *day != content.lines[i].last_day)
        form = "(" + contracts::civil_date_text(*day) + ") " + form;
    }
    lines[i].form = std::move(form);
    lines[i].last_day = contracts::civil_date_text(content.lines[i].last_day);
  }
  return ok();
}

void add_balances(const OfficerPapers& papers, std::vector<v1::ChangeLine>& lines) {
  for (std::size_t i = 0; i < papers.balances.size(); ++i) {
    lines[i].paid_fen = papers.balances[i].total.amount;
    auto& sums = lines[i].sums.emplace();
    for (const AccumulatorOpening& sum : papers.balances[i].sums) {
      sums.push_back({sum.id, opening_sum_name(sum.id), sum.amount});
    }
  }
}

Result<v1::CheckChange::Out> check_change(const ApiCall& call, const v1::CheckChange::In& in) {
  const Services& services = call.services;
  const InstitutionId& insurer = in.institution;
  TRY(const ledger::Operation operation, read_change(in.kind, in.content_base64, RequestId{}));
  TRY(const OfficerPapers papers, open_papers(call, in.forms_base64, "forms_base64"));
  const auto persons = persons_of_policies(services, insurer, papers.shown);
  std::vector<v1::ChangeLine> lines;
  for (const PolicyId& id : changed_policies(operation)) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!persons.contains(id))
      return line_refused(lines.size(), id, why_no_person(policy, insurer));
    lines.push_back({.policy = id,
                     .cover = {persons.at(id), contracts::civil_date_text(policy->from_day),
                               contracts::civil_date_text(policy->to_day)}});
  }
  const auto end = contracts::content_of<contracts::PoliciesEnd>(operation);
  if (end) {
    TRY(add_ends(*end, papers, lines));
    Changes seen;
    for (std::size_t i = 0; end->died_on && i < lines.size(); ++i) {
      TRY(const std::string warning, note_for_officer(services, persons.at(lines[i].policy),
                                                      end->lines[i], *end->died_on, seen));
      lines[i].form = lines[i].form.value_or("") + warning;
    }
    if (seen.size() > 0) services.store.commit(std::move(seen));
  } else {
    TRY(check_balances(*contracts::content_of<contracts::PoliciesSetBalances>(operation), papers));
    add_balances(papers, lines);
  }
  const std::string name = institution_name(services.state(), insurer);
  TRY(api::log_action(services, call.member, "policy approve", name,
                      fmt::format("{} of {} policies", end ? "end" : "balances", lines.size())));
  std::set<std::string> shown;
  for (const v1::ChangeLine& line : lines) shown.insert(persons.at(line.policy));
  TRY(api::log_looks(services, call.member, "policy approve", shown));
  return v1::CheckChange::Out{name, services.genesis.currency, kChangeSignatureMs,
                              std::move(lines)};
}

/// Also for an operation that the chain has: a restored node gets the openings back from the file.
/// Returns how many of the policies have these totals on the chain.
Result<std::size_t> keep_balances(const ApiCall& call, const v1::SendChange::In& in,
                                  const contracts::PoliciesSetBalances& content) {
  TRY(const OfficerPapers papers, open_papers(call, in.own_base64, "own_base64"));
  TRY(check_balances(content, papers));
  Changes changes;
  std::size_t out = 0;
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const contracts::BalanceLine& line = content.lines[i];
    const OpenedBalance& opened = papers.balances[i];
    changes.put(kSums, {line.total, Hash()}, opened.total);
    changes.put(kOpeningTotals, {line.policy, line.total}, opened.total);
    for (std::size_t sum = 0; sum < opened.sums.size(); ++sum) {
      changes.put(kAccumulators, {line.accumulators[sum].after, Hash()}, opened.sums[sum]);
    }
    if (claims::total_of(call.services.state(), line.policy) == line.total) ++out;
  }
  call.services.store.commit(std::move(changes));
  return out;
}

Result<v1::Changed> send_change(const ApiCall& call, const v1::SendChange::In& in) {
  TRY(require_policy_life(call.services));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(ledger::Operation operation, read_change(in.kind, in.content_base64, id));
  const auto balances = contracts::content_of<contracts::PoliciesSetBalances>(operation);
  PolicyChoice choice;
  if (balances) {
    TRY(choice.unchanged, keep_balances(call, in, *balances));
  }
  const auto end = contracts::content_of<contracts::PoliciesEnd>(operation);
  if (end && !end->lines.empty() && !call.services.forms.find(end->lines.front().evidence)) {
    return fail(Errc::not_found,
                "this node lacks the reasons of these ends, as after a restore; run 'baolian "
                "policy end' again");
  }
  TRY(const auto before, changed_before(call, id));
  std::optional<v1::EnrolmentInput> successor;
  if (end) {
    TRY(successor, enrolment_after(call, *end));
  }
  if (end && !before) TRY(check_deaths_are_current(call.services, *end));
  if (before && successor) TRY(enrol_in_new_class(call, *successor));
  if (before) return *before;
  if (balances && choice.unchanged == balances->lines.size()) return unwritten_change(choice);
  if (balances) {
    for (const auto& line : balances->lines) TRY(check_year_is_unused(call.services, line.policy));
  }
  TRY(const Bytes signature, v1::bytes_of_hex(in.cosignature, "cosignature"));
  TRY(operation.cosignatures.emplace_back(), decode<ledger::Cosignature>(signature));
  TRY(v1::Changed out, write_change(call, "policy send", operation, PolicyChoice()));
  if (successor) TRY(enrol_in_new_class(call, *successor));
  return out;
}

}  // namespace

std::vector<ApiRoute> policy_officer_routes() {
  return {
      v1::route<v1::CheckChange>(check_change),
      v1::route<v1::SendChange>(send_change),
  };
}

}  // namespace baolian::node
