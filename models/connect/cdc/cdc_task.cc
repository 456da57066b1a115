#include "models/connect/cdc/cdc_task.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/cdc_facts.h"
#include "sim/base/format.h"

namespace logquake::connect {

void CdcTask::stop() {
  stream_.reset();
  capture_.reset();
}

Status CdcTask::open() {
  if (!history_) history_.emplace(context_, settings_);
  const auto address = context_.resolve(settings_.host_and_port);
  if (!address) return connect_error(address.error().message);
  const database::ConnectionSettings login{
      .address = *address,
      .user = settings_.user,
      .password = settings_.password,
      .database = {},
      .connect_timeout = settings_.connect_timeout,
      .socket_timeout = settings_.connect_timeout + settings_.lock_timeout};
  auto client = database::DatabaseClient::connect(context_.node, login);
  if (!client) return failure_of(client.error());
  capture_ = std::make_unique<Capture>(context_, settings_, history_.value(), std::move(*client));
  capture_->login = login;
  if (auto checked = check_server(); !checked) return checked;
  const auto stored = context_.stored_offsets({capture_->events.partition()});
  if (!stored) return Error{ErrorCode::retriable, stored.error().message};
  if (auto opened = capture_->history.open(); !opened) return opened;
  return plan(stored->front());
}

Status CdcTask::check_server() {
  const bool is_mysql = settings_.flavour != "mariadb";
  const auto answer = capture_->ask(
      format("SELECT @@log_bin, @@binlog_format{}", is_mysql ? ", @@gtid_executed" : ""));
  if (!answer) return answer.error();
  capture_->has_gtid_sets = is_mysql && !answer->front()[2].is_null();
  if (to_string(answer->front()[1]) != "ROW") {
    return connect_error(
        "The database server is not configured to use a ROW binlog_format, which is required for "
        "this connector to work properly.");
  }
  if (to_string(answer->front()[0]) != "0") return {};
  return connect_error(
      "Cannot read the binlog filename and position via 'SHOW MASTER STATUS'. Make sure your "
      "server is correctly configured");
}

Status CdcTask::plan(const Json& stored) {
  const std::string& mode = settings_.snapshot_mode;
  const CdcOffset offset = CdcOffset::of(stored);
  snapshot_.reset();
  bool begins_anew = stored.is_null() || offset.is_in_snapshot || mode == "always";
  capture_->events.offset = offset;
  if (!stored.is_null() && mode == "when_needed") {
    const auto is_there = has_position(offset);
    if (!is_there) return is_there.error();
    if (!*is_there) capture_->events.offset = {};
    begins_anew = begins_anew || !*is_there;
  }
  if (begins_anew) {
    if (mode == "recovery") return connect_error(std::string(nothing_to_recover));
    if (mode != "never")
      snapshot_ = mode == "no_data" ? SnapshotOf::structures : SnapshotOf::everything;
    return {};
  }
  if (!capture_->history.is_empty()) {
    capture_->history.replay(offset, capture_->structures);
  } else if (mode == "recovery") {
    snapshot_ = SnapshotOf::lost_history;
  } else {
    return connect_error(std::string(missing_history));
  }
  return {};
}

// C-DBZ-53: with MariaDB's GTIDs it does not see that files were purged.
Result<bool> CdcTask::has_position(const CdcOffset& offset) {
  if (const auto seen = database::GtidSet::parse(offset.gtids)) {
    const auto sets = capture_->ask("SELECT @@gtid_executed, @@gtid_purged");
    if (!sets) return sets.error();
    const auto set_at = [&sets](std::size_t column) {
      return database::GtidSet::parse(to_string(sets->front()[column]))
          .value_or(database::GtidSet{});
    };
    return set_at(0).contains(*seen) && seen->contains(set_at(1));
  }
  const auto rows =
      capture_->ask(offset.gtids.empty() ? "SHOW BINARY LOGS" : "SELECT @@gtid_binlog_pos");
  if (!rows) return rows.error();
  if (offset.gtids.empty()) {
    return std::ranges::any_of(*rows, [&offset](const database::Row& row) {
      return to_string(row[0]) == offset.start.file;
    });
  }
  const auto last = [](const std::string& text) {
    const auto gtids = database::parse_gtids(text);
    return gtids && !gtids->empty() ? gtids->back().sequence : 0;
  };
  return last(offset.gtids) <= last(to_string(rows->front()[0]));
}

Status CdcTask::snapshot() {
  return take_snapshot(*capture_, std::exchange(snapshot_, {}).value());
}

Status CdcTask::stream() {
  return stream_ ? stream_->read(settings_.poll_interval) : stream_.emplace(*capture_).begin();
}

}  // namespace logquake::connect
