#include "contracts/catalog/catalog.h"

#include "contracts/membership/membership.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;
using ledger::Role;

constexpr std::uint32_t kListsADayMax = 1'000;

Code check_version(const OperationContext& context, const CatalogPublish& content) {
  if (context.state.read(keys::catalog(content.catalog, content.catalog_version))) {
    return Code::catalog_exists;
  }
  if (content.catalog_version == 0) return Code::catalog_version_not_next;
  if (content.catalog_version == 1) return Code::applied;
  const auto before = context.state.read_as<CatalogState>(
      keys::catalog(content.catalog, content.catalog_version - 1));
  const bool continues = before && before->publisher == context.sender.institution;
  if (!continues) return Code::catalog_version_not_next;
  return before->kind == content.kind ? Code::applied : Code::catalog_kind_differs;
}

/// Every node fetches all lists, maps and files, and reads their rows for each decision.
Code count_list(OperationContext& context) {
  Bytes key = keys::lists_of_day(context.sender.institution);
  auto lists = context.state.read_as<ListsOfDay>(key).value_or(ListsOfDay{});
  if (lists.day != context.today()) lists = {{}, context.today(), 0};
  if (++lists.count > kListsADayMax) return Code::too_many_lists;
  context.state.write_as(std::move(key), lists);
  return Code::applied;
}

}  // namespace

Code publish_catalog(OperationContext& context, const CatalogPublish& content) {
  TRY_CODE(
      require_role(context, {Role::gateway, Role::agent, Role::compliance, Role::data_officer}));
  // A map can switch off an exclusion, so no insurer publishes one.
  const bool is_map = content.kind == CatalogKind::code_map;
  const bool is_insurer = context.sender_institution.is(InstitutionKind::insurer);
  const bool has_lists = context.rules().manages_policies;
  if (is_map && is_insurer && has_lists) return Code::institution_kind_not_allowed;
  if (is_map || !is_insurer) {
    TRY_CODE(require_kind(context, {InstitutionKind::medical_insurance, InstitutionKind::regulator,
                                    InstitutionKind::operator_}));
  }
  if (content.content.is_zero()) return Code::catalog_empty;
  TRY_CODE(check_version(context, content));
  if (has_lists) TRY_CODE(count_list(context));
  context.state.write_as(keys::catalog(content.catalog, content.catalog_version),
                         CatalogState{.version = {},
                                      .publisher = context.sender.institution,
                                      .content = content.content,
                                      .published_at = context.now(),
                                      .kind = content.kind});
  if (is_map) context.state.write_as(keys::catalog_content(content.content), Marker{});
  context.emit(CatalogPublished{.version = {},
                                .catalog = content.catalog,
                                .catalog_version = content.catalog_version,
                                .publisher = context.sender.institution});
  return Code::applied;
}

bool is_published(const ledger::StateReader& state, const Hash& content) {
  return state.read(keys::catalog_content(content)).has_value();
}

}  // namespace baolian::contracts
