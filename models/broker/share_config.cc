#include "models/broker/share_config.h"

#include "models/protocol/iso_duration.h"
#include "models/protocol/milliseconds.h"
#include "sim/base/format.h"
#include "sim/base/setting_binder.h"

namespace logquake::kafka {
namespace {

constexpr std::string_view other_groups = "only the settings of share groups are modelled";

// The ranges are those that the broker's default bounds allow.
constexpr SettingRow share_group_rows[] = {
    {"consumer.*", SettingType::text, "", "", SettingUse::refused, other_groups},
    {"share.auto.offset.reset", SettingType::text, "latest",
     "earliest, latest or by_duration:PT1H"},
    {"share.delivery.count.limit", SettingType::int32, "5", "[2,...,10]"},
    {"share.heartbeat.interval.ms", SettingType::int32, "5000", "[5000,...,15000]"},
    {"share.isolation.level", SettingType::text, "read_uncommitted",
     "[read_committed, read_uncommitted]"},
    {"share.partition.max.record.locks", SettingType::int32, "2000", "[100,...,4000]"},
    {"share.record.lock.duration.ms", SettingType::int32, "30000", "[1000,...]"},
    {"share.renew.acknowledge.enable", SettingType::boolean, "true", ""},
    {"share.session.timeout.ms", SettingType::int32, "45000", "[45000,...,60000]"},
    {"streams.*", SettingType::text, "", "", SettingUse::refused, other_groups},
};

template <class Config, class Io>
void visit_share_settings(Config& config, const Io& io) {
  io("share.auto.offset.reset", config.offset_reset);
  io("share.delivery.count.limit", config.delivery_limit);
  io("share.heartbeat.interval.ms", config.heartbeat_interval);
  io("share.isolation.level", config.isolation);
  io("share.partition.max.record.locks", config.max_locks);
  io("share.record.lock.duration.ms", config.lock_duration);
  io("share.renew.acknowledge.enable", config.allows_renewal);
  io("share.session.timeout.ms", config.session_timeout);
}

}  // namespace

SettingTable share_group_settings() { return share_group_rows; }

std::map<std::string, std::string> ShareGroupConfig::to_properties() const {
  std::map<std::string, std::string> properties;
  visit_share_settings(*this, [&properties]<class Field>(const char* name, const Field& field) {
    if constexpr (std::is_same_v<Field, Duration>) {
      properties[name] = format("{}", milliseconds(field));
    } else {
      properties[name] = format("{}", field);
    }
  });
  return properties;
}

SettingsReport ShareConfig::check(const PropertiesText& own) const {
  auto report = check_settings(own, share_group_settings());
  auto config = usual;
  visit_share_settings(config, SettingBinder(own));
  const auto refuse = [&](const char* name, std::string why) {
    if (const auto* entry = own.find(name))
      report.problems.push_back(
          {SettingRemark::Kind::unfit, name, entry->value_place, std::move(why), entry->value});
  };
  if (config.lock_duration < shortest_lock || config.lock_duration > longest_lock)
    refuse("share.record.lock.duration.ms",
           format("Value must be between {} and {}, which are the broker's bounds",
                  milliseconds(shortest_lock), milliseconds(longest_lock)));
  if (const auto& reset = config.offset_reset;
      reset != "earliest" && reset != "latest" && !duration_of_reset(reset))
    refuse("share.auto.offset.reset", "Value must be earliest, latest or by_duration:PnDTnHnMn.nS");
  return report;
}

Outcome<ShareGroupConfig> ShareConfig::of_group(
    const std::map<std::string, std::string>& own) const {
  auto config = usual;
  if (own.empty()) return config;
  const auto text = properties_of(own);
  if (const auto report = check(text); !report.ok())
    return Error{ErrorCode::invalid_config, to_string(report.problems.front())};
  visit_share_settings(config, SettingBinder(text));
  return config;
}

}  // namespace logquake::kafka
