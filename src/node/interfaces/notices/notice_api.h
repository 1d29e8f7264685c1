/// The routes with which clerks and phones deliver the notices that wait (docs/spec/node.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

inline constexpr std::uint64_t kNoticesAtOnce = 1'000;

struct WaitingNotice {
  Hash notice{};
  NoticeKind kind = NoticeKind::filed;
  std::string person{};
  TimeMs since_ms{};

  FIELDS(WaitingNotice){
      FIELD(notice, "its id"),
      FIELD(kind, "what happened"),
      FIELD(person, kAnyLength, "masked"),
      FIELD(since_ms, "since when it waits"),
  };
};

struct NoticeText {
  static constexpr std::string_view kSchema = "NoticeText";
  Hash notice{};
  NoticeKind kind = NoticeKind::filed;
  std::string recipient{};
  std::string text{};

  FIELDS(NoticeText){
      FIELD(notice, "its id"),
      FIELD(kind, "what happened"),
      FIELD(recipient, kAnyLength, "the person's number; masked for a phone"),
      FIELD(text, kAnyLength, "in Chinese"),
  };
};

RECORD(NoticeTexts, (std::vector<NoticeText>, notices, "only those that wait"));

RECORD(DeliveredNotices, (std::uint64_t, delivered, "by this request; the others did not wait"));

struct ListNotices {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/notices",
      .summary = "The notices that wait for their delivery.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again};
  RECORD(In,
      (std::optional<NoticeKind>, kind, "only these"),
      (std::optional<std::uint64_t>, limit, "rows of a page; default 100, at most 1000",
       .is_positive = true),
      (std::optional<std::string>, after, "`next` of the previous page"));
  RECORD(Out,
      (std::vector<WaitingNotice>, notices, "by kind, then the oldest first"),
      (std::optional<std::string>, next, "the list goes on"),
      (std::uint64_t, waiting, "all notices, of any kind"));
};

struct ReadNotices {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/notices/query",
      .summary = "Recipients and texts of waiting notices, for printing. Delivers nothing.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again};
  RECORD(In,
      (std::optional<PersonInput>, person, "all that wait for this person"),
      (std::vector<Hash>, notices, "or these, at most 1000"));
  using Out = NoticeTexts;
};

struct DeliverNotices {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/notices/deliver",
      .summary = "Records that a clerk has handed notices over or mailed them.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::kept_answer};
  RECORD(In,
      (std::vector<Hash>, notices, "1 to 1000"),
      (std::string, form, "number of the signed receipt or of the mailing list", .max = 128));
  using Out = DeliveredNotices;
};

struct MyNotices {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/notices",
      .summary = "The own notices that wait at this node, except those about phones and keys.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  using In = NoInputs;
  using Out = NoticeTexts;
};

struct ConfirmMyNotices {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/notices/confirm",
      .summary = "Records that the phone has shown own notices. They then count as delivered.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  RECORD(In, (std::vector<Hash>, notices, "those that were shown"));
  using Out = DeliveredNotices;
};

}  // namespace baolian::node::v1
