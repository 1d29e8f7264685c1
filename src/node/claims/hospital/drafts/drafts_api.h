/// The routes of bills that wait for a clerk (docs/spec/counter.md, "Drafts").
#pragma once

#include <string>
#include <vector>

#include "node/claims/hospital/inbox/inbox_api.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/senders/senders_api.h"
#include "node/runtime/tables/draft_tables.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

struct SendDraft {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/drafts",
      /// The file has one stay, and replaces drafts that it cancels. A file that was replaced or
      /// discarded before gets `draft_outdated`.
      .summary = "Keeps a bill for the counter's list. Nothing is reported.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    bool base_cost_item = false;
    std::optional<std::uint64_t> bill_version = {};
    std::optional<Hash> accept = {};
    std::string encoding = {};
    std::string sender = {};

    FIELDS(In){
        INPUT(base_cost_item, "adds an item for the part of the total that no item explains"),
        BILL_VERSION_INPUT,
        ACCEPT_INPUT,
        SENDER_INPUTS,
    };
  };
  RECORD(Out,
      (DraftId, id, "for `draft_id`"),
      (std::string, number, "of the stay, as written"),
      (OneOf<"waiting|reported|cancelled">, state,
       "cancelled: it reverses a stay that has no report"),
      (bool, preview_only, "a pre-settlement, or the discharge lies ahead"),
      (bool, replaces, "it took the place of a waiting draft"),
      (bool, conflicts, "its stay has another version of unknown order, so a clerk must choose"),
      (std::uint32_t, bill_version, "of the stay's reported bill; 0: it has none"));
};

RECORD(ListedDraft,
    (DraftId, id, "for `draft_id`; a newer draft has another one"),
    (std::string, patient_name, "as on the bill; may be empty"),
    (std::string, person, "the masked ID number"),
    (std::string, number, "of the stay, as written"),
    (std::string, admitted, "civil date"),
    (std::string, discharged, "civil date"),
    (std::uint64_t, total_fen, "of all invoices"),
    (TimeMs, arrived_ms, "when the node got it"),
    (bool, preview_only, "a pre-settlement, or the discharge lay ahead"),
    (bool, reversed, "all its invoices are cancelled"),
    (bool, replaces, "it took the place of a waiting draft"),
    (bool, conflicts, "its stay has another version of unknown order, so a clerk must choose"));

struct FindDrafts {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/drafts/query",
      .summary = "The bills that wait for a clerk. The question is recorded.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
  };
  struct In {
    std::string text = {};
    std::uint64_t limit = 50;

    FIELDS(In){
        INPUT(text, "part of a name or stay number, an ID number, or its last four characters"),
        INPUT(limit, "rows; default 50", .is_positive = true),
    };
  };
  RECORD(Out,
      (std::vector<ListedDraft>, drafts, "the newest first"),
      (std::uint64_t, found, "their number without the limit"),
      (std::string, currency, "ISO 4217"));
};

struct DiscardDraft {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/drafts/*/discard",
      .summary = "Removes a wrong or unneeded draft.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::kept_answer,
      .allows_token = true,
  };
  RECORD(In, (DraftId, draft, "its id", .place = Place::path));
  RECORD(Out, (DraftId, id, "of the removed draft"));
};

}  // namespace baolian::node::v1
