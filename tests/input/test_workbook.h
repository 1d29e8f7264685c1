/// Workbooks for tests, from the XML of their sheets.
#pragma once

#include <zip.h>

#include <map>
#include <string>
#include <vector>

#include "core/assert.h"

namespace baolian::input {

inline std::string zipped(const std::map<std::string, std::string>& files) {
  zip_source_t* const memory = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(memory);
  zip_t* const archive = zip_open_from_source(memory, ZIP_TRUNCATE, nullptr);
  for (const auto& [path, text] : files) {
    zip_file_add(archive, path.c_str(), zip_source_buffer(archive, text.data(), text.size(), 0), 0);
  }
  zip_stat_t stat{};
  const bool is_made = zip_close(archive) == 0 && zip_source_stat(memory, &stat) == 0 &&
                       zip_source_open(memory) == 0;
  ASSERT(is_made);
  std::string out(stat.size, '\0');
  zip_source_read(memory, out.data(), out.size());
  zip_source_free(memory);
  return out;
}

struct TestSheet {
  std::string xml;
  std::string attributes = "name='Sheet'";
};

/// Style 1 is struck out, 2 a date with a time, and 3 has four digits.
inline std::string workbook_of(const std::vector<TestSheet>& sheets, const std::string& shared = "",
                               const std::string& slash = "/") {
  const std::string folder = "xl" + slash;
  std::map<std::string, std::string> files;
  std::string listed;
  std::string parts =
      "<Relationship Type='x/styles' Target='styles.xml'/><Relationship Type='x/sharedStrings' "
      "Target='texts.xml'/>";
  for (const TestSheet& sheet : sheets) {
    const std::string id = std::to_string(files.size());
    files[folder + id].append("<worksheet>").append(sheet.xml).append("</worksheet>");
    listed.append("<sheet id='").append(id).append("' ").append(sheet.attributes).append("/>");
    parts.append("<Relationship Type='x/worksheet' Id='")
        .append(id)
        .append("' Target='")
        .append(id)
        .append("'/>");
  }
  files[folder + "workbook.xml"] = "<workbook>" + listed + "</workbook>";
  files[folder + "_rels" + slash + "workbook.xml.rels"] =
      "<Relationships>" + parts + "</Relationships>";
  files[folder + "texts.xml"] = "<sst>" + shared + "</sst>";
  files[folder + "styles.xml"] =
      "<styleSheet><numFmt numFmtId='170' formatCode='0000'/><font><strike "
      "val='0'/></font><font><strike/></font>"
      "<cellXfs><xf/><xf fontId='1'/><xf numFmtId='22'/><xf "
      "numFmtId='170'/></cellXfs></styleSheet>";
  return zipped(files);
}

}  // namespace baolian::input
