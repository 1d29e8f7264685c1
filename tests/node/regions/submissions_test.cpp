#include "node/claims/hospital/invoices/submissions.h"

#include "node/hospital_node.h"

namespace baolian::node::invoices {
namespace {

TEST_CASE("a sender's undecided submissions have a limit at the office", "[invoices]") {
  test::HospitalNode office;
  const Services& services = office.services();
  const auto submission = [&](std::uint32_t number) {
    return Submission{
        .status = {crypto::digest(encode(number)), office.insurer(), services.clock()},
        .person = "999999199001010018",
        .parts = 32};
  };
  Changes changes;
  for (std::uint32_t i = 1; i < kUndecidedPartsMax / 32; ++i)
    put_submission(services, submission(i), changes);
  services.store.commit(std::move(changes));
  CHECK(has_room_for(services, office.insurer()).value());
  Submission last = submission(0);
  keep_submission(services, last);
  CHECK(!has_room_for(services, office.insurer()).value());
  CHECK(has_room_for(services, InstitutionId{}).value());

  SECTION("a clerk's decision makes room") {
    last.status.state = SubmissionState::returned;
    keep_submission(services, last);
  }
  SECTION("the sender's erasure makes room only when the row is deleted") {
    Changes erasure;
    erase_submission(services, last, erasure);
    services.store.commit(std::move(erasure));
    CHECK(!has_room_for(services, office.insurer()).value());
    office.move_clock(40 * kSubmissionDayMs);
    office.write(to_bytes("a block of that day"), Mark());
    CHECK(!expire_submission(services, last));
  }
  CHECK(has_room_for(services, office.insurer()).value());
}

}  // namespace
}  // namespace baolian::node::invoices
