/// Moves files that earlier releases wrote without encryption into the local store.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// Adds the rows of a file, whose `name` is without the suffix. false: the file is not the node's,
/// and stays.
using RowsOfPlainFile =
    std::function<Result<bool>(const std::string& name, const std::string& text, Changes& rows)>;

/// A file is removed only after its rows are durable, so a crash loses nothing, and `rows_of` may
/// get a file again. Call it at each start: a restored backup can bring the files back.
/// Returns: Errc::io_failed, and the errors of `rows_of`.
Result<void> move_plain_files(const std::string& folder, std::string_view suffix,
                              const LocalStore& store, const RowsOfPlainFile& rows_of);

/// The tables of personal-accounts/ are the bureau's own, so the node leaves them where they are.
std::optional<std::string> plain_accounts_warning(const std::string& data_directory);

}  // namespace baolian::node
