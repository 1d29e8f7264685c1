#include "node/claims/common/warning_messages.h"

#include <utility>

namespace baolian::node {

void serve_warning_questions(const Services& services, WarningAnswers answers) {
  const auto answer = [&services, own = std::move(answers)](
                          const InstitutionId& from,
                          const WarningQuestion& question) -> Served<WarningAnswer> {
    if (services.chain.height() < question.height) return question.height;
    const auto claim = contracts::find_claim(services.state(), question.claim);
    if (claim && claim->insurer() == services.self && claim->reporter == from)
      return own.as_payer(question.claim);
    if (claim && claim->reporter == services.self && claim->insurer() == from)
      return own.as_reporter(*claim);
    return WarningAnswer{};
  };
  services.peers.serve(kWarningQuestionCall, answer);
}

}  // namespace baolian::node
