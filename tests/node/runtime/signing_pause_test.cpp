#include "node/runtime/submit/signing_pause.h"

#include "support/catch.h"

namespace baolian::node {

TEST_CASE("a key waits for most of many callers, and never for a single one", "[submitter]") {
  using std::chrono::milliseconds;
  const SigningPause::Instant now{milliseconds(1'000)};
  SigningPause pause;
  CHECK(pause.end(1) <= now);
  pause.on_signed(now, {.calls = 2, .operations = 2, .earlier_calls = 3});
  CHECK(pause.end(5) == now + milliseconds(3));

  pause.on_call(50);
  pause.on_signed(now, {.calls = 41, .operations = 41});
  CHECK(pause.end(44) == now + milliseconds(80));
  CHECK(pause.end(45) <= now);
  pause.on_call(60);
  CHECK(pause.end(53) > now);
  CHECK(pause.end(54) <= now);

  pause.on_signed(now, {.calls = 41, .operations = 820});
  CHECK(pause.end(41) == now + milliseconds(30));
  pause.on_signed(now, {.calls = 1'000, .operations = 1'000, .is_full = true});
  CHECK(pause.end(1) <= now);

  pause.on_call(1);
  pause.on_signed(now, {});
  CHECK(pause.end(1) <= now);
}

}  // namespace baolian::node
