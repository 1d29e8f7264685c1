/// Messages about one claim between the nodes of an insurer and of a countersigner, and messages
/// for public contents. They are sent in the class `sync` like those of institution_messages.h.
/// Confidential parts are sealed to the receiver's vault.
#pragma once

#include <functional>
#include <string>

#include "claims/stay_money.h"
#include "contracts/claims/state.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Returns the sealed escrow of a decision: of this claim, with this commitment and escrow hash.
using FetchEscrow =
    std::function<Result<Bytes>(const contracts::ClaimState&, const Commitment&, const Hash&)>;

/// Prefix of a refusal's reason if the decision is already on the chain: the openings were stored
/// and no signature is needed. Nodes of an earlier release use the second text.
inline constexpr std::string_view kOpeningsKept = "openings kept";
inline constexpr std::string_view kOpeningsKeptBefore = "countersigned late";

/// What a countersigner needs to check a decision.
struct CountersignBody {
  Version<1> version;
  Bytes content;                        ///< canonical ClaimsDecide
  std::vector<BalanceOpening> payouts;  ///< one per line
  Bytes escrow;
  std::vector<BalanceOpening> others{};

  FIELDS(CountersignBody){
      FIELD(content, at_most(64 * 1024), "canonical ClaimsDecide"),
      FIELD(payouts, at_most(contracts::kPayoutLinesMax), "open the payouts, line by line"),
      FIELD(escrow, at_most(5 * 1024 * 1024), "sealed escrow"),
  };
  ADDED_FIELD(others, at_most(2),
              "open the kept part and the benefit; none = both are the identity");

  BalanceOpening kept() const { return others.empty() ? BalanceOpening{} : others[0]; }
  BalanceOpening benefit() const { return others.size() < 2 ? BalanceOpening{} : others[1]; }
};

/// Sealed in place of a CountersignBody for a decision of engine 5. The opening of its kept part is
/// a two's complement.
struct CountersignGrant {
  Version<3> version;  ///< 2 is CountersignBody with its added field
  Bytes body;
  std::uint64_t overpayment = 0;
  contracts::DecisionCause cause{};
  bool facts_may_differ = false;

  FIELDS(CountersignGrant){
      FIELD(body, at_most(6 * 1024 * 1024), "CountersignBody"),
      FIELD(overpayment, "of the claim, minor units"),
      FIELD(cause, "of the decision"),
  };
  ADDED_FIELD(facts_may_differ, "other insurers of the stay may decide on other classes or items");
};

struct CountersignRequest {
  Version<kCountersignRequest> version;
  RequestId request;
  Height height;  ///< height of the state used; a node that is behind answers later
  Bytes sealed;   ///< CountersignBody, to the reporter's vault

  FIELDS(CountersignRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "whose state the decision is on"),
      FIELD(sealed, at_most(6 * 1024 * 1024), "CountersignBody for the reporter's vault"),
  };
};

struct CountersignReply {
  Version<kCountersignReply> version;
  RequestId request;
  std::optional<ledger::Cosignature> cosignature;  ///< nullopt: refused
  std::string reason;                              ///< of a refusal; no personal data

  FIELDS(CountersignReply){
      FIELD(request, "of the request"),
      FIELD(cosignature, "none: refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

/// A hospital that reports a bulk of stays signs each decision in its turn.
inline constexpr Call<CountersignRequest, CountersignReply> kCountersignCall{
    {.callers = active_institution, .timeout_ms = 10'000}};

/// Asks for the openings of the current balances of a claim's invoices.
struct BalanceRequest {
  Version<kBalanceRequest> version;
  RequestId request;
  Height height;
  ClaimId claim;

  FIELDS(BalanceRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "as in CountersignRequest"),
      FIELD(claim, "claim of the asking insurer"),
  };
};

struct GrantTerms {
  bool rise_goes_to_hospital = false;
  bool is_wrong_person = false;

  FIELDS(GrantTerms){
      FIELD(rise_goes_to_hospital, "otherwise to the person's bank"),
      FIELD(is_wrong_person, "the stay was another's, so its payments are undone"),
  };
};

/// What the hospital seals in a BalanceReply. A regulator seals the SumOpenings alone.
struct StayOpenings {
  Version<2> version;
  SumOpenings sums;
  claims::PayoutTerms terms;
  GrantTerms grant{};

  FIELDS(StayOpenings){
      FIELD(sums, "of the balances, and of the payouts of earlier payers"),
      FIELD(terms, "for the next decision"),
  };
  ADDED_FIELD(grant, "more terms; since protocol version 4");
};

struct BalanceReply {
  Version<kBalanceReply> version;
  RequestId request;
  Bytes sealed;  ///< SumOpenings, to the insurer's vault; empty: refused
  std::string reason;

  FIELDS(BalanceReply){
      FIELD(request, "of the request"),
      FIELD(sealed, at_most(512 * 1024), "SumOpenings for the insurer's vault; empty = refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

inline constexpr Call<BalanceRequest, BalanceReply> kBalanceCall{
    {.callers = active_institution, .timeout_ms = 3'000}};

/// An insurer asks the regulator's node to open the escrow of one of its own decisions. Older
/// programs ignore both messages.
struct OpeningsRequest {
  Version<kOpeningsRequest> version;
  RequestId request;
  ClaimId claim;
  std::uint16_t number = 0;

  FIELDS(OpeningsRequest){
      FIELD(request, "names the reply"),
      FIELD(claim, "claim of the asking insurer"),
      FIELD(number, "number of the decision"),
  };
};

struct OpeningsReply {
  Version<kOpeningsReply> version;
  RequestId request;
  Bytes sealed;  ///< content of the escrow, to the insurer's vault; empty: refused or not there
  Bytes escrow;

  FIELDS(OpeningsReply){
      FIELD(request, "of the request"),
      FIELD(sealed, at_most(5 * 1024 * 1024),
            "content of the escrow for the insurer's vault; empty = refused"),
      FIELD(escrow, at_most(5 * 1024 * 1024), "the sealed escrow that the decision names"),
  };
};

/// The regulator's node may have to ask two others.
inline constexpr Call<OpeningsRequest, OpeningsReply> kOpeningsCall{
    {.callers = active_institution, .timeout_ms = 30'000}};

/// Asks for a public content (a product, code map or list) by its hash on the chain.
struct ContentRequest {
  static constexpr bool kInUpgradeMode = true;
  Version<kContentRequest> version;
  Hash content;

  FIELDS(ContentRequest){FIELD(content, "H(\"public\" || bytes)")};
};

struct ContentReply {
  static constexpr bool kInUpgradeMode = true;
  Version<kContentReply> version;
  Bytes bytes;

  FIELDS(ContentReply){FIELD(bytes, at_most(8 * 1024 * 1024), "the content")};
};

}  // namespace baolian::node
