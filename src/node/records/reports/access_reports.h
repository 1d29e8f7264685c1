/// All parts for accesses in this institution's own systems (docs/access-reports.md), with their
/// threads, as one object for the node to create.
#pragma once

#include <thread>

#include "node/records/reports/report_sender.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/api/api_route.h"

namespace baolian::net {
class StreamServer;
struct TlsIdentity;
}  // namespace baolian::net

namespace baolian::node {

class Monitor;

class AccessReports {
 public:
  AccessReports(const Services& services, Monitor& monitor);
  ~AccessReports();

  void start();
  /// Opens `access_syslog` if configured. A failure is a warning: it must not cost the network
  /// a validator. `own`: the certificate for a node without `public_api_certificate`.
  void listen(const net::TlsIdentity& own);
  /// Ends the requests that wait for a report.
  void end_waiting();
  void stop();

  KeptLogs& logs() { return logs_; }
  ReportSender& sender() { return sender_; }
  ReportedLists& lists() { return lists_; }
  std::vector<std::string> warnings(const SystemView& system) const;

 private:
  void repeat(const char* name, std::uint64_t pause_ms, std::function<void()> work);
  /// Returns false if the node stops.
  bool pause(std::uint64_t ms);
  void note(const std::string& subject, const Result<void>& result);
  void note_lost_message(const Error& why);
  void maintain();
  Result<access_log::Log> next_lines(const std::string& path, const SystemView& system);
  Result<void> read_program(const std::string& system, const std::string& path);
  void take_syslog(const std::vector<std::string>& messages);

  const Services& services_;
  Monitor& monitor_;
  std::atomic<bool> stopping_{false};
  KeptLogs logs_{services_};
  ReportSender sender_{services_, logs_, stopping_};
  ReportIndex index_{services_};
  ReportedLists lists_{services_, index_};
  std::uint64_t next_sweep_ms_ = 0;
  std::atomic<std::uint64_t> bad_message_ms_{0};
  Mutex mutex_;
  ConditionVariable stopped_;
  std::vector<std::thread> threads_;
  std::unique_ptr<net::StreamServer> syslog_;
};

/// `reports` must outlive the routes.
std::vector<ApiRoute> access_report_routes(AccessReports& reports);
/// The log in the body of a request, with the parameters `columns`, `rows` and `sheet`.
Result<access_log::Log> log_of_request(const ApiCall& call);
std::string sender_of_request(const ApiCall& call);
/// The system in the path. Returns: Errc::not_found.
Result<SystemView> system_of_request(const KeptLogs& logs, const ApiCall& call);

}  // namespace baolian::node
