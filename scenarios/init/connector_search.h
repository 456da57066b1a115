// Finds a project's connectors, and the tables that they need.
#pragma once

#include <string>
#include <vector>

#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/init/project.h"

namespace logquake::scenario::init {

struct FoundConnector {
  DraftTable table;
  PlacedConnector parsed;
  std::string label;  // "connector NAME in FILE"

  void override_with(const std::string& line, const std::string& why, const Draft& draft);
  void skip(const std::string& why, Draft& draft) const;
};

/// Sources first. Of the copies and variants of one connector, only the first.
std::vector<FoundConnector> find_connectors(const Project& project, Draft& draft);

struct TableName {
  std::string database;  // empty: the server's default
  std::string table;     // empty: any
};
/// The tables that a source's settings name. Where it captures whole databases, also those
/// whose topics the project mentions.
std::vector<TableName> tables_named_by(const PlacedConnector& source, const Project& project);

/// Column definitions for a table of which only the connectors' settings are known.
std::string guessed_columns(const std::vector<FoundConnector>& connectors);

}  // namespace logquake::scenario::init
