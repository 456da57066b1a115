#include "models/database/sql/mysql_translation.h"

#include <algorithm>
#include <utility>

#include "models/database/sql/token_list.h"
#include "models/database/values/character_sets.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// Each rule looks at the token `at_` and may replace tokens from there on.
class MysqlTranslator {
 public:
  explicit MysqlTranslator(std::string_view sql) : sql_(sql), tokens_(sql) {}

  Translation run() {
    const bool is_account = tokens_.starts_with("CREATE|ALTER USER") ||
                            tokens_.starts_with("GRANT") || tokens_.starts_with("SET PASSWORD");
    const bool is_definition =
        tokens_.starts_with("CREATE|ALTER TABLE|DATABASE|SCHEMA|INDEX|UNIQUE|FULLTEXT|SPATIAL");
    for (; at_ < tokens_.size(); ++at_) {
      if (is_account) {
        account();
      } else if (!collation() && !function() && !row_alias() && is_definition && !column_type()) {
        table_option();
      }
    }
    result_.sql += sql_.substr(copied_);
    return std::move(result_);
  }

 private:
  bool is_at(std::string_view phrase) const { return tokens_.matches(at_, phrase); }
  /// Whether one of the words comes before this token, with or without a '=' between.
  bool is_value_of(std::string_view words) const {
    return tokens_.matches(at_ - (tokens_[at_ - 1].is_symbol("=") ? 2 : 1), words);
  }
  std::string_view source(std::size_t first, std::size_t end) const {
    return sql_.substr(tokens_[first].begin, tokens_[end - 1].finish - tokens_[first].begin);
  }

  /// Always true. What stands between the tokens stays: it may be half of an executable comment.
  bool replace(std::size_t count, std::string text, std::string difference) {
    for (const std::size_t end = at_ + count; at_ < end; ++at_) {
      result_.sql += sql_.substr(copied_, tokens_[at_].begin - copied_);
      result_.sql += std::exchange(text, {});
      copied_ = tokens_[at_].finish;
    }
    --at_;
    result_.differences.push_back(std::move(difference));
    return true;
  }
  bool ignore(std::size_t count, std::string_view what) {
    return replace(count, "", format("{} is ignored", what));
  }

  bool account() {
    if (is_at("WITH <any> BY <text>"))
      return ignore(2, "the authentication plugin of IDENTIFIED WITH");
    if (is_at("REQUIRE SSL|X509|NONE")) return ignore(2, "REQUIRE of a user");
    if (is_at("ACCOUNT UNLOCK")) return ignore(2, "ACCOUNT UNLOCK");
    if (is_at("PASSWORD EXPIRE|HISTORY NEVER|DEFAULT|<number>"))
      return ignore(3, "password expiry");
    if (is_at("PASSWORD EXPIRE|REUSE INTERVAL <number> DAY")) return ignore(5, "password expiry");
    if (is_at("PASSWORD REUSE|REQUIRE INTERVAL|CURRENT DEFAULT"))
      return ignore(4, "password expiry");
    if (is_at("= <text>") && !tokens_[at_ + 1].text.starts_with('*'))
      return replace(2, format("= PASSWORD({})", source(at_ + 1, at_ + 2)),
                     "SET PASSWORD takes plain text");
    // MySQL's dynamic privileges, such as BACKUP_ADMIN, all have an underscore.
    if (tokens_.matches(at_ - 1, "GRANT|, <name> ,|ON") && at_ < tokens_.find("ON") &&
        tokens_[at_].text.find('_') != std::string::npos)
      return replace(1, "USAGE", "privileges and roles are not checked");
    return false;
  }

  bool collation() {
    const std::string name = lower_case(tokens_[at_].text);
    if (name == "binary") return false;
    if (is_value_of("CHARSET|SET|NAMES") && !tokens_.matches(at_ + 1, "=") &&
        character_set_named(name).is(SqlErrorCode::not_supported_yet))
      return replace(1, "utf8mb4", format("character set {} is read as utf8mb4", name));
    if (!is_value_of("COLLATE|collation_connection")) return false;
    const bool is_of_mysql =
        name.starts_with("utf8mb4_") && name.find("_0900_") != std::string::npos;
    if (!is_of_mysql && !collation_named(name).is(SqlErrorCode::not_supported_yet)) return false;
    const auto known = character_set_named(character_set_of(name));
    const std::string set = known ? *known : "utf8mb4";
    const std::string nearest = name.ends_with("_ci") ? default_collation(set) : set + "_bin";
    return replace(1, nearest, format("collation {} is read as {}", name, nearest));
  }

  bool function() {
    if (is_at("<name> -> <text>") && !tokens_[at_ - 1].is_symbol("."))
      return replace(3,
                     format("JSON_EXTRACT({}, {})", source(at_, at_ + 1), source(at_ + 2, at_ + 3)),
                     "-> is read as JSON_EXTRACT");
    if (is_at("<name> -> > <text>") && !tokens_[at_ - 1].is_symbol("."))
      return replace(4,
                     format("JSON_UNQUOTE(JSON_EXTRACT({}, {}))", source(at_, at_ + 1),
                            source(at_ + 3, at_ + 4)),
                     "->> is read as JSON_EXTRACT");
    if (is_at("ST_GeomFromText|ST_PointFromText|ST_GeometryFromText|GeomFromText ("))
      return replace(1, "COALESCE", std::string(spatial));
    if (is_at("POINT (")) return replace(2, "CONCAT_WS(' ',", std::string(spatial));
    if (!is_at("UUID_TO_BIN (")) return false;
    const std::size_t end = tokens_.end_of_item(at_ + 2);
    // The second argument swaps bytes, which cannot be seen in a random value.
    const bool is_swapped = is_at("UUID_TO_BIN ( UUID ( ) , <any> )");
    if (end == at_ + 2 || (!tokens_.matches(end, ")") && !is_swapped)) return false;
    return replace(end - at_ + (is_swapped ? 2 : 0),
                   format("UNHEX(REPLACE({}, '-', '')", source(at_ + 2, end)),
                   "UUID_TO_BIN is read as UNHEX");
  }

  /// INSERT ... VALUES (...) AS new ON DUPLICATE KEY UPDATE a = new.a
  bool row_alias() {
    constexpr const char* difference = "a row alias in INSERT is read as VALUES()";
    if (tokens_.matches(at_ - 1, ") AS <name> ON DUPLICATE") &&
        tokens_.find("VALUES").value_or(at_) < at_) {
      row_alias_ = tokens_[at_ + 1].text;
      return replace(2, "", difference);
    }
    return is_at("<name> . <name>") && tokens_[at_].text == row_alias_ &&
           replace(3, format("VALUES({})", source(at_ + 2, at_ + 3)), difference);
  }

  bool column_type() {
    if (is_at("FLOAT|DOUBLE|REAL|PRECISION ( <number> , <number> )"))
      return replace(6, tokens_[at_].text + " ",
                     "FLOAT(M,D) and DOUBLE(M,D) are not rounded to D digits");
    if (is_at("ZEROFILL")) return replace(1, "UNSIGNED", "ZEROFILL does not pad");
    if (is_at("SRID <number>")) return replace(2, "", std::string(spatial));
    if (is_at("SPATIAL KEY|INDEX")) return replace(1, "", std::string(spatial));
    const bool is_type =
        tokens_.matches(at_ - 2, "(|,|ADD|COLUMN|MODIFY <name>") &&
        !tokens_.matches(at_ - 1, "COLUMN|ADD|MODIFY|CHANGE|DROP|KEY|INDEX|CONSTRAINT");
    return is_type &&
           is_at(
               "GEOMETRY|POINT|LINESTRING|POLYGON|MULTIPOINT|MULTILINESTRING|MULTIPOLYGON|"
               "GEOMETRYCOLLECTION") &&
           replace(1, "LONGTEXT", std::string(spatial));
  }

  bool table_option() {
    if (tokens_.matches(at_ - 1, "(|,|ADD|CREATE KEY|INDEX|UNIQUE|FULLTEXT"))
      key_end_ = tokens_.end_of_item(at_);
    if (is_at("INVISIBLE") && at_ + 1 == key_end_) return ignore(1, "INVISIBLE of an index");
    if (tokens_.matches(at_ - 1, "NULL|) VISIBLE") && at_ >= key_end_)
      return ignore(1, "VISIBLE of a column");
    if (tokens_.matches(at_ - 1, ") ENFORCED")) return replace(1, "", "every CHECK is enforced");
    if (is_at("DROP CHECK"))
      return replace(2, "DROP CONSTRAINT", "DROP CHECK is read as DROP CONSTRAINT");
    if (is_at("DEFAULT ENCRYPTION = <text>")) return ignore(4, "ENCRYPTION");
    if (is_at("DEFAULT ENCRYPTION <text>")) return ignore(3, "ENCRYPTION");
    if (is_at("ENCRYPTION|COMPRESSION = <text>")) return ignore(3, upper_case(tokens_[at_].text));
    if (tokens_.matches(at_ - 1, ") TABLESPACE <name>")) return ignore(2, "TABLESPACE");
    if (is_at("WITH PARSER <name>")) return ignore(3, "WITH PARSER");
    return is_at("PARTITION BY") && !tokens_.find("SELECT") &&
           ignore(tokens_.size() - at_, "PARTITION BY");
  }

  static constexpr std::string_view spatial = "spatial values are stored and captured as text";

  std::string_view sql_;
  TokenList tokens_;
  std::size_t at_ = 0;
  std::size_t copied_ = 0;   // bytes of sql_ that the result covers
  std::size_t key_end_ = 0;  // the token that ends the last index definition
  std::string row_alias_;
  Translation result_;
};

}  // namespace

Translation translate_mysql(std::string_view sql) { return MysqlTranslator(sql).run(); }

}  // namespace logquake::database
