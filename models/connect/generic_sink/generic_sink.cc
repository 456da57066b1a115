#include "models/connect/generic_sink/generic_sink.h"

#include <utility>

#include "models/connect/facts.h"
#include "models/connect/generic_sink/sink_delivery.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

class GenericSinkConnector : public Connector {
 public:
  Status start(const Properties& properties) override {
    properties_ = properties;
    return {};
  }
  Result<std::vector<Properties>> task_configs(int max_tasks) override {
    return std::vector(static_cast<std::size_t>(max_tasks), properties_);
  }
  void stop() override {}

 private:
  Properties properties_;
};

class GenericSinkTask : public SinkTask {
 public:
  explicit GenericSinkTask(SinkTaskContext& context) : context_(context) {}

  Status start(const Properties& properties) override {
    properties_ = properties;
    return {};
  }

  Status put(const std::vector<SinkRecord>& records) override {
    for (const auto& record : records) {
      if (std::exchange(topic_, record.topic) != record.topic)
        delivery_ = delivery_of(properties_, topic_);
      if (delivery_.needs_primitive_key &&
          (record.key.is_null() || record.key.structure() != nullptr))
        return Error{ErrorCode::data,
                     format("{} needs a string or integer key as the document id; extract it with "
                            "ExtractField$Key, or set key.ignore=true",
                            delivery_.system)};
      if (!record.value.is_null() || delivery_.tombstones == SinkDelivery::Tombstones::written)
        continue;
      if (delivery_.tombstones == SinkDelivery::Tombstones::fail)
        return Error{ErrorCode::data,
                     format("the {} sink fails on a tombstone; set {}={}", delivery_.system,
                            delivery_.delete_setting, delivery_.delete_value)};
      if (delivery_.identity == SinkDelivery::Identity::key) report_ignored_delete(record);
    }
    return {};
  }

  void stop() override {}

 private:
  void report_ignored_delete(const SinkRecord& record) {
    SinkRecordSkipped fact{.connector = context_.id.connector,
                           .task = context_.id.task,
                           .partition = {record.original_topic, record.kafka_partition},
                           .offset = record.kafka_offset};
    fact.stage = "TASK_PUT";
    fact.by = delivery_.delete_setting;
    context_.node.record(fact, record.delivered);
  }

  SinkTaskContext& context_;
  Properties properties_;
  std::string topic_;      // of the last record
  SinkDelivery delivery_;  // for that topic
};

}  // namespace

bool is_generic_sink(std::string_view class_name) {
  const auto dot = class_name.rfind('.');
  return dot != std::string_view::npos && class_name.find("Sink", dot) != std::string_view::npos &&
         (class_name.find("Jdbc", dot) == std::string_view::npos ||
          class_name == generic_jdbc_sink || class_name.starts_with("io.aiven.")) &&
         !class_name.starts_with("io.confluent.connect.jdbc.") &&
         !class_name.starts_with("io.debezium.connector.jdbc.");
}

ConnectorClass generic_sink_class() {
  return {
      .plugin = {"logquake.GenericSink", ConnectorType::sink, "generic"},
      .task_class = "logquake.GenericSinkTask",
      .make_connector = [](ConnectorContext&) { return std::make_unique<GenericSinkConnector>(); },
      .make_sink_task =
          [](SinkTaskContext& context) { return std::make_unique<GenericSinkTask>(context); },
      .description = {.role = ConnectorDescription::Role::external_sink,
                      .target_of = [](const Properties& config,
                                      const std::string&) { return delivery_of(config).system; },
                      .is_idempotent =
                          [](const Properties& config) {
                            return delivery_of(config).identity == SinkDelivery::Identity::key;
                          }}};
}

}  // namespace logquake::connect
