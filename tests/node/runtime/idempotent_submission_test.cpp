#include "node/runtime/submit/idempotent_submission.h"

#include <set>

#include "crypto/hash.h"
#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

TEST_CASE("attempts have ids of their own, the first ones those of earlier versions",
          "[node][steps]") {
  const Hash of = ledger::test::numbered<Hash>(7);
  std::set<RequestId> ids;
  for (std::uint32_t attempt = 0; attempt < 2'000; ++attempt) {
    ids.insert(step_request_id("request_record", of, attempt));
  }
  CHECK(ids.size() == 2'000);
  for (const std::uint8_t attempt : Bytes{0, 1, 249}) {
    const Hash before = crypto::hash_in_domain(
        "step", {as_bytes("request_record"), as_bytes("/"), of.view(), BytesView(&attempt, 1)});
    CHECK(step_request_id("request_record", of, attempt) ==
          RequestId::from(before.view().first(RequestId::kSize)));
  }
}

}  // namespace
}  // namespace baolian::node
