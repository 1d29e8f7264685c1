#include "node/audit/employees/employees.h"

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/membership/membership.h"
#include "contracts/state_keys.h"
#include "node/records/access/record_access.h"
#include "node/records/reports/kept_rows.h"

namespace baolian::node::audit {
namespace {

constexpr std::size_t kReaderDigitsMin = 8;
constexpr std::size_t kReaderDigits = 2 * contracts::AccessReader::kSize;

/// In lower case; empty if the text cannot be the beginning of an id.
std::string digits_of_employee(const std::string& text) {
  const auto bytes = from_hex(text.size() % 2 == 0 ? text : text + "0");
  return bytes && text.size() >= kReaderDigitsMin ? to_hex(*bytes).substr(0, text.size()) : "";
}

/// The names of those who fit in the hospital's list of staff, by reader code.
Result<std::map<std::string, std::string>> listed_readers(const LocalStore& store,
                                                          const std::string& text) {
  const std::string digits = digits_of_employee(text);
  TRY(const auto logins, store.scan(kLogReaders, std::nullopt, LocalStore::kAllRows));
  std::map<std::string, std::string> out;
  for (const auto& login : logins) {
    for (const LoginHolder& holder : login.value.holders) {
      if (holder.name == text || (!digits.empty() && holder.code.hex().starts_with(digits)))
        out[holder.code.hex()] = holder.name;
    }
  }
  return out;
}

Result<void> add_fitting_staff(const Services& services, const InstitutionId& employer,
                               const std::string& text, std::vector<v1::Employee>& out) {
  const bool is_own = employer == services.self;
  const std::string digits = digits_of_employee(text);
  const std::string employer_name = institution_name(services.state(), employer);
  std::map<std::string, std::string> readers;
  if (is_own) {
    TRY(readers, listed_readers(services.store, text));
  }
  ledger::for_each_row(
      services.state(), contracts::keys::member_ids(employer), [&](const ledger::KeyValue& row) {
        const auto id = contracts::keys::last_id<MemberId>(row.key);
        v1::Employee one{employer, employer_name, id, id.hex().substr(0, kReaderDigits)};
        if (is_own) one.member_name = or_throw(services.store.get(kMemberNames, id));
        const bool is_listed = readers.erase(one.code) > 0;
        if (is_listed || one.member_name == text ||
            (!digits.empty() && id.hex().starts_with(digits)))
          out.push_back(std::move(one));
      });
  for (const auto& [code, name] : readers) {
    out.push_back({employer, employer_name, std::nullopt, code, name});
  }
  return ok();
}

}  // namespace

Result<v1::Employee> find_employee(const Services& services, const std::string& text,
                                   const std::optional<InstitutionId>& institution) {
  if (text.empty()) return api::bad_body("name the employee");
  std::vector<InstitutionId> employers = {institution.value_or(services.self)};
  if (!is_authority(services) && employers.front() != services.self) {
    return fail(Errc::not_authorized,
                "only the bureau and the regulator ask about the staff of other institutions");
  }
  if (!contracts::find_institution(services.state(), employers.front())) {
    return fail(Errc::not_found, "no institution of this chain has that id");
  }
  if (!institution && is_authority(services)) employers = all_institutions(services.state());
  std::vector<v1::Employee> found;
  for (const InstitutionId& id : employers) TRY(add_fitting_staff(services, id, text, found));
  if (found.size() == 1) return std::move(found.front());
  if (!found.empty()) {
    std::string codes;
    for (const v1::Employee& one : found) codes.append(" ").append(one.code);
    return api::bad_body("several employees fit; name the institution, or give one id:" + codes);
  }
  const std::string digits = digits_of_employee(text);
  if (institution && !digits.empty() && digits.size() <= kReaderDigits) {
    return v1::Employee{*institution, institution_name(services.state(), *institution),
                        std::nullopt, digits};
  }
  return fail(Errc::not_found,
              "no employee has this name or id. A node knows only the names of its own staff. For "
              "the code of a reported reader, name the institution too");
}

void add_older_blocks(const ledger::Chain& chain, TimeMs from,
                      std::vector<v1::LeftOutRow>& left_out) {
  const Height first = std::max(chain.first_block(), chain.base().next());
  if (first.value <= 1) return;
  const auto last_lacking = chain.header(Height{first.value - 1});
  if (!last_lacking || from <= last_lacking->timestamp)
    left_out.push_back(left_out_row("older_blocks"));
}

Result<v1::EmployeePage> begin_page(const ApiCall& call, const char* question,
                                    v1::Employee employee, const Window& window) {
  const Services& services = call.services;
  v1::EmployeePage out;
  TRY(out.access_height, services.access.record_question(call.member, question, employee.code));
  out.period = period_of(window);
  add_older_blocks(services.chain, window.from, out.left_out);
  if (employee.institution == services.self) TRY(add_lost_entries(services, window, out.left_out));
  out.employee = std::move(employee);
  return out;
}

}  // namespace baolian::node::audit
