/// What a person sees of a list before a command acts on it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"

namespace baolian::input {

struct ReadColumn {
  std::string letter = {};
  std::string title = {};
  std::string meaning = {};

  FIELDS(ReadColumn){
      FIELD(letter, at_most(UINT32_MAX), "as in a spreadsheet"),
      FIELD(title, at_most(UINT32_MAX), "its heading"),
      FIELD(meaning, at_most(UINT32_MAX), "as in `columns`; `rows`: it chooses the rows"),
  };
};

struct UnreadColumn {
  std::string letter = {};
  std::string title = {};
  bool is_known = false;
  bool is_personal = false;
  std::vector<std::string> values = {};
  bool has_more = false;

  FIELDS(UnreadColumn){
      FIELD(letter, at_most(UINT32_MAX), "as in a spreadsheet"),
      FIELD(title, at_most(UINT32_MAX), "its heading"),
      FIELD(is_known, "its heading or `columns` says that it changes nothing"),
      FIELD(is_personal, "it has particulars of persons, which do not belong in a log"),
      FIELD(values, list_of_bytes(UINT32_MAX, UINT32_MAX),
            "up to 20 different ones, with long numbers masked"),
      FIELD(has_more, "it has further values"),
  };

  /// Words come before numbers, which differ in each row and would crowd them out.
  void add(std::string_view cell);
};

struct ListDoubt {
  std::string kind = {};
  std::string text = {};

  FIELDS(ListDoubt){
      FIELD(kind, at_most(UINT32_MAX),
            "`unknown_row`, `other_total`, `heading_note`, `ignored_refusal` or `no_death_stated`"),
      FIELD(text, at_most(UINT32_MAX), "the line or column, and what it says"),
  };
};

struct ListPreview {
  std::string purpose = {};
  std::string action = {};
  std::string file = {};
  std::string encoding = {};
  std::uint64_t persons = 0;
  std::uint64_t refused = 0;
  std::vector<ReadColumn> columns = {};
  std::vector<UnreadColumn> unread = {};
  std::vector<std::string> skipped = {};
  std::vector<ListDoubt> doubts = {};
  bool needs_accept = false;
  Hash fingerprint = {};
  std::vector<std::string> heading = {};

  FIELDS(ListPreview){
      FIELD(purpose, at_most(UINT32_MAX), "for a `layout` of /v1/senders"),
      FIELD(action, at_most(UINT32_MAX), "what is done with the persons, in English"),
      FIELD(file, at_most(UINT32_MAX), "its name, which is not read"),
      FIELD(encoding, at_most(UINT32_MAX), "of a text; `xlsx` for a workbook"),
      FIELD(persons, "rows that are taken"),
      FIELD(refused, "rows"),
      FIELD(columns, at_most(UINT32_MAX), "that are read"),
      FIELD(unread, at_most(UINT32_MAX), "the other columns that have content"),
      FIELD(skipped, list_of_bytes(UINT32_MAX, UINT32_MAX), "sheets and rows"),
      FIELD(doubts, at_most(UINT32_MAX), "what may change the list's meaning; the first 20"),
      FIELD(needs_accept, "an unknown column has content, or there are doubts"),
      FIELD(fingerprint, "of the file's bytes, the options and this preview, for `accept`"),
      FIELD(heading, list_of_bytes(UINT32_MAX, UINT32_MAX),
            "of a check with options: for a `layout` of /v1/senders"),
  };
};

/// The beginning of a cell, without the end of a long number.
std::string shown_cell(std::string_view cell);

}  // namespace baolian::input
