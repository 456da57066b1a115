// What all importers do with the table that names their file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "importers/importers.h"

namespace logquake::scenario::config {

Settings refuse(const ConfigFile& file, const ImportSite& site, std::string_view expected);

std::string text_under(const Value& table, std::string_view key);

std::int64_t number_under(const Value& table, std::string_view key, std::int64_t otherwise);

/// Sets a key that the table lacks. One that it has wins, with a notice.
void fill_in(const ImportSite& site, const std::string& key, const std::string& text,
             const Location& at = {});

/// With a compose file the scenario's count holds, even if it is only the default.
void compare_count(const std::vector<ComposeService>& services, const ImportSite& site,
                   std::string_view key, int otherwise);

Settings differing(const Settings& first, const Settings& other);

/// The notices would repeat those of the first service.
Settings quietly(Settings (*read)(const ComposeService&, Problems&), const ComposeService& service,
                 Problems& problems);

/// Refuses by name if the compose file has another system in the place of the one that is needed.
bool refuses_other_system(const ConfigFile& file, const ImportSite& site, bool is_broker,
                          const std::string& host = {});

}  // namespace logquake::scenario::config
