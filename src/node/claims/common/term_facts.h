/// Finds what the terms of product format 3 need to know about a bill: class, lists and unbroken
/// cover (docs/spec/products.md). Insurer, hospital, bureau and verifier use the same functions.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "contracts/catalog/state.h"
#include "node/claims/common/case_file.h"
#include "node/persons/pseudonyms/person_policies.h"

namespace baolian::node {

struct Person;

/// Whether the last day has changed since this decision was computed. Validators do not see it.
bool has_lost_days(const Services& services, const contracts::ClaimState& claim,
                   const contracts::ClaimsDecide& content);

/// From version 1 on; empty for an unknown id.
std::vector<contracts::CatalogState> catalog_versions(const ledger::StateReader& state,
                                                      const CatalogId& id);

/// The facts that any payer of the bill can know: without unbroken cover and history. Returns:
/// Errc::not_found while the due version of a list is missing.
Result<contracts::TermFacts> public_terms(const Services& services, const PublicContents& contents,
                                          const contracts::Product& product,
                                          const contracts::PolicyState& policy,
                                          const contracts::ClaimPayload& bill,
                                          const InstitutionId& reporter);

/// Public terms for a later payer, who cannot find this one's earlier policies. So what this one
/// pays counts as paid after its waiting period.
contracts::TermFacts as_earlier_payer(const contracts::Product& product,
                                      contracts::TermFacts terms);

/// Follows the active policies of the product among `others`, which are the same person's.
void add_unbroken_cover(const contracts::Product& product, const contracts::PolicyState& policy,
                        const Policies& others, contracts::TermFacts& terms);
/// The same with all policies of the person.
void add_unbroken_cover(const ledger::StateReader& state, const contracts::Product& product,
                        const contracts::PolicyState& policy, const Person& person,
                        contracts::TermFacts& terms);

/// How long the program waits for a list or a code map.
inline constexpr std::uint64_t kContentWaitMs = 3 * 24 * 3'600'000ULL;

/// Returns: Errc::not_found, naming a list of the product that `terms` lacks.
Result<void> check_lists_arrived(const contracts::Product& product,
                                 const contracts::TermFacts& terms);

/// Public terms and unbroken cover. A list whose due version is missing is left out, and so counts
/// as empty. Returns: as Pseudonyms::find().
Result<contracts::TermFacts> terms_of_case(const Services& services, const PublicContents& contents,
                                           const CaseFile& file);

/// Adds the contents of the lists that stored facts name. Returns: as PublicContents::list().
Result<void> load_lists(const PublicContents& contents, contracts::TermFacts& terms);

/// What a bureau signs.
Bytes history_message(const ChainId& chain, const ClaimId& claim, bool is_pre_existing);
bool is_signed_by_bureau(const Services& services, const ClaimId& claim,
                         const HistoryAnswer& answer);

/// Whether a node can have found `stated` for this bill. It may have lacked what this one lacks.
bool do_public_terms_hold(const Services& services, const PublicContents& contents,
                          const CaseFile& file, const contracts::Product& product,
                          const contracts::PolicyState& policy, const contracts::TermFacts& stated);

/// Whether the facts of a decision are those of the chain. The insurer wrote them, so the same
/// result of the engine proves nothing about them. Requires: take_decided_facts() filled `file`.
/// Returns: the errors of Pseudonyms::find().
Result<bool> do_terms_hold(const Services& services, const PublicContents& contents,
                           const CaseFile& file, const contracts::ClaimsDecide& content,
                           const DecisionFile& decided);
inline constexpr std::string_view kTermsCheck = "cover, class, lists and history are as stated";

/// The countersigner's check of a fixed benefit. The hospital opens its bill, which is recorded
/// and takes a block; it does so also for an amount of 0, or the chain would show who got one. A
/// regulator has no bill and checks the limits. Returns: Errc::bad_amount; Errc::not_found while
/// the product or a list is missing; the errors of RecordAccess::open_claim().
Result<void> check_benefit(const Services& services, const PublicContents& contents,
                           const contracts::ClaimState& claim,
                           const contracts::ClaimsDecide& content, std::uint64_t benefit);

}  // namespace baolian::node
