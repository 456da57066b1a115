// What each table of a scenario takes from a compose, Spring or Strimzi file.
#pragma once

#include <string>
#include <vector>

#include "scenarios/config/config_file.h"

namespace logquake::scenario::config {

/// A further [[topic]], [[broker]] or [[connector]]. Its first key identifies it.
struct AddedTable {
  std::string list;
  Value table;
};

/// Where the file is named. An importer may fill in keys that the table lacks.
struct ImportSite {
  Value& table;
  std::string path;  // "workload.1.properties"
  std::vector<AddedTable>& additions;
  Problems& problems;
};

Value text_value(const PlacedText& text);

Settings import_cluster(const ConfigFile& file, const ImportSite& site);
Settings import_broker(const ConfigFile& file, const ImportSite& site);
Settings import_zookeeper(const ConfigFile& file, const ImportSite& site);
Settings import_topic(const ConfigFile& file, const ImportSite& site);
Settings import_worker(const ConfigFile& file, const ImportSite& site);
Settings import_connector(const ConfigFile& file, const ImportSite& site);
Settings import_client(const ConfigFile& file, const ImportSite& site);
/// For `sql` and `my_cnf`.
PlacedText import_database(const ConfigFile& file, const ImportSite& site);

}  // namespace logquake::scenario::config
