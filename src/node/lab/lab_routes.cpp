#include <algorithm>
#include <functional>
#include <map>

#include "core/normalized_text.h"
#include "crypto/random.h"
#include "node/lab/answerer.h"
#include "node/lab/lab_api.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tables/lab_tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node::lab {
namespace {

using v1::LabState;

constexpr std::uint64_t kQuestionOpenMs = 30 * 86'400'000ULL;
constexpr std::size_t kUnansweredListed = 20;
constexpr std::size_t kQuestionDigitsMin = 6;

bool has_ended(const Services& services, const PublishedQuestion& one) {
  return !one.answered && services.clock() >= one.file.published_at + kQuestionOpenMs;
}

bool is_asked_officer(const ApiCall& call, const Question& question) {
  return question.to == call.services.self && call.member.has(Role::data_officer) &&
         call.member.member.kind == ledger::MemberKind::person;
}

Result<void> check_may_ask(const Services& services) {
  using Kind = ledger::InstitutionKind;
  for (const Kind kind :
       {Kind::insurer, Kind::operator_, Kind::regulator, Kind::medical_insurance}) {
    if (api::is_own_kind(services, kind)) return ok();
  }
  return fail(Errc::not_authorized, "only insurers, operators, regulators and bureaus can ask");
}

v1::LabAllowed allowed_choices(std::uint64_t last_year) {
  v1::LabAllowed out{.last_year = last_year};
  for (std::size_t i = 0; i < enum_names(Dimension{}).size(); ++i) {
    const auto one = static_cast<Dimension>(i);
    out.dimensions.push_back(
        {one, title_of(one), cell_count({}, one), is_sum(one), allows_fine(one)});
  }
  for (const Noise one : {Noise::fine, Noise::medium, Noise::coarse})
    out.noises.push_back({one, level_of(one).cost_hundredths, level_of(one).deviation_hundredths});
  return out;
}

/// Without what changes no count.
Question comparable(Question question) {
  question.reason.clear();
  if (question.only.size() == 3) question.only += "-" + question.only;
  for (std::string& name : question.counties) name = normalized(name);
  std::ranges::sort(question.counties);
  std::ranges::sort(question.by);
  return question;
}

constexpr const char* kDoubtsKind = "lab_doubts";

std::string keys_of_doubts(const Doubts& doubts) {
  std::string out;
  for (const Label& one : doubts) out += (out.empty() ? "" : ",") + one.key;
  return out;
}

/// The keys also change with facts of the file that no sentence names.
StaffTask task_of_doubts(const CatalogId& id, const Doubts& doubts) {
  StaffTask out{.kind = kDoubtsKind, .subject = as_subject(id)};
  for (const Label& one : doubts) out.facts.push_back({.name = "doubt", .text = one.en});
  out.facts.push_back({.name = "reference", .text = keys_of_doubts(doubts)});
  return out;
}

struct LabRoutes {
  const Published& published;
  Answerer& answerer;

  Result<PublishedQuestion> find(const std::string& text) const {
    const std::string digits = normalized(text);
    std::vector<PublishedQuestion> found = published.questions();
    std::erase_if(found, [&](const PublishedQuestion& one) {
      return !normalized(one.file.id.hex()).starts_with(digits);
    });
    if (digits.size() < kQuestionDigitsMin || found.size() > 1)
      return api::bad_body("give more digits of the question; 'baolian --json lab list' has all");
    if (found.empty())
      return fail(Errc::not_found, "this node has no such question; see 'baolian lab list'");
    return found.front();
  }

  /// Those about the file are from its last reading.
  Doubts all_doubts(const PublishedQuestion& one) const {
    Doubts out = answerer.privacy_doubts(one.file.id, *one.choices);
    const AnswerProgress progress = answerer.progress(one.file.id);
    out.insert(out.end(), progress.doubts.begin(), progress.doubts.end());
    return out;
  }

  /// Notes in `approval` what the officer accepts, and returns the row of that answer. A doubt
  /// about the file alone stops no request, because the officer may have corrected the file.
  Result<Changes> accept_doubts(const ApiCall& call, const PublishedQuestion& one,
                                const std::optional<Hash>& accept, LabApproval& approval) const {
    const CatalogId& id = one.file.id;
    TRY(const auto in_work, call.services.store.get(kLabApprovals, id));
    TRY(const auto last, call.services.tasks.last_answer(kDoubtsKind, as_subject(id)));
    if (in_work && last && accept == last->fingerprint) {
      approval.accepted = in_work->accepted;
      return Changes();
    }
    const Doubts doubts = all_doubts(one);
    if (doubts.empty() || (!accept && answerer.privacy_doubts(id, *one.choices).empty())) {
      return Changes();
    }
    approval.accepted = keys_of_doubts(doubts);
    return call.services.tasks.confirm(
        call, task_of_doubts(id, doubts), accept,
        refuse(ApiCode::confirmation_needed, "the node has doubts about this answer"));
  }

  Result<v1::LabQuestion> described(const ApiCall& call, const PublishedQuestion& one) const {
    v1::LabQuestion out{
        one.file.id,           *one.choices,
        one.file.publisher,    institution_name(call.services.state(), one.file.publisher),
        one.file.published_at, one.choices->cost_hundredths()};
    if (one.answered) {
      if (!one.answered->answer->refused.empty()) out.refused = one.answered->answer->refused;
      out.state = out.refused ? LabState::refused : LabState::answered;
      out.answered_ms = one.answered->file.published_at;
      return out;
    }
    TRY(const std::optional<LabApproval> approval,
        call.services.store.get(kLabApprovals, out.question));
    const AnswerProgress progress = answerer.progress(out.question);
    if (progress.is_published || (approval && !approval->answer.empty())) {
      out.state = LabState::publishing;
    } else if (approval) {
      out.state = progress.percent_read ? LabState::reading : LabState::approved;
      out.percent_read = progress.percent_read;
    } else if (has_ended(call.services, one)) {
      out.state = LabState::ended;
    } else if (is_asked_officer(call, out.choices)) {
      out.may_approve = true;
      if (!progress.error.empty()) out.error = progress.error;
    }
    return out;
  }

  Result<v1::ListLabQuestions::Out> list(const ApiCall& call,
                                         const v1::ListLabQuestions::In& in) const {
    const Services& services = call.services;
    v1::ListLabQuestions::Out out{
        .allowed = allowed_choices(published.last_year(services.clock())),
        .may_ask = check_may_ask(services) && v1::AskLab::kRoute.roles.allow(call.member)};
    std::map<std::pair<InstitutionId, LabState>, std::size_t> listed;
    for (const PublishedQuestion& one : published.questions()) {
      if (in.year && in.year != one.choices->year) continue;
      TRY(v1::LabQuestion row, described(call, one));
      const bool is_undecided = row.state == LabState::open || row.state == LabState::ended;
      if (is_undecided && ++listed[{row.asker, row.state}] > kUnansweredListed) {
        ++out.left_out;
      } else {
        out.questions.push_back(std::move(row));
      }
    }
    for (const InstitutionId& id : published.bureaus()) {
      Spending spending = published.spending(id);
      spending.by_year.try_emplace(out.allowed.last_year);
      out.bureaus.push_back({id, institution_name(services.state(), id), spending.budget_hundredths,
                             spending.unknown_files});
      for (const auto& one : spending.by_year)
        out.bureaus.back().years.push_back(
            {one.first, spending.of_year(one.first), spending.left(one.first)});
    }
    return out;
  }

  /// An answered one, or else an open one that the bureau's list shows.
  std::optional<PublishedQuestion> same_question(const Services& services,
                                                 const Question& question) const {
    const Question wanted = comparable(question);
    std::optional<PublishedQuestion> out;
    std::map<InstitutionId, std::size_t> open;
    for (const PublishedQuestion& one : published.questions()) {
      const bool is_listed = !one.answered && !has_ended(services, one) &&
                             ++open[one.file.publisher] <= kUnansweredListed;
      if (wanted != comparable(*one.choices)) continue;
      if (one.answered && one.answered->answer->refused.empty()) return one;
      if (is_listed) out = one;
    }
    return out;
  }

  Result<v1::AskLab::Out> ask(const ApiCall& call, const v1::AskLab::In& in) const {
    const Services& services = call.services;
    TRY(check_may_ask(services));
    Question question = in.choices;
    question.only = normalized(question.only);
    TRY(check_question(question, published.last_year(services.clock())));
    const std::vector<InstitutionId> bureaus = published.bureaus();
    if (!question.to && !bureaus.empty()) question.to = bureaus.front();
    if (!question.to || std::ranges::count(bureaus, *question.to) == 0)
      return api::bad_body("'to' must be a medical-insurance bureau");
    TRY(const RequestId request, api::request_id(call, call.body));
    TRY(const auto before, api::written_before<contracts::CatalogPublish>(services, request));
    std::optional<PublishedQuestion> asked;
    if (!in.again && !before) asked = same_question(services, question);
    v1::AskLab::Out out{.is_new = !asked,
                        .left_hundredths = published.spending(*question.to).left(question.year)};
    if (!asked) {
      const contracts::PublicFile file = file_of(question);
      TRY(const auto operation, file_publication(crypto::random_id<CatalogId>(), file));
      TRY(call.node.contents.put(encode(file)));
      TRY(const auto written, api::write_once(services, operation, request));
      TRY(asked, find(written.content.catalog.hex()));
    }
    TRY(out.question, described(call, *asked));
    return out;
  }

  Result<v1::ShowLabQuestion::Out> show(const ApiCall& call,
                                        const v1::ShowLabQuestion::In& in) const {
    TRY(const PublishedQuestion one, find(in.question));
    v1::ShowLabQuestion::Out out;
    TRY(out.question, described(call, one));
    if (out.question.may_approve) out.doubts = all_doubts(one);
    if (!out.doubts.empty()) {
      TRY(out.fingerprint,
          call.services.tasks.fingerprint(task_of_doubts(one.file.id, out.doubts)));
    }
    if (out.question.state != LabState::answered) return out;
    TRY(const Counts counts, published.counts(*one.answered));
    out.table = table_of(*one.choices, counts);
    if (auto bills = bills_of(*one.choices, counts)) out.bills = *std::move(bills);
    if (!in.language) return out;
    const bool is_chinese = in.language == contracts::Language::zh;
    out.csv = out.table->csv(is_chinese);
    TRY(out.chart_svg, answer_svg(*one.choices, *out.table, in.chart, is_chinese));
    return out;
  }

  Result<v1::ApproveLabQuestion::Out> approve(const ApiCall& call,
                                              const v1::ApproveLabQuestion::In& in) const {
    TRY(const PublishedQuestion one, find(in.question));
    const CatalogId& id = one.file.id;
    if (!is_asked_officer(call, *one.choices))
      return fail(Errc::not_authorized,
                  "only a person of the asked bureau decides about a question");
    if (one.answered) return fail(Errc::rejected, "this question is answered or refused already");
    if (has_ended(call.services, one))
      return fail(Errc::rejected, "this question ended after 30 days; it must be asked again");
    const ControlTotals totals{in.total, in.paid_by_basic, in.class_c};
    TRY(check_control_totals(totals));
    LabApproval approval{{}, file_of(*one.choices).text, in.refuse.value_or(""), "", totals};
    Changes answer;
    if (in.refuse) {
      if (normalized(*in.refuse).empty()) return api::bad_body("'refuse' needs a reason");
      TRY(check_public_reason("refuse", *in.refuse));
    } else {
      TRY(answerer.check_can_count(id, *one.choices));
      TRY(answer, accept_doubts(call, one, in.accept, approval));
    }
    const char* const command = approval.accepted.empty() ? "lab approve" : "lab approve --accept";
    TRY(call.services.access.record_question(
        call.member, in.refuse ? "lab approve --refuse" : command, id.hex()));
    TRY(answerer.approve(id, approval, std::move(answer)));
    return v1::ApproveLabQuestion::Out{id, *one.choices};
  }
};

}  // namespace

std::vector<ApiRoute> lab_routes(const Published& published, Answerer& answerer) {
  const LabRoutes routes{published, answerer};
  return {v1::route<v1::ListLabQuestions>(std::bind_front(&LabRoutes::list, routes)),
          v1::route<v1::AskLab>(std::bind_front(&LabRoutes::ask, routes)),
          v1::route<v1::ShowLabQuestion>(std::bind_front(&LabRoutes::show, routes)),
          v1::route<v1::ApproveLabQuestion>(std::bind_front(&LabRoutes::approve, routes))};
}

}  // namespace baolian::node::lab
