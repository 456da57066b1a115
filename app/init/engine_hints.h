// How `init` recognises a database engine in a project, and what it drafts for it.
#pragma once

#include <string>
#include <string_view>

#include "importers/deployment/service_roles.h"
#include "models/database/values/engine_kind.h"

namespace logquake::scenario::init {

struct EngineHints {
  const database::EngineKind* engine;
  config::Role role;
  std::string_view drivers;    // a regular expression for a driver in code or in a manifest
  std::string_view url_start;  // a regular expression
  std::string_view key_type;   // of an invented table
  std::string_view timestamp_type;
  std::string (*quoted)(std::string_view identifier);
};

const EngineHints& hints_of(const database::EngineKind& engine);
/// Returns MariaDB for a role that is not that of a database.
const database::EngineKind& engine_of(config::Role role);

}  // namespace logquake::scenario::init
