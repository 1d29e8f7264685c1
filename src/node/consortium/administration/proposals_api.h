/// The requests that explain a proposal to an administrator.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/consortium/administration/words.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node {

struct ProposalInWords {
  std::vector<Words> changes;
  Words tolerates;
  std::vector<Words> warnings;
  std::optional<Objection> objection;
  bool has_voted = false;

  FIELDS(ProposalInWords){
      FIELD(changes, v1::kAnyLength, "a sentence for each"),
      FIELD(tolerates, "validators and failures, now and afterwards"),
      FIELD(warnings, v1::kAnyLength, "effects that are easily overlooked"),
      FIELD(objection, "against this institution's approval"),
      FIELD(has_voted, "this institution"),
  };
};

struct CheckNewProposal {
  static constexpr v1::Route kRoute{
      .method = "POST",
      .path = "/v1/governance/check",
      .summary = "A proposal in words, with warnings, before it is signed.",
      .roles = {ledger::Role::security_admin},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  struct In {
    std::string content = {};
    std::optional<std::string> card = {};
    std::vector<std::string> cards = {};
    FIELDS(In){
        INPUT(content, "an encoded MembershipPropose, hexadecimal", .is_required = true),
        INPUT(card, "the text of the card of the institution that it adds"),
        INPUT(cards, "the same for several institutions, in the order of the content"),
    };
  };
  struct Out {
    ProposalInWords told{};
    std::string fingerprint{};
    FIELDS(Out){INLINE_FIELDS(told), FIELD(fingerprint, v1::kAnyLength,
                                           "of the card or of all cards, to compare; or empty")};
  };
};

}  // namespace baolian::node
