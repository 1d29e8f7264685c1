/// The routes that store, list and open the records of a vault.
#pragma once

#include "node/records/emergency/emergency_api.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(RecordAndVersion,
    (RecordId, record, "its id"),
    (std::uint32_t, version, "of the record, from 1"));

struct PutRecord {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/records",
      /// `class` is `document` by default.
      .summary = "Seals a medical record and registers it.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::by_operation,
      .allows_token = true,
  };
  RECORD(In,
      (PersonInput, person, "the patient", .is_required = true),
      (std::optional<contracts::RecordClass>, class_, "of the record; default: document"),
      (std::optional<std::uint64_t>, level, "of sensitivity, 1 to 5; default 3",
       .is_positive = true, .max = 5),
      (std::string_view, content_base64, "the record", .is_required = true));
  RECORD(Out,
      (Inline<WriteReceipt>, written, ""),
      (Inline<RecordAndVersion>, record, ""),
      (Commitment, commitment, "to its content, as on the chain"));
};

struct ListRecords {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/records",
      /// Sorted by id, with all versions of a record on one page. `held_as` is `own` or
      /// `received`.
      /// Without `limit`, the answer has all records.
      .summary = "The records in the vault of this node.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows of a page; default: all", .is_positive = true),
      (std::optional<RecordId>, after, "`next` of the page before"));
  RECORD(Row,
      (Inline<RecordAndVersion>, record, ""),
      (NamedRecordClass, class_, "of the record"),
      (std::uint32_t, level, "of sensitivity, 1 to 5"),
      (InstitutionId, custodian, "who registered it"),
      (std::string, custodian_name, "as on the chain"),
      (OneOf<"own|received">, held_as, "received: a copy of another institution's record"));
  RECORD(Out,
      (std::vector<Row>, records, "one row for each version"),
      (std::optional<RecordId>, next, "for `after`; null on the last page"));
};

RECORD(RecordAccessInput,
    (RecordId, record, "id of the record, or of a claim for its bill", .place = Place::path),
    (std::optional<contracts::Purpose>, purpose, "such as TREAT; only an emergency needs none"),
    (std::optional<std::uint64_t>, version, "default: the newest", .is_positive = true,
     .max = UINT32_MAX),
    (std::string, treatment_of, "the patient's number; a bill is then answered as `treatment`"),
    (std::optional<std::string>, emergency, "the reason: one line, at most 192 bytes"),
    (std::optional<PersonInput>, person, "with `emergency`: the patient"));

RECORD(RecordAccessReceipt,
    (Inline<WriteReceipt>, written, ""),
    (std::string, code, "ok, or the reason of a denial"),
    (Inline<RecordAndVersion>, record, ""),
    (Omitted<std::string>, advice, "why there is no content, and what to do"));

struct ReadRecord {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/records/*/read",
      /// A claim's id stands for its bill, and the answer then names the claim's `papers`. A bill
      /// comes in the [canonical encoding](../spec/formats.md); `baolian --json claim bill` prints
      /// it as JSON. `registration` names the registration or stay in which the patient is treated.
      /// The chain gets a commitment to it. The node refuses a reported stay of another person, but
      /// cannot always tell if that stay has no claim.
      .summary = "Opens a record of this vault.",
      .roles = kAnyMember,
      .retry = Retry::by_operation,
      .records_access = true,
      .is_frequent = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<RecordAccessInput>, access, ""),
      (std::string, registration,
       "for an own record: number of the patient's present stay; 128 bytes at most"));
  RECORD(Out,
      (Inline<RecordAccessReceipt>, access, ""),
      (OneOf<"read|denied">, outcome, "as the chain has recorded it"),
      (Omitted<std::vector<RecordAndVersion>>, papers, "for a claim: its further documents"),
      (Omitted<std::string>, content_base64, "the record"),
      (Omitted<Treatment>, treatment, "in place of a bill, with `treatment_of` or `emergency`"));
};

RECORD(StagesOfRequest,
    (std::uint64_t, granted, "until the chain granted it"),
    (Omitted<std::uint64_t>, received, "until the record arrived"));

struct RequestRecord {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/records/*/request",
      /// A claim's id stands for its bill. Afterwards `read` opens the copy. If the custodian does
      /// not deliver within 30 seconds, the answer is `timed_out`, and the copy can still arrive.
      /// While a large record is arriving, the answer is `busy`. Repeat with the same id within two
      /// minutes to go on waiting. For `HPAYMT`, the legal basis is the claim that names the
      /// record, otherwise a consent. An insurer's consents are under its own pseudonym of the
      /// person, so it gets other records only as documents of a claim.
      .summary = "Fetches a record from its custodian.",
      .roles = kAnyMember,
      .retry = Retry::by_operation,
      .records_access = true,
      .allows_token = true,
  };
  using In = RecordAccessInput;
  RECORD(Out,
      (Inline<RecordAccessReceipt>, access, ""),
      (OneOf<"granted|denied">, outcome, "as the chain has recorded it"),
      (Omitted<GrantId>, grant, "its id"),
      (Omitted<StagesOfRequest>, stages_ms, "time since the request"),
      (Omitted<std::string>, content_base64, "the record"),
      (Omitted<Treatment>, treatment, "in place of a bill, with `treatment_of` or `emergency`"));
};

}  // namespace baolian::node::v1
