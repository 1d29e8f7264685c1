/// The auditor's requests about employees.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/audit/api/access_answers.h"

namespace baolian::node::v1 {

RECORD(EmployeeInput,
    (std::string, employee,
     "8 or more digits of a user id or reader code; of own staff also the name",
     .is_required = true, .max = 256),
    (std::optional<InstitutionId>, institution,
     "the employer; needed for a reader code that no list of staff here has"),
    (std::uint64_t, from_ms, "start of the period"),
    (std::optional<std::uint64_t>, to_ms, "its end, not included"),
    (std::uint64_t, after, "`next` of the previous page"));

struct Employee {
  static constexpr std::string_view kSchema = "Employee";
  InstitutionId institution{};
  std::string institution_name{};
  std::optional<MemberId> member{};
  std::string code{};
  std::optional<std::string> member_name{};

  FIELDS(Employee){
      FIELD(institution, "the employer"),
      FIELD(institution_name, kAnyLength, "its name"),
      FIELD(member, "null: the employee has only logins in the employer's own systems"),
      FIELD(code, kAnyLength, "of the reader in reported accesses, or its first digits"),
      OMITTED_FIELD(member_name, "only of own staff"),
  };
};

RECORD(EmployeePage,
    (Employee, employee, "whom the answer is about"),
    (Inline<AuditPeriod>, period, ""),
    (std::vector<LeftOut>, left_out, "what the answer lacks; the same on each page"),
    (std::uint64_t, unattributed, "the employer's rows of this page whose employee is not known"),
    (Height, access_height, "block that records the question; 0: the staff log does"),
    (std::optional<std::uint64_t>, next, "continue with this `after`, also if the page is empty"));

struct EmployeeAccesses {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/employee",
      /// The bureau and the regulator may ask about the staff of every institution.
      .summary = "All accesses by one employee.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = EmployeeInput;
  RECORD(Out,
      (Inline<EmployeePage>, page, ""),
      (std::vector<NamedAccess>, accesses,
       "also refused ones, and a service account's for the employee"),
      (std::vector<ReportedRow>, reported, "in the employer's own systems"),
      (std::vector<ReportingSystem>, systems, "of the employer"),
      (std::vector<NamedStaffEntry>, entries, "of the staff log; only of own staff"),
      (std::vector<ChainList>, lists, "the employer's complete lists, for evidence"));
};

enum class Involvement : std::uint8_t { form = 1, code = 2, list = 3, signature = 4, named = 5 };
constexpr auto enum_names(Involvement) {
  return std::array<std::string_view, 6>{"", "form", "code", "list", "signature", "named"};
}

struct ActingEmployee {
  MemberId member{};
  Involvement by{Involvement::form};
  std::optional<std::string> member_name{};

  FIELDS(ActingEmployee){
      FIELD(member, "the employee"),
      FIELD(by, "`signature` and `named` are on the chain; this node states the others"),
      OMITTED_FIELD(member_name, "only of own staff"),
  };
};

/// An operation in the name of a person.
struct ActForPerson {
  static constexpr std::string_view kSchema = "ActForPerson";
  TimeMs time_ms{};
  Height height{};
  std::uint32_t leaf = 0;
  std::string operation{};
  std::string institution_name{};
  bool signed_by_person = false;
  Hash about{};
  std::vector<ActingEmployee> employees{};
  std::optional<std::string> grantee_name{};
  std::optional<std::string> attested_by_name{};
  std::optional<TimeMs> revoked_ms{};

  FIELDS(ActForPerson){
      FIELD(time_ms, "of its block"),
      FIELD(height, "for evidence"),
      FIELD(leaf, "for evidence"),
      FIELD(operation, kAnyLength, "such as consent.give"),
      FIELD(institution_name, kAnyLength, "of the sender"),
      FIELD(signed_by_person, "with the key that is registered for the person"),
      FIELD(about, "the consent or claim"),
      FIELD(employees, kAnyLength, "whom the chain names, and those of this institution"),
      OMITTED_FIELD(grantee_name, "of a consent"),
      OMITTED_FIELD(attested_by_name, "if the consent took effect by this operation"),
      OMITTED_FIELD(revoked_ms, "of such a consent"),
  };
};

struct AttestedByEmployee {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/attested",
      /// Only for own staff. The period is that in which the consents took effect.
      .summary = "All consents that one employee attested.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = EmployeeInput;
  RECORD(Out,
      (Inline<EmployeePage>, page, ""),
      (std::vector<ActForPerson>, acts, "one for each consent"));
};

struct WhoActed {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/who-acted/*",
      .summary = "Who attested or revoked a consent, or withdrew a claim.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, id, "of the consent or claim, or its first 8 digits", .place = Place::path));
  RECORD(Out,
      (std::vector<ActForPerson>, acts, "in the order of time"),
      (std::vector<LeftOut>, left_out, "what the answer lacks"));
};

}  // namespace baolian::node::v1
