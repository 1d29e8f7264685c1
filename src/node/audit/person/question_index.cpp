#include "node/audit/person/question_index.h"

#include <algorithm>
#include <charconv>

#include "contracts/operations.h"
#include "core/clock.h"
#include "node/audit/ask.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/tables/correction_tables.h"
#include "node/runtime/tables/person_groups.h"

namespace baolian::node {
namespace {

constexpr std::size_t kQuestionPage = 1000;
/// No person is in these groups. They have the looks at the lines of an access log.
constexpr std::uint16_t kLooksAtUnassignedLines = 0xFFFF;
constexpr std::uint16_t kLooksAtAssignedLines = 0xFFFE;

QuestionTopic topic_of_command(std::string_view command) {
  using enum QuestionTopic;
  // The name of a region may follow.
  if (command.starts_with("counter cover") || command == "region cover") return cover;
  if (command.starts_with("counter preview")) return preview;
  static const std::map<std::string_view, QuestionTopic> kTopics = {
      {"person", QuestionTopic::audit},
      {"after-revocation", QuestionTopic::audit},
      {"kept lines", QuestionTopic::audit},
      {"policy list", policies},
      {"policy approve", policies},
      {"consent list", consents},
      {"consent form", consents},
      {"claim search", QuestionTopic::claims},
      {"letter list", letters},
      {"record find", records},
      {"stay list", stays},
      {"counter drafts", stays},
      {"region account", stays},
      {"audit staff", staff_log},
      {"phone list", phones}};
  const auto found = kTopics.find(command);
  return found == kTopics.end() ? other : found->second;
}

void note_lost_questions(QuestionCursor& cursor, TimeMs from, TimeMs to) {
  cursor.lost_from = std::min(cursor.lost_from, from);
  cursor.lost_to = std::max(cursor.lost_to, to);
}

void index_question(const Services& services, const std::string& about, const QuestionPlace& place,
                    Changes& changes) {
  const std::string number = number_asked_about(about);
  if (number.empty()) return;
  changes.put(kQuestionsOfGroups,
              key_in_group(services.keys, group_of_person(number), encode(place)), place);
}

Result<bool> index_chain_questions(const Services& services, QuestionCursor& cursor,
                                   Changes& changes) {
  const ledger::Chain& chain = services.chain;
  const auto log = audit::log_of(ledger::LogKind::reads_by_institution, services.self);
  if (const std::uint64_t first = chain.first_log_index(log); first > cursor.on_chain) {
    const auto base = chain.header(chain.base());
    note_lost_questions(cursor, {}, base ? base->timestamp : services.clock());
    cursor.on_chain = first;
  }
  const auto entries =
      chain.log_entries(log, {}, TimeMs{UINT64_MAX}, cursor.on_chain, kQuestionPage);
  const auto rows = chain.operations_of(entries);
  constexpr auto kListKind = static_cast<std::uint16_t>(contracts::RecordsList::kKind);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    cursor.on_chain = entries[i].index + 1;
    if (rows[i] && rows[i]->kind != kListKind) continue;
    const ledger::LogEntry& entry = entries[i].entry;
    const auto leaves = chain.shared_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) {
      note_lost_questions(cursor, entry.time, entry.time);
      continue;
    }
    TRY(const auto operation, decode<ledger::Operation>((*leaves)[entry.operation].operation));
    const auto asked = contracts::content_of<contracts::RecordsList>(operation);
    if (!asked) continue;
    TRY(const auto kept, services.store.get(kAuditQuestions, asked->query));
    if (!kept) {
      note_lost_questions(cursor, entry.time, entry.time);
      continue;
    }
    const QuestionPlace place{{},           entry.time,      asked->originator.member,
                              entry.height, entry.operation, asked->query};
    const AuditQuestion& question = kept->question;
    index_question(services, question.about, place, changes);
    if (question.question == "kept lines" || question.question == "original of report") {
      const auto group =
          question.about == "unassigned" ? kLooksAtUnassignedLines : kLooksAtAssignedLines;
      changes.put(kQuestionsOfGroups, key_in_group(services.keys, group, encode(place)), place);
    }
  }
  return entries.size() < kQuestionPage;
}

/// nullopt if a restore has removed or replaced it.
Result<std::optional<StaffEntry>> staff_entry_at(const Services& services, std::uint64_t number,
                                                 TimeMs at) {
  TRY(const auto page, services.staff_log.read(number, {}, TimeMs{UINT64_MAX}, 1));
  std::optional<StaffEntry> out;
  if (!page.entries.empty() && page.entries.front().at == at) out = page.entries.front();
  return out;
}

Result<bool> index_staff_questions(const Services& services, QuestionCursor& cursor,
                                   Changes& changes) {
  if (cursor.in_staff_log > 0) {
    TRY(const auto last, staff_entry_at(services, cursor.in_staff_log - 1, cursor.last_entry));
    if (!last) cursor.in_staff_log = 0;
  }
  TRY(const auto page,
      services.staff_log.read(cursor.in_staff_log, {}, TimeMs{UINT64_MAX}, kQuestionPage));
  for (std::size_t i = 0; i < page.entries.size(); ++i) {
    const StaffEntry& entry = page.entries[i];
    cursor.in_staff_log = page.numbers[i] + 1;
    cursor.last_entry = entry.at;
    if (entry.action == StaffLog::kLost) {
      TimeMs since;
      std::from_chars(entry.about.data(), entry.about.data() + entry.about.size(), since.value);
      note_lost_questions(cursor, since, entry.at);
    } else if (entry.evidence.empty() || topic_of_command(entry.action) != QuestionTopic::other) {
      // An action for a person has evidence of the person's wish.
      index_question(services, entry.about, {{}, entry.at, entry.member, {}, page.numbers[i], {}},
                     changes);
    }
  }
  return page.next == 0;
}

/// nullopt: the question was lost.
Result<std::optional<AuditQuestion>> question_at(const Services& services,
                                                 const QuestionPlace& place) {
  std::optional<AuditQuestion> out;
  if (place.height == Height{}) {
    TRY(const auto entry, staff_entry_at(services, place.index, place.at));
    if (entry) out = AuditQuestion{{}, entry->action, entry->about, {}};
  } else {
    TRY(const auto kept, services.store.get(kAuditQuestions, place.query));
    if (kept) out = kept->question;
  }
  return out;
}

/// A correction after the look can give a line to a person whose audit does not have that look.
Result<bool> has_unlinked_looks(const Services& services, TimeMs from, TimeMs to) {
  TRY(const auto corrected, services.store.keys(kMisreportedRows, std::nullopt, 1));
  for (const std::uint16_t group : {kLooksAtUnassignedLines, kLooksAtAssignedLines}) {
    if (group == kLooksAtAssignedLines && corrected.empty()) continue;
    TRY(const auto looks,
        services.store.scan_of(kQuestionsOfGroups, key_of_group(services.keys, group)));
    const auto is_in_period = [&](const auto& row) {
      return row.value.at >= from && row.value.at < to;
    };
    if (std::ranges::any_of(looks, is_in_period)) return true;
  }
  return false;
}

/// A phone asks in the name of the gateway. A person who types the same reason is no phone.
bool is_own_look(const Services& services, const QuestionPlace& place, const AuditQuestion& asked) {
  if (!asked.reason.starts_with("the person's own key ")) return false;
  const auto gateway = member_of_key(services.state(), services.gateway_key().public_key());
  return gateway && gateway->member.id == place.member;
}

/// The question of a doctor or adjuster is both on the chain and in the staff log.
void drop_doubled_questions(std::vector<AskedQuestion>& all) {
  constexpr std::uint64_t kApartMs = 60'000;
  std::ranges::sort(all, {}, &AskedQuestion::at);
  std::map<std::pair<MemberId, QuestionTopic>, std::multiset<TimeMs>> on_chain;
  for (const AskedQuestion& one : all) {
    if (one.height != Height{}) on_chain[{one.member, one.topic}].insert(one.at + kApartMs);
  }
  std::erase_if(all, [&](const AskedQuestion& one) {
    if (one.height != Height{}) return false;
    auto& times = on_chain[{one.member, one.topic}];
    const auto same = times.lower_bound(one.at);
    if (same == times.end() || *same > one.at + 2 * kApartMs) return false;
    times.erase(same);
    return true;
  });
}

}  // namespace

std::string number_asked_about(const std::string& about) {
  const auto is_hex = [](char one, std::string_view digits) { return digits.contains(one); };
  const bool has_id = std::search_n(about.begin(), about.end(), int{2 * Hash::kSize},
                                    std::string_view("0123456789abcdef"), is_hex) != about.end();
  const bool has_digit = about.find_first_of("0123456789") != std::string::npos;
  return has_digit && !has_id ? vault::normalize_person_id(about) : "";
}

Result<bool> QuestionIndex::advance() {
  const std::lock_guard lock(mutex_);
  TRY(const auto stored, services_.store.get(kQuestionCursor, Height{}));
  const QuestionCursor before = stored.value_or(QuestionCursor{});
  QuestionCursor cursor = before;
  Changes changes;
  TRY(const bool has_chain, index_chain_questions(services_, cursor, changes));
  TRY(const bool has_staff_log, index_staff_questions(services_, cursor, changes));
  if (cursor != before) {
    changes.put(kQuestionCursor, Height{}, cursor);
    services_.store.commit_later(std::move(changes));
  }
  return has_chain && has_staff_log;
}

Result<Next> QuestionIndex::follow() {
  TRY(const bool is_current, advance());
  return Next::within(is_current ? 30'000 : 10);
}

Result<QuestionIndex::Found> QuestionIndex::find(std::uint16_t group, TimeMs from, TimeMs to) {
  const std::uint64_t end_ms = steady_ms() + 2'000;
  for (bool is_current = false; !is_current;) {
    if (steady_ms() > end_ms) return fail(Errc::busy, "the index of questions is being built");
    TRY(is_current, advance());
  }
  Found out;
  TRY(const auto cursor, services_.store.get(kQuestionCursor, Height{}));
  out.has_lost = cursor && cursor->lost_from < to && from <= cursor->lost_to;
  TRY(out.has_unlinked_looks, has_unlinked_looks(services_, from, to));
  TRY(const auto rows,
      services_.store.scan_of(kQuestionsOfGroups, key_of_group(services_.keys, group)));
  for (const auto& row : rows) {
    const QuestionPlace& place = row.value;
    if (place.at < from || place.at >= to) continue;
    TRY(const auto asked, question_at(services_, place));
    if (!asked) {
      out.has_lost = true;
      continue;
    }
    const QuestionTopic topic = is_own_look(services_, place, *asked)
                                    ? QuestionTopic::own
                                    : topic_of_command(asked->question);
    const auto leaf = static_cast<std::uint32_t>(place.height == Height{} ? 0 : place.index);
    out.by_person[number_asked_about(asked->about)].push_back(
        {place.at, place.member, topic, place.height, leaf});
  }
  for (auto& one : out.by_person) drop_doubled_questions(one.second);
  return out;
}

}  // namespace baolian::node
