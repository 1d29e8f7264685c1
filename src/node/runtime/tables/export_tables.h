/// What a hospital keeps about stays that other regions settle. The values are defined in
/// claims/counter/exported_stays.h and regions/hospital/region_accounts.h.
#pragma once

#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct ExportTask;
struct HomeAccount;
struct RegionTransfer;

inline constexpr Table<EncounterId, ExportTask> kExportTasks{85, "export_tasks", TableClass::work};
/// The chains to which this hospital has exported a stay.
inline constexpr Table<ChainId, Mark> kExportHomes{86, "export_homes", TableClass::permanent};
/// By home and the first day of the month.
inline constexpr Table<std::pair<ChainId, TimeMs>, HomeAccount> kHomeAccounts{
    87, "home_accounts", TableClass::permanent};
/// By the other side and the first day of the month. Also at an office; an office's id is zeros.
inline constexpr Table<std::pair<std::pair<ChainId, InstitutionId>, TimeMs>, RegionTransfer>
    kRegionTransfers{88, "region_transfers", TableClass::permanent};

}  // namespace baolian::node
