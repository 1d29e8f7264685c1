// policy import: insures the persons of a list, and goes on after bad lines.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <deque>
#include <future>
#include <map>
#include <optional>
#include <thread>

#include "cli/insurance/enrolment.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/sender_commands.h"
#include "contracts/calendar.h"
#include "contracts/policies/policies.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "formats/input/lists/person_list.h"
#include "formats/input/product_file.h"
#include "formats/input/product_json.h"
#include "formats/input/row_sources.h"
#include "ledger/genesis.h"
#include "node/runtime/api/api_answer.h"
#include "progress_bar.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kRefusedLinesShown = 20;
/// Longer than a transaction of an interrupted run can wait for its block.
constexpr std::uint64_t kBusyPatienceMs = 120'000;
/// An attestor answers so many requests of one institution at a time.
constexpr std::size_t kPartsUnderWayMax = 4;
/// After a slower part, fewer are sent at a time: a node waits only 20 s for the attestor.
constexpr std::uint64_t kSlowPartMs = 8'000;
constexpr std::uint32_t kPartPatienceMs = 40'000;

struct ImportOptions : ListInput {
  std::string product;
  std::uint32_t product_version = 0;  ///< 0: the newest that has the first day
  std::string from;
  std::string to;
  std::string consent_to;
  std::string premium_class;
  std::string holder;
  std::string refused_file;
  bool is_check = false;
  bool again = false;
  bool new_policy_year = false;
};

Result<std::uint32_t> day_of_option(const std::string& text, const char* option) {
  const auto day = input::read_day(text);
  if (day && *day >= 0) return static_cast<std::uint32_t>(*day);
  return fail(Errc::bad_argument, fmt::format("{} must be a date such as 2027-01-01", option));
}

/// Sets the version too, so that a new one does not begin in the middle of the list.
Result<input::EnrolmentTerms> published_terms(const Context& context, ImportOptions& options,
                                              std::optional<std::uint32_t> from) {
  const std::string target = "/v1/products/" + options.product;
  if (options.product_version == 0) {
    TRY(json newest, context.get(target));
    options.product_version = static_cast<std::uint32_t>(number_at(newest, "version"));
    const std::string day = from ? contracts::civil_date_text(*from) : "";
    for (const json& one : newest["published"]["versions"]) {
      if (day < text_at(one, "from") || day > text_at(one, "to")) continue;
      options.product_version = static_cast<std::uint32_t>(number_at(one, "version"));
      break;
    }
  }
  TRY(json shown, context.get(fmt::format("{}?version={}", target, options.product_version)));
  if (!context.json && shown["published"]["versions"].size() > 1) {
    fmt::print(stderr, "version {} of the product\n", options.product_version);
  }
  if (!shown["terms"].is_null()) {
    TRY(const auto product, input::read_product_json(exact_text_at(shown["terms"], "file")));
    return input::EnrolmentTerms::of(product);
  }
  input::EnrolmentTerms out;
  for (const json& one : shown["published"]["versions"]) {
    if (number_at(one, "version") != options.product_version) continue;
    TRY(out.from_day, day_of_option(text_at(one, "from"), "the product's first day"));
    TRY(out.to_day, day_of_option(text_at(one, "to"), "the product's last day"));
    for (const json& name : one["premium_sources"]) {
      const auto source = enum_from_name<contracts::PremiumSource>(name.get<std::string>());
      if (source) out.sources.push_back(*source);
    }
  }
  return out;
}

Result<input::ListOptions> list_options(const Context& context, ImportOptions& options) {
  input::ListOptions out{.premium_class = options.premium_class,
                         .choices = options.choices,
                         .has_holder = !options.holder.empty()};
  if (!options.from.empty()) {
    TRY(out.from, day_of_option(options.from, "--from"));
  }
  TRY(out.to, day_of_option(options.to, "--to"));
  const bool is_file = !ProductId::from_hex_text(options.product);
  if (is_file && !options.is_check) {
    return fail(Errc::bad_argument,
                "--product takes the id of a published product, and its file only with --check");
  }
  // Without a profile, a check assumes resident numbers and Chinese time.
  ledger::Genesis genesis;
  genesis.person_id_systems = {"urn:oid:2.16.156.10011.1.3"};
  genesis.utc_offset_minutes = 480;
  if (!is_file || !context.profile_path.empty()) {
    TRY(genesis, context.genesis());
  }
  out.systems = genesis.person_id_systems;
  out.utc_offset_minutes = genesis.utc_offset_minutes;
  out.today = contracts::civil_day(now_ms(), genesis.utc_offset_minutes);
  if (is_file) {
    TRY(const std::string text, read_json_file(options.product, input::kProductBytesMax));
    TRY(const auto file, input::read_product_file(text, options.product));
    out.terms = input::EnrolmentTerms::of(file.product);
    // The file may be that of an earlier year, whose lists were imported before the first day.
    out.today = std::min(out.today, out.from.value_or(out.today));
  } else {
    TRY(out.terms, published_terms(context, options, out.from));
    out.terms.earliest_day = out.today;
  }
  return out;
}

/// Sends the parts of a list and shows the progress. Insurer, evaluators, validators and attestor
/// work on a part one after the other, so several parts are under way.
class PartSender {
 public:
  PartSender(std::vector<ApiClient> clients, const ImportOptions& options, std::size_t persons)
      : clients_(std::move(clients)), persons_(persons) {
    v1::Enrol::In in;
    node::api::read_json(input::PersonList::request_without_lines(), in);
    in.enrolment.product = options.product;
    in.enrolment.choices = {.version = options.product_version,
                            .holder = options.holder,
                            .again = options.again,
                            .new_policy_year = options.new_policy_year};
    if (!options.consent_to.empty()) in.enrolment.choices.consent_to = options.consent_to;
    request_ = v1::request_of(v1::Enrol::kRoute, in);
  }

  ~PartSender() { is_ending_ = true; }
  PartSender(const PartSender&) = delete;
  PartSender& operator=(const PartSender&) = delete;

  std::size_t parts_max() const { return is_one_by_one_ ? 1 : parts_max_; }

  /// Requires: fewer than parts_max() are under way.
  void send(json lines) {
    Part& part = parts_.emplace_back();
    part.client = &clients_[parts_sent_++ % clients_.size()];
    part.persons = lines.size();
    part.body = request_.body;
    part.body["lines"] = std::move(lines);
    for (Part& one : parts_) one.was_alone = parts_.size() == 1;
    part.answer = std::async(std::launch::async, [this, &part] { return post(part); });
    sent_ += part.persons;
  }

  /// The answer for the oldest part.
  Result<json> receive() {
    Part& part = parts_.front();
    Result<std::string> answer = part.answer.get();
    if (!answer && answer.error().code == Errc::http_status && !part.was_alone) {
      // The parts together may have exceeded a limit, such as pseudonyms_ahead.
      for (std::size_t i = 1; i < parts_.size(); ++i) parts_[i].answer.wait();
      is_one_by_one_ = true;
      answer = post(part);
    }
    if (!answer) {
      return fail(answer.error().code,
                  fmt::format("{}; {} of {} persons are done, and the next {} may be. The same "
                              "command goes on from there, and insures nobody twice",
                              answer.error().context, done_, persons_, sent_ - done_));
    }
    parts_max_ = std::clamp<std::size_t>(
        part.took_ms < kSlowPartMs ? parts_max_ + 1 : parts_max_ - 1, 1, clients_.size());
    done_ += part.persons;
    parts_.pop_front();
    if (tools::ProgressBar::is_wanted()) {
      const std::uint64_t rate = std::max<std::uint64_t>(1, done_ * 1000 / (watch_.ms() + 1));
      const std::uint64_t left = (persons_ - std::min(done_, persons_)) / rate;
      tools::ProgressBar().show("persons", done_, persons_,
                                fmt::format("{}/s, {}:{:02} left", rate, left / 60, left % 60));
    }
    return json::parse(*answer, nullptr, /*allow_exceptions=*/false);
  }

 private:
  struct Part {
    ApiClient* client = nullptr;
    std::size_t persons = 0;
    json body;
    bool was_alone = true;
    std::uint64_t took_ms = 0;
    std::future<Result<std::string>> answer;  ///< last, because its end waits for post()
  };

  Result<std::string> post(Part& part) const {
    const Stopwatch took;
    part.body["request_id"] = crypto::random_id<RequestId>().hex();
    const std::string text = part.body.dump();
    auto answer = part.client->request_text("POST", request_.target, text);
    for (const Stopwatch waited; !answer && answer.error().code == Errc::busy &&
                                 waited.ms() < kBusyPatienceMs && !is_ending_;) {
      std::this_thread::sleep_for(std::chrono::milliseconds(500));
      answer = part.client->request_text("POST", request_.target, text);
    }
    part.took_ms = took.ms();
    return answer;
  }

  std::vector<ApiClient> clients_;
  v1::Request request_;
  std::size_t persons_;
  std::size_t sent_ = 0;
  std::size_t done_ = 0;
  std::size_t parts_sent_ = 0;
  std::size_t parts_max_ = 1;
  bool is_one_by_one_ = false;
  Stopwatch watch_;
  std::atomic<bool> is_ending_ = false;
  std::deque<Part> parts_;  ///< last, because their threads use the other members
};

/// Why new consents have no effect, and what to do by when.
class ConsentAdvice {
 public:
  void add_answer(const json& answer) {
    if (!answer.is_object() || !answer.contains("lines")) return;
    for (const json& line : answer["lines"]) {
      const std::string state = text_at(line, "state");
      if (state == "confirmed" || state == "needs_guardian") continue;
      ++reasons_[state == "no_evidence" ? kNoEvidence : text_at(line, "reason")];
    }
  }

  void add_line(const input::ListLine& line) {
    if (line.result != input::LineResult::pending) return;
    // An import has no cover that began before its day.
    const std::uint32_t day = line.from_day + contracts::policies::kDebitDays;
    last_debit_day_ = std::min(day, last_debit_day_.value_or(day));
  }

  void print(std::FILE* to, const input::ListCounts& counts) const {
    for (const auto& [reason, count] : reasons_) {
      fmt::print(to, "without effect, {}: {}\n", count, reason);
    }
    if (counts.without_consent == 0 || !last_debit_day_) return;
    fmt::print(to,
               "a personal account is debited only if the consent has effect by {} ({} days after "
               "the first day of cover); later the premium is refused as late\n",
               contracts::civil_date_text(*last_debit_day_), contracts::policies::kDebitDays);
  }

 private:
  /// The bureau does not say which of the two it is.
  static constexpr const char* kNoEvidence =
      "these persons are on no list of the bureau, or its list is outdated\n"
      "  A list counts only for cover that begins in the list's own year or the next.\n"
      "  An officer of the bureau takes in a new one: baolian consent agreed FILE --agreed-on DAY\n"
      "  Then run baolian policy confirm; with --codes it also takes one-time codes.";

  std::map<std::string, std::size_t> reasons_;
  std::optional<std::uint32_t> last_debit_day_;  ///< the earliest
};

/// The results of the lines until the list has ended, without a cell of them.
class LineReport {
 public:
  explicit LineReport(bool as_json) : as_json_(as_json) {}

  void add(const input::ListLine& line) {
    std::string text;
    if (as_json_) {
      text = fmt::format(R"({}{{"line":{},"result":"{}","reason":{},"code":"{}"}})",
                         count_++ == 0 ? "\n" : ",\n", line.row.line, enum_name(line.result),
                         line.note ? json(line.note.reason()).dump() : "\"\"",
                         input::code_name(line.note.code));
    } else if (line.result == input::LineResult::refused && ++count_ <= kRefusedLinesShown) {
      text = fmt::format("  line {}: {}\n", line.row.line, line.note.reason());
    }
    spool_.add(text);
  }
  const Spool& spool() const { return spool_; }

 private:
  bool as_json_;
  Spool spool_;
  std::size_t count_ = 0;
};

/// The path of the file; empty if there is none. Persons are insured by now, so a failure is no
/// error of the command.
std::string write_refused(const ImportOptions& options, const std::string& workbook) {
  if (workbook.empty() || (options.file == "-" && options.refused_file.empty())) return {};
  const std::string path =
      options.refused_file.empty() ? options.file + ".refused.xlsx" : options.refused_file;
  const auto written = write_text_file(path, workbook, Readers::owner);
  if (written) return path;
  fmt::print(stderr, "{}; for the refused lines, repeat the command with --refused FILE\n",
             written.error().context);
  return {};
}

void print_list_counts(const input::ListCounts& counts, bool is_check) {
  const std::uint64_t policies = counts.insured + counts.guardian + counts.pending;
  fmt::print("{} persons {}\n", policies,
             is_check ? "can be insured; nothing was sent" : "insured");
  const std::initializer_list<std::pair<std::uint64_t, const char*>> others = {
      {counts.pending, "of them wait for the bureau's debit: baolian policy list --state pending"},
      {counts.guardian, "of them are children whose guardians have still to consent"},
      {counts.already, "persons had a policy of this product already"},
      {counts.without_consent, "of their consents have no effect yet: baolian policy confirm"},
      {counts.repeated, "lines repeat a person"},
      {counts.refused, "lines refused"}};
  for (const auto& [count, what] : others) {
    if (count > 0) fmt::print("{} {}\n", count, what);
  }
}

Result<input::ListOutcome> run_list(const Context& context, ImportOptions& options,
                                    LineReport& report, ConsentAdvice& advice) {
  TRY(input::ListOptions rules, list_options(context, options));
  TRY(const node::TableFile file, node::TableFile::of_path(options.file));
  // The check against a product's file needs no node.
  if (ProductId::from_hex_text(options.product) || !options.choices.sender.empty()) {
    TRY(options.choices, with_sender(context, options.choices, file.open,
                                     input::purpose_name(input::ListPurpose::imports)));
    rules.choices = options.choices;
  }
  const bool shows = tools::ProgressBar::is_wanted();
  constexpr std::size_t kRowsOfProgress = 20'000;
  const auto watch = [&](const input::SheetRow& row, unsigned percent) {
    if (shows && row.line % kRowsOfProgress == 0) {
      tools::ProgressBar().show("lines checked", row.line, 0, fmt::format("{} %", percent));
    }
    return ok();
  };
  auto checked = input::PersonList::check(file.open, rules, watch);
  if (shows) tools::ProgressBar().clear();
  TRY(const input::PersonList list, std::move(checked));
  input::ListPreview preview = list.preview();
  preview.action = enrolment_text(options);
  TRY(confirm_preview(options, file, preview,
                      options.is_check ? Asking::never : Asking::for_unknown));
  const auto show_line = [&](const input::ListLine& line) {
    report.add(line);
    advice.add_line(line);
  };
  if (options.is_check) return list.run(nullptr, show_line);
  std::vector<ApiClient> clients;
  while (clients.size() < kPartsUnderWayMax) {
    TRY(ApiClient client, context.connect());
    client.use_patience(kPartPatienceMs);
    clients.push_back(std::move(client));
  }
  PartSender sender(std::move(clients), options, list.lines_to_enrol());
  const auto receive = [&] {
    auto answer = sender.receive();
    if (answer) advice.add_answer(*answer);
    return answer;
  };
  return list.run_with({.send = [&](json lines) { sender.send(std::move(lines)); },
                        .receive = receive,
                        .parts_max = [&] { return sender.parts_max(); }},
                       show_line);
}

Result<void> import_list(Context& context, ImportOptions options) {
  LineReport report(context.json);
  TRY(report.spool().check());
  ConsentAdvice advice;
  const auto outcome = run_list(context, options, report, advice);
  if (tools::ProgressBar::is_wanted()) tools::ProgressBar().clear();
  if (!outcome) return outcome.error();
  const std::string path = write_refused(options, outcome->refused_workbook);
  TRY(report.spool().check());
  if (outcome->counts.refused > 0) context.exit = Exit::failed;
  if (context.json) {
    advice.print(stderr, outcome->counts);
    const json refused_file = path.empty() ? json() : json(path);
    fmt::print(R"({{"checked":{},"counts":{},"refused_file":{},"left_out":{},"lines":[)",
               options.is_check, node::api::answer_json(outcome->counts).dump(),
               refused_file.dump(-1, ' ', false, json::error_handler_t::replace),
               json(outcome->left_out).dump(-1, ' ', false, json::error_handler_t::replace));
    TRY(report.spool().print());
    fmt::print("\n]}}\n");
    return ok();
  }
  print_list_counts(outcome->counts, options.is_check);
  TRY(report.spool().print());
  if (outcome->counts.refused > kRefusedLinesShown) fmt::print("  ... more with --json\n");
  if (!path.empty()) fmt::print("correct them in {} and import that file\n", path);
  advice.print(stdout, outcome->counts);
  if (options.is_check) {
    fmt::print(
        "not checked: policies that these persons have or had, recorded deaths, and whether "
        "the bureau has a current list of them\n");
  }
  return ok();
}

}  // namespace

void Spool::add(const std::string& text) {
  if (file_) std::fputs(text.c_str(), file_.get());
}

Result<void> Spool::check() const {
  if (file_ && std::fflush(file_.get()) == 0 && std::ferror(file_.get()) == 0) return ok();
  return fail(Errc::io_failed, "cannot write a temporary file");
}

Result<void> Spool::print() const {
  std::rewind(file_.get());
  for (std::string piece;; piece.clear()) {
    TRY(const bool has_more, input::read_piece(file_.get(), "a temporary file", piece));
    if (!has_more) return ok();
    std::fputs(piece.c_str(), stdout);
  }
}

void add_import_command(CLI::App& policy_group, Context& context) {
  auto* command = policy_group.add_subcommand("import", "Insure the persons of a list");
  command->footer(
      "Reads CSV or .xlsx by its headings: 身份证号, and optionally 姓名, 出生日期, 保费, 版本, "
      "生效日期,\n"
      "监护人身份证号, 缴费方式, 缴费人证件号, 增减, 区县. The whole list is checked first.\n"
      "The command exits with 1 if it refuses a line. A second run creates no duplicate policy.\n"
      "If a column or row is not known, a terminal asks, and a script needs --accept.\n\n"
      "Examples:\n"
      "  baolian policy import list.xlsx --product 9a… --from 2027-01-01 --to 2027-12-31\n"
      "  baolian policy import list.csv --check --product product.json \\\n"
      "    --from 2027-01-01 --to 2027-12-31 --columns number=C,class=F");
  const auto options = std::make_shared<ImportOptions>();
  command->add_option("file", options->file, "the list; - = stdin")->required();
  command->add_option("--product", options->product, "name or id; with --check also its file")
      ->required();
  command->add_option("--product-version", options->product_version,
                      "of the product; default the newest that has the day of --from");
  command->add_option("--from", options->from, "first day of cover, unless a line has its own");
  command->add_option("--to", options->to, "last day of cover")->required();
  command->add_option("--consent-to", options->consent_to,
                      "last day of the consents; default two years after the cover");
  command->add_option("--premium-class", options->premium_class,
                      "of lines that name none; default the only one that fits the age");
  add_list_options(*command, *options, input::ListPurpose::imports);
  command->add_option("--holder", options->holder,
                      "the employer or school that takes out the policies");
  command->add_option("--refused", options->refused_file,
                      "where the refused lines go; default FILE.refused.xlsx");
  command->add_flag("--check", options->is_check,
                    "only check the list, not the persons' policies, deaths or consents");
  command->add_flag("--again", options->again, "also insure persons whose policy ended early");
  command->add_flag("--new-policy-year", options->new_policy_year,
                    "as --again, but refuse a policy that would continue the ended one's year");
  on_run(*command, context, [&context, options] { return import_list(context, *options); });
}

}  // namespace baolian::cli
