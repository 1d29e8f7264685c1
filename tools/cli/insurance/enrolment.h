/// What `policy enrol` and `policy enrol-past` have in common: who is enrolled, in what, with which
/// codes.
#pragma once

#include <cstdio>
#include <map>
#include <string>
#include <vector>

#include "cli/persons/list_input.h"
#include "cli/runtime/client.h"
#include "formats/input/row_sources.h"
#include "formats/input/table.h"
#include "node/insurance/policies/enrolment_api.h"

namespace CLI {
class App;
}

namespace baolian::cli {

struct EnrolOptions {
  static constexpr std::size_t kPersonsOfCall = 1000;
  std::vector<std::string> persons;
  ListInput list;
  std::string codes_file;
  std::string product;
  std::string from;
  std::string to;
  std::string consent_to;
  std::string premium_class;
  std::string holder;
  std::string family;
  std::string birth;
  std::uint32_t product_version = 0;  ///< 0: the newest
  bool skip_enrolled = false;
  bool again = false;
  bool new_policy_year = false;
  bool attest = true;

  void add_to(CLI::App& command);
  /// The persons and their codes from options and files. Errc::bad_argument, before anything is
  /// sent, also for the code of a person who is not enrolled.
  Result<void> read(const Context& context);
  /// Of the persons from `first` on, at most kPersonsOfCall.
  v1::EnrolmentInput part(std::size_t first) const;

 private:
  std::map<std::string, std::string> codes_;
};

/// For a preview: the options of `policy enrol` or `policy import` that change a policy.
template <typename Options>
std::string enrolment_text(const Options& options) {
  std::string out = "insure with product " + options.product;
  const auto add = [&out](const char* words, const std::string& value) {
    if (!value.empty()) out.append(words).append(value);
  };
  add(", version ", options.product_version == 0 ? "" : std::to_string(options.product_version));
  add(", from ", options.from);
  add(", to ", options.to);
  add(", class ", options.premium_class);
  add(", holder ", options.holder);
  add(", consents until ", options.consent_to);
  if (options.again) out += ", again";
  if (options.new_policy_year) out += ", in a new policy year";
  return input::printable(out);
}

/// Output that waits in a temporary file until the command has ended: millions of lines.
class Spool {
 public:
  void add(const std::string& text);
  /// Returns: Errc::io_failed if something that was added is missing.
  Result<void> check() const;
  Result<void> print() const;

 private:
  input::OpenFile file_{std::tmpfile()};
};

/// `policy import`.
void add_import_command(CLI::App& policy_group, Context& context);

/// Adds the answer to one request of an enrolment to those before it.
void join_enrolled(nlohmann::json& out, nlohmann::json part);

/// How many policies are confirmed, and why the others are not.
void print_states(const nlohmann::json& lines);

}  // namespace baolian::cli
