#include "contracts/claims/payload.h"

#include <algorithm>

#include "contracts/claims/amounts.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"

namespace baolian::contracts {
namespace {

bool name_existing(const std::vector<FurtherCode>& codes, std::size_t count) {
  return codes.empty() || codes.back().index < count;
}

Result<ClaimPayload> with_additions(ClaimPayload bill, BillAdditions additions) {
  const bool fits = name_existing(additions.item_codes, bill.items.size()) &&
                    name_existing(additions.diagnosis_codes, bill.diagnoses.size()) &&
                    (additions.credits.empty() || additions.credits.back() < bill.items.size());
  if (!fits) {
    return fail(Errc::bad_argument,
                "the bill adds to an item or a diagnosis that it does not have");
  }
  bill.additions = std::move(additions);
  return bill;
}

}  // namespace

Bytes encode_bill(const ClaimPayload& payload) {
  std::vector<std::optional<std::uint64_t>> other_funds;
  for (const Invoice& invoice : payload.invoices) other_funds.push_back(invoice.other_funds);
  const auto is_stated = [](const auto& amount) { return amount.has_value(); };
  if (payload.context || payload.details != BillDetails{} ||
      std::ranges::any_of(other_funds, is_stated)) {
    return encode(ClaimPayload3{
        {}, payload, payload.additions, payload.details, other_funds, payload.context});
  }
  if (payload.additions == BillAdditions{}) return encode(payload);
  return encode(ClaimPayload2{{}, payload, payload.additions});
}

Result<ClaimPayload> decode_bill(BytesView bytes) {
  const std::uint8_t version = bytes.empty() ? 0 : bytes.front();
  if (version == Version<2>::kValue) {
    TRY(ClaimPayload2 read, decode<ClaimPayload2>(bytes));
    return with_additions(std::move(read.bill), std::move(read.additions));
  }
  if (version < Version<3>::kValue) return decode<ClaimPayload>(bytes);
  TRY(ClaimPayload3 read, decode<ClaimPayload3>(bytes));
  if (read.other_funds.size() != read.bill.invoices.size()) {
    return fail(Errc::bad_argument, "the bill states other funds for another number of invoices");
  }
  for (std::size_t i = 0; i < read.other_funds.size(); ++i) {
    read.bill.invoices[i].other_funds = read.other_funds[i];
  }
  if (read.context) {
    TRY(check_stated_facts(read.context->facts));
    if (read.context->is_ordinary_visit && read.details.kind != ReportKind::special_outpatient) {
      return fail(Errc::bad_argument, "the bill is an ordinary visit, and has another kind too");
    }
  }
  read.bill.details = std::move(read.details);
  read.bill.context = std::move(read.context);
  return with_additions(std::move(read.bill), std::move(read.additions));
}

PublicSettlement public_settlement(const ClaimPayload& payload) {
  const auto add = [](std::uint64_t& sum, const std::optional<std::uint64_t>& amount) {
    sum += std::min(amount.value_or(0), kAmountMax - sum);
  };
  PublicSettlement out;
  out.number = payload.details.settlement_number;
  out.person = payload.person.value;
  for (const Invoice& invoice : payload.invoices) {
    add(out.total, invoice.total);
    add(out.basic_pool, invoice.basic_pool);
    add(out.serious_illness, invoice.serious_illness);
    add(out.aid, invoice.aid);
    add(out.other_funds, invoice.other_funds);
  }
  std::uint64_t returned = 0;
  for (std::size_t i = 0; i < payload.items.size(); ++i) {
    if (payload.items[i].catalogue_class != CatalogueClass::c) continue;
    add(payload.additions.is_credit(i) ? returned : out.class_c, payload.items[i].amount);
  }
  out.class_c -= std::min(out.class_c, returned);
  return out;
}

Commitment commit_settlement(const Salt& salt, const PublicSettlement& settlement) {
  return crypto::commit(crypto::domain::kSettlement, salt, encode(settlement));
}

std::string problem_text(const Problem& problem) {
  return std::string(enum_name(problem.code)) + ' ' + std::to_string(problem.detail);
}

Result<std::uint64_t> initial_balance(const Invoice& invoice) {
  if (!invoice.total) {
    return fail(Errc::bad_amount, "an invoice has no total; it cannot be reported without one");
  }
  TRY(std::uint64_t paid,
      add_amounts(invoice.basic_pool.value_or(0), invoice.serious_illness.value_or(0)));
  TRY(paid, add_amounts(paid, invoice.aid.value_or(0)));
  TRY(paid, add_amounts(paid, invoice.other_funds.value_or(0)));
  if (paid > *invoice.total) {
    return fail(Errc::bad_amount,
                "public payers' parts exceed the invoice total; correct the bill");
  }
  return *invoice.total - paid;
}

}  // namespace baolian::contracts
