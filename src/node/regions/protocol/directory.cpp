#include "node/regions/protocol/directory.h"

#include <algorithm>
#include <utility>

#include "contracts/membership/membership.h"
#include "ledger/evidence/evidence_facts.h"
#include "ledger/json.h"
#include "node/insurance/products/public_files.h"
#include "node/runtime/base/services.h"

namespace baolian::node::regions {
namespace {

constexpr std::size_t kRegionsMax = 4'096;

Error directory_error(std::string text) { return fail(Errc::bad_argument, std::move(text)); }

Result<void> check_office_address(const OfficeAddress& office) {
  const auto place = parse_host_port(office.address);
  if (!place || place->port == 0 || place->host == "0.0.0.0" || place->host == "::" ||
      !ledger::is_one_line(office.address) || office.address.contains('/')) {
    return directory_error("office.address must be the host:port that other regions can reach");
  }
  const auto suite = crypto::suite_signing_with(crypto::algorithm_of(office.key));
  if (suite && *suite != crypto::suite()) return directory_error(other_suite_text());
  if (!crypto::is_signing_key(office.key)) {
    return directory_error("office.key is no signing key; `baolian region list` there prints it");
  }
  return ok();
}

Result<Region> read_region(ledger::Json entry, const Directory& before) {
  if (entry.is_object()) entry.emplace("office", nullptr);
  TRY(Region out, ledger::from_json_form<Region>(entry));
  if (!is_region_code(out.code)) return directory_error("code must be six digits, such as 330200");
  if (!ledger::is_one_line(out.name)) return directory_error("name must be one line");
  if (out.chain_id.is_zero()) return directory_error("chain_id must not be zeros");
  if (before.find(out.code) != nullptr) {
    return directory_error("an earlier entry has the code " + out.code + " too");
  }
  if (const Region* const other = before.find(out.chain_id)) {
    return directory_error("region " + other->code + " has this chain_id too");
  }
  if (out.office) TRY(check_office_address(*out.office));
  return out;
}

Result<Region> as_home(const Services& services, const Region* region) {
  if (services.config.region_office)
    return directory_error("an office sends nothing to other regions");
  if (region == nullptr) {
    return directory_error(
        "the bureau's directory has no such region; `baolian region list` shows the codes");
  }
  if (region->chain_id == services.chain.chain_id()) {
    return directory_error(region->name + " is this hospital's own region; leave the region out");
  }
  if (!region->office) {
    return directory_error(region->name + " has no office; the patient claims there on paper");
  }
  return *region;
}

}  // namespace

std::string other_suite_text() {
  return "one region has the suite 'default' and the other has 'sm'; such regions exchange no "
         "bills";
}

InstitutionId directory_publisher(const Services& services) {
  for (const ledger::Members& members :
       {ledger::first_members(services.genesis), services.members()}) {
    for (const ledger::Institution& one : members.institutions()) {
      if (std::ranges::count(one.kinds, ledger::InstitutionKind::medical_insurance) > 0 &&
          contracts::standing_of(services.state(), one.id) != contracts::Standing::removed) {
        return one.id;
      }
    }
  }
  return {};
}

const Region* Directory::find(std::string_view code) const {
  const auto found = std::ranges::find(regions, code, &Region::code);
  return found == regions.end() ? nullptr : &*found;
}

const Region* Directory::find(const ChainId& chain) const {
  const auto found = std::ranges::find(regions, chain, &Region::chain_id);
  return found == regions.end() ? nullptr : &*found;
}

bool is_region_code(std::string_view text) {
  return text.size() == 6 && text.find_first_not_of("0123456789") == std::string_view::npos;
}

Result<Directory> read_directory(std::string_view json) {
  constexpr ledger::JsonBounds kBounds{.bytes_max = contracts::PublicFile::kTextBytesMax};
  TRY(ledger::Json file, ledger::parse_json_text(json, kBounds));
  if (file.contains("type") && file["type"] == "regions") file.erase("type");
  if (!file.contains("regions") || file.size() != 1 || !file["regions"].is_array() ||
      file["regions"].size() > kRegionsMax) {
    return directory_error(
        R"(a directory is {"type": "regions", "regions": [...]}, with at most 4,096 regions)");
  }
  Directory out;
  for (const ledger::Json& entry : file["regions"]) {
    auto region = read_region(entry, out);
    if (!region) {
      return directory_error("entry " + std::to_string(out.regions.size() + 1) +
                             " of the directory: " + region.error().context);
    }
    out.regions.push_back(*std::move(region));
  }
  std::ranges::sort(out.regions, {}, &Region::code);
  return out;
}

Result<std::shared_ptr<const Directory>> DirectoryInForce::get() const {
  const InstitutionId bureau = directory_publisher(services_);
  std::optional<PublishedFile> newest;
  for (const PublishedFile& one : public_files(services_.state(), contents_, "regions", bureau)) {
    // A missing file with another id may be a table of the laboratory, which must stop no counter.
    if (one.is_here || !newest || newest->id == one.id) newest = one;
  }
  if (!newest) return std::make_shared<const Directory>();
  const MutexLock lock(mutex_);
  if (parsed_ && content_ == newest->content) return parsed_;
  const auto file = contents_.file(newest->content);
  if (!file || file->type != "regions") {
    return fail(Errc::busy, "the bureau's directory of regions has not reached this node yet");
  }
  auto read = read_directory(file->text);
  if (!read) {
    return directory_error("the bureau must correct its directory of regions: " +
                           read.error().context);
  }
  content_ = newest->content;
  parsed_ = std::make_shared<const Directory>(*std::move(read));
  return parsed_;
}

Result<Region> DirectoryInForce::home(std::string_view code) const {
  TRY(const auto directory, get());
  return as_home(services_, directory->find(code));
}

Result<Region> DirectoryInForce::home(const ChainId& chain) const {
  TRY(const auto directory, get());
  return as_home(services_, directory->find(chain));
}

}  // namespace baolian::node::regions
