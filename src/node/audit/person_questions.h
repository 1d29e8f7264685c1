/// Audit questions about a person or an invoice. Each is recorded on the chain, in the name of the
/// member who asks, before it is answered. The person id or invoice number is sent in request
/// bodies only and appears neither on the chain nor in a log.
#pragma once

#include <vector>

#include "node/api/api_route.h"
#include "node/audit/list_rights.h"
#include "node/audit/person_accesses.h"
#include "node/base/services.h"
#include "node/store/audit_questions.h"

namespace baolian::node {

class PersonQuestions {
 public:
  /// Both must outlive this object.
  PersonQuestions(const Services& services, ListRights& rights)
      : services_(services), rights_(rights) {}

  std::vector<ApiRoute> routes();

 private:
  struct PersonQuestion;
  Result<PersonQuestion> ask_about_person(const ApiCall& call, const char* question);
  /// Sets the lists that `--prove` asks for. Other institutions prove the lists of their records.
  void add_lists(audit::json& answer, const std::vector<ledger::LogId>& lists) const;
  Result<std::string> accesses(const ApiCall& call);
  Result<std::string> after_revocation(const ApiCall& call);
  Result<std::string> invoice(const ApiCall& call);
  Result<std::string> asked(const ApiCall& call);

  const Services& services_;
  ListRights& rights_;
};

}  // namespace baolian::node
