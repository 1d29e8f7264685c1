#include "node/consortium/maintenance/block_backfill.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>

#include "contracts/execute.h"
#include "core/file.h"
#include "ledger/audit/archive_check.h"
#include "ledger/chain/archive_write.h"
#include "node/runtime/scheduling/thread_pool.h"
#include "replica/header_reader.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kBackfillPollMs = 1'000;
constexpr std::string_view kUnfinishedFile = ".part";

std::chrono::milliseconds milliseconds(std::uint64_t ms) {
  return std::chrono::milliseconds(static_cast<std::int64_t>(ms));
}

}  // namespace

BlockBackfill::BlockBackfill(const Config& config, Ports ports)
    : config_(config),
      ports_(std::move(ports)),
      genesis_writes_(contracts::genesis_writes(ports_.chain.genesis())),
      batches_(batch_reader(ports_.chain.chain_id())),
      // The other nodes need a moment to connect.
      not_before_(Steady::now() + milliseconds(kBackfillPollMs)),
      answer_ms_(config.answer_ms),
      task_(ports_.reconciler,
            {.name = "block_backfill",
             .from = StartPhase::recovered,
             .has_low_priority = true,
             .in_upgrade_mode = true},
            [this] { return reconcile(); }) {
  is_complete_ = ports_.chain.base().value == 0;
  const auto on_query = [this](const InstitutionId& from, const HistoryQuery& query) {
    with_low_priority([&] { answer(from, query); });
  };
  ports_.peers.listen<HistoryQuery>(any_institution, on_query, /*concurrency=*/1, /*queued_max=*/2);
  const auto on_part = [this](const InstitutionId& from, HistoryPart part) {
    const std::lock_guard lock(mutex_);
    parts_[from] = std::move(part);
    task_.wake();
  };
  ports_.peers.listen<HistoryPart>(any_institution, on_part, /*concurrency=*/1);
}

Next BlockBackfill::reconcile() {
  std::unique_lock lock(mutex_);
  const auto parts = std::exchange(parts_, {});
  lock.unlock();
  if (fetching_ && parts.contains(fetching_->source)) {
    if (const auto taken = take(parts.at(fetching_->source)); !taken) give_up(taken.error());
  }
  if (!is_complete_) fetch();
  if (is_complete_) return Next::done();
  return Next::retry(
      fetching_ || last_problem_.empty() ? "older blocks are being fetched" : last_problem_,
      ports_.reconciler.now() + kBackfillPollMs);
}

// ------------------------------------------------------------------------------- answering

void BlockBackfill::answer(const InstitutionId& to, const HistoryQuery& query) const {
  HistoryPart out;
  out.height = query.height;
  out.offset = query.offset;
  const Height last = std::min(query.last, ports_.chain.certified_height());
  if (query.height.value == 0 || query.height > last) return ports_.send(to, encode(out));
  const auto first = ports_.chain.read_block(query.height);
  const Bytes block = first ? encode(*first) : Bytes{};
  if (query.offset >= block.size()) return ports_.send(to, encode(out));
  out.size = block.size();
  const BytesView rest = BytesView(block).subspan(query.offset);
  out.bytes = to_bytes(rest.first(std::min<std::size_t>(rest.size(), HistoryPart::kBytesMax)));
  std::size_t room = HistoryPart::kBytesMax - out.bytes.size();
  if (out.bytes.size() < rest.size()) room = 0;
  for (Height height = query.height.next(); height <= last && room > 0; ++height) {
    const auto more = ports_.chain.read_block(height);
    Bytes bytes = more ? encode(*more) : Bytes{};
    if (bytes.empty() || bytes.size() > room) break;
    room -= bytes.size();
    out.next.push_back(std::move(bytes));
  }
  ports_.send(to, encode(out));
}

// -------------------------------------------------------------------------------- fetching

std::string BlockBackfill::unfinished_path(const ledger::HeightSpan& span) const {
  return ports_.archive->path_of(span, ledger::kArchiveBlocksEnding) + std::string(kUnfinishedFile);
}

Result<std::optional<BlockBackfill::Wanted>> BlockBackfill::next_wanted() const {
  const ledger::Archive& archive = *ports_.archive;
  Height top = ports_.chain.base();
  if (top.value == 0) return std::optional<Wanted>{};
  Hash expected = ledger::header_hash(*ports_.chain.header(top));
  TRY(const std::vector<ledger::HeightSpan> present, archive.spans());
  while (top.value > 0) {
    const auto here = archive.find(top);
    if (!here) {
      Height first = ledger::span_around(top, archive.span()).first;
      for (const ledger::HeightSpan& span : present) {
        if (span.last < top) first = std::max(first, span.last.next());
      }
      return std::optional(Wanted{{first, top}, expected});
    }
    TRY(const ledger::StoredBlock last, archive.block(top));
    TRY(const ledger::StoredBlock first, archive.block(here->first));
    if (ledger::header_hash(last.header) != expected) {
      return fail(Errc::store_corrupt, "archive " + ledger::archive_name(*here) +
                                           " does not belong to this chain's headers: remove it, "
                                           "and it is fetched again");
    }
    expected = first.header.parent_hash;
    top = Height{here->first.value - 1};
  }
  return std::optional<Wanted>{};
}

void BlockBackfill::fetch() {
  const auto now = Steady::now();
  if (fetching_) {
    if (now < fetching_->asked_at + milliseconds(answer_ms_)) return;
    answer_ms_ = std::min(2 * answer_ms_, kAnswerMaxMs);
    return give_up(fail(Errc::timed_out, "no answer"));
  }
  if (now < not_before_ || ports_.peers.connected().empty()) return;
  const auto wanted = next_wanted();
  if (!wanted) return pause(wanted.error().context);
  if (!*wanted) {
    is_complete_ = true;
    spdlog::info(
        "all blocks below the snapshot of block {} are in archive/; stop the node and run "
        "baoliand --reindex, then it answers questions about them",
        ports_.chain.base().value);
    return;
  }
  std::error_code error;
  std::filesystem::create_directories(ports_.archive->directory(), error);
  const auto space = std::filesystem::space(ports_.archive->directory(), error);
  if (error || space.available < config_.free_bytes_min) {
    return pause("not enough free disk space for older blocks");
  }
  const auto source = choose_source();
  if (!source) return pause("no connected node sends older blocks");
  if (const auto begun = begin(**wanted, *source); !begun) pause(begun.error().context);
}

/// A connected institution that has not failed lately.
std::optional<InstitutionId> BlockBackfill::choose_source() {
  const auto now = Steady::now();
  std::erase_if(failed_, [now](const auto& one) { return one.second <= now; });
  for (const InstitutionId& institution : ports_.peers.connected()) {
    if (!failed_.contains(institution)) return institution;
  }
  return std::nullopt;
}

Result<void> BlockBackfill::begin(const Wanted& wanted, const InstitutionId& source) {
  TRY(ledger::ArchiveWriter writer,
      ledger::ArchiveWriter::create(unfinished_path(wanted.span),
                                    {.version = {},
                                     .chain_id = ports_.chain.chain_id(),
                                     .first = wanted.span.first,
                                     .last = wanted.span.last}));
  fetching_.emplace(
      Fetching{wanted.span, wanted.last_header, source, std::move(writer), wanted.span.first});
  ask();
  return ok();
}

void BlockBackfill::ask() {
  Fetching& now = *fetching_;
  now.asked_at = Steady::now();
  ports_.send(now.source, encode(HistoryQuery{{}, now.next, now.span.last, now.block.size()}));
}

Result<void> BlockBackfill::take(const HistoryPart& part) {
  Fetching& now = *fetching_;
  if (part.height != now.next || part.offset != now.block.size()) return ok();  // an old answer
  if (part.size == 0 || part.bytes.empty()) return fail(Errc::pruned, "it does not have the block");
  TRY(const bool is_whole, now.block.add(part.bytes, part.size));
  if (is_whole) {
    const Bytes block = now.block.take();
    TRY(add(block));
    for (const Bytes& next : part.next) {
      if (now.next > now.span.last) return fail(Errc::bad_message, "more blocks than were wanted");
      TRY(add(next));
    }
  }
  if (now.next > now.span.last) return finish();
  ask();
  return ok();
}

Result<void> BlockBackfill::add(BytesView block) {
  Fetching& now = *fetching_;
  TRY(const ledger::StoredBlock read, decode<ledger::StoredBlock>(block));
  const bool follows = !now.parent || read.header.parent_hash == *now.parent;
  if (read.header.height != now.next || !follows) {
    return fail(Errc::bad_block, "a block that does not follow the one below it");
  }
  TRY(now.writer.add(block));
  now.parent = ledger::header_hash(read.header);
  ++now.next;
  return ok();
}

/// Checks bodies and receipts too; the headers follow from the last one.
Result<void> BlockBackfill::check(const std::string& path) const {
  const ledger::ChainAuditConfig config{ports_.chain.genesis(), genesis_writes_, batches_,
                                        *config_.verifier, ledger::TransactionSignatures::skipped};
  ledger::AuditReport report;
  ledger::check_archive(
      path, config, ledger::ArchiveProof::own_headers,
      [](Height) { return std::optional<ledger::Header>(); }, report);
  const ledger::Finding* first = report.first();
  return first == nullptr ? ok() : Result<void>(fail(Errc::bad_block, first->what));
}

Result<void> BlockBackfill::finish() {
  Fetching& now = *fetching_;
  const std::string unfinished = unfinished_path(now.span);
  if (now.parent != now.last_header) {
    return fail(Errc::bad_block, "the blocks do not lead to this chain");
  }
  TRY(now.writer.finish());
  TRY(check(unfinished));
  // Below the snapshot this node has no certificates, except those that the snapshot brought.
  if (const auto proof = ledger::make_archive_certificate(ports_.chain, now.span.last)) {
    TRY(files::replace_file(ports_.archive->path_of(now.span, ledger::kArchiveCertificateEnding),
                            encode(*proof)));
  }
  std::error_code error;
  std::filesystem::rename(unfinished,
                          ports_.archive->path_of(now.span, ledger::kArchiveBlocksEnding), error);
  if (error) return fail(Errc::io_failed, "cannot name an archive file: " + error.message());
  TRY(files::sync_directory(ports_.archive->directory()));
  spdlog::info("older blocks arrived: {}", ledger::archive_name(now.span));
  fetching_.reset();
  last_problem_.clear();
  return ok();
}

/// Drops the unfinished file and does not ask its source again for a while.
void BlockBackfill::give_up(const Error& error) {
  spdlog::info("older blocks {} to {}: {}: {}; another node is asked", fetching_->span.first.value,
               fetching_->span.last.value, errc_name(error.code), error.context);
  failed_[fetching_->source] = Steady::now() + milliseconds(10 * config_.pause_ms);
  std::error_code ignored;
  std::filesystem::remove(unfinished_path(fetching_->span), ignored);
  fetching_.reset();
}

void BlockBackfill::pause(const std::string& why) {
  not_before_ = Steady::now() + milliseconds(config_.pause_ms);
  if (why == last_problem_) return;
  last_problem_ = why;
  spdlog::warn("older blocks cannot be fetched now: {}", why);
}

}  // namespace baolian::node
