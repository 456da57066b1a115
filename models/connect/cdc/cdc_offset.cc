#include "models/connect/cdc/cdc_offset.h"

namespace logquake::connect {
namespace {

constexpr std::string_view count_prefix = "transaction_data_collection_order_";

}  // namespace

Json CdcOffset::json() const {
  Json json = Json::Object{{"ts_sec", seconds}, {"file", start.file}, {"pos", start.offset}};
  if (!gtids.empty()) json.set("gtids", gtids);
  if (row > 0) json.set("row", row);
  if (server > 0) json.set("server_id", std::int64_t{server});
  if (event > 0) json.set("event", event);
  if (is_in_snapshot) json.set("snapshot", true);
  if (transaction.empty()) return json;
  json.set("transaction_id", transaction);
  for (const auto& [table, count] : counts) json.set(std::string(count_prefix) + table, count);
  return json;
}

CdcOffset CdcOffset::of(const Json& json) {
  CdcOffset offset;
  if (json.object() == nullptr) return offset;
  for (const auto& [name, value] : *json.object()) {
    const std::int64_t number = value.integer() == nullptr ? 0 : *value.integer();
    const std::string text = value.text() == nullptr ? std::string() : *value.text();
    if (name == "file") offset.start.file = text;
    if (name == "pos") offset.start.offset = number;
    if (name == "gtids") offset.gtids = text;
    if (name == "event") offset.event = number;
    if (name == "row") offset.row = number;
    if (name == "snapshot") offset.is_in_snapshot = value == Json(true);
    if (name == "transaction_id") offset.transaction = text;
    if (name.starts_with(count_prefix))
      offset.counts.emplace_back(name.substr(count_prefix.size()), number);
  }
  return offset;
}

}  // namespace logquake::connect
