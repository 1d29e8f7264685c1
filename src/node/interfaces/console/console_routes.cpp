#include "node/interfaces/console/console_routes.h"

#include <algorithm>
#include <functional>
#include <memory>

#include "node/audit/ask.h"
#include "node/interfaces/console/console_api.h"
#include "node/interfaces/console/feed.h"
#include "node/interfaces/console/overview.h"
#include "node/interfaces/dashboard/tally.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

Result<v1::ShowCaller::Out> show_caller(const ApiCall& call, const v1::NoInputs&) {
  const ledger::Member& member = call.member.member;
  const auto own = contracts::find_institution(call.services.state(), call.services.self);
  v1::ShowCaller::Out out{.member = member.id,
                          .kind = std::string(enum_name(member.kind)),
                          .roles = member.roles,
                          .valid_to_ms = member.valid_to};
  if (own) api::enum_list(own->kinds).get_to(out.institution_kinds);
  return out;
}

/// "claim.paid,record"
Result<std::set<FeedType>> read_feed_types(std::string_view list) {
  constexpr auto kNames = enum_names(FeedType{});
  std::set<FeedType> out;
  for (std::size_t begin = 0; begin <= list.size();) {
    const std::string word(list.substr(begin, list.find(',', begin) - begin));
    begin += word.size() + 1;
    bool is_group = false;
    for (std::size_t i = 0; i < kNames.size(); ++i) {
      if (!kNames[i].starts_with(word + ".")) continue;
      is_group = true;
      out.insert(static_cast<FeedType>(i));
    }
    if (is_group) continue;
    TRY(const FeedType type, api::one_of<FeedType>(word, "kinds"));
    out.insert(type);
  }
  return out;
}

Result<Feed::Query> read_feed_query(const ApiCall& call, const v1::ListFeed::In& in) {
  const ledger::Chain& chain = call.services.chain;
  Feed::Query out{{chain.certified_height()}, {}};
  out.limit = std::min(in.limit.value_or(api::kPageMax), api::kPageMax);
  if (in.kinds) {
    TRY(out.types, read_feed_types(*in.kinds));
  }
  if (!in.after) return out;
  const auto after = FeedPlace::parse(*in.after);
  if (!after) return api::bad_body("'after' must be 'next' of an answer, an event's id, or 0");
  out.after = after->height.value == 0 ? FeedPlace{Height{chain.first_block().value - 1}} : *after;
  return out;
}

std::vector<v1::ShownFeedEvent> shown_feed_events(const Services& services, const auto& events) {
  std::vector<v1::ShownFeedEvent> out;
  out.reserve(events.size());
  for (const FeedEvent& event : events) out.push_back(shown_feed_event(services.state(), event));
  return out;
}

Result<std::string> feed_page_text(const Services& services, const Result<Feed::Page>& page) {
  if (!page) return page.error();
  v1::ListFeed::Out out{.events = shown_feed_events(services, page->events),
                        .next = page->next.text(),
                        .more = page->has_more};
  if (const Height newest = services.chain.certified_height(); page->next.height > newest) {
    out.note = "'after' lies beyond block " + std::to_string(newest.value) +
               ", the newest of this node: the node is behind, or the value is wrong";
  }
  return api::answer_json(out).dump();
}

Result<std::string> list_feed(Feed& feed, const ApiCall& call, const v1::ListFeed::In& in) {
  TRY(Feed::Query query, read_feed_query(call, in));
  const Result<Feed::Page> page = feed.read(query);
  if (!page || page->has_more || !page->events.empty() || in.wait_ms == 0) {
    return feed_page_text(call.services, page);
  }
  query.after = page->next;
  feed.wait(
      {call.member.member.id, std::move(query),
       std::chrono::steady_clock::now() + std::chrono::milliseconds(in.wait_ms),
       [&services = call.services, reply = call.answer_later()](const Result<Feed::Page>& later) {
         reply([&services, later] { return feed_page_text(services, later); });
       }});
  return std::string();
}

Result<v1::ShowOverview::Out> show_overview(Overview& overview, const ApiCall& call,
                                            const v1::ShowOverview::In& in) {
  const std::uint64_t now_ms = call.services.clock().value;
  const auto local_ms = static_cast<std::uint64_t>(
      static_cast<std::int64_t>(now_ms) + call.services.genesis.utc_offset_minutes * 60'000);
  const std::uint64_t from_ms = in.from_ms.value_or(now_ms - local_ms % Overview::kDayMs);
  if (from_ms < now_ms - Overview::kPeriodMaxMs) {
    return api::bad_body("'from_ms' must be at most 7 days ago; the feed has older events");
  }
  TRY(Overview::Period period, overview.since(TimeMs{from_ms}));
  auto& counts = period.sums.counts;
  const auto step = [&counts](FeedType type) {
    return v1::CountedStep{counts[type].count, counts[type].median_ms()};
  };
  return v1::ShowOverview::Out{
      .from_ms = period.from,
      .complete = period.is_complete,
      .knows_stays = is_authority(call.services) ||
                     dashboard::reports_stays(call.services, call.services.self),
      .stays = step(FeedType::stay_reported),
      .filed = step(FeedType::claim_filed),
      .received = step(FeedType::claim_received),
      .decided = step(FeedType::claim_decided),
      .paid = step(FeedType::claim_paid),
      .accesses = counts[FeedType::record_read].count + counts[FeedType::record_received].count,
      .denied = counts[FeedType::record_denied].count,
      .recent_steps = shown_feed_events(call.services, period.sums.steps),
      .recent_accesses = shown_feed_events(call.services, period.sums.accesses),
      .next = FeedPlace{period.height}.text()};
}

}  // namespace

std::vector<ApiRoute> console_routes(const Services& services, Feed& feed) {
  const auto overview = std::make_shared<Overview>(services);
  return {
      v1::route<v1::ShowCaller>(show_caller),
      v1::route<v1::ListFeed>(std::bind_front(list_feed, std::ref(feed))),
      v1::route<v1::ShowOverview>([overview](const ApiCall& call, const v1::ShowOverview::In& in) {
        return show_overview(*overview, call, in);
      }),
  };
}

}  // namespace baolian::node
