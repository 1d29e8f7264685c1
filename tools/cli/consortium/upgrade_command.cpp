/// `gov upgrade`: the votes that lead from an old protocol version to version 4. The chain alone
/// says which step is open, so a run can be repeated or interrupted.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/consortium/governance_words.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/json_form.h"
#include "cli/runtime/output.h"
#include "cli/runtime/signed_operation.h"
#include "cli/runtime/terminal.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/pseudonym_state.h"
#include "formats/input/table.h"
#include "ledger/members.h"
#include "node/consortium/administration/objections.h"

namespace baolian::cli {
namespace {

using contracts::VersionSwitch;
using nlohmann::json;

constexpr std::size_t kSwitchFileBytesMax = 64 * 1024;
constexpr std::uint64_t kSwitchLifeMs = 14ULL * 24 * 3'600'000;
constexpr const char* kSwitchFile = "version2.json";

struct UpgradeOptions {
  std::string file;
  std::vector<std::string> evaluators;
  bool is_confirmed = false;
};

struct UpgradeStep {
  std::string name;
  contracts::GovernanceChanges changes = {};

  bool names_evaluators() const { return name == "evaluators"; }
};

bool is_among(const json& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// The chain wants three active institutions, of which at most one is an insurer.
bool can_have_evaluators(const GovernanceView& view) {
  std::size_t others = 0;
  bool has_insurer = false;
  for (const json& row : view.answer.at("institutions")) {
    if (exact_text_at(row, "standing") != "active") continue;
    const bool is_insurer = is_among(row.at("kinds"), "insurer");
    has_insurer = has_insurer || is_insurer;
    if (!is_insurer) ++others;
  }
  return others + (has_insurer ? 1U : 0U) >= contracts::kEvaluators;
}

Result<UpgradeStep> open_step(const GovernanceView& view) {
  using ledger::InstitutionKind;
  const std::uint16_t version = view.epoch().protocol_version;
  if (version >= crypto::kProtocolVersionReleased) return UpgradeStep{"none"};
  if (version == 3) {
    if (view.evaluators().empty() && can_have_evaluators(view)) return UpgradeStep{"evaluators"};
    if (!view.answer.contains("attestor_kinds")) {
      return fail(Errc::unsupported, "your node runs an older release; upgrade it first");
    }
    UpgradeStep step{"attestors"};
    auto& kinds = step.changes.attestor_kinds;
    for (const json& name : view.answer.at("attestor_kinds")) {
      const auto kind = enum_from_name<InstitutionKind>(name.get<std::string>());
      if (kind) kinds.push_back(*kind);
    }
    if (std::erase(kinds, InstitutionKind::operator_) > 0) {
      // An empty list would change nothing.
      if (kinds.empty()) kinds = {InstitutionKind::hospital, InstitutionKind::medical_insurance};
      return step;
    }
  }
  UpgradeStep step{fmt::format("version_{}", version + 1)};
  step.changes.protocol_version = static_cast<std::uint16_t>(version + 1);
  return step;
}

/// The signatures that all institutions have given so far.
Result<VersionSwitch> load_or_begin_switch(const std::string& file) {
  std::error_code error;
  if (!std::filesystem::exists(file, error))
    return VersionSwitch{{}, 2, now_ms() + kSwitchLifeMs, {}};
  TRY(VersionSwitch content, read_form<VersionSwitch>(file, kSwitchFileBytesMax));
  if (content.not_after >= now_ms()) return content;
  return fail(Errc::bad_argument, file + " is older than 14 days. Begin with a new file");
}

/// The institution of this security administrator. In version 1 the genesis has all members.
std::optional<std::string> administrator_home(const ledger::Genesis& genesis,
                                              const PublicKey& key) {
  for (const ledger::Institution& one : ledger::first_members(genesis).institutions()) {
    for (const ledger::Member& member : one.members) {
      if (member.signing_key == key && has_role(member, ledger::Role::security_admin))
        return one.name;
    }
  }
  return std::nullopt;
}

/// One run: this institution's part of one step.
class UpgradeVote {
 public:
  UpgradeVote(const Context& context, const UpgradeOptions& options, GovernanceView view,
              UpgradeStep step)
      : context_(context), options_(options), view_(std::move(view)), step_(std::move(step)) {}

  Result<json> run() {
    out_ = {{"protocol_version", view_.epoch().protocol_version},
            {"step", step_.name},
            {"state", "decided"},
            {"signed", false}};
    if (step_.name == "none") {
      TRY(const ledger::Genesis genesis, context_.genesis());
      out_["state"] = "done";
      out_["confirm_policies"] = ledger::first_members(genesis).epoch().protocol_version < 3;
      return out_;
    }
    const bool has_file = step_.name == "version_2";
    if (!has_file && !options_.file.empty()) {
      return fail(Errc::already_exists,
                  "the network has protocol version 2 already, or a later one. The next steps need "
                  "no file: baolian gov upgrade");
    }
    if (is_decided()) return out_;
    TRY(const Profile profile, context_.profile());
    own_ = profile.institution;
    if (const json* const row = view_.institution(own_)) own_name_ = exact_text_at(*row, "name");
    if (!is_among(view_.answer.at("voters"), own_name_)) {
      return fail(Errc::not_authorized,
                  "only institutions with a validator decide this; nothing was signed. They are " +
                      listed(view_.answer.at("voters")));
    }
    TRY(has_file ? sign_file(profile) : vote_on_chain());
    return out_;
  }

 private:
  /// Whether the step is over, or has to wait for a change that is about to take effect.
  bool is_decided() const {
    if (view_.answer.contains("next_epoch_height")) return true;
    for (const json& row : view_.answer.at("proposals")) {
      if (exact_text_at(row, "outcome") == "approved") return true;
    }
    const auto step = open_step(view_);
    return !step || step->name != step_.name;
  }

  /// Objects to nodes that may not follow, shows the step, and asks a person at a terminal.
  Result<void> agree(const contracts::PseudonymChange& pseudonyms) const {
    const auto objection = node::objection_to_version(crypto::kProtocolVersionReleased, view_);
    if (objection && !options_.is_confirmed) {
      return fail(Errc::bad_argument, objection->why.en + ". To vote anyway, add --confirm");
    }
    if (context_.json) return ok();
    std::string text = fmt::format("The network has protocol version {}. With this step,\n",
                                   view_.epoch().protocol_version);
    for (const auto& lines : {words_of(step_.changes, view_), words_of(pseudonyms, view_),
                              side_effects(step_.changes, view_)}) {
      for (const node::Words& line : lines) text += "  " + input::printable(line.en) + "\n";
    }
    if (!can_ask_user()) {
      fmt::print("{}", text);
    } else if (!user_agrees(text + "Sign this step?")) {
      return fail(Errc::bad_argument, "you did not agree, so nothing was signed");
    }
    return ok();
  }

  /// Sends an operation and reads the chain again. The chain also refuses what another
  /// administrator's vote has made needless, so the caller judges a refusal by the new state.
  template <typename Content>
  Result<void> send(const Content& content) {
    sent_ = send_signed(context_, content);
    if (!sent_ && sent_.error().code != Errc::rejected) return sent_.error();
    if (sent_) out_["signed"] = true;
    TRY(view_, read_governance(context_));
    return ok();
  }

  void wait_for_votes(const json& approvals, const json& rejections) {
    out_["state"] = "waiting";
    out_["needed"] = number_at(view_.answer, "approvals_needed");
    out_["approvals"] = approvals;
    out_["missing"] = json::array();
    for (const json& voter : view_.answer.at("voters")) {
      const auto name = voter.get<std::string>();
      if (!is_among(approvals, name) && !is_among(rejections, name)) out_["missing"] += name;
    }
  }

  /// Version 1 has no proposals, so the administrators sign one file in turn.
  Result<void> sign_file(const Profile& profile) {
    const std::string file = options_.file.empty() ? kSwitchFile : options_.file;
    TRY(VersionSwitch content, load_or_begin_switch(file));
    TRY(const ledger::Genesis genesis, context_.genesis());
    TRY(const std::unique_ptr<crypto::Signer> signer, context_.signer());
    if (!administrator_home(genesis, signer->public_key()))
      return fail(Errc::not_authorized, "only a security administrator signs this step");
    std::set<std::string> approvals;
    for (const contracts::AdministratorSignature& one : content.signatures) {
      const auto home = administrator_home(genesis, one.key);
      if (!home) {
        return fail(Errc::bad_argument, file +
                                            " has a signature of no security administrator of "
                                            "this network. Begin with a new file");
      }
      approvals.insert(*home);
    }
    if (approvals.insert(own_name_).second) {
      TRY(agree({}));
      const contracts::AdministratorSignature own{
          signer->public_key(),
          signer->sign_object(crypto::ObjectType::governance, profile.chain_id,
                              Epoch{number_at(view_.answer, "epoch")},
                              contracts::version_switch_hash(content))};
      auto& all = content.signatures;
      all.insert(std::lower_bound(all.begin(), all.end(), own), own);
      TRY(write_form(file, content));
      out_["signed"] = true;
    }
    const std::uint64_t needed = number_at(view_.answer, "approvals_needed");
    out_.update({{"file", file}, {"signatures", content.signatures.size()}, {"needed", needed}});
    if (approvals.size() < needed) {
      wait_for_votes(approvals, json::array());
      return ok();
    }
    TRY(send(content));
    if (sent_) out_["height"] = sent_->at("height");
    if (sent_ || is_decided()) return ok();
    return fail(Errc::rejected,
                "the chain did not accept the signatures in " + file + ". Begin with a new file");
  }

  /// The open proposals of the step, oldest first, except those that this institution rejected.
  std::vector<json> open_proposals() const {
    std::vector<json> out;
    for (const json& row : view_.answer.at("proposals")) {
      if (exact_text_at(row, "outcome") != "open" || is_among(row.at("rejections"), own_name_))
        continue;
      const json pseudonyms = row.value("pseudonyms", json::object());
      const bool names_evaluators = !pseudonyms.value("evaluators", json::array()).empty();
      const bool has_same_keys = step_.names_evaluators()
                                     ? names_evaluators
                                     : !names_evaluators && !pseudonyms.value("new_keys", false);
      const auto changes = node::changes_of(row);
      if (has_same_keys && changes && *changes == step_.changes) out.push_back(row);
    }
    std::ranges::sort(out, {}, [](const json& row) {
      return std::pair(number_at(row, "proposed_ms"), exact_text_at(row, "proposal"));
    });
    return out;
  }

  bool has_approved(const std::vector<json>& open) const {
    return !open.empty() && is_among(open.front().at("approvals"), own_name_);
  }

  /// Each voter names the evaluators, because any two of them together could name all persons.
  Result<contracts::PseudonymChange> named_evaluators(const std::vector<json>& open) const {
    contracts::PseudonymChange out;
    if (!step_.names_evaluators()) return out;
    for (const std::string& name : options_.evaluators) {
      const auto known = view_.find_institution(name);
      TRY(out.evaluators.emplace_back(), known ? known : find_institution(context_, name));
    }
    if (open.empty()) {
      if (out.evaluators.size() == contracts::kEvaluators) return out;
      return fail(Errc::bad_argument,
                  "the next step needs --evaluators A,B,C: three institutions that hold the keys "
                  "of pseudonyms, at most one of them an insurer. Agree on them with the other "
                  "voters; 'baolian gov nodes' lists the names");
    }
    TRY(const auto proposed,
        ledger::from_json_form<contracts::PseudonymChange>(open.front().at("pseudonyms")));
    if (std::ranges::is_permutation(out.evaluators, proposed.evaluators)) return proposed;
    std::string names;
    for (const InstitutionId& id : proposed.evaluators)
      names += (names.empty() ? "" : ",") + view_.institution_name(id);
    return fail(
        Errc::bad_argument,
        fmt::format("{} has proposed the pseudonym key holders. To agree, run the command with "
                    "--evaluators '{}'. To disagree: baolian gov reject {}",
                    text_at(open.front(), "by_name"), names,
                    short_id(open.front().at("proposal"))));
  }

  /// Each institution votes for the oldest proposal, and withdraws its own later one.
  Result<void> vote_on_chain() {
    std::vector<json> open = open_proposals();
    if (!has_approved(open)) {
      contracts::MembershipPropose content;
      content.reason = "gov upgrade: " + step_.name;
      content.changes = step_.changes;
      TRY(content.pseudonyms, named_evaluators(open));
      TRY(agree(content.pseudonyms));
      if (open.empty()) TRY(send(content));
    }
    open = open_proposals();
    for (std::size_t i = is_decided() ? 0 : 1; i < open.size(); ++i) {
      if (exact_text_at(open[i], "by") != own_.hex()) continue;
      TRY(const auto id, ProposalId::from_hex_text(exact_text_at(open[i], "proposal")));
      TRY(send(contracts::MembershipWithdraw{{}, id}));
    }
    open = open_proposals();
    if (!is_decided() && !open.empty() && !has_approved(open)) {
      TRY(named_evaluators(open));
      TRY(const auto id, ProposalId::from_hex_text(exact_text_at(open.front(), "proposal")));
      TRY(send(contracts::MembershipApprove{{}, id}));
    }
    if (is_decided()) return ok();
    open = open_proposals();
    if (!has_approved(open)) {
      return sent_ ? fail(Errc::busy, "the proposals have changed meanwhile; run the command again")
                   : sent_.error();
    }
    out_["proposal"] = exact_text_at(open.front(), "proposal");
    wait_for_votes(open.front().at("approvals"), open.front().at("rejections"));
    return ok();
  }

  const Context& context_;
  const UpgradeOptions& options_;
  GovernanceView view_;
  UpgradeStep step_;
  InstitutionId own_;
  std::string own_name_;
  Result<json> sent_ = json();  ///< the outcome of the last operation
  json out_;
};

Result<json> take_upgrade_step(const Context& context, const UpgradeOptions& options) {
  TRY(GovernanceView view, read_governance(context));
  TRY(UpgradeStep step, open_step(view));
  return UpgradeVote(context, options, std::move(view), std::move(step)).run();
}

void print_upgrade(const json& answer) {
  const std::string state = exact_text_at(answer, "state");
  if (state == "done") {
    print_filled(answer,
                 "The network has protocol version {protocol_version:d}. Nothing is left to do.\n");
    if (!answer.value("confirm_policies", false)) return;
    return fmt::print(
        "Each insurer now runs 'baolian policy confirm': every policy needs its own consent.\n");
  }
  if (state == "decided") {
    return fmt::print(
        "{}. It takes effect within seconds; then run 'baolian gov upgrade' again.\n",
        answer.value("signed", false) ? "This step has enough votes" : "A change has been decided");
  }
  fmt::print("Your institution has voted: {} of {} votes. Still to vote: {}.\n",
             answer.at("approvals").size(), number_at(answer, "needed"),
             input::printable(listed(answer.at("missing"))));
  if (answer.contains("file")) {
    if (answer.at("approvals").size() == 1)
      print_filled(answer, "{file} is new. If others have signed before, use their file.\n");
    print_filled(answer,
                 "Pass {file} on to the next of them, who runs 'baolian gov upgrade {file}'.\n");
  } else if (exact_text_at(answer, "step") == "evaluators") {
    fmt::print("They run 'baolian gov upgrade' with the same --evaluators.\n");
  } else {
    print_filled(answer, "They run 'baolian gov upgrade', which votes for proposal {proposal}.\n");
  }
}

}  // namespace

void add_upgrade_command(CLI::App& governance_group, Context& context) {
  auto* command = governance_group.add_subcommand(
      "upgrade", "Vote for the next step to protocol version 4, as security administrator");
  auto* options = add_action<UpgradeOptions>(*command, context, take_upgrade_step, print_upgrade);
  command->add_option(
      "file", options->file,
      fmt::format("only on version 1: collects the signatures; default: {}", kSwitchFile));
  command
      ->add_option("--evaluators", options->evaluators,
                   "A,B,C: the institutions that hold the keys of pseudonyms, if there are none")
      ->delimiter(',')
      ->allow_extra_args(false);
  command->add_flag("--confirm", options->is_confirmed,
                    "also if a node is away or runs an older release");
  command->footer(
      "Each institution with a validator runs it until it shows version 4. A run shows the next\n"
      "open step, signs it, and names who must still vote. Repeating it is harmless. The steps\n"
      "are version 2, version 3, pseudonym key holders, attestors without operators, and\n"
      "version 4. Only the first needs a file, which the institutions sign in turn.\n\n"
      "Upgrade all nodes first: an older release cannot follow, and no vote leads back.\n\n"
      "Examples:\n"
      "  baolian --profile hospital-a-security.json gov upgrade\n"
      "  baolian --profile hospital-b-security.json gov upgrade version2.json\n"
      "  baolian gov upgrade --evaluators 'Insurance Bureau,First Hospital,Harbour Life'");
}

}  // namespace baolian::cli
