// The syntax of an option file: groups, prefixes, quotes, comments, and which line wins.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/server/option_names.h"
#include "sim/base/setting_table.h"

namespace logquake::database {

/// `skip-log-bin` is the option "log_bin" with the value "OFF".
struct ServerOption {
  std::string name{};          // MariaDB's, with underscores
  std::string written_name{};  // the file's, for messages
  std::string value{};
  bool has_value = false;
  bool is_loose = false;  // ignored by a server that does not know it
  OptionDialect dialect = OptionDialect::unknown;
  TextPlace place{};

  /// Nothing if the value is not a boolean.
  std::optional<bool> as_switch() const;
};

struct OptionLines {
  /// The server's options in the file's order, without those that a later line overrides.
  std::vector<ServerOption> options;
  /// `!include` lines (surprising), other programs' groups (without effect), and groups for a second
  /// version of MySQL (conflict).
  std::vector<SettingRemark> skipped;
};

OptionLines read_option_lines(std::string_view text);

}  // namespace logquake::database
