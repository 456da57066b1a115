#include "models/services/work.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/services/facts.h"
#include "sim/base/format.h"
#include "sim/trace/source_line.h"

namespace logquake::services {
namespace {

Error failure_of(const database::SqlError& error) {
  return {ErrorCode::io_error, to_string(error)};
}

Error no_database() { return {ErrorCode::corrupt, "the service has no database"}; }

}  // namespace

database::Value parameter_of(const std::string& text) {
  const auto number = number_in(text);
  return number ? database::Value::integer(*number) : database::Value::text(text);
}

Status send_and_wait(ServiceInstance& instance, kafka::ProducerRecord record,
                     kafka::Producer* transaction) {
  auto* producer = instance.producer ? &*instance.producer : transaction;
  if (producer == nullptr && instance.service.is_transactional())
    return Error{ErrorCode::corrupt, "No transaction is in process"};
  if (producer == nullptr)
    return Error{ErrorCode::corrupt, "the service has no cluster to send to"};
  const EventSent sent{instance.service.name, instance.node.name(), record.topic,
                       record.value ? std::string(text_of(*record.value)) : "null"};
  const auto outcome = producer->send(std::move(record)).wait();
  if (!outcome) return Error{ErrorCode::unknown_outcome, to_string(outcome.error())};
  instance.node.record(sent);
  return {};
}

Work::Work(ServiceInstance& instance, std::string what, Fields given)
    : fields(std::move(given)),
      circumstances{{"instance", instance.node.name()}},
      instance_(instance),
      what_(std::move(what)) {
  if (instance.pool) session_.emplace(*instance.pool);
}

Status Work::perform(const Handler& handler) {
  const auto& service = instance_.service.name;
  node().record(WorkBegan{service, node().name(), what_, json_of(fields), record});
  auto done = handler(*this);
  session_.reset();
  node().record(WorkEnded{service, node().name(), what_, done ? "" : done.error().message, record,
                          has_acknowledged_early_});
  return done;
}

Result<database::ResultSet> Work::sql(std::string_view statement,
                                      const std::vector<std::string>& parameters,
                                      std::source_location at) {
  record_line(at);
  if (!session_) return no_database();
  std::vector<database::Value> values;
  values.reserve(parameters.size());
  for (const auto& text : parameters) values.push_back(parameter_of(text));
  auto result = session_->execute(statement, std::move(values));
  if (!result) return failure_of(result.error());
  return std::move(*result);
}

Status Work::begin() {
  if (!session_) return no_database();
  if (instance_.mistakes.autocommits) return {};
  const auto begun = session_->begin();
  return begun ? Status() : failure_of(begun.error());
}

Status Work::end_transaction(bool commits) {
  if (!session_) return no_database();
  const auto ended = commits ? session_->commit() : session_->rollback();
  if (!ended) return failure_of(ended.error());
  if (commits) node().record(TransactionCommitted{instance_.service.name, node().name(), what_});
  return {};
}

Status Work::commit(std::source_location at) {
  record_line(at);
  return end_transaction(true);
}

Status Work::rollback() { return end_transaction(false); }

Status Work::send(const std::string& topic, const std::optional<std::string>& key,
                  const Fields& event, std::source_location at) {
  record_line(at);
  return send_and_wait(instance_,
                       {.topic = topic,
                        .key = key ? std::optional(to_bytes(*key)) : std::nullopt,
                        .value = to_bytes(json_of(event))},
                       transaction);
}

Status Work::send_by_outbox(const std::string& topic, const std::optional<std::string>& key,
                            const Fields& event, std::source_location at) {
  record_line(at);
  if (!session_ || !instance_.service.relay_every)
    return Error{ErrorCode::corrupt, "the service has no outbox"};
  const auto written = session_->execute(
      format("INSERT INTO {}(topic, event_key, payload) VALUES(?, ?, ?)",
             instance_.service.outbox_table()),
      {database::Value::text(topic), key ? database::Value::text(*key) : database::Value(),
       database::Value::text(json_of(event))});
  return written ? Status() : failure_of(written.error());
}

void Work::acknowledge(std::source_location at) {
  record_line(at);
  has_acknowledged_ = true;
  on_acknowledge();
}

void Work::record_line(const std::source_location& at) {
  if (!records_lines) return;
  has_acknowledged_early_ |= has_acknowledged_;
  node().record(sim::SourceLineReached{at.file_name(), at.line()});
}

Result<Fields> Work::call(const std::string& service, const HttpRequest& request,
                          const CallOptions& options) {
  return instance_.balancer.call(service, request, options);
}

void Work::emit(const std::string& audience, const std::string& id) {
  node().record(Notified{node().name(), audience, id, false, instance_.events.emit(audience, id)});
}

Status Work::push(const std::string& audience, const std::string& id, const PushOptions& options) {
  const auto accepted = call_http(node(), std::string(push_node),
                                  {"/send",
                                   {{"audience", audience},
                                    {"id", id},
                                    {"ttl", std::to_string(options.time_to_live / 1ms)},
                                    {"collapse", options.collapse_key}}},
                                  CallOptions().timeout);
  if (!accepted) return accepted.error();
  node().record(Notified{node().name(), audience, id, true});
  return {};
}

}  // namespace logquake::services
