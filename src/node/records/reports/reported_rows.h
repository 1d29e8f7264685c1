/// What answers say about reported accesses, about the systems that report them, and about gaps.
#pragma once

#include "contracts/records/access_report.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(LeftOutRow,
    (std::string, what, "a code for what the list lacks"),
    (std::optional<InstitutionId>, institution, "that has it"),
    (std::optional<std::string>, institution_name, "its name"),
    (Omitted<std::string>, standing, "of that institution in the consortium"),
    (Omitted<TimeMs>, from_ms, "start of the time that is left out"),
    (Omitted<TimeMs>, to_ms, "its end"),
    (Omitted<std::vector<RecordId>>, records, "that it concerns"));
using LeftOut = Named<"LeftOut", LeftOutRow>;

using NamedAccessKind = Named<"AccessKind", contracts::AccessKind>;

RECORD(ShownReportedRow,
    (TimeMs, time_ms, "minute of the first access"),
    (TimeMs, before_ms, "all its accesses were before this time"),
    (InstitutionId, reader, "whose system it is"),
    (std::string, reader_name, "its name"),
    (std::optional<contracts::AccessReader>, code, "of the employee's login"),
    (std::optional<MemberId>, member, "who has that code"),
    (Omitted<std::string>, member_name, "only of own staff"),
    (std::vector<NamedRole>, roles, "of that user"),
    (OneOf<"person|program">, read_by, "who read"),
    (NamedAccessKind, kind, "what the reader did"),
    (std::uint64_t, count, "accesses of this row"),
    (contracts::AccessPseudonym, pseudonym, "of the person in the report"),
    (std::string, system, "its name"),
    (std::uint64_t, report, "number of the report"),
    (Height, height, "of the report's block"),
    (std::uint64_t, leaf, "its place in the block"),
    (Omitted<OneOf<"to_other_person|in_part">>, corrected,
     "the hospital has since given these accesses, or some of them, to another person"));
using ReportedRow = Named<"ReportedRow", ShownReportedRow>;

RECORD(SystemAtNode,
    (TimeMs, complete_until_ms, "the node has all lines before this time"),
    (std::optional<std::uint64_t>, missing, "lines; null if the log does not number them"),
    (std::uint64_t, unassigned, "accesses that wait for the person's number"),
    (std::uint64_t, queued, "accesses for the next report"),
    (std::uint64_t, waiting, "accesses whose time is yet to come"),
    (std::vector<std::string>, issuers, "whose ids the list of patients has"),
    (std::vector<std::string>, warnings, "for the administrator"));

RECORD(ShownSystem,
    (InstitutionId, institution, "whose system it is"),
    (std::string, institution_name, "its name"),
    (std::string, system, "its name"),
    (OneOf<"reporting|overdue|ended">, state, "overdue: `due_ms` has passed"),
    (std::uint64_t, reports, "on the chain"),
    (TimeMs, complete_from_ms, "the first day with a row, or 0"),
    (TimeMs, complete_until_ms, "all accesses before this time are reported"),
    (std::optional<TimeMs>, due_ms, "of the next report"),
    (std::uint64_t, missing, "lines that its log lacks, as last reported"),
    (std::uint64_t, unassigned, "accesses without a person, as last reported"),
    (Omitted<SystemAtNode>, at_node, "of an own system: what this node has"));
using ReportingSystem = Named<"ReportingSystem", ShownSystem>;

/// The part of a person's list. Answers declare it as Inline<std::optional<ReportedAccesses>>.
RECORD(ReportedAccesses,
    (std::vector<ReportedRow>, reported, "accesses in the institutions' own systems"),
    (std::uint64_t, reported_listed,
     "appearances in the results of searches that have no row here"),
    (Omitted<TimeMs>, reported_more_from_ms, "where a longer list goes on"),
    (std::vector<ReportingSystem>, systems, "that report accesses"),
    (std::uint64_t, hospitals_without_log, "hospitals that have no such system"));

}  // namespace baolian::node::v1
