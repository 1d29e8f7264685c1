/// Answers the requests of the month end. A report can take longer than a request, so a worker
/// makes it, and the client asks until it is there.
///
/// Threads: safe for concurrent use.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>

#include "node/insurance/finance/gathering.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/progress.h"

namespace baolian::node {
class AccountAgent;
}

namespace baolian::node::finance {

class MonthEnd {
 public:
  /// All arguments outlive this object. `has_caught_up`: as for Recovering.
  MonthEnd(const Services& services, const PublicContents& contents,
           std::function<bool()> has_caught_up);

  std::vector<ApiRoute> routes(AccountAgent& accounts);

 private:
  using Answer = v1::FinanceReport::Out;
  struct Job {
    contracts::MemberState member;
    v1::FinanceReport::In asked;
    std::uint32_t month = 0;
    // Guarded by mutex_:
    std::chrono::steady_clock::time_point asked_at{};
    v1::MonthEndProgress progress{"waiting"};
    std::optional<Result<Answer>> answer{};
  };

  Result<Answer> ask(const ApiCall& call, const v1::FinanceReport::In& in);
  Next work(const std::string& key);
  Result<Answer> make(const Job& job, const Step& step) const;

  const Services& services_;
  const PublicContents& contents_;
  const std::function<bool()> has_caught_up_;
  Mutex mutex_;
  std::map<std::string, std::shared_ptr<Job>> jobs_ GUARDED_BY(mutex_);
  Progress finished_;
  Controller<std::string> reports_;
};

/// The month that a request names. Returns: Errc::bad_argument if it is not over;
/// Errc::not_authorized unless this is an insurer.
Result<std::uint32_t> past_month(const Services& services, const std::string& text);

Result<v1::FinanceReconcile::Out> reconcile_upload(AccountAgent& accounts, const ApiCall& call,
                                                   const v1::FinanceReconcile::In& in);

}  // namespace baolian::node::finance
