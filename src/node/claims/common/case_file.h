/// An opened claim with everything that the decision engine needs: from the chain's state, the
/// vault and the public contents. Opening the bill is recorded as an access.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "claims/stay_money.h"
#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/report_check.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct CaseFile {
  ClaimId id;
  contracts::ClaimState claim;
  contracts::EncounterState encounter;
  contracts::PolicyFacts policy;
  contracts::Product product;
  Hash map_hash;                          ///< zeros: no code map
  std::optional<contracts::CodeMap> map;  ///< only its entries for `payload`
  contracts::ClaimPayload payload;
  /// By place in claim.supplements. Facts for the program count only from those who may state them:
  /// see states_facts(). Other supplements are empty here, and papers for a person.
  std::vector<contracts::BillSupplement> supplements;
  std::vector<contracts::BillSupplement> facts_of_all;  ///< as engines 1 and 2 used them
  std::vector<contracts::InvoiceLine> reported;         ///< invoices with their first balances
  std::vector<contracts::ReportDifference> differences;
  Height height;  ///< height of the state that was read
  contracts::SettlementFacts settlement;
  TimeMs enrolled_at{};                        ///< the time of `policy.enrolled_day`
  std::optional<claims::PayoutTerms> terms{};  ///< if the hospital was asked and has answered
  bool has_bill = true;
  std::optional<contracts::CatalogState> missing_map{};  ///< it may be due, and has not arrived

  contracts::DecisionInput input(std::vector<contracts::InvoiceBalance> standings,
                                 contracts::Accumulators accumulators,
                                 std::optional<contracts::Ruling> ruling,
                                 std::optional<std::uint16_t> of_engine = std::nullopt) const;
  void add_supplement(const Services& services, std::size_t place, contracts::BillSupplement facts);
};

/// Whether the record's institution may add facts to the bill, which the program then uses without
/// a person: the hospital that reported the stay, the insurer and a medical-insurance bureau. Any
/// institution can bring papers.
bool states_facts(const Services& services, const contracts::ClaimState& claim,
                  const contracts::RecordRef& record);

/// The bill as the engine uses it, without unusable supplements. A ruling refers to items by their
/// position in this bill.
contracts::ClaimPayload supplemented_bill(const CaseFile& file);

/// True for a document that only a person understands: it has no facts for the engine.
bool is_paper(const contracts::BillSupplement& supplement);

/// Opens the bill and supplements of a claim for `person`, or for the node's own program if it is
/// nullptr. The access is recorded first (RecordAccess::open_claim), which takes some block times;
/// do not call it on the thread that reports heights. The result has no code map; see choose_map().
/// Returns: Errc::not_found if a supplement or public content has not arrived; Errc::not_authorized
/// if the product has no content; the errors of RecordAccess::open_claim().
Result<CaseFile> open_case(const Services& services, const PublicContents& contents,
                           const ClaimId& id, const contracts::MemberState* person = nullptr,
                           Height look = {});

/// Only what the chain and the product say. No access is recorded.
Result<CaseFile> case_without_bill(const Services& services, const PublicContents& contents,
                                   const ClaimId& id);

/// Gives the case the facts of one of its decisions. Returns true if that had another version of
/// the bill or other supplements: `file.claim` then names them, and the caller must open them.
/// Returns: Errc::not_found without the product of an earlier payer.
Result<bool> take_decided_facts(const PublicContents& contents, const DecisionFile& decided,
                                CaseFile& file);

/// The same case with the bill, the supplements and the facts of one of its decisions.
/// Opens an earlier version as open_case() does; it is not compared with the chain. Returns: the
/// errors of RecordAccess::open_claim(); Errc::not_found without the product of an earlier payer.
Result<CaseFile> case_as_decided(const Services& services, const PublicContents& contents,
                                 CaseFile file, const DecisionFile& decided,
                                 const contracts::MemberState* person = nullptr);

/// Larger supplements have no facts for the engine, which 10,000 lines do not fill. They are
/// documents for persons, and any institution may bring 64 of them, of up to 64 MB each.
inline constexpr std::uint64_t kFactsBytesMax = 4 * 1024 * 1024;

/// Sets `file.differences`: where the bill differs from what its hospital reported on the chain.
Result<void> compare_with_report(const Services& services, CaseFile& file);

/// Published code maps: the bureau's before those of others, then the newest first.
std::vector<contracts::CatalogState> published_maps(const Services& services);
/// Selects the newest code map for a code system of the bill's diagnoses. Only its content
/// tells the system of a map. So if one that would come first is missing, none is selected.
void choose_map(const Services& services, const PublicContents& contents, CaseFile& file);

/// The texts for the insured person about the claim's decision of this number: Chinese, English.
std::pair<std::string, std::string> explanations(const Services& services, const CaseFile& file,
                                                 std::uint16_t number,
                                                 const contracts::Decision& decision,
                                                 const std::optional<contracts::Ruling>& ruling);

}  // namespace baolian::node
