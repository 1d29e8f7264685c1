#include "node/claims/insurer/desk/bill_changes.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"
#include "node/claims/insurer/desk/case_json.h"

namespace baolian::node::desk {
namespace {

using contracts::ClaimPayload;

v1::VersionSums version_sums(const ClaimPayload& bill) {
  return {.total_fen = contracts::billed_total(bill),
          .public_fen = paid_by_public_funds(bill),
          .admitted = contracts::civil_date_text(bill.admitted_day),
          .discharged = contracts::civil_date_text(bill.discharged_day),
          .context = bill_facts_answer(bill)};
}

std::vector<v1::InvoiceChange> invoice_changes(const ClaimPayload& before,
                                               const ClaimPayload& after) {
  const auto in = [](const ClaimPayload& bill, const contracts::Invoice& wanted) {
    return std::ranges::find_if(bill.invoices, [&](const contracts::Invoice& one) {
      return one.code == wanted.code && one.number == wanted.number;
    });
  };
  std::vector<v1::InvoiceChange> out;
  for (const contracts::Invoice& one : before.invoices) {
    if (in(after, one) == after.invoices.end())
      out.push_back({one.number, "removed", one.total, {}});
  }
  for (const contracts::Invoice& one : after.invoices) {
    const auto was = in(before, one);
    if (was == before.invoices.end()) {
      out.push_back({one.number, "added", {}, one.total});
      continue;
    }
    const bool is_same = encode(*was) == encode(one) && was->other_funds == one.other_funds;
    out.push_back({one.number, is_same ? "same" : "changed", was->total, one.total});
  }
  return out;
}

struct ComparedItem {
  const contracts::Item* item = nullptr;
  std::string invoice;  ///< its number
  bool is_credit = false;
  const ComparedItem* partner = nullptr;  ///< the same item in the other version

  v1::ItemOfVersion side() const {
    v1::ItemOfVersion out{.class_ = std::string(enum_name(item->catalogue_class))};
    if (const auto& amount = item->amount)
      out.amount_fen = static_cast<std::int64_t>(is_credit ? 0 - *amount : *amount);
    return out;
  }
};

std::vector<ComparedItem> compared_items(const ClaimPayload& bill) {
  std::vector<ComparedItem> out;
  for (const contracts::Item& one : bill.items) {
    const bool has_invoice = one.invoice < bill.invoices.size();
    out.push_back({&one, has_invoice ? bill.invoices[one.invoice].number : "",
                   bill.additions.is_credit(out.size())});
  }
  return out;
}

/// Items have no ids. Those without a partner get the first one with the same code and name.
void pair_items(std::vector<ComparedItem>& before, std::vector<ComparedItem>& after, bool by_amount,
                bool by_invoice) {
  const auto key_of = [&](const ComparedItem& one) {
    return std::tuple(one.item->code, one.item->name, one.is_credit,
                      by_invoice ? one.invoice : std::string(),
                      by_amount ? one.item->amount : std::nullopt,
                      by_amount ? one.item->catalogue_class : contracts::CatalogueClass::unknown);
  };
  std::multimap<decltype(key_of(before.front())), ComparedItem*> single;
  for (ComparedItem& one : before) {
    if (one.partner == nullptr) single.emplace(key_of(one), &one);
  }
  for (ComparedItem& one : after) {
    if (one.partner != nullptr) continue;
    const auto key = key_of(one);
    const auto found = single.lower_bound(key);
    if (found == single.end() || found->first != key) continue;
    one.partner = found->second;
    found->second->partner = &one;
    single.erase(found);
  }
}

std::vector<v1::ItemChange> item_changes(const ClaimPayload& earlier, const ClaimPayload& later) {
  std::vector<ComparedItem> before = compared_items(earlier);
  std::vector<ComparedItem> after = compared_items(later);
  for (const bool by_amount : {true, false}) {
    for (const bool by_invoice : {true, false}) pair_items(before, after, by_amount, by_invoice);
  }
  std::vector<v1::ItemChange> out;
  using Side = std::optional<v1::ItemOfVersion>;
  const auto add = [&](const ComparedItem& one, const char* change, const Side& was,
                       const Side& is) {
    out.push_back({change, one.item->name, one.item->code, one.invoice, was, is});
  };
  for (const ComparedItem& one : before) {
    if (one.partner == nullptr) add(one, "removed", one.side(), {});
  }
  for (const ComparedItem& one : after) {
    if (one.partner == nullptr) {
      add(one, "added", {}, one.side());
    } else if (one.partner->side() != one.side()) {
      add(one, "changed", one.partner->side(), one.side());
    }
  }
  return out;
}

void add_diagnoses(const char* change, const ClaimPayload& bill, const ClaimPayload& other,
                   std::vector<v1::DiagnosisChange>& out) {
  std::set<std::string> known;
  for (const contracts::Diagnosis& one : other.diagnoses) known.insert(one.code);
  for (const contracts::Diagnosis& one : bill.diagnoses) {
    if (known.insert(one.code).second) out.push_back({change, one.code});
  }
}

}  // namespace

v1::BillChanges bill_changes(const ClaimPayload& before, const ClaimPayload& after) {
  std::vector<v1::DiagnosisChange> diagnoses;
  add_diagnoses("removed", before, after, diagnoses);
  add_diagnoses("added", after, before, diagnoses);
  return {.before = version_sums(before),
          .after = version_sums(after),
          .invoices = invoice_changes(before, after),
          .items = item_changes(before, after),
          .diagnoses = std::move(diagnoses)};
}

}  // namespace baolian::node::desk
