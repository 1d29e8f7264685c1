#include "node/consortium/maintenance/required_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "contracts/catalog/state.h"
#include "contracts/claims/state.h"
#include "contracts/membership/state.h"
#include "contracts/policies/state.h"
#include "contracts/records/state.h"
#include "contracts/state_keys.h"
#include "core/clock.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using ledger::AuditStore;
using ledger::Damage;
using ledger::Family;

constexpr std::size_t kRowsAtStart = 20'000;
constexpr std::size_t kShownDigits = 12;  // of an id in a sentence; RequiredFiles has all of them

bool is_file(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

std::string vault_name(const contracts::RecordRef& record) {
  return record.record.hex() + "." + std::to_string(record.version);
}

/// A record that was destroyed after its erasure is not missing.
bool has_record_or_marker(const std::string& data, const std::string& name) {
  const std::string stem = data + "/vault/records/" + name;
  return is_file(stem + ".sealed") || is_file(stem + ".erased");
}

/// Whether all programs that could write this chain keep such files.
enum class KeptBy : std::uint8_t {
  all_programs,
  later_programs,  ///< not by release 0.1
};

/// Counts the files of one kind.
class Part {
 public:
  Part(std::string name, std::string directory, KeptBy kept_by = KeptBy::all_programs)
      : name_(std::move(name)), directory_(std::move(directory)), kept_by_(kept_by) {}

  const std::string& directory() const { return directory_; }
  /// Other systems of the institution may have these files. What is missing is then no finding.
  void may_be_elsewhere() { may_be_elsewhere_ = true; }

  /// `at`: when the chain learned of it.
  void add(std::string name, TimeMs at, bool is_here) {
    ++required_;
    if (!is_here) {
      missing_.push_back({at, std::move(name)});
    } else if (!oldest_here_ || at < *oldest_here_) {
      oldest_here_ = at;
    }
  }

  RequiredFiles finish(ledger::AuditReport& report) {
    if (kept_by_ == KeptBy::later_programs) leave_out_earlier(report);
    RequiredFiles out{name_, directory_, required_, missing_.size(), {}};
    if (missing_.empty()) return out;
    std::string names;
    for (const Missing& one : missing_) {
      if (out.first_missing.size() == RequiredFiles::kNamedMax) break;
      names += (names.empty() ? "" : ", ") + one.name.substr(0, kShownDigits);
      out.first_missing.push_back(one.name);
    }
    if (missing_.size() > out.first_missing.size()) names += ", ...";
    std::string what = std::to_string(missing_.size()) + " of " + std::to_string(required_) + " " +
                       name_ + " are missing: " + names;
    if (may_be_elsewhere_) {
      report.remark(directory_ + "/: " + what +
                    ". This institution has other systems that register records: if they keep "
                    "these, nothing is lost");
    } else {
      report.found_many(missing_.size(), Damage::missing, std::nullopt, directory_ + "/",
                        std::move(what));
    }
    return out;
  }

 private:
  struct Missing {
    TimeMs at;
    std::string name;
  };

  /// The program wrote such files from its upgrade on, so older ones were never there.
  void leave_out_earlier(ledger::AuditReport& report) {
    const std::size_t before = missing_.size();
    std::erase_if(missing_,
                  [&](const Missing& one) { return !oldest_here_ || one.at < *oldest_here_; });
    const std::size_t left_out = before - missing_.size();
    required_ -= left_out;
    if (left_out == 0) return;
    report.remark(directory_ + "/ has no files for the oldest " + std::to_string(left_out) + " " +
                  name_ +
                  ": release 0.1 kept none. If this node never ran it, they are "
                  "lost");
  }

  std::string name_;
  std::string directory_;
  KeptBy kept_by_;
  bool may_be_elsewhere_ = false;
  std::uint64_t required_ = 0;
  std::optional<TimeMs> oldest_here_;
  std::vector<Missing> missing_;
};

class RequiredCheck {
 public:
  RequiredCheck(const std::string& data, const AuditStore& chain, const InstitutionId& self,
                const LocalData& books, ledger::AuditReport& report)
      : data_(data), chain_(chain), self_(self), books_(books), report_(report) {}

  std::vector<RequiredFiles> run() {
    report_.begin("required files", 0);
    check_records();
    check_stays();
    check_claims();
    check_consents();
    check_contents();
    std::vector<RequiredFiles> out;
    for (Part* part :
         {&own_records_, &received_, &balances_, &decisions_, &payments_, &persons_, &payees_,
          &unfiled_, &filed_, &bills_, &forms_, &letters_, &contents_, &deposits_}) {
      RequiredFiles one = part->finish(report_);
      if (one.required > 0) out.push_back(std::move(one));
    }
    return out;
  }

 private:
  /// Visits the rows of a state prefix. Rows that cannot be read are findings of the state's check.
  template <typename T, typename Visit>
  void each(std::string_view prefix, const Visit& visit) {
    const auto cursor = chain_.rows(Family::state, as_bytes(prefix));
    for (;;) {
      const auto next = cursor->next();
      if (!next || !*next) return;
      const auto value = decode<T>(cursor->value());
      if (value) visit(cursor->key(), *value);
    }
  }

  /// In the local store, or in the folder that it replaced.
  template <typename Key, typename Value>
  bool has_row(const Table<Key, Value>& table, const std::type_identity_t<Key>& key,
               const std::string& old_file) const {
    const auto row = books_.local ? books_.local->read(row_key(table, key))
                                  : Result<std::optional<Bytes>>(std::optional<Bytes>());
    return (row && *row) || is_file(data_ + "/" + old_file + ".sealed");
  }

  void add(Part& part, const std::string& name, TimeMs at, bool is_here) {
    part.add(name, at, is_here);
    report_.advance();
  }
  void add(Part& part, const std::string& name, TimeMs at = {}) {
    add(part, name, at, is_file(data_ + "/" + part.directory() + "/" + name + ".sealed"));
  }

  void check_records() {
    std::set<MemberId> gateways;  // a member has a row for each key that it ever had
    each<contracts::MemberState>("member/", [&](BytesView, const auto& member) {
      if (is_gateway_of(member, self_)) gateways.insert(member.member.id);
    });
    if (gateways.size() > 1) own_records_.may_be_elsewhere();
    each<contracts::RecordState>("record/", [&](BytesView key, const auto& record) {
      if (record.custodian != self_) return;
      const auto id = keys::last_id<RecordId>(key);
      for (std::uint32_t version = 1; version <= record.newest_version; ++version) {
        const std::string name = vault_name({id, version});
        add(own_records_, name, {}, has_record_or_marker(data_, name));
      }
    });
    check_received();
    each<contracts::MissingDelivery>("missing_delivery/", [&](BytesView, const auto& delivery) {
      if (delivery.keeper == self_) add(deposits_, delivery.grant.hex());
    });
  }

  /// No backup has a copy that arrived between the backup and its restore. That is no damage,
  /// because its custodian has the original.
  void check_received() {
    std::vector<StoreGap> restores;
    if (books_.local) {
      if (auto gaps = store_gaps(*books_.local)) restores = *std::move(gaps);
    }
    std::uint64_t since_backup = 0;
    each<contracts::HolderState>("holder/", [&](BytesView key, const auto& holder) {
      constexpr std::size_t kIdAt = std::string_view("holder/").size();
      constexpr std::size_t kVersionAt = kIdAt + RecordId::kSize;
      if (key.size() != kVersionAt + 4 + InstitutionId::kSize) return;
      if (keys::last_id<InstitutionId>(key) != self_) return;
      const auto version = static_cast<std::uint32_t>(read_big_endian(key.subspan(kVersionAt, 4)));
      const std::string name =
          vault_name({RecordId::from(key.subspan(kIdAt, RecordId::kSize)), version});
      const bool is_here = has_record_or_marker(data_, name);
      const bool is_in_gap = std::ranges::any_of(restores, [&](const StoreGap& gap) {
        return gap.first != TimeMs{} && gap.first <= holder.since && holder.since <= gap.second;
      });
      if (is_here || !is_in_gap) return add(received_, name, {}, is_here);
      ++since_backup;
    });
    if (since_backup == 0) return;
    report_.remark(fmt::format(
        "{} records that were received after the restored backup are not here. Their custodians "
        "have them: `baolian record request RECORD` asks for one again",
        since_backup));
  }

  /// What opens the balances of a report was stored together. Earlier programs named the file by
  /// the first of them.
  bool has_balances(const contracts::EncounterState& encounter) const {
    return std::ranges::any_of(encounter.invoices, [&](const InvoiceTag& tag) {
      auto invoice =
          state_value<contracts::InvoiceState>(&chain_, keys::invoice(tag, encounter.reporter));
      if (!invoice) invoice = state_value<contracts::InvoiceState>(&chain_, keys::invoice(tag));
      return invoice && has_row(kSums, {invoice->reported, Hash()},
                                "openings/sums-" + invoice->reported.hex());
    });
  }

  void check_stays() {
    const TimeMs now = wall_clock();
    each<contracts::EncounterState>("encounter/", [&](BytesView key, const auto& encounter) {
      if (encounter.reporter != self_) return;
      const std::string id = keys::last_id<EncounterId>(key).hex();
      const std::string list = encounter.record_list.hex();
      const TimeMs at = encounter.reported_at;
      add(persons_, id, {}, has_row(kPersons, keys::last_id<Hash>(key), "recipients/" + id));
      const bool has_bill = has_row(kBills, encounter.record_list, "reported/" + list);
      add(bills_, list, at, has_bill);
      if (!encounter.invoices.empty()) add(balances_, id, at, has_balances(encounter));
      if (encounter.lapses_at <= now + kLapseMarginMs) return;
      const auto bill =
          state_value<contracts::RecordState>(&chain_, keys::record(encounter.payload.record));
      if (bill && bill->is_erased()) return;  // it can get no claim
      const bool waits = has_row(kStays, encounter.record_list, "pending/" + list);
      if (encounter.claims == 0) return add(unfiled_, list, at, waits);
      const TimeMs day = day_of_lapse(encounter.lapses_at);
      const bool is_here =
          waits || has_row(kFiledStays, {day, keys::last_id<EncounterId>(key)},
                           fmt::format("pending-filed/{:05}-{}", day.value / kLapseDayMs, id));
      // A stay that release 0.1 reported and a later program filed does not date the upgrade.
      add(filed_, id, is_here && !has_bill ? TimeMs{UINT64_MAX} : at, is_here);
    });
  }

  void check_claims() {
    each<contracts::ClaimState>("claim/", [&](BytesView key, const auto& claim) {
      if (claim.insurer() != self_ || claim.next_decision < 2) return;
      const auto id = keys::last_id<ClaimId>(key);
      bool is_payable = false;
      for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
        const auto decision =
            state_value<contracts::DecisionState>(&chain_, keys::decision(id, number));
        if (decision) check_decision(id, number, *decision);
        is_payable = is_payable || decision;
      }
      // The person of a bill that contradicts its report is not stored.
      const bool is_here =
          has_row(kPersons, contracts::id_cast<Hash>(id), "recipients/" + id.hex());
      if (is_here || is_payable) add(payees_, id.hex(), {}, is_here);
    });
  }

  void check_decision(const ClaimId& claim, std::uint16_t number,
                      const contracts::DecisionState& decision) {
    const Hash key = decision_id(claim, number);
    const std::string id = key.hex();
    if (decision.explained_at != TimeMs{}) {
      add(letters_, id, decision.explained_at,
          has_row(kGivenLetters, key, "letters/" + id + ".given") ||
              has_row(kWaitingLetters, key, "letters/" + id));
    }
    if (!books_.were_opened) return;
    const auto opened = books_.decisions.find(decision.decision);
    const bool is_here = opened != books_.decisions.end();
    add(decisions_, claim.hex() + "-" + std::to_string(number), decision.decided_at, is_here);
    if (is_here && opened->second && decision.paid_at != TimeMs{}) {
      add(payments_, id, decision.paid_at,
          has_row(kPostedPayments, key, "payments/" + id + ".posted") ||
              has_row(kOpenPayments, key, "payments/" + id) ||
              has_row(kRebuiltPayments, key, "payments/" + id));
    }
  }

  void check_consents() {
    const auto is_here = [&](const Commitment& evidence) {
      return books_.forms.contains(evidence) ||
             has_row(kForms, evidence, "consents/" + evidence.hex());
    };
    each<contracts::ConsentState>("consent/", [&](BytesView, const auto& consent) {
      if (consent.submitted_by != self_) return;
      const Commitment& evidence = consent.terms.evidence;
      add(forms_, evidence.hex(), consent.given_at, is_here(evidence));
    });
    if (!books_.were_opened) return;
    each<contracts::PolicyState>("policy/", [&](BytesView, const auto& policy) {
      if (policy.insurer() != self_) return;
      const Commitment& evidence = policy.consent.evidence;
      add(forms_, evidence.hex(), policy.enrolled_at, is_here(evidence));
    });
  }

  void check_contents() {
    const auto need = [&](const Hash& content) {
      if (content.is_zero()) return;
      add(contents_, content.hex(), {}, is_file(data_ + "/contents/" + content.hex() + ".content"));
    };
    each<contracts::ProductState>("product/", [&](BytesView, const auto& product) {
      if (product.insurer == self_) need(product.content);
    });
    each<contracts::CatalogState>("catalog/", [&](BytesView, const auto& catalog) {
      // The node works without a public file, and fetches it from any other node.
      if (catalog.kind == contracts::CatalogKind::file) return;
      if (catalog.publisher == self_) need(catalog.content);
    });
  }

  /// Files of lapsed stays are removed by the day.
  static constexpr std::uint64_t kLapseMarginMs = 2 * kLapseDayMs;

  const std::string& data_;
  const AuditStore& chain_;
  const InstitutionId& self_;
  const LocalData& books_;
  ledger::AuditReport& report_;

  Part own_records_{"records registered here", "vault/records"};
  Part received_{"records received from others", "vault/records"};
  Part balances_{"reports' invoice balances", "openings"};
  Part decisions_{"decisions of own claims", "openings"};
  Part payments_{"orders of paid decisions", "payments"};
  Part persons_{"persons of reported stays", "recipients"};
  Part payees_{"persons of decided claims", "recipients"};
  Part unfiled_{"stays without a claim", "pending"};
  Part filed_{"stays whose claims are filed", "pending-filed", KeptBy::later_programs};
  Part bills_{"hashes of reported bills", "reported", KeptBy::later_programs};
  Part forms_{"consent forms", "consents"};
  Part letters_{"letters handed over", "letters", KeptBy::later_programs};
  Part contents_{"own products and code maps", "contents"};
  Part deposits_{"bills kept for other institutions", "deposits"};
};

}  // namespace

std::vector<RequiredFiles> verify_required(const std::string& data_directory,
                                           const AuditStore& chain, const InstitutionId& self,
                                           const LocalData& books, ledger::AuditReport& report) {
  std::vector<RequiredFiles> out = RequiredCheck(data_directory, chain, self, books, report).run();
  if (std::ranges::any_of(out, [](const RequiredFiles& one) { return one.missing > 0; })) {
    report.remark(
        "a node that was installed anew or joined with an empty disk lacks all older files of its "
        "institution. Other nodes do not have them: only a backup brings them back. Without one "
        "they are lost, and this check will always name them");
  }
  if (!books.were_opened) {
    report.remark(
        "without the node's passphrase it is not checked whether files of decisions, payments and "
        "enrolments are missing");
  }
  return out;
}

std::optional<std::string> missing_records_warning(
    const std::string& data_directory, const ledger::StateReader& state, const InstitutionId& self,
    const std::function<bool(const RecordId&)>& is_replaced) {
  const Bytes members = to_bytes("member/");
  std::set<MemberId> gateways;
  for (const ledger::KeyValue& row : state.scan(members, members, kRowsAtStart)) {
    const auto member = decode<contracts::MemberState>(row.value);
    if (member && is_gateway_of(*member, self)) gateways.insert(member->member.id);
  }
  if (gateways.size() > 1) return std::nullopt;
  // Record ids are random, so the first rows are a fair sample of all records.
  const Bytes prefix = to_bytes("record/");
  std::uint64_t own = 0;
  std::uint64_t missing = 0;
  for (const ledger::KeyValue& row : state.scan(prefix, prefix, kRowsAtStart)) {
    const auto record = decode<contracts::RecordState>(row.value);
    if (!record || record->custodian != self) continue;
    ++own;
    const auto id = keys::last_id<RecordId>(row.key);
    const std::string name = vault_name({id, record->newest_version});
    if (has_record_or_marker(data_directory, name)) continue;
    if (!is_replaced || !is_replaced(id)) ++missing;
  }
  if (missing == 0) return std::nullopt;
  return "the files of " + std::to_string(missing) + " of " + std::to_string(own) +
         " medical records that were looked for are missing in vault/: restore them from a backup, "
         "and report the stays since that backup again; see 'baolian audit verify-node'";
}

}  // namespace baolian::node
