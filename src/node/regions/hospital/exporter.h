/// Export tasks, and the controller that sends what they owe (docs/spec/regions.md).
///
/// Threads: safe for concurrent use.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/claims/hospital/counter/home_regions.h"
#include "node/regions/hospital/office_client.h"
#include "node/regions/hospital/regions_api.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node::regions {

class Exporter final : public HomeRegions {
 public:
  /// All arguments outlive this object.
  Exporter(const Services& services, const DirectoryInForce& directory, Monitor& monitor);

  Result<std::optional<ExportTask>> task_for(const v1::RegionInput& in, const EncounterId& stay,
                                             const std::string& person) const override;
  Result<Cover> cover(const ApiCall& call, const ExportTask& task, std::uint32_t day) override;
  Result<Preview> preview(const ApiCall& call, const ExportTask& task, const EncounterId& stay,
                          const contracts::ClaimPayload& bill) override;
  Locked lock(const EncounterId& stay) override { return locks_.lock({stay}); }
  void keep(const Locked& locked, const EncounterId& stay, const ExportTask& task) override;
  Result<std::string> exchange(const Locked& locked, const EncounterId& stay,
                               const ExportSender& sender) override;

  void on_event(const ledger::Event& event) const;
  /// The stored split counts as outdated until the office has answered `show`.
  Result<void> ask_again(const EncounterId& stay);
  /// The oldest first.
  Result<std::vector<v1::WaitingExport>> waiting() const;
  OfficeClient& client() { return client_; }

 private:
  void store(const EncounterId& stay, const ExportTask& task) const;
  /// Those that wait. It reads the counter's list, which has each stay with a new bill or receipt.
  Result<std::vector<ExportedBill>> open_exports() const;
  Result<KeyPage<EncounterId>> scan(const std::optional<EncounterId>& after) const;
  Result<Next> reconcile(const EncounterId& stay);
  Result<Next> await_report(const EncounterId& stay) const;
  Result<Next> find_lost_tasks() const;
  Result<Next> watch() const;

  const Services& services_;
  const DirectoryInForce& directory_;
  Monitor& monitor_;
  OfficeClient client_;
  KeyLocks<EncounterId> locks_;
  Controller<EncounterId> exports_;
  Task lost_tasks_;
  Task watcher_;
};

}  // namespace baolian::node::regions
