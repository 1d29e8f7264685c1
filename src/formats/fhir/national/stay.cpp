#include "formats/fhir/national/stay.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

const std::string kSendAllCalls = "; send all calls of the stay, in their order";

std::string line_number(const JsonNode& row) { return normalized(field_of(&row, "feedetl_sn")); }

/// Only for comparisons: it wraps around.
std::uint64_t sum_of_lines(const std::vector<FeeLine>& lines) {
  std::uint64_t out = 0;
  for (const FeeLine& line : lines) {
    const auto fen = parse_signed_amount(field_of(line.request, "det_item_fee_sumamt"), 2);
    if (fen) out = fen->is_negative ? out - fen->value : out + fen->value;
  }
  return out;
}

/// A visit's settlement bills one batch of lines. All lines of a stay or a sale have the same one.
std::string batch_of(const NationalCall& call, const JsonNode* row) {
  return call.series == CallSeries::visit ? normalized(field_of(row, "chrg_bchno")) : "";
}

/// If the log lacks a 2305, two valid invoices have the same costs, and both would be paid. Those
/// of a visit add up, and may repeat an item, so the hospital's node asks a clerk about them.
Result<void> check_separate(const std::vector<NationalInvoice>& invoices) {
  const auto charge_of = [](const FeeLine& line) {
    return field_of(line.request, "fee_ocur_time") + '\n' + field_of(line.request, "med_list_codg");
  };
  std::set<std::string> numbers;
  const NationalInvoice* before = nullptr;
  for (const NationalInvoice& one : invoices) {
    if (one.is_cancelled) continue;
    std::set<std::string> charges;
    for (const FeeLine& line : one.lines) {
      if (!field_of(line.request, "det_item_fee_sumamt").starts_with('-')) {
        charges.insert(charge_of(line));
      }
      if (numbers.insert(line_number(*line.request)).second) continue;
      return line.call->refuse("two billed lines have the same feedetl_sn" + kSendAllCalls);
    }
    const auto is_repeated = [&](const FeeLine& line) { return charges.contains(charge_of(line)); };
    if (before != nullptr && one.call->series == CallSeries::stay &&
        (!before->is_interim ||
         2 * std::ranges::count_if(before->lines, is_repeated) > std::ssize(before->lines))) {
      return one.call->refuse(
          "the 2304 before it " +
          std::string(before->is_interim ? "has the same items at the same times" : "is final") +
          ", and no 2305 cancels it" + kSendAllCalls);
    }
    before = &one;
  }
  return ok();
}

struct InvoiceName {
  std::string code;
  std::string number;
};

/// The e-invoice that a 4101 names. Its two fields are mandatory, so a system that has no e-invoice
/// fills them with anything.
std::optional<InvoiceName> listed_invoice(const NationalCall& call) {
  const JsonNode* list = member_in(call.input, "setlinfo");
  InvoiceName out{field_of(list, "bill_code"), field_of(list, "bill_no")};
  const auto has_digits = [](const std::string& written, std::size_t count) {
    const std::string text = normalized(written);
    return text.size() == count && text.find_first_not_of("0123456789") == std::string::npos &&
           text.find_first_not_of('0') != std::string::npos;
  };
  if (has_digits(out.code, 8) && has_digits(out.number, 10)) return out;
  if (!has_digits(out.number, 20)) return std::nullopt;
  out.code.clear();
  return out;
}

class CallReplay {
 public:
  explicit CallReplay(CallSeries series) { out_.series = std::max(series, CallSeries::stay); }

  /// `draft`: the 2303 that counts as a settlement; may be null.
  Result<void> apply(const NationalCall& call, const NationalCall* draft) {
    const std::string& kind = call.infno;
    if (call.infcode.empty()) {
      return call.refuse(
          "it has no answer (infcode), or its 2601 has none, so it may or may not count; add the "
          "answer, or a 2601 that revoked it");
    }
    TRY(add_to_history(call));
    // A settlement may have been reported before it was revoked.
    if (kind == "2304" || &call == draft) return settle(call);
    if (call.is_revoked) {
      if (const auto named = listed_invoice(call)) out_.void_numbers.push_back(named->number);
      return ok();
    }
    if (kind == "2301") return add_lines(call);
    if (kind == "2302") return is_stay() ? remove_lines(call) : remove_batch(call);
    if (kind == "2305") return cancel(call);
    if (kind == "5204") return add_queried_lines(call);
    if (kind == "2401" || kind == "2402" || kind == "2403" || kind == "4101") {
      out_.diagnoses.take(call, out_.notes);
    }
    if (kind == "4101") return renumber(call);
    if (kind == "2401") out_.admission = &call;
    if (kind == "2402") out_.discharge = &call;
    if (kind == "2403" && out_.admission != nullptr &&
        !field_of(member_in(call.input, "adminfo"), "begntime").empty()) {
      out_.admission = &call;
    }
    if (kind == "2403" && !is_stay()) out_.consultation = member_in(call.input, "mdtrtinfo");
    if (kind == "2404") withdrawal_ = &call;
    if (kind == "2405") {
      out_.discharge = nullptr;
      out_.diagnoses.cancel_discharge();
    }
    return ok();
  }

  Result<NationalStay> finish(const NationalCall& last) {
    if (out_.admission == nullptr || out_.invoices.empty()) {
      if (!is_stay()) {
        return last.refuse("the visit or sale lacks its first call (2201, 2102) or its settlement" +
                           kSendAllCalls);
      }
      return last.refuse(std::string("the stay has no ") +
                         (out_.admission != nullptr ? "2304 (settlement)"
                          : out_.invoices.empty()   ? "2401 (admission) and no 2304 (settlement)"
                                                    : "2401 (admission)") +
                         kSendAllCalls);
    }
    for (const NationalInvoice& one : out_.invoices) {
      if (one.is_cancelled) out_.void_numbers.push_back(one.number);
    }
    for (NationalInvoice& one : out_.invoices) TRY(take_queried_lines(one));
    TRY(check_separate(out_.invoices));
    for (const NationalInvoice& one : out_.invoices) {
      if (one.is_cancelled) continue;
      if (const NationalCall* removal = withdrawal_ != nullptr ? withdrawal_ : one.removal;
          removal != nullptr && !is_stay()) {
        return removal->refuse("it removes what is settled, but a 2208 is missing" + kSendAllCalls);
      }
      if (withdrawal_ != nullptr) {
        return withdrawal_->refuse("it cancels the admission, but a 2305 is missing" +
                                   kSendAllCalls);
      }
      std::erase(out_.void_numbers, one.number);
      out_.unbilled_lines = 0;
      for (const auto& [batch, lines] : open_) out_.unbilled_lines += lines.size();
    }
    std::ranges::sort(out_.history);
    out_.uploaded = std::move(uploaded_);
    return std::move(out_);
  }

 private:
  /// By the order of their upload.
  using Lines = std::map<std::size_t, FeeLine>;

  bool is_stay() const { return out_.series == CallSeries::stay; }

  Result<void> add_to_history(const NationalCall& call) {
    if (call.infno < "2304") return ok();  // lines count only with their settlement
    const std::string id = normalized(setl_id_of(call));
    if (id.size() > kIdentifierBytesMax) return call.refuse("setl_id is too long");
    out_.history.push_back(id.empty() ? call.name : call.name + ' ' + id);
    if (call.is_revoked) out_.history.push_back("2601 " + out_.history.back());
    if (out_.history.size() <= kCallsOfStayMax) return ok();
    return fail_at(Errc::limit_exceeded, call.place(),
                   "a stay has at most " + std::to_string(kCallsOfStayMax) +
                       " calls besides 2301, 2302 and 2303");
  }

  /// The answer to a 2305 has an id of its own.
  static std::string setl_id_of(const NationalCall& call) {
    if (call.infno == "2304") return field_of(member_in(call.output, "setlinfo"), "setl_id");
    return field_of(member_in(call.input, call.infno == "4101" ? "setlinfo" : "data"), "setl_id");
  }

  Result<NationalInvoice*> named_invoice(const NationalCall& call) {
    const std::string id = setl_id_of(call);
    for (NationalInvoice& one : out_.invoices) {
      if (!id.empty() && same_normalized(one.setl_id, id)) return &one;
    }
    if (is_stay())
      return call.refuse("setl_id of the request names no earlier 2304" + kSendAllCalls);
    return call.refuse("setl_id of the request names no earlier 2207 or 2102" + kSendAllCalls);
  }

  Result<void> add_lines(const NationalCall& call) {
    const bool is_sale = call.series == CallSeries::sale;
    std::map<std::string, const JsonNode*> results;
    for (const JsonNode& row :
         rows_of(member_in(call.output, is_sale ? "detlcutinfo" : "result"))) {
      if (results.emplace(line_number(row), &row).second) continue;
      return call.refuse("two results have the same feedetl_sn");
    }
    const std::size_t first = uploaded_.size();
    for (const JsonNode& row :
         rows_of(member_in(call.input, is_sale ? "drugdetail" : "feedetail"))) {
      const std::string number = line_number(row);
      const FeeLine line{&call, uploaded_.size() - first + 1, &row, results[number], &row};
      if (number.empty() || !by_number_.emplace(number, uploaded_.size()).second) {
        return refuse_line(line, "feedetl_sn is missing, or another line of the stay has it");
      }
      uploaded_.push_back(line);
    }
    for (std::size_t i = first; i < uploaded_.size(); ++i) {
      TRY(find_charge(uploaded_[i], {}));
      open_[batch_of(call, uploaded_[i].request)].emplace(i, uploaded_[i]);
    }
    return ok();
  }

  static Error refuse_line(const FeeLine& line, const std::string& what) {
    return line.call->refuse("line " + std::to_string(line.position) + ": " + what);
  }

  /// `listed`: the lines of a 5204, which need not repeat which line a return is for.
  Result<void> find_charge(FeeLine& line,
                           const std::map<std::string, const JsonNode*>& listed) const {
    if (!field_of(line.request, "det_item_fee_sumamt").starts_with('-')) return ok();
    const std::string named = normalized(field_of(line.request, "init_feedetl_sn"));
    const auto found = by_number_.find(named.empty() ? line_number(*line.request) : named);
    if (!named.empty() && listed.contains(named)) {
      line.charge = listed.at(named);
    } else if (found != by_number_.end()) {
      line.charge = uploaded_[found->second].charge;
    } else if (!named.empty()) {
      return refuse_line(line, "init_feedetl_sn names no line" + kSendAllCalls);
    }
    return ok();
  }

  void forget_lines(Lines& lines) {
    for (const auto& [i, line] : lines) by_number_.erase(line_number(*line.request));
    lines.clear();
  }

  /// A system may log it before the 2208 that frees the batch, so finish() looks for that.
  Result<void> remove_batch(const NationalCall& call) {
    const std::string batch = batch_of(call, member_in(call.input, "data"));
    if (batch.empty()) return call.refuse("input.data.chrg_bchno is missing");
    if (batch == "0000") {
      for (auto& [name, lines] : std::exchange(open_, {})) forget_lines(lines);
    } else if (!open_[batch].empty()) {
      forget_lines(open_[batch]);
    } else {
      for (NationalInvoice& one : out_.invoices) {
        if (one.batch != batch || one.is_cancelled) continue;
        one.removal = &call;
        forget_lines(billed_[one.setl_id]);
      }
    }
    return ok();
  }

  Result<void> remove_lines(const NationalCall& call) {
    Lines& open = open_[""];
    for (const JsonNode& row : rows_of(member_in(call.input, "data"))) {
      if (line_number(row) == "0000") {
        forget_lines(open);
        continue;
      }
      const auto found = by_number_.find(line_number(row));
      if (found == by_number_.end() || open.erase(found->second) == 0) {
        return call.refuse("feedetl_sn names no open line" + kSendAllCalls);
      }
      by_number_.erase(found);
    }
    return ok();
  }

  Result<void> settle(const NationalCall& call) {
    const bool is_sale = call.series == CallSeries::sale;
    const JsonNode* request = member_in(call.input, is_sale ? "druginfo" : "data");
    if (is_sale) out_.admission = &call;
    if (is_sale && !call.is_revoked) TRY(add_lines(call));
    NationalInvoice invoice;
    invoice.batch = batch_of(call, request);
    if (call.series == CallSeries::visit && invoice.batch.empty())
      return call.refuse("input.data.chrg_bchno is missing");
    Lines& open = open_[invoice.batch];
    if (call.infno == "2303" && open.empty()) return ok();
    invoice.call = &call;
    invoice.settlement = member_in(call.output, "setlinfo");
    invoice.setl_id = setl_id_of(call);
    if (call.infno == "2304" && (invoice.setl_id.empty() || named_invoice(call))) {
      return call.refuse("output.setlinfo.setl_id is missing, or an earlier settlement has it");
    }
    invoice.number = field_of(request, "invono");
    if (invoice.number.empty())
      invoice.number = call.infno == "2304" ? invoice.setl_id : call.msgid;
    const std::string flag = code_of(request, "mid_setl_flag");
    if (!flag.empty() && flag != "0" && flag != "1") {
      return call.refuse("mid_setl_flag must be 0 or 1");
    }
    invoice.is_interim = flag == "1" && is_stay();
    invoice.is_cancelled = call.is_revoked;
    if (!call.is_revoked) {
      for (const auto& [i, line] : open) invoice.lines.push_back(line);
      billed_[invoice.setl_id].swap(open);
    }
    out_.invoices.push_back(std::move(invoice));
    return ok();
  }

  Result<void> cancel(const NationalCall& call) {
    TRY(NationalInvoice* const invoice, named_invoice(call));
    invoice->is_cancelled = true;
    invoice->lines = std::vector<FeeLine>();
    if (call.series == CallSeries::sale) forget_lines(billed_[invoice->setl_id]);
    open_[invoice->batch].merge(billed_[invoice->setl_id]);
    return ok();
  }

  Result<void> add_queried_lines(const NationalCall& call) {
    if (setl_id_of(call).empty()) return ok();  // a query of the lines so far
    TRY(NationalInvoice* const invoice, named_invoice(call));
    const JsonNode* list = call.output;
    for (const char* key : {"data", "result", "feedetail"}) {
      if (const JsonNode* inner = member_in(call.output, key)) list = inner;
    }
    std::set<std::string> numbers;
    for (const JsonNode& row : rows_of(list)) {
      const FeeLine line{&call, numbers.size() + 1, &row, &row, &row};
      const std::string id = field_of(&row, "setl_id");
      if (!id.empty() && !same_normalized(id, invoice->setl_id)) {
        return refuse_line(line, "setl_id is not that of the request");
      }
      if (!numbers.insert(line_number(row)).second) {
        return refuse_line(line, "another line has the same feedetl_sn");
      }
      queried_[invoice->setl_id].push_back(line);
    }
    return ok();
  }

  /// Several 5204 may be the pages of one answer, or the same question again.
  Result<void> take_queried_lines(NationalInvoice& invoice) {
    std::vector<FeeLine>& lines = queried_[invoice.setl_id];
    if (lines.empty() || invoice.is_cancelled) return ok();
    std::map<std::string, const JsonNode*> listed;
    for (const FeeLine& line : lines) listed[line_number(*line.request)] = line.request;
    std::erase_if(lines, [&](const FeeLine& line) {
      return listed[line_number(*line.request)] != line.request;
    });
    const auto is_unlisted = [&](const FeeLine& line) {
      return !listed.contains(line_number(*line.request));
    };
    if (std::ranges::any_of(invoice.lines, is_unlisted) &&
        sum_of_lines(lines) != sum_of_lines(invoice.lines)) {
      return lines.back().call->refuse(
          "it lacks lines of 2301, so a page of it, a 2302 or another 2304 is missing" +
          kSendAllCalls);
    }
    for (FeeLine& line : lines) TRY(find_charge(line, listed));
    invoice.lines.swap(lines);
    return ok();
  }

  Result<void> renumber(const NationalCall& call) {
    if (out_.invoices.empty()) return ok();  // finish() names all that is missing
    TRY(NationalInvoice* const invoice, named_invoice(call));
    const auto named = listed_invoice(call);
    if (!named) return ok();
    out_.void_numbers.push_back(invoice->number);
    invoice->number = named->number;
    invoice->code = named->code;
    return ok();
  }

  NationalStay out_;
  std::vector<FeeLine> uploaded_;
  std::map<std::string, std::size_t> by_number_;         ///< into uploaded_; without removed lines
  std::map<std::string, Lines> open_;                    ///< by batch
  std::map<std::string, Lines> billed_;                  ///< by setl_id
  std::map<std::string, std::vector<FeeLine>> queried_;  ///< of 5204, by setl_id
  const NationalCall* withdrawal_ = nullptr;
};

}  // namespace

Result<NationalStay> replay_calls(const StayCalls& stay, bool is_draft) {
  if (stay.refused) return *stay.refused;
  const NationalCall* draft = nullptr;
  for (const NationalCall& call : stay.calls) {
    if (call.is_revoked) continue;
    if (call.infno == "2303" && is_draft) draft = &call;
    if (call.infno == "2304" || call.infno == "2305") draft = nullptr;
  }
  CallReplay replay(stay.series);
  for (const NationalCall& call : stay.calls) TRY(replay.apply(call, draft));
  return replay.finish(stay.calls.back());
}

}  // namespace baolian::fhir
