// A connector of the scenario, with the places of its keys, for those who say what is wrong with
// it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "models/connect/api/connector_description.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/database/plan/database_trial.h"
#include "sim/base/properties_text.h"

namespace logquake {
struct ClusterSettings;
}

namespace logquake::scenario {

/// Whether the settings of a worker or a connector ask for a schema registry.
inline bool names_avro(std::string_view settings) {
  return settings.find("AvroConverter") != std::string_view::npos;
}

struct PlacedConnector {
  PlacedText text;   // as the user wrote it, in whatever form
  std::string path;  // "connector.0.json"
  std::string name;
  std::string body;                           // what is posted to a worker
  std::map<std::string, std::string> config;  // empty where it cannot be read
  std::map<std::string, TextPlace> places;    // of its keys
  std::vector<std::string> matched_topics{};  // by topics.regex; see match_topics()
  bool is_started = true;                     // its initial_state is neither PAUSED nor STOPPED

  std::string server_suffix{};  // "@database-2" if an earlier server has a database of that name

  /// Sets `server_suffix`, after which databases and tables are named as in database_key().
  void locate(const ClusterSettings& cluster);
  /// "shop@database-2.users" for "shop.users".
  std::string with_server(std::string table) const;
  const database::EngineKind& engine() const;
  /// Of a source: whether its settings select the table "shop.users".
  bool selects(const std::string& table) const;
  /// The key's value; empty where it has none.
  std::string value(const std::string& key) const;
  const connect::ConnectorDescription& description() const;
  bool is_source() const { return description().is_source(); }
  /// Whether it is a source that reads a database's log.
  bool is_log_based() const;
  bool is_generic_sink() const {
    return description().role == connect::ConnectorDescription::Role::external_sink;
  }
  /// Whether it is Debezium's JDBC sink.
  bool is_cdc_sink() const;
  /// Where and as whom it logs in; nothing where that cannot be read.
  std::optional<connect::ConnectorLogin> login() const;
  /// Where its transformations send a topic's records; nothing where they drop them, or nobody can say.
  std::optional<std::string> routed(const std::string& topic) const;
  /// The database that it reads or writes, of several the first; empty where it names none.
  std::string database() const;
  /// Of a source: those of its database's tables that it reads; empty for a query.
  std::vector<std::string> tables_read(const DatabaseTrial& databases) const;
  /// Of a source: where the rows of a table go, or without one those of its query; nothing where
  /// transformations drop them, or nobody can say.
  std::optional<std::string> topic_of(const std::string& table) const;
  /// Of a source: that of each table that it reads, or of its query.
  std::vector<std::string> topics_written(const DatabaseTrial& databases) const;
  /// Of a sink: whether it is subscribed to the topic.
  bool reads(const std::string& topic) const;
  /// Of a sink: where a topic's records go, "copy.users"; empty where transformations drop them, or
  /// nobody can say.
  std::string table_of(const std::string& topic) const;
  /// The same for any sink: a table, or an external store.
  std::string target_of(const std::string& topic) const;
  /// Of a sink: that of each of its topics.
  std::map<std::string, std::string> tables_written() const;
  /// Adds the problem where the key stands, or at the text's beginning.
  void fail(Problems& problems, const std::string& key, const Phrase& message,
            const ProblemCause& cause = {}) const;
  /// The same as a notice.
  void tell(Problems& problems, const std::string& key, const std::string& message) const;

  /// Where the key stands in the text; zero where it does not.
  std::size_t offset_of(const std::string& key) const;
};

/// `usual_name` is for texts that have none.
PlacedConnector read_connector(const PlacedText& text, const std::string& usual_name,
                               const std::string& path);

/// Of a body as it is posted: it has no places.
PlacedConnector posted_connector(const std::string& body);

/// Tells the sinks with topics.regex which topics there will be: those of the sources, and `others`.
void match_topics(std::vector<PlacedConnector>& connectors, std::set<std::string> others,
                  const DatabaseTrial& databases);

}  // namespace logquake::scenario
