#include "models/connect/cdc/cdc_task.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/cdc_facts.h"
#include "sim/base/format.h"

namespace logquake::connect {

Status CdcTask::start(const Properties& properties) {
  auto settings = CdcSettings::of(properties);
  if (!settings) return settings.error();
  settings_ = std::move(settings).value();
  history_.emplace(context_, settings_);
  const Status opened = open();
  // Only a task that has once run tries again.
  return opened ? opened : connect_error(opened.error().message);
}

void CdcTask::stop() {
  stream_.reset();
  capture_.reset();
}

Status CdcTask::open() {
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
  Status planned = plan(stored->front());
  delay_ = snapshot_ ? settings_.snapshot_delay : Duration::zero();
  return planned;
}

Status CdcTask::check_server() {
  const auto answer = capture_->ask("SELECT @@log_bin, @@binlog_format");
  if (!answer) return answer.error();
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
    if (mode == "recovery")
      return connect_error(
          "Could not find existing binlog information while attempting schema only recovery "
          "snapshot");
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

// C-DBZ-53: with GTIDs it does not see that files were purged.
Result<bool> CdcTask::has_position(const CdcOffset& offset) {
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

Status CdcTask::go_on() {
  if (capture_ == nullptr) return context_.stop.sleep(settings_.restart_wait) ? open() : Status();
  if (delay_ > Duration::zero() && !context_.stop.sleep(std::exchange(delay_, {}))) return {};
  if (const auto snapshot = std::exchange(snapshot_, {})) {
    delay_ = settings_.streaming_delay;
    return take_snapshot(*capture_, *snapshot);
  }
  if (settings_.snapshot_mode == "initial_only") {
    context_.stop.sleep(settings_.poll_interval);
    return {};
  }
  return stream_ ? stream_->read(settings_.poll_interval) : stream_.emplace(*capture_).begin();
}

Result<std::vector<SourceRecord>> CdcTask::poll() {
  std::vector<SourceRecord> batch;
  if (capture_ == nullptr || capture_->events.records.empty()) {
    const bool was_open = capture_ != nullptr;  // failed restarts do not count as retries
    if (const Status status = go_on(); !status) {
      if (status.error().code != ErrorCode::retriable) return status.error();
      if (was_open && retries_++ == settings_.max_retries) {
        return connect_error(
            format("An exception occurred in the change event producer. This connector will be "
                   "stopped (errors.max.retries={}): {}",
                   settings_.max_retries, status.error().message));
      }
      if (!context_.stop.raised())
        context_.node.record(CaptureInterrupted{context_.id.connector, status.error().message});
      stop();
    }
  }
  while (capture_ != nullptr && !capture_->events.records.empty() &&
         std::ssize(batch) < settings_.batch_size) {
    batch.push_back(std::move(capture_->events.records.front()));
    capture_->events.records.pop_front();
  }
  if (batch.empty()) return batch;
  retries_ = 0;
  const auto& rest = capture_->events.records;
  batch.back().is_continued =
      !rest.empty() && rest.front().source_offset == batch.back().source_offset;
  return batch;
}

}  // namespace logquake::connect
