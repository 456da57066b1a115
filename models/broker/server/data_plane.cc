#include "models/broker/server/data_plane.h"

#include <map>

#include "models/broker/described_settings.h"
#include "models/broker/server/faulty_dispatch.h"
#include "models/broker/server/group_requests.h"
#include "models/broker/server/shown_dispatch.h"
#include "models/broker/topic_facts.h"
#include "sim/base/same_text.h"

namespace logquake::kafka {

DataPlane::DataPlane(sim::Node& node, const Wiring& wiring)
    : config(wiring.current.broker()),
      logs(node, config, wiring.config_of),
      isr_requests(node, config, metadata,
                   [&controller = wiring.controller] { return controller.broker_epoch(); }),
      replicas(node, config, logs, metadata, wiring.propose),
      metadata_changed(node, "news from the controller"),
      groups(node, config, logs, group_services()),
      dispatcher(config.release),
      node_(node),
      current_(wiring.current),
      request_faults_(wiring.request_faults),
      creation_(node, config, wiring.control_plane),
      producer_ids_(node, wiring.control_plane, config.broker_id),
      finder_(metadata, creation_),
      transactions_(node, config, metadata, replicas, producer_ids_),
      verifier_(node, config, metadata),
      transaction_handler_{node,          config,        metadata,  replicas,
                           producer_ids_, transactions_, verifier_, groups},
      inspection_{config, logs, replicas},
      produce_(node, replicas, metadata, &verifier_),
      fetch_(node, config, replicas),
      offsets_(replicas),
      admin_(config, metadata, metadata_changed, wiring.controller, creation_,
             wiring.control_plane),
      configs_(current_, metadata, wiring.control_plane),
      partitions_(metadata, metadata_changed, wiring.controller),
      records_(node, replicas, metadata),
      shares_(node, {current_, metadata, replicas, groups.groups(), creation_, offsets_}) {
  replicas.listen_to_leadership(
      [this](const TopicPartition& partition, LeaderEpoch epoch, bool leads) {
        groups.on_leadership(partition, epoch, leads);
        transactions_.on_leadership(partition, epoch, leads);
        shares_.on_leadership(partition, epoch, leads);
      });
}

void DataPlane::listen(const std::string& cluster_id) {
  metadata_handler_ = std::make_unique<MetadataHandler>(config, metadata, creation_, cluster_id);
  serve();
  auto listener = node_.listen(static_cast<std::uint16_t>(config.port));
  if (!listener) node_.exit(format("it cannot listen at port {}", config.port));
  listener_ = std::move(*listener);
}

void DataPlane::set_offsets_partitions(std::int32_t count) {
  groups.set_partition_count(count);
  finder_.set_partition_count(count);
}

void DataPlane::start_accepting() {
  node_.spawn("acceptor", [this] { accept(listener_); });
}

void DataPlane::close() {
  is_closed_ = true;
  replicas.stop_fetching();
  (void)logs.shutdown();
}

std::string DataPlane::record_settings(const std::string& entity) {
  SettingsObeyed obeyed{.broker = config.broker_id, .entity = entity};
  auto settings = entity == broker_entity(std::nullopt) ? current_.of_all() : current_.own();
  if (const auto of_topics = topic_entity(""); entity.starts_with(of_topics)) {
    obeyed.topic = entity.substr(of_topics.size());
    settings = current_.of_topic(*obeyed.topic);
    obeyed.configs = described_settings(config, settings);
  }
  obeyed.settings = text_of_settings(settings);
  node_.record(obeyed);
  return obeyed.topic.value_or("");
}

GroupServices DataPlane::group_services() {
  return {.append =
              [this](const TopicPartition& partition, const RecordData& records, Duration timeout) {
                return replicas.append_and_wait(partition, records, timeout);
              },
          .exists =
              [this](const TopicPartition& partition) {
                return metadata.partition(partition) != nullptr;
              },
          .topics =
              [this] {
                std::map<std::string, GroupTopic> topics;
                for (const auto& [name, topic] : metadata.topics())
                  topics[name] = {topic.id, static_cast<std::int32_t>(topic.partitions.size())};
                return topics;
              },
          .append_in_epoch =
              [this](const TopicPartition& partition, LeaderEpoch epoch, const RecordData& records,
                     Duration timeout) {
                return replicas.append_and_wait(partition, records, timeout,
                                                {.leader_epoch = epoch});
              }};
}

void DataPlane::serve() {
  dispatcher.serve_raw(
      ApiKey::produce, [this](const sim::Payload& body, const RequestContext& context) {
        const auto* request = body.as<ProduceRequest>();
        if (request == nullptr) return Answer{Answer::Kind::close, {}};
        auto response = produce_.handle(*request, context.client_id, context.api_version);
        if (request->acks != 0)
          return Answer{Answer::Kind::respond, sim::Payload(std::move(response))};
        return Answer{has_error(response) ? Answer::Kind::close : Answer::Kind::silent, {}};
      });
  serve_with<FetchRequest>(fetch_);
  serve_with<ListOffsetsRequest>(offsets_);
  serve_with<OffsetForLeaderEpochRequest>(offsets_);
  serve_with<MetadataRequest>(*metadata_handler_);
  serve_with<DescribeClusterRequest>(*metadata_handler_);
  serve_with<DescribeTopicPartitionsRequest>(*metadata_handler_);
  serve_with<CreateTopicsRequest>(admin_);
  serve_with<DeleteTopicsRequest>(admin_);
  serve_with<DescribeConfigsRequest>(configs_);
  serve_with<AlterConfigsRequest>(configs_);
  serve_with<IncrementalAlterConfigsRequest>(configs_);
  serve_with<CreatePartitionsRequest>(partitions_);
  serve_with<ElectLeadersRequest>(partitions_);
  serve_with<AlterPartitionReassignmentsRequest>(partitions_);
  serve_with<ListPartitionReassignmentsRequest>(partitions_);
  serve_with<DeleteRecordsRequest>(records_);
  serve_with<DescribeTransactionsRequest>(transactions_);
  serve_with<ListTransactionsRequest>(transactions_);
  serve_with<DescribeProducersRequest>(inspection_);
  serve_with<DescribeLogDirsRequest>(inspection_);
  transaction_handler_.serve(dispatcher);
  serve_groups(dispatcher, finder_, groups);
  shares_.serve(dispatcher);
}

void DataPlane::accept(sim::Listener& listener) {
  std::map<std::string, std::int64_t>
      connections;  // so far, by peer: names stay the same when others come and go
  for (std::int64_t serial = 1;; ++serial) {
    auto accepted = listener.accept();
    if (!accepted) return;
    const std::string host = accepted->peer().host;
    const auto number = ++connections[host];
    auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
    node_.spawn(format("connection-{}-{}", host, number), [this, host, connection, serial] {
      serve(*connection, {.client_host = host, .connection = serial});
      if (!is_closed_) shares_.on_disconnect(serial);
    });
  }
}

// One request at a time, answers in order (K-WIRE-7).
void DataPlane::serve(sim::Connection& connection, RequestContext context) {
  std::optional<std::pair<ApiKey, std::int16_t>> previous;  // a connection mostly repeats one API

  while (true) {
    const auto message = connection.receive(config.connections_max_idle);
    if (!message || is_closed_) return;
    const auto* request = message->as<RequestEnvelope>();
    if (request == nullptr) return;
    if (!same_text(context.client_id, request->client_id)) context.client_id = request->client_id;
    if (const std::pair api(request->api_key, request->api_version);
        std::exchange(previous, api) != api)
      context.api_version = dispatcher.negotiated_version(*request);
    Answer answer =
        !request_faults_ || request_faults_->all().empty()
            ? dispatch_shown(node_, dispatcher, *request, context)
            : FaultyDispatch{node_, connection, *request_faults_, dispatcher, fetch_}.dispatch(
                  *request, context);
    if (answer.kind == Answer::Kind::close) return;
    if (answer.kind == Answer::Kind::silent) continue;
    const auto sent = connection.send(ResponseEnvelope{.correlation_id = request->correlation_id,
                                                       .body = std::move(answer.body)});
    if (!sent) return;
  }
}

}  // namespace logquake::kafka
