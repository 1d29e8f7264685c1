/// Files and tables as members of a request.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(UploadedFile,
    (std::optional<std::string>, name, "of the file"),
    (std::optional<std::string_view>, file_base64, "its bytes"));

RECORD(UploadedTableChoices,
    (std::string, columns, "of a table: as --columns of the command line"),
    (std::string, rows, "as --rows"),
    (std::string, sheet, "its title, or its number from 1"),
    (std::string, encoding, "of a text without a byte-order mark, such as GB18030"));

}  // namespace baolian::node::v1
