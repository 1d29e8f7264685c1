#include "node/runtime/monitoring/metrics.h"

#include <dirent.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <ctime>
#include <fstream>
#include <string_view>

namespace baolian::node {
namespace {

std::string escaped_label(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '\\' || c == '"' || c == '\n') out += '\\';
    out += c == '\n' ? 'n' : c;
  }
  return out;
}

/// Writes metrics one after the other; each begins with its help text and type.
class MetricPage {
 public:
  MetricPage& begin(const char* type, std::string_view name, std::string_view help) {
    name_ = name;
    text_ += fmt::format("# HELP {} {}\n# TYPE {} {}\n", name, help, name, type);
    return *this;
  }
  template <typename Number>
  MetricPage& value(Number number) {
    text_ += fmt::format("{} {}\n", name_, number);
    return *this;
  }
  template <typename Number>
  MetricPage& value(std::string_view label, std::string_view of, Number number) {
    text_ += fmt::format("{}{{{}=\"{}\"}} {}\n", name_, label, escaped_label(of), number);
    return *this;
  }
  /// With the address, because an institution can have several nodes.
  template <typename Number>
  void of_peer(const PeerFacts& peer, Number number) {
    text_ += fmt::format("{}{{peer=\"{}\",address=\"{}\"}} {}\n", name_, escaped_label(peer.name),
                         escaped_label(peer.address), number);
  }
  template <typename Number>
  void gauge(std::string_view name, std::string_view help, Number number) {
    begin("gauge", name, help).value(number);
  }
  template <typename Number>
  void counter(std::string_view name, std::string_view help, Number number) {
    begin("counter", name, help).value(number);
  }
  std::string take() { return std::move(text_); }

 private:
  std::string name_;
  std::string text_;
};

int one_if(bool value) { return value ? 1 : 0; }
double seconds(std::int64_t ms) { return static_cast<double>(ms) / 1'000; }

void write_chain(const MetricFigures& figures, MetricPage& page) {
  const NodeFacts& facts = figures.facts;
  page.gauge("baolian_ready", "1 if a claim can be filed at this node now.",
             one_if(judge(facts).is_ready));
  page.gauge("baolian_stopped", "1 if the node has stopped voting for good; see its log.",
             one_if(facts.is_stopped));
  page.gauge("baolian_height_executed", "Newest executed block.", facts.executed.value);
  page.gauge("baolian_height_certified", "Newest certified block.", facts.certified.value);
  page.gauge("baolian_height_network", "Newest block that the network has, as far as known here.",
             network_height(facts).value);
  page.gauge("baolian_blocks_behind", "Blocks that this node lacks.", heights_behind(facts));
  page.gauge("baolian_validators", "Validators of the chain.", facts.validators);
  page.gauge("baolian_validators_reachable", "Validators that this node reaches, itself included.",
             reachable_validators(facts));
  page.gauge("baolian_quorum", "Validators that are needed for a block.", facts.quorum);
  page.gauge("baolian_validators_voting", "Validators whose votes count now.",
             voting_validators(facts));
  page.gauge("baolian_reserve", "How many more validators may fail before writes wait.",
             reserve(facts));
  page.gauge("baolian_quorum_reachable", "1 if enough validators vote for a block.",
             one_if(has_quorum(facts)));
  page.gauge("baolian_leader_known", "1 if the validators have a leader, as far as known here.",
             one_if(knows_leader(facts)));
  page.gauge("baolian_validator", "1 if this node is a validator, 0 if it is an observer.",
             one_if(facts.is_validator));
  page.gauge("baolian_voting", "1 if the votes of this node count now; always 0 at observers.",
             one_if(facts.is_active && no_vote_because(facts).empty()));
  page.gauge("baolian_leader", "1 if this node leads.", one_if(facts.is_leader));
  page.gauge("baolian_view", "Number of the view; Raft: of the term.", facts.view);
  page.counter("baolian_view_changes_total", "Views that have begun since the start.",
               figures.view_changes);
}

void write_peers(const NodeFacts& facts, MetricPage& page) {
  page.begin("gauge", "baolian_peer_connected",
             "1 if the node of this institution is connected and answers.");
  for (const auto& peer : facts.peers) page.of_peer(peer, one_if(peer.is_reachable()));
  page.begin("gauge", "baolian_peer_needed",
             "1 for a validator, a key holder, an authority and a partner of an open claim.");
  for (const auto& peer : facts.peers) page.of_peer(peer, one_if(!peer.needed_as().empty()));
  page.begin("gauge", "baolian_peer_route",
             "0: absent, 1: direct, 2: relayed, 3: on demand, 4: listed by the validators, but out "
             "of reach.");
  for (const auto& peer : facts.peers) page.of_peer(peer, int{std::to_underlying(peer.route)});
  page.gauge("baolian_relay_streams", "Links of other nodes that this validator joins now.",
             facts.relayed_streams);
  page.counter("baolian_relay_refusals_total", "Links that it has refused at its limits.",
               facts.refused_joins);
  page.gauge("baolian_evaluators", "Key holders of pseudonyms; 0 if today's pseudonyms need none.",
             facts.evaluators.places);
  page.gauge("baolian_evaluators_answering", "Key holders that answer; a claim needs two.",
             facts.evaluators.answering);
  page.gauge("baolian_pseudonyms_available", "0 if the key holders give this node no pseudonyms.",
             one_if(facts.evaluators.suffice()));
  page.begin("gauge", "baolian_peer_height", "Certified block that the peer has reported.");
  for (const auto& peer : facts.peers) {
    if (peer.height) page.of_peer(peer, peer.height->value);
  }
  page.begin("gauge", "baolian_peer_clock_difference_seconds",
             "Clock of the peer minus the clock of this machine.");
  for (const auto& peer : facts.peers) {
    if (peer.clock_ms) page.of_peer(peer, seconds(*peer.clock_ms));
  }
  page.begin("gauge", "baolian_clock_error_seconds",
             "Clock of this machine minus the median of all nodes' clocks.");
  if (const auto error = own_clock_error_ms(facts)) page.value(seconds(*error));
}

void write_work(const MetricFigures& figures, MetricPage& page) {
  page.gauge("baolian_pool_transactions", "Transactions that wait for a block.",
             figures.pool_transactions);
  page.gauge("baolian_pool_bytes", "Size of the transactions that wait for a block.",
             figures.pool_bytes);
  page.begin("counter", "baolian_operations_total",
             "Operations that this node has signed, by what became of them.");
  page.value("outcome", "applied", figures.operations_applied)
      .value("outcome", "rejected", figures.operations_rejected)
      .value("outcome", "expired", figures.operations_expired);
  page.begin("counter", "baolian_refused_total", "What this node has refused since the start.");
  page.value("what", "transactions", figures.refused_pushes)
      .value("what", "messages", figures.refused_messages)
      .value("what", "requests", figures.refused_requests);
  page.counter("baolian_api_requests_total", "Requests that the HTTPS API has taken.",
               figures.requests);
  page.counter("baolian_log_syncs_total", "Times that the consensus log was written to the disk.",
               figures.log_syncs);
}

void write_machine(const MetricFigures& figures, MetricPage& page) {
  const DiskSpace& disk = figures.facts.disk.space;
  if (disk.size_bytes > 0) {
    page.gauge("baolian_disk_free_bytes", "Free space for the node's data.", disk.free_bytes);
    page.gauge("baolian_disk_size_bytes", "Size of the disk with the node's data.",
               disk.size_bytes);
  }
  if (disk.size_files > 0) {
    page.gauge("baolian_disk_free_files", "Free file entries (inodes) for the node's data.",
               disk.free_files);
    page.gauge("baolian_disk_size_files", "File entries of the disk with the node's data.",
               disk.size_files);
  }
  page.gauge("baolian_accepts_work", "0 if the node refuses new work, because its disk is full.",
             one_if(figures.facts.disk.level != DiskGuard::Level::full));
  if (const auto& certificate = figures.facts.certificate) {
    page.gauge("baolian_certificate_expiry_timestamp_seconds",
               "When the certificate of public_api_listen expires.",
               certificate->last.value / 1'000);
  }
  page.gauge("baolian_backup_timestamp_seconds", "When the newest backup was made; 0: never.",
             figures.newest_backup.value / 1'000);
  page.gauge("baolian_backup_damaged", "1 if the newest backup has failed its check.",
             one_if(figures.is_backup_damaged));
  page.gauge("baolian_backup_lacks_key_parts",
             "1 if this node has keys or key parts that its newest backup lacks.",
             one_if(figures.backup_lacks_key_parts));
  page.gauge("baolian_warnings", "Warnings that `baolian node status` shows now.",
             figures.warnings);
  page.begin("gauge", "baolian_build_info", "Version of the program.");
  page.value("version", figures.version + " (" + figures.commit + ")", 1);
}

std::uint64_t resident_bytes() {
  std::ifstream in("/proc/self/statm");
  std::uint64_t all = 0;
  std::uint64_t resident = 0;
  in >> all >> resident;
  return resident * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

std::size_t open_files() {
  DIR* const folder = ::opendir("/proc/self/fd");
  if (folder == nullptr) return 0;
  std::size_t count = 0;
  while (::readdir(folder) != nullptr) ++count;
  ::closedir(folder);
  return count < 3 ? 0 : count - 3;  // ".", "..", and this one
}

/// Under the names that Prometheus client libraries use.
void write_controllers(const std::vector<ControllerStatus>& all, MetricPage& page) {
  const auto time = [](std::optional<TimeMs> at) { return at.value_or(TimeMs{}).value / 1'000; };
  page.begin("gauge", "baolian_controller_waiting", "Items of background work that are owed now.");
  for (const auto& one : all) page.value("controller", one.name, one.waiting);
  page.begin("gauge", "baolian_controller_waiting_since_timestamp_seconds",
             "Since when the oldest item waits; 0 if none does.");
  for (const auto& one : all) page.value("controller", one.name, time(one.since));
  page.begin("counter", "baolian_controller_errors_total", "Attempts that failed since the start.");
  for (const auto& one : all) page.value("controller", one.name, one.errors);
  page.begin("gauge", "baolian_controller_last_error_timestamp_seconds",
             "When an attempt failed last; 0 if none did. `node status` has the text.");
  for (const auto& one : all) page.value("controller", one.name, time(one.last_error_at));
}

void write_process(MetricPage& page) {
  timespec spent{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &spent);
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  page.gauge("process_resident_memory_bytes", "Resident memory.", resident_bytes());
  page.counter("process_cpu_seconds_total", "Processor time since the start.",
               static_cast<double>(spent.tv_sec) + static_cast<double>(spent.tv_nsec) / 1e9);
  page.gauge("process_open_fds", "Open files and connections.", open_files());
  page.gauge("process_max_fds", "Most files and connections that may be open.", files.rlim_cur);
}

}  // namespace

std::string metrics_text(const MetricFigures& figures) {
  MetricPage page;
  write_chain(figures, page);
  write_peers(figures.facts, page);
  write_work(figures, page);
  write_controllers(figures.controllers, page);
  write_machine(figures, page);
  write_process(page);
  return page.take();
}

}  // namespace baolian::node
