/// The route that simulates products on uploaded bills.
#pragma once

#include "node/insurance/pricing/report.h"
#include "node/insurance/pricing/uploaded_file.h"

namespace baolian::node::v1 {

struct SimulateProducts {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/products/simulate",
      /// Works at an insurer. Takes up to 1,000 files, with 16 MiB and 100,000 bills together.
      /// Bills times designs may be 400,000. `insured`, `weight`, `growth` and `changes` are texts,
      /// as in `baolian product simulate`. A list's id means its newest version. The answer names
      /// the first 100 unreadable bills. The status is 503 while another simulation runs.
      .summary = "What one or two products would pay for a set of bills. Stores nothing.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(Upload,
      (std::optional<std::string_view>, file_base64, "the product's file"),
      (std::vector<UploadedFile>, lists, "the list files that it names; 32 at most"));
  RECORD(In,
      (std::vector<Upload>, products, "one or two", .is_required = true),
      (std::vector<UploadedFile>, bills, "1,000 files and 16 MiB at most", .is_required = true),
      (Inline<UploadedTableChoices>, table, ""),
      (std::string, insured, "as --insured of baolian product simulate"),
      (std::string, weight, "as --weight of that command"),
      (std::string, growth, "as --growth of that command"),
      (std::vector<std::string>, changes, "as --change of that command"));
  using Out = pricing::Report;
};

}  // namespace baolian::node::v1
