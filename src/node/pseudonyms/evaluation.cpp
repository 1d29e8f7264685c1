#include "node/pseudonyms/evaluation.h"

#include <algorithm>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

namespace oprf = crypto::oprf;

Result<Bytes> public_input_of(const KeyCalendar& calendar, const KeyName& key) {
  const auto* row = calendar.row(key.first_day);
  if (row != nullptr && row->is_complete()) return public_input(key, *row);
  return fail(Errc::bad_argument, "the chain has no such pseudonym keys");
}

}  // namespace

Bytes SignedAnswer::message(const ChainId& chain, const BlindQuestion& question) const {
  crypto::Sha256 hash;
  hash.update(chain.view()).update(encode(question)).update(evaluator.view());
  for (const EvaluatedPart& one : parts) hash.update(encode(one));
  Bytes out = to_bytes("baolian evaluation 1");
  append(out, hash.finish().view());
  return out;
}

Result<BlindQuestion> Evaluation::question() const {
  const std::size_t products = numbers.size() * keys.size();
  if (numbers.size() != blindings.size() || products == 0 ||
      products > BlindQuestion::kProductsMax) {
    return fail(Errc::bad_argument, "the question to the evaluators is malformed");
  }
  BlindQuestion out{keys, {}};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    TRY(out.points.emplace_back(), oprf::blind(as_bytes(numbers[i]), blindings[i]));
  }
  return out;
}

Result<EvaluatedPart> evaluate_part(const KeyCalendar& calendar, const BlindQuestion& question,
                                    std::uint8_t part, bool with_proofs,
                                    const std::function<crypto::Scalar(std::uint32_t)>& part_of) {
  std::vector<Bytes> infos;
  std::vector<crypto::Scalar> tweaked;
  tweaked.reserve(question.keys.size());  // leaves no copies in freed memory
  for (const KeyName& key : question.keys) {
    TRY(infos.emplace_back(), public_input_of(calendar, key));
    tweaked.push_back(crypto::add(part_of(key.first_day), oprf::tweak_of(infos.back())));
  }
  EvaluatedPart out{part, {}, {}};
  TRY(out.points, oprf::evaluate(std::move(tweaked), question.points));
  const std::size_t count = question.points.size();
  for (std::size_t i = 0; with_proofs && i < infos.size(); ++i) {
    TRY(out.proofs.emplace_back(),
        oprf::prove(part_of(question.keys[i].first_day), infos[i], question.points,
                    std::span(out.points).subspan(i * count, count)));
  }
  return out;
}

void CheckedAnswers::add(SignedAnswer answer) {
  answers_.push_back(std::move(answer));
  for (const EvaluatedPart& one : answers_.back().parts) {
    const bool is_needed = calendar_.holds(answers_.back().evaluator, one.part) &&
                           certain_[one.part].empty() && one.points.size() == question_.products();
    if (is_needed && (is_agreed(one) || is_proved(one))) certain_[one.part] = one.points;
  }
}

bool CheckedAnswers::is_agreed(const EvaluatedPart& part) const {
  const auto is_same = [&](const EvaluatedPart& one) {
    return one.part == part.part && one.points == part.points;
  };
  return std::ranges::all_of(calendar_.evaluators.places, [&](const InstitutionId& holder) {
    return !calendar_.holds(holder, part.part) ||
           std::ranges::any_of(answers_, [&](const SignedAnswer& answer) {
             return answer.evaluator == holder && std::ranges::any_of(answer.parts, is_same);
           });
  });
}

bool CheckedAnswers::is_proved(const EvaluatedPart& part) const {
  if (part.proofs.size() != question_.keys.size()) return false;
  const std::size_t count = question_.points.size();
  for (std::size_t i = 0; i < part.proofs.size(); ++i) {
    const KeyName& key = question_.keys[i];
    const auto* row = calendar_.row(key.first_day);
    if (row == nullptr || !row->is_complete() ||
        !oprf::verify(row->checks[part.part], public_input(key, *row), question_.points,
                      std::span(part.points).subspan(i * count, count), part.proofs[i])) {
      return false;
    }
  }
  return true;
}

std::uint8_t CheckedAnswers::open_parts() const {
  unsigned out = 0;
  for (unsigned part = 0; part < certain_.size(); ++part) {
    if (certain_[part].empty()) out |= 1U << part;
  }
  return static_cast<std::uint8_t>(out);
}

bool CheckedAnswers::is_wrong(const SignedAnswer& answer) const {
  return std::ranges::any_of(answer.parts, [&](const EvaluatedPart& one) {
    if (one.part >= certain_.size()) return true;
    if (certain_[one.part].empty()) return !one.proofs.empty() && !is_proved(one);
    return certain_[one.part] != one.points;
  });
}

Result<std::vector<NumberSecret>> CheckedAnswers::secrets(const Evaluation& asked) const {
  if (open_parts() != 0) return fail(Errc::bad_argument, "answers of evaluators are missing");
  TRY(const auto inverses, oprf::invert(asked.blindings));
  std::vector<NumberSecret> out;
  for (const KeyName& key : asked.keys) {
    TRY(const Bytes info, public_input_of(calendar_, key));
    for (std::size_t i = 0; i < asked.numbers.size(); ++i) {
      TRY(GroupElement sum, crypto::add(certain_[0][out.size()], certain_[1][out.size()]));
      TRY(sum, crypto::add(sum, certain_[2][out.size()]));
      TRY(const auto output, oprf::finalize(as_bytes(asked.numbers[i]), info, inverses[i], sum));
      out.push_back(NumberSecret::from(output.view().first(NumberSecret::kSize)));
    }
  }
  return out;
}

}  // namespace baolian::node
