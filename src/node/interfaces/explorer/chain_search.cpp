// The search never looks for a pseudonym or a person's key: a question about a person must be
// recorded (audit/list_rights.h).
#include <algorithm>
#include <chrono>
#include <functional>

#include "contracts/consent/consent.h"
#include "core/decimal.h"
#include "node/interfaces/explorer/explorer.h"
#include "node/persons/pseudonyms/policy_days.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/services.h"

namespace baolian::node::explorer {
namespace {

constexpr auto kScanTime = std::chrono::seconds(1);
constexpr std::size_t kIdBytesMin = 16;

bool mentions(const ledger::OperationLeaf& leaf, BytesView id) {
  const auto has = [&](const Bytes& in) {
    return std::search(in.begin(), in.end(), id.begin(), id.end()) != in.end();
  };
  return has(leaf.operation) || has(leaf.receipt);
}

struct ChainSearch {
  using Fits = std::function<bool(std::size_t, const ledger::OperationLeaf&)>;

  HashIndex& index;
  const ApiCall& call;
  const ledger::Chain& chain;
  std::optional<std::uint64_t> from;
  v1::SearchChain::Out out{};

  Result<void> in_block(Height height, const Fits& fits) {
    if (height > chain.certified_height()) return ok();
    TRY(const auto leaves, leaves_if_kept(chain, height));
    out.lacks_blocks |= !leaves;
    for (std::size_t i = 0; leaves && i < leaves->size(); ++i) {
      const auto is_same = [&](const auto& one) { return one.height == height && one.leaf == i; };
      if (!fits(i, (*leaves)[i]) || std::ranges::any_of(out.operations, is_same)) continue;
      TRY(auto visible, visible_operation(call, height, i, (*leaves)[i]));
      if (visible) out.operations.push_back(std::move(*visible));
    }
    return ok();
  }

  /// The state keeps times, not heights, and several blocks can have one time.
  Result<void> at_time(TimeMs time, BytesView id, std::string_view kinds) {
    if (time.value == 0) return ok();
    const auto oldest = chain.header(chain.base());
    out.lacks_blocks |= chain.base().value > 0 && (!oldest || time <= oldest->timestamp);
    for (Height height = newest_block_until(chain, time); height > chain.base(); --height.value) {
      const auto header = chain.header(height);
      if (!header || header->timestamp != time) break;
      TRY(in_block(height, [&](std::size_t, const auto& leaf) {
        return mentions(leaf, id) && kind_of_leaf(leaf).starts_with(kinds);
      }));
    }
    return ok();
  }

  Result<void> in_log(const ledger::LogId& log) {
    out.lacks_blocks |= chain.first_log_index(log) > 0;
    auto entries = chain.log_entries(log, TimeMs{}, TimeMs{UINT64_MAX}, from.value_or(0),
                                     kOperationsOfPage + 1);
    if (entries.size() > kOperationsOfPage) {
      out.next_from = entries.back().index;
      entries.pop_back();
    }
    for (const ledger::PositionedEntry& one : entries) {
      TRY(in_block(one.entry.height,
                   [&](std::size_t i, const auto&) { return i == one.entry.operation; }));
    }
    return ok();
  }

  /// Returns whether the block ends the search.
  Result<bool> find_hash(Height height, BytesView id) {
    const auto header = chain.header(height);
    if (header && std::ranges::equal(ledger::header_hash(*header).view(), id)) {
      out = {.block = height};
      return true;
    }
    bool is_transaction = false;
    TRY(in_block(height, [&](std::size_t, const auto& leaf) {
      const bool is_it = std::ranges::equal(leaf.tx_hash.view(), id);
      is_transaction |= is_it;
      return is_it || (mentions(leaf, id) && is_about_network(leaf));
    }));
    return is_transaction && !out.operations.empty();
  }

  /// For what the state does not have, from the newest block down.
  Result<void> scan(BytesView id) {
    index.begin();
    const auto end = std::chrono::steady_clock::now() + kScanTime;
    Height height{std::min(from.value_or(UINT64_MAX), chain.certified_height().value)};
    for (IndexAnswer blocks{.down_to = height.next()};; --height.value) {
      if (height < blocks.down_to) blocks = ask_index(call.services, height, id);
      if (!blocks.may_have && height > chain.base()) {
        height = std::max(blocks.down_to, chain.base().next());
      } else {
        TRY(const bool is_found, find_hash(height, id));
        if (is_found || height <= chain.base()) return ok();
      }
      if (out.operations.size() >= kOperationsOfPage || std::chrono::steady_clock::now() > end) {
        out.searched_down_to = height;
        out.next_from = height.value - 1;
        return ok();
      }
    }
  }

  Result<void> by_id(const Hash& id) {
    using contracts::id_cast;
    const ledger::StateReader& state = chain.state();
    const ledger::LogId steps{ledger::LogKind::claim, id};
    if (contracts::find_claim(state, id_cast<ClaimId>(id)) && call.node.admit_list(call, steps)) {
      return in_log(steps);
    }
    const ledger::LogId reads{ledger::LogKind::reads_of_record, id};
    if (contracts::find_record(state, id_cast<RecordId>(id)) && call.node.admit_list(call, reads)) {
      const auto first = record_facts(state, {id_cast<RecordId>(id), 1});
      if (first && !from) {
        TRY(at_time(first->version.registered_at, id.view(), "records.register"));
      }
      return in_log(reads);
    }
    if (const auto policy = contracts::find_policy(state, id_cast<PolicyId>(id))) {
      // The enrolment has the pseudonym, from which the id of the policy is derived.
      TRY(at_time(policy->enrolled_at, policy->subject.value.view(), "policies.enrol"));
    }
    if (const auto stay = contracts::find_encounter(state, id_cast<EncounterId>(id))) {
      return at_time(stay->reported_at, id.view(), "claims.report");
    }
    // Also for a policy: the consent of its enrolment has the same id.
    if (const auto consent = contracts::find_consent(state, id_cast<ConsentId>(id))) {
      for (const TimeMs time : {consent->given_at, consent->attested_at, consent->revoked_at}) {
        TRY(at_time(time, id.view(), "consent."));
      }
      return ok();
    }
    // A receipt has the id of the transaction's body, but a block has the hash with the signatures.
    if (const auto place = chain.find_transaction(id_cast<TxId>(id))) {
      TxHash hash{};
      return in_block(place->height, [&](std::size_t i, const auto& leaf) {
        if (i == place->first_leaf) hash = leaf.tx_hash;
        return i >= place->first_leaf && leaf.tx_hash == hash;
      });
    }
    return scan(id.view());
  }
};

std::optional<std::string> institution_with(const ledger::Members& members, BytesView id) {
  const auto has_id = [&](const auto& one) { return std::ranges::equal(one.id.view(), id); };
  std::optional<std::string> out;
  for (const ledger::Institution& one : members.institutions()) {
    if (!has_id(one) && std::ranges::none_of(one.members, has_id)) continue;
    // Institutions choose the ids of their members, so two can have the same.
    out = out ? *out + " / " + one.name : one.name;
  }
  return out;
}

}  // namespace

Result<v1::SearchChain::Out> search_chain(HashIndex& index, const ApiCall& call,
                                          const v1::SearchChain::In& in) {
  ChainSearch search{index, call, call.services.chain, in.from};
  const auto id = from_hex(in.text);
  if (!id || id->size() < kIdBytesMin) {
    const auto height = parse_number(in.text);
    if (!height) return api::bad_body("'text' must be a height, or all digits of a hash or id");
    if (*height <= search.chain.certified_height().value) search.out.block = Height{*height};
    return search.out;
  }
  search.out.institution_name = institution_with(call.services.members(), *id);
  const auto hash = Hash::from_hex_text(in.text);
  TRY(hash ? search.by_id(*hash) : search.scan(*id));
  return search.out;
}

}  // namespace baolian::node::explorer
