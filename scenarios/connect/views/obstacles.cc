#include "scenarios/connect/views/obstacles.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/broker/topic_facts.h"
#include "models/client/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_url.h"
#include "models/database/values/error_texts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/base/suggestion.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void Obstacles::Connector::configure(const std::map<std::string, std::string>& config) {
  const auto text = config.find("connection.url");
  if (text == config.end()) return;
  const auto url = connect::parse_jdbc_url(text->second, connect::driver_properties(config));
  if (!url) return;
  host = url->host;
  has_socket_timeout = url->socket_timeout.value_or(Duration::max()) != Duration::max();
}

void Obstacles::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<
      database::ConnectionOpened, connect::ConnectorConfigured, connect::TasksCommitted,
      connect::TablesListed, connect::QueryStarted, connect::QueryRetried,
      connect::ConnectorRemoved, connect::SinkPartitionsAssigned, connect::SinkPutCompleted,
      connect::SinkRowsWritten, connect::SinkRecordSkipped, connect::SourceRecordSkipped,
      connect::TaskFailed, connect::StatusWritten, connect::SinkPutRetried,
      connect::DatabaseUnreachable, connect::StreamingBegan, connect::WorkerFailed,
      connect::WorkerStarted, kafka::TopicRefused, kafka::TopicCreated, kafka::ProduceRefused,
      kafka::ProduceAcknowledged, kafka::client::RecordFailed, kafka::GroupStateChanged,
      kafka::client::PartitionsAssigned, sim::NodeLostPower, sim::NodeStarted, sim::NodeExited,
      connect::TaskStarted, connect::TaskCancelled, connect::SlotUnavailable,
      connect::PlaceholderUsed>();
  tasks_.on_fact(event);
  enum Source : std::uint8_t { unseen, of_connect, of_database, of_broker, of_others };
  auto& source = sources_[event.type->kind_hash];
  if (source == unseen) {
    const auto kind = event.kind();
    source = kind.starts_with("connect.") || kind.starts_with("jdbc-") || kind.starts_with("cdc.")
                 ? of_connect
             : kind.starts_with("database.") ? of_database
             : kind.starts_with("broker.")   ? of_broker
                                             : of_others;
  }
  if (source == of_connect) {
    on_connect_fact(event);
  } else if (source == of_database) {
    if (event.as<database::ConnectionOpened>() != nullptr)
      databases_.insert(std::string(event.node_name));
  } else if (source == of_broker) {
    on_broker_fact(event);
  } else {
    on_group_fact(event);
  }
}

// Whatever a task says, it does not wait.
void Obstacles::end_silence(const sim::TraceEvent& event) {
  const auto heard = [&](const std::string& connector) { connectors_[connector].silence.reset(); };
  if (const auto* query = event.as<connect::QueryStarted>()) {
    heard(query->connector);
  } else if (const auto* again = event.as<connect::QueryRetried>()) {
    heard(again->connector);
  } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    heard(put->connector);
  } else if (const auto* retried = event.as<connect::SinkPutRetried>()) {
    heard(retried->connector);
  } else if (const auto* unreachable = event.as<connect::DatabaseUnreachable>()) {
    // A source's table monitor has a connection of its own, and says nothing of the task.
    if (connectors_[unreachable->connector].type != "source") heard(unreachable->connector);
  } else if (const auto* failed = event.as<connect::TaskFailed>()) {
    heard(failed->connector);
  } else if (const auto* started = event.as<connect::TaskStarted>()) {
    heard(started->connector);
  } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
    auto& silence = connectors_[cancelled->connector].silence;
    if (silence && connectors_[cancelled->connector].may_hang) ended_silences_.push_back(*silence);
    silence.reset();
  }
}

void Obstacles::on_connect_fact(const sim::TraceEvent& event) {
  end_silence(event);
  if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    connectors_[configured->connector].type = configured->type;
    connectors_[configured->connector].is_removed = false;
    connectors_[configured->connector].configure(configured->config);
  } else if (const auto* committed = event.as<connect::TasksCommitted>()) {
    auto& lacks_tasks = connectors_[committed->connector].lacks_tasks;
    lacks_tasks.reset();
    if (committed->inconsistent) {
      lacks_tasks = Obstacle{
          Phrase("connector {} runs without tasks: the config topic has a commit record with no "
                 "task configurations before it, which happens if the commit is written twice",
                 committed->connector),
          {event.id}};
    }
  } else if (const auto* listed = event.as<connect::TablesListed>()) {
    auto& connector = connectors_[listed->connector];
    connector.tables = {listed->tables.begin(), listed->tables.end()};
  } else if (const auto* query = event.as<connect::QueryStarted>()) {
    connectors_[query->connector].tables.insert(query->table);
  } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
    connectors_[removed->connector].is_removed = true;
  } else if (const auto* assigned = event.as<connect::SinkPartitionsAssigned>()) {
    for (const auto& partition : assigned->partitions)
      connectors_[assigned->connector].topics.insert(partition.topic);
  } else if (const auto* written = event.as<connect::SinkRowsWritten>()) {
    if (written->without_row == 0) return;
    connectors_[written->connector].adds_no_rows = Obstacle{
        Phrase("the sink {} only updates existing rows (insert.mode=update)", written->connector),
        {event.id}};
  } else if (const auto* skipped = event.as<connect::SinkRecordSkipped>()) {
    connectors_[skipped->connector].skips = Obstacle{skipped->sentence(), {event.id}};
  } else if (const auto* dropped = event.as<connect::SourceRecordSkipped>()) {
    connectors_[dropped->connector].skips = Obstacle{dropped->sentence(), {event.id}};
  } else if (const auto* status = event.as<connect::StatusWritten>()) {
    if (status->task) return;
    auto& rest = connectors_[status->connector].rest;
    rest.reset();
    if (status->status == "PAUSED" || status->status == "STOPPED") {
      rest = Obstacle{Phrase("connector {} is {} on request", status->connector, status->status),
                      {event.id}};
    }
  } else if (const auto* waits = event.as<connect::SlotUnavailable>()) {
    slot_wait_ = Obstacle{waits->sentence(), {event.id}};
  } else if (event.as<connect::PlaceholderUsed>() != nullptr) {
    has_placeholders_ = true;
  } else if (const auto* stream = event.as<connect::StreamingBegan>()) {
    connectors_[stream->connector].reads_log = true;
    connectors_[stream->connector].silence.reset();
  } else if (const auto* worker = event.as<connect::WorkerFailed>()) {
    worker_ = Obstacle{Phrase("the worker {} cannot start: {}", worker->worker, worker->reason),
                       {event.id}};
  } else if (event.as<connect::WorkerStarted>() != nullptr) {
    worker_.reset();
  }
}

void Obstacles::on_broker_fact(const sim::TraceEvent& event) {
  if (const auto* uncreated = event.as<kafka::TopicRefused>()) {
    refused_topics_[uncreated->topic] = Obstacle{uncreated->sentence(), {event.id}};
  } else if (const auto* created = event.as<kafka::TopicCreated>()) {
    refused_topics_.erase(created->topic);
  } else if (const auto* refused = event.as<kafka::ProduceRefused>()) {
    refused_[refused->partition] =
        Obstacle{Phrase("broker {} rejects records for {}: {}", refused->broker, refused->partition,
                        refused->error),
                 {event.id}};
    invalid_.erase(refused->partition);
    if (refused->error == name_of(kafka::ErrorCode::invalid_record))
      invalid_.insert(refused->partition);
  } else if (const auto* acknowledged = event.as<kafka::ProduceAcknowledged>()) {
    refused_.erase(acknowledged->partition);
  }
}

void Obstacles::on_group_fact(const sim::TraceEvent& event) {
  if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    // Only the response says what is invalid, such as a record without a key in a compacted topic.
    const auto refused = refused_.find(failed->partition);
    if (refused != refused_.end() && invalid_.erase(refused->first) > 0)
      refused->second.why += ": " + failed->message;
  } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    groups_.insert(changed->group);
    if (changed->to == "Stable") {
      states_.erase(changed->group);
    } else {
      states_[changed->group] =
          Obstacle{Phrase("the group has been in state {} since {}{}{}", changed->to,
                          to_text(event.at), changed->why.empty() ? "" : ": ", changed->why),
                   {event.id}};
    }
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    machines_[assigned->group] = event.node_name;
    states_.erase(
        assigned->group);  // a new coordinator loads a stable group without a state change
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    if (!databases_.contains(dark->node)) return;
    for (auto& [name, connector] : connectors_) {
      if (connector.reads_log) continue;  // it misses the server's heartbeats
      const bool uses_another = connector.host != dark->node && databases_.contains(connector.host);
      if (uses_another && connector.silence) continue;
      connector.may_hang = !uses_another && !connector.has_socket_timeout;
      connector.silence =
          Obstacle{Phrase("connector {} waits forever for a response from {}, which lost power: "
                          "its connection.url has no socketTimeout (C-DB-90)",
                          name, dark->node),
                   {event.id}};
    }
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    // A worker that was stopped in order is back; a consumer's program ends again of the same.
    if (started->node.starts_with("connect-")) exits_.erase(started->node);
  } else if (const auto* exited = event.as<sim::NodeExited>()) {
    exits_[exited->node] =
        Obstacle{Phrase("the process on {} exited: {}", exited->node, exited->why), {event.id}};
  }
}

std::optional<Obstacle> Obstacles::of_connector(const std::string& type,
                                                const std::string& served) const {
  if (worker_) return worker_;
  const auto serves = [&](const Connector& each) {
    return each.tables.contains(served) || each.topics.contains(served);
  };
  const bool is_known = std::any_of(connectors_.begin(), connectors_.end(),
                                    [&](const auto& entry) { return serves(entry.second); });
  for (const auto& [name, connector] : connectors_) {
    const bool is_asked = is_known ? serves(connector) : connector.type == type;
    if (auto obstacle = is_asked ? of_named(name) : std::nullopt) return obstacle;
  }
  return std::nullopt;
}

Obstacle Obstacles::of_row(const RowTracker& rows, const std::string& key) const {
  const auto& route = rows.route();
  if (const auto* conflict = rows.conflict_of(key)) {
    return {Phrase("its upsert overwrote the row {}={} of {}, which has the same {}: an upsert "
                   "matches on any unique key, not only on {} (C-JSI-21)",
                   route.key, conflict->changed, route.to,
                   conflict->shared.empty() ? "values" : conflict->shared, route.key),
            {conflict->fact}};
  }
  const auto& places = rows.source().at(key).places;
  switch (rows.stage_of(key)) {
    case RowTracker::Stage::committed: {
      if (auto known = of_connector("source", std::string(table_read(route)))) return *known;
      return {Phrase("no query of the source connector has returned it")};
    }
    case RowTracker::Stage::read: {
      if (auto known = of_connector("source", std::string(table_read(route)))) return *known;
      if (auto known = of_topic(rows.topic())) return *known;
      if (!rows.source().at(key).transacted.empty())
        return {Phrase("the source connector has sent it, but has not committed its transaction")};
      return {Phrase("the source connector has read it, but Kafka has not acknowledged it")};
    }
    case RowTracker::Stage::stored: {
      const auto& place = places.back();
      if (auto known = of_connector("sink", place.partition.topic)) return *known;
      for (const auto& group : sink_groups()) {
        if (auto known = of_group(group)) {
          known->why = Phrase("the sink's group {} has not consumed it: {}", group, known->why);
          return *known;
        }
      }
      const auto unread = why_unread(place.partition.topic);
      return {Phrase("it is at offset {} of {}, and {}", place.offset, place.partition,
                     unread.value_or(Phrase("no sink has written it"))),
              {place.fact},
              !unread};
    }
    case RowTracker::Stage::written:
      for (const auto& [name, connector] : connectors_) {
        if (connector.adds_no_rows && connector.topics.contains(places.back().partition.topic))
          return *connector.adds_no_rows;
      }
      return {Phrase("the sink reports that it has written offset {} of {}, but the row is not in "
                     "the table",
                     places.back().offset, places.back().partition),
              {places.back().fact}};
  }
  return {};
}

std::optional<Phrase> Obstacles::why_unread(const std::string& topic) const {
  std::vector<std::string> read;
  for (const auto& [name, connector] : connectors_) {
    if (connector.type == "sink")
      read.insert(read.end(), connector.topics.begin(), connector.topics.end());
  }
  if (read.empty() || std::find(read.begin(), read.end(), topic) != read.end()) return std::nullopt;
  return Phrase("no sink reads that topic: the sinks read {}", quoted_list(read));
}

std::optional<Obstacle> Obstacles::of_topic(const std::string& topic) const {
  if (const auto found = refused_topics_.find(topic); found != refused_topics_.end())
    return found->second;
  std::optional<Obstacle> latest;
  for (const auto& [partition, refusal] : refused_) {
    if (partition.topic == topic && (!latest || latest->facts < refusal.facts)) latest = refusal;
  }
  return latest;
}

std::optional<Obstacle> Obstacles::of_sink(const std::string& topic) const {
  if (auto known = of_connector("sink", topic)) return known;
  for (const auto& [name, connector] : connectors_) {
    if (connector.adds_no_rows && connector.topics.contains(topic)) return connector.adds_no_rows;
    if (connector.skips && connector.topics.contains(topic)) return connector.skips;
  }
  return std::nullopt;
}

std::optional<Obstacle> Obstacles::of_sources() const {
  if (auto known = of_connector("source", {})) return known;
  for (const auto& [name, connector] : connectors_) {
    if (connector.skips && connector.type == "source") return connector.skips;
  }
  return std::nullopt;
}

std::optional<Obstacle> Obstacles::of_named(const std::string& connector) const {
  const auto found = connectors_.find(connector);
  if (worker_ || found == connectors_.end()) return worker_;
  const auto status = status_of(connector);
  if (status.state == report::LinkState::working) return std::nullopt;
  return Obstacle{status.error, {status.fact}};
}

report::LinkStatus Obstacles::status_of(const std::string& name) const {
  using enum report::LinkState;
  const auto& connector = connectors_.at(name);
  const auto title = connector.type + " " + name;
  const auto with = [&title](report::LinkState state, const Obstacle& obstacle) {
    return report::LinkStatus{
        .link = title, .state = state, .error = obstacle.why, .fact = obstacle.facts.front()};
  };
  if (connector.rest) return with(waiting, *connector.rest);
  if (connector.lacks_tasks) return with(failed, *connector.lacks_tasks);
  auto status = tasks_.history().status(name);
  if (status.state != failed && connector.silence && connector.may_hang) {
    status = with(waiting, *connector.silence);
    status.waits_forever = true;
    status.allowed_by = Phrase::translatable(excuses::no_socket_timeout.allowed_by);
  }
  status.link = title;
  status.needs_backlog = false;  // Connect does not restart or replace a FAILED task
  return status;
}

std::vector<report::LinkStatus> Obstacles::links() const {
  std::vector<report::LinkStatus> all;
  for (const auto& [name, connector] : connectors_) {
    if (!connector.is_removed && !connector.type.empty()) all.push_back(status_of(name));
  }
  return all;
}

bool is_invalid_json(const std::string& reason) {
  return database::error_texts::has(reason, database::error_texts::invalid_json);
}

bool Obstacles::rejects_placeholder(const std::string& topic) const {
  const auto obstacle = has_placeholders_ ? of_sink(topic) : std::nullopt;
  return obstacle && is_invalid_json(obstacle->why);
}

bool Obstacles::lacks_tasks(const std::string& connector) const {
  const auto found = connectors_.find(connector);
  return found != connectors_.end() && found->second.lacks_tasks.has_value();
}

std::vector<std::string> Obstacles::silent_connectors() const {
  std::vector<std::string> names;
  for (const auto& [name, connector] : connectors_) {
    if (connector.silence) names.push_back(name);
  }
  return names;
}

std::vector<std::string> Obstacles::sink_groups() const {
  std::vector<std::string> groups;
  for (const auto& [name, connector] : connectors_) {
    if (connector.type == "sink") groups.push_back("connect-" + name);
  }
  return groups;
}

std::optional<Obstacle> Obstacles::of_group(const std::string& group) const {
  if (const auto offsets = refused_topics_.find(std::string(kafka::offsets_topic));
      offsets != refused_topics_.end()) {
    return Obstacle{Phrase("the group has no coordinator: {}", offsets->second.why),
                    offsets->second.facts};
  }
  if (const auto state = states_.find(group); state != states_.end()) return state->second;
  const auto machine = machines_.find(group);
  for (const auto& [node, exit] : exits_) {
    const bool is_its =
        machine != machines_.end() ? machine->second == node : node.starts_with("consumer-");
    if (is_its) return exit;
  }
  if (!groups_.contains(group))
    return Obstacle{Phrase("the group has never reached a coordinator")};
  return std::nullopt;
}

}  // namespace logquake::scenario
