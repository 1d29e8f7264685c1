/// The directory of regions: a public file that says which chains exist, and where their offices
/// are (docs/spec/regions.md).
///
///   {"type": "regions", "regions": [{"code": "330200", "name": "Ningbo", "chain_id": "...",
///     "office": {"address": "host:port", "fingerprint": "...", "key": "..."}}]}
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/mutex.h"
#include "core/result.h"

namespace baolian::node {
class PublicContents;
struct Services;
}  // namespace baolian::node

namespace baolian::node::regions {

/// For a hospital or an office of the other suite: its signatures would count on this chain.
std::string other_suite_text();

struct OfficeAddress {
  std::string address = {};  ///< parse_host_port() takes it
  Hash fingerprint = {};
  PublicKey key = {};

  FIELDS(OfficeAddress){
      FIELD(address, between(1, 256), "host:port of the office's API"),
      FIELD(fingerprint, "of the certificate at that address"),
      FIELD(key, "signs the office's answers"),
  };
};

struct Region {
  std::string code = {};
  std::string name = {};
  ChainId chain_id = {};
  std::optional<OfficeAddress> office = {};

  FIELDS(Region){
      FIELD(code, at_most(128), "six digits of GB/T 2260"),
      FIELD(name, between(1, 128), "for clerks"),
      FIELD(chain_id, "of the region's chain"),
      FIELD(office, "none: the region only sends bills"),
  };
};

struct Directory {
  std::vector<Region> regions = {};  ///< ascending by code; it may have the own region

  /// nullptr if no region has it.
  const Region* find(std::string_view code) const;
  const Region* find(const ChainId& chain) const;
};

bool is_region_code(std::string_view text);

/// Returns: Errc::bad_argument with the entry and what is wrong in it; the errors of
/// ledger::parse_json_text().
Result<Directory> read_directory(std::string_view json);

/// The chain's first bureau. Founders come first, in the order of the genesis.
/// Zeros if the chain has no bureau.
InstitutionId directory_publisher(const Services& services);

/// The directory that the chain's first bureau published last. It is parsed once.
///
/// Threads: safe for concurrent use.
class DirectoryInForce {
 public:
  /// All arguments outlive this object.
  DirectoryInForce(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}

  /// Never null; without regions if none is published. An older version never stands in for the
  /// newest, which may have removed a region. Returns: Errc::busy while the file is on its way to
  /// this node; the errors of read_directory().
  Result<std::shared_ptr<const Directory>> get() const;

  /// A region to which this node can send messages. Returns: as get(); Errc::bad_argument, with
  /// what the clerk should do, for an unknown region, one without an office, and the own one.
  Result<Region> home(std::string_view code) const;
  Result<Region> home(const ChainId& chain) const;

 private:
  const Services& services_;
  const PublicContents& contents_;
  mutable Mutex mutex_;
  mutable Hash content_ GUARDED_BY(mutex_);
  mutable std::shared_ptr<const Directory> parsed_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node::regions
