#include "node/audit/invoice_search.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "node/audit/operation_index.h"
#include "node/audit/operation_search.h"
#include "node/claims/common/reported_numbers.h"

namespace baolian::node {
namespace {

/// An answer has this many attempts, and then the rest of their last block.
constexpr std::size_t kAttemptsOfPage = 10'000;

/// A report or correction that names the invoice.
struct InvoiceSubmission {
  InstitutionId reporter;
  EncounterId stay;
  InvoiceTag tag;
  bool is_correction = false;
  bool has_other_invoices = false;
  TimeMs time{};
  std::uint16_t code = 0;
  v1::InvoiceAttempt row{};
};

class InvoiceSearch {
 public:
  /// `local`: from possible_local_invoices().
  InvoiceSearch(const Services& services, const AskedInvoice& invoice, std::set<InvoiceTag> local)
      : services_(services), invoice_(invoice), local_(std::move(local)) {
    if (invoice.hospitals.empty()) {
      tags_.insert_range(reported_invoices(services, invoice.code, invoice.number));
      tags_.insert_range(invoice_spellings(services, invoice.code, invoice.number));
    } else {
      add_standing_local_tags();
    }
    tags_.insert(invoice_tag(services, invoice.code, invoice.number));
    for (const InvoiceTag& tag : tags_) {
      for (const auto& one : contracts::invoices_of_tag(services.state(), tag)) {
        const auto stay = contracts::find_encounter(services.state(), one.invoice.encounter);
        if (stay) stays_.push_back(*stay);
      }
    }
    std::ranges::sort(stays_, {}, &contracts::EncounterState::reported_at);
  }

  /// Returns the last block that it has searched.
  Result<Height> search(Height after, Height last) {
    std::set<InvoiceTag> tags = local_;
    tags.insert_range(tags_);
    tags.emplace();  // of the operations that could not be read
    TRY(const auto keys, services_.store.keys_of(kReportsOfInvoices, {tags.begin(), tags.end()}));
    std::size_t count = 0;
    for (const auto& [height, leaf] : std::set(std::from_range, std::views::values(keys))) {
      if (height <= after || height > last) continue;
      if (++count > kAttemptsOfPage && height != height_) return height_;
      auto one = submission_at({{}, height, static_cast<std::uint32_t>(leaf.value), 0, {}});
      if (one) found_.push_back(*std::move(one));
    }
    return last;
  }

  /// Sorts what was found into the members of the answer.
  v1::AuditInvoice::Out answer() {
    v1::AuditInvoice::Out out{.stands = !stays_.empty(), .unreadable = unreadable_};
    std::ranges::stable_sort(found_, {}, &InvoiceSubmission::time);
    std::set<EncounterId> accepted;
    for (const InvoiceSubmission& one : found_) {
      const bool is_known = one.is_correction && accepted.contains(one.stay);
      if (one.code == 0) {
        accepted.insert(one.stay);
        if (!is_known && !stands(one)) out.taken_back.push_back(one.row);
      } else if (is_repetition(one)) {
        out.refused.push_back(one.row);
      } else if (!is_known && !(one.is_correction && stands(one))) {
        const bool follows =
            !accepted.empty() || (!stays_.empty() && stays_.front().reported_at <= one.time);
        (follows ? out.refused : out.refused_before).push_back(one.row);
      }
    }
    for (std::size_t i = 1; i < stays_.size(); ++i) out.others.push_back(facts_of(stays_[i]));
    out.first = facts_of(stays_.empty() ? first_taken_back() : stays_.front());
    const bool is_unique =
        invoice_.hospitals.empty() || is_digital_invoice(invoice_.code, invoice_.number);
    if (is_unique && stays_.size() > 1) out.doubled = reports_that_stand();
    return out;
  }

  bool has_report() const {
    return !stays_.empty() || std::ranges::count(found_, 0, &InvoiceSubmission::code) > 0;
  }
  bool lacks_blocks() const { return unreadable_ > 0 || services_.chain.base() > Height{}; }

 private:
  void add_standing_local_tags() {
    const auto first = reported_invoice(services_, "", invoice_.number);
    if (first) local_.insert(*first);
    for (const InvoiceTag& tag : local_) {
      for (const auto& one : contracts::invoices_of_tag(services_.state(), tag)) {
        const EncounterId& id = one.invoice.encounter;
        const auto stay = contracts::find_encounter(services_.state(), id);
        if (stay && std::ranges::contains(invoice_.hospitals, stay->reporter) &&
            (tag == first ||
             std::ranges::contains(
                 local_invoice_tags(services_, stay->reporter, invoice_.number, id), tag)))
          tags_.insert(tag);
      }
    }
  }

  v1::InvoiceReport facts_of(const contracts::EncounterState& stay) const {
    return {.reported_ms = stay.reported_at,
            .reporter = stay.reporter,
            .reporter_name = institution_name(services_.state(), stay.reporter),
            .claims = stay.claims};
  }

  contracts::EncounterState first_taken_back() const {
    contracts::EncounterState out;
    const auto first = std::ranges::find(found_, 0, &InvoiceSubmission::code);
    if (first == found_.end()) return out;
    out.reporter = first->reporter;
    out.reported_at = first->time;
    return out;
  }

  bool stands(const InvoiceSubmission& one) const {
    const auto invoice = contracts::find_invoice(services_.state(), one.tag, one.reporter);
    const auto stay = contracts::find_encounter(services_.state(), one.stay);
    return invoice && invoice->encounter == one.stay && stay && stay->reported_at <= one.time;
  }

  /// A bill with several invoices may have been refused for another one of them.
  static bool is_repetition(const InvoiceSubmission& one) {
    return contracts::Code{one.code} == contracts::Code::invoice_already_reported &&
           !one.has_other_invoices;
  }

  std::optional<InvoiceSubmission> naming_invoice(
      InvoiceSubmission one, const std::vector<contracts::InvoiceLine>& lines) const {
    const auto local = std::ranges::count(invoice_.hospitals, one.reporter) > 0
                           ? local_invoice_tags(services_, one.reporter, invoice_.number, one.stay)
                           : std::vector<InvoiceTag>();
    const auto line = std::ranges::find_if(lines, [&](const contracts::InvoiceLine& named) {
      return tags_.contains(named.tag) || std::ranges::count(local, named.tag) > 0;
    });
    if (line == lines.end()) return std::nullopt;
    one.tag = line->tag;
    one.has_other_invoices = lines.size() > 1;
    return one;
  }

  std::optional<InvoiceSubmission> submission_at(const ledger::LogEntry& place) {
    if (place.height != height_) leaves_ = services_.chain.shared_leaves(place.height);
    height_ = place.height;
    const auto header = services_.chain.header(place.height);
    if (!header || !leaves_ || place.operation >= leaves_->size()) {
      ++unreadable_;
      return std::nullopt;
    }
    const ledger::OperationLeaf& leaf = (*leaves_)[place.operation];
    const auto report = invoices_in(services_.state(), leaf);
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    if (!report || !receipt) return std::nullopt;
    const InstitutionId& reporter = report->reporter;
    auto out = naming_invoice({reporter, report->stay, {}, report->is_correction}, report->lines);
    if (!out) return out;
    out->time = header->timestamp;
    out->code = receipt->code;
    out->row = {.time_ms = out->time,
                .place = {place.height, place.operation},
                .reporter = reporter,
                .reporter_name = institution_name(services_.state(), reporter),
                .code = std::string(contracts::code_name(receipt->code))};
    return out;
  }

  /// For each stay, the operation that brought the invoice. They may be beyond the searched blocks.
  std::vector<v1::OperationPlace> reports_that_stand() {
    std::vector<v1::OperationPlace> out;
    for (const contracts::EncounterState& stay : stays_) {
      bool is_found = false;
      const auto take = [&](const ledger::LogEntry& place) {
        const auto one = is_found ? std::nullopt : submission_at(place);
        if (!one || one->code != 0 || one->reporter != stay.reporter || !stands(*one)) return;
        out.push_back({place.height, place.operation});
        is_found = true;
      };
      const ledger::Chain& chain = services_.chain;
      std::ranges::for_each(
          find_operations(chain, height_at(chain, stay.reported_at),
                          Height{height_at(chain, stay.reported_at + 1).value - 1},
                          [](const auto& row) { return is_report_of_bill(row.kind); }),
          take);
      if (is_found) continue;
      find_entry(
          chain, {ledger::LogKind::reports_of_institution, contracts::id_cast<Hash>(stay.reporter)},
          contracts::ClaimsAmend::kKind,
          [&](const ledger::LogEntry& place, const ledger::Operation&) {
            take(place);
            return is_found;
          },
          stay.reported_at);
    }
    return out;
  }

  const Services& services_;
  const AskedInvoice& invoice_;
  /// These tags name the invoice only in a report of the hospital whose number it is.
  std::set<InvoiceTag> local_;
  /// These tags name the invoice in any institution's report.
  std::set<InvoiceTag> tags_;
  std::vector<contracts::EncounterState> stays_;  ///< whose reports stand
  std::vector<InvoiceSubmission> found_;
  std::size_t unreadable_ = 0;
  Height height_;  ///< of leaves_
  ledger::SharedLeaves leaves_;
};

}  // namespace

Result<v1::AuditInvoice::Out> search_invoice(const Services& services, const AskedInvoice& invoice,
                                             Height after, Height last) {
  TRY(check_operation_index(services));
  const ledger::Chain& chain = services.chain;
  TRY(auto local, possible_local_invoices(services, invoice.hospitals, invoice.number));
  InvoiceSearch search(services, invoice, std::move(local));
  const Height before = std::min(std::max(chain.base(), after), last);
  TRY(const Height end, search.search(before, last));
  if (after == Height{} && !search.has_report()) {
    return fail(Errc::not_found,
                end == last && !search.lacks_blocks()
                    ? "no institution reported an invoice of this code and number; check both"
                    : "no report of an invoice of this code and number stands; check both. This "
                      "node could not search all blocks for reports that were taken back");
  }
  v1::AuditInvoice::Out out = search.answer();
  out.searched_from = before.next();
  out.searched_to = end;
  out.first_block = chain.first_block();
  out.older_than_snapshot = chain.base() > after;
  if (end < last) out.next = end;
  return out;
}

}  // namespace baolian::node
