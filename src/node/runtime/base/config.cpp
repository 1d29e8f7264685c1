#include "node/runtime/base/config.h"

#include <toml++/toml.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstring>
#include <filesystem>
#include <functional>
#include <map>

#include "contracts/records/access_report.h"
#include "core/decimal.h"
#include "formats/fhir/fhir.h"
#include "ledger/files/archive.h"
#include "net/loopback.h"

namespace baolian::node {
namespace {

Error bad(std::string_view key, const std::string& what) {
  return fail(Errc::config_invalid, "configuration, '" + std::string(key) + "': " + what);
}

using Setter = std::function<Result<void>(std::string_view, const toml::node&)>;

/// A setter for a text. `take` returns false if it is not as `rule` says.
Setter text_setter(std::function<bool(const std::string&)> take, const char* rule = "") {
  return [take, rule](std::string_view key, const toml::node& node) -> Result<void> {
    const auto value = node.value_exact<std::string>();
    if (!value) return bad(key, "must be a text in quotes");
    return take(*value) ? ok() : bad(key, rule);
  };
}

Setter text(std::string& out) {
  return text_setter([&out](const std::string& value) {
    out = value;
    return true;
  });
}

Setter path(std::string& out, const std::string& directory) {
  return text_setter([&out, &directory](const std::string& value) {
    out =
        value.empty() ? "" : (std::filesystem::path(directory) / value).lexically_normal().string();
    return true;
  });
}

Setter address(std::string& out, bool may_be_empty = false) {
  const auto take = [&out, may_be_empty](const std::string& value) {
    out = value;
    return (may_be_empty && out.empty()) || parse_host_port(out).has_value();
  };
  return text_setter(take, "must be host:port, for example 127.0.0.1:7100");
}

Setter telephone(std::string& out) {
  const auto take = [&out](const std::string& value) {
    out = value;
    return value.size() <= 40 && value.find_first_not_of("0123456789+-() ") == std::string::npos;
  };
  return text_setter(take, "must be a telephone number of at most 40 digits, spaces and + - ( )");
}

Setter loopback_address(std::string& out) {
  const auto take = [&out](const std::string& value) {
    out = value;
    const auto parts = parse_host_port(value);
    return value.empty() || (parts && net::is_loopback_address(parts->host));
  };
  return text_setter(take,
                     "has no TLS, so it must be a loopback address such as 127.0.0.1:7180; other "
                     "computers use public_api_listen");
}

template <typename T>
Setter number(T& out, std::int64_t low, std::int64_t high) {
  return [&out, low, high](std::string_view key, const toml::node& node) -> Result<void> {
    const auto value = node.value_exact<std::int64_t>();
    if (!value) return bad(key, "must be a whole number");
    if (*value < low || *value > high) {
      return bad(key, "must be " + std::to_string(low) + " to " + std::to_string(high) + ", not " +
                          std::to_string(*value));
    }
    out = static_cast<T>(*value);
    return ok();
  };
}

Setter hundredths(std::uint32_t& out, std::uint32_t high) {
  return [&out, high](std::string_view key, const toml::node& node) -> Result<void> {
    const double scaled = 100 * node.value<double>().value_or(-1);
    const bool fits =
        scaled >= 0 && scaled <= 100.0 * high && std::abs(scaled - std::round(scaled)) < 1e-6;
    if (!fits)
      return bad(key, "must be 0 to " + std::to_string(high) + ", with at most two decimals");
    out = static_cast<std::uint32_t>(std::lround(scaled));
    return ok();
  };
}

Setter true_or_false(bool& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    const auto value = node.value_exact<bool>();
    if (!value) return bad(key, "must be true or false, without quotes");
    out = *value;
    return ok();
  };
}

Setter institution_id(InstitutionId& out) {
  const auto take = [&out](const std::string& hex) {
    const auto id = InstitutionId::from_hex_text(hex);
    if (id) out = *id;
    return id.has_value();
  };
  return text_setter(take, "must be the 64 hexadecimal digits of an institution id");
}

/// "1095d", "12h", "30m" or "5s", in milliseconds.
std::optional<std::uint64_t> span_ms(std::string_view words) {
  constexpr std::uint64_t kLongestDays = 365'000;
  constexpr std::string_view kUnits = "smhd";
  constexpr std::array<std::uint64_t, 4> kUnitMs = {1000, 60'000, 3'600'000, 86'400'000};
  std::uint64_t count = 0;
  const char* end = words.data() + words.size();
  const auto [rest, error] = std::from_chars(words.data(), end, count);
  const std::size_t unit = rest + 1 == end ? kUnits.find(*rest) : std::string_view::npos;
  const bool is_span = error == std::errc{} && unit != std::string_view::npos;
  if (!is_span || count == 0 || count > kLongestDays * kUnitMs[3] / kUnitMs[unit]) {
    return std::nullopt;
  }
  return count * kUnitMs[unit];
}

Setter span(std::uint64_t& out_ms) {
  const auto take = [&out_ms](const std::string& words) {
    out_ms = span_ms(words).value_or(0);
    return out_ms > 0;
  };
  return text_setter(take, "must be a number and s, m, h or d, as in \"30d\"");
}

/// A span, or "forever".
Setter retention(std::optional<std::uint64_t>& out_ms) {
  const auto take = [&out_ms](const std::string& words) {
    out_ms = span_ms(words);
    return out_ms || words == "forever";
  };
  return text_setter(take, "must be a number and s, m, h or d, as in \"1095d\", or \"forever\"");
}

/// A table of consensus keys and addresses.
Setter addresses(std::map<PublicKey, std::string>& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    const toml::table* const table = node.as_table();
    if (table == nullptr) return bad(key, "must be a table of consensus keys and addresses");
    for (const auto& [peer, where] : *table) {
      const auto id = PublicKey::from_hex_text(peer.str());
      if (!id) return bad(key, "a name in it must be the 66 hexadecimal digits of a consensus key");
      TRY(address(out[*id])(key, where));
    }
    return ok();
  };
}

Setter provider_codes(std::vector<std::string>& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    constexpr const char* kForm =
        "must be a list of national codes, each H or P and 11 digits, as in [\"H33020000001\"]";
    const toml::array* const list = node.as_array();
    if (list == nullptr) return bad(key, kForm);
    for (const toml::node& one : *list) {
      out.push_back(one.value_or(std::string()));
      if (!fhir::is_provider_code(out.back())) return bad(key, kForm);
    }
    return ok();
  };
}

/// Only facts of the hospital itself. The others differ from patient to patient.
Setter facts_of_hospital(contracts::FactValues& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    constexpr const char* kForm =
        R"(must state hospital_grade, away or both, as in {hospital_grade = "3", away = "no"})";
    if (!node.is_table()) return bad(key, kForm);
    for (const auto& [name, value] : *node.as_table()) {
      const auto words = value.value_exact<std::string>();
      if (!words || (name.str() != "hospital_grade" && name.str() != "away"))
        return bad(key, kForm);
      const auto fact = contracts::read_stated_fact(name.str(), *words);
      if (!fact) return bad(key, fact.error().context);
      contracts::set_fact(out, *fact);
    }
    return ok();
  };
}

/// A program's absolute path and its arguments.
Setter command(std::vector<std::string>& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    constexpr const char* kForm =
        "must be a list of texts, as in [\"/usr/local/bin/send\", \"-v\"]";
    const toml::array* const list = node.as_array();
    if (list == nullptr) return bad(key, kForm);
    out.clear();
    for (const toml::node& one : *list) {
      const auto part = one.value_exact<std::string>();
      if (!part) return bad(key, kForm);
      out.push_back(*part);
    }
    if (out.empty()) return ok();
    if (!out.front().starts_with('/'))
      return bad(key, "must begin with the absolute path of a program");
    if (::access(out.front().c_str(), X_OK) == 0) return ok();
    return bad(key, "names a program that is not there or may not be executed");
  };
}

Setter syslog_listener(Config& out, const std::string& directory) {
  return [&out, &directory](std::string_view key, const toml::node& node) -> Result<void> {
    const toml::array* const list = node.as_array();
    if (list == nullptr || list->size() != 2) {
      return bad(key, R"(must be an address and a file, as in ["0.0.0.0:6514", "senders.pem"])");
    }
    TRY(address(out.access_syslog_listen)(key, (*list)[0]));
    return path(out.access_syslog_senders, directory)(key, (*list)[1]);
  };
}

/// A phone sends its key there, so only a trial on one machine may do without TLS.
bool is_portal_address(const std::string& url) {
  const bool has_tls = url.starts_with("https://");
  if (!has_tls && !url.starts_with("http://")) return false;
  if (url.find_first_of("?#@\\ \t\r\n") != std::string::npos) return false;
  const std::size_t begin = url.find('/') + 2;
  const std::string host = url.substr(begin, url.find('/', begin) - begin);
  if (has_tls) return !host.empty();
  const auto parts = parse_host_port(host);
  return parts && net::is_loopback_address(parts->host);
}

Setter portal_of_phones(Config& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    const toml::array* const list = node.as_array();
    if (list == nullptr || list->size() != 2) {
      return bad(
          key, R"(must be a member and an address, as in ["5be0...", "https://portal.example/"])");
    }
    const auto member = MemberId::from_hex_text((*list)[0].value_or(std::string()));
    if (!member) return bad(key, "must begin with the 64 hexadecimal digits of a member id");
    out.phone_portal_member = *member;
    out.phone_portal_address = (*list)[1].value_or(std::string());
    if (is_portal_address(out.phone_portal_address)) return ok();
    return bad(key, "needs an address with https:// or http://127.0.0.1:PORT, without ?, # or @");
  };
}

Setter log_programs(std::map<std::string, std::string>& out) {
  return [&out](std::string_view key, const toml::node& node) -> Result<void> {
    const Error wrong = bad(key, R"(must name each system once, as in ["his=/usr/bin/read-log"])");
    if (!node.is_array()) return wrong;
    for (const toml::node& one : *node.as_array()) {
      const std::string both = one.value_or(std::string());
      const std::string system = both.substr(0, both.find('='));
      if (system == both || !contracts::is_system_name(system) || out.contains(system))
        return wrong;
      out[system] = both.substr(system.size() + 1);
      std::vector<std::string> checked;
      TRY(command(checked)(key, toml::array{out[system]}));
    }
    return ok();
  };
}

Setter level(std::string& out) {
  const auto take = [&out](const std::string& value) {
    out = value;
    return out == "trace" || out == "debug" || out == "info" || out == "warn" || out == "error";
  };
  return text_setter(take, "must be trace, debug, info, warn or error");
}

std::map<std::string, Setter, std::less<>> setters_of(Config& config,
                                                      const std::string& directory) {
  return {
      {"name", text(config.name)},
      {"institution", institution_id(config.institution)},
      {"data_directory", path(config.data_directory, directory)},
      {"genesis", path(config.genesis_file, directory)},
      {"network_card", path(config.network_card, directory)},
      {"keystore", path(config.keystore_file, directory)},
      {"passphrase_file", path(config.passphrase_file, directory)},
      {"mesh_listen", address(config.mesh_listen)},
      {"api_listen", address(config.api_listen)},
      {"metrics_listen", address(config.metrics_listen, /*may_be_empty=*/true)},
      {"public_api_listen", address(config.public_api_listen, /*may_be_empty=*/true)},
      {"public_api_certificate", path(config.public_api_certificate, directory)},
      {"public_api_key", path(config.public_api_key, directory)},
      {"console_listen", loopback_address(config.console_listen)},
      {"console_directory", path(config.console_directory, directory)},
      {"console_demo", path(config.console_demo, directory)},
      {"console_lock_minutes", number(config.console_lock_minutes, 1, 480)},
      {"phone_portal", portal_of_phones(config)},
      {"log_level", level(config.log_level)},
      {"log_json", number(config.log_json, 0, 1)},
      {"store_flush_ms", number(config.store_flush_ms, 10, 60'000)},
      {"log_segment_mib", number(config.log_segment_mib, 8, 1024)},
      {"api_body_mib", number(config.api_body_mib, 1, 256)},
      {"disk_warning_mib", number(config.disk_warning_mib, 0, 100'000'000)},
      {"disk_reserve_mib", number(config.disk_reserve_mib, 0, 100'000'000)},
      {"retention", retention(config.retention_ms)},
      {"request_ids_kept", span(config.request_ids_kept_ms)},
      {"archive_span", number(config.archive_span, 1, ledger::kArchiveSpanMax)},
      {"snapshot_heights", number(config.snapshot_heights, 0, 100'000'000)},
      {"snapshot_gap_s", number(config.snapshot_gap_s, 0, 30 * 86'400)},
      {"access_syslog", syslog_listener(config, directory)},
      {"access_programs", log_programs(config.access_programs)},
      {"access_report_every", span(config.access_report_every_ms)},
      {"access_keep_days", number(config.access_keep_days, 40, 36'500)},
      {"keep_claim_days", number(config.keep_claim_days, 0, 36'500)},
      {"keep_own_days", number(config.keep_own_days, 0, 36'500)},
      {"backup_folder", path(config.backup_folder, directory)},
      {"lab_folder", path(config.lab_folder, directory)},
      {"lab_budget", hundredths(config.lab_budget_hundredths, 1000)},
      {"region_office", true_or_false(config.region_office)},
      {"invoice_office", text(config.invoice_office)},
      {"bill_facts", facts_of_hospital(config.bill_facts)},
      {"notice_program", command(config.notice_program)},
      {"notice_program_limit", span(config.notice_program_limit_ms)},
      {"payment_program", command(config.payment_program)},
      {"payment_program_limit", span(config.payment_program_limit_ms)},
      {"payment_inquiry_program", command(config.payment_inquiry_program)},
      {"trust_bill_times", true_or_false(config.trust_bill_times)},
      {"provider_codes", provider_codes(config.provider_codes)},
      {"service_telephone", telephone(config.service_telephone)},
      {"letter_program", command(config.letter_program)},
      {"settlement_program", command(config.settlement_program)},
      {"history_program", command(config.history_program)},
      {"premium_program", command(config.premium_program)},
      {"letter_program_limit", span(config.letter_program_limit_ms)},
      {"peer_addresses", addresses(config.peer_addresses)},
  };
}

Result<void> check_complete(const Config& config) {
  if (config.institution.is_zero()) return bad("institution", "is missing");
  if (config.data_directory.empty()) return bad("data_directory", "is missing");
  if (config.genesis_file.empty()) return bad("genesis", "is missing");
  if (config.keystore_file.empty()) return bad("keystore", "is missing");
  if (!config.console_demo.empty() && config.console_listen.empty()) {
    return bad("console_listen", "is missing: console_demo needs it");
  }
  const bool has_public_api = !config.public_api_listen.empty();
  if (has_public_api && config.public_api_certificate.empty()) {
    return bad("public_api_certificate", "is missing: public_api_listen needs a certificate");
  }
  if (has_public_api && config.public_api_key.empty()) {
    return bad("public_api_key", "is missing: public_api_listen needs the key of its certificate");
  }
  return ok();
}

}  // namespace

Result<HostPort> parse_host_port(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0) {
    return fail(Errc::config_invalid, "expected host:port");
  }
  std::string_view host = text.substr(0, colon);
  const bool bracketed = host.starts_with('[') && host.ends_with(']');
  if (bracketed) host = host.substr(1, host.size() - 2);
  if (host.empty() || (!bracketed && host.contains(':'))) {
    return fail(Errc::config_invalid, "expected host:port; write an IPv6 address in brackets");
  }
  const auto port = parse_number<std::uint16_t>(text.substr(colon + 1));
  if (!port) return fail(Errc::config_invalid, "the port must be 0 to 65535");
  return HostPort{std::string(host), *port};
}

Result<Config> parse_config(std::string_view input, const std::string& directory) {
  toml::table table;
  try {
    table = toml::parse(input);
  } catch (const toml::parse_error& e) {
    return fail(Errc::config_invalid, "configuration, line " +
                                          std::to_string(e.source().begin.line) + ": " +
                                          std::string(e.description()));
  }
  Config config;
  const auto setters = setters_of(config, directory);
  for (const auto& [key, node] : table) {
    const auto setter = setters.find(std::string_view(key.str()));
    if (setter == setters.end()) {
      return bad(key.str(), "is not an option; docs/reference/options.md lists all");
    }
    TRY(setter->second(key.str(), node));
  }
  TRY(check_complete(config));
  return config;
}

Result<Config> load_config(const std::string& path) {
  std::error_code error;
  const auto size = std::filesystem::file_size(path, error);
  const auto unreadable = [&path](const std::string& why) {
    return fail(Errc::io_failed, "cannot read the configuration " + path + ": " + why);
  };
  if (error) return unreadable(error.message());
  if (size > 1024 * 1024) return fail(Errc::config_invalid, "the configuration is above 1 MiB");
  std::FILE* file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return unreadable(std::strerror(errno));
  std::string input(size, '\0');
  const std::size_t got = std::fread(input.data(), 1, input.size(), file);
  std::fclose(file);
  if (got != size) return unreadable("it is no file, or it has just changed");
  const auto absolute = std::filesystem::absolute(path, error);
  if (error) return unreadable(error.message());
  TRY(Config config, parse_config(input, absolute.parent_path().string()));
  config.file = absolute.string();
  return config;
}

}  // namespace baolian::node
