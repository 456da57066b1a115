// A table that a log-based connector and a sink copy another into.
#pragma once

#include <string>
#include <vector>

#include "models/connect/cdc/cdc_settings.h"
#include "scenarios/connect/plan/row_route.h"

namespace logquake::scenario {

/// A log-based connector, and the machine whose log it reads.
struct PlannedCapture {
  std::string connector;
  std::string server;
  connect::CdcSettings settings;
};

struct Mirror {
  std::string from;  // "shop.users"
  std::string to;
  PlannedCapture capture{};
  std::string topic{};
  std::string sink{};
  std::string to_server{};       // where replicas have the copy too
  bool carries_deletes = false;  // by the settings of both connectors
  RowRoute columns{};            // what their transformations do to them
  /// The sink upserts by the record's key. Otherwise the copy may have several rows of one.
  bool is_by_key = true;
  std::vector<std::string> upserted_fields{};  // of the value, where it upserts by them
  bool only_updates = false;                   // insert.mode=update
  /// A command changes or deletes the source connector, so the world does not wait for it.
  bool is_steered = false;
  std::string former_server{};  // that it read before a command pointed it at `capture.server`
};

}  // namespace logquake::scenario
