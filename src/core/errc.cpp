#include "core/errc.h"

namespace baolian {
namespace {

constexpr std::string_view kSendLess = "send less in one request";
constexpr std::string_view kInformOperator = "inform this node's operator; its log has the details";

constexpr ErrcEntry kErrcEntries[] = {
#define ERRC(name, number, ...) {Errc::name, #name, __VA_ARGS__},
#include "core/errc.def"
#undef ERRC
};

}  // namespace

std::span<const ErrcEntry> errc_entries() { return kErrcEntries; }

ErrcEntry errc_entry(Errc code) {
  for (const ErrcEntry& entry : kErrcEntries) {
    if (entry.code == code) return entry;
  }
  return {code, "unknown", {}, {}};
}

std::string_view errc_name(Errc code) { return errc_entry(code).name; }

}  // namespace baolian
