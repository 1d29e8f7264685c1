#include "node/records/reports/reported_lists.h"

#include "contracts/operations.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

TEST_CASE("a bureau answers only the question that the asking hospital recorded", "[reports]") {
  InstitutionId hospital;
  hospital.bytes[0] = 1;
  const auto leaf_of = [&](const KeptQuestion& question, contracts::Purpose purpose,
                           ledger::ReceiptStatus status = ledger::ReceiptStatus::applied) {
    contracts::RecordsList content;
    content.originator = {hospital, {}, contracts::SignedBy::institution};
    content.purpose = purpose;
    content.query = commitment_of(question);
    return ledger::OperationLeaf{{},
                                 0,
                                 {},
                                 encode(contracts::make_operation(content, RequestId{})),
                                 encode(ledger::Receipt{{}, status, 0, {}})};
  };
  constexpr auto kAtCounter = contracts::Purpose::patrqt;
  const KeptQuestion asked{{}, {{}, "person", "A", ""}, {}};
  const KeptQuestion other{{}, {{}, "person", "B", ""}, {}};
  const KeptQuestion invoice{{}, {{}, "invoice", "A", ""}, {}};
  CHECK(is_question_at_counter(leaf_of(asked, kAtCounter), hospital, asked));
  CHECK_FALSE(is_question_at_counter(leaf_of(asked, kAtCounter), {}, asked));
  CHECK_FALSE(is_question_at_counter(leaf_of(asked, kAtCounter), hospital, other));
  CHECK_FALSE(is_question_at_counter(leaf_of(invoice, kAtCounter), hospital, invoice));
  CHECK_FALSE(is_question_at_counter(leaf_of(asked, contracts::Purpose::hoperat), hospital, asked));
  CHECK_FALSE(is_question_at_counter(leaf_of(asked, kAtCounter, ledger::ReceiptStatus::rejected),
                                     hospital, asked));
  CHECK_FALSE(is_question_at_counter({}, hospital, asked));
}

}  // namespace
}  // namespace baolian::node
