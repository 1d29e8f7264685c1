/// The route for an uploaded list of persons (docs/integrate/api.md).
#pragma once

#include "formats/input/lists/person_list.h"
#include "node/insurance/policies/enrolment_api.h"
#include "node/runtime/senders/senders_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

RECORD(ImportedColumn,
    (std::string, name, "what it holds"),
    (std::string, letter, "as in a spreadsheet"));

RECORD(ImportedLine,
    (std::uint64_t, line, "of the file, from 1"),
    (std::vector<std::string>, cells, "as they were read"),
    (input::LineResult, result, "what became of it"),
    (std::string, code, "of the reason"),
    (std::string, reason, "in English"),
    (std::string, reason_zh, "in Chinese"));

struct ImportPolicies {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/import",
      /// The list has at most 2 MiB and 10,000 rows. `refused_base64` has the refused lines as
      /// .xlsx.
      /// The node asks for consents with the purpose `HPAYMT` and the classes `bill`,
      /// `clinical_summary` and `document`. The bureau's list must cover all of them until
      /// `consent_to`. Otherwise the person is insured, but the consent has no effect
      /// (`beyond_evidence`).
      .summary = "Checks or imports a list of persons, and gives the result of each line.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,  // goes on with what is still open
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    std::string_view file_base64 = {};
    std::optional<std::string> file_name = {};
    std::string product = {};
    EnrolmentChoices choices = {};
    std::optional<std::string> from = {};
    std::string to = {};
    std::string premium_class = {};
    std::string columns = {};
    std::string rows = {};
    std::string sheet = {};
    std::string encoding = {};
    std::string sender = {};
    bool check = false;
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(file_base64, "the list; 2 MiB and 10,000 rows at most", .is_required = true),
        INPUT(file_name, "its name"),
        INPUT(product, "its id", .is_required = true),
        INLINE_FIELDS(choices),
        INPUT(from, "first day of cover, for lines without one"),
        INPUT(to, "last day of cover", .is_required = true),
        NAMED_INPUT("class", premium_class, "id or name, for lines without one"),
        INPUT(columns, "as --columns of baolian policy import"),
        INPUT(rows, "as --rows of that command"),
        INPUT(sheet, "as --sheet of that command"),
        SENDER_INPUTS,
        INPUT(check, "only checks the list, and needs no `accept`"),
        ACCEPT_INPUT,
    };
  };
  RECORD(Out,
      (bool, checked, "it was only a check"),
      (std::uint64_t, heading_line, "0: the list has no heading"),
      (std::vector<std::string>, heading, "its cells"),
      (std::vector<ImportedColumn>, columns, "that were read"),
      (std::vector<ImportedLine>, lines, "of the file, in order"),
      (input::ListCounts, counts, "of the results"),
      (std::vector<std::string>, left_out, "parts of the file that were not used"),
      (input::ListPreview, preview, "what was read and what was not"),
      (Omitted<std::string>, refused_base64, "a workbook with the refused lines"));
};

}  // namespace baolian::node::v1
