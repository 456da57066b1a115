#include "models/connect/worker/sink_offsets.h"

#include <map>

#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

std::string bare_text(const Json& json) {
  return json.text() != nullptr ? *json.text() : to_json_text(json);
}

/// `what` is "Partition" or "Offset".
Result<std::int64_t> whole_number_in(const Json& json, std::string_view what) {
  if (const auto number = parse_number<std::int64_t>(bare_text(json))) return *number;
  return Error{ErrorCode::bad_request,
               format("Failed to parse the following Kafka {} value in the provided offsets: '{}'. "
                      "{} values for sink connectors need to be integers.",
                      lower_case(what), bare_text(json), what)};
}

Status group_outcome(const kafka::Outcome<>& outcome) {
  if (outcome.ok() || outcome.is(kafka::ErrorCode::group_id_not_found)) return {};
  return connect_error(to_string(outcome.error()));
}

}  // namespace

Status change_sink_offsets(kafka::Admin& admin, const std::string& group,
                           const std::optional<std::vector<PartitionOffset>>& offsets) {
  if (!offsets) return group_outcome(admin.delete_group(group));
  std::map<kafka::TopicPartition, kafka::Offset> altered;
  std::vector<kafka::TopicPartition> erased;
  for (const auto& [where, offset] : *offsets) {
    const Json* topic = where.find("kafka_topic");
    const Json* number = where.find("kafka_partition");
    if (topic == nullptr || number == nullptr) {
      return Error{ErrorCode::bad_request,
                   "The partition for a sink connector offset must contain the keys 'kafka_topic' "
                   "and 'kafka_partition'"};
    }
    const auto index = whole_number_in(*number, "Partition");
    if (!index) return index.error();
    const kafka::TopicPartition partition{bare_text(*topic), static_cast<std::int32_t>(*index)};
    if (offset.is_null()) {
      erased.push_back(partition);
      continue;
    }
    if (offset.find("kafka_offset") == nullptr) {
      return Error{ErrorCode::bad_request,
                   "The offset for a sink connector should either be null or contain the key "
                   "'kafka_offset'"};
    }
    const auto next = whole_number_in(*offset.find("kafka_offset"), "Offset");
    if (!next) return next.error();
    altered[partition] = kafka::Offset(*next);
  }
  Status status;
  if (!altered.empty()) status = group_outcome(admin.alter_group_offsets(group, altered));
  for (const auto& partition : erased) {
    if (status) status = group_outcome(admin.delete_group_offset(group, partition));
  }
  return status;
}

}  // namespace logquake::connect
