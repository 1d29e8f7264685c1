#include "node/claims/hospital/duplicates/check_marks.h"

#include "contracts/calendar.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/inbox/inbox_store.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

Salt owner_of_marks(const Services& services, std::string_view number) {
  return name_of(services, number, "owner of marks");
}

Salt stay_of_file(const Services& services, std::string_view number, const std::string& person) {
  return name_of(services, number, "marks of " + patient_as_number(person));
}

Result<void> erase_file_marks(const Services& services, const EncounterId& stay, Changes& changes) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  const auto person = ClaimantIndex(services.store).find(stay);
  if (!reported || !person) return ok();
  TRY(const auto times, services.store.get(kStayTimes, reported->record_list));
  if (!times) return ok();
  const auto offset = services.genesis.utc_offset_minutes;
  const std::uint32_t first_day = contracts::civil_day(times->admitted, offset);
  const std::uint32_t last_day = contracts::civil_day(times->discharged, offset);
  const std::string number = stay_number(services, stay, reported->record_list);
  const Salt own = stay_of_file(services, number, *person);
  for (const FileMarks& table : {kCancelledInvoices, kBillConfirmations, kFileDoubts}) {
    for (const std::string& owner : {number, patient_as_number(*person)}) {
      TRY(const auto rows, services.store.scan_of(table, owner_of_marks(services, owner)));
      for (const auto& [key, file] : rows) {
        if (file.stay == own && file.first_day <= last_day && first_day <= file.last_day)
          changes.erase(table, key);
      }
    }
  }
  return ok();
}

}  // namespace

std::string patient_as_number(const std::string& person) {
  return "patient " + vault::normalize_person_id(person);
}

FileMark file_mark(const Services& services, const FileMarks& table, std::string_view number,
                   const Salt& fact) {
  return {table, owner_of_marks(services, number), fact};
}

FileMark file_mark(const Services& services, const FileMarks& table,
                   const contracts::ClaimPayload& bill, const std::string& text) {
  const std::string& number = bill.encounter_number;
  return file_mark(services, table, number, name_of(services, number, text));
}

Result<void> forget_check_marks(const Services& services, const EncounterId& stay) {
  Changes changes;
  for (const StayMarks& table : {kChargesOfBills, kReceiptTotals, kSeenByClerks}) {
    TRY(const auto keys, services.store.keys_of(table, {stay}));
    for (const auto& key : keys) changes.erase(table, key);
  }
  TRY(erase_file_marks(services, stay, changes));
  TRY(forget_inbox_of_stay(services, stay, changes));
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
