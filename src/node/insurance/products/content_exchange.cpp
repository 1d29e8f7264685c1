#include "node/insurance/products/content_exchange.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "core/clock.h"
#include "node/claims/common/claim_messages.h"
#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {

ContentExchange::ContentExchange(const Services& services, PublicContents& contents, Report report)
    : services_(services),
      contents_(contents),
      report_(std::move(report)),
      fetches_(
          services.reconciler,
          {.name = "contents",
           .concurrency = kEventLoop,
           .turn_ms = 2,
           .from = StartPhase::recovered,
           .in_upgrade_mode = true},
          [this](const auto&) {
            want_all();
            return KeyPage<Hash>{};
          },
          std::bind_front(&ContentExchange::ask, this)),
      missing_(services.reconciler,
               {.name = "lost_contents",
                .concurrency = kEventLoop,
                .from = StartPhase::recovered,
                .in_upgrade_mode = true},
               [this] { return report_missing(); }) {
  services.peers.listen<ContentRequest>(
      active_institution,
      [this](const InstitutionId& from, const ContentRequest& request) {
        on_request(from, request.content);
      },
      /*concurrency=*/4);
  services.peers.listen<ContentReply>(
      any_institution,
      [this](const InstitutionId&, const ContentReply& reply) { on_reply(reply.bytes); });
}

void ContentExchange::want_all() {
  stored_bytes_.clear();
  ledger::for_each_row(services_.state(), to_bytes("product/"), [&](const ledger::KeyValue& row) {
    const auto product = decode<contracts::ProductState>(row.value);
    if (!product) return;
    want(product->content, product->insurer);
    note_product(product->content);
  });
  ledger::for_each_row(services_.state(), to_bytes("catalog/"), [&](const ledger::KeyValue& row) {
    const auto catalog = decode<contracts::CatalogState>(row.value);
    if (catalog)
      want(catalog->content, catalog->publisher, catalog->kind == contracts::CatalogKind::file);
  });
}

void ContentExchange::want(const Hash& content, const InstitutionId& publisher, bool is_file) {
  if (content.is_zero()) return;
  is_only_file_.try_emplace(content, true).first->second &= is_file;
  if (const std::uintmax_t size = contents_.size_of(content); size > 0) {
    stored_bytes_[{publisher, is_file}] += size;
    return;
  }
  if (publisher == services_.self) return want_again(content);
  std::vector<InstitutionId>& publishers = wanted_[content].publishers;
  if (publishers.empty()) fetches_.enqueue(content);
  if (std::ranges::count(publishers, publisher) == 0) publishers.push_back(publisher);
}

bool ContentExchange::is_only_file(const Hash& content) const {
  const auto found = is_only_file_.find(content);
  return found != is_only_file_.end() && found->second;
}

void ContentExchange::want_again(const Hash& content) {
  // A publisher may store its file only after the chain has named it.
  if (!is_only_file(content)) {
    spdlog::warn("contents/{}.content was lost or damaged; other nodes are asked for it",
                 content.hex());
  }
  Wanted& wanted = wanted_[content];
  wanted.was_here = true;
  wanted.publishers.clear();
  for (const ledger::Institution& one : services_.members().institutions()) {
    if (one.id != services_.self) wanted.publishers.push_back(one.id);
  }
  if (wanted.publishers.empty()) wanted_.erase(content);
  fetches_.enqueue(content);
}

void ContentExchange::on_product(const contracts::ProductRegistered& event) {
  const auto product =
      contracts::find_product(services_.state(), event.product, event.product_version);
  if (!product) return;
  want(product->content, event.insurer);
  note_product(product->content);
}

void ContentExchange::note_product(const Hash& content) {
  if (content.is_zero()) return;
  const auto terms = contents_.product(content);
  if (contents_.contains(content)) {
    unread_products_.erase(content);
  } else {
    unread_products_.insert(content);
  }
  const auto otherwise =
      unread_products_.empty() ? ChainProducts::below_format_4 : ChainProducts::not_all_here;
  keep_chain_products(services_,
                      terms && terms->needs_format_4() ? ChainProducts::of_format_4 : otherwise);
}

void ContentExchange::on_catalog(const contracts::CatalogPublished& event) {
  const auto catalog = ledger::read_as<contracts::CatalogState>(
      services_.state(), contracts::keys::catalog(event.catalog, event.catalog_version));
  if (catalog)
    want(catalog->content, event.publisher, catalog->kind == contracts::CatalogKind::file);
}

void ContentExchange::on_request(const InstitutionId& from, const Hash& content) {
  if (!contents_.contains(content)) return;
  {
    const std::lock_guard lock(mutex_);
    const std::uint64_t now = steady_ms();
    const auto [last, is_first] = answered_ms_.try_emplace({from, content}, now);
    if (!is_first && now < last->second + kAnswerAgainMs) return;
    last->second = now;
  }
  auto bytes = contents_.bytes(content);
  if (bytes) services_.send(from, encode(ContentReply{{}, *std::move(bytes)}));
}

void ContentExchange::on_reply(BytesView bytes) {
  const Hash hash = public_hash(bytes);
  // Store only requested contents, so that other nodes cannot fill the disk.
  const auto wanted = wanted_.find(hash);
  if (wanted == wanted_.end()) return;
  const bool is_file = is_only_file(hash);
  const auto stored_bytes = [&](const InstitutionId& one) { return stored_bytes_[{one, is_file}]; };
  const InstitutionId publisher =
      *std::ranges::min_element(wanted->second.publishers, {}, stored_bytes);
  const auto stored = store(bytes, stored_bytes_[{publisher, is_file}]);
  if (stored || stored.error().code != Errc::io_failed) {
    wanted_.erase(wanted);
    fetches_.enqueue(hash);
  }
  if (!stored) {
    spdlog::warn("content {} of {} is not stored: {}", hash.hex().substr(0, 12),
                 institution_name(services_.state(), publisher), stored.error().context);
  }
}

Result<void> ContentExchange::store(BytesView bytes, std::uintmax_t& sum) {
  TRY(PublicContents::check(bytes));
  if (sum + bytes.size() > kShareBytes) {
    return fail(Errc::limit_exceeded, "this node keeps 256 MiB of that institution's already");
  }
  TRY(contents_.put(bytes));
  sum += bytes.size();
  return ok();
}

Next ContentExchange::ask(const Hash& content) {
  if (unread_products_.contains(content)) note_product(content);
  const auto found = wanted_.find(content);
  if (found == wanted_.end()) return Next::done();
  if (contents_.size_of(content) > 0) {
    wanted_.erase(found);
    return Next::done();
  }
  Wanted& wanted = found->second;
  const TimeMs now = services_.clock();
  const InstitutionId publisher = wanted.publishers[wanted.asked++ % wanted.publishers.size()];
  const bool is_there = services_.readiness.since(publisher).has_value();
  wanted.pause_ms =
      is_there ? std::clamp(2 * wanted.pause_ms, kAskAgainMinMs, kAskAgainMaxMs) : kAskAgainMinMs;
  if (wanted.since == TimeMs{}) wanted.since = now;
  services_.send(publisher, encode(ContentRequest{{}, content}));
  return Next::when_online(publisher,
                           is_only_file(content) ? "a public file has not arrived"
                                                 : "a product, code map or list has not arrived",
                           now + wanted.pause_ms + wanted_.size() / kContentsPerMs);
}

Next ContentExchange::report_missing() {
  for (const Hash& content : contents_.take_lost()) want_again(content);
  const std::optional<std::string> text = missing_text(services_.clock());
  if (text != std::exchange(reported_, text)) report_(text);
  return Next::within(kReportEveryMs + wanted_.size() / kContentsPerMs);
}

std::optional<std::string> ContentExchange::missing_text(TimeMs now) const {
  std::map<InstitutionId, std::size_t> missing;
  for (const auto& [content, wanted] : wanted_) {
    if (is_only_file(content)) continue;  // no claim needs it
    const std::uint64_t patience_ms = wanted.was_here ? kLostMs : kMapOnItsWayMs;
    if (wanted.since == TimeMs{} || now < wanted.since + patience_ms) continue;
    if (wanted.was_here) {
      return "contents/" + content.hex() +
             ".content was lost or damaged, and no other node has sent it; claims that need it "
             "wait. Restore it: `baolian restore BACKUP --missing`";
    }
    ++missing[wanted.publishers.front()];
  }
  if (missing.empty()) return std::nullopt;
  std::string counts;
  for (const auto& [publisher, count] : missing) {
    counts += (counts.empty() ? "" : ", ") + std::to_string(count) + " of " +
              institution_name(services_.state(), publisher);
  }
  return "a published product, code map or list has not arrived (" + counts +
         "); claims that may need it wait. Ask each publisher to start its node";
}

}  // namespace baolian::node
