/// The route that reads an uploaded list (docs/spec/tables.md).
#pragma once

#include "formats/input/lists/list_reader.h"
#include "node/insurance/policies/list_confirmation.h"
#include "node/runtime/senders/senders_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

RECORD(CheckedListLine,
    (std::uint64_t, line, "of the file, from 1"),
    (std::vector<std::string>, cells, "as they were read"),
    (std::string, person, "empty: the line is refused"),
    (Omitted<std::string>, code, "of the reason"),
    (Omitted<std::string>, reason, "why it is refused, in English"),
    (Omitted<std::string>, reason_zh, "in Chinese"),
    (Omitted<std::string>, guardian, "who agreed for a child"),
    (Omitted<std::uint64_t>, paid_fen, "the premium that the line states"),
    (Omitted<std::string>, died_on, "in a list of deaths"));

RECORD(NoPeriod,
    (Omitted<std::string>, begins_by, "never set"),
    (Omitted<std::string>, lasts_until, "never set"));

struct CheckList {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/lists/check",
      /// Send the resulting `lines` to `POST /v1/agreed-lists`, or with `period` to `POST
      /// /v1/policies/received`.
      .summary = "Reads a list of agreements, premiums received or deaths. Stores nothing.",
      .roles = {Role::data_officer, Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    std::string_view file_base64 = {};
    std::optional<std::string> file_name = {};
    std::string purpose = {};
    std::optional<std::string> to = {};
    std::string columns = {};
    std::string rows = {};
    std::string sheet = {};
    std::string encoding = {};
    std::string sender = {};
    bool preview = false;
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(file_base64, "the list; 2 MiB and 10,000 rows at most", .is_required = true),
        INPUT(file_name, "its name"),
        INPUT(purpose, "`agreed`, `received` or `deaths`", .is_required = true),
        INPUT(to, "for `agreed`: the last day of the consents"),
        INPUT(columns, "as --columns of baolian consent agreed"),
        INPUT(rows, "as --rows of that command"),
        INPUT(sheet, "as --sheet of that command"),
        SENDER_INPUTS,
        INPUT(preview, "the caller shows `preview` to a person and asks, so it needs no `accept`"),
        ACCEPT_INPUT,
    };
  };
  RECORD(Out,
      (std::vector<CheckedListLine>, lines, "about persons"),
      (NoPeriod, period, "empty: titles are not read for periods"),
      (std::vector<std::string>, notes, "columns and rows that were used or left out"),
      (input::ListPreview, preview, "what was read and what was not"));
};

}  // namespace baolian::node::v1
