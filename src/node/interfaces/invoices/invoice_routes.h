/// The parts of a node for invoices that are handed in, and their routes.
#pragma once

#include <optional>
#include <vector>

#include "node/regions/invoices/invoice_office.h"
#include "node/regions/invoices/invoice_sender.h"

namespace baolian::node {
class Phones;
}

namespace baolian::node::invoices {

class Invoices {
 public:
  /// All arguments outlive this object.
  Invoices(const Services& services, const PublicContents& contents, NotificationOutbox& notices,
           Phones& phones);

  std::vector<ApiRoute> routes();

 private:
  Result<InvoiceOffice*> office();
  v1::InvoiceRow row_of(const Submission& row, bool is_for_person = false) const;
  Result<v1::InvoiceList> list_of(std::vector<Submission> rows, const std::string& person,
                                  bool is_for_person = false);
  using LogSubmission = std::function<Result<void>()>;
  Result<v1::SubmittedInvoice> submit(const ApiCall& call, const std::string& person,
                                      const std::vector<std::string>& scans, std::string_view bill,
                                      const LogSubmission& log);
  Result<v1::InvoiceList> list(const ApiCall& call, const v1::ListInvoices::In& in);
  Result<v1::ShowInvoice::Out> show(const ApiCall& call, const v1::ShowInvoice::In& in);
  std::vector<ApiRoute> person_routes();

  const Services& services_;
  Phones& phones_;
  std::optional<InvoiceSender> sender_;  ///< a node has one of the two
  std::optional<InvoiceOffice> office_;
};

}  // namespace baolian::node::invoices
