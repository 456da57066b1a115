#include "models/tools/offset_reset.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include "models/protocol/list_offsets.h"
#include "models/protocol/metadata.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using NewOffsets = std::map<TopicPartition, Offset>;

Error unreadable(std::string_view option, const std::string& value) {
  return {ErrorCode::invalid_request,
          format("Cannot parse argument '{}' of option {}", value, option)};
}

/// "2020-01-01T00:00:00.000" in UTC, the zone of simulated machines.
std::optional<Timestamp> time_of(std::string_view text) {
  const auto number = [text](std::size_t at, std::size_t size) {
    return at + size <= text.size() ? parse_number<int>(text.substr(at, size)) : std::nullopt;
  };
  const auto year = number(0, 4);
  const auto month = number(5, 2);
  const auto day = number(8, 2);
  const auto hour = number(11, 2);
  const auto minute = number(14, 2);
  const auto second = number(17, 2);
  const auto part = text.size() > 20 ? number(20, 3) : 0;
  if (!year || !month || !day || !hour || !minute || !second || !part) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(*year),
                                         std::chrono::month(static_cast<unsigned>(*month)),
                                         std::chrono::day(static_cast<unsigned>(*day))};
  if (!date.ok()) return std::nullopt;
  const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  return (((days * 24 + *hour) * 60 + *minute) * 60 + *second) * 1000 + *part;
}

/// "PT1H30M", "P1D": milliseconds.
std::optional<std::int64_t> duration_of(std::string_view text) {
  if (!text.starts_with('P')) return std::nullopt;
  std::int64_t total = 0;
  std::string digits;
  for (const char c : text.substr(1)) {
    if (c >= '0' && c <= '9') {
      digits += c;
      continue;
    }
    if (c == 'T' && digits.empty()) continue;
    const std::int64_t seconds = c == 'D'   ? 86'400
                                 : c == 'H' ? 3600
                                 : c == 'M' ? 60
                                 : c == 'S' ? 1
                                            : 0;
    const auto count = parse_number<std::int32_t>(digits);
    if (seconds == 0 || !count) return std::nullopt;
    total += *count * seconds * 1000;
    digits.clear();
  }
  return digits.empty() ? std::optional(total) : std::nullopt;
}

class Reset {
 public:
  Reset(ToolRun& run, Admin& admin, const std::string& group)
      : run_(run), arguments_(run.arguments), admin_(admin), group_(group) {}

  Outcome<NewOffsets> work() {
    auto committed = admin_.group_offsets(group_);
    if (!committed) return committed.error();
    committed_ = std::move(*committed);
    const auto partitions = scope();
    if (!partitions) return partitions.error();
    NewOffsets offsets;
    for (const auto& partition : *partitions) {
      const auto offset = offset_of(partition);
      if (!offset) return offset.error();
      offsets[partition] = *offset;
    }
    return offsets;
  }

 private:
  Outcome<std::vector<TopicPartition>> scope() {
    std::vector<TopicPartition> partitions;
    if (arguments_.has("all-topics")) {
      for (const auto& [partition, offset] : committed_) partitions.push_back(partition);
      return partitions;
    }
    for (const auto& topic : arguments_.values("topic")) {
      const auto colon = std::min(topic.find(':'), topic.size());
      const auto name = topic.substr(0, colon);
      std::string number;
      for (const char c : colon < topic.size() ? topic.substr(colon + 1) + "," : std::string()) {
        if (c != ',') {
          number += c;
          continue;
        }
        const auto partition = parse_number<std::int32_t>(std::exchange(number, {}));
        if (!partition) return unreadable("topic", topic);
        partitions.push_back({name, *partition});
      }
      if (colon < topic.size()) continue;
      const auto described = admin_.describe_topic(name);
      if (!described) return described.error();
      for (const auto& partition : described->partitions)
        partitions.push_back({name, partition.index});
    }
    return partitions;
  }

  Outcome<Offset> offset_of(const TopicPartition& partition) {
    const auto first = admin_.offset_at(partition, earliest_timestamp);
    const auto end = admin_.offset_at(partition, latest_timestamp);
    if (!first) return first;
    if (!end) return end;
    if (arguments_.has("to-earliest")) return first;
    if (arguments_.has("to-latest")) return end;
    const auto committed = committed_.find(partition);
    if (arguments_.has("to-current"))
      return committed == committed_.end() ? *end : committed->second;
    if (const auto text = arguments_.value("to-offset")) {
      const auto offset = parse_number<std::int64_t>(*text);
      if (!offset) return unreadable("to-offset", *text);
      return within(partition, *offset, *first, *end);
    }
    if (const auto text = arguments_.value("shift-by")) {
      const auto by = parse_number<std::int64_t>(*text);
      if (!by) return unreadable("shift-by", *text);
      if (committed == committed_.end()) {
        return Error{ErrorCode::offset_not_available,
                     format("Cannot shift offset for partition {} since there is no current "
                            "committed offset",
                            partition)};
      }
      return within(partition, committed->second.value() + *by, *first, *end);
    }
    return offset_at_time(partition, *end);
  }

  /// The nearest that there is.
  Offset within(const TopicPartition& partition, std::int64_t offset, Offset first, Offset end) {
    const auto told = [&](std::string_view how, Offset kept) {
      run_.log(
          "WARN",
          format("New offset ({}) is {} offset for topic partition {}. Value will be set to {}",
                 offset, how, partition, kept),
          "kafka.admin.ConsumerGroupCommand$");
      return kept;
    };
    if (Offset(offset) < first) return told("lower than earliest", first);
    if (Offset(offset) > end) return told("higher than latest", end);
    return Offset(offset);
  }

  Outcome<Offset> offset_at_time(const TopicPartition& partition, Offset end) {
    std::optional<Timestamp> time;
    if (const auto text = arguments_.value("to-datetime")) {
      time = time_of(*text);
      if (!time) return unreadable("to-datetime", *text);
    } else {
      const auto by = arguments_.value_or("by-duration", "");
      const auto before = duration_of(by);
      if (!before) return unreadable("by-duration", by);
      time = unix_milliseconds(run_.terminal.node.wall_clock()) - *before;
    }
    const auto found = admin_.offset_at(partition, std::max<Timestamp>(*time, 0));
    if (!found || *found >= Offset{0}) return found;
    run_.print(
        format("\nWarn: Partition {} from topic {} is empty. Falling back to latest known offset.",
               partition.partition, partition.topic));
    return end;
  }

  ToolRun& run_;
  const ToolArguments& arguments_;
  Admin& admin_;
  const std::string& group_;
  NewOffsets committed_;
};

}  // namespace

std::vector<std::string_view> reset_options() {
  return {"by-duration", "to-offset", "to-datetime", "to-earliest",
          "to-current",  "shift-by",  "to-latest"};
}

Outcome<NewOffsets> reset_offsets(ToolRun& run, Admin& admin, const std::string& group) {
  return Reset(run, admin, group).work();
}

}  // namespace logquake::kafka::tools
