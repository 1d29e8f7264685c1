/// All parts for accesses in this institution's own systems (docs/integrate/access-logs.md), with
/// their controllers, as one object for the node to create.
#pragma once

#include <atomic>

#include "node/records/reports/report_api.h"
#include "node/records/reports/report_sender.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/api/api_route.h"
#include "node/runtime/scheduling/controller.h"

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

  /// Opens `access_syslog` if configured. A failure is a warning: it must not cost the network
  /// a validator. `own`: the certificate for a node without `public_api_certificate`.
  void listen(const net::TlsIdentity& own);
  /// Ends the requests that wait for a report, and closes `access_syslog`.
  void end_waiting();

  KeptLogs& logs() { return logs_; }
  ReportSender& sender() { return sender_; }
  ReportedLists& lists() { return lists_; }
  std::vector<std::string> warnings(const SystemView& system) const;

 private:
  using LogProgram = std::pair<std::string, std::string>;  ///< system and path

  /// What an attempt returns while it is too early for any work; nullopt afterwards.
  std::optional<Next> too_early();
  Next send_reports();
  Next run_log_program(const LogProgram& program);
  void note(const std::string& subject, const Result<void>& result);
  void note_lost_message(const Error& why);
  Next maintain();
  Result<access_log::Log> next_lines(const std::string& path, const SystemView& system);
  Result<bool> read_program(const std::string& system, const std::string& path);
  void take_syslog(const std::vector<std::string>& messages);

  const Services& services_;
  Monitor& monitor_;
  std::atomic<bool> has_caught_up_{false};
  KeptLogs logs_;
  ReportSender sender_;
  ReportIndex index_{services_};
  ReportedLists lists_{services_, index_};
  std::uint64_t next_sweep_ms_ = 0;
  std::atomic<std::uint64_t> bad_message_ms_{0};
  Progress syslog_pause_;
  Task sending_;
  Task indexing_;
  Controller<LogProgram> programs_;
  std::unique_ptr<net::StreamServer> syslog_;
};

/// `reports` must outlive the routes.
std::vector<ApiRoute> access_report_routes(AccessReports& reports);
/// The log in the body of a request.
Result<access_log::Log> log_of_request(const ApiCall& call, const v1::LogFileInput& in);
v1::UnreadableLines unreadable_lines(const access_log::RejectedLines& rejected, bool with_file);
std::string sender_of_request(const ApiCall& call);
/// The system in the path. Returns: Errc::not_found.
Result<SystemView> system_of_request(const KeptLogs& logs, const ApiCall& call);

}  // namespace baolian::node
