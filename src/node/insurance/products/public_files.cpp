#include "node/insurance/products/public_files.h"

#include <algorithm>
#include <tuple>

#include "contracts/catalog/state.h"

namespace baolian::node {

std::vector<PublishedFile> public_files(const ledger::StateReader& state,
                                        const PublicContents& contents, std::string_view type,
                                        const std::optional<InstitutionId>& publisher) {
  std::vector<PublishedFile> out;
  const Bytes prefix = to_bytes("catalog/");
  ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::CatalogState>(row.value);
    if (!one || one->kind != contracts::CatalogKind::file) return;
    if (publisher && one->publisher != *publisher) return;
    const auto found = contents.file_type(one->content);
    if (found && *found != type) return;
    const BytesView key = BytesView(row.key).subspan(prefix.size());
    std::uint32_t version = 0;
    for (const std::uint8_t byte : key.last(sizeof version)) version = (version << 8U) | byte;
    out.push_back({CatalogId::from(key.first(CatalogId::kSize)), version, one->publisher,
                   one->published_at, one->content, found.has_value()});
  });
  std::ranges::sort(out, {}, [](const PublishedFile& one) {
    return std::tie(one.published_at.value, one.version, one.id);
  });
  return out;
}

Result<contracts::CatalogPublish> file_publication(const CatalogId& id,
                                                   const contracts::PublicFile& file,
                                                   std::uint32_t version) {
  using contracts::PublicFile;
  if (file.type.empty() || file.type.size() > PublicFile::kTypeBytesMax || !is_utf8(file.type)) {
    return fail(Errc::bad_argument, "the type of a public file has 1 to 64 bytes of UTF-8");
  }
  if (file.text.size() > PublicFile::kTextBytesMax || !is_utf8(file.text)) {
    return fail(Errc::bad_argument, "a public file must be in UTF-8 and have at most 4 MiB");
  }
  return contracts::CatalogPublish{
      {}, id, version, public_hash(encode(file)), contracts::CatalogKind::file};
}

}  // namespace baolian::node
