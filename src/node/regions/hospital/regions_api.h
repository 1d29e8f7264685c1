/// The routes for stays and accounts across regions (docs/spec/regions.md).
#pragma once

#include "node/claims/hospital/counter/counter_api.h"
#include "node/regions/protocol/messages.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

struct SendStay {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/*/send",
      /// Insurers pay the patient by bank. If the centre does not answer, the node goes on by
      /// itself. A bill that the centre has rejected is sent again. Errors in the centre's preview
      /// stop the request with `confirmation_needed`.
      .summary = "Sends a reported stay to the region in which the patient is insured.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    EncounterId stay = {};
    std::string region = {};
    std::string form = {};
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(stay, "id of the stay", .place = Place::path),
        INPUT(region, "its code of six digits", .is_required = true),
        INPUT(form, "number of the form that allows the hospital to send the bill",
              .is_required = true, .max = regions::kFormBytesMax),
        ACCEPT_INPUT,
    };
  };
  using Out = Split;
};

struct FetchHomeLetters {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/*/letters",
      .summary = "Hands over the letters about a stay that another region settles.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  struct In {
    EncounterId stay = {};
    std::string language = "zh";
    std::string form = {};

    FIELDS(In){
        INPUT(stay, "id of the stay", .place = Place::path),
        INPUT(language, "zh or en; default: zh"),
        INPUT(form, "number of the form on which the person signed for the letters",
              .max = regions::kFormBytesMax),
    };
  };
  RECORD(Out,
      (std::vector<regions::PrintedLetter>, letters, "in the order of payers"),
      (std::vector<regions::MissingLetter>, letters_missing, "of insurers that gave none"));
};

RECORD(WaitingExport,
    (EncounterId, stay, "its id"),
    (std::string, region, "the code of its home"),
    (TimeMs, since_ms, "when it began to wait"),
    (OneOf<"office|clerk">, waits_for, "clerk: the clearing centre has rejected the bill"));

struct ListRegions {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/regions",
      .summary = "The directory of regions, and the stays whose messages wait.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (ChainId, chain_id, "of this node; a home is any other region with a clearing centre"),
      (std::vector<node::regions::Region>, regions, "by code"),
      (std::vector<WaitingExport>, waiting, "the oldest first"),
      (std::optional<node::regions::Region>, own_entry,
       "at a clearing centre: what the directories of other regions need"));
};

RECORD(StayDifference,
    (EncounterId, stay, "its id"),
    (std::string, stay_number, "as in the settlement breakdown"),
    (std::int64_t, credited_fen, "to the hospital, by the clearing centre's last breakdown"),
    (std::int64_t, in_accounts_fen, "the sum of its rows in all months"));

struct RegionAccount {
  static constexpr std::string_view kSchema = "RegionAccount";
  std::string party = {};
  std::string region = {};
  std::string name = {};
  std::optional<std::int64_t> sum_fen = {};
  std::string state = {};
  bool may_lack_stays = false;
  std::string failure = {};
  TimeMs as_of_ms = {};
  std::optional<std::int64_t> paid_fen = {};
  std::string reference = {};
  std::vector<regions::AccountRow> rows = {};
  std::string signed_answer = {};
  std::vector<StayDifference> differences = {};

  FIELDS(RegionAccount){
      FIELD(party, kAnyLength, "names the other side; empty if the hospital is not known"),
      FIELD(region, kAnyLength, "its code"),
      FIELD(name, kAnyLength, "of the home, or at a clearing centre of the hospital"),
      FIELD(sum_fen,
            "what the clearing centre owes; negative: what the hospital owes; null: not known"),
      FIELD_AS(OneOf<"unknown|open|due|overdue|paid|nothing_due">, state,
               "open: the month runs; unknown: the sum is not known to be complete"),
      FIELD(may_lack_stays, "the clearing centre has rows whose hospital it does not know"),
      FIELD(failure, kAnyLength, "why the clearing centre gave no answer now; empty if it did"),
      FIELD(as_of_ms, "time of the sum"),
      FIELD(paid_fen, "what the noted transfers have paid in all"),
      FIELD(reference, kAnyLength, "of that transfer"),
      FIELD(rows, kAnyLength, "the decisions behind the sum"),
      FIELD(signed_answer, kAnyLength, "at a hospital: the clearing centre's answer, as it came"),
      FIELD(differences, kAnyLength, "at a hospital: stays for which this sum may be wrong"),
  };
};

RECORD(RegionAccountList,
    (std::string, month, "such as 2026-03"),
    (std::string, due, "the last day for the transfers"),
    (std::string, currency, "ISO 4217"),
    (bool, is_office, "this node pays the sums"),
    (std::vector<RegionAccount>, accounts, "by region"));

struct ListRegionAccounts {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/regions/accounts",
      /// A hospital's node asks each home to which it has exported a stay.
      .summary =
          "What clearing centres and hospitals of different regions owe each other for a month.",
      .roles = {Role::data_officer, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In, (std::optional<std::string>, month, "such as 2026-03; default: this month"));
  using Out = RegionAccountList;
};

struct NoteRegionTransfer {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/regions/accounts",
      /// Without `amount_fen`, the present sum must be the one that this user was shown last.
      .summary = "Notes the bank transfer of one such account.",
      .roles = {Role::data_officer, Role::compliance},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
  };
  RECORD(In,
      (std::string, month, "such as 2026-03", .is_required = true),
      (std::string, party, "`party` or `name` of the account", .is_required = true),
      (std::string, reference, "of the bank", .is_required = true, .max = 128),
      (std::optional<std::uint64_t>, amount_fen, "what was transferred for this month in all"),
      (bool, hospital_pays, "that amount went from the hospital to the clearing centre"));
  using Out = RegionAccountList;
};

}  // namespace baolian::node::v1
