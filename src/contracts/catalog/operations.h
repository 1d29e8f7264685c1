/// Operations of the catalogue. It publishes code maps, lists and public files.
#pragma once

#include "contracts/operation_kind.h"
#include "contracts/types.h"

namespace baolian::contracts {

enum class CatalogKind : std::uint8_t {
  code_map = 0,
  // Lists, since protocol version 3:
  institutions = 1,
  items = 2,
  diagnoses = 3,
  file = 4,  ///< since protocol version 4
};
constexpr auto enum_names(CatalogKind) {
  return std::array<std::string_view, 5>{"code_map", "institutions", "items", "diagnoses", "file"};
}
constexpr bool is_list_kind(CatalogKind kind) {
  return kind != CatalogKind::code_map && kind != CatalogKind::file;
}

/// The public content of the kind `file`.
struct PublicFile {
  static constexpr std::uint32_t kTypeBytesMax = 64;
  static constexpr std::uint32_t kTextBytesMax = 4 * 1024 * 1024;
  Version<128> version{};  ///< no product, code map or list begins with this byte
  std::string type{};
  std::string text{};

  FIELDS(PublicFile){
      FIELD(type, between(1, kTypeBytesMax), "lab_question, lab_answer, regions, or a later one"),
      FIELD(text, at_most(kTextBytesMax), "JSON"),
  };
};

/// catalog.publish, by a bureau, a regulator or an operator; of a list or file also by an insurer.
/// Versions are numbered from 1 without gaps.
struct CatalogPublish {
  static constexpr OperationKind kKind = OperationKind::catalog_publish;
  Version<1> version;
  CatalogId catalog;  ///< 32 random bytes; belongs to its first user
  std::uint32_t catalog_version = 1;
  Hash content;  ///< H("public" || canonical CodeMap, CodeList or PublicFile)
  CatalogKind kind{CatalogKind::code_map};

  FIELDS(CatalogPublish){
      FIELD(catalog, "32 random bytes; first use wins"),
      FIELD(catalog_version, "from 1, without gaps"),
      FIELD(content, "H(\"public\" || content)"),
  };
  ADDED_FIELD(kind, "of a list");
};

}  // namespace baolian::contracts
