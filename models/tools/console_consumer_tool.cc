// kafka-console-consumer. Source: kafka.tools.ConsoleConsumer of Kafka 3.7.0.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "models/client/consumer.h"
#include "models/tools/complaints.h"
#include "models/tools/tool.h"
#include "models/tools/typed_commands.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto consumer_options = std::to_array<ToolOption>({
    {"bootstrap-server"},
    {"consumer-property"},
    {"consumer.config", Takes::value, false},
    {"enable-systest-events", Takes::nothing, false},
    {"formatter", Takes::value, false},
    {"formatter-config", Takes::value, false},
    {"from-beginning", Takes::nothing},
    {"group"},
    {"help", Takes::nothing},
    {"include"},
    {"isolation-level"},
    {"key-deserializer", Takes::value, false},
    {"max-messages"},
    {"offset"},
    {"partition"},
    {"property"},
    {"skip-message-on-error", Takes::nothing},
    {"timeout-ms"},
    {"topic"},
    {"value-deserializer", Takes::value, false},
    {"version", Takes::nothing},
    {"whitelist"},
});

std::optional<ToolAnswer> uncaught_number(const ToolArguments& arguments, std::string_view option) {
  const auto text = arguments.value(option);
  if (!text || parse_number<std::int32_t>(*text)) return std::nullopt;
  return ToolAnswer{
      format("Exception in thread \"main\" joptsimple.OptionArgumentConversionException: "
             "Cannot parse argument '{}' of option {}\n",
             *text, option),
      1};
}

std::optional<ToolAnswer> consumer_refusal(const ToolArguments& arguments) {
  if (arguments.empty() || arguments.has("help")) {
    return with_help(
        "This tool helps to read data from Kafka topics and outputs it to standard output.");
  }
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  constexpr std::array<std::string_view, 3> sources{"topic", "include", "whitelist"};
  if (arguments.count(sources) != 1)
    return with_help("Exactly one of --include/--topic is required. ()");
  if (auto missing = missing_option(arguments, {"bootstrap-server"})) return missing;
  if (arguments.has("partition") && !arguments.has("topic"))
    return with_help("The topic is required when partition is specified.");
  if (const auto offset = arguments.value("offset")) {
    if (!arguments.has("partition"))
      return with_help("The partition is required when offset is specified.");
    if (arguments.has("from-beginning"))
      return with_help("from-beginning and offset cannot be specified together.");
    const auto number = parse_number<std::int64_t>(*offset);
    if (*offset != "earliest" && *offset != "latest" && (!number || *number < 0)) {
      return with_help(format(
          "The provided offset value '{}' is incorrect. Valid values are 'earliest', 'latest', or "
          "a non-negative long.",
          *offset));
    }
  }
  for (const std::string_view option : {"max-messages", "timeout-ms", "partition"}) {
    if (auto refusal = uncaught_number(arguments, option)) return refusal;
  }
  const auto properties = pairs_of(arguments.values("consumer-property"));
  const auto group = arguments.value("group");
  const auto other = properties.find("group.id");
  if (group && other != properties.end() && other->second != *group) {
    return with_help(
        format("The group ids provided in different places (directly using '--group', via "
               "'--consumer-property', or via '--consumer.config') do not match. Detected group "
               "ids: '{}', '{}'",
               *group, other->second));
  }
  if (arguments.has("partition") && (group || other != properties.end()))
    return with_help("Options group and partition cannot be specified together.");
  const auto reset = properties.find("auto.offset.reset");
  if (arguments.has("from-beginning") && reset != properties.end() && reset->second != "earliest") {
    return ToolAnswer{format("Can't simultaneously specify --from-beginning and "
                             "'auto.offset.reset={}', please remove one option\n",
                             reset->second),
                      1};
  }
  return std::nullopt;
}

std::string text_of_bytes(const std::optional<Bytes>& bytes) {
  return bytes ? std::string(text_of(*bytes)) : "null";
}

class ConsoleConsumer {
 public:
  explicit ConsoleConsumer(ToolRun& run)
      : run_(run),
        arguments_(run.arguments),
        properties_(pairs_of(run.arguments.values("property"))) {}

  void work() {
    auto consumer = Consumer::create(run_.terminal.node, config());
    if (!consumer) return give_up(consumer.error());
    if (const auto begun = begin(*consumer); !begun) return give_up(begun.error());
    read(*consumer);
    consumer->close();
    run_.answer.printed += is_interrupted_ ? "^C" : "";
    run_.print(format("Processed a total of {} messages", count_));
  }

 private:
  Config config() {
    auto config = run_.client("console-consumer");
    const bool from_beginning = arguments_.has("from-beginning");
    config["auto.offset.reset"] = from_beginning ? "earliest" : "latest";
    config["isolation.level"] = arguments_.value_or("isolation-level", "read_uncommitted");
    for (const auto& [name, value] : pairs_of(arguments_.values("consumer-property"))) {
      if (name != "bootstrap.servers") config[name] = value;
    }
    if (const auto group = arguments_.value("group")) config["group.id"] = *group;
    if (!config.contains("group.id")) {
      // Nobody will use this name again, so nothing is stored under it.
      constexpr std::uint64_t names = 100'000;
      const auto number = run_.terminal.node.random().below(names);
      config["group.id"] = format("console-consumer-{}", number);
      config.try_emplace("enable.auto.commit", "false");
    }
    return config;
  }

  Outcome<> begin(Consumer& consumer) const {
    const auto topic = arguments_.value("topic");
    if (!topic) {
      return consumer.subscribe_matching(
          arguments_.value_or("include", arguments_.value_or("whitelist", "")));
    }
    const auto number = arguments_.value("partition");
    if (!number) return consumer.subscribe({*topic});
    const TopicPartition partition{*topic, parse_number<std::int32_t>(*number).value_or(0)};
    if (const auto assigned = consumer.assign({partition}); !assigned) return assigned;
    const auto usual = arguments_.has("from-beginning") ? "earliest" : "latest";
    const auto offset = arguments_.value_or("offset", usual);
    if (offset == "earliest") return consumer.seek_to_beginning(partition);
    if (offset == "latest") return consumer.seek_to_end(partition);
    return consumer.seek(partition, Offset(parse_number<std::int64_t>(offset).value_or(0)));
  }

  void read(Consumer& consumer) {
    const auto most = number("max-messages", -1);
    const auto patience = std::chrono::milliseconds(number("timeout-ms", -1));
    auto& node = run_.terminal.node;
    auto waits_since = node.now();
    while (most < 0 || count_ < most) {
      if (run_.terminal.is_interrupted()) {
        is_interrupted_ = true;
        return;
      }
      constexpr Duration glance = 500ms;  // chosen: how soon Ctrl-C is felt
      const auto waited = node.now() - waits_since;
      const auto records = consumer.poll(
          patience < Duration::zero() ? glance
                                      : std::clamp<Duration>(patience - waited, 0ms, glance));
      if (!records)
        return stop(exception_of(records.error().code) + ": " + records.error().message);
      if (!records->empty()) {
        take(consumer, *records, most);
        waits_since = node.now();
      } else if (patience >= Duration::zero() && node.now() - waits_since >= patience) {
        return stop("org.apache.kafka.common.errors.TimeoutException");
      }
    }
  }

  /// Prints what it still wants, and gives back the rest: it is not to be committed.
  void take(Consumer& consumer, const std::vector<ConsumerRecord>& records, std::int64_t most) {
    std::map<TopicPartition, Offset> left;
    for (const auto& record : records) {
      if (most >= 0 && count_ >= most) {
        left.try_emplace(record.partition, record.offset);
        continue;
      }
      ++count_;
      constexpr std::int64_t most_shown = 1000;  // chosen: nobody reads more of a terminal
      if (count_ <= most_shown) run_.print(line_of(record));
      if (count_ == most_shown + 1) run_.print(std::string(cut_off_line));
    }
    for (const auto& [partition, offset] : left) (void)consumer.seek(partition, offset);
  }

  std::string line_of(const ConsumerRecord& each) const {
    const auto& record = each.record;
    std::vector<std::string> parts;
    if (prints("timestamp")) parts.push_back(format("CreateTime:{}", record.timestamp));
    if (prints("partition")) parts.push_back(format("Partition:{}", each.partition.partition));
    if (prints("offset")) parts.push_back(format("Offset:{}", each.offset));
    if (prints("headers")) {
      std::vector<std::string> headers;
      for (const auto& header : record.headers)
        headers.push_back(format("{}:{}", header.key, text_of_bytes(header.value)));
      parts.push_back(headers.empty() ? "NO_HEADERS" : joined(headers, ","));
    }
    if (prints("key")) parts.push_back(text_of_bytes(record.key));
    if (prints("value", true)) parts.push_back(text_of_bytes(record.value));
    const auto separator = properties_.find("key.separator");
    return joined(parts, separator == properties_.end() ? "\t" : separator->second);
  }

  bool prints(std::string_view what, bool otherwise = false) const {
    const auto found = properties_.find(format("print.{}", what));
    return found == properties_.end() ? otherwise : found->second == "true";
  }

  std::int64_t number(std::string_view option, std::int64_t otherwise) const {
    return parse_number<std::int64_t>(arguments_.value_or(option, "")).value_or(otherwise);
  }

  void stop(std::string_view why) {
    run_.log("ERROR", "Error processing message, terminating consumer process: ",
             "kafka.tools.ConsoleConsumer$");
    run_.print(why);
  }

  void give_up(const Error& error) {
    run_.log("ERROR", "Unknown error when running consumer: ", "kafka.tools.ConsoleConsumer$");
    run_.print(format("{}: {}", exception_of(error.code), error.message));
    run_.answer.exit_code = 1;
  }

  ToolRun& run_;
  const ToolArguments& arguments_;
  std::map<std::string, std::string> properties_;
  std::int64_t count_ = 0;
  bool is_interrupted_ = false;
};

}  // namespace

Tool console_consumer_tool() {
  return {"kafka-console-consumer", consumer_options, complaint_with_help, consumer_refusal,
          [](ToolRun& run) { ConsoleConsumer(run).work(); }};
}

}  // namespace logquake::kafka::tools
