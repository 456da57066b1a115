#include "models/database/sql/table_options.h"

#include <algorithm>
#include <array>

#include "models/database/sql/text_options.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

// Options of tables that change nothing a statement can see.
constexpr std::array<std::string_view, 12> without_effect{
    "AVG_ROW_LENGTH",    "CHECKSUM",         "DELAY_KEY_WRITE",    "KEY_BLOCK_SIZE",
    "MAX_ROWS",          "MIN_ROWS",         "PACK_KEYS",          "PAGE_CHECKSUM",
    "STATS_AUTO_RECALC", "STATS_PERSISTENT", "STATS_SAMPLE_PAGES", "TRANSACTIONAL"};

bool is_engine(std::string_view name) {
  constexpr std::array<std::string_view, 14> engines{
      "MyISAM",    "MEMORY", "HEAP",     "Aria",      "CSV",     "MERGE",   "MRG_MyISAM",
      "BLACKHOLE", "SPIDER", "SEQUENCE", "FEDERATED", "ARCHIVE", "RocksDB", "CONNECT"};
  return std::any_of(engines.begin(), engines.end(),
                     [name](std::string_view known) { return same_name(known, name); });
}

}  // namespace

bool parse_table_option(TokenStream& in, TableOptions& options, TextOptions& text, bool& found) {
  found = true;
  if (in.take_word("AUTO_INCREMENT")) {
    in.take_symbol("=");
    return in.expect_unsigned(options.auto_increment);
  }
  if (in.take_word("SEQUENCE")) {
    std::uint64_t is_on = 0;
    in.take_symbol("=");
    if (!in.expect_unsigned(is_on)) return false;
    options.is_sequence = is_on != 0;
    return true;
  }
  if (in.take_word("ENGINE")) {
    in.take_symbol("=");
    const std::string& name = in.peek().text;
    if (!same_name(name, "InnoDB")) {
      if (is_engine(name)) return in.refuse(format("ENGINE={}", name));
      return in.fail_here(SqlError::of(SqlErrorCode::unknown_storage_engine,
                                       format("Unknown storage engine '{}'", name)));
    }
    in.take();
    return true;
  }
  if (in.take_word("COMMENT")) {
    in.take_symbol("=");
    if (in.peek().kind != Token::Kind::text) return in.fail();
    options.comment = in.take().text;
    return true;
  }
  if (in.take_word("ROW_FORMAT")) {
    in.take_symbol("=");
    if (in.peek().kind != Token::Kind::word) return in.fail();
    options.row_format = upper_case(in.take().text);
    return true;
  }
  for (const std::string_view word : without_effect) {
    if (!in.take_word(word)) continue;
    in.take_symbol("=");
    std::uint64_t number = 0;
    return in.take_word("DEFAULT") || in.expect_unsigned(number);
  }
  if (in.peek_word("PARTITION") || in.peek_word("WITH") || in.peek_word("DATA") ||
      in.peek_word("INDEX") || in.peek_word("TABLESPACE") || in.peek_word("PAGE_COMPRESSED") ||
      in.peek_word("ENCRYPTED")) {
    return in.refuse(format("the table option {}", upper_case(in.peek().text)));
  }
  return parse_text_option(in, text, found);
}

}  // namespace logquake::database
