#include "bench/run.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>

#include "bench/api_work.h"
#include "bench/background.h"
#include "bench/cluster.h"
#include "bench/drive.h"
#include "bench/enrolment.h"
#include "bench/jrt0193.h"
#include "bench/plot.h"
#include "bench/prepare.h"
#include "bench/report.h"
#include "contracts/facts.h"
#include "ledger/evidence/evidence.h"
#include "progress_bar.h"

namespace baolian::bench {
namespace {

/// Nonces of one key under way: below the window of 1,024.
constexpr std::size_t kUnderWayMax = 1000;

/// Settings that do not go together, and what to say of them.
struct Conflict {
  bool is_met;
  std::string message;
};

Result<void> refuse_first(std::initializer_list<Conflict> conflicts) {
  for (const Conflict& conflict : conflicts) {
    if (conflict.is_met) return fail(Errc::bad_argument, conflict.message);
  }
  return ok();
}

/// What a network of the bench's own has, and one that runs already has not.
Result<void> check_network(const Settings& settings) {
  const Settings plain;
  if (settings.network.empty()) return ok();
  return refuse_first({
      {settings.validators != plain.validators || settings.observers != plain.observers ||
           settings.consensus != plain.consensus,
       "--network: its genesis has the validators and the consensus; leave out "
       "--validators, --observers and --consensus"},
      {settings.fault != Fault::none || settings.compacts || settings.jrt0193 || settings.keep ||
           !settings.directory.empty(),
       "--fault, --compact, --jrt0193, --keep and --directory are for a network that the "
       "bench starts itself; leave out --network"},
  });
}

Result<void> check(const Settings& settings) {
  const Settings plain;
  const std::string& workload = settings.workload;
  const bool is_api = is_api_workload(workload);
  const bool has_background = settings.background_rate > 0;
  const bool has_fault = settings.fault != Fault::none;
  const bool has_curve = !settings.curve.empty();
  const bool compares_loads = has_fault || settings.overload > 0;
  return refuse_first({
      {!is_workload(workload) && !is_api, "there is no workload " + workload + "; see --help"},
      {has_background && !is_api,
       "--background-rate sends readings beside a workload through the JSON API, such as paid; " +
           workload + " has --rate"},
      {workload != "enrolment" && settings.persons_per_call != plain.persons_per_call,
       "--persons-per-call is for --workload enrolment"},
      {workload != "paid" && settings.stays_per_call != plain.stays_per_call,
       "--stays-per-call is for --workload paid"},
      {is_api && workload != "gateway" && has_fault,
       workload + " needs the insurers' nodes, which --fault slows down or ends"},
      {is_api && settings.tx_per_call != 1, workload + ": the nodes sign; leave out --tx-per-call"},
      {is_api && !has_background && settings.ops_per_tx != plain.ops_per_tx,
       workload + ": the nodes batch as they will; leave out --ops-per-tx"},
      // The five measures come from one load of readings on a new network.
      {settings.jrt0193 &&
           (workload != "readings" || has_curve || compares_loads || settings.compacts),
       "--jrt0193 is for --workload readings and one load; leave out --curve, --overload, "
       "--fault and --compact"},
      {workload == "mixed" && settings.tx_per_call != 1, "mixed: one transaction a call"},
      {settings.validators == 0 || settings.ops_per_tx == 0 ||
           settings.ops_per_tx > ledger::kOperationsMax || settings.tx_per_call == 0 ||
           settings.tx_per_call > node::kSignedTransactionsMax || settings.clients == 0 ||
           settings.persons_per_call == 0 || settings.persons_per_call > kPersonsPerCallMax ||
           settings.stays_per_call == 0 || settings.duration_s == 0 || settings.subjects == 0,
       "a number is out of its range; see --help"},
      {settings.compacts && has_curve, "--compact weighs one load; leave out --curve"},
      {(settings.compacts || has_curve) && compares_loads,
       "--fault and --overload compare loads of their own"},
      {has_fault && settings.overload > 0, "one of --fault and --overload at a time"},
      {has_fault && (settings.validators < 4 || settings.consensus != crypto::ConsensusKind::pbft),
       "a fault needs four PBFT validators or more"},
  });
}

/// Asks each hospital for evidence of some of its operations and verifies it with the genesis
/// alone.
Result<void> verify_sample(const Cluster& cluster, std::size_t count, Measured& measured) {
  const auto& places = measured.tally.places;
  std::map<std::string, cli::ApiClient> clients;
  for (std::size_t i = 0; i < std::min(count, places.size()); ++i) {
    const Place& place = places[i * places.size() / std::min(count, places.size())];
    if (!clients.contains(place.node)) {
      TRY(cli::ApiClient client, cluster.connect(place.node));
      clients.emplace(place.node, std::move(client));
    }
    ++measured.evidence_asked;
    TRY(const std::string file,
        clients.at(place.node)
            .request_text("GET", fmt::format("/v1/audit/evidence?height={}&leaf={}&min_height={}",
                                             place.height.value, place.leaf, place.height.value)));
    const ledger::Verification verification = ledger::verify_evidence(
        file, cluster.genesis(), crypto::verifier(), contracts::fact_reader());
    if (verification.ok) ++measured.evidence_held;
  }
  return ok();
}

/// Tells when the measured time begins and ends, takes the figures then, and draws the bar.
class Watch {
 public:
  Watch(const Settings& settings, Cluster& cluster, Crew& crew, Measured& out)
      : cluster_(cluster), crew_(crew), out_(out) {
    out_.from_us = settings.warm_up_s * 1'000'000;
    out_.to_us = out_.from_us + settings.duration_s * 1'000'000;
  }

  void look() {
    const std::uint64_t now_us = crew_.elapsed_us();
    if (out_.before.nodes.empty() && now_us >= out_.from_us) take(out_.before);
    if (out_.after.nodes.empty() && now_us >= out_.to_us) {
      take(out_.after);
      crew_.end();
    }
    if (now_us >= next_moment_us_) {
      out_.timeline.push_back({now_us, crew_.certified(), cluster_.rss_bytes()});
      next_moment_us_ += kMomentUs;
    }
    if (has_bar_ && now_us >= next_picture_us_) draw(now_us);
  }
  /// Of taking the figures.
  const Result<void>& result() const { return result_; }

 private:
  static constexpr std::uint64_t kMomentUs = 2'000'000;

  void take(Reading& into) {
    auto figures = cluster_.figures();
    into.at_us = crew_.elapsed_us();
    if (figures) {
      into.nodes = *std::move(figures);
    } else {
      result_ = figures.error();
      crew_.end();
    }
  }

  void draw(std::uint64_t now_us) {
    const std::uint64_t certified = crew_.certified();
    bar_.show(now_us < out_.from_us ? "warming up" : "measuring", now_us / 1'000'000,
              out_.to_us / 1'000'000, fmt::format("{}/s", certified - shown_));
    shown_ = certified;
    next_picture_us_ += 1'000'000;
    if (now_us >= out_.to_us) bar_.clear();
  }

  Cluster& cluster_;
  Crew& crew_;
  Measured& out_;
  Result<void> result_ = ok();
  tools::ProgressBar bar_;
  bool has_bar_ = tools::ProgressBar::is_wanted();
  std::uint64_t next_moment_us_ = 0;
  std::uint64_t next_picture_us_ = 1'000'000;
  std::uint64_t shown_ = 0;
};

/// The network and what is sent to it.
struct Site {
  Cluster& cluster;
  std::optional<Records> records = std::nullopt;  ///< if any are read by who signs
  Departments departments = {};                   ///< those who sign
  std::unique_ptr<ApiWork> api_work = nullptr;    ///< a workload through the JSON API
};

/// Calls a second.
double calls_per_s(const Settings& settings, const Site& site) {
  if (settings.workload == "enrolment") {
    return settings.rate_per_s / static_cast<double>(settings.persons_per_call);
  }
  if (site.api_work != nullptr)
    return settings.rate_per_s / static_cast<double>(settings.stays_per_call);
  return settings.rate_per_s / static_cast<double>(settings.ops_per_tx * settings.tx_per_call);
}

Result<Measured> measure(const Settings& settings, Site& site) {
  Measured out;
  Crew crew({.clients = settings.clients, .calls_per_s = calls_per_s(settings, site)});
  Watch watch(settings, site.cluster, crew, out);
  const auto script = [&](std::size_t hospital) {
    return make_script(settings.workload, *site.records, hospital, settings.ops_per_tx);
  };
  Drive drive(site.departments, settings.tx_per_call, script, settings.seed);
  Work& work = site.api_work != nullptr ? static_cast<Work&>(*site.api_work) : drive;
  const auto load = [&]() -> Result<void> {
    TRY(out.tally, crew.run(work, [&] { watch.look(); }));
    return ok();
  };
  if (settings.background_rate > 0) {
    TRY(out.background, read_beside(settings, *site.records, site.departments, load));
  } else {
    TRY(load());
  }
  TRY(watch.result());
  return out;
}

/// What is driven at once.
struct Load {
  std::string name;
  std::size_t clients = 0;
  double rate_per_s = 0;
  bool begins_with_fault = false;
};

std::vector<Load> loads_of(const Settings& settings) {
  const Load ordinary{"ordinary", settings.clients, settings.rate_per_s};
  if (settings.overload > 0) {
    const Load much{"overload", settings.clients * settings.overload,
                    settings.rate_per_s * static_cast<double>(settings.overload)};
    return {ordinary, much, {"after", settings.clients, settings.rate_per_s}};
  }
  if (settings.fault != Fault::none) {
    return {ordinary,
            {std::string(enum_name(settings.fault)), settings.clients, settings.rate_per_s, true}};
  }
  std::vector<Load> out;
  for (const double rate : settings.curve) {
    out.push_back({fmt::format("{:.0f}/s", rate), settings.clients, rate});
  }
  return out.empty() ? std::vector<Load>{ordinary} : out;
}

/// The line of one load among several. `first`: the one that the others are compared with.
nlohmann::json line_of(const Load& load, const nlohmann::json& figures,
                       const nlohmann::json& first) {
  std::uint64_t rss_max_mib = 0;
  std::uint64_t view = 0;
  for (const nlohmann::json& node : figures["nodes"]) {
    rss_max_mib = std::max(rss_max_mib, node["rss_max_mib"].get<std::uint64_t>());
    view = std::max(view, node["view"].get<std::uint64_t>());
  }
  const double part = figures["ops_per_s"].get<double>() / first["ops_per_s"].get<double>();
  nlohmann::json out = {{"load", load.name},
                        {"clients", load.clients},
                        {"rate_per_s", load.rate_per_s},
                        {"of_first_percent", 100 * part},
                        {"rss_max_mib", rss_max_mib},
                        {"view", view}};
  for (const char* same : {"ops_per_s", "p50_ms", "p99_ms", "cpu_us_per_op_all_nodes", "rejected",
                           "transactions_refused_as_busy", "transactions_dropped", "threads"}) {
    out[same] = figures[same];
  }
  return out;
}

Result<void> write_plot(const Settings& settings, const std::vector<CurvePoint>& points) {
  if (settings.plot_file.empty()) return ok();
  const std::string title =
      fmt::format("{}: {} {} validators, {} operations a transaction", settings.workload,
                  settings.validators, enum_name(settings.consensus), settings.ops_per_tx);
  return cli::write_text_file(settings.plot_file, curve_svg(title, points));
}

/// The ordinary load for `age_s`, of which nothing is kept.
Result<void> make_older(Settings settings, Site& site) {
  if (settings.age_s == 0) return ok();
  settings.warm_up_s = 0;
  settings.duration_s = settings.age_s;
  TRY(measure(settings, site));
  return ok();
}

/// One load after the other on the same network. The figures at the top are those of a curve's most
/// certified operations a second; otherwise those of the first load.
Result<nlohmann::json> measure_all(Settings settings, Site& site, const Measured& prepared) {
  const bool is_curve = !settings.curve.empty();
  nlohmann::json first;
  nlohmann::json top;
  std::vector<CurvePoint> points;
  nlohmann::json lines = nlohmann::json::array();
  TRY(make_older(settings, site));
  for (const Load& load : loads_of(settings)) {
    settings.clients = load.clients;
    settings.rate_per_s = load.rate_per_s;
    if (load.begins_with_fault) site.cluster.inflict();
    TRY(Measured measured, measure(settings, site));
    measured.prepared_operations = prepared.prepared_operations;
    measured.prepared_s = prepared.prepared_s;
    TRY(verify_sample(site.cluster, settings.sample, measured));
    nlohmann::json figures = report(settings, measured);
    if (site.api_work != nullptr) {
      site.api_work->describe(figures, measured.from_us, measured.to_us);
    }
    if (first.is_null()) first = figures;
    points.push_back({figures["ops_per_s"], figures["p50_ms"], figures["p99_ms"]});
    lines.push_back(line_of(load, figures, first));
    if (top.is_null() || (is_curve && figures["ops_per_s"] > top["ops_per_s"])) top = figures;
  }
  if (lines.size() > 1 || is_curve) top[is_curve ? "curve" : "loads"] = std::move(lines);
  TRY(write_plot(settings, points));
  return top;
}

/// Nonces of one key under way must fit into its window.
Result<void> check_nonces(const Settings& settings, std::size_t departments) {
  const std::size_t clients = settings.clients * std::max<std::size_t>(1, settings.overload);
  const std::size_t under_way = (clients / departments + 1) * settings.tx_per_call;
  if (under_way <= kUnderWayMax) return ok();
  return fail(Errc::bad_argument,
              "more transactions of one key would be under way than its nonces allow; use fewer "
              "clients or transactions a call");
}

/// Records, consents, persons: whatever the workload needs.
Result<Measured> prepare_all(const Settings& settings, Site& site) {
  const auto began = std::chrono::steady_clock::now();
  Measured out;
  const bool is_api = is_api_workload(settings.workload);
  if (!is_api || settings.background_rate > 0) {
    TRY(site.departments, load_departments(site.cluster));
    if (!is_api) TRY(check_nonces(settings, site.departments.size()));
    site.records.emplace(site.cluster.genesis(), settings);
    if (needs_consents(settings.workload) && site.records->hospital_count() < 2) {
      return fail(Errc::bad_argument,
                  settings.workload +
                      ": records are exchanged by two hospitals, and the network "
                      "has one; a network of the bench's own has two from "
                      "--validators 3 on");
    }
    TRY(out.prepared_operations, prepare(settings, site.cluster, *site.records, site.departments));
  }
  if (is_api) {
    TRY(site.api_work, make_api_work(settings, site.cluster));
    TRY(const std::uint64_t more, site.api_work->prepare());
    out.prepared_operations += more;
  }
  const std::chrono::duration<double> seconds = std::chrono::steady_clock::now() - began;
  out.prepared_s = seconds.count();
  return out;
}

/// What the genesis of a network that runs already says.
void take_shape(const Cluster& cluster, Settings& settings) {
  settings.consensus = cluster.genesis().epoch.consensus_kind;
  settings.validators = cluster.genesis().epoch.validators.size();
  settings.observers = cluster.parties().size() - settings.validators;
}

}  // namespace

Result<nlohmann::json> run(const Settings& asked) {
  Settings settings = asked;
  TRY(check_network(settings));
  std::unique_ptr<Cluster> cluster;
  if (!settings.network.empty()) {
    TRY(cluster, Cluster::attach(settings));
    take_shape(*cluster, settings);
  }
  TRY(check(settings));
  if (cluster == nullptr) {
    TRY(cluster, Cluster::start(settings));
  }
  Site site{.cluster = *cluster};
  TRY(const Measured prepared, prepare_all(settings, site));
  std::uint64_t bytes_before = 0;
  double chain_before = 0;
  if (settings.compacts) {
    cluster->stop();
    TRY(bytes_before, cluster->compact());
    chain_before = static_cast<double>(cluster->chain_bytes());
    TRY(cluster->run());
  }
  double disk_before = 0;
  if (settings.jrt0193) {
    TRY(disk_before, quiet_disk_bytes(*cluster));
  }
  TRY(nlohmann::json out, measure_all(settings, site, prepared));
  if (settings.jrt0193) {
    TRY(measure_jrt0193(settings, *cluster, *site.records, disk_before, out));
  }
  if (settings.compacts) {
    cluster->stop();
    TRY(const std::uint64_t bytes_after, cluster->compact());
    const auto nodes = static_cast<double>(settings.validators + settings.observers);
    out["chain_bytes_per_op_compacted"] =
        (static_cast<double>(cluster->chain_bytes()) - chain_before) / nodes /
        out["applied"].get<double>();
    out["disk_bytes_per_op_compacted"] =
        (static_cast<double>(bytes_after) - static_cast<double>(bytes_before)) / nodes /
        out["applied"].get<double>();
  }
  if (cluster->is_in_memory()) {
    out["guarantees"]["fsync"] =
        "NONE: the nodes' files lie in memory; let them lie on a disk (--directory)";
  }
  return out;
}

}  // namespace baolian::bench
