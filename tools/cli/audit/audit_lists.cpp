// Missed deadlines, payouts of an insurer, and who the members were.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>

#include "cli/audit/audit_query.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

// ------------------------------------------------------------------ deadlines

std::string deadline_words(const std::string& kind) {
  if (kind == "insurer_request") return "request the bill";
  if (kind == "hospital_release") return "release the bill";
  if (kind == "insurer_decide") return "decide";
  if (kind == "person_paper") return "bring a supporting document";
  if (kind == "insurer_review") return "manual review";
  if (kind == "insurer_pay") return "pay";
  if (kind == "insurer_explain") return "explain";
  if (kind == "insurer_receive") return "receive the bill";
  if (kind == "hospital_deposit") return "deposit the bill";
  if (kind == "insurer_open") return "open a decision";
  if (kind == "hospital_countersign") return "countersign a new payout";
  return kind;
}

std::string owed_words(const json& deadline) {
  if (deadline.contains("system")) return "report accesses of " + text_at(deadline, "system");
  if (deadline.contains("month")) return "settle the account of " + text_at(deadline, "month");
  return deadline_words(text_at(deadline, "deadline"));
}

/// All pages of the list of alarms in one answer.
Result<json> ask_overdue(Context& context, const AuditQuery& query) {
  TRY(const Period period, read_period(query));
  TRY(ApiClient client, context.connect());
  const std::string target = "/v1/audit/overdue?" + period_target(period, query.min_height);
  TRY(json answer, client.request_json("GET", target));
  while (!answer["next"].is_null() && answer["deadlines"].size() < ApiClient::kRowsMax) {
    TRY(json page,
        client.request_json("GET", fmt::format("{}&after={}", target, number_at(answer, "next"))));
    for (const char* rows : {"deadlines", "flags"}) {
      for (json& row : page[rows]) answer[rows].push_back(std::move(row));
    }
    answer["unreadable"] = number_at(answer, "unreadable") + number_at(page, "unreadable");
    answer["next"] = std::move(page["next"]);
  }
  if (!query.prove.empty()) {
    // What was due in the period may have been named after it.
    json proved = answer;
    proved["to_ms"] = nullptr;
    TRY(write_evidence(client, proved, query.prove));
    answer["evidence"] = std::move(proved["evidence"]);
  }
  return answer;
}

void print_overdue(const json& answer) {
  input::Table table({{"due (" + zone_text() + ")"},
                      {"who"},
                      {"owed"},
                      {"claim"},
                      {"insurer"},
                      {"hospital"},
                      {"now"}});
  for (const json& one : answer["deadlines"]) {
    table.add_row({table_time(number_at(one, "due_ms")), text_at(one, "debtor_name"),
                   owed_words(one), short_id(one.value("claim", json())),
                   text_at(one, "insurer_name"), text_at(one, "reporter_name"),
                   one.value("open", false) ? "still owed" : "done or passed on"});
  }
  if (answer["deadlines"].empty()) {
    fmt::print("no deadline was missed {}\n", period_text(answer));
  } else {
    fmt::print("{}{} missed {}\n", table.text(),
               counted(answer["deadlines"].size(), "deadline", "deadlines"), period_text(answer));
  }
  fmt::print(
      "not listed: deadlines that were met late, but within about half a minute; and those\n"
      "that passed since the chain last looked, which it does twice a minute while it runs\n");
  for (const json& flag : answer["flags"]) {
    fmt::print("flag {}: {} {}, about {}\n", text_at(flag, "flag"), text_at(flag, "raised_on_name"),
               table_time(number_at(flag, "raised_ms")), short_id(flag.value("about", json())));
    if (!flag.contains("other")) continue;
    fmt::print("  {} had reported {} of this stay before\n", text_at(flag, "other_name"),
               counted(number_at(flag, "invoices"), "invoice", "invoices"));
  }
  print_gaps(answer);
}

void run_overdue(Context& context, const AuditQuery& query) {
  show(context, ask_overdue(context, query), [&](const json& answer) {
    print_overdue(answer);
    if (!answer["next"].is_null()) fmt::print("INCOMPLETE: ask for shorter periods\n");
    print_evidence(context, answer);
  });
}

void add_overdue(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("overdue", "Which deadlines were missed, and by whom");
  command->footer(
      "Lists the deadlines that fell due in the period. The chain records one after it passed.\n\n"
      "Example:\n  baolian audit overdue --from 2026-12-01 --to 2026-12-31 --prove proof.json");
  auto query = std::make_shared<AuditQuery>();
  add_window_options(*command, *query);
  command->callback([query, &context] { run_overdue(context, *query); });

  auto* alarms = group.add_subcommand("alarms", "The same as overdue");
  alarms->footer("Example:\n  baolian audit alarms");
  auto old = std::make_shared<AuditQuery>();
  old->kind = "alarms";
  alarms->add_option("--id", old->id, "64 zeros: entries of the list instead of deadlines");
  alarms->add_option("--kind", old->kind, "another kind of list (docs/spec/formats.md)");
  add_window_options(*alarms, *old);
  alarms->callback([old, &context] {
    if (old->id.empty()) {
      run_overdue(context, *old);
    } else {
      run_audit_query(context, *old);
    }
  });
}

// ------------------------------------------------------------------ payouts

struct PayoutOptions {
  AuditQuery query;
  std::string month;
};

/// "2026-12" as its first day and the first day of the next month, which is not included.
Result<Period> month_period(const std::string& month) {
  const bool has_form = month.size() == 7 && month[4] == '-' &&
                        month.find_first_not_of("0123456789-") == std::string::npos;
  const int number = has_form ? std::atoi(month.c_str() + 5) : 0;
  if (number < 1 || number > 12) return fail(Errc::bad_argument, "a month is 2026-12");
  const int year = std::atoi(month.c_str());
  Period out;
  TRY(out.from_ms, parse_time(month + "-01"));
  TRY(out.to_ms, parse_time(number == 12 ? fmt::format("{:04}-01-01", year + 1)
                                         : fmt::format("{:04}-{:02}-01", year, number + 1)));
  return out;
}

Result<json> ask_payouts(Context& context, const PayoutOptions& options) {
  TRY(const InstitutionId insurer, find_insurer(context, options.query.id));
  Period period;
  if (options.month.empty()) {
    TRY(period, read_period(options.query));
  } else {
    TRY(period, month_period(options.month));
    TRY(period, until_now(period));
  }
  TRY(ApiClient client, context.connect());
  TRY(const Profile profile, context.profile());
  const std::string target = "/v1/audit/payouts?insurer=" + insurer.hex() + "&" +
                             period_target(period, options.query.min_height);
  // The insurer's own staff sees amounts, and each is an access to a bill. Without a period they
  // get one page, not those of all years.
  const bool has_period =
      !options.month.empty() || !options.query.from.empty() || !options.query.to.empty();
  const bool is_own = profile.institution == insurer;
  TRY(json answer, is_own && !has_period ? client.request_json("GET", target)
                                         : client.request_list(target, "entries"));
  answer["lists"] = json::array({{{"kind", answer["kind"]}, {"id", answer["id"]}}});
  TRY(write_evidence(client, answer, options.query.prove));
  return answer;
}

std::string amount_text(const json& payout, const std::string& currency) {
  if (!payout.contains("amount_fen")) return "-";
  if (payout.value("nothing_paid", false)) return "0: nothing was paid";
  return money_at(payout, "amount_fen", currency) +
         (payout.value("cancels_repayment", false) ? ": cancels a repayment" : "");
}

void print_payouts(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  input::Table table({{"time (" + zone_text() + ")"},
                      {"claim"},
                      {"decision", input::Align::right},
                      {"hospital"},
                      {"amount", input::Align::right}});
  std::int64_t total = 0;
  std::size_t zeros = 0;
  std::size_t unknown = 0;
  for (const json& payout : answer["entries"]) {
    table.add_row({table_time(number_at(payout, "time_ms")),
                   short_id(payout.value("claim", json())), text_at(payout, "decision"),
                   text_at(payout, "reporter_name"), amount_text(payout, currency)});
    total += signed_number_at(payout, "amount_fen");
    zeros += payout.value("nothing_paid", false) ? 1U : 0U;
    unknown += payout.value("amount_fen", json()).is_number() ? 0U : 1U;
  }
  const std::size_t count = answer["entries"].size();
  if (count == 0) {
    fmt::print("{} settled no claim {}\n", text_at(answer, "insurer_name"), period_text(answer));
  } else {
    fmt::print("{}{} settled {} {}\n", table.text(), text_at(answer, "insurer_name"),
               counted(count, "decision", "decisions"), period_text(answer));
  }
  if (!answer.value("amounts_shown", false)) {
    fmt::print("amounts are for the insurer's own staff; a settled decision may pay 0\n");
  } else if (count > 0) {
    fmt::print("total {}; {} of them pay nothing\n", signed_money(total, currency), zeros);
    if (unknown > 0) {
      fmt::print(
          "INCOMPLETE: the total lacks {} that this node cannot show; see `baolian node status`\n",
          counted(unknown, "amount", "amounts"));
    }
  }
  if (const auto older = number_at(answer, "first_index_here"); older > 0) {
    fmt::print("INCOMPLETE: the first {} entries are older than this node's chain\n", older);
  }
  if (!answer["next"].is_null()) fmt::print("INCOMPLETE: ask for shorter periods\n");
}

void add_payouts(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("payouts", "Payouts of an insurer");
  command->footer(
      "The insurer's own adjusters, compliance officers and auditors see amounts.\n\n"
      "Examples:\n"
      "  baolian audit payouts --insurer insurer-a --month 2026-12\n"
      "  baolian audit payouts --insurer 东海人寿保险 --from 2026-12-01 --to 2026-12-07 --prove "
      "p.json");
  auto options = std::make_shared<PayoutOptions>();
  options->query.kind = "payouts_of_insurer";
  command->add_option("--insurer", options->query.id, "name, short name or id")->required();
  auto* month = command->add_option("--month", options->month, "such as 2026-12");
  command->add_option("--kind", options->query.kind, "another kind of list (docs/spec/formats.md)");
  add_window_options(*command, options->query);
  month->excludes("--from")->excludes("--to");
  command->callback([options, &context] {
    if (options->query.kind != "payouts_of_insurer")
      return run_audit_query(context, options->query);
    show(context, ask_payouts(context, *options), [&](const json& answer) {
      print_payouts(answer);
      print_evidence(context, answer);
    });
  });
}

// ------------------------------------------------------------------ members

Result<json> ask_members(Context& context, const std::string& on) {
  Period period{now_ms().value, now_ms().value + 1};
  if (!on.empty()) {
    TRY(period.from_ms, parse_time(on));
    TRY(period.to_ms, parse_end_time(on));
    period.to_ms = std::max(period.to_ms, period.from_ms + 1);
  }
  TRY(ApiClient client, context.connect());
  const std::string target = "/v1/audit/members?" + period_target(period, 0);
  TRY(json answer, client.request_json("GET", target));
  for (json& one : answer["institutions"]) {
    while (one["next"].is_string() && one["members"].size() < ApiClient::kRowsMax) {
      TRY(json page, client.request_json(
                         "GET", fmt::format("{}&institution={}&after={}", target,
                                            text_at(one, "institution"), text_at(one, "next"))));
      json& rest = page["institutions"][0];
      for (json& member : rest["members"]) one["members"].push_back(std::move(member));
      one["next"] = std::move(rest["next"]);
    }
  }
  return answer;
}

void print_members(const json& answer) {
  auto institutions = answer["institutions"].get<std::vector<json>>();
  std::ranges::sort(institutions, {}, [](const json& one) {
    return std::pair(text_at(one, "standing") != "suspended", text_at(one, "name"));
  });
  fmt::print("{} institutions, {}\n\n", institutions.size(), period_text(answer));
  for (const json& institution : institutions) {
    const std::string region = institution.value("region", "");
    const std::string standing = institution.value("standing", "active");
    fmt::print("{} ({}{}{}){}\n", text_at(institution, "name"), listed(institution["kinds"]),
               region.empty() ? "" : ", ", input::printable(region),
               standing == "active" ? "" : ", now " + standing);
    input::Table table({{"  user"}, {"kind"}, {"roles"}, {"valid from"}, {"until"}});
    for (const json& member : institution["members"]) {
      const std::uint64_t from = number_at(member, "valid_from_ms");
      const std::uint64_t to = number_at(member, "valid_to_ms");
      table.add_row({"  " + short_id(member.value("member", json())), text_at(member, "kind"),
                     listed(member["roles"]), from == 0 ? "the beginning" : table_time(from),
                     table_time(to)});
    }
    fmt::print("{}\n", institution["members"].empty() ? "  no valid user\n" : table.text());
    if (institution["next"].is_string()) {
      fmt::print("INCOMPLETE: this institution has further users; the API gives them in pages\n\n");
    }
  }
}

void add_members(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("members", "Who the institutions and users were on a date");
  command->footer(
      "Users and service accounts have a key; the chain knows their roles, not their "
      "names.\nThe genesis file lists those of the first day.\n\n"
      "Example:\n  baolian audit members --on 2026-11-22");
  const auto on =
      add_optional(*command, "--on", "a day of the chain's time zone, or a time; default now");
  command->callback([on, &context] { show(context, ask_members(context, *on), print_members); });
}

}  // namespace

void add_list_commands(CLI::App& audit_group, Context& context) {
  add_overdue(audit_group, context);
  add_payouts(audit_group, context);
  add_members(audit_group, context);
}

}  // namespace baolian::cli
