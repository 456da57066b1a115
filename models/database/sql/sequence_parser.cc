#include "models/database/sql/sequence_parser.h"

#include <algorithm>
#include <optional>

#include "models/database/sql/parser.h"
#include "models/database/sql/statement_parts.h"
#include "sim/base/format.h"

namespace logquake::database {

bool parse_create_sequence(TokenStream& in, Statement& statement) {
  constexpr std::uint64_t largest = INT64_MAX - 1;
  bool if_not_exists = false;
  TableName name;
  if (!parse_if_exists(in, if_not_exists, true) || !parse_table_name(in, name)) return false;
  std::optional<std::uint64_t> start;
  std::uint64_t least = 1;
  std::uint64_t most = largest;
  std::uint64_t increment = 1;
  std::uint64_t cache = 1000;
  while (!in.at_end()) {
    if (in.take_word("NOCYCLE") || in.take_word("NOMINVALUE") || in.take_word("NOMAXVALUE"))
      continue;
    if (in.take_word("NOCACHE")) {
      cache = 0;
      continue;
    }
    if (in.take_word("ENGINE")) {
      in.take_symbol("=");
      if (!in.take_word("InnoDB")) return in.refuse("ENGINE=" + in.peek().text);
      continue;
    }
    std::uint64_t* const option = in.take_word("START")       ? &start.emplace()
                                  : in.take_word("MINVALUE")  ? &least
                                  : in.take_word("MAXVALUE")  ? &most
                                  : in.take_word("INCREMENT") ? &increment
                                  : in.take_word("CACHE")     ? &cache
                                                              : nullptr;
    if (option == nullptr) return in.refuse("CREATE SEQUENCE ... " + in.peek().text);
    if (!in.take_word("WITH") && !in.take_word("BY")) in.take_symbol("=");
    if (in.peek().is_symbol("-")) return in.refuse("negative numbers in sequences");
    if (!in.expect_unsigned(*option)) return false;
  }
  const std::uint64_t first = start.value_or(least);
  if (first < least || first > most || least >= most || std::max(most, increment) > largest)
    return in.fail(
        SqlError::of(SqlErrorCode{4085},
                     format("Sequence '{}' has out of range value for options", name.table)));
  statement =
      parse_statement(
          format(
              "CREATE TABLE s (next_not_cached_value bigint(21) NOT NULL, minimum_value bigint(21) "
              "NOT NULL, maximum_value bigint(21) NOT NULL, start_value bigint(21) NOT NULL, "
              "increment bigint(21) NOT NULL, cache_size bigint(21) unsigned NOT NULL, "
              "cycle_option tinyint(1) unsigned NOT NULL, cycle_count bigint(21) NOT NULL) "
              "SEQUENCE=1 SELECT {} next_not_cached_value, {} minimum_value, {} maximum_value, {} "
              "start_value, {} increment, {} cache_size, 0 cycle_option, 0 cycle_count",
              first, least, most, first, increment, cache))
          .value();
  auto& create = std::get<CreateTable>(statement);
  create.table = std::move(name);
  create.if_not_exists = if_not_exists;
  return true;
}

}  // namespace logquake::database
