#include "node/interfaces/console/console_routes.h"

#include <memory>

#include "node/audit/ask.h"
#include "node/interfaces/console/feed.h"
#include "node/interfaces/console/overview.h"
#include "node/interfaces/dashboard/tally.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

using api::json;

constexpr std::uint64_t kFeedWaitMaxMs = 25'000;

Result<std::string> show_caller(const ApiCall& call) {
  const ledger::Member& member = call.member.member;
  const auto own = contracts::find_institution(call.services.state(), call.services.self);
  return json{{"member", member.id.hex()},
              {"kind", enum_name(member.kind)},
              {"roles", api::enum_list(member.roles)},
              {"valid_to_ms", member.valid_to.value},
              {"institution_kinds", own ? api::enum_list(own->kinds) : json::array()}}
      .dump();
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

Result<Feed::Query> read_feed_query(const ApiCall& call) {
  const ledger::Chain& chain = call.services.chain;
  Feed::Query out{{chain.certified_height()}, {}};
  TRY(out.limit, api::query_limit(call.http));
  if (call.http.query.contains("kinds")) {
    TRY(out.types, read_feed_types(call.http.query.at("kinds")));
  }
  if (!call.http.query.contains("after")) return out;
  const auto after = FeedPlace::parse(call.http.query.at("after"));
  if (!after) return api::bad_body("'after' must be 'next' of an answer, an event's id, or 0");
  out.after = after->height.value == 0 ? FeedPlace{Height{chain.first_block().value - 1}} : *after;
  return out;
}

json feed_events_json(const Services& services, const auto& events) {
  json out = json::array();
  for (const FeedEvent& event : events) out.push_back(feed_event_json(services.state(), event));
  return out;
}

Result<std::string> feed_page_text(const Services& services, const Result<Feed::Page>& page) {
  if (!page) return page.error();
  json out = {{"events", feed_events_json(services, page->events)},
              {"next", page->next.text()},
              {"more", page->has_more}};
  if (const Height newest = services.chain.certified_height(); page->next.height > newest) {
    out["note"] = "'after' lies beyond block " + std::to_string(newest.value) +
                  ", the newest of this node: the node is behind, or the value is wrong";
  }
  return out.dump();
}

Result<std::string> list_feed(Feed& feed, const ApiCall& call) {
  TRY(Feed::Query query, read_feed_query(call));
  TRY(const std::uint64_t wait_ms, api::query_number(call.http, "wait_ms", 0));
  if (wait_ms > kFeedWaitMaxMs) return api::bad_body("'wait_ms' must be at most 25000");
  const Result<Feed::Page> page = feed.read(query);
  if (!page || page->has_more || !page->events.empty() || wait_ms == 0) {
    return feed_page_text(call.services, page);
  }
  query.after = page->next;
  feed.wait(
      {call.member.member.id, std::move(query),
       std::chrono::steady_clock::now() + std::chrono::milliseconds(wait_ms),
       [&services = call.services, reply = call.answer_later()](const Result<Feed::Page>& later) {
         reply([&services, later] { return feed_page_text(services, later); });
       }});
  return std::string();
}

Result<std::string> show_overview(Overview& overview, const ApiCall& call) {
  const std::uint64_t now_ms = call.services.clock().value;
  const auto local_ms = static_cast<std::uint64_t>(
      static_cast<std::int64_t>(now_ms) + call.services.genesis.utc_offset_minutes * 60'000);
  TRY(const std::uint64_t from_ms,
      api::query_number(call.http, "from_ms", now_ms - local_ms % Overview::kDayMs));
  if (from_ms < now_ms - Overview::kPeriodMaxMs) {
    return api::bad_body("'from_ms' must be at most 7 days ago; the feed has older events");
  }
  TRY(Overview::Period period, overview.since(TimeMs{from_ms}));
  auto& counts = period.sums.counts;
  const auto step = [&counts](FeedType type) {
    const auto median = counts[type].median_ms();
    return json{{"count", counts[type].count}, {"median_ms", median ? json(*median) : json()}};
  };
  return json{
      {"from_ms", period.from.value},
      {"complete", period.is_complete},
      {"knows_stays",
       is_authority(call.services) || dashboard::reports_stays(call.services, call.services.self)},
      {"stays", step(FeedType::stay_reported)},
      {"filed", step(FeedType::claim_filed)},
      {"received", step(FeedType::claim_received)},
      {"decided", step(FeedType::claim_decided)},
      {"paid", step(FeedType::claim_paid)},
      {"accesses", counts[FeedType::record_read].count + counts[FeedType::record_received].count},
      {"denied", counts[FeedType::record_denied].count},
      {"recent_steps", feed_events_json(call.services, period.sums.steps)},
      {"recent_accesses", feed_events_json(call.services, period.sums.accesses)},
      {"next", FeedPlace{period.height}.text()}}
      .dump();
}

}  // namespace

std::vector<ApiRoute> console_routes(const Services& services, Feed& feed) {
  const auto overview = std::make_shared<Overview>(services);
  return {
      {.method = "GET",
       .path = "/v1/me",
       .summary = "The member who asks.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer = "member kind roles:[Role] valid_to_ms:int institution_kinds:[text]",
       .handler = show_caller},
      {.method = "GET",
       .path = "/v1/feed",
       .summary = "Events that concern this institution, in order.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters =
           {{"after"}, {"kinds"}, {"limit", Field::count}, number_up_to("wait_ms", kFeedWaitMaxMs)},
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer =
           "events:[FeedEvent={id type time_ms:int claim? stay? record? consent? proposal? "
           "product? policies?:int "
           "reporter? reporter_name? insurer? insurer_name? reader? reader_name? custodian? "
           "custodian_name? holder? holder_name? "
           "grantee? grantee_name? reported_ms?:int code? roles?:[Role] "
           "read_by?:'person'|'program' purpose?:Purpose basis? basis_id? month?}] next more:bool "
           "note?",
       .handler = [&feed](const ApiCall& call) { return list_feed(feed, call); }},
      {.method = "GET",
       .path = "/v1/overview",
       .summary = "Counts and durations of recent stays, claims and accesses.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters = {{"from_ms", Field::number}},
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer = "from_ms:int complete:bool knows_stays:bool "
                 "stays:StepCount={count:int median_ms:int|null} "
                 "filed:StepCount received:StepCount decided:StepCount paid:StepCount accesses:int "
                 "denied:int recent_steps:[FeedEvent] recent_accesses:[FeedEvent] next",
       .handler = [overview](const ApiCall& call) { return show_overview(*overview, call); }},
  };
}

}  // namespace baolian::node
