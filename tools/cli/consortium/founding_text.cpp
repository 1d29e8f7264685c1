#include "cli/consortium/founding_text.h"

#include <CLI/CLI.hpp>
#include <cctype>
#include <filesystem>

#include "cli/runtime/client.h"
#include "cli/runtime/output.h"
#include "contracts/parameters.h"
#include "core/decimal.h"
#include "core/file.h"

namespace baolian::cli {

Result<node::InstitutionCard> load_card(const std::string& file) {
  TRY(const std::string text, read_json_file(file, node::kCardBytesMax));
  auto card = node::read_card(text, file);
  if (!card && card.error().code != Errc::wrong_chain)
    return fail(card.error().code, file + ": " + card.error().context);
  return card;
}

Result<std::vector<node::InstitutionCard>> load_cards(const std::vector<std::string>& paths) {
  std::vector<node::InstitutionCard> out;
  for (const std::string& path : paths) {
    if (std::error_code error; !std::filesystem::is_directory(path, error)) {
      TRY(out.emplace_back(), load_card(path));
      continue;
    }
    TRY(const std::vector<std::string> names, files::names_in(path, ".card.json"));
    if (names.empty()) return fail(Errc::bad_argument, path + " has no file NAME.card.json");
    for (const std::string& name : names) {
      TRY(out.emplace_back(), load_card(std::filesystem::path(path) / (name + ".card.json")));
    }
  }
  return out;
}

bool is_same_fingerprint(std::string typed, std::string fingerprint) {
  std::erase(typed, ' ');
  std::erase(fingerprint, ' ');
  for (char& c : typed) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return typed == fingerprint;
}

Result<std::vector<ledger::InstitutionKind>> parse_kinds(const std::string& text) {
  std::vector<ledger::InstitutionKind> out;
  std::string kind;
  for (const char c : text + "+") {
    if (c != '+') {
      kind.push_back(c);
      continue;
    }
    const auto value = enum_from_name<ledger::InstitutionKind>(kind);
    if (!value) {
      return fail(Errc::bad_argument, "unknown kind of institution: " + kind +
                                          "; it is one of hospital, insurer, pharmacy, "
                                          "medical_insurance, regulator, operator");
    }
    out.push_back(*value);
    kind.clear();
  }
  return out;
}

std::string kinds_text(const ledger::Institution& institution) {
  return listed_names(institution.kinds, "+");
}

Result<crypto::Parameter> parse_parameter(const std::string& text) {
  const std::size_t at = text.find('=');
  const auto id = enum_from_name<contracts::ParameterId>(text.substr(0, at));
  const auto value = at == std::string::npos ? std::nullopt : parse_number(text.substr(at + 1));
  if (id && value > 0U) return crypto::Parameter{static_cast<std::uint16_t>(*id), *value};
  std::string known;
  for (const auto name : enum_names(contracts::ParameterId{})) {
    if (!name.empty()) known += " " + std::string(name);
  }
  return fail(Errc::bad_argument,
              "--parameter is name=value, a whole number above 0; the names are" + known);
}

Result<crypto::ConsensusKind> parse_consensus(const std::string& text) {
  const auto kind = enum_from_name<crypto::ConsensusKind>(text);
  if (kind) return *kind;
  return fail(Errc::bad_argument, "unknown consensus " + text +
                                      ": pbft tolerates dishonest validators, raft only crashes");
}

void add_version_option(CLI::App& command) {
  command.add_option("--protocol-version", "version of the contracts' rules; only 4")
      ->type_name("UINT")
      ->check(CLI::IsMember({crypto::kProtocolVersionReleased}));
}

}  // namespace baolian::cli
