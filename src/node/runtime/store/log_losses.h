/// What is lacking in the access logs of this institution's systems, or in what the node knows of
/// its own reports.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::access_log {
struct Issuers;
struct UnreadableLines;
}  // namespace baolian::access_log

namespace baolian::node {

struct ForgottenRows;
struct KeptSender;

inline constexpr Table<SystemId, access_log::UnreadableLines> kUnreadableLines{
    215, "unreadable_lines", TableClass::permanent};
/// By system and the beginning of the civil day.
inline constexpr Table<std::pair<SystemId, TimeMs>, ForgottenRows> kForgottenRows{
    216, "forgotten_rows", TableClass::work};
/// By the mark of host and program.
inline constexpr Table<LogMark, KeptSender> kLogSenders{217, "log_senders", TableClass::work};
inline constexpr Table<SystemId, access_log::Issuers> kLogIssuers{218, "log_issuers",
                                                                  TableClass::permanent};

}  // namespace baolian::node
