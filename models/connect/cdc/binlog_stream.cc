#include "models/connect/cdc/binlog_stream.h"

#include <limits>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/defects.h"
#include "sim/base/format.h"

namespace logquake::connect {

BinlogStream::BinlogStream(Capture& capture)
    : capture_(capture),
      events_(capture.events),
      mistakes_{.skips_to_next_group = capture.context.node.has(skip_rest_of_transaction)},
      done_(events_.offset.event, events_.offset.row),
      last_news_(capture.context.node.now()),
      last_heartbeat_(last_news_) {
  if (mistakes_.skips_to_next_group && done_.first > 0)
    done_.first = std::numeric_limits<std::int64_t>::max();
}

Status BinlogStream::begin() {
  const CdcOffset& offset = events_.offset;
  const CdcSettings& settings = capture_.settings;
  events_.origin = {};
  events_.stage = "false";
  const auto asked = capture_.client.request_binlog(
      {.server_id = settings.server_id,
       .file = offset.start.file,
       .offset = offset.start.offset,
       .after = offset.gtids.empty() ? std::nullopt : std::optional(offset.gtids),
       .wants_annotations = settings.tells_queries,
       .heartbeat = settings.keep_alive * 4 / 5});
  if (!asked) return failure_of(asked.error());
  capture_.context.node.record(
      StreamingBegan{capture_.context.id.connector, offset.start.file, offset.start.offset});
  return snapshot_.read_chunk();
}

Status BinlogStream::read(Duration timeout) {
  sim::Node& node = capture_.context.node;
  const CdcSettings& settings = capture_.settings;
  const auto news = capture_.client.read_binlog(timeout);
  if (!news) return failure_of(news.error());
  if (!*news) {
    if (node.now() - last_news_ <= settings.keep_alive) return {};
    return Error{ErrorCode::retriable, "The server has not even sent a heartbeat"};
  }
  last_news_ = node.now();
  events_.now = node.wall_clock();
  for (const database::BinlogEvent& event : **news) {
    if (auto taken = take(event); !taken) return taken;
  }
  if (settings.heartbeat_interval > Duration::zero() && !is_in_group_ &&
      node.now() - last_heartbeat_ >= settings.heartbeat_interval) {
    last_heartbeat_ = node.now();
    events_.add_heartbeat();
  }
  return {};
}

Status BinlogStream::take(const database::BinlogEvent& event) {
  CdcOffset& offset = events_.offset;
  if (const auto* rotate = event.as<database::RotateEvent>()) file_ = rotate->file;
  if (const auto* group = event.as<database::GtidEvent>()) begin_group(*group, event);
  if (!is_in_group_) return {};
  events_.origin.position = {file_, event.begin};
  events_.origin.row = 0;
  offset.seconds = event.time;
  Status status;
  if (const auto* annotation = event.as<database::AnnotateEvent>()) {
    events_.origin.query = annotation->sql;
  } else if (const auto* map = event.as<database::TableMapEvent>()) {
    maps_[map->table] = *map;
  } else if (const auto* rows = event.as<database::RowsEvent>()) {
    status = take_rows(*rows);
  } else if (const auto* query = event.as<database::QueryEvent>();
             query != nullptr && group_.is_standalone) {
    status = capture_.define(query->database, query->sql);
    end_group(event);
    return status;
  } else if (event.as<database::XidEvent>() != nullptr) {
    events_.end_transaction();
    end_group(event);
    return {};
  }
  ++offset.event;
  offset.row = 0;
  return status;
}

void BinlogStream::begin_group(const database::GtidEvent& group,
                               const database::BinlogEvent& event) {
  CdcOffset& offset = events_.offset;
  group_ = group;
  is_in_group_ = true;
  offset.start = {file_, event.begin};
  offset.server = event.server;
  offset.event = offset.row = 0;
  events_.origin = {.gtid = capture_.has_gtid_sets                   ? mysql_text(group.gtid)
                            : capture_.settings.flavour == "mariadb" ? to_string(group.gtid)
                                                                     : ""};
  events_.begin_transaction(events_.origin.gtid.empty()
                                ? format("file={},pos={}", file_, event.begin)
                                : events_.origin.gtid);
}

void BinlogStream::end_group(const database::BinlogEvent& event) {
  CdcOffset& offset = events_.offset;
  if (capture_.settings.flavour == "mariadb") {
    database::Gtids gtids = database::parse_gtids(offset.gtids).value_or(database::Gtids{});
    database::advance(gtids, group_.gtid);
    offset.gtids = to_string(gtids);
  } else if (capture_.has_gtid_sets) {
    auto set = database::GtidSet::parse(offset.gtids).value_or(database::GtidSet{});
    set.add(group_.gtid);
    offset.gtids = set.text();
  }
  offset.start = {file_, event.end};
  offset.event = offset.row = 0;
  is_in_group_ = false;
  done_ = {0, 0};
  maps_.clear();
}

Status BinlogStream::take_rows(const database::RowsEvent& rows) {
  CdcOffset& offset = events_.offset;
  const auto known = maps_.find(rows.table);
  if (known == maps_.end())
    return connect_error(
        "No TableMapEventData has been found for the rows: reading began within a transaction");
  const database::TableMapEvent& map = known->second;
  if (!capture_.settings.captures(map.database, map.name) || offset.event < done_.first) return {};
  const database::TableSchema* table = capture_.structures.find(map.database, map.name);
  if (table == nullptr) {
    if (capture_.settings.skips_unknown_tables) return {};
    return connect_error(format("Encountered change event for table {}.{} {}", map.database,
                                map.name, unknown_schema));
  }
  const auto changes = database::rows_of(rows, map, *table);
  if (!changes || table->columns.size() != map.columns.size()) {
    return connect_error(
        format("Error processing row in {}, {} {}, but row size {} , restart "
               "connector with schema recovery mode.",
               map.name, wrong_row_size, table->columns.size(), map.columns.size()));
  }
  // A signal can ask for a blocking snapshot of its own table, which replaces `*table`.
  std::optional<database::TableSchema> signals;
  if (const auto& name = capture_.settings.signal_table;
      name.ends_with(map.name) && name == table->full_name())
    table = &signals.emplace(*table);
  for (const database::LoggedRow& row : *changes) {
    events_.origin.row = offset.row++;
    if (std::pair(offset.event, offset.row) <= done_) continue;
    if (auto seen = snapshot_.see(*table, row); !seen) return seen;
    events_.add_change(*table, row);
  }
  return {};
}

}  // namespace logquake::connect
