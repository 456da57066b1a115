#include "sim/base/setting_table.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake {
namespace {

using Kind = SettingRemark::Kind;

// "confluent.*"
bool is_family(const SettingRow& row) { return row.name.ends_with('*'); }
std::string_view beginning_of(const SettingRow& row) {
  return row.name.substr(0, row.name.size() - 1);
}

std::vector<std::string_view> alternatives(std::string_view text) {
  constexpr std::string_view separator = " | ";
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const auto end = std::min(text.find(separator), text.size());
    parts.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + separator.size(), text.size()));
  }
  return parts;
}

/// One spelling for values that mean the same: "True" and "true", "a, b" and "a,b". Values whose
/// case matters were judged by their range before.
std::string normal(const SettingRow& row, std::string_view value) {
  if (row.type != SettingType::list) return lower_case(trimmed_value(value));
  std::string joined;
  for (const auto& part : list_value(value)) joined += part + ",";
  return joined;
}

bool is_default(const SettingRow& row, std::string_view value) {
  return normal(row, value) == normal(row, row.otherwise == "null" ? "" : row.otherwise);
}

/// A refused setting may be written if its value changes nothing.
bool changes_nothing(const SettingRow& row, std::string_view value) {
  const auto written = normal(row, value);
  const auto taken = alternatives(row.taken);
  return std::any_of(taken.begin(), taken.end(),
                     [&](std::string_view each) { return normal(row, each) == written; });
}

/// Values such as "${file:/run/secrets/kafka:password}", which config.providers fill in.
bool has_placeholder(const PropertiesText& text, std::string_view value) {
  const auto* providers = text.find("config.providers");
  if (providers == nullptr) return false;
  const auto names = list_value(providers->value);
  return std::any_of(names.begin(), names.end(), [value](const std::string& name) {
    return value.find("${" + name + ":") != std::string_view::npos;
  });
}

/// The setting that a name from elsewhere stands for: KAFKA_LOG_RETENTION_HOURS of a container,
/// spring.kafka.consumer.auto-offset-reset.
const SettingRow* meant_elsewhere(SettingTable table, std::string_view name) {
  std::string plain = lower_case(name);
  std::replace(plain.begin(), plain.end(), '_', '.');
  std::replace(plain.begin(), plain.end(), '-', '.');
  for (std::size_t begin = 0; begin != std::string::npos;) {
    const auto rest = std::string_view(plain).substr(begin);
    const auto found = std::find_if(table.begin(), table.end(),
                                    [rest](const SettingRow& row) { return row.name == rest; });
    if (found != table.end()) return &*found;
    const auto dot = plain.find('.', begin);
    begin = dot == std::string::npos ? dot : dot + 1;
  }
  return nullptr;
}

SettingRemark unknown(SettingTable table, const PropertyEntry& entry) {
  const auto* meant = meant_elsewhere(table, entry.key);
  return {
      SettingRemark::Kind::unknown, entry.key, entry.key_place,
      format("unknown setting{}", meant != nullptr ? format("; did you mean \"{}\"?", meant->name)
                                                   : suggestion(entry.key, names_of(table)))};
}

std::string value_shown(const SettingRow& row, const PropertyEntry& entry) {
  return std::string(row.type == SettingType::password ? "[hidden]" : trimmed_value(entry.value));
}

SettingRemark refusal(const SettingRow& row, const PropertyEntry& entry) {
  const bool has_default = !row.otherwise.empty() && row.otherwise != "null";
  std::string taken = has_default ? format("\"{}\"", row.otherwise) : "no value";
  for (const auto each : alternatives(row.taken)) taken += format(" or \"{}\"", each);
  return {Kind::refused, entry.key, entry.key_place, format("{}; expected {}", row.why, taken),
          value_shown(row, entry)};
}

}  // namespace

const SettingRow* find_setting(SettingTable table, std::string_view name) {
  const SettingRow* family = nullptr;
  for (const auto& row : table) {
    if (row.name == name) return &row;
  }
  for (const auto& row : table) {
    if (is_family(row) && name.starts_with(beginning_of(row))) family = &row;
  }
  return family;
}

std::vector<std::string> names_of(SettingTable table) {
  std::vector<std::string> names;
  names.reserve(table.size());
  for (const auto& row : table) {
    if (!is_family(row)) names.emplace_back(row.name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::string to_string(const SettingRemark& remark) {
  switch (remark.kind) {
    case Kind::unfit:
      return format("Invalid value {} for configuration {}: {}", remark.found, remark.key,
                    remark.message);
    case Kind::missing:
      return format("Missing required configuration \"{}\" which has no default value.",
                    remark.key);
    case Kind::conflict:
      return remark.message;
    case Kind::refused:
      return format("{}: {}, found \"{}\"", remark.key, remark.message, remark.found);
    case Kind::unknown:
    case Kind::without_effect:
    case Kind::surprising:
      break;
  }
  return remark.key.empty() ? remark.message : format("{}: {}", remark.key, remark.message);
}

const SettingRemark* SettingsReport::failure() const {
  const auto found = std::find_if(
      problems.begin(), problems.end(),
      [](const SettingRemark& problem) { return problem.kind != SettingRemark::Kind::unknown; });
  return found == problems.end() ? nullptr : &*found;
}

SettingsReport check_settings(const PropertiesText& text, SettingTable table) {
  SettingsReport report;
  report.settings = text.values();
  for (const auto& remark : text.remarks)
    report.notices.push_back({Kind::surprising, remark.key, remark.place, remark.message});
  std::map<std::string_view, const PropertyEntry*> last;
  for (const auto& entry : text.entries) last[entry.key] = &entry;
  for (const auto& entry : text.entries) {
    if (last[entry.key] != &entry) continue;  // a later line counts
    const auto* row = find_setting(table, entry.key);
    if (row == nullptr) {
      report.problems.push_back(unknown(table, entry));
    } else if (has_placeholder(text, entry.value)) {
      report.problems.push_back({Kind::refused, entry.key, entry.value_place,
                                 "nobody fills in placeholders here; expected the value itself",
                                 value_shown(*row, entry)});
    } else if (auto complaint = complaint_of(row->type, row->range, entry.value)) {
      report.problems.push_back({Kind::unfit, entry.key, entry.value_place, std::move(*complaint),
                                 value_shown(*row, entry)});
    } else if (row->use != SettingUse::obeyed && !is_default(*row, entry.value)) {
      if (row->use == SettingUse::refused && !changes_nothing(*row, entry.value)) {
        report.problems.push_back(refusal(*row, entry));
      } else {
        report.notices.push_back({Kind::without_effect, entry.key, entry.key_place,
                                  format("has no effect here: {}", row->why)});
      }
    }
  }
  for (const auto& row : table) {
    if (row.otherwise != "required" || row.use != SettingUse::obeyed) continue;
    if (report.settings.contains(std::string(row.name))) continue;
    report.problems.push_back({Kind::missing, std::string(row.name), nowhere, "is missing"});
  }
  return report;
}

std::vector<std::string> told_once(const SettingsReport& report) {
  std::vector<std::string> lines;
  std::string without_effect;
  for (const auto& notice : report.notices) {
    if (notice.kind == Kind::without_effect) {
      without_effect += (without_effect.empty() ? "" : ", ") + notice.key;
    } else {
      lines.push_back(notice.place.line > 0
                          ? format("line {}: {}", notice.place.line, to_string(notice))
                          : to_string(notice));
    }
  }
  if (!without_effect.empty())
    lines.push_back(format("accepted without effect here: {}", without_effect));
  return lines;
}

}  // namespace logquake
