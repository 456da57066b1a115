#include "models/connect/worker/offset_requests.h"

#include <utility>

#include "models/client/admin.h"
#include "models/client/consumer.h"
#include "models/connect/worker/sink_offsets.h"
#include "models/connect/worker/task_clients.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration offsets_budget = 60s;  // chosen: as long as an API call of a client may take

HttpResponse answer_with(std::string body) {
  HttpResponse response;
  response.body = std::move(body);
  return response;
}

HttpResponse changed(std::string_view done) {
  const auto text = format(
      "The Connect framework-managed offsets for this connector have been {0} successfully. "
      "However, if this connector manages offsets externally, they will need to be manually {0} in "
      "the system that the connector uses.",
      done);
  return answer_with(to_json_text(Json::Object{{"message", text}}));
}

}  // namespace

HttpResponse OffsetRequests::show(const std::string& connector) {
  if (type_of(herder_.fold(), connector) == ConnectorType::sink) return show_group(connector);
  const auto read = herder_.offsets().read(connector, {}, offsets_budget);
  if (!read.ok()) return error_response(read.error());
  return answer_with(offsets_json(herder_.offsets().known(connector)));
}

HttpResponse OffsetRequests::show_group(const std::string& connector) {
  const auto fail = [&connector](const kafka::Error& cause) {
    return error_response(
        {ErrorCode::connect, format("Failed to retrieve consumer group offsets for sink connector "
                                    "{}: {}",
                                    connector, to_string(cause))});
  };
  const Properties config = *herder_.fold().connector_config(connector);
  const TaskId reader{connector, 0};
  const TaskClients clients{environment_.config, environment_.bootstrap, reader, config};
  auto admin = kafka::Admin::create(environment_.node, clients.admin());
  if (!admin.ok()) return fail(admin.error());
  const auto committed = admin->group_offsets(clients.consumer().at("group.id"));
  if (!committed.ok()) return fail(committed.error());
  std::vector<PartitionOffset> offsets;
  for (const auto& [partition, offset] : committed.value()) {
    PartitionOffset each;
    each.partition = Json::Object{{"kafka_partition", static_cast<int>(partition.partition)},
                                  {"kafka_topic", partition.topic}};
    each.offset = Json::Object{{"kafka_offset", offset.value()}};
    offsets.push_back(std::move(each));
  }
  return answer_with(offsets_json(offsets));
}

std::optional<Error> OffsetRequests::refusal(const std::string& connector) const {
  const ConfigFold& fold = herder_.fold();
  if (fold.target_state(connector) != TargetState::stopped || fold.task_count(connector) != 0) {
    return Error{
        ErrorCode::bad_request,
        format("Connectors must be in the STOPPED state before their offsets can be modified. "
               "This can be done for the specified connector by issuing a 'PUT' request to the "
               "'/connectors/{}/stop' endpoint",
               connector)};
  }
  return std::nullopt;
}

HttpResponse OffsetRequests::alter(const std::string& connector, std::string_view body) {
  const auto wanted = read_offsets(body);
  if (!wanted.ok()) return error_response(wanted.error());
  if (const auto refused = refusal(connector)) return error_response(*refused);
  if (type_of(herder_.fold(), connector) == ConnectorType::sink)
    return change_group(connector, wanted.value());
  if (const auto fenced = fence(connector); !fenced) return error_response(fenced.error());
  return write(connector, wanted.value(), "altered");
}

HttpResponse OffsetRequests::reset(const std::string& connector) {
  if (const auto refused = refusal(connector)) return error_response(*refused);
  if (type_of(herder_.fold(), connector) == ConnectorType::sink)
    return change_group(connector, std::nullopt);
  if (const auto fenced = fence(connector); !fenced) return error_response(fenced.error());
  const auto read = herder_.offsets().read(connector, {}, offsets_budget);
  if (!read.ok()) return error_response(read.error());
  auto offsets = herder_.offsets().known(connector);
  for (PartitionOffset& each : offsets) each.offset = Json();
  return write(connector, offsets, "reset");
}

HttpResponse OffsetRequests::write(const std::string& connector,
                                   const std::vector<PartitionOffset>& offsets,
                                   std::string_view done) {
  const auto written = environment_.config.is_exactly_once
                           ? write_in_transaction(connector, offsets)
                           : herder_.offsets().write(connector, offsets, offsets_budget);
  if (!written.ok()) return error_response(written.error());
  return changed(done);
}

Status OffsetRequests::fence(const std::string& connector) {
  if (!environment_.config.is_exactly_once || !herder_.fold().is_pending_fencing(connector))
    return {};
  const Status fenced =
      herder_.fence_producers(connector, herder_.fold().fenced_task_count(connector));
  return fenced ? herder_.configs().put_fencing(connector, 0) : fenced;
}

Status OffsetRequests::write_in_transaction(const std::string& connector,
                                            const std::vector<PartitionOffset>& offsets) {
  const WorkerConfig& worker = environment_.config;
  auto producer = kafka::Producer::create(
      environment_.node,
      worker.client_config(environment_.bootstrap, "connector-offset-producer-" + connector,
                           {{"transactional.id", format("{}-{}", worker.group_id, connector)}},
                           ""));
  auto done = producer ? producer->init_transactions() : producer.error();
  if (done) done = producer->begin_transaction();
  if (done) {
    herder_.offsets().send_with(*producer, connector, offsets);
    done = producer->commit_transaction();
  }
  return done ? Status() : connect_error("Failed to write offsets: " + to_string(done.error()));
}

HttpResponse OffsetRequests::change_group(
    const std::string& connector, const std::optional<std::vector<PartitionOffset>>& offsets) {
  const Properties config = *herder_.fold().connector_config(connector);
  const TaskId writer{connector, 0};
  const TaskClients clients{environment_.config, environment_.bootstrap, writer, config};
  auto admin = kafka::Admin::create(environment_.node, clients.admin());
  const Status status =
      admin.ok() ? change_sink_offsets(*admin, clients.consumer().at("group.id"), offsets)
                 : connect_error(admin.error().message);
  if (status) return changed(offsets ? "altered" : "reset");
  if (status.error().code == ErrorCode::bad_request) return error_response(status.error());
  return error_response(
      connect_error(format("Failed to {} consumer group offsets for connector {}: {}",
                           offsets ? "alter" : "reset", connector, status.error().message)));
}

}  // namespace logquake::connect
