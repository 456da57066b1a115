#include "scenarios/connect/plan/row_route.h"

#include <algorithm>
#include <utility>

#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/jdbc/jdbc_source_query.h"
#include "models/connect/transforms/transform_chain.h"
#include "models/connect/transforms/transform_settings.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

/// A connector on the way of the rows, and the topic that their records have when they meet it.
struct Carrier {
  const PlacedConnector* connector = nullptr;
  std::string topic;
};

/// Follows the columns of the source through what settings do to them.
class Shaping {
 public:
  explicit Shaping(RowRoute& route) : route_(route) {}

  void pass(const Carrier& carrier) {
    const PlacedConnector& connector = *carrier.connector;
    if (const auto query = connector.value("query"); !query.empty()) {
      route_.query = query;
      if (&connector.engine() != &database::mariadb_engine)
        route_.obscured =
            Phrase("the result of the query of {} is not computed for PostgreSQL", connector.name);
      if (is_volatile(query))
        route_.obscured = Phrase("the query of {} depends on the current time or on random values",
                                 connector.name);
    }
    if (connector.engine().has_strict_types) {
      route_.has_postgres = true;
      route_.drops_columns |= connector.is_source() && !connector.is_log_based();  // PG-JDBC-2
    }
    if (names_zone(connector)) route_.shifts_times = true;
    if (connector.is_source()) route_.stamps = list_value(connector.value("timestamp.column.name"));
    if (const auto chain = connect::TransformChain::of(connector.config)) {
      const auto course = chain->course_of(carrier.topic);
      const auto all = list_value(connector.value("transforms"));
      for (const auto& alias : course.is_certain ? course.aliases : all)
        transform(connector, alias, course.is_certain);
    }
    keep_only(list_value(connector.value("fields.whitelist")));
  }

 private:
  static bool names_zone(const PlacedConnector& connector) {
    const auto zone = connector.value("db.timezone");
    const auto url = connector.value("connection.url");
    return (!zone.empty() && zone != "UTC") || url.find("imezone=") != std::string::npos ||
           url.find("imeZone=") != std::string::npos;
  }

  /// The source's column that has this name by now; empty where none has.
  std::string column_of(const std::string& field) const {
    for (const auto& [column, name] : route_.renamed) {
      if (name == field) return column;
    }
    return route_.renamed.contains(field) ? std::string() : field;
  }

  void reshape(const std::string& field) { route_.reshaped.insert(column_of(field)); }

  void keep_only(const std::vector<std::string>& fields) {
    if (fields.empty()) return;
    route_.drops_columns = true;
    std::set<std::string> kept;
    for (const auto& field : fields) {
      if (!route_.kept || route_.kept->contains(column_of(field))) kept.insert(column_of(field));
    }
    route_.kept = std::move(kept);
  }

  void rename(const std::vector<std::string>& pairs) {
    std::map<std::string, std::string> renamed;
    for (const auto& pair : pairs) {
      const auto parts = connect::colon_parts(pair);
      renamed[column_of(parts.front())] = parts.back();
    }
    for (auto& [column, name] : renamed) route_.renamed[column] = std::move(name);
  }

  // Source: C-SMT-2. Rows are made of values: what happens to keys and topics changes none.
  void transform(const PlacedConnector& connector, const std::string& alias, bool is_certain) {
    const auto of = [&](const char* key) {
      return connector.value(format("transforms.{}.{}", alias, key));
    };
    const auto is = [type = of("type")](const char* name) {
      return trimmed_value(type).ends_with(format(".{}$Value", name));
    };
    const auto obscure = [&](const Phrase& how) {
      route_.obscured = Phrase("the transformation {} of {} {}", alias, connector.name, how);
    };
    std::vector<std::string> dropped;
    std::vector<std::string> changed;
    if (is("HoistField") || is("ExtractField")) {
      obscure(Phrase("changes the structure of the records"));
    } else if (is("ReplaceField")) {
      dropped = list_value(of("exclude").empty() ? of("blacklist") : of("exclude"));
      keep_only(list_value(of("include").empty() ? of("whitelist") : of("include")));
    } else if (is("HeaderFrom") && of("operation") == "move") {
      dropped = list_value(of("fields"));
    } else if (is("MaskField")) {
      changed = list_value(of("fields"));
    } else if (is("TimestampConverter")) {
      changed = {of("field")};
    } else if (is("Cast")) {  // a key that is cast mostly keeps its text
      for (const auto& pair : list_value(of("spec"))) reshape(connect::colon_parts(pair).front());
    }
    if (!dropped.empty()) route_.drops_columns = true;
    changed.insert(changed.end(), dropped.begin(), dropped.end());
    for (const auto& field : changed) {
      if (column_of(field) == route_.key)
        obscure(Phrase("removes or changes {}, the column that identifies rows", route_.key));
      reshape(field);
    }
    if (!is("ReplaceField") || of("renames").empty()) return;
    if (!is_certain && !of("predicate").empty())
      obscure(Phrase("renames columns in only some records"));
    rename(list_value(of("renames")));
  }

  RowRoute& route_;
};

/// Each source, followed by its sink, that is seen to bring the rows of the one table to the other.
std::vector<Carrier> pairs_on(const RowRoute& route,
                              const std::vector<PlacedConnector>& connectors) {
  const auto dot = route.from.find('.');
  const connect::TableId table{route.from.substr(0, dot), "", route.from.substr(dot + 1)};
  std::vector<Carrier> carriers;
  for (const auto& source : connectors) {
    if (!source.is_source() || source.is_log_based() || source.database() != table.database())
      continue;
    if (source.engine().has_schemas
            ? source.value("query").empty() && !source.selects(route.from)
            : connect::filter_tables({table}, list_value(source.value("table.whitelist")),
                                     list_value(source.value("table.blacklist")))
                  .empty())
      continue;
    const auto name = source.value("query").empty() ? table.table : std::string();
    const auto topic = source.topic_of(name);
    for (const auto& sink : connectors) {
      if (!topic || sink.is_source() || !sink.reads(*topic) || sink.table_of(*topic) != route.to)
        continue;
      carriers.push_back({&source, source.value("topic.prefix") + name.substr(name.find('.') + 1)});
      carriers.push_back({&sink, *topic});
    }
  }
  return carriers;
}

}  // namespace

std::string_view table_read(const RowRoute& route) {
  return route.query.empty() ? route.from : connect::own_query;
}

void shape(RowRoute& route, const PlacedConnector& connector, const std::string& topic) {
  Shaping(route).pass({&connector, topic});
}

RowRoute shaped_by(RowRoute route, const std::vector<PlacedConnector>& connectors) {
  auto carriers = pairs_on(route, connectors);
  for (const auto& carrier : carriers) route.carriers.insert(carrier.connector->name);
  const auto transforms = [](const Carrier& carrier) {
    return !carrier.connector->value("transforms").empty() ||
           !carrier.connector->value("query").empty();
  };
  if (carriers.size() > 2 && std::ranges::any_of(carriers, transforms))
    route.obscured = Phrase("they arrive by several routes, with transformations or queries");
  if (carriers.empty()) {
    for (const auto& connector : connectors) {
      const auto& table = connector.is_source() ? route.from : route.to;
      const auto dot = table.find('.');
      if (connector.database() == table.substr(0, dot))
        carriers.push_back({&connector, connector.value("topic.prefix") + table.substr(dot + 1)});
    }
    std::stable_partition(carriers.begin(), carriers.end(),
                          [](const Carrier& each) { return each.connector->is_source(); });
  }
  Shaping shaping(route);
  for (const auto& carrier : carriers) shaping.pass(carrier);
  return route;
}

bool is_dropped_by_jdbc(std::string_view type) {
  return type.starts_with('_') || type == "interval" || type == "inet" || type == "point";
}

bool is_volatile(const std::string& query) {
  constexpr auto words =
      std::to_array<std::string_view>({"now(", "sysdate", "curdate", "curtime", "current_",
                                       "localtime", "utc_", "unix_timestamp()", "rand(", "uuid("});
  return std::ranges::any_of(words, [text = lower_case(query)](std::string_view word) {
    return text.find(word) != std::string::npos;
  });
}

}  // namespace logquake::scenario
