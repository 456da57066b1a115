#include "scenarios/connect/views/wal_captures.h"

#include <algorithm>

#include "scenarios/connect/views/wal_capture.h"
#include "sim/base/setting_values.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// The outbox router drops updates and deletes, so nobody misses them.
bool routes_only_outbox_events(const connect::Properties& config) {
  return std::ranges::any_of(list_value(connect::setting_in(config, "transforms")),
                             [&](const std::string& alias) {
                               return connect::setting_in(config, "transforms." + alias + ".type")
                                          .ends_with("EventRouter") &&
                                      !config.contains("transforms." + alias + ".predicate");
                             });
}

}  // namespace

sim::SharedView<WalCaptures> shared_wal_captures(const ClusterSettings& cluster) {
  return {"", WalCaptures(cluster)};
}

WalCaptures::WalCaptures(const ClusterSettings& cluster) : cluster_(cluster) {
  for (const auto& server : cluster.databases) {
    if (!has_wal(server)) continue;
    const auto primary = histories_.find(server.primary);
    histories_.emplace(server.node, primary == histories_.end()
                                        ? std::make_shared<WalHistory>(server.node)
                                        : primary->second);
  }
}

void WalCaptures::on_fact(const sim::TraceEvent& event) {
  transactions_.on_fact(event);
  for (const auto& commit : transactions_->just_committed()) {
    for (const auto& record : commit.records) acknowledge(record.connector, record.read);
  }
  server_kinds_.pass(event, [&] {
    damage_.on_fact(event);
    event.subscribe_to<postgres::Promoted, postgres::CommitLogged, postgres::Started,
                       postgres::SettingChanged, postgres::DiskFull, postgres::SlotMoved,
                       postgres::SlotCreated, postgres::SlotRestored, postgres::SlotDropped,
                       postgres::SlotLost>();
    on_server_fact(event);
  });
  connector_kinds_.pass(event, [&] {
    event.subscribe_to<connect::ConnectorConfigured, connect::RecordRead, connect::RecordProduced,
                       connect::SourceRecordSkipped, connect::LsnConfirmed, connect::SlotChosen,
                       connect::SlotUnavailable, connect::OffsetUnavailable, connect::TableScanned,
                       connect::SnapshotTaken, connect::StreamingBegan, connect::CaptureInterrupted,
                       connect::TaskStopped, connect::TaskCancelled, connect::TaskFailed,
                       connect::StatusWritten, sim::FaultStruck, sim::NodeStarted, sim::NodeCrashed,
                       sim::NodeLostPower>();
    on_connector_fact(event);
  });
}

void WalCaptures::on_server_fact(const sim::TraceEvent& event) {
  const auto history = histories_.find(event.node_name);
  if (history == histories_.end()) return;
  const bool may_have_lost = history->second->on_fact(event, damage_.has_struck(event.node_name));
  for (const auto& [name, capture] : captures_) {
    capture->take_commits();
    if (may_have_lost) capture->review();
  }
}

void WalCaptures::on_connector_fact(const sim::TraceEvent& event) {
  if (const auto* produced = event.as<connect::RecordProduced>()) {
    if (!transactions_->acknowledged_in()) acknowledge(produced->connector, produced->read);
    return;
  }
  for (const auto& [name, capture] : captures_) capture->on_fact(event);
  if (const auto* skipped = event.as<connect::SourceRecordSkipped>()) {
    acknowledge(skipped->connector, skipped->read);
  } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    configure(*configured);
  } else if (const auto* confirmed = event.as<connect::LsnConfirmed>()) {
    share_slot(confirmed->connector, confirmed->lsn, event.id);
  } else if (event.as<connect::SlotUnavailable>() || event.as<connect::StreamingBegan>()) {
    for (const auto& [name, capture] : captures_) {
      if (capture->is_streaming()) share_slot(name, 0, event.id);
    }
  }
}

void WalCaptures::configure(const connect::ConnectorConfigured& fact) {
  if (!connect::reads_wal(fact.config)) return;
  auto settings = connect::CdcSettings::of(fact.config);
  if (!settings) return;
  const auto server = cluster_.resolve_database(settings->host_and_port);
  if (!server || !histories_.contains(server->host)) return;
  const auto& history = *histories_.at(server->host);
  auto& capture = captures_[fact.connector];
  if (!capture || &capture->history() != &history)
    capture = std::make_shared<WalCapture>(fact.connector, history);
  capture->configure(*std::move(settings), routes_only_outbox_events(fact.config));
}

void WalCaptures::acknowledge(const std::string& connector, sim::EventId read) {
  if (const auto found = captures_.find(connector); found != captures_.end())
    found->second->acknowledge(read);
}

void WalCaptures::share_slot(const std::string& connector, std::int64_t lsn, sim::EventId fact) {
  const auto* reader = find(connector);
  if (reader == nullptr) return;
  for (const auto& [name, other] : captures_) {
    if (name != connector && &other->history() == &reader->history() &&
        other->settings().postgres.slot == reader->settings().postgres.slot)
      other->share_slot(connector, lsn, fact);
  }
}

const WalCapture* WalCaptures::find(const std::string& connector) const {
  const auto found = captures_.find(connector);
  return found == captures_.end() ? nullptr : found->second.get();
}

}  // namespace logquake::scenario
