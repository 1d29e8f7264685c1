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
  struct Out {
    DraftId id = {};
    std::string number = {};
    std::string state = {};
    bool preview_only = false;
    bool replaces = false;
    bool conflicts = false;
    std::uint32_t bill_version = 0;

    FIELDS(Out){
        FIELD(id, "for `draft_id`"),
        FIELD(number, kAnyLength, "of the stay, as written"),
        SHAPED_FIELD(state, "'waiting'|'reported'|'cancelled'",
                     "cancelled: it reverses a stay that has no report"),
        FIELD(preview_only, "a pre-settlement, or the discharge lies ahead"),
        FIELD(replaces, "it took the place of a waiting draft"),
        FIELD(conflicts, "its stay has another version of unknown order, so a clerk must choose"),
        FIELD(bill_version, "of the stay's reported bill; 0: it has none"),
    };
  };
};

struct ListedDraft {
  DraftId id = {};
  std::string patient_name = {};
  std::string person = {};
  std::string number = {};
  std::string admitted = {};
  std::string discharged = {};
  std::uint64_t total_fen = 0;
  TimeMs arrived_ms = {};
  bool preview_only = false;
  bool reversed = false;
  bool replaces = false;
  bool conflicts = false;

  FIELDS(ListedDraft){
      FIELD(id, "for `draft_id`; a newer draft has another one"),
      FIELD(patient_name, kAnyLength, "as on the bill; may be empty"),
      FIELD(person, kAnyLength, "the masked ID number"),
      FIELD(number, kAnyLength, "of the stay, as written"),
      FIELD(admitted, kAnyLength, "civil date"),
      FIELD(discharged, kAnyLength, "civil date"),
      FIELD(total_fen, "of all invoices"),
      FIELD(arrived_ms, "when the node got it"),
      FIELD(preview_only, "a pre-settlement, or the discharge lay ahead"),
      FIELD(reversed, "all its invoices are cancelled"),
      FIELD(replaces, "it took the place of a waiting draft"),
      FIELD(conflicts, "its stay has another version of unknown order, so a clerk must choose"),
  };
};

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
  struct Out {
    std::vector<ListedDraft> drafts = {};
    std::uint64_t found = 0;
    std::string currency = {};

    FIELDS(Out){
        FIELD(drafts, kAnyLength, "the newest first"),
        FIELD(found, "their number without the limit"),
        FIELD(currency, kAnyLength, "ISO 4217"),
    };
  };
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
  struct In {
    DraftId draft = {};

    FIELDS(In){INPUT(draft, "its id", .place = Place::path)};
  };
  struct Out {
    DraftId id = {};

    FIELDS(Out){FIELD(id, "of the removed draft")};
  };
};

}  // namespace baolian::node::v1
