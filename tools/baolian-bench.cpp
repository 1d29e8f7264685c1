/// baolian-bench: drives a network of real nodes, of its own or running already, and measures.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "bench/interruption.h"
#include "bench/profile.h"
#include "bench/report.h"
#include "bench/run.h"
#include "core/codec.h"
#include "crypto/suite.h"

namespace {

using namespace baolian;

/// baoliand stands beside this program.
std::string program_beside(const char* name) {
  std::error_code error;
  const auto self = std::filesystem::read_symlink("/proc/self/exe", error);
  return (self.parent_path() / name).string();
}

/// An option whose default the help shows.
template <typename Value>
void add_setting(CLI::App& app, const char* name, Value& value, const char* help) {
  app.add_option(name, value, help)->capture_default_str();
}

/// Which network, and what is sent.
void add_workload_options(CLI::App& app, bench::Settings& settings, std::string& consensus) {
  app.add_option(
         "--workload", settings.workload,
         "readings: of own records; exchanged: of another's, requested, released and "
         "received; mixed: 95 % readings; paid: discharges reported through to paid claims; "
         "enrolment: persons enrolled and attested; gateway: single readings, batched by "
         "the nodes")
      ->check(CLI::IsMember({"readings", "exchanged", "mixed", "paid", "enrolment", "gateway"}))
      ->capture_default_str();
  app.add_option("--network", settings.network,
                 "directory of a running network of `baolian network init --departments 4`; "
                 "default: the bench starts its own. The bench's records stay on the chain for "
                 "ever, so never name a network in use");
  add_setting(app, "--validators", settings.validators, "nodes that vote");
  add_setting(app, "--observers", settings.observers, "nodes that follow");
  app.add_option("--consensus", consensus, "pbft or raft")
      ->check(CLI::IsMember({"pbft", "raft"}))
      ->capture_default_str();
  app.add_option_function<std::string>(
         "--suite",
         [](const std::string& name) {
           ASSERT(
               crypto::select_suite(*enum_from_name<crypto::Suite>(name), "--suite").has_value());
         },
         "default, or sm: SM2, SM3 and SM4")
      ->check(CLI::IsMember({"default", "sm"}));
  app.add_option("--protocol-version", "of the network; only 4")
      ->type_name("UINT")
      ->check(CLI::IsMember({crypto::kProtocolVersionReleased}));
  add_setting(app, "--ops-per-tx", settings.ops_per_tx, "operations per signature");
  add_setting(app, "--tx-per-call", settings.tx_per_call, "transactions per HTTPS request");
  add_setting(app, "--persons-per-call", settings.persons_per_call, "enrolment: persons a request");
  add_setting(app, "--stays-per-call", settings.stays_per_call, "paid: stays in a file");
}

/// How much of it, and what happens meanwhile.
void add_load_options(CLI::App& app, bench::Settings& settings, std::string& fault) {
  add_setting(app, "--clients", settings.clients, "requests under way at most");
  add_setting(app, "--rate", settings.rate_per_s,
              "operations a second; 0: each client sends again when it has its answer");
  app.add_option(
      "--background-rate", settings.background_rate,
      "readings a second beside paid, enrolment or gateway; --ops-per-tx applies to them");
  app.add_option("--curve", settings.curve, "values of --rate to run in turn, such as 2000,4000")
      ->delimiter(',');
  app.add_option("--plot", settings.plot_file, "SVG of latency against throughput");
  app.add_option("--overload", settings.overload,
                 "three loads: ordinary, so many times the clients, ordinary again");
  app.add_option("--fault", fault,
                 "two loads: all well; then a backup killed, or a backup or the primary slow")
      ->check(CLI::IsMember({"backup-dead", "backup-slow", "primary-slow"}));
  add_setting(app, "--delay", settings.delay_ms,
              "milliseconds that a slow validator's messages take, each way");
  app.add_option("--age", settings.age_s,
                 "seconds of the ordinary load before all others; a network has files to merge "
                 "after 75 at full speed");
  add_setting(app, "--warm-up", settings.warm_up_s,
              "seconds of each load before the measured ones");
  add_setting(app, "--duration", settings.duration_s, "measured seconds");
  add_setting(app, "--records", settings.records, "records that are read");
  add_setting(app, "--subjects", settings.subjects,
              "persons who own the records; paid: insured persons");
  add_setting(app, "--other-records", settings.other_records, "further records that are not read");
  add_setting(app, "--seed", settings.seed, "of what is drawn");
  add_setting(app, "--sample", settings.sample, "operations whose evidence is verified offline");
}

void add_output_options(CLI::App& app, bench::Settings& settings) {
  app.add_option("--directory", settings.directory,
                 "for the network's files: a new one, or empty; removed at the end");
  app.add_flag("--sign-requests", settings.signs_requests,
               "sign each request of the JSON API instead of each connection");
  app.add_flag("--keep", settings.keep, "leave the network's files");
  app.add_flag("--jrt0193", settings.jrt0193,
               "the five measures of JR/T 0193: rates of transactions and queries, synchronisation "
               "of a new node, deployment, growth of the ledger");
  app.add_flag("--compact", settings.compacts,
               "compact the stores before and after, and print the disk space of an operation");
  app.add_flag("--profile", settings.profile,
               "print where each microsecond of the nodes goes: by step of the pipeline, by thread "
               "and by the executor's stage; the JSON always has it");
  add_setting(app, "--node", settings.node_program, "the node's program");
  app.add_flag("--json", settings.json, "print JSON");
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Drives a network of real nodes and measures it");
  app.footer(
      "Every figure is of certified operations: signed, ordered, durable, executed by a quorum.\n"
      "The JSON carries ops_per_s, p50_ms, p99_ms and the settings of the load.\n\nExamples:\n"
      "  baolian-bench --workload readings --validators 4 --ops-per-tx 100 --duration 60 --json\n"
      "  baolian-bench --workload exchanged         (latency: of all three transactions)\n"
      "  baolian-bench --ops-per-tx 1 --tx-per-call 8 --clients 64\n"
      "  baolian-bench --rate 12000                 (open loop: latency at a load)\n"
      "  baolian-bench --curve 2000,4000,8000 --duration 20 --plot curve.svg\n"
      "  baolian-bench --ops-per-tx 1 --clients 1   (idle latency)\n"
      "  baolian-bench --workload paid --clients 1  (discharge to paid; an operation is a claim)\n"
      "  baolian-bench --workload paid --clients 1 --background-rate 7500\n"
      "  baolian-bench --workload enrolment --clients 8   (an operation is a person)\n"
      "  baolian-bench --workload gateway --clients 48    (one reading a request)\n"
      "  baolian-bench --network for-bench --records 2000 --other-records 0\n"
      "  baolian-bench --jrt0193 --duration 60      (five measures of JR/T 0193)\n"
      "  baolian-bench --overload 20                (20 times the clients, and the time after)\n"
      "  baolian-bench --overload 20 --age 75       (the same of a network that merges its files)\n"
      "  baolian-bench --fault primary-slow --delay 100\n"
      "  baolian-bench --profile --duration 20      (where the nodes' time goes)");
  bench::Settings settings;
  settings.node_program = program_beside("baoliand");
  std::string consensus = "pbft";
  std::string fault = "none";
  add_workload_options(app, settings, consensus);
  add_load_options(app, settings, fault);
  add_output_options(app, settings);
  CLI11_PARSE(app, argc, argv);
  settings.consensus = *enum_from_name<crypto::ConsensusKind>(consensus);
  settings.fault = *enum_from_name<bench::Fault>(fault);

  bench::expect_interruption();
  const auto result = bench::run(settings);
  if (!result) {
    fmt::print(stderr, "baolian-bench: {}: {}\n", errc_name(result.error().code),
               result.error().context);
    return 1;
  }
  if (settings.json) {
    fmt::print("{}\n", result->dump(1));
  } else {
    bench::print_report(*result);
    if (settings.profile) bench::print_profile(*result);
  }
  return 0;
}
