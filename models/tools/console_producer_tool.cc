// kafka-console-producer. Source: kafka.tools.ConsoleProducer of Kafka 3.7.0.
#include <array>
#include <utility>

#include "models/client/producer.h"
#include "models/tools/complaints.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto producer_options = std::to_array<ToolOption>({
    {"batch-size"},
    {"bootstrap-server"},
    {"broker-list"},
    {"compression-codec", Takes::perhaps_value},
    {"help", Takes::nothing},
    {"line-reader", Takes::value, false},
    {"max-block-ms"},
    {"max-memory-bytes"},
    {"max-partition-memory-bytes"},
    {"message-send-max-retries"},
    {"metadata-expiry-ms"},
    {"producer-property"},
    {"producer.config", Takes::value, false},
    {"property"},
    {"reader-config", Takes::value, false},
    {"request-required-acks"},
    {"request-timeout-ms"},
    {"retry-backoff-ms"},
    {"socket-buffer-size"},
    {"sync", Takes::nothing},
    {"timeout"},
    {"topic"},
    {"version", Takes::nothing},
});

/// The settings that its options stand for, and what counts without either.
struct ProducerSetting {
  std::string_view setting;
  std::string_view option;
  std::string_view otherwise;
};
constexpr auto producer_settings = std::to_array<ProducerSetting>({
    {"acks", "request-required-acks", "-1"},
    {"linger.ms", "timeout", "1000"},
    {"request.timeout.ms", "request-timeout-ms", "1500"},
    {"retries", "message-send-max-retries", "3"},
    {"retry.backoff.ms", "retry-backoff-ms", "100"},
    {"max.block.ms", "max-block-ms", "60000"},
    {"buffer.memory", "max-memory-bytes", "33554432"},
    {"batch.size", "batch-size", "16384"},
    {"metadata.max.age.ms", "metadata-expiry-ms", "300000"},
});

std::optional<ToolAnswer> producer_refusal(const ToolArguments& arguments) {
  if (arguments.has("help"))
    return with_help("This tool helps to read data from standard input and publish it to Kafka.");
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  if (!arguments.has("bootstrap-server") && !arguments.has("broker-list"))
    return with_help("Missing required option(s) [bootstrap-server]");
  return missing_option(arguments, {"topic"});
}

std::string size_of(const std::optional<Bytes>& bytes) {
  return bytes ? format("{} bytes", bytes->size()) : "null";
}

class ConsoleProducer {
 public:
  explicit ConsoleProducer(ToolRun& run)
      : run_(run), properties_(pairs_of(run.arguments.values("property"))) {}

  void work() {
    auto producer = Producer::create(run_.terminal.node, config());
    if (!producer) {
      run_.print(
          format("org.apache.kafka.common.config.ConfigException: {}", producer.error().message));
      run_.answer.exit_code = 1;
      return;
    }
    std::vector<std::pair<ProducerRecord, SendHandle>> sent;
    std::string trouble;
    for (std::size_t line = 0; line < run_.command.input.size() && trouble.empty(); ++line) {
      auto record = record_of(run_.command.input[line]);
      if (!record) {
        trouble = format(
            "org.apache.kafka.common.KafkaException: No key separator found on line number {}: "
            "'{}'",
            line + 1, run_.command.input[line]);
        break;
      }
      auto handle = producer->send(*record);
      if (run_.arguments.has("sync")) (void)handle.wait();
      sent.emplace_back(std::move(*record), std::move(handle));
    }
    producer->flush();
    for (const auto& [record, handle] : sent) {
      if (const auto outcome = handle.wait(); !outcome) tell(record, outcome.error());
    }
    if (!trouble.empty()) {
      run_.print(trouble);
      run_.answer.exit_code = 1;
    }
    producer->close(30s);
  }

 private:
  Config config() const {
    const bool is_new = run_.arguments.has("bootstrap-server");
    auto config = run_.client("console-producer", is_new ? "bootstrap-server" : "broker-list");
    for (const auto& [setting, option, otherwise] : producer_settings)
      config[std::string(setting)] = run_.arguments.value_or(option, otherwise);
    if (run_.arguments.has("compression-codec")) {
      const auto codec = run_.arguments.value_or("compression-codec", "");
      config["compression.type"] = codec.empty() ? "gzip" : codec;
    }
    for (const auto& [name, value] : pairs_of(run_.arguments.values("producer-property"))) {
      if (name != "bootstrap.servers") config[name] = value;
    }
    return config;
  }

  std::string property(const std::string& name, std::string_view otherwise) const {
    const auto found = properties_.find(name);
    return found == properties_.end() ? std::string(otherwise) : found->second;
  }

  /// Nothing where the line has no key although it needs one.
  std::optional<ProducerRecord> record_of(std::string_view line) const {
    ProducerRecord record{.topic = *run_.arguments.value("topic")};
    const auto marker = property("null.marker", "");
    const auto bytes_of = [&marker](std::string_view text) -> std::optional<Bytes> {
      if (!marker.empty() && text == marker) return std::nullopt;
      return to_bytes(text);
    };
    if (property("parse.key", "false") == "true") {
      const auto separator = property("key.separator", "\t");
      const auto at = line.find(separator);
      if (at != std::string_view::npos) {
        record.key = bytes_of(line.substr(0, at));
        line.remove_prefix(at + separator.size());
      } else if (property("ignore.error", "false") != "true") {
        return std::nullopt;
      }
    }
    record.value = bytes_of(line);
    return record;
  }

  void tell(const ProducerRecord& record, const Error& error) {
    run_.log("ERROR",
             format("Error when sending message to topic {} with key: {}, value: {} with error:",
                    record.topic, size_of(record.key), size_of(record.value)),
             "org.apache.kafka.clients.producer.internals.ErrorLoggingCallback");
    run_.print(format("{}: {}", exception_of(error.code), error.message));
  }

  ToolRun& run_;
  std::map<std::string, std::string> properties_;
};

}  // namespace

Tool console_producer_tool() {
  return {"kafka-console-producer", producer_options, complaint_with_help, producer_refusal,
          [](ToolRun& run) { ConsoleProducer(run).work(); }};
}

}  // namespace logquake::kafka::tools
