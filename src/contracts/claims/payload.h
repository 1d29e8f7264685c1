/// ClaimPayload version 1: the bill of one inpatient stay, as the parties to a claim exchange it
/// (docs/spec/formats.md; conversion from FHIR: docs/spec/bills.md). It is encoded canonically, not
/// as FHIR JSON. It is personal data in plaintext: it may exist only in memory and inside a sealed
/// record.
///
/// Amounts are whole minor units of the chain's currency, at most 2^63 - 1. An absent optional
/// value means "unknown", never zero. Civil days are counted from 1970-01-01 in the chain's fixed
/// UTC offset.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/claims/bill_facts.h"
#include "contracts/claims/operations.h"
#include "contracts/types.h"
#include "core/codec.h"
#include "core/ids.h"
#include "crypto/pedersen.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kSystemBytesMax = 256;      ///< identifier and code systems
inline constexpr std::uint32_t kIdentifierBytesMax = 128;  ///< numbers and codes
inline constexpr std::uint32_t kNameBytesMax = 1024;       ///< names of items and departments
inline constexpr std::uint32_t kInvoicesMax = 64;
inline constexpr std::uint32_t kItemsMax = 10'000;
inline constexpr std::uint32_t kDiagnosesMax = 256;
inline constexpr std::uint32_t kRecordsMax = 256;
inline constexpr std::uint32_t kProblemsMax = 512;

/// An identity number of a person, and the system that issued it.
struct PersonId {
  std::string system;
  std::string value;  ///< as the source wrote it; vault/subject_keys.h normalizes it

  FIELDS(PersonId){
      FIELD(system, between(1, kSystemBytesMax),
            "identifier system, one of genesis person_id_systems"),
      FIELD(value, between(1, kIdentifierBytesMax), "as the source wrote it"),
  };
};

enum class DiagnosisRole : std::uint8_t {
  unknown = 0,
  principal = 1,
  admission = 2,
  discharge = 3,
  chief_complaint = 4,
  comorbidity = 5,
  pre_operative = 6,
  post_operative = 7,
  billing = 8,
};
constexpr auto enum_names(DiagnosisRole) {
  return std::to_array<std::string_view>({"unknown", "principal", "admission", "discharge",
                                          "chief_complaint", "comorbidity", "pre_operative",
                                          "post_operative", "billing"});
}

/// One diagnosis with its original code. Code maps are applied elsewhere and never replace it.
struct Diagnosis {
  std::string system;
  std::string code;
  std::string version;
  DiagnosisRole role = DiagnosisRole::unknown;

  FIELDS(Diagnosis){
      FIELD(system, at_most(kSystemBytesMax), "code system"),
      FIELD(code, between(1, kIdentifierBytesMax), "original code"),
      FIELD(version, at_most(kIdentifierBytesMax),
            "version of the code system, empty if not stated"),
      FIELD(role, "what the diagnosis is for"),
  };
};

/// One invoice and the parts that each payer paid.
struct Invoice {
  std::string code;    ///< 票据代码; empty if the source has none
  std::string number;  ///< 票据号码
  std::optional<std::uint64_t> total;
  std::optional<std::uint64_t> basic_pool;       ///< 统筹
  std::optional<std::uint64_t> serious_illness;  ///< 大病
  std::optional<std::uint64_t> aid;              ///< 救助
  std::optional<std::uint64_t> account;          ///< 个人账户: counts as paid by the person
  std::optional<std::uint64_t> cash;
  std::optional<std::uint64_t> rest;
  std::optional<std::uint64_t> other_funds{};  ///< not encoded here: see ClaimPayload3

  FIELDS(Invoice){
      FIELD(code, at_most(kIdentifierBytesMax), "invoice code, may be empty"),
      FIELD(number, between(1, kIdentifierBytesMax), "invoice number"),
      FIELD(total, "minor units"),
      FIELD(basic_pool, "paid by basic insurance's pool"),
      FIELD(serious_illness, "paid by serious-illness insurance"),
      FIELD(aid, "paid by medical aid"),
      FIELD(account, "paid from the personal account"),
      FIELD(cash, "paid by the person"),
      FIELD(rest, "total less the parts above that are known"),
  };
};

/// Class of an item in the basic-insurance catalogue: A 甲, B 乙, C 丙 (outside).
enum class CatalogueClass : std::uint8_t { unknown = 0, a = 1, b = 2, c = 3 };
constexpr auto enum_names(CatalogueClass) {
  return std::to_array<std::string_view>({"unknown", "A", "B", "C"});
}

struct Item {
  std::uint16_t invoice = 0;  ///< index into ClaimPayload::invoices
  std::string code;
  std::string system;
  std::string name;
  std::optional<std::uint64_t> quantity_millionths;
  std::optional<std::uint64_t> amount;
  CatalogueClass catalogue_class = CatalogueClass::unknown;
  std::optional<std::uint64_t> self_pay;
  std::optional<std::uint32_t> day;
  std::string prescriber;

  FIELDS(Item){
      FIELD(invoice, "index into invoices, from 0"),
      FIELD(code, at_most(kIdentifierBytesMax), "may be empty"),
      FIELD(system, at_most(kSystemBytesMax), "code system"),
      FIELD(name, at_most(kNameBytesMax), "as printed"),
      FIELD(quantity_millionths, "quantity times 1,000,000"),
      FIELD(amount, "minor units"),
      FIELD(catalogue_class, "basic-insurance catalogue"),
      FIELD(self_pay, "minor units outside the catalogue"),
      FIELD(day, "civil date of the service"),
      FIELD(prescriber, at_most(kIdentifierBytesMax), "may be empty"),
  };
};

/// A contradiction or gap in the source. It is reported, never repaired. Numbers may be added,
/// never changed.
enum class ProblemCode : std::uint16_t {
  items_total_mismatch = 1,
  invoice_without_total = 2,
  no_invoice = 3,
  payment_parts_mismatch = 4,
  self_pay_exceeds_amount = 5,
  discharged_before_admitted = 6,
  time_without_hours = 7,
  diagnosis_without_code = 8,
  quantity_unreadable = 9,
  other_encounters_named = 10,
  currency_absent = 11,
  catalogue_class_unreadable = 12,
  base_cost_item_added = 13,
  item_date_incomplete = 14,  ///< only in version 2 of the payload
  possible_death = 15,        ///< set by the reporting node, since protocol version 4
};
constexpr auto enum_names(ProblemCode) {
  return std::to_array<std::string_view>(
      {"", "items_total_mismatch", "invoice_without_total", "no_invoice", "payment_parts_mismatch",
       "self_pay_exceeds_amount", "discharged_before_admitted", "time_without_hours",
       "diagnosis_without_code", "quantity_unreadable", "other_encounters_named", "currency_absent",
       "catalogue_class_unreadable", "base_cost_item_added", "item_date_incomplete",
       "possible_death"});
}

struct Problem {
  ProblemCode code = ProblemCode::no_invoice;
  std::int64_t detail = 0;  ///< meaning by code: docs/spec/bills.md, section 5

  FIELDS(Problem){
      FIELD(code, "what does not add up"),
      FIELD(detail, "a number whose meaning the code says"),
  };
};

/// "items_total_mismatch 7500".
std::string problem_text(const Problem& problem);

/// Opens the report's commitment to the person's SubjectId of audience care.
struct SubjectOpening {
  SubjectId subject;
  Salt salt;

  FIELDS(SubjectOpening){FIELD(subject, "SubjectId(care)"), FIELD(salt, "salt of the commitment")};
};

/// Opens the commitment C(amount, blinding) to the balance of one invoice.
struct BalanceOpening {
  std::uint64_t amount = 0;
  crypto::Scalar blinding;

  FIELDS(BalanceOpening){
      FIELD(amount, "B_0 in minor units"),
      FIELD(blinding, "r, non-zero mod L, little-endian"),
  };
};

/// Opens all commitments of the report of this stay.
struct ReportOpenings {
  SubjectOpening subject;
  Salt record_list_salt;
  std::vector<BalanceOpening> balances;

  FIELDS(ReportOpenings){
      FIELD(subject, "commitment to the subject"),
      FIELD(record_list_salt, "commitment to the list"),
      FIELD(balances, at_most(kInvoicesMax), "one for each invoice, same order"),
  };
};

/// Limits for the further codes of all items together, and of all diagnoses together.
inline constexpr std::uint32_t kItemCodesMax = 4 * kItemsMax;
inline constexpr std::uint32_t kDiagnosisCodesMax = 4 * kDiagnosesMax;

/// An additional code of an item or a diagnosis. Hospitals often state their own code besides the
/// national one.
struct FurtherCode {
  std::uint16_t index = 0;  ///< index of the item or diagnosis in the payload
  std::string system;
  std::string code;

  friend auto operator<=>(const FurtherCode&, const FurtherCode&) = default;
  FIELDS(FurtherCode){
      FIELD(index, "of the item or diagnosis, from 0"),
      FIELD(system, at_most(kSystemBytesMax), "code system"),
      FIELD(code, between(1, kIdentifierBytesMax), "original code"),
  };
};

/// Data that version 1 of the payload cannot contain.
struct BillAdditions {
  std::vector<FurtherCode> item_codes;
  std::vector<FurtherCode> diagnosis_codes;
  std::vector<std::uint16_t> credits;  ///< items whose amount and quantity are negative

  bool is_credit(std::size_t item) const { return std::ranges::binary_search(credits, item); }

  FIELDS(BillAdditions){
      FIELD(item_codes, set_of(kItemCodesMax), "codes of items beside the first"),
      FIELD(diagnosis_codes, set_of(kDiagnosisCodesMax), "codes of diagnoses beside the first"),
      FIELD(credits, set_of(kItemsMax),
            "items that were returned or discounts: their amount and quantity are negative"),
  };
};

/// The registration of a special disease (特病), which outpatient visits need.
struct SpecialDisease {
  std::string number;
  std::string code;

  FIELDS(SpecialDisease){
      FIELD(number, at_most(kIdentifierBytesMax), "of the registration"),
      FIELD(code, at_most(kIdentifierBytesMax), "of the disease"),
  };
};

struct Prescription {
  std::string hospital;
  std::string number;
  std::optional<std::uint32_t> day;
  std::optional<std::uint16_t> days_of_supply;

  FIELDS(Prescription){
      FIELD(hospital, at_most(kNameBytesMax), "who prescribed; may be empty"),
      FIELD(number, between(1, kIdentifierBytesMax), "of the prescription"),
      FIELD(day, "civil date on which it was written"),
      FIELD(days_of_supply, "of this filling"),
  };
};

/// Data that versions 1 and 2 of the payload cannot contain. Since protocol version 3.
struct BillDetails {
  ReportKind kind{ReportKind::inpatient_discharge};
  bool is_interim = false;
  bool is_at_counter = false;  ///< set by the reporting node, like the next two
  std::optional<std::uint64_t> refund{};
  Salt settlement_salt{};
  std::string settlement_number{};
  std::optional<SpecialDisease> registration{};
  std::optional<Prescription> prescription{};

  FIELDS(BillDetails){
      FIELD(kind, "what happened"),
      FIELD(is_interim, "the stay goes on; its end is the last invoiced day"),
      FIELD(is_at_counter, "the patient waited at the counter when this version was sent"),
      FIELD(refund, "what the hospital pays back; none = the fall of the open amount"),
      FIELD(settlement_salt, "of the commitment to the public settlement; zeros = there is none"),
      FIELD(settlement_number, at_most(kIdentifierBytesMax), "of the public funds; may be empty"),
      FIELD(registration, "of a special outpatient visit"),
      FIELD(prescription, "of a pharmacy sale"),
  };
};

/// Data that only version 4 of the payload contains. A bill that has it, even empty, has that
/// version.
struct BillContext {
  FactValues facts{};
  bool is_ordinary_visit = false;
  bool is_handed_in = false;

  FIELDS(BillContext){
      FIELD(facts, set_of(kStatedFacts.size()), "as stated"),
      FIELD(is_ordinary_visit, "outpatient or emergency; its kind is special_outpatient"),
      FIELD(is_handed_in, "the reporter checked the invoice of a hospital outside the network"),
  };
};

/// The kinds of the chain, and ordinary visits, which the chain does not tell from special ones.
enum class BillKind : std::uint8_t {
  inpatient_discharge = 1,
  special_outpatient = 2,
  pharmacy_sale = 3,
  therapy_course = 4,
  outpatient = 5,
};
constexpr auto enum_names(BillKind) {
  return std::to_array<std::string_view>({"", "inpatient_discharge", "special_outpatient",
                                          "pharmacy_sale", "therapy_course", "outpatient"});
}

struct ClaimPayload {
  Version<1> version;
  PersonId person;
  std::string encounter_number;
  TimeMs admitted;
  TimeMs discharged;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  std::string department;
  std::vector<Diagnosis> diagnoses;
  std::vector<Invoice> invoices;
  std::vector<Item> items;
  std::vector<RecordRef> records;  ///< the record list; set by the reporting node
  std::vector<Problem> problems;
  ReportOpenings openings;               ///< set by the reporting node
  BillAdditions additions;               ///< not encoded in version 1: see encode_bill()
  BillDetails details{};                 ///< not encoded in versions 1 and 2
  std::optional<BillContext> context{};  ///< not encoded in versions 1 to 3

  BillKind kind() const {
    const bool is_visit = context && context->is_ordinary_visit;
    return is_visit ? BillKind::outpatient : static_cast<BillKind>(details.kind);
  }
  bool is_handed_in() const { return context && context->is_handed_in; }

  FIELDS(ClaimPayload){
      FIELD(person, "whose stay it was"),
      FIELD(encounter_number, between(1, kIdentifierBytesMax),
            "the hospital's number of this one stay"),
      FIELD(admitted, "ms since 1970-01-01T00:00Z"),
      FIELD(discharged, "ms since 1970-01-01T00:00Z"),
      FIELD(admitted_day, "civil date, days since 1970-01-01"),
      FIELD(discharged_day, "civil date, days since 1970-01-01"),
      FIELD(department, at_most(kNameBytesMax), "may be empty"),
      FIELD(diagnoses, at_most(kDiagnosesMax), "principal first"),
      FIELD(invoices, at_most(kInvoicesMax), "one for each Claim"),
      FIELD(items, at_most(kItemsMax), "in invoice order"),
      FIELD(records, at_most(kRecordsMax), "the committed record list"),
      FIELD(problems, at_most(kProblemsMax), "said, never repaired"),
      FIELD(openings, "of the report's commitments"),
  };
};

/// Version 2 of the payload: version 1 plus the additions.
struct ClaimPayload2 {
  Version<2> version;
  ClaimPayload bill;
  BillAdditions additions;

  FIELDS(ClaimPayload2){FIELD(bill, "as in version 1"), FIELD(additions, "what it cannot express")};
};

/// Versions 3 and 4 of the payload.
struct ClaimPayload3 {
  Version<3> version;
  ClaimPayload bill;
  BillAdditions additions;
  BillDetails details;
  std::vector<std::optional<std::uint64_t>> other_funds;
  std::optional<BillContext> context{};

  FIELDS(ClaimPayload3){
      FIELD(bill, "as in version 1"),
      FIELD(additions, "as in version 2"),
      FIELD(details, "what these cannot express"),
      FIELD(other_funds, at_most(kInvoicesMax), "paid by further funds, for each invoice"),
  };
  ADDED_FIELD(context, "facts, and what the kind does not say");
};

/// What a bureau confirms of a bill.
struct PublicSettlement {
  Version<1> version;
  std::string number;
  std::string person;
  std::uint64_t total = 0;
  std::uint64_t basic_pool = 0;
  std::uint64_t serious_illness = 0;
  std::uint64_t aid = 0;
  std::uint64_t other_funds = 0;
  std::uint64_t class_c = 0;

  FIELDS(PublicSettlement){
      FIELD(number, at_most(kIdentifierBytesMax), "settlement number"),
      FIELD(person, at_most(kIdentifierBytesMax), "person id as the bill has it"),
      FIELD(total, "of all invoices, minor units"),
      FIELD(basic_pool, "paid by basic insurance's pool"),
      FIELD(serious_illness, "paid by serious-illness insurance"),
      FIELD(aid, "paid by medical aid"),
      FIELD(other_funds, "paid by further funds"),
      FIELD(class_c, "items outside of the catalogue, less returns"),
  };
};

/// Sums above kAmountMax count as kAmountMax.
PublicSettlement public_settlement(const ClaimPayload& payload);
/// commit("settlement", salt, canonical PublicSettlement): the value of ClaimsReport::settlement.
Commitment commit_settlement(const Salt& salt, const PublicSettlement& settlement);

/// The bytes to seal, in the lowest version that can express the bill.
Bytes encode_bill(const ClaimPayload& payload);

/// Decodes all versions. Returns: errors of decode(); Errc::bad_argument if additions name an item
/// or a diagnosis that does not exist.
Result<ClaimPayload> decode_bill(BytesView bytes);

/// The initial balance B_0 of an invoice: its open amount, the total less what public funds paid.
/// Unknown parts count as 0.
/// Returns: Errc::bad_amount if the total is unknown or less than these parts.
Result<std::uint64_t> initial_balance(const Invoice& invoice);

}  // namespace baolian::contracts
