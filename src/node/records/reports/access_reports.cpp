#include "node/records/reports/access_reports.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/clock.h"
#include "core/thread_name.h"
#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "net/pem_identity.h"
#include "net/stream_server.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/scheduling/program_run.h"

namespace baolian::node {
namespace {

/// Under Raft the leader's clock alone gives blocks their time, so only the peers can show that
/// both are ahead.
bool is_clock_confirmed(const NodeFacts& facts) {
  const auto ahead_ms = own_clock_error_ms(facts);
  return ahead_ms ? *ahead_ms <= kClockRefusesMs : facts.peers.empty();
}

constexpr std::uint64_t kLogProgramLimitMs = 5 * access_log::kMinuteMs;
constexpr const char* kBadSyslogMessage = "access_syslog, a message of the last 24 hours";

/// An AuditSourceID can be any text. The hash keeps different ones apart.
std::string system_of_source(std::string source) {
  if (contracts::is_system_name(source)) return source;
  const std::string hash = crypto::sha256(as_bytes(source)).hex().substr(0, 6);
  std::erase_if(source, [](char c) { return !contracts::is_system_name({&c, 1}); });
  return (source.empty() ? "syslog" : source.substr(0, 25)) + "-" + hash;
}

}  // namespace

AccessReports::AccessReports(const Services& services, Monitor& monitor)
    : services_(services), monitor_(monitor) {}

AccessReports::~AccessReports() { stop(); }

bool AccessReports::pause(std::uint64_t ms) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(ms);
  const MutexLock lock(mutex_);
  while (!stopping_ && stopped_.wait_until(mutex_, end)) {
  }
  return !stopping_;
}

void AccessReports::repeat(const char* name, std::uint64_t pause_ms, std::function<void()> work) {
  threads_.emplace_back([this, name, pause_ms, work = std::move(work)] {
    name_thread(name);
    // An older state would not show which reports the chain has.
    while (pause(500) && !(services_.rules().has_access_reports && monitor_.has_caught_up())) {
    }
    for (; !stopping_; pause(pause_ms)) work();
  });
}

void AccessReports::note(const std::string& subject, const Result<void>& result) {
  monitor_.set_problem(
      subject, result ? std::nullopt : std::optional(subject + ": " + result.error().context));
}

void AccessReports::start() {
  repeat("reports", 200, [this] {
    note("access logs", logs_.release_due());
    sender_.send_due();
  });
  repeat("report index", 500, [this] { maintain(); });
  const std::uint64_t every_ms =
      std::min(access_log::kMinuteMs, services_.config.access_report_every_ms);
  for (const auto& program : services_.config.access_programs) {
    repeat("log program", every_ms, [this, program] {
      note("access_programs, " + program.first, read_program(program.first, program.second));
    });
  }
  if (index_.has_all_reporters()) lists_.requests().start(2);
}

void AccessReports::end_waiting() {
  const MutexLock lock(mutex_);
  stopping_ = true;
  stopped_.notify_all();
}

void AccessReports::stop() {
  end_waiting();
  syslog_.reset();
  lists_.requests().stop();
  for (std::thread& thread : std::exchange(threads_, {})) thread.join();
}

std::vector<std::string> AccessReports::warnings(const SystemView& system) const {
  std::vector<std::string> out = system.warnings;
  if (const auto problem = sender_.problem(system.name))
    out.push_back("reports wait: " + problem->context);
  return out;
}

void AccessReports::maintain() {
  const auto followed = index_.follow();
  note("index of reported accesses", followed ? ok() : followed.error());
  for (const SystemView& system : logs_.systems()) {
    const std::string text = fmt::format("{}", fmt::join(warnings(system), "; "));
    note("access log of " + system.name, text.empty() ? ok() : fail(Errc::busy, text));
  }
  if (steady_ms() > bad_message_ms_ + access_log::kDayMs) note(kBadSyslogMessage, ok());
  if (steady_ms() < next_sweep_ms_ || !is_clock_confirmed(monitor_.facts())) return;
  next_sweep_ms_ = steady_ms() + access_log::kHourMs;
  note("old access logs", logs_.sweep());
}

/// Asks from 0 again if the table no longer has the last line: it was emptied or restored, and its
/// new lines may have lower numbers.
Result<access_log::Log> AccessReports::next_lines(const std::string& path,
                                                  const SystemView& system) {
  const auto lines_after = [&](const std::string& number) -> Result<access_log::Log> {
    TRY(const std::string output, ask_program({path, number}, {}, kLogProgramLimitMs, stopping_,
                                              services_.config.api_body_mib * 1024 * 1024));
    return access_log::read_log(output, {services_.genesis.utc_offset_minutes});
  };
  const auto is_last = [&](const access_log::Line& line) {
    return line.number == system.last_number && line.time == system.last_time;
  };
  const std::string& last = system.last_number;
  TRY(access_log::Log next, lines_after(last.empty() ? "0" : last));
  const std::uint64_t number = api::parse_number(last).value_or(0);
  if (number == 0 || std::ranges::any_of(next.lines, is_last)) return next;
  TRY(const access_log::Log with_last,
      lines_after(fmt::format("{:0{}}", number - 1, last.starts_with('0') ? last.size() : 1)));
  if (std::ranges::any_of(with_last.lines, is_last)) return next;
  TRY(access_log::Log first, lines_after("0"));
  if (first.lines.empty()) return next;
  first.lines.insert(first.lines.begin(), next.lines.begin(), next.lines.end());
  return first;
}

/// Runs it again for as long as it has new lines, so it may print a few at a time.
Result<void> AccessReports::read_program(const std::string& system, const std::string& path) {
  const auto view = [&] {
    for (const SystemView& one : logs_.systems()) {
      if (one.name == system) return one;
    }
    return SystemView{};
  };
  do {
    const SystemView before = view();
    TRY(monitor_.accept_work());
    TRY(const access_log::Log log, next_lines(path, before));
    TRY(logs_.take(system, log, KeptLogs::kProgram));
    if (view().last_number != before.last_number) continue;
    // It has printed all that its table has.
    TRY(logs_.take(system, {}, KeptLogs::kProgram));
    break;
  } while (pause(1000));
  return ok();
}

void AccessReports::note_lost_message(const Error& why) {
  bad_message_ms_ = steady_ms();
  note(kBadSyslogMessage, why);
}

void AccessReports::take_syslog(const std::vector<std::string>& messages) {
  std::map<std::string, access_log::Log> by_system;
  for (const std::string& message : messages) {
    auto line = access_log::read_syslog_message(message, services_.genesis.utc_offset_minutes);
    std::string system;
    if (line.origin && (!line.origin->source.empty() || !line.patients.empty())) {
      system = system_of_source(line.origin->source);
    } else if (!line.defect.empty()) {
      note_lost_message(fail(Errc::bad_argument, line.defect));
      continue;
    } else if (line.number.empty()) {
      // rsyslog writes a line end behind the XML as #012.
      if (!access_log::is_syslog(message) && !message.starts_with("#01"))
        note_lost_message(
            fail(Errc::bad_argument, "it has neither a header of syslog nor an AuditMessage"));
      continue;
    }
    by_system[system].lines.push_back(std::move(line));
  }
  if (by_system.empty()) return;
  // Syslog has no answers. While the node does not read, senders keep their messages.
  while (!monitor_.accept_work() && pause(1000)) {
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
