/// The drafts of release 0.4. The node moves them into its inbox when it starts.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/runtime/store/bill_checks.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// A hash of the file under a key of this node. So whoever names it names one content.
using DraftId = FixedBytes<struct DraftIdTag, 8>;
/// Begins with such a hash of the stay's number.
using DraftKey = std::pair<Salt, DraftId>;

enum class DraftState : std::uint8_t { waiting, reported, cancelled, outdated, discarded, erased };
constexpr auto enum_names(DraftState) {
  return std::array<std::string_view, 6>{"waiting",  "reported",  "cancelled",
                                         "outdated", "discarded", "erased"};
}

struct DraftInvoice {
  std::string number;

  FIELDS(DraftInvoice){FIELD(number, at_most(1024), "without code and leading zeros")};
};

struct CancelledInvoice {
  std::string number;
  std::uint64_t total = 0;

  FIELDS(CancelledInvoice){
      FIELD(number, at_most(1024), "without code and leading zeros"),
      FIELD(total, "minor units"),
  };
};

/// What a draft's file says beside its bill.
struct DraftSource {
  TimeMs exported{};
  std::vector<CancelledInvoice> cancelled{};

  FIELDS(DraftSource){
      FIELD(exported, "by the sender's clock; zero if the file has no time"),
      FIELD(cancelled, at_most(65536), "those whose total it states"),
  };
};

struct KeptDraft {
  Version<1> version;
  TimeMs arrived;
  Hash bill;
  std::string number;
  std::string person;
  std::string name;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  StayTimes times;
  std::vector<DraftInvoice> invoices;
  std::uint64_t total = 0;
  bool is_final = false;
  bool is_reversal = false;
  bool adds_base_cost = false;
  bool replaces = false;
  std::vector<DraftInvoice> void_invoices;
  std::vector<KeptCall> calls;
  DraftSource source{};

  FIELDS(KeptDraft){
      FIELD(arrived, "by this node's clock"),
      FIELD(bill, "BillHashes::bill"),
      FIELD(number, at_most(1024), "of the stay, as written"),
      FIELD(person, at_most(1024), "normalized person id"),
      FIELD(name, at_most(1024), "of the patient; may be empty"),
      FIELD(admitted_day, "civil day"),
      FIELD(discharged_day, "civil day"),
      FIELD(times, "of the stay"),
      FIELD(invoices, at_most(65536), "those that have a number"),
      FIELD(total, "minor units"),
      FIELD(is_final, "at its arrival, a report would have sent this very bill"),
      FIELD(is_reversal, "all its invoices are cancelled"),
      FIELD(adds_base_cost, "the option with which it was sent"),
      FIELD(replaces, "it took the place of a waiting draft"),
      FIELD(void_invoices, at_most(65536), "those that its file cancels or replaces"),
      FIELD(calls, at_most(65536), "of the national interface, sorted"),
  };
  ADDED_FIELD(source, "shows that it does not succeed a newer draft");
};

struct EndedDraft {
  Version<1> version;
  DraftState state = DraftState::outdated;
  TimeMs at;

  FIELDS(EndedDraft){FIELD(state, "why it ended"), FIELD(at, "when the node noticed that")};
};

inline constexpr Table<DraftKey, KeptDraft> kDrafts{166, "drafts", TableClass::transient};
inline constexpr Table<DraftId, std::string> kDraftFiles{167, "draft_files", TableClass::transient};
/// So that a sender's late retry does not bring an old draft back.
inline constexpr Table<DraftId, EndedDraft> kEndedDrafts{168, "ended_drafts",
                                                         TableClass::transient};

}  // namespace baolian::node
