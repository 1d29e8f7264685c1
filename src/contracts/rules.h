/// What differs between protocol versions, by name. VERSIONS.md says what a chain does without each
/// rule.
#pragma once

#include <cstdint>

namespace baolian::contracts {

/// `Rules{epoch.protocol_version}`. The rules of a released version never change.
struct Rules {
  std::uint16_t version = 1;

  /// Members, nodes and parameters are in the state and change by vote. So an institution can be
  /// suspended or leave. Without this rule the genesis names them for good.
  bool has_governance = version >= 2;

  /// All programs of such a chain derive the tags of stays and invoices from normalized numbers.
  bool normalizes_numbers = version >= 2;

  /// consent.confirm attests each consent; a signature on a whole enrolment attests none.
  bool confirms_each_consent = version >= 2;
  /// A cover has a least and a greatest length. One that starts in the past needs an officer.
  bool checks_cover = version >= 2;

  /// A refused access and an auditor's question get an entry.
  bool records_denials = version >= 2;
  bool records_questions = version >= 2;
  /// Two persons of an authority can order a record.
  bool has_legal_orders = version >= 2;
  /// An insurer registers the papers that claimants bring to it.
  bool insurers_register_records = version >= 2;

  /// A hospital can replace a report, and file a withdrawn or void claim again.
  bool has_corrections = version >= 2;
  /// Many policies of a person and many claims of a consent are handled in parts, not refused.
  bool handles_claims_in_parts = version >= 2;
  /// The consent of a claim must be in its period when the claim is filed, not when it is read.
  bool judges_consent_at_filing = version >= 2;
  /// Release and receipt of a bill each have a deadline, and a missing bill can be reported.
  bool tracks_deliveries = version >= 2;
  /// A program asks for papers once. After that, or if they do not come, an adjuster goes on.
  bool adjusters_handle_papers = version >= 2;
  /// The hospital's time to countersign starts with claims.ask, not with the opening of the claim.
  /// A decision without its signature can be challenged.
  bool asks_on_chain = version >= 2;
  /// The regulator's node countersigns if the hospital is silent.
  bool regulator_countersigns = version >= 2;

  /// Three institutions hold the keys of pseudonyms in parts, and each visit has its own pseudonym.
  /// So the custodian, not the validators, compares the persons of a record and of a consent.
  bool has_evaluators = version >= 3;
  /// Operations may have their ADDED_FIELD.
  bool has_added_fields = version >= 3;
  /// An invoice is stored under its tag and its reporter.
  bool keeps_invoices_by_reporter = version >= 3;
  /// Institutions report the accesses in their own systems.
  bool has_access_reports = version >= 3;
  /// The employee who acts for a person signs too.
  bool employees_sign = version >= 3;
  /// Questions of clinicians, adjusters and gateways get an entry too.
  bool records_staff_questions = version >= 3;
  /// Proposals are few, and none can leave the network unable to connect or to vote.
  bool guards_proposals = version >= 3;
  /// An emergency plan replaces an epoch that is pending.
  bool emergency_replaces_epoch = version >= 3;
  /// A replaced key of a member ends with the member's suspension.
  bool suspension_ends_old_keys = version >= 3;
  /// The numbers of a claim's decisions and of a stay's claims have limits.
  bool limits_claims = version >= 3;
  /// The versions of a bill have a limit, so a reporter cannot use up the decisions of a claim.
  bool limits_bill_versions = version >= 3;
  /// Of the denied requests for a claim with a revoked consent, only the insurer's withdraws it.
  bool only_insurer_request_withdraws = version >= 3;
  /// A further claims.not_received needs a release that followed a missed deadline.
  bool orders_missing_deliveries = version >= 3;
  /// A bill has versions, and a decision replaces the earlier one of its claim. The reporter can be
  /// the payee, through a monthly account. Bills and products may have the fields of format 3.
  bool has_settlement = version >= 3;
  /// A person has one policy of a product at a time. It can wait for its premium and end early.
  /// Products have sharers and public figures, and insurers publish lists.
  bool manages_policies = version >= 3;
  /// A filing gives claims only to the policies that its consent serves (serves_policy).
  bool binds_consents_to_policies = version >= 3;

  /// A grant follows from the replay of its policy year, so a decision has no accumulators. What is
  /// paid can be above or below the grant.
  bool replays_years = version >= 4;
  /// A decision takes the lines of later payers back, and opens their claims again.
  bool reopens_later_payers = version >= 4;
  /// Their products, not their ids, order two policies with the same rank and first day.
  bool orders_payers_by_product = version >= 4;
  /// No claim is filed under a policy of the reporter, since nobody could countersign.
  bool refuses_own_stays = version >= 4;
  /// A member signs an operation once, also while an old and a new key are valid.
  bool counts_signers_by_member = version >= 4;
  /// A claim that ends leaves no question and no missing delivery behind.
  bool clears_ended_claims = version >= 4;
  /// An institution enrols at most members_max members.
  bool limits_members = version >= 4;
  /// Each change of a policy's last day has a row with its time.
  bool keeps_policy_ends = version >= 4;
  /// An officer signs the day of a death. A correction of that day restores the policy.
  bool records_deaths = version >= 4;
  /// An access by a program states the member for whom it reads.
  bool reads_name_asker = version >= 4;
  /// The revocation of a consent without effect marks all future pseudonym keys.
  bool marks_all_future_keys = version >= 4;
  /// catalog.publish has the kind `file`.
  bool has_public_files = version >= 4;
  /// A hospital's clinician can open a record without a consent, with the basis break_glass.
  bool has_emergency_access = version >= 4;
  /// A record can be erased, and those who have it answer.
  bool has_erasure = version >= 4;
  /// A stay can go to another region, and then gets no claim on this chain.
  bool has_exports = version >= 4;
  /// One proposal admits many institutions whose nodes do not vote.
  bool admits_many_institutions = version >= 4;
};

}  // namespace baolian::contracts
