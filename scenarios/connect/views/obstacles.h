// What stands in the way of rows, records and groups, in the words of whoever said so: collected
// while a run goes on, so that a verdict can say why something never came.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/connect/views/connector_states.h"
#include "scenarios/connect/views/row_tracker.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

struct Obstacle {
  Phrase why;                         // whole, however long
  std::vector<sim::EventId> facts{};  // that say so
  bool waits_for_a_sink = false;      // which reads its topic, and has not come to it
};

class Obstacles {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);

  /// Why the row, which the tracker misses, has not arrived: what it waits for, followed from table
  /// to table. Never empty: where no fact names a reason, how far it came.
  Obstacle of_row(const RowTracker& rows, const std::string& key) const;
  /// Why a consumer group reads nothing or goes no further; nothing where no fact says.
  std::optional<Obstacle> of_group(const std::string& group) const;
  /// Why records do not get into the topic; nothing where no fact says.
  std::optional<Obstacle> of_topic(const std::string& topic) const;
  /// Why sinks do not put the topic's records; nothing where no fact says.
  std::optional<Obstacle> of_sink(const std::string& topic) const;
  /// Only what holds a sink up. One that skips records, or only updates rows, still advances.
  std::optional<Obstacle> of_sink_lag(const std::string& topic) const {
    return of_connector("sink", topic);
  }
  /// Why source connectors read nothing; nothing where no fact says.
  std::optional<Obstacle> of_sources() const;
  /// Why the connector of that name does not get on.
  std::optional<Obstacle> of_named(const std::string& connector) const;
  /// Whether the last commit of its tasks named some that do not stand before it (C-CFG-6).
  bool lacks_tasks(const std::string& connector) const;
  /// Connectors that have not been heard of since a database lost its power: by default a driver
  /// waits for ever for an answer that is under way then (socketTimeout, C-DB-90).
  std::vector<std::string> silent_connectors() const;
  /// Those of them whose tasks did not even stop when they were told to, each with the whole story.
  const std::vector<Obstacle>& ended_silences() const { return ended_silences_; }
  /// The consumer groups of the sink connectors.
  std::vector<std::string> sink_groups() const;
  /// Whether the topic's sink fails on Debezium's placeholder in a JSON column (PG-DBZ-19).
  bool rejects_placeholder(const std::string& topic) const;
  const std::optional<Obstacle>& last_slot_wait() const { return slot_wait_; }

  /// The state of each connector, as "source NAME" or "sink NAME".
  std::vector<report::LinkStatus> links() const;
  const ConnectorStates& states() const { return tasks_; }

 private:
  struct Connector {
    void configure(const std::map<std::string, std::string>& config);

    std::string type;  // "source" or "sink"
    bool reads_log = false;
    bool is_removed = false;
    bool has_socket_timeout = false;
    std::string host;       // of its connection.url
    bool may_hang = false;  // `silence` can be the reason, and is not only a cue for a restart
    std::set<std::string> tables;  // that it reads
    std::set<std::string> topics;  // that it reads
    std::optional<Obstacle> rest;  // it was paused or stopped
    std::optional<Obstacle> lacks_tasks;
    std::optional<Obstacle> silence;
    std::optional<Obstacle> adds_no_rows;
    std::optional<Obstacle> skips;  // the last record that it went on without
  };
  report::LinkStatus status_of(const std::string& name) const;
  void end_silence(const sim::TraceEvent& event);
  void on_connect_fact(const sim::TraceEvent& event);
  void on_broker_fact(const sim::TraceEvent& event);
  void on_group_fact(const sim::TraceEvent& event);
  /// Why no sink has put a record that is in the topic, as far as their topics tell.
  std::optional<Phrase> why_unread(const std::string& topic) const;
  /// What troubles the connector of `type` that serves the table or topic; of all of that type
  /// where none is known to.
  std::optional<Obstacle> of_connector(const std::string& type, const std::string& served) const;

  CachedMap<std::uint64_t, std::uint8_t> sources_;  // of trace events, by the hash of their kind
  ConnectorStates tasks_;
  std::map<std::string, Connector> connectors_;
  std::vector<Obstacle> ended_silences_;
  std::set<std::string> databases_;  // their machines
  std::optional<Obstacle> slot_wait_;
  bool has_placeholders_ = false;
  std::optional<Obstacle> worker_;                  // it cannot start
  std::map<std::string, Obstacle> refused_topics_;  // that cannot be created
  std::set<kafka::TopicPartition>
      invalid_;  // partitions whose refusal awaits the reason in the response
  std::map<kafka::TopicPartition, Obstacle>
      refused_;                                  // the last refusal of a produce, by partition
  std::map<std::string, Obstacle> exits_;        // why its program ended, by machine
  std::map<std::string, std::string> machines_;  // the last one known of a group
  std::map<std::string, Obstacle> states_;       // of groups that are not stable
  std::set<std::string> groups_;                 // that a coordinator has heard of
};

/// Whether a sink's failure is PostgreSQL's refusal of a text as JSON.
bool is_invalid_json(const std::string& reason);

}  // namespace logquake::scenario
