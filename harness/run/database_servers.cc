#include "harness/run/database_servers.h"

#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string DatabaseSoftware::folder() const {
  std::vector<std::filesystem::path> folders;
  const auto add_path = [&folders](const char* variable) {
    const char* value = std::getenv(variable);
    std::istringstream entries(value == nullptr ? "" : value);
    for (std::string entry; std::getline(entries, entry, ':');) folders.emplace_back(entry);
  };
  const auto add_version = [&folders](std::int64_t major) {
    folders.emplace_back(format("/usr/lib/postgresql/{}/bin", major));
    folders.emplace_back(format("/usr/pgsql-{}/bin", major));
  };
  add_path("LOGQUAKE_DATABASE_PATH");
  if (folders.empty()) {
    constexpr int oldest = 12;  // the first with pg_attribute.attgenerated
    if (version >= oldest) add_version(version);
    add_path("PATH");
    for (int major = 30; major >= oldest; --major) add_version(major);
    folders.insert(folders.end(), {"/usr/sbin", "/usr/libexec", "/usr/bin"});
  }
  for (const auto& each : folders) {
    std::error_code missing;
    const auto file = std::filesystem::canonical(each / programs->executable, missing);
    if (each.is_absolute() && !missing) return file.parent_path();
  }
  return {};
}

std::string DatabaseSoftware::missing_package() const {
  if (!image.empty() || !folder().empty()) return {};
  return format("the real {} is not installed: run `sudo apt-get install {}`, or name an `image`",
                title(), programs->debian_package);
}

std::map<std::string, DatabaseSoftware> database_software(const Value& document) {
  std::map<std::string, DatabaseSoftware> servers;
  const auto* tables = document.find("database");
  if (tables == nullptr) return servers;
  for (const auto& table :
       tables->is(Value::Kind::table) ? std::vector{*tables} : tables->elements()) {
    const auto* name = table.find("server");
    auto& server = servers
                       .try_emplace(name == nullptr ? "database-1" : name->text(),
                                    DatabaseSoftware{.place = table.place})
                       .first->second;
    if (const auto* engine = table.find("engine"))
      server.programs = lower_case(engine->text()).starts_with("postgres") ? &postgres_programs
                                                                           : &mariadb_programs;
    if (const auto* version = table.find("version")) server.version = version->integer();
    if (const auto* image = table.find("image")) server.image = image->text();
  }
  return servers;
}

}  // namespace logquake::scenario
