#include "models/connect/plugins/unsimulated_settings.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "models/connect/cdc/postgres_settings.h"
#include "models/connect/data/limits.h"
#include "sim/base/ascii.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

struct UnsimulatedSetting {
  std::string_view name;  // with a leading dot: the end of a converter's or a transformation's key
  std::string_view simulated{};  // the value that the models assume, in lower case
};

constexpr auto unsimulated = std::to_array<UnsimulatedSetting>({
    {"column.propagate.source.type"},
    {"datatype.propagate.source.type"},
    {"gtid.source.includes"},
    {"gtid.source.excludes"},
    {"database.initial.statements"},
    {"database.socketTimeout"},
    {"database.sessionVariables"},
    {"driver.socketTimeout"},
    {"driver.sessionVariables"},
    {"connect.keep.alive", "true"},
    {"post.processors"},
    {"notification.sink.topic.name"},
    {"sourceinfo.struct.maker"},
    {"transaction.metadata.factory"},
    {"snapshot.query.mode", "select_all"},
    {"snapshot.tables.order.by.row.count", "disabled"},
    {"flush.max.retries", "0"},
    {"connection.restart.on.errors", "false"},
    {"collection.naming.strategy"},
    {"table.naming.strategy"},
    {".converter.use.latest.version", "false"},
    {".converter.scrub.invalid.names", "false"},
    {".converter.connect.meta.data", "true"},
    {".converter.use.schema.id", "-1"},
    {".drop.fields.header.name"},
    {".table.field.event.schema.version"},
    {".table.json.payload.null.behavior", "ignore"},
});

/// Settings that matter only with certain values, or together with another setting.
bool is_unsimulated_here(const Properties& config, const std::string& name,
                         const std::string& value) {
  const auto has = [&config](const char* other) { return !setting_in(config, other).empty(); };
  if (name == "field.name.adjustment.mode") return value == "avro_unicode";
  if (name == "use.time.zone" || name == "database.time_zone")
    return value != "utc" && value != "etc/utc" && value != "gmt";
  if (name == "tasks.max")
    return (has("topics") || has("topics.regex")) && whole_number_value(value) > most_sink_tasks;
  if (name.starts_with("column.mask.hash.")) return true;
  if (value != "true") return false;
  if (name == "skip.messages.without.change")
    return has("column.include.list") || has("column.exclude.list") || reads_wal(config);
  if (name == "incremental.snapshot.allow.schema.changes") return has("signal.data.collection");
  return name == "use.reduction.buffer" &&
         lower_case(setting_in(config, "insert.mode")) != "upsert";
}

}  // namespace

std::vector<std::string> unsimulated_settings(const Properties& config) {
  std::vector<std::string> names;
  for (const auto& entry : config) {
    const auto& name = entry.first;
    const auto value = lower_case(trimmed_value(entry.second));
    const auto is_it = [&](const UnsimulatedSetting& each) {
      return (each.name.starts_with('.') ? name.ends_with(each.name) : name == each.name) &&
             value != each.simulated;
    };
    if (!value.empty() &&
        (std::ranges::any_of(unsimulated, is_it) || is_unsimulated_here(config, name, value)))
      names.push_back(name);
  }
  return names;
}

}  // namespace logquake::connect
