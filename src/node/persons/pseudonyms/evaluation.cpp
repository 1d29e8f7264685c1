#include "node/persons/pseudonyms/evaluation.h"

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

/// The divisors whose two inverses add up to the share of a place, from its own and its next part.
std::array<crypto::Scalar, 2> terms_of_share(std::size_t place, const crypto::Scalar& own,
                                             const crypto::Scalar& next) {
  if (place == 0) return {own, crypto::add(next, next)};
  if (place == 1) return {crypto::add(own, own), next};
  return {crypto::subtract(crypto::Scalar{}, own), next};
}

/// Whether `share` follows from the evaluations a, b and c.
Result<bool> is_share_of(std::size_t place, const GroupElement& share, const GroupElement& a,
                         const GroupElement& b, const GroupElement& c) {
  if (place == 2) {
    TRY(const GroupElement difference, crypto::subtract(a, c));
    return difference == share;
  }
  TRY(const GroupElement half, crypto::subtract(share, place == 0 ? a : c));
  TRY(const GroupElement whole, crypto::add(half, half));
  return whole == b;
}

}  // namespace

Bytes SignedAnswer::message(const ChainId& chain, const BlindQuestion& question) const {
  crypto::Digest hash;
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
    return fail(Errc::bad_argument, "the question to the key holders is malformed");
  }
  BlindQuestion out{keys, {}};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    TRY(out.points.emplace_back(), oprf::blind(as_bytes(numbers[i]), blindings[i]));
  }
  return out;
}

Result<std::vector<EvaluatedPart>> evaluate(const KeyCalendar& calendar,
                                            const InstitutionId& evaluator, const HeldParts& held,
                                            const BlindQuestion& question, std::uint8_t proved) {
  std::vector<Bytes> infos;
  for (const KeyName& key : question.keys) {
    TRY(infos.emplace_back(), public_input_of(calendar, key));
  }
  const auto scalar = [&](unsigned part, std::size_t key) -> const crypto::Scalar& {
    return held.at(static_cast<std::uint8_t>(part % contracts::kEvaluators))
        .at(question.keys[key].first_day);
  };
  const bool is_share = proved == 0;
  const std::size_t count = question.points.size();
  std::vector<EvaluatedPart> out;
  for (const auto& [part, scalars] : held) {
    if (is_share && calendar.evaluators.places[part] != evaluator) continue;
    std::vector<crypto::Scalar> tweaked;
    tweaked.reserve(2 * infos.size());  // leaves no copies in freed memory
    for (std::size_t key = 0; key < infos.size(); ++key) {
      const crypto::Scalar tweak = oprf::tweak_of(infos[key]);
      const crypto::Scalar own = crypto::add(scalar(part, key), tweak);
      if (is_share) {
        const crypto::Scalar next = crypto::add(scalar(part + 1U, key), tweak);
        std::ranges::copy(terms_of_share(part, own, next), std::back_inserter(tweaked));
      } else {
        tweaked.push_back(own);
      }
    }
    EvaluatedPart& one = out.emplace_back();
    one.part = is_share ? static_cast<std::uint8_t>(EvaluatedPart::kShare + part) : part;
    TRY(one.points, oprf::evaluate_sums(std::move(tweaked), is_share ? 2 : 1, question.points));
    for (std::size_t key = 0; (proved >> part & 1) != 0 && key < infos.size(); ++key) {
      TRY(one.proofs.emplace_back(),
          oprf::prove(scalar(part, key), infos[key], question.points,
                      std::span(one.points).subspan(key * count, count)));
    }
  }
  return out;
}

bool CheckedAnswers::is_well_formed(const SignedAnswer& answer) const {
  std::vector<unsigned> parts;
  std::vector<unsigned> shares;
  for (unsigned i = 0; i < calendar_.evaluators.places.size(); ++i) {
    if (calendar_.holds(answer.evaluator, i)) parts.push_back(i);
    if (calendar_.evaluators.places[i] == answer.evaluator)
      shares.push_back(EvaluatedPart::kShare + i);
  }
  std::vector<unsigned> given;
  for (const EvaluatedPart& one : answer.parts) {
    const std::size_t proofs = one.part < EvaluatedPart::kShare ? question_.keys.size() : 0;
    if (one.points.size() != question_.products() ||
        (!one.proofs.empty() && one.proofs.size() != proofs))
      return false;
    given.push_back(one.part);
  }
  return !given.empty() && (given == parts || given == shares);
}

void CheckedAnswers::add_share(const EvaluatedPart& share) {
  const auto place = static_cast<std::size_t>(share.part - EvaluatedPart::kShare);
  if (!shares_[place].empty()) return;
  shares_[place] = share.points;
  if (std::ranges::any_of(shares_, std::ranges::empty)) return;
  for (std::size_t i = 0; i < share.points.size(); ++i) {
    const auto difference = crypto::subtract(shares_[0][i], shares_[1][i]);
    if (!difference || *difference != shares_[2][i]) return;
  }
  shares_fit_ = true;
}

bool CheckedAnswers::is_wrong_share(const EvaluatedPart& share) const {
  const auto place = static_cast<std::size_t>(share.part - EvaluatedPart::kShare);
  if (std::ranges::any_of(certain_, std::ranges::empty)) return false;
  for (std::size_t i = 0; i < share.points.size(); ++i) {
    const auto fits =
        is_share_of(place, share.points[i], certain_[0][i], certain_[1][i], certain_[2][i]);
    if (!fits || !*fits) return true;
  }
  return false;
}

void CheckedAnswers::add(SignedAnswer answer) {
  answers_.push_back(std::move(answer));
  if (!is_well_formed(answers_.back())) return;
  for (const EvaluatedPart& one : answers_.back().parts) {
    if (one.part >= EvaluatedPart::kShare) {
      add_share(one);
    } else if (certain_[one.part].empty() && (is_agreed(one) || is_proved(one))) {
      certain_[one.part] = one.points;
    }
  }
}

bool CheckedAnswers::is_agreed(const EvaluatedPart& part) const {
  const auto is_same = [&](const EvaluatedPart& one) {
    return one.part == part.part && one.points == part.points;
  };
  return std::ranges::all_of(calendar_.evaluators.places, [&](const InstitutionId& holder) {
    return !calendar_.holds(holder, part.part) ||
           std::ranges::any_of(answers_, [&](const SignedAnswer& answer) {
             return answer.evaluator == holder && is_well_formed(answer) &&
                    std::ranges::any_of(answer.parts, is_same);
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
  if (shares_fit_) return 0;
  unsigned out = 0;
  for (unsigned part = 0; part < certain_.size(); ++part) {
    if (certain_[part].empty()) out |= 1U << part;
  }
  return static_cast<std::uint8_t>(out);
}

bool CheckedAnswers::is_wrong(const SignedAnswer& answer) const {
  if (!is_well_formed(answer)) return true;
  return std::ranges::any_of(answer.parts, [&](const EvaluatedPart& one) {
    if (one.part >= EvaluatedPart::kShare) return is_wrong_share(one);
    if (certain_[one.part].empty()) return !one.proofs.empty() && !is_proved(one);
    return certain_[one.part] != one.points;
  });
}

Result<GroupElement> CheckedAnswers::sum(std::size_t i) const {
  if (shares_fit_) return crypto::add(shares_[0][i], shares_[1][i]);
  TRY(const GroupElement two, crypto::add(certain_[0][i], certain_[1][i]));
  return crypto::add(two, certain_[2][i]);
}

Result<std::vector<NumberSecret>> CheckedAnswers::secrets(const Evaluation& asked) const {
  if (open_parts() != 0) return fail(Errc::bad_argument, "answers of key holders are missing");
  TRY(const auto inverses, oprf::invert(asked.blindings));
  std::vector<NumberSecret> out;
  for (const KeyName& key : asked.keys) {
    TRY(const Bytes info, public_input_of(calendar_, key));
    for (std::size_t i = 0; i < asked.numbers.size(); ++i) {
      TRY(const GroupElement whole, sum(out.size()));
      TRY(const auto output, oprf::finalize(as_bytes(asked.numbers[i]), info, inverses[i], whole));
      out.push_back(NumberSecret::from(output.view().first(NumberSecret::kSize)));
    }
  }
  return out;
}

}  // namespace baolian::node
