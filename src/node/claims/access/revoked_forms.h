/// A form that comes again must not undo the person's revocation (docs/spec/claims.md,
/// Revocation). Only the node that took a form down knows its number, so other nodes ask that one.
#pragma once

#include <string>

#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"

namespace baolian::node {

struct FormQuestion {
  Version<kFormQuestion> version{};
  RequestId request{};
  Height height{};
  ConsentId consent{};
  bool of_revocation = false;
  std::string paper{};

  FIELDS(FormQuestion){
      FIELD(request, "names the answer"), FIELD(height, "at which the chain has the revocation"),
      FIELD(consent, "the revoked one"),
      FIELD(of_revocation, "compare with the revocation's form, not the consent's"),
      FIELD(paper, at_most(128), "number of the new consent's form")};
};

struct FormAnswer {
  Version<kFormAnswer> version{};
  RequestId request{};
  bool is_known = false;
  bool is_same = false;

  FIELDS(FormAnswer){FIELD(request, "of the question"), FIELD(is_known, "this node has that form"),
                     FIELD(is_same, "the two numbers may be of one form")};
};

void serve_form_questions(const Services& services);

/// `is_confirmed`: the clerk has checked the form's date. That overrules another node, which could
/// otherwise block each new consent. May wait for other nodes. Returns: Errc::request_conflict.
Result<void> check_form_is_new(const Services& services, const std::string& person,
                               const InstitutionId& grantee, const std::string& paper,
                               bool is_confirmed);

}  // namespace baolian::node
