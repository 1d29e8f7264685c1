#include "node/records/reports/access_reports.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/clock.h"
#include "core/decimal.h"
#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "formats/input/table.h"
#include "net/pem_identity.h"
#include "net/stream_server.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/scheduling/program_run.h"
#include "node/runtime/senders/senders.h"

namespace baolian::node {
namespace {

/// Under Raft the leader's clock alone gives blocks their time, so only the peers can show that
/// both are ahead.
bool is_clock_confirmed(const NodeFacts& facts) {
  const auto ahead_ms = own_clock_error_ms(facts);
  return ahead_ms ? *ahead_ms <= kClockRefusesMs : facts.peers.empty();
}

constexpr std::uint64_t kLogProgramLimitMs = 5 * access_log::kMinuteMs;
/// Lines that arrive within this time share one pass of the sender.
constexpr std::uint64_t kGatherLinesMs = 100;
constexpr const char* kBadSyslogMessage = "access_syslog, a message of the last 24 hours";

/// An AuditSourceID can be any text. The hash keeps different ones apart.
std::string system_of_source(std::string source) {
  if (contracts::is_system_name(source)) return source;
  const std::string hash = crypto::digest(as_bytes(source)).hex().substr(0, 6);
  std::erase_if(source, [](char c) { return !contracts::is_system_name({&c, 1}); });
  return (source.empty() ? "syslog" : source.substr(0, 25)) + "-" + hash;
}

}  // namespace

AccessReports::AccessReports(const Services& services, Monitor& monitor)
    : services_(services),
      monitor_(monitor),
      logs_(services, [this] { sending_.wake_at(services_.clock() + kGatherLinesMs); }),
      sender_(services, logs_, [this] { sending_.wake(); }),
      sending_(services.reconciler, {.name = "access_reports"}, [this] { return send_reports(); }),
      indexing_(services.reconciler, {.name = "report_index", .in_upgrade_mode = true},
                [this] { return maintain(); }),
      programs_(
          services.reconciler,
          {.name = "log_programs",
           .concurrency = std::max<std::size_t>(1, services.config.access_programs.size())},
          [&all = services.config.access_programs](const auto&) {
            return KeyPage<LogProgram>{std::vector<LogProgram>(all.begin(), all.end())};
          },
          std::bind_front(&AccessReports::run_log_program, this)) {}

AccessReports::~AccessReports() { end_waiting(); }

std::optional<Next> AccessReports::too_early() {
  // An older state would not show which reports the chain has.
  if (!has_caught_up_ && !monitor_.has_caught_up()) return Next::within(500);
  has_caught_up_ = true;
  return std::nullopt;
}

void AccessReports::note(const std::string& subject, const Result<void>& result) {
  monitor_.set_problem(
      subject, result ? std::nullopt : std::optional(subject + ": " + result.error().context));
}

Next AccessReports::send_reports() {
  if (const auto later = too_early()) return *later;
  note("access logs", logs_.release_due());
  return sender_.send_due();
}

/// Runs it again soon for as long as it has new lines, so it may print a few at a time.
Next AccessReports::run_log_program(const LogProgram& program) {
  if (const auto later = too_early()) return *later;
  const auto& [system, path] = program;
  const Result<bool> has_more = read_program(system, path);
  note("access_programs, " + system, has_more ? ok() : has_more.error());
  const std::uint64_t every_ms =
      std::min(access_log::kMinuteMs, services_.config.access_report_every_ms);
  if (has_more) return Next::within(*has_more ? 1'000 : every_ms);
  return Next::retry("the log of " + system + " cannot be read", services_.clock() + every_ms);
}

void AccessReports::end_waiting() {
  sender_.end_waiting();
  syslog_pause_.close();
  syslog_.reset();
}

std::vector<std::string> AccessReports::warnings(const SystemView& system) const {
  std::vector<std::string> out = system.warnings;
  if (const auto problem = sender_.problem(system.name))
    out.push_back("reports wait: " + problem->context);
  return out;
}

Next AccessReports::maintain() {
  if (const auto later = too_early()) return *later;
  const auto followed = index_.follow();
  note("index of reported accesses", followed ? ok() : followed.error());
  for (const SystemView& system : logs_.systems()) {
    const std::string text = fmt::format("{}", fmt::join(warnings(system), "; "));
    note("access log of " + system.name, text.empty() ? ok() : fail(Errc::busy, text));
  }
  if (steady_ms() > bad_message_ms_ + access_log::kDayMs) note(kBadSyslogMessage, ok());
  if (steady_ms() >= next_sweep_ms_ && is_clock_confirmed(monitor_.facts())) {
    next_sweep_ms_ = steady_ms() + access_log::kHourMs;
    note("old access logs", logs_.sweep());
  }
  if (followed && *followed) return Next::within(1'000);
  return Next::retry(followed ? "older blocks are being read" : followed.error().context,
                     services_.clock() + 500);
}

/// Asks from 0 again if the table no longer has the last line: it was emptied or restored, and its
/// new lines may have lower numbers.
Result<access_log::Log> AccessReports::next_lines(const std::string& path,
                                                  const SystemView& system) {
  TRY(const std::vector<v1::Sender> senders, saved_senders(services_.store));
  const access_log::ReadOptions options{
      .utc_offset_minutes = services_.genesis.utc_offset_minutes,
      .table = {.encoding = encoding_of_sender(senders, system.name)}};
  const auto lines_after = [&](const std::string& number) -> Result<access_log::Log> {
    TRY(const std::string output,
        ask_program({path, number}, {}, kLogProgramLimitMs, services_.reconciler.stopping(),
                    services_.config.api_body_mib * 1024 * 1024));
    return access_log::read_log(output, options);
  };
  const auto is_last = [&](const access_log::Line& line) {
    return line.number == system.last_number && line.time == system.last_time;
  };
  const std::string& last = system.last_number;
  TRY(access_log::Log next, lines_after(last.empty() ? "0" : last));
  const std::uint64_t number = parse_number(last).value_or(0);
  if (number == 0 || std::ranges::any_of(next.lines, is_last)) return next;
  TRY(const access_log::Log with_last,
      lines_after(fmt::format("{:0{}}", number - 1, last.starts_with('0') ? last.size() : 1)));
  if (std::ranges::any_of(with_last.lines, is_last)) return next;
  TRY(access_log::Log first, lines_after("0"));
  if (first.lines.empty()) return next;
  for (const access_log::Line& line : first.lines) next.lines.push_back(line);
  first.lines = std::move(next.lines);
  return first;
}

/// Returns whether the program had new lines.
Result<bool> AccessReports::read_program(const std::string& system, const std::string& path) {
  const auto view = [&] {
    for (const SystemView& one : logs_.systems()) {
      if (one.name == system) return one;
    }
    return SystemView{};
  };
  const SystemView before = view();
  TRY(monitor_.accept_work());
  TRY(const access_log::Log log, next_lines(path, before));
  TRY(logs_.take(system, log, KeptLogs::kProgram));
  if (view().last_number != before.last_number) return true;
  // It has printed all that its table has.
  TRY(logs_.take(system, {}, KeptLogs::kProgram));
  return false;
}

void AccessReports::note_lost_message(const Error& why) {
  bad_message_ms_ = steady_ms();
  note(kBadSyslogMessage, why);
}

void AccessReports::take_syslog(const std::vector<std::string>& messages) {
  std::map<std::string, access_log::Log> by_system;
  const auto senders = saved_senders(services_.store);
  if (!senders) return note_lost_message(senders.error());
  for (const std::string& message : messages) {
    const std::string host = access_log::syslog_host(message);
    auto line = access_log::read_syslog_message(message, services_.genesis.utc_offset_minutes,
                                                encoding_of_sender(*senders, host));
    std::string system;
    if (line.origin && (!line.origin->source.empty() || !line.patients.empty())) {
      system = system_of_source(line.origin->source);
    } else if (!line.defect.empty()) {
      const std::string way =
          line.origin ? "" : " of baolian sender save " + input::printable(host.substr(0, 255));
      note_lost_message(fail(Errc::bad_argument, line.defect + way));
      continue;
    } else if (line.number.empty()) {
      // rsyslog writes a line end behind the XML as #012.
      if (!access_log::is_syslog(message) && !message.starts_with("#01"))
        note_lost_message(
            fail(Errc::bad_argument, "it has neither a header of syslog nor an AuditMessage"));
      continue;
    }
    by_system[system].lines.push_back(line);
  }
  if (by_system.empty()) return;
  // Syslog has no answers. While the node does not read, senders keep their messages.
  const auto has_room = [this] { return monitor_.accept_work().has_value(); };
  for (;;) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    // Without room the pause ends early only after end_waiting().
    if (syslog_pause_.wait_until(has_room, end) || std::chrono::steady_clock::now() < end) break;
  }
  if (const auto taken = logs_.take_syslog(by_system); !taken) note_lost_message(taken.error());
  note("access_syslog", ok());
}

void AccessReports::listen(const net::TlsIdentity& own) {
  const Config& config = services_.config;
  if (config.access_syslog_listen.empty()) return;
  const auto take_message = [this](std::string_view& stream, bool is_end) {
    auto out = access_log::take_syslog_message(stream, is_end);
    if (!out) note_lost_message(out.error());
    return out;
  };
  const auto open = [&]() -> Result<void> {
    TRY(const HostPort address, parse_host_port(config.access_syslog_listen));
    std::optional<net::TlsIdentity> issued;
    if (!config.public_api_certificate.empty()) {
      TRY(issued, net::load_pem_identity(config.public_api_certificate, config.public_api_key));
    }
    TRY(syslog_,
        net::StreamServer::start({address.host, address.port, config.access_syslog_senders,
                                  take_message, std::bind_front(&AccessReports::take_syslog, this),
                                  [this](const Error& error) { note("access_syslog", error); }},
                                 issued ? *issued : own));
    return ok();
  };
  if (const auto opened = open(); !opened) note("access_syslog", opened);
}

}  // namespace baolian::node
