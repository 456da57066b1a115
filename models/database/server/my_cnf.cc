#include "models/database/server/my_cnf.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/execution/replica_commands.h"
#include "models/database/rows/sql_mode.h"
#include "models/database/sql/system_variables.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/time_zone.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake::database {
namespace {

using RemarkKind = SettingRemark::Kind;

// Options of the command line that are no variables, or whose variables tell of one machine.
constexpr auto harmless_options = std::to_array<std::string_view>(
    {"user", "host_cache", "name_resolve", "symbolic_links", "external_locking",
     "character_set_client_handshake", "default_authentication_plugin", "general_log_file",
     "slow_query_log_file", "log_slow_query_file", "log_basename", "pid_file", "socket", "ssl",
     "optimizer_switch"});
// Each would change what a run shows, unless it says what is so anyhow.
constexpr auto not_modelled_options =
    std::to_array<std::string_view>({"auto_increment_increment",
                                     "auto_increment_offset",
                                     "autocommit",
                                     "binlog_annotate_row_events",
                                     "binlog_checksum",
                                     "binlog_do_db",
                                     "binlog_ignore_db",
                                     "binlog_row_image",
                                     "default_storage_engine",
                                     "div_precision_increment",
                                     "explicit_defaults_for_timestamp",
                                     "grant_tables",
                                     "gtid_domain_id",
                                     "init_connect",
                                     "init_file",
                                     "innodb_deadlock_detect",
                                     "innodb_rollback_on_timeout",
                                     "innodb_snapshot_isolation",
                                     "lower_case_table_names",
                                     "max_statement_time",
                                     "networking",
                                     "port",
                                     "replicate_do_db",
                                     "replicate_do_table",
                                     "replicate_ignore_db",
                                     "replicate_ignore_table",
                                     "replicate_rewrite_db",
                                     "replicate_wild_do_table",
                                     "replicate_wild_ignore_table",
                                     "rpl_semi_sync_master_wait_no_slave",
                                     "slave_ddl_exec_mode",
                                     "slave_exec_mode",
                                     "slave_skip_errors",
                                     "wait_timeout",
                                     "wsrep_on"});

struct Option {
  std::string name;  // with underscores
  std::string value;
  bool has_value = false;
  TextPlace place;
};

std::optional<bool> option_switch(const Option& option) {
  const std::string value = lower_case(option.value);
  if (!option.has_value || value == "on" || value == "1" || value == "true") return true;
  if (value == "off" || value == "0" || value == "false") return false;
  return std::nullopt;
}

/// "100M".
std::optional<std::int64_t> option_number(std::string_view text, std::int64_t least,
                                          std::int64_t most) {
  const auto unit =
      text.empty() ? std::string_view::npos : std::string_view("kmg").find(to_lower(text.back()));
  if (unit == std::string_view::npos) return whole_number_value(text, least, most);
  const std::size_t shift = 10 * (unit + 1);
  const auto number = whole_number_value(text.substr(0, text.size() - 1), 0, most >> shift);
  return number && *number << shift >= least ? std::optional(*number << shift) : std::nullopt;
}

Option option_in(std::string_view line, TextPlace place) {
  const auto equals = line.find('=');
  const auto comment = line.find('#');
  Option option{.has_value = equals < comment, .place = place};
  option.name = lower_case(trimmed_value(line.substr(0, std::min(equals, comment))));
  std::ranges::replace(option.name, '-', '_');
  if (option.has_value) {
    const std::string_view value = trimmed_value(line.substr(equals + 1));
    const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
    const auto close = is_quoted ? value.find(value.front(), 1) : std::string_view::npos;
    option.value = close != std::string_view::npos
                       ? value.substr(1, close - 1)
                       : trimmed_value(value.substr(0, value.find('#')));
  }
  for (const std::string_view prefix : {"skip_", "disable_"}) {
    if (!option.name.starts_with(prefix) || !find_system_variable(option.name).name.empty())
      continue;
    option = {option.name.substr(prefix.size()), "OFF", true, place};
  }
  return option;
}

class OptionFile {
 public:
  explicit OptionFile(ServerSettings& settings)
      : settings_(settings),
        binlog_(settings.binlog.value_or(BinlogSettings{})),
        has_binlog_(settings.binlog) {}

  void take_line(std::string_view line, TextPlace place) {
    if (line.empty() || line.starts_with('#') || line.starts_with(';')) return;
    if (line.starts_with('!')) {
      report_.notices.push_back({RemarkKind::surprising, std::string(line), place,
                                 "other files are not read: paste what counts"});
    } else if (line.starts_with('[')) {
      constexpr auto own = std::to_array<std::string_view>(
          {"mysqld", "server", "mariadb", "mariadbd", "client-server", "mysqld-10.11",
           "mariadb-10.11", "mariadbd-10.11"});
      const std::string group = lower_case(trimmed_value(line.substr(1, line.find(']') - 1)));
      is_read_ = contains(own, group);
      if (!is_read_)
        report_.notices.push_back(
            {RemarkKind::without_effect, format("[{}]", group), place, "it is not the server's"});
    } else if (is_read_) {
      take(option_in(line, place));
    }
  }

  SettingsReport finish() {
    settings_.binlog = has_binlog_ ? std::optional(binlog_) : std::nullopt;
    if (has_binlog_ && binlog_.format != "ROW") {
      report_.notices.push_back({RemarkKind::surprising,
                                 "binlog_format",
                                 {},
                                 format("it is {}, which Debezium refuses; for replicas this "
                                        "server logs rows only, as under ROW",
                                        binlog_.format)});
    }
    return std::move(report_);
  }

 private:
  void take(Option option) {
    const bool is_loose = option.name.starts_with("loose_");
    if (is_loose) option.name.erase(0, std::string_view("loose_").size());
    report_.settings[option.name] = option.value;
    if (take_number(option) || take_word(option) || take_text_rule(option) ||
        take_replication(option))
      return;
    const SystemVariable known = find_system_variable(option.name);
    if (contains(not_modelled_options, option.name)) {
      const auto on = option_switch(option);
      const bool is_so = known.kind == SystemVariable::Kind::on_or_off
                             ? on == (known.text == "ON")
                             : !known.name.empty() && same_name(known.text, option.value);
      if (!is_so)
        refuse(RemarkKind::refused, option, "it would change the run, and is not modelled");
    } else if (!known.name.empty() || is_loose || contains(harmless_options, option.name)) {
      report_.notices.push_back(
          {RemarkKind::without_effect, option.name, option.place, "it changes nothing here"});
    } else {
      std::vector<std::string> names{"default_time_zone", "transaction_isolation"};
      for_each_system_variable(
          [&names](const SystemVariable& each) { names.emplace_back(each.name); });
      refuse(RemarkKind::unknown, option,
             format("unknown variable '{}': MariaDB 10.11 would not start{}", option.name,
                    suggestion(option.name, names)));
    }
  }

  bool take_number(const Option& option) {
    const auto is = [&](std::string_view name, std::int64_t least, std::int64_t most,
                        const auto& use) {
      if (option.name != name) return false;
      if (const auto number = option_number(option.value, least, most)) {
        use(*number);
      } else {
        refuse(RemarkKind::unfit, option,
               format("expected a whole number from {} to {}", least, most));
      }
      return true;
    };
    using Number = std::int64_t;
    return is("server_id", 1, UINT32_MAX,
              [this](Number id) { settings_.server_id = static_cast<std::uint32_t>(id); }) ||
           is("innodb_flush_log_at_trx_commit", 0, 2,
              [this](Number when) { settings_.flush_log = static_cast<FlushLog>(when); }) ||
           is("innodb_lock_wait_timeout", 0, 100'000'000,
              [this](Number seconds) { settings_.innodb_lock_wait_timeout = seconds * 1s; }) ||
           is("lock_wait_timeout", 0, 31'536'000,
              [this](Number seconds) { settings_.lock_wait_timeout = seconds * 1s; }) ||
           is("max_connections", 10, 100'000,
              [this](Number most) {
                settings_.max_connections = static_cast<std::int32_t>(most);
              }) ||
           is("sync_binlog", 0, UINT32_MAX,
              [this](Number groups) { binlog_.groups_between_syncs = groups; }) ||
           is("max_binlog_size", 4096, 1 << 30,
              [this](Number bytes) { binlog_.file_bytes = bytes; }) ||
           is("binlog_expire_logs_seconds", 0, 8'553'600,
              [this](Number seconds) { binlog_.expire_seconds = seconds; }) ||
           is("expire_logs_days", 0, 99,
              [this](Number days) { binlog_.expire_seconds = days * 86'400; });
  }

  bool take_word(const Option& option) {
    if (option.name == "log_bin") {
      has_binlog_ = option.value != "OFF";
      const std::string name = option.value.substr(option.value.rfind('/') + 1);
      if (has_binlog_ && !name.empty()) binlog_.name = name.substr(0, name.find('.'));
    } else if (option.name == "binlog_format") {
      binlog_.format = upper_case(option.value);
      if (binlog_.format != "ROW" && binlog_.format != "MIXED" && binlog_.format != "STATEMENT")
        refuse(RemarkKind::unfit, option, "expected ROW, MIXED or STATEMENT");
    } else if (option.name == "transaction_isolation") {
      const auto isolation = isolation_named(option.value);
      settings_.isolation = isolation.value_or(settings_.isolation);
      if (!isolation)
        refuse(RemarkKind::unfit, option,
               "expected READ-UNCOMMITTED, READ-COMMITTED, REPEATABLE-READ or SERIALIZABLE");
    } else if (option.name == "default_time_zone") {
      const auto offset = zone_offset_of(option.value);
      if (!offset)
        refuse(
            RemarkKind::unfit, option,
            "expected an offset such as +09:00, or a zone without summer time such as Asia/Seoul");
      settings_.time_zone = option.value;
      settings_.zone_offset_seconds = offset.value_or(0);
    } else {
      return false;
    }
    return true;
  }

  bool take_replication(const Option& option) {
    if (option.name == "slave_start") {  // without its "skip_"
      settings_.replication.starts_itself = false;
      return true;
    }
    const auto is_fit = set_replication_option(settings_.replication, option.name,
                                               option.has_value ? option.value : "ON");
    if (is_fit == false) {
      refuse(RemarkKind::unfit, option,
             option.name.ends_with("timeout") ? "expected a whole number from 1 on"
             : option.name.ends_with("point") ? "expected AFTER_COMMIT or AFTER_SYNC"
                                              : "expected ON or OFF");
    }
    return is_fit.has_value();
  }

  bool take_text_rule(const Option& option) {
    const auto is_fit = [&](const auto& result) {
      if (result) return true;
      const bool is_left_out = result.error().code == SqlErrorCode::not_supported_yet;
      refuse(is_left_out ? RemarkKind::refused : RemarkKind::unfit, option, result.error().message);
      return false;
    };
    if (option.name == "sql_mode") {
      if (is_fit(SqlMode::parse(option.value))) settings_.sql_mode = option.value;
    } else if (option.name == "character_set_server") {
      if (const auto set = character_set_named(option.value); is_fit(set))
        settings_.character_set = *set;
    } else if (option.name == "collation_server") {
      const auto collation = collation_named(option.value);
      if (!is_fit(collation)) return true;
      settings_.character_set = character_set_of(*collation);
      if (*collation != default_collation(settings_.character_set))
        report_.notices.push_back({RemarkKind::surprising, option.name, option.place,
                                   format("tables get {}; texts compare alike under both",
                                          default_collation(settings_.character_set))});
    } else {
      return false;
    }
    return true;
  }

  void refuse(RemarkKind kind, const Option& option, std::string why) {
    report_.problems.push_back({kind, option.name, option.place, std::move(why), option.value});
  }

  ServerSettings& settings_;
  BinlogSettings binlog_;
  bool has_binlog_;
  bool is_read_ = true;
  SettingsReport report_;
};

}  // namespace

SettingsReport read_my_cnf(std::string_view text, ServerSettings& settings) {
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  OptionFile file(settings);
  int number = 1;
  for (std::size_t begin = text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
       begin < text.size(); ++number) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::size_t first = std::min(text.find_first_not_of(" \t", begin), end);
    file.take_line(trimmed_value(text.substr(first, end - first)),
                   {number, static_cast<int>(first - begin) + 1, first});
    begin = end + 1;
  }
  return file.finish();
}

}  // namespace logquake::database
