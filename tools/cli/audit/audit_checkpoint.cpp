// Whether a saved checkpoint is still part of the chain: asked of a node, and proved by what it
// answers; nobody's word is taken.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <thread>

#include "cli/audit/audit_query.h"
#include "cli/claims/opened_claim.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "ledger/genesis.h"
#include "ledger/json.h"
#include "ledger/merkle.h"
#include "ledger/trail.h"
#include "node/audit/person/answer_file.h"
#include "node/consortium/maintenance/verify_node.h"

namespace baolian::cli {
namespace {

using ledger::Header;
using nlohmann::json;

constexpr int kCatchUpTries = 20;
constexpr auto kCatchUpPause = std::chrono::milliseconds(500);

/// What the node shows of its chain.
struct Shown {
  Header newest;
  std::vector<ledger::EpochTransition> trail;
  std::optional<Header> then;  ///< its header at the checkpoint's height
  std::vector<Hash> history;   ///< proves `then`, or the checkpoint, under the newest header
};

struct Verifier {
  ledger::Genesis genesis;
  ChainId chain;

  Result<crypto::EpochRecord> epoch_after(const std::vector<ledger::EpochTransition>& trail) const {
    return ledger::follow_trail(genesis, chain, trail, crypto::verifier());
  }
  Result<void> check(const Header& header, const crypto::ExecCertificate& certificate,
                     const crypto::EpochRecord& epoch) const {
    TRY(ledger::check_header(header, chain, epoch));
    return ledger::check_certified(header, certificate, chain, epoch, crypto::verifier());
  }
};

/// Asks the node and checks its newest certificate from the genesis on.
Result<Shown> ask_node(ApiClient& client, const Verifier& verifier, Height height) {
  TRY(const json answer,
      client.request_json("GET", fmt::format("/v1/audit/checkpoint?height={}", height.value)));
  Shown out;
  TRY(out.newest, ledger::from_json_form<Header>(answer["header"]));
  TRY(const auto certificate,
      ledger::from_json_form<crypto::ExecCertificate>(answer["certificate"]));
  for (const json& link : answer["trail"]) {
    TRY(out.trail.emplace_back(), ledger::from_json_form<ledger::EpochTransition>(link));
  }
  TRY(const crypto::EpochRecord epoch, verifier.epoch_after(out.trail));
  TRY(verifier.check(out.newest, certificate, epoch));
  if (!answer["then"].is_null()) {
    TRY(out.then, ledger::from_json_form<Header>(answer["then"]));
  }
  for (const json& hash : answer["history"]) {
    TRY(out.history.emplace_back(), Hash::from_hex_text(hash.get<std::string>()));
  }
  return out;
}

/// Whether this header is at its height in the history of the newest one.
bool is_part(const Header& header, const Shown& shown) {
  const Hash hash = ledger::header_hash(header);
  if (header.height == shown.newest.height) return hash == ledger::header_hash(shown.newest);
  const auto root =
      ledger::root_from_inclusion(ledger::merkle_leaf_hash(hash.view()), header.height.value,
                                  shown.newest.height.value, shown.history);
  return root && *root == shown.newest.history_root;
}

/// The checkpoint must be one that validators of this chain signed, or it says nothing.
Result<void> check_saved(const ledger::Checkpoint& saved, const Verifier& verifier,
                         const Shown& shown) {
  if (saved.header.chain_id != verifier.chain) {
    return fail(Errc::evidence_invalid, "the checkpoint is of another chain than this profile");
  }
  if (saved.header.epoch.value > shown.trail.size()) {
    return fail(Errc::evidence_invalid,
                "the checkpoint names a later set of validators than this node knows; ask a node "
                "that is up to date");
  }
  const auto end = shown.trail.begin() + static_cast<std::ptrdiff_t>(saved.header.epoch.value);
  TRY(const crypto::EpochRecord epoch, verifier.epoch_after({shown.trail.begin(), end}));
  const auto checked = verifier.check(saved.header, saved.certificate, epoch);
  if (checked) return ok();
  return fail(Errc::evidence_invalid,
              "the file is no certified checkpoint of this chain, or it was changed: " +
                  checked.error().context);
}

/// Whether this node and those it is connected to could certify blocks, and none is on its way.
Result<bool> stands_with_quorum(ApiClient& client) {
  TRY(const json status, client.request_json("GET", "/v1/status"));
  std::uint64_t connected = status.value("role", "") == "validator" ? 1U : 0U;
  for (const json& peer : status["peers"]) connected += peer.value("connected", false) ? 1U : 0U;
  return connected >= number_at(status, "quorum") && status["snapshot_transfer"].is_null() &&
         number_at(status, "stable_height") <= number_at(status, "certified_height");
}

enum class Answer { same, rewritten, behind };

struct Judged {
  Answer answer{Answer::same};
  std::string why;
};

Judged judge_shorter(const Header& saved, const Shown& shown, bool with_quorum) {
  if (shown.newest.timestamp > saved.timestamp) {
    return {
        Answer::rewritten,
        "the chain is shorter than the checkpoint, and its newest block is younger: blocks that "
        "were certified are gone, and others were made since"};
  }
  if (with_quorum) {
    return {Answer::rewritten,
            "the chain ends below the checkpoint, also at the other nodes: blocks that were "
            "certified are gone"};
  }
  return {Answer::behind,
          "this node has not come as far as the checkpoint, and it is not connected to enough "
          "others to know whether the chain has; ask again, or ask another node"};
}

Result<Judged> judge(ApiClient& client, const Verifier& verifier, const ledger::Checkpoint& saved,
                     Shown& shown) {
  const Height height = saved.header.height;
  TRY(shown, ask_node(client, verifier, height));
  // A node that was just started is given time, as long as it moves or is alone.
  for (int i = 0; i < kCatchUpTries && shown.newest.height < height; ++i) {
    std::this_thread::sleep_for(kCatchUpPause);
    TRY(shown, ask_node(client, verifier, height));
  }
  TRY(check_saved(saved, verifier, shown));
  if (shown.newest.height < height) {
    TRY(const bool with_quorum, stands_with_quorum(client));
    return judge_shorter(saved.header, shown, with_quorum);
  }
  if (is_part(saved.header, shown)) return Judged{Answer::same, {}};
  if (shown.then && is_part(*shown.then, shown)) {
    return Judged{
        Answer::rewritten,
        "at the checkpoint's height the chain has another block today, certified as well"};
  }
  return fail(Errc::evidence_invalid, "the node's answer does not prove what its chain holds");
}

Result<json> compare(Context& context, const std::string& file) {
  TRY(std::string text, read_json_file(file, node::kCheckpointFileMax));
  if (node::is_answer_file(text)) {
    TRY(const auto parsed, ledger::parse_json_text(text, {.bytes_max = ledger::kEvidenceBytesMax}));
    TRY(const auto answer, ledger::from_json_form<node::AnswerFile>(parsed));
    if (answer.parts.empty()) return fail(Errc::evidence_invalid, "the signed file has no parts");
    text = answer.parts.front();  // records the statement, so it follows all that the others list
  }
  TRY(const std::optional<OpenedClaim> claim, read_opened_claim(text));
  TRY(const ledger::Checkpoint saved, node::checkpoint_from_json(claim ? claim->evidence : text));
  TRY(const ledger::Genesis genesis, context.genesis());
  const Verifier verifier{genesis, ledger::chain_id_of(genesis)};
  TRY(ApiClient client, context.connect());
  Shown shown;
  TRY(const Judged judged, judge(client, verifier, saved, shown));
  if (judged.answer == Answer::rewritten) context.exit = Exit::invalid;
  if (judged.answer == Answer::behind) context.exit = Exit::behind;
  return json{{"checkpoint", judged.answer == Answer::same        ? "same"
                             : judged.answer == Answer::rewritten ? "rewritten"
                                                                  : "behind"},
              {"why", judged.why},
              {"height", saved.header.height.value},
              {"time_ms", saved.header.timestamp.value},
              {"header_hash", ledger::header_hash(saved.header).hex()},
              {"newest_height", shown.newest.height.value},
              {"newest_time_ms", shown.newest.timestamp.value}};
}

void print_compared(const json& answer) {
  const std::string of = fmt::format("block {} of {}", number_at(answer, "height"),
                                     table_time(number_at(answer, "time_ms")));
  const std::string word = text_at(answer, "checkpoint");
  if (word == "same") {
    fmt::print("SAME: {} is still part of the chain, which has {} blocks now\n", of,
               number_at(answer, "newest_height"));
    return;
  }
  fmt::print("{}: {}\n{}\n", word == "behind" ? "NOT KNOWN" : "REWRITTEN", of,
             text_at(answer, "why"));
  if (word == "rewritten") {
    fmt::print(
        "keep the file: its certificate shows who signed the block that is gone. Ask the other\n"
        "institutions for their checkpoints, and a node's operator for `baolian audit "
        "verify-node`\n");
  }
}

}  // namespace

void add_checkpoint_command(CLI::App& audit_group, Context& context) {
  auto* command = audit_group.add_subcommand(
      "checkpoint", "Save the newest certified header, or check a saved one");
  command->footer(
      "Without a file: prints the newest certified header; keep it. With one: whether that block "
      "is\n"
      "still part of the chain. The node's answer is checked with the genesis, so that it cannot\n"
      "lie. Exit code 0: it is; 5: history was rewritten; 6: this node is behind.\n\n"
      "Examples:\n"
      "  baolian --json audit checkpoint > checkpoint.json\n"
      "  baolian audit checkpoint checkpoint.json");
  const auto file = add_optional(*command, "file", "a saved checkpoint");
  auto min_height = std::make_shared<std::uint64_t>(0);
  command->add_option("--min-height", *min_height, "wait a little until the node has this one");
  command->callback([file, min_height, &context] {
    if (!file->empty()) return show(context, compare(context, *file), print_compared);
    show(context, context.get(fmt::format("/v1/checkpoint?min_height={}", *min_height)),
         [](const json& answer) { fmt::print("{}\n", answer.dump(1)); });
  });
}

}  // namespace baolian::cli
