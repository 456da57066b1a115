// From where to where rows are carried, and what the connectors between do to them by their
// settings.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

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
  std::string obscured{};
  /// Where replicas have the tables too: the servers that the connectors log in at.
  std::string from_server{};
  std::string to_server{};
  /// The source's own, whose answer then stands for the table `from`.
  std::string query{};
};

/// What the source's facts call that which it reads.
std::string_view table_read(const RowRoute& route);

struct PlacedConnector;
/// Adds what the connector does to the records of that topic.
void shape(RowRoute& route, const PlacedConnector& connector, const std::string& topic);

/// The route as the connectors' settings shape it. Of `connectors`, JSON as posted, those count
/// that bring `from` to `to`; where no two are seen to, those that read the one's database or write
/// into the other's.
RowRoute shaped_by(RowRoute route, const std::vector<std::string>& connectors);

/// Whether the answer may change by itself: the query asks for the time, or for chance.
bool is_volatile(const std::string& query);

}  // namespace logquake::scenario
