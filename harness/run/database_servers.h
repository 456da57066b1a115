// Where the real database servers of a scenario come from: this computer, or an image.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "harness/document/value.h"

namespace logquake::scenario {

struct DatabasePrograms {
  const char* title;
  const char* executable;
  const char* debian_package;
};
inline constexpr DatabasePrograms mariadb_programs{"MariaDB", "mariadbd", "mariadb-server"};
inline constexpr DatabasePrograms postgres_programs{"PostgreSQL", "postgres", "postgresql"};

struct DatabaseSoftware {
  const DatabasePrograms* programs = &mariadb_programs;
  std::int64_t version = 0;  // the preferred major version of PostgreSQL; zero: the newest
  std::string image{};
  Place place{};

  const char* title() const { return programs->title; }
  /// The folder of the installed server's executable; empty if there is none.
  std::string folder() const;
  /// What to install; empty if the server is there, or comes from an image.
  std::string missing_package() const;
};

/// By the servers' names, whatever their `runtime`.
std::map<std::string, DatabaseSoftware> database_software(const Value& document);

}  // namespace logquake::scenario
