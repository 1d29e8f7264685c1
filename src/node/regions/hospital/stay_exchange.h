/// One attempt to bring an office up to date about a stay.
#pragma once

#include <string>

#include "node/claims/hospital/counter/home_regions.h"
#include "node/regions/hospital/office_client.h"

namespace baolian::node::regions {

/// Begins the rejection of a bill that a clerk can send in spite of the faults that follow.
inline constexpr std::string_view kFaultsAtHome =
    "its preview has faults. Correct the bill, or accept them with 'baolian stay send'.";

/// `stay`: it is named only if it has the mark.
Result<Preview> ask_home_preview(const Services& services, OfficeClient& client,
                                 const ExportTask& task, const EncounterId& stay,
                                 const contracts::ClaimPayload& bill,
                                 const std::optional<MemberId>& clerk);

/// Requires: the lock of the stay. All members outlive this object.
struct StayExchange {
  const Services& services;
  OfficeClient& client;
  const ExportSender& sender;
  ExportedBill& bill;  ///< its task gets the answers; the caller stores it
  std::string note{};

  /// Sends what is owed, or else `show`. Returns: the first failure.
  Result<void> run();

 private:
  Result<contracts::ClaimPayload> open_version(std::uint32_t version) const;
  Result<void> ask(const Message& message);
  Result<void> check_split(const Answer& answer) const;
  Result<void> send_bill(std::uint32_t version);
  Message bill_message(std::uint32_t version, const contracts::ClaimPayload& payload) const;
  Result<void> send_receipt(const ExportReceipt& receipt);
};

}  // namespace baolian::node::regions
