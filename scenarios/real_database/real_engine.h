// What differs between the real PostgreSQL and the real MariaDB.
#pragma once

#include <memory>
#include <string_view>

#include "models/database/values/engine_kind.h"

namespace logquake::scenario::real_database {

class ContentsReader;
class LocalPort;
class SqlStream;

struct RealEngine {
  std::string_view start_script;
  std::string_view database_keywords;  // a regular expression for what follows CREATE
  std::string_view script_ending;      // commits what a script has left open
  std::unique_ptr<SqlStream> (*make_stream)();
  std::unique_ptr<ContentsReader> (*make_reader)(LocalPort& port);
};

RealEngine real_engine_of(const database::EngineKind& engine);

}  // namespace logquake::scenario::real_database
