#include "node/runtime/base/logging.h"

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>

#include "core/clock.h"
#include "node/runtime/base/log_limit.h"

namespace baolian::node {
namespace {

/// The text of another node must not look like a line of this one.
std::string one_line(std::string_view text) {
  std::string out(text);
  std::ranges::replace_if(
      out, [](unsigned char c) { return c < 0x20 || c == 0x7F; }, ' ');
  return out;
}

/// A flag of the pattern for the message as `kChange` returns it.
template <std::string (*kChange)(std::string_view)>
class ChangedText final : public spdlog::custom_flag_formatter {
 public:
  void format(const spdlog::details::log_msg& message, const std::tm& /*time*/,
              spdlog::memory_buf_t& out) override {
    const std::string text = kChange({message.payload.data(), message.payload.size()});
    out.append(text.data(), text.data() + text.size());
  }
  std::unique_ptr<custom_flag_formatter> clone() const override {
    return std::make_unique<ChangedText>();
  }
};

/// Standard error with a LogLimit. The operator asks for all lines with the level debug.
class LimitedSink final : public spdlog::sinks::sink {
 public:
  void log(const spdlog::details::log_msg& message) override {
    if (message.level == spdlog::level::critical || spdlog::should_log(spdlog::level::debug)) {
      return out_.log(message);
    }
    const std::string_view line(message.payload.data(), message.payload.size());
    const std::lock_guard lock(mutex_);
    const LogLimit::Lines lines = limit_.take(line, steady_ms());
    for (const std::string& count : lines.left_out) {
      out_.log({message.logger_name, spdlog::level::warn, count});
    }
    if (!lines.passes) return;
    spdlog::details::log_msg cut = message;
    cut.payload = {line.data(), std::min(line.size(), LogLimit::kLineBytesMax)};
    out_.log(cut);
  }
  void flush() override { out_.flush(); }
  void set_pattern(const std::string& pattern) override { out_.set_pattern(pattern); }
  void set_formatter(std::unique_ptr<spdlog::formatter> formatter) override {
    out_.set_formatter(std::move(formatter));
  }

 private:
  spdlog::sinks::stderr_sink_mt out_;
  std::mutex mutex_;  // guards limit_
  LogLimit limit_;
};

constexpr const char* kPeoplePattern = "%Y-%m-%dT%H:%M:%S.%eZ %n %l %~";

std::string json_pattern(const std::string& name) {
  std::string escaped;
  for (const char c : json_escaped(name)) escaped.append(c == '%' ? "%%" : std::string(1, c));
  return R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","node":")" + escaped + R"(","level":"%l","text":"%*"})";
}

}  // namespace

std::string json_escaped(std::string_view text) {
  using nlohmann::json;
  const std::string quoted = json(text).dump(-1, ' ', false, json::error_handler_t::replace);
  return quoted.substr(1, quoted.size() - 2);
}

void set_up_log(const Config& config) {
  auto formatter = std::make_unique<spdlog::pattern_formatter>(spdlog::pattern_time_type::utc);
  // spdlog does not escape messages: a quote or line break would end the JSON string.
  formatter->add_flag<ChangedText<json_escaped>>('*').add_flag<ChangedText<one_line>>('~');
  formatter->set_pattern(config.log_json != 0 ? json_pattern(config.name) : kPeoplePattern);
  auto logger = std::make_shared<spdlog::logger>(config.name, std::make_shared<LimitedSink>());
  logger->set_formatter(std::move(formatter));
  logger->set_level(spdlog::level::from_str(config.log_level));
  logger->flush_on(spdlog::level::info);
  spdlog::set_default_logger(std::move(logger));
}

void set_log_level(const std::string& level) {
  spdlog::default_logger()->set_level(spdlog::level::from_str(level));
}

void log_info(std::string_view text) { spdlog::info("{}", text); }
void log_warning(std::string_view text) { spdlog::warn("{}", text); }
void log_fatal(std::string_view text) { spdlog::critical("{}", text); }

}  // namespace baolian::node
