/// The configuration of one node: a TOML file without secrets. Each error names the key, the value
/// found and the values allowed. An unknown key is an error.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/claims/bill_facts.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian::node {

/// packaging/node.toml describes each option.
struct Config {
  std::string name;
  InstitutionId institution;
  std::string data_directory;
  std::string genesis_file;
  std::string keystore_file;
  std::string passphrase_file;
  std::string mesh_listen = "127.0.0.1:0";
  std::string api_listen = "127.0.0.1:0";
  std::string metrics_listen = "127.0.0.1:9464";
  std::string public_api_listen;
  std::string public_api_certificate;
  std::string public_api_key;
  std::string log_level = "info";
  std::uint32_t log_json = 0;
  std::uint32_t store_flush_ms = 1000;
  std::uint64_t log_segment_mib = 64;
  std::uint64_t api_body_mib = 32;
  std::uint64_t disk_warning_mib = 4096;
  std::uint64_t disk_reserve_mib = 512;
  std::optional<std::uint64_t> retention_ms = 1095ULL * 24 * 3600 * 1000;  ///< nullopt: forever
  std::uint64_t archive_span = 10'000;
  std::uint64_t snapshot_heights = 10'000;
  std::uint32_t snapshot_gap_s = 600;
  std::uint64_t request_ids_kept_ms = 30ULL * 24 * 3600 * 1000;
  std::string network_card;
  std::map<PublicKey, std::string> peer_addresses;
  std::string service_telephone;
  std::vector<std::string> letter_program;
  std::uint64_t letter_program_limit_ms = 60'000;
  std::vector<std::string> settlement_program;
  std::vector<std::string> history_program;
  std::vector<std::string> premium_program;
  std::vector<std::string> notice_program;
  std::vector<std::string> payment_program;
  std::vector<std::string> payment_inquiry_program;
  std::uint64_t notice_program_limit_ms = 60'000;
  std::uint64_t payment_program_limit_ms = 60'000;
  std::string access_syslog_listen;
  std::string access_syslog_senders;
  std::map<std::string, std::string> access_programs;  ///< by system
  std::uint64_t access_report_every_ms = 3'600'000;
  std::uint64_t access_keep_days = 1096;
  std::uint64_t keep_claim_days = 3'653;
  std::uint64_t keep_own_days = 10'958;
  std::string backup_folder;
  std::string file;  ///< from which load_config() read this
  std::string lab_folder;
  std::uint32_t lab_budget_hundredths = 1'000;
  bool region_office = false;
  std::string invoice_office;
  contracts::FactValues bill_facts;
  bool trust_bill_times = false;
  std::vector<std::string> provider_codes;
  MemberId phone_portal_member;
  std::string phone_portal_address;  ///< empty: no portal
  std::string console_listen;
  std::string console_directory;
  std::string console_demo;
  std::uint32_t console_lock_minutes = 15;
  /// Set by `baoliand --join`, not by the file: fetch a snapshot even if few blocks are missing.
  bool wants_snapshot = false;
};

/// Reads and checks the file. Relative paths in it are resolved against the directory of `path`.
/// Returns: Errc::io_failed, Errc::config_invalid.
Result<Config> load_config(const std::string& path);
/// Like load_config(), from text. Relative paths are resolved against `directory`.
Result<Config> parse_config(std::string_view text, const std::string& directory);

/// Address of a listener or a peer.
struct HostPort {
  std::string host;
  std::uint16_t port = 0;
};
/// Parses "host:port" or "[IPv6 address]:port". Returns: Errc::config_invalid.
Result<HostPort> parse_host_port(std::string_view text);

}  // namespace baolian::node
