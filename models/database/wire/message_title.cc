#include "models/database/wire/message_title.h"

#include <algorithm>
#include <array>

#include "models/database/wire/messages.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

constexpr std::size_t longest = 300;  // chosen: two lines of a page

std::string error_line(const SqlError& error) { return format("ERROR {}", error.number()); }

std::string line_of(const Answer& answer) {
  if (answer.error) return error_line(*answer.error) + ": " + answer.error->message;
  const auto counted = [](std::int64_t number, std::string_view what) {
    return format("{} row{}{}", number, number == 1 ? "" : "s", what);
  };
  if (answer.result.has_columns()) return counted(std::ssize(answer.result.rows), "");
  return counted(answer.result.affected_rows, " changed");
}

std::string_view name_of_query(MetadataQuery::What what) {
  switch (what) {
    case MetadataQuery::What::tables:
      return "list tables";
    case MetadataQuery::What::columns:
      return "list columns";
    case MetadataQuery::What::primary_key:
      return "list keys";
    case MetadataQuery::What::databases:
      return "list databases";
  }
  return "list";
}

}  // namespace

std::string shown_statement(std::string_view sql, const std::vector<Value>& parameters) {
  // CREATE USER x IDENTIFIED BY 'secret', SET PASSWORD = 'secret', ... USING PASSWORD('secret').
  constexpr std::array<std::string_view, 2> before_secrets{"IDENTIFIED", "PASSWORD"};
  const auto capitals = upper_case(sql);
  auto end = sql.size();
  // A column may be called so; statements that change or read rows hold no one's password.
  constexpr std::array<std::string_view, 5> of_accounts{"CREATE USER", "ALTER USER", "GRANT",
                                                        "SET PASSWORD", "UPDATE MYSQL"};
  const bool is_of_accounts = std::any_of(
      of_accounts.begin(), of_accounts.end(),
      [&capitals](std::string_view words) { return capitals.find(words) != std::string::npos; });
  for (const auto word : before_secrets) {
    if (is_of_accounts) end = std::min(end, capitals.find(word));
  }
  std::string shown;
  std::size_t next = 0;
  char quote = 0;
  for (const char c : sql.substr(0, end)) {
    if (shown.size() >= longest) return shown + "...";
    if (quote != 0) {
      if (c == quote) quote = 0;
    } else if (c == '\'' || c == '"' || c == '`') {
      quote = c;
    } else if (c == '?' && next < parameters.size()) {
      const auto& value = parameters[next++];
      const bool is_word = value.kind() == Value::Kind::text;
      shown += is_word ? "'" + to_string(value) + "'" : to_string(value);
      continue;
    }
    const bool is_blank = c == ' ' || c == '\n' || c == '\r' || c == '\t';
    if (!is_blank || quote != 0) {
      shown += c;
    } else if (!shown.empty() && shown.back() != ' ') {
      shown += ' ';
    }
  }
  return end < sql.size() ? shown + "..." : shown;
}

std::optional<sim::MessageTitle> title_of(const sim::Payload& message) {
  if (const auto* query = message.as<Query>()) {
    auto line = shown_statement(query->sql, query->parameters);
    const auto begin = std::min(line.find_first_not_of(" ("), line.size());
    const auto end = std::min(line.find_first_of(" (;", begin), line.size());
    auto name = upper_case(std::string_view(line).substr(begin, end - begin));
    return sim::MessageTitle{.name = name.empty() ? "SQL" : std::move(name),
                             .text = std::move(line)};
  }
  if (const auto* answer = message.as<Answer>()) return sim::MessageTitle{.text = line_of(*answer)};
  if (const auto* hello = message.as<Hello>())
    return sim::MessageTitle{.name = "log in", .text = hello->database};
  if (const auto* welcome = message.as<Welcome>())
    return sim::MessageTitle{.text = welcome->error ? error_line(*welcome->error) : ""};
  if (const auto* query = message.as<MetadataQuery>())
    return sim::MessageTitle{.name = std::string(name_of_query(query->what)), .text = query->table};
  if (const auto* answer = message.as<MetadataAnswer>())
    return sim::MessageTitle{.text = answer->error ? error_line(*answer->error) : ""};
  if (const auto* dump = message.as<BinlogDump>())
    return sim::MessageTitle{.name = "binlog dump", .text = dump->after.value_or(dump->file)};
  if (const auto* events = message.as<BinlogEvents>()) {
    return sim::MessageTitle{.name = "binlog events",
                             .text = events->error ? error_line(*events->error)
                                                   : format("{} bytes", events->events.size())};
  }
  if (const auto* receipt = message.as<BinlogReceipt>())
    return sim::MessageTitle{.name = "binlog receipt",
                             .text = format("up to {}", receipt->sequence)};
  if (message.as<Ping>() != nullptr) return sim::MessageTitle{.name = "ping"};
  return std::nullopt;
}

}  // namespace logquake::database
