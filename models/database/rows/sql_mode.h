// The variable sql_mode: how forgiving a session is.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "models/database/values/sql_error.h"

namespace logquake::database {

/// A set of modes by their names. Source: MariaDB, "SQL_MODE"; C-DB-41.
class SqlMode {
 public:
  /// What a server has that nobody configured.
  static SqlMode default_mode();
  /// Reads "STRICT_TRANS_TABLES,NO_ZERO_DATE"; TRADITIONAL stands for several. Errors: 1231 for a
  /// name that does not exist; 1235 for modes that would change how statements are read.
  static SqlResult<SqlMode> parse(std::string_view text);

  /// As @@sql_mode shows it.
  std::string text() const;
  /// As a binary log has it.
  std::uint64_t bits() const { return bits_; }
  static SqlMode of_bits(std::uint64_t bits) {
    SqlMode mode;
    mode.bits_ = bits;
    return mode;
  }
  /// Values that do not fit are errors, not cut.
  bool is_strict() const;
  /// 0 in an AUTO_INCREMENT column stays 0.
  bool keeps_zero_id() const;
  /// '0000-00-00' is no date.
  bool refuses_zero_date() const;
  /// Storing x/0 is worth an error, or a warning where the mode is not strict.
  bool reports_division_by_zero() const;

  bool operator==(const SqlMode&) const = default;

 private:
  bool has(std::string_view name) const;
  std::uint64_t bits_ = 0;  // by place in the list of names
};

}  // namespace logquake::database
