/// The embedded payment service on threads of its own. Its end is like a crash.
#pragma once

#include "core/clock.h"
#include "node/claims/insurer/payments/payment_service.h"
#include "node/runtime/tables/plain_file_tables.h"

namespace baolian::node::test {

inline std::size_t embedded_payments(const LocalStore& store) {
  return store.keys(kEmbeddedPayments, std::nullopt, LocalStore::kAllRows).value().size();
}

class RunningBank final : public PaymentService {
 public:
  RunningBank(const LocalStore& store, const std::string& directory, TimeMs paid_at)
      : service_(EmbeddedPaymentService::open(reconciler_, store, directory, [paid_at] {
                   return paid_at;
                 }).value()) {
    reconciler_.start();
  }

  void instruct(const PaymentInstruction& instruction, Done done) override {
    service_->instruct(instruction, std::move(done));
  }
  void recall(const Hash& decision, const Done& done) override { service_->recall(decision, done); }
  bool serves(std::string_view payee) const override { return service_->serves(payee); }
  JournalAccount account() const override { return service_->account(); }
  const EmbeddedPaymentService& service() const { return *service_; }

 private:
  Reconciler reconciler_{wall_clock};
  std::unique_ptr<EmbeddedPaymentService> service_;
};

}  // namespace baolian::node::test
