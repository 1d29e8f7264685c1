/// The configuration of one node: a TOML file without secrets. Each error names the key, the value
/// found and the values allowed. An unknown key is an error.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/ids.h"
#include "core/result.h"

namespace baolian::node {

struct Config {
  std::string name;            ///< shown in logs
  InstitutionId institution;   ///< the institution that runs this node
  std::string data_directory;  ///< chain, consensus log, vault, outbox; relative to the file
  std::string genesis_file;    ///< JSON
  std::string keystore_file;
  std::string passphrase_file;              ///< mode 0600; empty: read from --passphrase-fd
  std::string mesh_listen = "127.0.0.1:0";  ///< address of the peer mesh
  std::string api_listen = "127.0.0.1:0";   ///< address of the HTTPS API
  /// Address of the metrics for Prometheus, without TLS. Empty: none.
  std::string metrics_listen = "127.0.0.1:9464";
  /// A second listener of the HTTPS API, with the institution's own certificate. Empty: none.
  std::string public_api_listen;
  std::string public_api_certificate;     ///< PEM file
  std::string public_api_key;             ///< PEM file, without a password
  std::string log_level = "info";         ///< trace, debug, info, warn, error
  std::uint32_t log_json = 0;             ///< 1: one JSON object per line
  std::uint32_t store_flush_ms = 1000;    ///< chain store: flushed after so long without writes
  std::uint64_t log_segment_mib = 64;     ///< consensus log: size of a segment
  std::uint64_t api_body_mib = 32;        ///< largest request body
  std::uint64_t disk_warning_mib = 4096;  ///< with less free space the operator is warned
  std::uint64_t disk_reserve_mib = 512;   ///< with less free space new work is refused
  /// Blocks older than this, by block time, move to the archive. nullopt: never.
  std::optional<std::uint64_t> retention_ms = 1095ULL * 24 * 3600 * 1000;
  std::uint64_t archive_span = 10'000;  ///< heights per archive file; must be equal on all nodes
  std::uint64_t snapshot_heights = 10'000;  ///< a snapshot at every multiple of this; 0: none
  std::uint32_t snapshot_gap_s = 600;       ///< least time between two snapshots
  /// How long after a transaction's expiry its request ids are still recognized. Default: 30 days.
  std::uint64_t request_ids_kept_ms = 30ULL * 24 * 3600 * 1000;
  /// File with the present nodes, written by `baolian network card`. A node that joins, or was away
  /// for long, finds the others with it. Empty: the nodes of the own chain are enough.
  std::string network_card;
  /// Addresses of peers, by consensus key, that replace those of the genesis. Needed where this
  /// node reaches a peer through a tunnel or gateway. The peer's TLS key must be that of the
  /// genesis.
  std::map<PublicKey, std::string> peer_addresses;
  /// A program and its arguments, run without a shell. It gets each letter to a person on stdin.
  /// Empty: letters are only handed over at counters.
  std::vector<std::string> letter_program;
  std::uint64_t letter_program_limit_ms = 60'000;  ///< per letter; then it is killed
  /// Like `letter_program`, at a bureau: looks up a public settlement. Empty: it confirms none.
  std::vector<std::string> settlement_program;
  /// The same: says whether a person was treated for a disease before. Empty: it answers nothing.
  std::vector<std::string> history_program;
  /// The same: debits premiums from personal accounts. Empty: the node keeps the accounts in files.
  std::vector<std::string> premium_program;
  /// Like `letter_program`, for each notice and each payment order. Empty: the node writes files.
  std::vector<std::string> notice_program;
  std::vector<std::string> payment_program;
  /// Looks up and cancels an order, and never pays. Empty: an adjuster asks the bank.
  std::vector<std::string> payment_inquiry_program;
  std::uint64_t notice_program_limit_ms = 60'000;
  std::uint64_t payment_program_limit_ms = 60'000;
  /// 1: the counter refunds a lowered bill even if the patient's payment has no recorded receipt.
  std::uint32_t refund_assumed_receipts = 0;
  /// Address for access logs over syslog, and a PEM file of the senders. Empty: none.
  std::string access_syslog_listen;
  std::string access_syslog_senders;
  std::map<std::string, std::string> access_programs;  ///< that print a log, by system
  std::uint64_t access_report_every_ms = 3'600'000;
  std::uint64_t access_keep_days = 1096;  ///< of the original lines
  /// Loopback address of the browser console, without TLS. Empty: none.
  std::string console_listen;
  /// The built pages. Empty: share/baolian/console beside the program's folder.
  std::string console_directory;
  /// Folder of a test network with whose profiles the console signs in by itself. Empty: none.
  std::string console_demo;
  std::uint32_t console_lock_minutes = 15;  ///< without use, until the console locks itself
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
