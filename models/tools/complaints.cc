#include "models/tools/complaints.h"

#include <algorithm>
#include <array>

#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

struct Exception {
  ErrorCode code;
  std::string_view name;
  std::string_view message;
};

/// Those whose names do not follow from the code's, or that say something by themselves.
constexpr auto exceptions = std::to_array<Exception>({
    {ErrorCode::topic_already_exists, "TopicExists", "Topic with this name already exists."},
    {ErrorCode::invalid_topic_exception, "InvalidTopic",
     "The request attempted to perform an "
     "operation on an invalid topic."},
    {ErrorCode::invalid_config, "InvalidConfiguration", "Configuration is invalid."},
    {ErrorCode::non_empty_group, "GroupNotEmpty", "The group is not empty."},
    {ErrorCode::group_id_not_found, "GroupIdNotFound", "The group id does not exist."},
    {ErrorCode::request_timed_out, "Timeout", "The request timed out."},
    {ErrorCode::unknown_topic_or_partition, "UnknownTopicOrPartition",
     "This server does not host this topic-partition."},
    {ErrorCode::offset_out_of_range, "OffsetOutOfRange",
     "The requested offset is not within the range of offsets maintained by the server."},
    {ErrorCode::message_too_large, "RecordTooLarge",
     "The request included a message larger than the max message size the server will accept."},
    {ErrorCode::not_enough_replicas, "NotEnoughReplicas",
     "Messages are rejected since there are fewer in-sync replicas than required."},
    {ErrorCode::group_subscribed_to_topic, "GroupSubscribedToTopic",
     "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to "
     "it."},
    {ErrorCode::topic_deletion_disabled, "TopicDeletionDisabled", "Topic deletion is disabled."},
    {ErrorCode::network_exception, "Disconnect", ""},
});

const Exception* find_exception(ErrorCode code) {
  const auto found = std::find_if(exceptions.begin(), exceptions.end(),
                                  [code](const auto& each) { return each.code == code; });
  return found == exceptions.end() ? nullptr : &*found;
}

/// "NOT_CONTROLLER" is "NotController".
std::string camel_case(std::string_view code) {
  std::string name;
  bool begins = true;
  for (const char c : code) {
    if (c == '_') {
      begins = true;
      continue;
    }
    const bool is_lowered = !begins && c >= 'A' && c <= 'Z';
    name += is_lowered ? static_cast<char>(c - 'A' + 'a') : c;
    begins = false;
  }
  return name;
}

}  // namespace

ToolAnswer with_help(std::string_view message) { return {format("{}\n", message), 1}; }

ToolAnswer complaint_with_help(const OptionError& error) { return with_help(error.message); }

ToolAnswer complaint_with_exception(const OptionError& error) {
  return {format("{0}\n{1}: {0}\n\n", error.message, error.exception), 1};
}

ToolAnswer complaint_of_java(const OptionError& error) {
  return {format("Exception in thread \"main\" {}: {}\n", error.exception, error.message), 1};
}

std::optional<ToolAnswer> missing_option(const ToolArguments& arguments,
                                         std::initializer_list<std::string_view> needed) {
  for (const auto option : needed) {
    if (!arguments.has(option))
      return with_help(format("Missing required argument \"[{}]\"", option));
  }
  return std::nullopt;
}

std::optional<ToolAnswer> clash(const ToolArguments& arguments, std::string_view option,
                                std::initializer_list<std::string_view> others) {
  if (!arguments.has(option)) return std::nullopt;
  for (const auto other : others) {
    if (arguments.has(other))
      return with_help(format("Option \"[{}]\" can't be used with option \"[{}]\"", option, other));
  }
  return std::nullopt;
}

std::string exception_of(ErrorCode code) {
  const auto* known = find_exception(code);
  return format("org.apache.kafka.common.errors.{}Exception",
                known != nullptr ? std::string(known->name) : camel_case(name_of(code)));
}

std::string_view usual_message(ErrorCode code) {
  const auto* known = find_exception(code);
  return known != nullptr ? known->message : name_of(code);
}

Error as_java_tells(const Error& error, std::string_view call) {
  if (error.code != ErrorCode::request_timed_out && error.code != ErrorCode::network_exception)
    return error;
  return {ErrorCode::request_timed_out,
          format("Timed out waiting for a node assignment. Call: {}", call)};
}

}  // namespace logquake::kafka::tools
