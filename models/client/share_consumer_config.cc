// The settings of a share consumer. Source: K-SHR-13.
#include <algorithm>
#include <iterator>
#include <utility>

#include "models/client/share_consumer.h"
#include "sim/base/ascii.h"

namespace logquake::kafka {
namespace {

constexpr std::string_view not_for_shares = "it cannot be set when using a share group";

constexpr SettingRow share_consumer_rows[] = {
    {"auto.offset.reset", SettingType::text, "", "", SettingUse::refused,
     "a share group has share.auto.offset.reset among its own settings instead"},
    {"enable.auto.commit", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"group.instance.id", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"group.protocol", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"group.remote.assignor", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"heartbeat.interval.ms", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"isolation.level", SettingType::text, "", "", SettingUse::refused,
     "a share group has share.isolation.level among its own settings instead"},
    {"partition.assignment.strategy", SettingType::text, "", "", SettingUse::refused,
     not_for_shares},
    {"session.timeout.ms", SettingType::text, "", "", SettingUse::refused, not_for_shares},
    {"share.acknowledgement.mode", SettingType::text, "implicit", "[implicit, explicit]"},
    {"share.acquire.mode", SettingType::text, "batch_optimized", "[batch_optimized, record_limit]"},
};

}  // namespace

SettingsReport check_share_consumer_settings(PropertiesText text, const Config& given) {
  PropertiesText own;
  for (auto& entry : std::exchange(text.entries, {})) {
    const bool is_own = std::ranges::count(share_consumer_rows, entry.key, &SettingRow::name) > 0;
    (is_own ? own : text).entries.push_back(std::move(entry));
  }
  auto report = check_consumer_settings(text, given);
  auto further = check_settings(own, share_consumer_rows);
  std::ranges::move(further.problems, std::back_inserter(report.problems));
  report.settings.merge(further.settings);
  return report;
}

Outcome<ShareConsumerConfig> parse_share_consumer_config(Config config) {
  const auto take = [&config](const char* name) {
    const auto entry = config.extract(name);
    return entry ? lower_case(entry.mapped()) : "";
  };
  const bool is_explicit = take("share.acknowledgement.mode") == "explicit";
  const bool limits_records = take("share.acquire.mode") == "record_limit";
  const auto consumer = parse_consumer_config(config);
  if (!consumer) return consumer.error();
  return ShareConsumerConfig{*consumer, is_explicit, limits_records};
}

}  // namespace logquake::kafka
