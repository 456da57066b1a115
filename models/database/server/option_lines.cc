#include "models/database/server/option_lines.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::database {
namespace {

std::string_view unquoted_option_value(std::string_view value) {
  const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
  const auto close = is_quoted ? value.find(value.front(), 1) : std::string_view::npos;
  return close != std::string_view::npos ? value.substr(1, close - 1)
                                         : trimmed_value(value.substr(0, value.find('#')));
}

ServerOption option_in(std::string_view line, TextPlace place) {
  const auto equals = line.find('=');
  const auto comment = line.find('#');
  ServerOption option{.has_value = equals < comment, .place = place};
  if (option.has_value)
    option.value = unquoted_option_value(trimmed_value(line.substr(equals + 1)));
  std::string name = lower_case(trimmed_value(line.substr(0, std::min(equals, comment))));
  std::ranges::replace(name, '-', '_');
  const auto strip = [&name](std::string_view prefix) {
    if (!name.starts_with(prefix)) return false;
    // The prefix is part of some names, such as skip_show_database.
    if (dialect_of_option(name) != OptionDialect::unknown) return false;
    name.erase(0, prefix.size());
    return true;
  };
  strip("__");  // pasted from a command line
  option.is_loose = strip("loose_");
  strip("enable_");
  if (strip("skip_") || strip("disable_")) {
    option.has_value = option.as_switch() != false;  // skip-x=0 means x
    option.value = option.has_value ? "OFF" : "";
  }
  option.dialect = dialect_of_option(name);
  option.name = mariadb_option_name(name);
  option.written_name = std::move(name);
  return option;
}

void drop_overridden_options(std::vector<ServerOption>& options) {
  std::set<std::string> later;
  std::vector<ServerOption> kept;
  for (auto option = options.rbegin(); option != options.rend(); ++option) {
    const bool accumulates =
        option->name.ends_with("_db") || option->name.starts_with("replicate_");
    if (accumulates || later.insert(option->name).second) kept.push_back(std::move(*option));
  }
  std::ranges::reverse(kept);
  options = std::move(kept);
}

class OptionLineReader {
 public:
  void take(std::string_view line, TextPlace place) {
    if (line.empty() || line.starts_with('#') || line.starts_with(';')) return;
    if (line.starts_with('!')) {
      lines_.skipped.push_back({SettingRemark::Kind::surprising, std::string(line), place,
                                "not read; paste the options that matter"});
    } else if (line.starts_with('[')) {
      begin_group(lower_case(trimmed_value(line.substr(1, line.find(']') - 1))), place);
    } else if (is_read_) {
      lines_.options.push_back(option_in(line, place));
    }
  }

  OptionLines finish() {
    drop_overridden_options(lines_.options);
    return std::move(lines_);
  }

 private:
  void begin_group(const std::string& group, TextPlace place) {
    constexpr auto own =
        std::to_array<std::string_view>({"mysqld", "server", "mariadb", "mariadbd", "client-server",
                                         "mysqld-10.11", "mariadb-10.11", "mariadbd-10.11"});
    const bool is_for_mysql =
        group == "mysqld-5.7" || group.starts_with("mysqld-8.") || group.starts_with("mysqld-9.");
    if (is_for_mysql && mysql_group_.empty()) mysql_group_ = group;
    is_read_ = is_for_mysql ? group == mysql_group_ : contains(own, group);
    if (is_read_) return;
    if (is_for_mysql) {
      lines_.skipped.push_back(
          {SettingRemark::Kind::conflict, group, place,
           format("expected a group for one version of MySQL, found [{}] and [{}]", mysql_group_,
                  group)});
    } else {
      lines_.skipped.push_back({SettingRemark::Kind::without_effect, format("[{}]", group), place,
                                "it is not the server's"});
    }
  }

  OptionLines lines_;
  std::string mysql_group_;
  bool is_read_ = true;
};

}  // namespace

std::optional<bool> ServerOption::as_switch() const {
  const std::string word = lower_case(value);
  if (!has_value || word == "on" || word == "1" || word == "true") return true;
  if (word == "off" || word == "0" || word == "false") return false;
  return std::nullopt;
}

OptionLines read_option_lines(std::string_view text) {
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  OptionLineReader reader;
  int number = 1;
  for (std::size_t begin = text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
       begin < text.size(); ++number) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::size_t first = std::min(text.find_first_not_of(" \t", begin), end);
    reader.take(trimmed_value(text.substr(first, end - first)),
                {number, static_cast<int>(first - begin) + 1, first});
    begin = end + 1;
  }
  return reader.finish();
}

}  // namespace logquake::database
