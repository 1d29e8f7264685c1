#include "cli/consortium/member_request.h"

#include "cli/runtime/client.h"
#include "cli/runtime/json_form.h"
#include "crypto/suite.h"
#include "ledger/json.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::cli {
namespace {

constexpr std::size_t kRequestBytesMax = 64 * 1024;
constexpr unsigned kPublicMode = 0644;

}  // namespace

Result<MemberRequest> read_member_request(const std::string& file) {
  TRY(MemberRequest out, read_form<MemberRequest>(file, kRequestBytesMax));
  TRY(crypto::select_suite_of(out.member.signing_key, file));
  return out;
}

Result<void> write_member_request(const std::string& file, const MemberRequest& request) {
  return node::write_new_file(file, ledger::json_text(ledger::to_json_form(request)) + "\n",
                              kPublicMode);
}

}  // namespace baolian::cli
