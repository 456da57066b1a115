// The locks of GET_LOCK. They belong to a session, and outlast its transactions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "models/database/storage/engine.h"

namespace logquake::database {

/// Releases all its locks when it is destroyed. Source: MariaDB, GET_LOCK.
class NamedLocks {
 public:
  NamedLocks(Engine& engine, std::uint32_t connection) : engine_(engine), connection_(connection) {}
  ~NamedLocks() { release_all(); }
  NamedLocks(const NamedLocks&) = delete;
  NamedLocks& operator=(const NamedLocks&) = delete;

  /// Blocks. A lock that is taken twice must be released twice. Errors: 1205, 1213, 1317.
  SqlStatus acquire(const std::string& name, Duration timeout);
  /// Whether this session held it.
  bool release(const std::string& name);
  /// How many acquisitions that undid.
  std::int64_t release_all();
  /// The connection that holds it.
  std::optional<std::uint32_t> owner_of(const std::string& name) const;

 private:
  Engine& engine_;
  std::uint32_t connection_;
  Transaction* holder_ = nullptr;  // has no changes
  std::map<std::string, std::int64_t> counts_;
};

}  // namespace logquake::database
