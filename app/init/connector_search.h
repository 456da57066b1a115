// Finds a project's connectors, and the tables that they need.
#pragma once

#include <string>
#include <vector>

#include "app/init/project.h"
#include "app/init/row_changes.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/connect/plan/placed_connector.h"

namespace logquake::scenario::init {

struct FoundConnector {
  DraftTable table;
  PlacedConnector parsed;
  std::string label;  // "connector NAME in FILE"
  const ProjectFile* file = nullptr;
  config::Settings written{};

  /// "FILE:LINE" of the setting, or else of the connector's class.
  std::string place_of(std::string_view name) const;
  void override_with(const std::string& line, const std::string& why, const Draft& draft);
  void skip(const std::string& why, Draft& draft) const;
};

/// Sources first. Of the copies and variants of one connector, only the first.
std::vector<FoundConnector> find_connectors(const Project& project, Draft& draft);

struct TableName {
  std::string database;  // empty: the server's default
  std::string table;     // empty: any; as DraftedServer names it
};
/// The tables that a source's settings name. Where it captures whole databases, also those
/// whose topics the project mentions.
std::vector<TableName> tables_named_by(const PlacedConnector& source, const Project& project);

/// For a source whose only transformation is an EventRouter: a route to the first of `topics` that
/// it can reach, or else to any topic. Empty for other sources.
OutboxRoute outbox_route_of(const PlacedConnector& source, const std::vector<std::string>& topics);

/// Column definitions for a table of which only the connectors' settings are known.
std::string guessed_columns(const std::vector<FoundConnector>& connectors,
                            const database::EngineKind& engine);

}  // namespace logquake::scenario::init
