#include "node/lab/published.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "node/lab/doubts.h"

namespace baolian::node::lab {

std::uint64_t Spending::of_year(std::uint64_t year) const {
  return (by_year.contains(year) ? by_year.at(year) : 0) +
         unknown_files * level_of(Noise::fine).cost_hundredths;
}

std::uint64_t Spending::on_small_cells(std::uint64_t year) const {
  return Spending{.by_year = small_cells_by_year, .unknown_files = unknown_files}.of_year(year);
}

std::uint64_t Spending::left(std::uint64_t year) const {
  return budget_hundredths - std::min<std::uint64_t>(budget_hundredths, of_year(year));
}

std::vector<InstitutionId> Published::bureaus() const {
  const ledger::Members members = services_.members();
  std::vector<InstitutionId> out;
  for (const ledger::Institution& one : members.institutions()) {
    if (std::ranges::count(one.kinds, ledger::InstitutionKind::medical_insurance) > 0)
      out.push_back(one.id);
  }
  return out;
}

std::uint64_t Published::last_year(TimeMs time) const {
  return year_of_day(contracts::civil_day(time, services_.genesis.utc_offset_minutes)) - 1;
}

std::vector<PublishedFile> Published::first_versions(
    std::string_view type, const std::optional<InstitutionId>& publisher) const {
  std::vector<PublishedFile> out = public_files(services_.state(), contents_, type, publisher);
  std::erase_if(out, [](const PublishedFile& one) { return one.version != 1; });
  return out;
}

Published::Parsed Published::parsed(const PublishedFile& file) const {
  if (!file.is_here) return {};
  const MutexLock lock(mutex_);
  if (const auto known = parsed_.find(file.content); known != parsed_.end()) return known->second;
  const auto content = contents_.file(file.content);
  if (!content) return {};
  Parsed& out = parsed_[file.content];
  if (content->type == kQuestionFile) {
    if (auto question = read_question(content->text))
      out.question = std::make_shared<Question>(*std::move(question));
  } else if (auto answer = read_answer(content->text)) {
    answer->counts = Counts();
    out.answers = public_hash(encode(file_of(answer->choices)));
    out.answer = std::make_shared<Answer>(*std::move(answer));
  }
  return out;
}

std::vector<PublishedQuestion> Published::questions() const {
  std::map<std::pair<CatalogId, Hash>, PublishedAnswer> answers;
  for (const PublishedFile& file : first_versions(kAnswerFile)) {
    const Parsed one = parsed(file);
    if (one.answer && one.answer->choices.to == file.publisher)
      answers.try_emplace({one.answer->question, one.answers}, PublishedAnswer{file, one.answer});
  }
  std::vector<PublishedQuestion> out;
  std::vector<PublishedFile> files = first_versions(kQuestionFile);
  std::ranges::reverse(files);
  for (const PublishedFile& file : files) {
    PublishedQuestion one{file, parsed(file).question};
    if (const auto found = answers.find({file.id, file.content}); found != answers.end()) {
      one.answered = found->second;
      // The asker's node may be away, and so its file.
      one.choices =
          std::shared_ptr<const Question>(found->second.answer, &found->second.answer->choices);
    }
    if (!one.choices || one.choices->year > last_year(file.published_at)) continue;
    const auto asked = contracts::find_institution(services_.state(), *one.choices->to);
    if (asked && asked->is(ledger::InstitutionKind::medical_insurance))
      out.push_back(std::move(one));
  }
  return out;
}

Spending Published::spending(const InstitutionId& bureau, const CatalogId& except,
                             TimeMs until) const {
  Spending out;
  for (const PublishedFile& file : first_versions(kAnswerFile, bureau)) {
    if (file.id == except || file.published_at > until) continue;
    const std::shared_ptr<const Answer> answer = parsed(file).answer;
    if (!answer) {
      ++out.unknown_files;
      continue;
    }
    out.budget_hundredths = answer->budget_hundredths;
    if (!answer->refused.empty()) continue;
    const Question& asked = answer->choices;
    out.by_year[asked.year] += asked.cost_hundredths();
    if (has_small_cells(asked)) out.small_cells_by_year[asked.year] += asked.cost_hundredths();
  }
  if (bureau == services_.self) out.budget_hundredths = services_.config.lab_budget_hundredths;
  return out;
}

Result<Counts> Published::counts(const PublishedAnswer& answer) const {
  TRY(const contracts::PublicFile file, contents_.file(answer.file.content));
  std::optional<Answer> whole = read_answer(file.text);
  if (!whole) return fail(Errc::bad_json, "the answer cannot be read");
  return std::move(whole->counts);
}

}  // namespace baolian::node::lab
