#include "models/settings_page.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <limits>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "models/broker/config_table.h"
#include "models/client/config_table.h"
#include "models/connect/worker/worker_config_table.h"
#include "models/zookeeper/zoo_cfg.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake {
namespace {

struct System {
  std::string_view heading;
  SettingTable table;
};

struct Unit {
  std::int64_t size;
  std::string_view name;
};

/// "604800000" milliseconds as "7 d"; an empty text where no larger unit fits.
std::string in_larger_units(std::int64_t value, std::initializer_list<Unit> units) {
  for (const auto& unit : units) {
    if (value >= unit.size && value % unit.size == 0)
      return format("{} {}", value / unit.size, unit.name);
  }
  return {};
}

/// What a number says in larger units, or an empty text.
std::string meaning_of(const SettingRow& row, std::int64_t value) {
  constexpr std::int64_t second = 1000;
  constexpr std::int64_t kibibyte = 1024;
  if (row.name.ends_with(".ms"))
    return in_larger_units(
        value,
        {{24 * 3600 * second, "d"}, {3600 * second, "h"}, {60 * second, "min"}, {second, "s"}});
  const bool counts_bytes =
      row.name.ends_with("bytes") || row.name.ends_with(".size") || row.name == "buffer.memory";
  if (!counts_bytes) return {};
  return in_larger_units(
      value,
      {{kibibyte * kibibyte * kibibyte, "GiB"}, {kibibyte * kibibyte, "MiB"}, {kibibyte, "KiB"}});
}

std::string default_of(const SettingRow& row) {
  if (row.otherwise == "required") return "required";
  if (row.otherwise.empty() || row.otherwise == "null") return "";
  const auto number =
      row.type == SettingType::text ? std::nullopt : whole_number_value(row.otherwise);
  if (number == std::numeric_limits<std::int64_t>::max() ||
      number == std::numeric_limits<std::int32_t>::max())
    return "no limit";
  const auto meaning = number ? meaning_of(row, *number) : std::string();
  return meaning.empty() ? format("`{}`", row.otherwise)
                         : format("`{}` ({})", row.otherwise, meaning);
}

std::string range_of(const SettingRow& row) {
  constexpr std::string_view open_end = ",...]";
  if (row.type == SettingType::boolean) return "`true`, `false`";
  if (row.range.starts_with('[') && row.range.ends_with(open_end))
    return format("from {}", row.range.substr(1, row.range.size() - 1 - open_end.size()));
  if (const auto dots = row.range.find(",...,"); dots != std::string_view::npos)
    return format("{} to {}", row.range.substr(1, dots - 1),
                  row.range.substr(dots + 5, row.range.size() - dots - 6));
  std::string words(row.range);
  std::erase_if(words, [](char c) { return c == '[' || c == ']'; });
  return words;
}

/// "ssl.*" for all names that begin so, where every such row of the table is among `names`.
std::string folded(const std::vector<std::string_view>& names, SettingTable table) {
  constexpr std::ptrdiff_t worth_folding = 4;
  std::string text;
  std::string last;
  for (const auto name : names) {
    const auto beginning = name.substr(0, name.find('.') + 1);
    const auto begins_so = [beginning](std::string_view each) {
      return !beginning.empty() && each.starts_with(beginning);
    };
    const auto here = std::count_if(names.begin(), names.end(), begins_so);
    const auto all = std::count_if(table.begin(), table.end(),
                                   [&](const auto& row) { return begins_so(row.name); });
    const auto shown =
        here == all && here >= worth_folding ? format("{}*", beginning) : std::string(name);
    if (shown != last) text += format("{}`{}`", text.empty() ? "" : ", ", shown);
    last = shown;
  }
  return text;
}

std::string reasons(SettingTable table, SettingUse use) {
  std::map<std::string_view, std::vector<std::string_view>> by_reason;
  for (const auto& row : table) {
    if (row.use == use) by_reason[row.why].push_back(row.name);
  }
  std::string text;
  for (auto& [why, names] : by_reason) {
    std::sort(names.begin(), names.end());
    text += format("- {}: {}\n", why, folded(names, table));
  }
  return text;
}

std::string section(const System& system) {
  std::string text =
      format("\n### {}\n\n| Setting | Default | Values |\n|---|---|---|\n", system.heading);
  std::vector<SettingRow> rows(system.table.begin(), system.table.end());
  std::sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
  for (const auto& row : rows) {
    if (row.use == SettingUse::obeyed)
      text += format("| `{}` | {} | {} |\n", row.name, default_of(row), range_of(row));
  }
  text += "\nRejected unless set to the default:\n\n";
  text += reasons(system.table, SettingUse::refused);
  text += "\nAccepted, with no effect on the simulation:\n\n";
  text += reasons(system.table, SettingUse::without_effect);
  return text;
}

}  // namespace

std::string settings_page() {
  const std::array<System, 6> systems{{
      {"Brokers: server.properties", kafka::broker_settings()},
      {"Topics", kafka::topic_settings()},
      {"Producers: producer.properties", kafka::producer_settings()},
      {"Consumers: consumer.properties", kafka::consumer_settings()},
      {"Connect: connect-distributed.properties", connect::worker_settings()},
      {"ZooKeeper: zoo.cfg, zookeeper.properties", zookeeper::zoo_cfg_settings()},
  }};
  std::string page;
  for (const auto& system : systems) page += section(system);
  return page;
}

}  // namespace logquake
