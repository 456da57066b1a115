#include "scenarios/connect/ledger/connectors.h"

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/data/json.h"
#include "models/connect/generic_sink/sink_delivery.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/database/values/error_texts.h"
#include "models/database/values/key_label.h"
#include "reports/stored_names.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/plan/pipeline.h"
#include "scenarios/connect/views/wal_capture.h"
#include "sim/base/ascii.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {
namespace {

template <class Skipped>
Outcome outcome_of_skip(const Skipped& skipped, const Connector* connector, sim::EventId fact) {
  if (skipped.error.empty() && skipped.stage == "TASK_PUT")
    return {Column::stale,
            {excuses::dropped_delete, skipped.by},
            Phrase("{} ignores tombstones, so deleted keys stay in its target", skipped.connector),
            fact};
  if (skipped.error.empty()) {
    return {Column::removed,
            {std::is_same_v<Skipped, connect::SinkRecordSkipped> ? excuses::sink_filter
                                                                 : excuses::source_filter,
             "transforms." + skipped.by},
            Phrase("the transformation {} of {} drops them", skipped.by, skipped.connector),
            fact};
  }
  const bool is_tolerated = connector == nullptr || connector->setting("errors.tolerance") == "all";
  return {Column::lost, is_tolerated ? excuses::tolerated_error : causes::none,
          Phrase("they fail in {}, and {} skips them", skipped.by.substr(skipped.by.rfind('.') + 1),
                 skipped.connector),
          fact};
}

}  // namespace

std::string Connector::setting(const std::string& key, std::string_view otherwise) const {
  const auto value = lower_case(trimmed_value(placed.value(key)));
  return value.empty() ? std::string(otherwise) : value;
}

std::string Connector::group() const {
  const auto own = placed.value("consumer.override.group.id");
  return own.empty() ? "connect-" + placed.name : own;
}

std::string incrementing_column(const Connector& source) {
  return std::string(trimmed_value(source.placed.value("incrementing.column.name")));
}

Connectors::Connectors(const ClusterSettings& cluster, Topics& topics, Readers& readers,
                       const Databases& databases)
    : cluster_(cluster), topics_(topics), readers_(readers), databases_(databases) {
  if (std::ranges::any_of(cluster.databases, has_wal)) wal_ = shared_wal_captures(cluster);
}

void Connectors::assume_servers(const Server* of_sources, const Server* of_sinks) {
  source_server_ = of_sources;
  sink_server_ = of_sinks;
  for (auto& [name, connector] : connectors_)
    connector.server = connector.placed.is_source() ? of_sources : of_sinks;
}

Connector& Connectors::add_observed(const PlacedConnector& placed) {
  wal_.reset();
  configure({.connector = placed.name, .config = placed.config}, {});
  auto& connector = connectors_.at(placed.name);
  connector.outside.emplace();
  return connector;
}

void Connectors::on_fact(const sim::TraceEvent& event) {
  if (wal_) wal_->on_fact(event);
  transactions_.on_fact(event);
  for (const auto& commit : transactions_->just_committed()) {
    if (auto* source = find(commit.records.front().connector)) source->has_committed = true;
  }
  // Looked up once for each type, because comparing the kind of every fact is slow.
  kinds_.pass(event, [&] {
    event.subscribe_to<connect::DeadLetterAnswered>();
    const auto* known = handlers_.find(event.type->kind_hash);
    const auto handler =
        known != nullptr ? *known : handlers_[event.type->kind_hash] = handler_of(event);
    event.was_read = handler != nullptr;
    if (handler != nullptr) (this->*handler)(event);
  });
}

Connectors::Handler Connectors::handler_of(const sim::TraceEvent& event) {
  const auto kind = event.kind();
  if (kind.starts_with("connect.sink-") || kind.starts_with("jdbc-sink.") ||
      event.as<connect::DeadLetterAnswered>() != nullptr)
    return &Connectors::on_sink_fact;
  if (kind.starts_with("connect.") || kind.starts_with("jdbc-") || kind.starts_with("cdc."))
    return &Connectors::on_source_fact;
  return event.type->level >= sim::Level::info ? &Connectors::on_other_fact : nullptr;
}

void Connectors::configure(const connect::ConnectorConfigured& fact, sim::EventId id) {
  auto& connector = connectors_[fact.connector];
  connector.is_removed = false;
  const auto config = connect::config_as_read(fact.config);
  if (connector.placed.config == config) return;  // each worker reads it
  if (!connector.placed.config.empty()) connector.reconfigured = id;
  if (!connector.placed.config.empty() && !connector.declared)
    connector.declared = connector.placed;
  connector.placed.name = fact.connector;
  connector.placed.config = config;
  connector.placed.locate(cluster_.settings());
  connector.description = &connector.placed.description();
  connector.title = title_of_connector(connector.placed);
  if (connector.cdc) connector.former_settings.emplace(id, *connector.cdc);
  connector.cdc.reset();
  if (connector.placed.is_log_based()) {
    if (auto settings = connect::CdcSettings::of(fact.config)) connector.cdc = *std::move(settings);
  }
  connector.wal = wal_ && connector.cdc ? (*wal_)->find(fact.connector) : nullptr;
  const auto login = connector.placed.login();
  const auto address = cluster_.resolve_database(login ? login->host_and_port : "");
  const auto* assumed = connector.placed.is_source() ? source_server_ : sink_server_;
  const auto* server = login && address ? databases_.find(address->host) : assumed;
  if (connector.server != nullptr && server != connector.server) {
    connector.moved = id;
    connector.former_server = connector.server;
    connector.reached_on_former = std::exchange(connector.reached, 0);
  }
  connector.server = server;
  if (connector.cdc) {
    for (auto& topic : connector.description->own_topics(config)) topics_.leave_out(topic);
  }
}

void Connectors::on_source_fact(const sim::TraceEvent& event) {
  const auto of = [this](const auto* fact) {
    return fact == nullptr ? nullptr : find(fact->connector);
  };
  if (const auto* record = event.as<connect::RecordRead>()) {
    read(*record, event.id);
    if (auto* source = of(record); source != nullptr && source->started_on != event.node)
      source->may_overlap = true;
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    if (transactions_->acknowledged_in() && of(produced))
      of(produced)->transactions = &*transactions_;
    auto* row = take_open(produced->read);
    const auto* records = topics_.partition(produced->partition);
    if (row == nullptr || records == nullptr) return;
    row_topics_.insert(records->topic);
    row->partition = records;
    row->acknowledged = event.at;
    row->record = records->last_acknowledged;  // the producer has stated it just before
  } else if (const auto* asked = event.as<connect::QueryStarted>()) {
    query(*asked);
  } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>()) {
    if (auto* row = take_open(skipped->read))
      row->skipped = outcome_of_skip(*skipped, find(skipped->connector), event.id);
  } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    configure(*configured, event.id);
  } else if (auto* removed = of(event.as<connect::ConnectorRemoved>())) {
    removed->is_removed = true;
  } else if (auto* started = of(event.as<connect::TaskStarted>())) {
    ++started->lives;
    started->started_on = event.node;
  } else if (event.as<connect::TaskStopped>() || event.as<connect::TaskFailed>()) {
    lose_letters_of(event.node);
  } else if (auto* interrupted = of(event.as<connect::CaptureInterrupted>())) {
    ++interrupted->lives;
  } else if (const auto* status = event.as<connect::StatusWritten>(); of(status) && !status->task) {
    of(status)->is_at_rest = status->status == "PAUSED" || status->status == "STOPPED";
  } else if (auto* signalled = of(event.as<connect::TableSnapshotted>())) {
    signalled->signalled = event.id;
    signalled->signalled_tables.insert(event.as<connect::TableSnapshotted>()->table);
    if (signalled->server != nullptr)
      signalled->signalled_commit = signalled->server->last_commit();
  } else if (const auto* taken = event.as<connect::SnapshotTaken>(); of(taken)) {
    auto& source = *of(taken);
    if (source.server == nullptr) return;
    const auto commit = source.server->commit_before({taken->file, taken->position}, taken->gtids);
    // A cancelled task can complete its snapshot after its replacement has completed a newer one.
    const bool is_overtaken = source.former_server == nullptr && !source.snapshots.empty() &&
                              commit < source.snapshots.back();
    if (source.transactions != nullptr && (source.started_on != event.node || is_overtaken))
      return;  // a fenced zombie

    // After an aborted snapshot this is the first one, so no change falls between two.
    if (source.transactions != nullptr && !source.has_committed) source.snapshots.clear();
    source.snapshots.push_back(is_overtaken ? source.snapshots.back() : commit);
  } else if (const auto* began = event.as<connect::StreamingBegan>(); of(began)) {
    auto& source = *of(began);
    const bool is_placed = source.server != nullptr && !began->file.empty() && !source.has_moved();
    source.reached = is_placed ? source.server->commit_before({began->file, began->position}) : 0;
  } else {
    on_offset_fact(event);
  }
}

void Connectors::on_offset_fact(const sim::TraceEvent& event) {
  const auto of = [this](const auto* fact) {
    return fact == nullptr ? nullptr : find(fact->connector);
  };
  if (const auto* stored = event.as<connect::SourceOffsetsCommitted>(); of(stored)) {
    of(stored)->offsets.store(*stored);
  } else if (const auto* loaded = event.as<connect::SourceOffsetLoaded>(); of(loaded)) {
    auto& source = *of(loaded);
    const bool may_be_overwritten =
        loaded->source_offset != "null" && (source.may_overlap || source.has_late_writes);
    source.has_ignored_offset |= source.offsets.is_outdated(*loaded, event.node) &&
                                 !may_be_overwritten && source.transactions == nullptr &&
                                 !may_have_lost_offsets();
  } else if (event.as<connect::Assigned>() != nullptr) {
    for (auto& [name, source] : connectors_) source.offsets.assign(event.node);
  } else if (auto* failed = of(event.as<connect::OffsetCommitFailed>())) {
    failed->has_late_writes = true;
  } else if (auto* cancelled = of(event.as<connect::TaskCancelled>())) {
    cancelled->has_late_writes = true;
  }
}

bool Connectors::may_have_lost_offsets() const {
  const auto& history = topics_.history();
  const auto& logs = history.logs().partitions();
  return !logs.contains({offsets_topic_, 0}) || std::ranges::any_of(logs, [&](const auto& each) {
    return each.first.topic == offsets_topic_ && (history.excuse(each.first) != nullptr ||
                                                  history.excuse_from(each.first, {}) != nullptr);
  });
}

void Connectors::on_sink_fact(const sim::TraceEvent& event) {
  const auto visit = [this](const auto& fact, auto each) {
    if (const auto* sink = find(fact.connector))
      readers_.visit(sink->group(), fact.partition, each);
  };
  using Records = const PartitionRecords&;
  if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    auto& skipped = skipped_[{put->connector, put->partition}];
    visit(*put, [&](TopicReader& reader, Records records) {
      const auto& log = topics_.history().transactions();
      const bool skips_aborted =
          log.is_used() && transactions_->reads_committed(find(put->connector)->group());
      for (auto offset = put->first; offset <= put->last; ++offset) {
        if (skips_aborted && log.visibility(put->partition, kafka::Offset(offset)) ==
                                 TransactionLog::Visibility::aborted)
          continue;
        if (!skipped.contains(offset)) reader.process(records, offset);
      }
    });
    skipped.erase(skipped.lower_bound(put->first), skipped.upper_bound(put->last));
  } else if (const auto* begun = event.as<connect::SinkPut>()) {
    auto* sink = find(begun->connector);
    if (sink != nullptr && !sink->first_put) sink->first_put = event.at;
    for (auto offset = begun->first; sink != nullptr && begun->attempt > 1 && offset <= begun->last;
         ++offset)
      sink->put_again[begun->partition].insert(offset);
  } else if (const auto* skipped = event.as<connect::SinkRecordSkipped>()) {
    skipped_[{skipped->connector, skipped->partition}].insert(skipped->offset);
    auto outcome = outcome_of_skip(*skipped, find(skipped->connector), event.id);
    if (skipped->has_dead_letter) {
      open_letters_[{skipped->connector, skipped->partition, skipped->offset}] = {event.node,
                                                                                  outcome};
      outcome.allowed_by = {};
      outcome.why += Phrase(", but writes nothing to its dead letter queue");
    }
    visit(*skipped, [&](TopicReader& reader, Records records) {
      reader.drop(records, skipped->offset, outcome);
    });
  } else if (const auto* letter = event.as<connect::DeadLetterAnswered>()) {
    const auto open = open_letters_.extract({letter->connector, letter->partition, letter->offset});
    if (!letter->error.empty()) {
      if (open) lose_letter(open.key(), open.mapped().outcome);
      return;
    }
    visit(*letter, [&](TopicReader& reader, Records records) {
      reader.drop(records, letter->offset,
                  {Column::removed, excuses::dead_letter,
                   Phrase("they are stored in the dead letter queue {}", letter->topic), event.id});
    });
  } else if (const auto* other = event.as<connect::OtherRowChanged>()) {
    if (auto* sink = find(other->connector)) sink->tables_with_other_keys.insert(other->table);
  }
}

void Connectors::lose_letter(const Letter& letter, Outcome why) {
  const auto& [connector, partition, offset] = letter;
  why.why += Phrase("; the write to the dead letter queue did not succeed");
  if (const auto* sink = find(connector))
    readers_.visit(sink->group(), partition,
                   [&, at = offset](TopicReader& reader, const PartitionRecords& records) {
                     reader.drop(records, at, why);
                   });
}

// A sink does not wait for the dead letters of converters and transformations (C-ERR-4).
void Connectors::lose_letters_of(sim::NodeId worker) {
  for (const auto& [letter, open] : open_letters_) {
    if (open.worker == worker) lose_letter(letter, open.outcome);
  }
  std::erase_if(open_letters_, [worker](const auto& each) { return each.second.worker == worker; });
}

void Connectors::on_other_fact(const sim::TraceEvent& event) {
  if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    for (const auto& [name, sink] : connectors_) {
      if (sink.placed.is_source() || sink.group() != assigned->group) continue;
      for (const auto& partition : assigned->partitions) reader_of(sink, partition.topic);
    }
  } else if (event.as<sim::NodeCrashed>() || event.as<sim::NodeLostPower>() ||
             event.as<sim::NodeExited>()) {
    lose_letters_of(event.node);
  } else if (const auto* asked = event.as<database::LogRequested>()) {
    for (auto& [name, source] : connectors_) {
      if (!source.cdc || source.cdc->server_id != asked->reader) continue;
      source.is_refused = !asked->refusal.empty();
      if (!source.is_refused) continue;
      if (source.refusal.empty()) source.first_refused = event.id;
      source.refused = event.id;
      source.was_purged =
          asked->refusal.find(database::error_texts::purged_file) != std::string::npos ||
          asked->refusal.find(database::error_texts::purged_gtid) != std::string::npos;
      source.refusal =
          Phrase("the binary log of {} does not contain {}", event.node_name, asked->from);
    }
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    const auto last = recovered->last_commit.value();
    const auto* server = databases_.find(event.node_name);
    if (server == nullptr || !server->last_loss()) return;
    for (auto& read : reads_) {
      if (read.server != server || read.commit <= last) continue;
      read.commit = last;
      read.is_void = read.is_streamed;
    }
  }
}

void Connectors::query(const connect::QueryStarted& fact) {
  auto* source = find(fact.connector);
  if (source == nullptr || source->server == nullptr) return;
  auto& table = source->tables[fact.table];
  table.seen_commit = fact.seen_commit != 0 ? fact.seen_commit : source->server->last_commit();
  table.reached = fact.reached;
  if (!fact.reached_timestamp.empty()) table.reached_timestamp = fact.reached_timestamp;
  table.unread = fact.rows;
  table.life = source->lives;
  if (!table.key_columns.empty()) return;
  table.key_columns = source->server->key_columns(fact.table);
  if (fact.table == connect::own_query) table.key_columns = {incrementing_column(*source)};
}

void Connectors::read(const connect::RecordRead& fact, sim::EventId id) {
  auto* source = find(fact.connector);
  if (source == nullptr || source->server == nullptr) return;
  auto* read = source->wal != nullptr ? read_from_wal(*source, fact)
               : source->cdc          ? read_from_log(*source, fact)
                                      : read_by_query(*source, fact);
  if (read == nullptr) return;
  read->server = source->server;
  read->life = source->lives;
  read->fact = id;
  open_.emplace_hint(open_.end(), id, read);
}

RowRead* Connectors::read_by_query(Connector& source, const connect::RecordRead& fact) {
  if (!fact.row) return nullptr;
  auto& table = source.tables[fact.row->table];
  --table.unread;
  std::string key;
  for (const auto& column : table.key_columns) {
    const auto part = fact.row->value_of(column);
    if (!part) return nullptr;
    database::append_key_label(key, *part, &column == &table.key_columns.back());
  }
  if (table.key_columns.empty()) return nullptr;
  return table.keys[key].emplace_back(&reads_.emplace_back(RowRead{.commit = table.seen_commit}));
}

RowRead* Connectors::read_from_log(Connector& source, const connect::RecordRead& fact) {
  const auto where = source.description->position_of(fact.source_offset);
  if (fact.table.empty() || !where) return nullptr;
  const LogPosition position{where->segment, where->offset};
  const auto streamed = where->is_streamed ? source.server->commit_at(position) : std::nullopt;
  // Of that commit there may be more to come.
  if (streamed) source.reached = std::max(source.reached, *streamed - 1);
  auto& read = reads_.emplace_back(RowRead{
      .commit = streamed ? *streamed : source.server->commit_before(position, where->transactions),
      .is_streamed = streamed.has_value(),
      .is_tombstone = fact.value == "null",
      .is_in_incremental_snapshot = where->is_in_incremental_snapshot,
      .is_continued = streamed && fact.is_continued});
  auto& table = source.tables[fact.table];
  if (streamed) {
    auto* previous = std::exchange(table.last_streamed, &read);
    if (previous != nullptr && previous->life == source.lives &&
        table.last_offset == fact.source_offset) {
      previous->is_continued = true;
      previous->continuation = &read;
    }
    table.last_offset = fact.source_offset;
  }
  return table.keys[fact.key].emplace_back(&read);
}

RowRead* Connectors::read_from_wal(Connector& source, const connect::RecordRead& fact) {
  if (fact.table.empty()) return nullptr;
  const auto& shown = source.wal->last_read();
  const auto* change = shown.change;
  auto& read = reads_.emplace_back(
      RowRead{.commit = shown.commit,
              .is_streamed = change != nullptr,
              .is_tombstone = fact.value == "null",
              .is_void = change != nullptr && change->commit->lost_in != nullptr});
  return source.tables[fact.table].keys[change != nullptr ? change->key() : fact.key].emplace_back(
      &read);
}

RowRead* Connectors::take_open(sim::EventId read) {
  const auto open = open_.extract(read);
  return open ? open.mapped() : nullptr;
}

TopicReader& Connectors::reader_of(const Connector& sink, const std::string& topic) {
  auto& reader = readers_.add({.kind = report::PipelineStage::sink,
                               .to = report::sink_link(sink.placed.name),
                               .group = sink.group(),
                               .topic = topic});
  reader.deduplicates_offsets =
      sink.placed.is_generic_sink() &&
      connect::delivery_of(sink.placed.config, sink.placed.routed(topic).value_or(topic))
              .identity == connect::SinkDelivery::Identity::offset;
  return reader;
}

Connector* Connectors::find(const std::string& name) {
  const auto found = connectors_.find(name);
  return found == connectors_.end() ? nullptr : &found->second;
}

}  // namespace logquake::scenario::ledger
