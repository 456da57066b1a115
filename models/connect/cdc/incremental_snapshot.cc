#include "models/connect/cdc/incremental_snapshot.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/data/civil_time.h"
#include "models/connect/defects.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

Json::Array list_in(const Json& object, std::string_view name) {
  const Json* member = object.find(name);
  return member != nullptr && member->array() != nullptr ? *member->array() : Json::Array();
}

bool is_named_by(const Json& request, const std::string& table) {
  return std::ranges::any_of(list_in(request, "data-collections"), [&table](const Json& pattern) {
    const auto regex = Regex::parse(pattern.text() == nullptr ? "" : *pattern.text());
    return regex && regex->matches(table);
  });
}

/// As java.time.Instant prints itself.
std::string instant_text(WallTime time) {
  const Duration since = time.time_since_epoch();
  std::string text = date_time_text(civil_of_milliseconds(since / 1ms), 0);
  text[text.find(' ')] = 'T';
  return format("{}.{:09}Z", text, (since % 1s) / 1ns);
}

/// Compares a key with a tuple such as "(1, 'a')" column by column, as Debezium does.
std::string key_condition(const std::vector<std::string>& columns, std::string_view comparison,
                          std::string_view tuple) {
  std::vector<std::string> values(1);
  bool is_quoted = false;  // both dialects double a quote inside a literal
  for (const char letter : tuple.substr(1, tuple.size() - 2)) {
    if (letter == '\'') is_quoted = !is_quoted;
    if (letter == ',' && !is_quoted) {
      values.emplace_back();
    } else {
      values.back() += letter;
    }
  }
  // With too few or too many values, the key has changed and the server refuses the query.
  if (values.size() != columns.size())
    return format("({}) {} {}", joined(columns), comparison, tuple);

  auto condition = format("({}) {} ({})", columns.back(), comparison, values.back());
  for (auto at = columns.size() - 1; at-- > 0;)
    condition = format("({0} {1} {2} OR ({0} = {2} AND {3}))", columns[at], comparison.front(),
                       values[at], condition);
  return condition;
}

}  // namespace

IncrementalSnapshot::IncrementalSnapshot(SourceTaskContext& context, const CdcSettings& settings,
                                         ChangeEvents& events)
    : context_(context),
      settings_(settings),
      events_(events),
      progress_(events.progress().incremental),
      mistakes_{.keeps_stale_rows = context.node.has(keep_stale_window)} {}

// "(1, 'a')".
std::string IncrementalSnapshot::key_in_sql(const database::TableSchema& table,
                                            const database::Row& row) const {
  std::vector<std::string> values;
  for (const std::size_t column : key_columns_of(table)) values.push_back(literal(row[column]));
  return format("({})", joined(values));
}

std::string IncrementalSnapshot::quoted_table(const std::string& name) const {
  const auto dot = name.find('.');
  return format("{}.{}", quoted_name(name.substr(0, dot)), quoted_name(name.substr(dot + 1)));
}

std::string IncrementalSnapshot::select_all_of(const database::TableSchema& table,
                                               const std::string& filter) const {
  std::vector<std::string> columns;
  for (const database::Column& column : table.columns) columns.push_back(quoted_name(column.name));
  return format("SELECT {} FROM {} WHERE ({})", joined(columns),
                quoted_table(settings_.id_of(table.full_name())), filter.empty() ? "TRUE" : filter);
}

Status IncrementalSnapshot::see(const database::TableSchema& table,
                                const database::LoggedRow& row) {
  if (table.full_name() == settings_.signal_table) {
    if (row.before || row.after->size() != 3) return {};
    return obey(to_string((*row.after)[0]), to_string((*row.after)[1]), to_string((*row.after)[2]));
  }
  if (!is_open_ || mistakes_.keeps_stale_rows || table.full_name() != table_.full_name()) return {};
  if (table.columns.size() != table_.columns.size()) return {};  // the chunk will be read again
  for (const auto* image : {&row.before, &row.after}) {
    if (!*image) continue;
    const std::string key = key_in_sql(table_, **image);
    std::erase_if(window_,
                  [&](const database::Row& read) { return key_in_sql(table_, read) == key; });
  }
  return {};
}

Status IncrementalSnapshot::obey(const std::string& id, const std::string& type,
                                 const std::string& data) {
  if (type == "snapshot-window-open" && id == chunk_ + "-open") is_open_ = true;
  if (type == "snapshot-window-close" && id == chunk_ + "-close") return close_window();
  if (type.starts_with("snapshot-window-") || type == "log") return {};
  const auto request = parse_json(data);
  if (request && type == "execute-snapshot") return begin(id, *request);
  if (request && type == "stop-snapshot") {
    const auto is_meant = [&](const IncrementalProgress::Table& each) {
      return request->find("data-collections") == nullptr || is_named_by(*request, each.name);
    };
    if (progress_.tables.empty()) return {};
    if (is_meant(progress_.tables.front())) progress_.last_key = progress_.largest_key = "";
    std::erase_if(progress_.tables, is_meant);
    return read_chunk();
  }
  context_.node.record(
      SignalIgnored{context_.id.connector, id,
                    request ? format("the type {} is not modelled", type) : "its data is no JSON"});
  return {};
}

Status IncrementalSnapshot::begin(const std::string& id, const Json& request) {
  const bool was_running = !progress_.tables.empty();
  const bool blocks = lower_case(text_member(request, "type")) == "blocking";
  bool names_any = false;
  std::vector<IncrementalProgress::Table> blocking;
  for (const database::TableSchema* table : tables()) {
    const std::string name = settings_.id_of(table->full_name());
    if (!is_named_by(request, name) || !settings_.captures(table->database, table->name)) continue;
    names_any = true;
    std::string filter = text_member(request, "additional-condition");
    for (const Json& condition : list_in(request, "additional-conditions")) {
      if (text_member(condition, "data-collection") == name)
        filter = text_member(condition, "filter");
    }
    (blocks ? blocking : progress_.tables).push_back({name, filter});
  }
  for (const auto& [name, filter] : blocking) {
    if (auto read = read_blocking(name, filter); !read) return read;
  }
  if (!names_any) {
    context_.node.record(
        SignalIgnored{context_.id.connector, id, "its data-collections name no captured table"});
  }
  if (was_running || progress_.tables.empty()) return {};
  progress_.signal = id;
  return read_chunk();
}

Status IncrementalSnapshot::read_blocking(const std::string& name, const std::string& filter) {
  if (auto refreshed = refresh_structure(name); !refreshed) return refreshed;
  const database::TableSchema* table = structure_of(name);
  if (table == nullptr)
    return connect_error(format("The definition of {} could not be parsed", name));
  // C-DBZ-76: here a filter is a whole query.
  const auto rows = ask(filter.empty() ? select_all_of(*table, "") : filter);
  if (!rows) return rows.error();
  events_.stage = "true";
  for (const database::Row& row : *rows) {
    if (row.size() == table->columns.size()) events_.add_read(*table, row);
  }
  events_.stage = "false";
  context_.node.record(TableSnapshotted{context_.id.connector, table->full_name()});
  return {};
}

Status IncrementalSnapshot::close_window() {
  // C-DBZ-74: rows of another structure than the present one are read again.
  const database::TableSchema* table = structure_of(settings_.id_of(table_.full_name()));
  if (table != nullptr && !window_end_.empty() &&
      select_all_of(*table, "") == select_all_of(table_, "")) {
    events_.stage = "incremental";
    for (const database::Row& row : window_) {
      progress_.last_key = key_in_sql(table_, row);
      events_.add_read(*table, row);
    }
    events_.stage = "false";
    progress_.last_key = window_end_;
  }
  return read_chunk();
}

Status IncrementalSnapshot::mark(std::string_view edge, const std::string& data) {
  const auto done = ask(watermark_statement(
      format("INSERT INTO {0} VALUES ('{1}-{2}', 'snapshot-window-{2}', '{{{3}}}')",
             quoted_table(settings_.id_of(settings_.signal_table)), chunk_, edge, data)));
  return done ? Status() : done.error();
}

Status IncrementalSnapshot::read_chunk() {
  sim::Node& node = context_.node;
  is_open_ = false;
  window_.clear();
  window_end_.clear();
  chunk_.clear();
  if (progress_.tables.empty()) return {};
  const std::uint64_t high = node.random().next();
  const std::uint64_t low = node.random().next();
  chunk_ = format("{:016x}{:016x}", high, low);
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) chunk_.insert(dash, "-");
  const auto stamp = [&node](std::string_view edge) {
    return format(R"("{}WindowTimestamp": "{}")", edge, instant_text(node.wall_clock()));
  };
  const std::string opened = stamp("open");
  if (auto marked = mark("open", opened); !marked) return marked;
  while (!progress_.tables.empty()) {
    const database::TableSchema* table = structure_of(progress_.tables.front().name);
    const auto has_more = table == nullptr ? Result<bool>(false) : fill_window(*table);
    if (!has_more) return has_more.error();
    if (*has_more) break;
    end_table();
  }
  return mark("close", opened + ", " + stamp("close"));
}

void IncrementalSnapshot::end_table() {
  progress_.tables.erase(progress_.tables.begin());
  progress_.last_key = progress_.largest_key = "";
}

Result<bool> IncrementalSnapshot::fill_window(const database::TableSchema& table) {
  const auto& [name, filter] = progress_.tables.front();
  const auto pass_over = [&, &name = name](const std::string& why) {
    context_.node.record(SignalIgnored{context_.id.connector, progress_.signal,
                                       format("{} is passed over: {}", name, why)});
    return false;
  };
  std::vector<std::string> keys;
  for (const std::size_t column : key_columns_of(table))
    keys.push_back(quoted_name(table.columns[column].name));
  if (keys.empty()) return pass_over("it has no key");
  table_ = table;
  const std::string select = select_all_of(table, filter);
  Result<std::vector<database::Row>> rows = std::vector<database::Row>();
  if (progress_.largest_key.empty()) {
    rows = ask(format("{} ORDER BY {} DESC LIMIT 1", select, joined(keys, " DESC, ")));
    if (rows && !rows->empty()) progress_.largest_key = key_in_sql(table, rows->front());
  }
  if (!progress_.largest_key.empty()) {
    const auto& last = progress_.last_key;
    rows = ask(format("{}{} AND {} ORDER BY {} LIMIT {}", select,
                      last.empty() ? "" : " AND " + key_condition(keys, ">", last),
                      key_condition(keys, "<=", progress_.largest_key), joined(keys),
                      settings_.chunk_size));
  }
  if (!rows) {
    const Error failure = rows.error();
    if (failure.code == ErrorCode::retriable) return failure;
    // The table may have changed ahead of the stream, which will have come that far by the next time.
    if (++refusals_ == 1) return true;
    refusals_ = 0;
    return pass_over(failure.message);
  }
  refusals_ = 0;
  window_ = std::move(*rows);
  if (!window_.empty()) {
    window_end_ = key_in_sql(table, window_.back());
    return true;
  }
  if (filter.empty())
    context_.node.record(TableSnapshotted{context_.id.connector, table.full_name()});
  return false;
}

}  // namespace logquake::connect
