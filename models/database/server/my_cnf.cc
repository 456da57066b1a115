#include "models/database/server/my_cnf.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/replica_commands.h"
#include "models/database/rows/sql_mode.h"
#include "models/database/server/option_lines.h"
#include "models/database/server/unmodelled_options.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/time_zone.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

using RemarkKind = SettingRemark::Kind;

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

class OptionFile {
 public:
  OptionFile(std::string_view text, ServerSettings& settings)
      : lines_(read_option_lines(text)),
        settings_(settings),
        binlog_(settings.binlog.value_or(BinlogSettings{})),
        has_binlog_(settings.binlog) {}

  SettingsReport apply() {
    for (const auto& skipped : lines_.skipped) {
      if (skipped.kind == RemarkKind::surprising) {
        note_difference({.written_name = skipped.key, .place = skipped.place}, skipped.message);
      } else {
        (skipped.kind == RemarkKind::conflict ? report_.problems : report_.notices)
            .push_back(skipped);
      }
    }
    for (const auto& option : lines_.options) take(option);
    take_mysql_defaults();
    if (!purges_logs_) binlog_.expire_seconds = 0;
    if (is_super_read_only_) settings_.replication.is_read_only = true;
    settings_.binlog = has_binlog_ ? std::optional(binlog_) : std::nullopt;
    report_differences();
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
  void take(const ServerOption& option) {
    report_.settings[option.name] = option.value;
    if (option.dialect != OptionDialect::unknown) {
      if (!take_number(option) && !take_word(option) && !take_text_rule(option) &&
          !take_switch(option) && !take_replication(option))
        take_unmodelled(option);
    } else if (option.is_loose) {
      note_no_effect(option);
    } else {
      refuse(RemarkKind::unknown, option,
             format("unknown variable '{}': neither MariaDB 10.11 nor MySQL would start{}",
                    option.written_name, suggestion(option.written_name, all_option_names())));
    }
  }

  void take_unmodelled(const ServerOption& option) {
    const auto effect = effect_of_unmodelled(option, lines_.options, settings_.databases);
    switch (effect.kind) {
      case OptionEffect::Kind::none:
        return note_no_effect(option);
      case OptionEffect::Kind::is_default:
        return;
      case OptionEffect::Kind::differs:
        return note_difference(option, effect.explanation);
      case OptionEffect::Kind::changes_verdict:
        return refuse(RemarkKind::refused, option, effect.explanation);
    }
  }

  /// A file that only MySQL starts with relies on MySQL's defaults, those of 5.7 and later.
  void take_mysql_defaults() {
    const auto proof = std::ranges::find_if(lines_.options, [](const ServerOption& option) {
      return option.dialect == OptionDialect::mysql_only && !option.is_loose;
    });
    if (proof == lines_.options.end() || !has_binlog_) return;
    const auto assume = [&](const std::string& name, const std::string& value) {
      if (report_.settings.contains(name)) return;
      const ServerOption option{.name = name,
                                .written_name = format("{}={}", name, value),
                                .value = value,
                                .has_value = true,
                                .dialect = OptionDialect::mariadb,
                                .place = proof->place};
      take(option);
      note_difference(option, "assumed, as MySQL's default");
    };
    assume("binlog_format", "ROW");
    assume("sync_binlog", "1");
    if (settings_.replication.awaits_replicas)
      assume("rpl_semi_sync_master_wait_point", "AFTER_SYNC");
  }

  bool take_number(const ServerOption& option) {
    const auto is = [&](std::string_view name, std::int64_t least, std::int64_t most,
                        const auto& use) {
      if (option.name != name) return false;
      if (const auto number = option_number(option.value, least, most)) {
        use(*number);
      } else if (name != "server_id" && name != "innodb_flush_log_at_trx_commit" &&
                 option_number(option.value, most, INT64_MAX)) {
        use(most);  // as both servers do
        note_difference(option, format("lowered to the maximum, {}", most));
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
           is("binlog_expire_logs_seconds", 0, UINT32_MAX,
              [this](Number seconds) { binlog_.expire_seconds = seconds; }) ||
           is("expire_logs_days", 0, 99,
              [this](Number days) { binlog_.expire_seconds = days * 86'400; });
  }

  bool take_word(const ServerOption& option) {
    if (option.name == "log_bin") {
      has_binlog_ = option.value != "OFF";
      const std::string name = option.value.substr(option.value.rfind('/') + 1);
      if (has_binlog_ && !name.empty()) binlog_.name = name.substr(0, name.find('.'));
    } else if (option.name == "binlog_format") {
      binlog_.format = upper_case(option.value);
      if (binlog_.format != "ROW" && binlog_.format != "MIXED" && binlog_.format != "STATEMENT")
        refuse(RemarkKind::unfit, option, "expected ROW, MIXED or STATEMENT");
    } else if (option.name == "gtid_mode") {
      binlog_.has_gtid_sets = upper_case(option.value) == "ON";
    } else if (option.name == "transaction_isolation") {
      const auto isolation = isolation_named(option.value);
      settings_.isolation = isolation.value_or(settings_.isolation);
      if (!isolation)
        refuse(RemarkKind::unfit, option,
               "expected READ-UNCOMMITTED, READ-COMMITTED, REPEATABLE-READ or SERIALIZABLE");
    } else if (option.name == "default_time_zone") {
      take_time_zone(option);
    } else {
      return false;
    }
    return true;
  }

  void take_time_zone(const ServerOption& option) {
    if (const auto offset = zone_offset_of(option.value)) {
      settings_.time_zone = option.value;
      settings_.zone_offset_seconds = *offset;
      return;
    }
    const auto names = TimeZone::names();
    const auto name = std::ranges::find_if(
        names, [&](const std::string& each) { return same_name(each, option.value); });
    if (name == names.end())
      return refuse(RemarkKind::unfit, option,
                    "expected an offset such as +09:00, or a common zone such as Asia/Seoul");
    const TimeZone zone = *TimeZone::named(*name);
    settings_.time_zone = *name;
    settings_.zone_offset_seconds = zone.offset_at(0);  // January: standard time
    if (zone.changes()) note_difference(option, "standard time applies all year");
  }

  bool take_switch(const ServerOption& option) {
    bool* const target = option.name == "slave_start" ? &settings_.replication.starts_itself
                         : option.name == "binlog_expire_logs_auto_purge" ? &purges_logs_
                         : option.name == "super_read_only"               ? &is_super_read_only_
                                                                          : nullptr;
    if (target == nullptr) return false;
    if (!option.as_switch()) refuse(RemarkKind::unfit, option, "expected ON or OFF");
    *target = option.as_switch().value_or(*target);
    if (target == &is_super_read_only_ && *target)
      note_difference(option, "taken as read_only, so root can still write");
    return true;
  }

  bool take_replication(const ServerOption& option) {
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

  bool take_text_rule(const ServerOption& option) {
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
      const std::string name = lower_case(option.value);
      const bool is_mysql_8 =
          name.starts_with("utf8mb4_") && name.find("_0900_") != std::string::npos;
      const auto collation = is_mysql_8 || name == "utf8mb4_uca1400_ai_ci"
                                 ? SqlResult<std::string>(name)
                                 : collation_named(name);
      if (!is_fit(collation)) return true;
      settings_.character_set = character_set_of(*collation);
      const std::string used = default_collation(settings_.character_set);
      if (!name.ends_with("_ci")) {
        refuse(RemarkKind::refused, option, "a case-sensitive default collation is not modelled");
      } else if (*collation != used) {
        note_difference(option, format("tables get {}{}", used,
                                       is_mysql_8 ? ", which ignores trailing spaces" : ""));
      }
    } else {
      return false;
    }
    return true;
  }

  void refuse(RemarkKind kind, const ServerOption& option, std::string why) {
    report_.problems.push_back(
        {kind, option.written_name, option.place, std::move(why), option.value});
  }

  void note_no_effect(const ServerOption& option) {
    if (option.dialect == OptionDialect::mysql_only)
      return note_difference(option, "MySQL only, no effect");
    report_.notices.push_back(
        {RemarkKind::without_effect, option.written_name, option.place, "it changes nothing here"});
  }

  void note_difference(const ServerOption& option, const std::string& how) {
    auto same = std::ranges::find(differences_, how, &Difference::how);
    if (same == differences_.end()) same = differences_.insert(same, {how, option.place, {}});
    if (!contains(same->options, option.written_name)) same->options.push_back(option.written_name);
  }

  void report_differences() {
    if (differences_.empty()) return;
    std::vector<std::string> parts;
    for (const auto& each : differences_)
      parts.push_back(format("{} ({})", joined(each.options), each.how));
    report_.notices.push_back(
        {RemarkKind::surprising, "", differences_.front().place,
         format("the simulated server is MariaDB 10.11: {}", joined(parts, "; "))});
  }

  struct Difference {
    std::string how;
    TextPlace place;
    std::vector<std::string> options;
  };

  OptionLines lines_;
  ServerSettings& settings_;
  BinlogSettings binlog_;
  bool has_binlog_;
  bool purges_logs_ = true;
  bool is_super_read_only_ = false;
  std::vector<Difference> differences_;
  SettingsReport report_;
};

}  // namespace

SettingsReport read_my_cnf(std::string_view text, ServerSettings& settings) {
  return OptionFile(text, settings).apply();
}

}  // namespace logquake::database
