#include "models/connect/cdc/cdc_offset.h"

#include "sim/base/hot.h"

namespace logquake::connect {
namespace {

constexpr std::string_view count_prefix = "transaction_data_collection_order_";
constexpr auto tables_name = "incremental_snapshot_collections";
constexpr auto table_name = "incremental_snapshot_collections_id";
constexpr auto filter_name = "incremental_snapshot_collections_additional_condition";

void add_progress(Json& json, const IncrementalProgress& progress) {
  Json::Array tables;
  for (const auto& [name, filter] : progress.tables) {
    tables.emplace_back(Json::Object{{table_name, name},
                                     {filter_name, filter.empty() ? Json() : Json(filter)},
                                     {"incremental_snapshot_collections_surrogate_key", nullptr}});
  }
  json.set(tables_name, to_json_text(tables));
  json.set("incremental_snapshot_correlation_id", progress.signal);
  json.set("incremental_snapshot_maximum_key", progress.largest_key);
  json.set("incremental_snapshot_primary_key", progress.last_key);
}

[[gnu::noinline]] std::vector<IncrementalProgress::Table> waiting_tables_in(
    const std::string& text) {
  std::vector<IncrementalProgress::Table> tables;
  const auto list = parse_json(text);
  if (!list || list->array() == nullptr) return tables;
  for (const Json& each : *list->array()) {
    tables.push_back({text_member(each, table_name), text_member(each, filter_name)});
  }
  return tables;
}

}  // namespace

void CaptureProgress::add_to(Json& offset) const {
  if (!incremental.tables.empty()) add_progress(offset, incremental);
  if (transaction.empty()) return;
  offset.set("transaction_id", transaction);
  for (const auto& [table, count] : counts) offset.set(std::string(count_prefix) + table, count);
}

LOGQUAKE_HOT void CaptureProgress::read(std::string_view name, const Json& value) {
  if (name.starts_with(count_prefix) && value.integer() != nullptr)
    counts.emplace_back(name.substr(count_prefix.size()), *value.integer());
  if (value.text() == nullptr) return;
  const std::string& text = *value.text();
  if (name == "transaction_id") transaction = text;
  if (name == tables_name) incremental.tables = waiting_tables_in(text);
  if (name == "incremental_snapshot_correlation_id") incremental.signal = text;
  if (name == "incremental_snapshot_maximum_key") incremental.largest_key = text;
  if (name == "incremental_snapshot_primary_key") incremental.last_key = text;
}

Json CdcOffset::json() const {
  Json json = Json::Object{{"ts_sec", seconds}, {"file", start.file}, {"pos", start.offset}};
  if (!gtids.empty()) json.set("gtids", gtids);
  if (row > 0) json.set("row", row);
  if (server > 0) json.set("server_id", std::int64_t{server});
  if (event > 0) json.set("event", event);
  if (is_in_snapshot) json.set("snapshot", true);
  add_to(json);
  return json;
}

LOGQUAKE_HOT CdcOffset CdcOffset::of(const Json& json) {
  CdcOffset offset;
  if (json.object() == nullptr) return offset;
  for (const auto& [member, value] : *json.object()) {
    const std::string_view name = member;  // compares lengths first, unlike string == "text"
    const std::int64_t number = value.integer() == nullptr ? 0 : *value.integer();
    const auto text =
        value.text() == nullptr ? std::string_view() : std::string_view(*value.text());
    if (name == "file") offset.start.file = text;
    if (name == "pos") offset.start.offset = number;
    if (name == "gtids") offset.gtids = text;
    if (name == "event") offset.event = number;
    if (name == "row") offset.row = number;
    if (name == "snapshot") offset.is_in_snapshot = value == Json(true);
    offset.read(name, value);
  }
  return offset;
}

bool is_at_or_before(const CdcOffset& one, const CdcOffset& other) {
  const auto first = database::GtidSet::parse(one.gtids);
  const auto second = database::GtidSet::parse(other.gtids);
  return first && second ? second->contains(*first) : one.start <= other.start;
}

}  // namespace logquake::connect
