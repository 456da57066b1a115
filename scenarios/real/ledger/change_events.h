// The change events of one table that Debezium has sent to its topic.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/real/ledger/connector_flows.h"

namespace logquake::scenario::real {

/// A table that a source connector reads.
struct SourceTable {
  const PlacedConnector& connector;
  const ledger::Server& server;
  std::string table;  // "shop.orders"
  std::string topic;

  std::string name() const { return connector.with_server(table); }
};

class ChangeEvents {
 public:
  ChangeEvents(const SourceTable& source, const ConnectorEnds& ends);

  report::Flow flow() const;
  /// Why a sink may never get a record of that row; null if the topic has kept them all.
  const ledger::Outcome* why_unread(const std::string& key) const;
  /// Whether the source has yet to send a change that was committed at that time.
  bool is_behind(Instant committed) const { return not_checked_.empty() && committed > reached_; }

 private:
  struct Event {
    int copies = 0;  // in the log
    std::optional<ledger::Outcome> loss{};
  };
  struct Row {
    std::map<std::string, Event> events;  // by position and content
    bool is_in_snapshot = false;
  };

  void note_missing_records(const ledger::RecordFates& fates);
  std::optional<std::string> key_of(const kafka::Record& record) const;
  /// Null for a tombstone, and for a row of a snapshot.
  Event* event_of(const kafka::Record& record);
  std::vector<const ledger::KeyChange*> changes_of(const ledger::KeyHistory& history) const;
  ledger::Outcome why_unsent(const ledger::KeyChange& change) const;

  const SourceTable& source_;
  const ConnectorEnds& ends_;
  std::map<std::string, Row> rows_;
  std::map<std::optional<std::string>, ledger::Outcome> unread_;  // by key
  Instant reached_{};  // of the latest change that has an event
  std::string not_checked_;
};

}  // namespace logquake::scenario::real
