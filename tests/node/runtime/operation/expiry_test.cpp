#include "ledger/fixture.h"
#include "ledger/storage/memory_store.h"
#include "node/executed_block.h"
#include "replica/chain_clock.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

TEST_CASE("expiry: counts from the chain's time if that is ahead of the clock", "[operation]") {
  constexpr std::uint64_t kNowMs = 1'700'000'000'000;
  constexpr std::uint64_t kHourMs = 3'600'000;
  const ledger::Genesis genesis = ledger::test::make_genesis();
  const auto chain =
      ledger::Chain::open(ledger::make_memory_store(), genesis, ledger::test::genesis_writes())
          .value();
  CHECK(expiry_base(*chain, TimeMs{kNowMs}) == TimeMs{kNowMs});
  test::execute_block(*chain, {}, TimeMs{kNowMs + kHourMs}, ledger::ReceiptStatus::applied, {},
                      100);
  CHECK(expiry_base(*chain, TimeMs{kNowMs}) == TimeMs{kNowMs});  // not certified yet
  chain->put_certificate(ledger::test::certificate_of(*chain->header(chain->height())));
  CHECK(expiry_base(*chain, TimeMs{kNowMs}) == TimeMs{kNowMs + kHourMs});
  CHECK(expiry_base(*chain, TimeMs{kNowMs + 2 * kHourMs}) == TimeMs{kNowMs + 2 * kHourMs});
}

}  // namespace
}  // namespace baolian::node
