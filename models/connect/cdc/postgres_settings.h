// The settings that only Debezium's PostgreSQL connector has. Source: PG-DBZ-1, 2, 23.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/api/connector_plugin.h"
#include "sim/base/regex.h"
#include "sim/base/time.h"

namespace logquake::connect {

/// Whether `connector.class` names Debezium's connector for PostgreSQL.
bool reads_wal(const Properties& config);

struct PostgresCdcSettings {
  static PostgresCdcSettings of(const Properties& config, const ParsedConfig& parsed);

  std::string database{};
  std::string plugin{};  // "pgoutput", "decoderbufs"
  std::string slot{};
  std::string publication{};
  std::string publication_mode{};  // "all_tables", "filtered", "disabled", "no_tables"
  std::string heartbeat_query{};
  std::string placeholder{};
  std::vector<std::pair<Regex, std::string>> replica_identities{};  // by "schema.table"
  std::int64_t slot_retries = 0;
  Duration slot_retry_delay{};
  Duration status_interval{};
  bool drops_slot_on_stop = false;
  bool creates_failover_slot = false;
  bool confirms = true;                      // flush.lsn.source
  bool seeks_to_offset = false;              // and fails if the slot is past it
  bool fails_on_unavailable_offset = false;  // since Debezium 3.2
  bool retries_login = false;                // since 3.3
  bool includes_unknown_types = false;
  bool has_micro_times = false;  // time.precision.mode=adaptive_time_microseconds
  bool has_text_intervals = false;
};

ConfigDefinition postgres_cdc_definition();
/// What cdc_problems() and cdc_idle_settings() add for this connector.
void add_postgres_problems(const Properties& config, std::vector<ConfigProblem>& problems);
void add_postgres_idle_settings(const Properties& config, std::vector<IdleSetting>& idle);
/// Where the simulated connector is not the one that the settings name: by key, a notice.
Properties postgres_cdc_notices(const Properties& config);

}  // namespace logquake::connect
