/// Bugs planted on purpose, to prove that the tests find them (docs/dev/testing.md). Each breaks
/// one rule of RULES.md, often in the way in which a real system broke it. Only builds with
/// BAOLIAN_SEEDED_BUGS contain them, and `baolian-sim --bug NAME` activates one. In all other
/// builds seeded_bug() is constant false, and the compiler removes the wrong branch.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace baolian {

enum class Bug : std::uint8_t {
  none,
  // quorums and certificates (Q)
  quorum_two_f_plus_one,   ///< Q = 2F+1: at n = 6 two disjoint quorums
  quorum_one_less,         ///< Q - 1 signatures make a certificate
  certificate_unverified,  ///< ExecCerts of peers are not verified
  block_unverified,  ///< certificates of fetched blocks are not verified (like CVE-2025-24371)
  commit_certificate_unverified,  ///< CommitQCs of peers are not verified
  // normal case (N)
  accept_from_anyone,          ///< N1: accepts PRE-PREPAREs of backups
  accept_second_digest,        ///< N1: a second PRE-PREPARE replaces the first
  accept_above_window,         ///< N1: accepts n > H, so memory use has no bound
  trust_carried_digest,        ///< N1: the digest of the batch is not recomputed (FISCO #2448)
  proposer_time_unbounded,     ///< B3: any proposer time is accepted (FIB-126)
  prepare_without_bodies,      ///< N2: PREPARE is sent while bodies are missing
  prepare_before_durable,      ///< N2: PREPARE is sent before PP_ACCEPT is durable
  commit_before_durable,       ///< N3: COMMIT is sent before PREPARED is durable
  commit_on_weak_prepare,      ///< N3: F+1 PREPAREs suffice
  commit_count_mixes_digests,  ///< N4: COMMITs for different digests are added
  execute_on_prepared,         ///< N4: prepared heights are executed
  exec_certificate_weak,       ///< N6: F+1 EXECs make a certificate
  h_before_durable,            ///< N6: h moves before EXECCERT is durable
  mix_votes_of_views,          ///< N9: votes of the next view count for this one
  keep_votes_over_views,       ///< N9: votes of the old view count for the new one
  // view change (V)
  suspect_never,               ///< V1
  suspect_after_any_progress,  ///< V1: any execution restarts the timer of the oldest transaction
  leave_without_persist,       ///< V2: VIEW-CHANGE is sent before VC_SENT is durable
  vote_after_leaving,          ///< V2: the replica still votes in a view that it left
  follow_one_view_change,      ///< V3: one VIEW-CHANGE moves all replicas (FISCO #2211)
  view_change_unverified,      ///< V4: certificates in P are not verified
  new_view_with_fewer,         ///< V5: Q - 1 VIEW-CHANGEs suffice
  new_view_before_durable,     ///< V5: NEW-VIEW is sent before VIEW_ENTER is durable
  choose_lowest_view,          ///< V6: O takes the digest of the lowest view
  choose_null_always,          ///< V6: O contains only null batches
  close_gaps_in_o,             ///< V6: heights without P entry are left out
  ignore_heights_above_gap,    ///< V6: O ends at the first height without P entry
  new_view_of_stale_changes,   ///< V7: accepts VIEW-CHANGEs for older views (Fabric v0.6 #1111)
  judge_origin_in_new_view,    ///< V7: batches of O are checked like new proposals (besu #7875)
  vote_above_window_in_new_view,  ///< V8: mins moves the window before it is durable as h
  fresh_inside_o,                 ///< V8: new proposals begin at h + 1, inside O
  no_backoff,                     ///< V9: timers do not grow
  no_retransmission,              ///< V9: VIEW-CHANGE is sent once
  no_relay,                       ///< V10: NEW-VIEW is not passed on
  drop_prepared_on_execution,     ///< V11: execution removes the entry from P (besu #1734)
  drop_bodies_of_older_view,      ///< N2: leaving a view drops its batches and bodies
  keep_first_prepared,  ///< V11: P keeps the oldest certificate of a height, not the newest
  // restart and log (L)
  forget_view_on_restart,         ///< the view is 0 after a restart
  forget_votes_on_restart,        ///< own PREPAREs are lost by a restart
  forget_prepared_on_restart,     ///< P is lost by a restart
  forget_view_change_on_restart,  ///< VC_SENT is ignored by a restart
  cut_at_flushed,  ///< the log is cut at f, not min(h, f); harmless with the present store
  cut_loses_view,  ///< SNAPSHOT lacks VIEW_ENTER and VC_SENT
  lying_disk,      ///< fsync returns before the data is durable (NuRaft, Tendermint's WAL)
  // status, driver, execution
  status_never_helps,    ///< S2, S3: lost messages are never sent again
  slots_never_released,  ///< transactions of a dropped batch are never proposed again
  skip_nonce_check,      ///< X1: used nonces are accepted again
  // Raft (R)
  raft_clear_vote_on_step_down,  ///< R2 (CCF #5891, etcd #2461)
  raft_truncate_on_shorter,      ///< R3
  raft_ack_last_index,           ///< R3
  raft_commit_older_term,        ///< R4
  raft_vote_before_durable,      ///< R1
  raft_count_before_durable,     ///< R1
  raft_no_log_check,             ///< 5.4.1: votes for candidates with older logs
  raft_stale_nack,               ///< R5 (CCF #5991)
  raft_no_answer_to_lower_term,  ///< R6: a rejoining node with a higher term blocks progress
  // governance and emergency plans (docs/spec/contracts.md, "Membership")
  gov_simple_majority,   ///< more than half of the institutions decide
  gov_votes_unsynced,    ///< a new node votes before its institution reports that it is synced
  gov_synced_by_anyone,  ///< any institution reports a node as synced
  gov_removed_validator_stays,  ///< a removed validator stays in the next epoch
  gov_apply_without_approval,   ///< an open proposal can be carried out
  gov_epoch_one_early,          ///< an epoch begins at n + L
  gov_second_vote_counts,       ///< each vote counts as two
  emergency_anywhere,           ///< a plan ends the epoch in an ordinary block
  emergency_one_survivor,       ///< one survivor suffices
  emergency_lowest_base,        ///< the lowest executed block is the base
  emergency_one_signer,         ///< one institution can sign a plan
  // other contracts
  contract_amend_reads_few,   ///< claims.amend_discharge overlooks claims behind the third one
  contract_small_counters,    ///< a claim counts its unpaid decisions to one, then from zero again
  contract_vote_needs_node,   ///< a vote relies on the row of each validator's node
  contract_weight_unchecked,  ///< a vote can make transactions too small for a proposal
  // settlements (docs/spec/payouts.md)
  settlement_fall_unbounded,      ///< the hospital signs a payout that falls too far
  settlement_account_adds_whole,  ///< an account gets the whole payout, not the difference
  grant_falls_without_cause,      ///< the hospital signs any lower grant
  grant_charge_above_excess,      ///< it signs a charge that leaves less than the grant
  grant_payment_unbounded,        ///< it signs a payment beyond the grant
  grant_overpayment_unbounded,    ///< it holds money for any stated overpayment
  grant_payee_unchecked,          ///< it signs a rise for either payee
  // checks of the hospital's node that the simulator does not run
  countersign_line_unbounded,  ///< a line may exceed what funds and earlier payers leave
  countersign_negative_paid,   ///< the paid amount may be negative
  countersign_foreign_cause,   ///< the cause may be of another insurer or product
  countersign_own_cause,       ///< a claim may be its own cause
  countersign_old_cause,       ///< the cause may be older than the standing grant
  // policies and public figures (docs/spec/contracts.md)
  policy_overlaps_pending,  ///< a pending policy does not hold its days
  policy_paid_uncounted,    ///< a policy that waited for its premium is not counted
  policy_month_adds_whole,  ///< a month's sum gets the whole payout, not the difference
  policy_ends_unsigned,     ///< the premium source of one policy lets its insurer end it alone
  kCount
};
constexpr std::array<std::string_view, static_cast<std::size_t>(Bug::kCount)> kBugNames = {
    "none",
    "quorum_two_f_plus_one",
    "quorum_one_less",
    "certificate_unverified",
    "block_unverified",
    "commit_certificate_unverified",
    "accept_from_anyone",
    "accept_second_digest",
    "accept_above_window",
    "trust_carried_digest",
    "proposer_time_unbounded",
    "prepare_without_bodies",
    "prepare_before_durable",
    "commit_before_durable",
    "commit_on_weak_prepare",
    "commit_count_mixes_digests",
    "execute_on_prepared",
    "exec_certificate_weak",
    "h_before_durable",
    "mix_votes_of_views",
    "keep_votes_over_views",
    "suspect_never",
    "suspect_after_any_progress",
    "leave_without_persist",
    "vote_after_leaving",
    "follow_one_view_change",
    "view_change_unverified",
    "new_view_with_fewer",
    "new_view_before_durable",
    "choose_lowest_view",
    "choose_null_always",
    "close_gaps_in_o",
    "ignore_heights_above_gap",
    "new_view_of_stale_changes",
    "judge_origin_in_new_view",
    "vote_above_window_in_new_view",
    "fresh_inside_o",
    "no_backoff",
    "no_retransmission",
    "no_relay",
    "drop_prepared_on_execution",
    "drop_bodies_of_older_view",
    "keep_first_prepared",
    "forget_view_on_restart",
    "forget_votes_on_restart",
    "forget_prepared_on_restart",
    "forget_view_change_on_restart",
    "cut_at_flushed",
    "cut_loses_view",
    "lying_disk",
    "status_never_helps",
    "slots_never_released",
    "skip_nonce_check",
    "raft_clear_vote_on_step_down",
    "raft_truncate_on_shorter",
    "raft_ack_last_index",
    "raft_commit_older_term",
    "raft_vote_before_durable",
    "raft_count_before_durable",
    "raft_no_log_check",
    "raft_stale_nack",
    "raft_no_answer_to_lower_term",
    "gov_simple_majority",
    "gov_votes_unsynced",
    "gov_synced_by_anyone",
    "gov_removed_validator_stays",
    "gov_apply_without_approval",
    "gov_epoch_one_early",
    "gov_second_vote_counts",
    "emergency_anywhere",
    "emergency_one_survivor",
    "emergency_lowest_base",
    "emergency_one_signer",
    "contract_amend_reads_few",
    "contract_small_counters",
    "contract_vote_needs_node",
    "contract_weight_unchecked",
    "settlement_fall_unbounded",
    "settlement_account_adds_whole",
    "grant_falls_without_cause",
    "grant_charge_above_excess",
    "grant_payment_unbounded",
    "grant_overpayment_unbounded",
    "grant_payee_unchecked",
    "countersign_line_unbounded",
    "countersign_negative_paid",
    "countersign_foreign_cause",
    "countersign_own_cause",
    "countersign_old_cause",
    "policy_overlaps_pending",
    "policy_paid_uncounted",
    "policy_month_adds_whole",
    "policy_ends_unsigned",
};
/// The bug with this name; none if there is none.
constexpr std::optional<Bug> find_bug(std::string_view name) {
  for (std::size_t i = 0; i < kBugNames.size(); ++i) {
    if (kBugNames[i] == name) return static_cast<Bug>(i);
  }
  return std::nullopt;
}

#if defined(BAOLIAN_SEEDED_BUGS)
inline constexpr bool kHasSeededBugs = true;
/// The active bug. Set it before any engine is created.
inline Bug& active_bug() {
  static Bug bug = Bug::none;
  return bug;
}
inline bool seeded_bug(Bug bug) { return active_bug() == bug; }
#else
inline constexpr bool kHasSeededBugs = false;
constexpr bool seeded_bug(Bug) { return false; }
#endif

}  // namespace baolian
