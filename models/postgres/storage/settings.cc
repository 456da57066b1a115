#include "models/postgres/storage/settings.h"

#include <algorithm>
#include <span>

#include "models/postgres/values/errors.h"
#include "models/postgres/values/zone.h"
#include "sim/base/ascii.h"
#include "sim/base/built_once.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

struct ParameterRow {
  enum class Type : std::uint8_t {
    text,
    boolean,
    choice,
    count,
    milliseconds,
    seconds,
    megabytes,
    bytes
  };
  std::string_view name;
  std::string_view initial;
  Type type = Type::text;
  SettingContext context = SettingContext::session;
  std::int64_t minimum = 0;
  /// Of a choice, its values; of a text or boolean, the only ones that are modelled.
  std::string_view values{};
  int since = 0;
};

/// Each statement looks up several parameters, and lengths compare faster than texts.
struct ShorterNameFirst {
  bool operator()(std::string_view a, std::string_view b) const {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  }
};
using ParameterRows = std::map<std::string_view, ParameterRow, ShorterNameFirst>;

/// The parameters that the model obeys. Source: PG-WAL-2.
ParameterRows parameter_rows() {
  using T = ParameterRow::Type;
  constexpr auto never = SettingContext::never;
  constexpr auto start = SettingContext::start;
  constexpr auto reload = SettingContext::reload;
  constexpr auto session = SettingContext::session;
  constexpr std::string_view levels =
      "serializable, repeatable read, read committed, read uncommitted";
  static constexpr ParameterRow rows[] = {
      {"application_name", ""},
      {"array_nulls", "on", T::boolean, session, 0, "on"},
      {"bytea_output", "hex", T::text, session, 0, "hex"},
      {"checkpoint_timeout", "5min", T::seconds, reload, 30},
      {"client_encoding", "UTF8", T::text, session, 0, "utf8, utf-8, 'utf-8', unicode, sql_ascii"},
      {"data_sync_retry", "off", T::boolean, start, 0, "off"},
      {"datestyle", "ISO, MDY", T::text, session, 0, "iso, mdy, ymd, dmy, us"},
      {"deadlock_timeout", "1s", T::milliseconds, session, 1},
      {"default_transaction_isolation", "read committed", T::choice, session, 0, levels},
      {"default_transaction_read_only", "off", T::boolean},
      {"exit_on_error", "off", T::boolean, session, 0, "off"},
      {"fsync", "on", T::boolean, reload},
      {"hot_standby", "on", T::boolean, start, 0, "on"},
      {"hot_standby_feedback", "off", T::boolean, reload},
      {"idle_in_transaction_session_timeout", "0", T::milliseconds},
      {"idle_replication_slot_timeout", "0", T::text, reload, 0, "0", 18},
      {"idle_session_timeout", "0", T::milliseconds, session, 0, "", 14},
      {"in_hot_standby", "off", T::boolean, never},
      {"integer_datetimes", "on", T::boolean, never},
      {"intervalstyle", "postgres", T::text, session, 0, "postgres"},
      {"is_superuser", "on", T::boolean, never},
      {"lock_timeout", "0", T::milliseconds},
      {"max_connections", "100", T::count, start, 1},
      {"max_identifier_length", "63", T::count, never},
      {"max_index_keys", "32", T::count, never},
      {"max_replication_slots", "10", T::count, start},
      {"max_slot_wal_keep_size", "-1", T::megabytes, reload, -1, "", 13},
      {"max_wal_senders", "10", T::count, start},
      {"max_wal_size", "1GB", T::megabytes, reload, 2},
      {"primary_slot_name", "", T::text, reload},
      {"recovery_min_apply_delay", "0", T::milliseconds, reload},
      {"role", "none"},
      {"search_path", "\"$user\", public"},
      {"server_encoding", "UTF8", T::text, never},
      {"server_version", "", T::text, never},
      {"server_version_num", "", T::text, never},
      {"session_authorization", ""},
      {"session_replication_role", "origin", T::choice, session, 0, "origin, replica, local"},
      {"standard_conforming_strings", "on", T::boolean, session, 0, "on"},
      {"statement_timeout", "0", T::milliseconds},
      {"sync_replication_slots", "off", T::boolean, reload, 0, "", 17},
      {"synchronized_standby_slots", "", T::text, reload, 0, "", 17},
      {"synchronous_commit", "on", T::choice, session, 0,
       "local, remote_write, remote_apply, on, off"},
      {"synchronous_standby_names", "", T::text, reload},
      {"timezone", "UTC"},
      {"transaction_isolation", "read committed", T::choice, session, 0, levels},
      {"transaction_read_only", "off", T::boolean},
      {"transaction_timeout", "0", T::text, session, 0, "0", 17},
      {"transform_null_equals", "off", T::boolean, session, 0, "off"},
      {"wal_keep_size", "0", T::megabytes, reload, 0, "", 13},
      {"wal_level", "replica", T::choice, start, 0, "minimal, replica, logical"},
      {"wal_receiver_status_interval", "10s", T::seconds, reload, 1},
      {"wal_receiver_timeout", "1min", T::milliseconds, reload},
      {"wal_retrieve_retry_interval", "5s", T::milliseconds, reload, 1},
      {"wal_segment_size", "16MB", T::bytes, never, 16 << 10},
      {"wal_sender_timeout", "1min", T::milliseconds},
      {"wal_writer_delay", "200ms", T::milliseconds, reload, 1}};
  ParameterRows by_name;
  for (const ParameterRow& row : rows) by_name.emplace(row.name, row);
  return by_name;
}

/// Known to PostgreSQL, without effect here. `=` gives the default, for those that drivers read.
std::vector<std::string> inert_parameters() {
  return list_value(
      "allow_*, archive_*, authentication_timeout, autovacuum*, backend_flush_after, "
      "backslash_quote, bgwriter_*, bonjour*, check_function_bodies=on, "
      "checkpoint_completion_target, checkpoint_flush_after, checkpoint_warning, "
      "client_connection_check_interval, client_min_messages=notice, cluster_name, commit_delay, "
      "commit_siblings, compute_query_id, config_file, constraint_exclusion, "
      "createrole_self_grant, cursor_tuple_fraction, data_directory, db_user_namespace, debug_*, "
      "default_statistics_target, default_table*, default_text_search_config, "
      "default_toast_compression, default_transaction_deferrable=off, default_with_oids, "
      "dynamic_*, effective_*, enable_*, escape_string_warning=on, event_*, external_pid_file, "
      "extra_float_digits=1, file_*, force_parallel_mode, full_page_writes=on, geqo*, gin_*, "
      "gss_*, hash_mem_multiplier, hba_file, huge_page*, icu_*, ident_file, io_*, jit=on, jit_*, "
      "krb_*, lc_*=C, listen_addresses, lo_compat_privileges, log_*, logging_collector, "
      "maintenance_*, max_files_per_process, max_locks_per_transaction, "
      "max_logical_replication_workers, max_notify_queue_pages, max_parallel_*, max_pred_locks_*, "
      "max_prepared_transactions=0, max_stack_depth, max_standby_*, "
      "max_sync_workers_per_subscription, max_worker_processes, min_dynamic_shared_memory, "
      "min_parallel_*, min_wal_size=80MB, old_snapshot_threshold, parallel_*, "
      "password_encryption=scram-sha-256, plan_cache_mode, port=5432, primary_conninfo, "
      "promote_trigger_file, quote_all_identifiers, recovery_end_command, "
      "recovery_init_sync_method, recovery_prefetch, recovery_target*, recursive_worktable_factor, "
      "restart_after_crash=on, restore_command, row_security=on, scram_iterations=4096, "
      "shared_memory_type, ssl=off, ssl_*, stats_*, summarize_wal, synchronize_seqscans, syslog_*, "
      "tcp_*, temp_*, timezone_abbreviations, track_*, transaction_deferrable=off, unix_socket_*, "
      "update_process_title, vacuum_*, wal_compression, wal_decode_buffer_size, wal_init_zero, "
      "wal_log_hints, wal_receiver_create_temp_slot, wal_recycle, wal_skip_threshold, "
      "wal_summary_keep_time, wal_sync_method, wal_writer_flush_after, xmlbinary, xmloption, "
      "*_buffers, *_collapse_limit, *_cost, *_preload_libraries, *reserved_connections, "
      "work_mem=4MB, *_work_mem");
}

/// Its default, which may be empty; nothing for an unknown name.
std::optional<std::string_view> inert_default(std::string_view name) {
  for (const std::string_view entry : built_once<inert_parameters>()) {
    const std::string_view pattern = entry.substr(0, entry.find('='));
    if (pattern == name ||
        (pattern.back() == '*' && name.starts_with(pattern.substr(0, pattern.size() - 1))) ||
        (pattern.front() == '*' && name.ends_with(pattern.substr(1))))
      return entry.substr(std::min(entry.size(), pattern.size() + 1));
  }
  return std::nullopt;
}

struct ParameterUnit {
  std::string_view name;
  std::int64_t size;  // in bytes or microseconds
};
constexpr ParameterUnit parameter_units[] = {{"TB", 1LL << 40},
                                             {"GB", 1 << 30},
                                             {"MB", 1 << 20},
                                             {"kB", 1 << 10},
                                             {"B", 1},
                                             {"d", 86'400'000'000},
                                             {"h", 3'600'000'000},
                                             {"min", 60'000'000},
                                             {"s", 1'000'000},
                                             {"ms", 1000},
                                             {"us", 1}};

/// "1.5 GB" in bytes or microseconds. A bare number counts in `base`.
std::optional<std::int64_t> parse_quantity(std::string_view text,
                                           std::span<const ParameterUnit> units,
                                           std::int64_t base) {
  std::string digits(text.substr(0, text.find_first_not_of("+-0123456789.")));
  if (const std::string_view unit = trimmed_value(text.substr(digits.size())); !unit.empty()) {
    const auto found = std::ranges::find(units, unit, &ParameterUnit::name);
    if (found == units.end()) return std::nullopt;
    base = found->size;
  }
  const std::size_t point = std::min(digits.find('.'), digits.size());
  auto amount = whole_number_value(digits.erase(point, 1));
  if (!amount || __builtin_mul_overflow(*amount, base, &*amount)) return std::nullopt;
  for (std::size_t i = point; i < digits.size(); ++i) *amount /= 10;
  return amount;
}

SqlError invalid_parameter(std::string_view name, std::string_view value, std::string expected) {
  return sql_error("22023", format("invalid value for parameter \"{}\": \"{}\"", name, value),
                   "Expected " + std::move(expected) + ".");
}

SqlResult<std::string> checked_quantity(const ParameterRow& row, std::string_view value) {
  using T = ParameterRow::Type;
  const bool is_size = row.type >= T::megabytes;
  const std::span<const ParameterUnit> all(parameter_units);
  const auto units = row.type == T::count ? all.first(0) : is_size ? all.first(5) : all.subspan(5);
  const std::int64_t base = setting_unit(row.name).second;
  const auto shown = [&](std::int64_t count) {
    for (const ParameterUnit& unit : units) {
      if (count > 0 && count * base % unit.size == 0)
        return format("{}{}", count * base / unit.size, unit.name);
    }
    return std::to_string(count);
  };
  const auto amount = parse_quantity(trimmed_value(value), units, base);
  if (!amount)
    return invalid_parameter(row.name, value,
                             units.empty() ? "a number"
                             : is_size     ? "a size in B, kB, MB, GB or TB"
                                           : "a duration in us, ms, s, min, h or d");
  const std::int64_t count = *amount / base + (*amount % base * 2 > base ? 1 : 0);
  if (count < row.minimum || count > INT32_MAX)
    return invalid_parameter(row.name, value,
                             format("{} to {}", shown(row.minimum), shown(INT32_MAX)));
  if (row.type == T::bytes && (count & (count - 1)) != 0)
    return invalid_parameter(row.name, value, "a power of two");
  return shown(count);
}

std::string as_on_or_off(const std::string& word) {
  const auto begins = [&word](std::string_view whole) {
    return !word.empty() && whole.starts_with(word);
  };
  return begins("true") || begins("yes") || word == "1"                   ? "on"
         : begins("false") || begins("no") || word == "0" || word == "of" ? "off"
                                                                          : word;
}

SqlResult<std::string> checked_parameter(const ParameterRow& row, std::string_view value) {
  using T = ParameterRow::Type;
  if (row.type >= T::count) return checked_quantity(row, value);
  std::string word = row.type == T::text ? lower_case(value) : as_on_or_off(lower_case(value));
  if (row.name == "wal_level" && (word == "hot_standby" || word == "archive")) word = "replica";
  const auto allowed = list_value(row.values);
  if (row.type == T::boolean && word != "on" && word != "off")
    return invalid_parameter(row.name, value, "on or off");
  if (row.type == T::choice && !contains(allowed, word))
    return invalid_parameter(row.name, value, format("one of {}", row.values));
  for (const std::string& part : list_value(word)) {
    if (!allowed.empty() && !contains(allowed, part))
      return unsupported(format("{} = {}", row.name, value));
  }
  if (row.type != T::text) return word;
  if (row.name == "synchronous_standby_names" && !parse_standby_names(value))
    return invalid_parameter(
        row.name, value,
        "a, b or FIRST n (a, b) or ANY n (a, b); a name with a hyphen needs double quotes");
  if (row.name == "timezone") {
    if (const auto zone = Zone::named(value); !zone) return zone.error();
  }
  // It converts nothing, but drivers decode by the name that is reported.
  if (row.name == "client_encoding" && word == "sql_ascii") return std::string("SQL_ASCII");
  return std::string(allowed.empty() ? value : row.initial);
}

}  // namespace

SqlResult<CheckedSetting> check_setting(std::string_view name,
                                        std::optional<std::string_view> value, int major_version) {
  const std::string key = lower_case(name);
  if (key == "wal_keep_segments" && major_version < 13) {
    const auto segments = number_value<std::int32_t>(value.value_or("0"));
    if (!segments) return invalid_parameter(key, *value, "a number");
    return check_setting("wal_keep_size", std::to_string(std::int64_t{*segments} * 16), 13);
  }
  const auto& rows = built_once<parameter_rows>();
  const auto found = rows.find(key);
  if (found != rows.end() && found->second.since <= major_version) {
    const auto checked = checked_parameter(found->second, value.value_or(found->second.initial));
    if (!checked) return checked.error();
    return CheckedSetting{key, *checked, found->second.context};
  }
  if (const auto initial =
          contains(key, '.') ? std::optional<std::string_view>("") : inert_default(key))
    return CheckedSetting{key, std::string(value.value_or(*initial)), SettingContext::session,
                          false};
  return sql_error("42704", format("unrecognized configuration parameter \"{}\"", name),
                   found != rows.end() ? format("It needs PostgreSQL {}.", found->second.since)
                   : key == "wal_keep_segments" ? "PostgreSQL 13 replaced it with wal_keep_size."
                                                : "");
}

std::vector<std::string> setting_names() {
  std::vector<std::string> names;
  for (const auto& [name, row] : built_once<parameter_rows>()) names.emplace_back(name);
  std::ranges::sort(names);
  return names;
}

std::pair<std::string_view, std::int64_t> setting_unit(std::string_view name) {
  switch (built_once<parameter_rows>().at(name).type) {
    case ParameterRow::Type::milliseconds:
      return {"ms", 1000};
    case ParameterRow::Type::seconds:
      return {"s", 1'000'000};
    case ParameterRow::Type::megabytes:
      return {"MB", 1 << 20};
    case ParameterRow::Type::bytes:
      return {"B", 1};
    default:
      return {"", 1};
  }
}

LOGQUAKE_HOT std::string_view Settings::text(std::string_view name) const {
  if (const auto set = values.find(name); set != values.end()) return set->second;
  const auto& rows = built_once<parameter_rows>();
  const auto row = rows.find(name);
  return row != rows.end() ? row->second.initial : inert_default(name).value_or("");
}

std::int64_t Settings::number(std::string_view name) const {
  const std::string_view value = text(name);
  return value == "0" ? 0 : parse_quantity(value, parameter_units, 1).value_or(0);
}

Duration Settings::duration(std::string_view name) const {
  return std::chrono::microseconds(number(name));
}

std::vector<std::string> parse_name_list(std::string_view text) {
  std::vector<std::string> names = list_value(text);
  for (std::string& name : names)
    name = name.size() > 1 && name.front() == '"' && name.back() == '"'
               ? name.substr(1, name.size() - 2)
               : lower_case(name);
  return names;
}

std::optional<StandbyNames> parse_standby_names(std::string_view text) {
  const std::string lower = lower_case(trimmed_value(text));
  std::string_view list = lower;
  StandbyNames parsed{.count = list.empty() ? 0U : 1U};
  if (const std::size_t open = list.find('(');
      open != std::string_view::npos && list.back() == ')') {
    parsed.is_quorum = list.starts_with("any ");
    const std::size_t word = parsed.is_quorum ? 4 : list.starts_with("first ") ? 6 : 0;
    parsed.count =
        parse_number<std::size_t>(trimmed_value(list.substr(word, open - word))).value_or(0);
    list = trimmed_value(list.substr(open + 1, list.size() - open - 2));
    if (parsed.count == 0 || list.empty()) return std::nullopt;
  }
  for (const std::string& name : list_value(list)) {
    const bool is_plain = std::ranges::all_of(
        name, [](char c) { return is_letter(c) || is_digit(c) || c == '_' || c == '$'; });
    if (name.empty() || !(is_plain || name == "*" ||
                          (name.size() > 2 && name.front() == '"' && name.back() == '"')))
      return std::nullopt;
  }
  parsed.names = parse_name_list(list);
  return parsed;
}

}  // namespace logquake::postgres
