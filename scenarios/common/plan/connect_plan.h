// What a scenario says about Connect workers, connectors and the routes of rows.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/tools/typed_commands.h"
#include "scenarios/common/plan/cluster_plan.h"
#include "scenarios/common/plan/database_plan.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// From where to where, and by which column rows are known at both ends.
struct RowRoute {
  std::string from;        // "mydb.users"
  std::string to;          // "copy.my_topic_users"
  std::string key = "id";  // the incrementing column
  /// A setting keeps columns back: what the target has not got is no loss.
  bool drops_columns = false;
  /// Settings name time zones: date-times may arrive shifted (C-JSI-63).
  bool shifts_times = false;
  /// Columns that the target has under another name, by their name at the source.
  std::map<std::string, std::string> renamed{};
  /// By which the source knows what is newer (timestamp.column.name): the first that is not NULL.
  std::vector<std::string> stamps{};
  /// Columns whose values a transformation makes anew: nobody can compare them.
  std::set<std::string> reshaped{};
  /// The only columns that settings let through; nothing: all.
  std::optional<std::set<std::string>> kept{};
  /// The connectors that carry the rows; empty where nobody can say.
  std::set<std::string> carriers{};
  /// Why a row of the target cannot be told by one of the source; empty where it can.
  Phrase obscured{};
  /// Where replicas have the tables too: the servers that the connectors log in at.
  std::string from_server{};
  std::string to_server{};
  /// The source's own, whose answer then stands for the table `from`.
  std::string query{};
  /// An end is PostgreSQL, which prints some values differently.
  bool has_postgres = false;
};

/// A connector that writes records into tables.
struct CopyingSink {
  std::string connector;
  std::map<std::string, std::string> tables;  // by topic: "copy.users" for "users"; may be empty
};

/// Where a sink puts the records of a topic.
struct SinkTable {
  std::string sink;
  std::string topic;
  std::string table;  // "copy.users"
};

struct CommandWorkload {
  std::vector<kafka::tools::TypedCommand> commands;
  ClusterSettings cluster{};  // whose brokers `--bootstrap-server` names
  Duration after{};
  Duration every = 1s;    // from the end of a command to the next one
  Duration ctrl_c = 10s;  // how long a command runs that would never end by itself
};

}  // namespace logquake::scenario
