#include "scenarios/real_database/sql_stream.h"

#include <algorithm>

#include "sim/base/ascii.h"

namespace logquake::scenario::real_database {
namespace {

std::string_view first_keyword(std::string_view sql) {
  for (;;) {
    sql.remove_prefix(std::min(sql.find_first_not_of(" \t\r\n("), sql.size()));
    const std::string_view end = sql.starts_with("/*")                           ? "*/"
                                 : sql.starts_with("--") || sql.starts_with('#') ? "\n"
                                                                                 : "";
    if (end.empty()) return sql.substr(0, sql.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
    if (sql.find(end) == std::string_view::npos) return {};
    sql.remove_prefix(sql.find(end) + end.size());
  }
}

}  // namespace

std::string SqlStream::note(std::string_view sql) {
  const auto text = upper_case(sql.substr(0, sql.find_last_not_of("; \t\r\n") + 1));
  const auto has = [&text](const char* part) { return text.find(part) != std::string::npos; };
  const std::string verb(first_keyword(text));
  const auto is_among = [word = " " + verb + " "](std::string_view verbs) {
    return verbs.find(word) != std::string_view::npos;
  };
  const bool has_no_table = verb == "SELECT" && !has("FROM");
  auto reach = Reach::definitions;
  if (is_among(" SELECT SHOW SET USE BEGIN START COMMIT END ROLLBACK SAVEPOINT RELEASE ") ||
      text.empty())
    reach = Reach::nothing;
  if (is_among(" INSERT COPY ")) reach = Reach::inserts;
  if (is_among(" UPDATE DELETE REPLACE MERGE WITH ") || (has_no_table && has("(")) ||
      (verb == "COMMIT" && has("PREPARED")))
    reach = Reach::rows;
  seen.reach = std::max(seen.reach, has(";") ? Reach::definitions : reach);
  seen.truncates |= verb == "TRUNCATE" || (has(";") && has("TRUNCATE"));
  seen.commits_asynchronously |= has("SYNCHRONOUS_COMMIT") && (has("OFF") || has("FALSE"));
  return has_no_table ? "" : verb == "REPLACE" ? "INSERT" : verb;
}

}  // namespace logquake::scenario::real_database
