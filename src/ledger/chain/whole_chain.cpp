#include "ledger/chain/whole_chain.h"

#include "ledger/chain/chain_state.h"
#include "ledger/chain/index_format.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

constexpr std::size_t kRowsAtOnce = 10'000;

/// Copies the rows with first <= key < end; an empty bound is open.
void copy_rows(KeyValueStore& to, const KeyValueStore& from, Family family, BytesView first,
               BytesView end) {
  std::vector<StoreWrite> rows;
  const auto write = [&] {
    to.apply(rows);
    rows.clear();
  };
  from.visit(family, first, end, [&](BytesView key, BytesView value) {
    rows.push_back({family, to_bytes(key), to_bytes(value)});
    if (rows.size() == kRowsAtOnce) write();
  });
  write();
}

/// Everything that a chain without a snapshot has in place of the snapshot's head.
std::vector<StoreWrite> marks_without_base(const KeyValueStore& store, Height base) {
  const auto mark = decode_row<HeightRow>(store.read(Family::meta, chain_keys::pruned()));
  const Height pruned = mark ? std::max(base, mark->height) : base;
  std::vector<StoreWrite> out = {
      {Family::meta, chain_keys::base(), std::nullopt},
      {Family::meta, chain_keys::pruned(), encode(HeightRow{.height = pruned})},
      index_mark_row(true)};
  const BytesView log_bases = as_bytes("P");
  for (KeyValue& row : store.scan(Family::meta, log_bases, {}, SIZE_MAX)) {
    out.push_back({Family::meta, std::move(row.key), std::nullopt});
  }
  return out;
}

}  // namespace

Result<WholeChain> WholeChain::open(const KeyValueStore& store, const Archive* archive,
                                    const Genesis& genesis) {
  if (store.read(Family::meta, chain_keys::genesis()) != encode(genesis)) {
    return fail(Errc::wrong_chain, "the store is empty or belongs to another genesis");
  }
  WholeChain out(store, archive);
  TRY(out.read_marks(genesis));
  TRY(out.find_blocks());
  return out;
}

Result<void> WholeChain::read_marks(const Genesis& genesis) {
  const auto newest =
      decode_row<HeightRow>(store_->read(Family::meta, chain_keys::newest_height()));
  if (!newest) return damaged_store("the mark of the newest height is missing or not readable");
  newest_ = newest->height;
  if (const auto head = store_->read(Family::meta, chain_keys::base())) {
    base_ = decode_row<SnapshotHead>(head);
    if (!base_) return damaged_store("the head of the snapshot is not readable");
  }
  epochs_ = {first_members(genesis).epoch()};
  for (Epoch number = epochs_.front().epoch.next();; number = number.next()) {
    const auto bytes = store_->read(Family::meta, chain_keys::epoch(number));
    if (!bytes) return ok();
    auto record = decode<crypto::EpochRecord>(*bytes);
    if (!record || record->epoch != number) {
      return damaged_store("the record of epoch " + std::to_string(number.value) + " is wrong");
    }
    epochs_.push_back(*std::move(record));
  }
}

/// Checks that the archive has a file for each height below the store's first block.
Result<void> WholeChain::find_blocks() const {
  const auto rows = store_->scan(Family::blocks, as_bytes("b"), chain_keys::block(Height{1}), 1);
  const Height first = rows.empty()
                           ? newest_.next()
                           : Height{read_big_endian(BytesView(rows.front().key).subspan(1))};
  for (Height height{1}; height < first;) {
    const auto span = archive_ != nullptr ? archive_->find(height) : std::nullopt;
    if (!span) {
      const std::string name =
          archive_name(span_around(height, archive_ != nullptr ? archive_->span() : kArchiveSpan));
      return fail(Errc::pruned, "block " + std::to_string(height.value) +
                                    " is neither in the store nor in archive/, so the index cannot "
                                    "be made from the blocks. Copy " +
                                    name +
                                    " from another node; or move store/ away and let the node join "
                                    "again");
    }
    height = span->last.next();
  }
  return ok();
}

Result<void> WholeChain::check_links() const {
  const auto zero = decode_row<Header>(store_->read(Family::blocks, chain_keys::header(Height{})));
  if (!zero) return damaged_store("the header of height 0 is missing");
  Hash parent = header_hash(*zero);
  for (Height height{1}; height <= base(); ++height) {
    TRY(const StoredBlock read, block(height));
    if (read.header.parent_hash != parent) {
      return fail(Errc::store_corrupt, "the archived block of height " +
                                           std::to_string(height.value) +
                                           " does not follow the one below it; copy the archive "
                                           "files from another node");
    }
    parent = header_hash(read.header);
  }
  return ok();  // block() has compared the last one with the snapshot's header
}

Result<StoredBlock> WholeChain::block(Height height) const {
  ASSERT(height.value > 0 && height <= newest_);
  const std::string name = "the block of height " + std::to_string(height.value);
  if (const auto bytes = store_->read(Family::blocks, chain_keys::block(height))) {
    auto stored = decode<StoredBlock>(*bytes);
    if (stored && stored->header.height == height) return stored;
    return damaged_store(name + " is not readable");
  }
  if (archive_ == nullptr || !archive_->find(height)) return damaged_store(name + " is missing");
  TRY(StoredBlock archived, archive_->block(height));
  const auto own = store_->read(Family::blocks, chain_keys::header(height));
  if (own && *own != encode(archived.header)) {
    return fail(Errc::store_corrupt, name +
                                         " in archive/ has another header than the chain; copy "
                                         "the archive file from another node");
  }
  return archived;
}

std::optional<crypto::ExecCertificate> WholeChain::certificate(Height height) const {
  const auto found = decode_row<crypto::ExecCertificate>(
      store_->read(Family::blocks, chain_keys::certificate(height)));
  return found && found->vote.height == height ? found : std::nullopt;
}

std::optional<crypto::EpochRecord> WholeChain::epoch_fixed_at(Height height) const {
  const auto announces = [this](Height at) {
    const auto found = block(at);
    return found && found->header.epoch_last_height.value != 0;
  };
  for (std::size_t i = 1; i < epochs_.size(); ++i) {
    const crypto::EpochRecord& present = epochs_[i - 1];
    const bool is_near = height < epochs_[i].first_height && height >= present.first_height &&
                         height + present.log_window + 1 >= epochs_[i].first_height;
    if (!is_near) continue;
    // The block that fixed the epoch has the first header that announces it.
    const bool is_known_before = height > present.first_height && announces({height.value - 1});
    if (announces(height) && !is_known_before) return epochs_[i];
  }
  return std::nullopt;
}

void add_history(KeyValueStore& store, const KeyValueStore& replayed, Height base) {
  store.apply({index_mark_row(false)});
  store.flush();
  store.clear(Family::index);
  copy_rows(store, replayed, Family::index, {}, {});
  copy_rows(store, replayed, Family::blocks, chain_keys::header(Height{}),
            chain_keys::header(base));
  copy_rows(store, replayed, Family::blocks, chain_keys::block(Height{}),
            chain_keys::block(Height{1}));
  copy_rows(store, replayed, Family::meta, chain_keys::header_hash(Height{}),
            chain_keys::header_hash(base));
  copy_rows(store, replayed, Family::meta, as_bytes("S"), as_bytes("T"));
  store.flush();
  store.apply(marks_without_base(store, base));
  store.flush();
}

}  // namespace baolian::ledger
