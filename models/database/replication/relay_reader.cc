#include "models/database/replication/relay_reader.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {

void RelayReader::stop() {
  if (std::exchange(is_stopped_, true)) return;
  state_.is_connected = false;
  if (primary_) primary_->close();
}

void RelayReader::run() {
  state_.reader.state = "Connecting to master";
  while (!is_stopped_) {
    const SqlStatus connected = connect();
    const SqlError error = connected.ok() ? read() : connected.error();
    if (is_stopped_) return;
    state_.is_connected = false;
    if (error.code == SqlErrorCode::equal_server_ids)
      return tell(error.number(), error.message, true);
    if (connected.ok() && !error.is_connection_loss()) {
      return tell(static_cast<std::int32_t>(SqlErrorCode::cannot_read_binary_log),
                  format("Got fatal error {} from master when reading data from binary log: '{}'",
                         error.number(), error.message),
                  true);
    }
    if (connected.ok()) {
      state_.reader.state = "Reconnecting after a failed master event read";
      continue;
    }
    const PrimaryLink& link = state_.link;
    tell(error.number(),
         format("error connecting to master '{}@{}:{}' - retry-time: {}  maximum-retries: 100000  "
                "message: {}",
                link.user, link.host, link.port, link.connect_retry_seconds, error.message),
         false);
    changed_.wait_until([this] { return is_stopped_; },
                        std::max<std::int64_t>(link.connect_retry_seconds, 1) * 1s);
  }
}

void RelayReader::tell(std::int32_t number, std::string message, bool stops) {
  if (state_.reader.error_number != number)
    node_.record(ReplicaFailed{"I/O", number, message, stops});
  state_.reader.error_number = number;
  state_.reader.error = std::move(message);
  if (!stops) return;
  state_.reader.runs = false;
  stop();
}

SqlStatus RelayReader::connect() {
  const PrimaryLink link = state_.link;
  const Duration patience = state_.settings.net_timeout_seconds * 1s;
  auto client =
      DatabaseClient::connect(node_, {.address = {link.host, static_cast<std::uint16_t>(link.port)},
                                      .user = link.user,
                                      .password = link.password,
                                      .connect_timeout = patience,
                                      .socket_timeout = patience});
  if (!client) return client.error();
  const auto answer = client->execute("SELECT UNIX_TIMESTAMP(), @@server_id");
  if (!answer) return answer.error();
  if (is_stopped_) return {};
  const auto number_at = [&answer](std::size_t column) {
    return parse_number<std::int64_t>(to_string(answer->rows.front()[column])).value();
  };
  state_.seconds_ahead = engine_.seconds_now() - number_at(0);
  state_.primary_id = static_cast<std::uint32_t>(number_at(1));
  if (state_.primary_id == engine_.settings().server_id) {
    return SqlError::of(
        SqlErrorCode::equal_server_ids,
        "Fatal error: The slave I/O thread stops because master and slave have equal MariaDB "
        "server ids; these ids must be different for replication to work (or the "
        "--replicate-same-server-id option must be used on slave but this does not always make "
        "sense; please check the manual before using it).");
  }
  acknowledges_ = state_.settings.acknowledges;
  BinlogDump dump{.server_id = engine_.settings().server_id,
                  .file = state_.received.end.file,
                  .offset = state_.received.end.offset,
                  .wants_annotations = true,
                  .heartbeat = patience / 2,
                  .acknowledges = acknowledges_};
  if (link.use_gtid != PrimaryLink::UseGtid::no) dump.after = to_string(state_.received.gtids);
  primary_.emplace(std::move(*client));
  return primary_->request_binlog(dump);
}

SqlError RelayReader::read() {
  const auto lost =
      SqlError::of(SqlErrorCode::server_lost, "Lost connection to server during query");
  open_.clear();
  while (!is_stopped_) {
    auto events = primary_->read_binlog(state_.settings.net_timeout_seconds * 1s);
    if (!events) return events.error();
    if (!*events || is_stopped_) break;
    if (!std::exchange(state_.is_connected, true))
      state_.reader = {.runs = true, .state = "Waiting for master to send event"};
    for (BinlogEvent& event : **events) take(std::move(event));
    changed_.notify_all();
    if (!acknowledges_ || state_.received.gtids.empty()) continue;
    if (auto sent = primary_->acknowledge(state_.received.gtids.front().sequence); !sent.ok())
      return sent.error();
  }
  return lost;
}

void RelayReader::take(BinlogEvent event) {
  BinlogPosition end{state_.received.end.file, event.end};
  if (const auto* rotation = event.as<RotateEvent>()) end = {rotation->file, rotation->offset};
  if (event.as<GtidEvent>() != nullptr) {
    open_ = {std::move(event)};
    return;
  }
  if (!open_.empty()) {
    const bool is_last =
        open_.front().as<GtidEvent>()->is_standalone || event.as<XidEvent>() != nullptr;
    open_.push_back(std::move(event));
    if (!is_last) return;
  }
  RelayedGroup group{std::exchange(open_, {}), end};
  state_.received.end = end;
  if (!group.events.empty()) {
    advance(state_.received.gtids, group.gtid());
    node_.record(GroupRelayed{to_string(group.gtid())});
    if (group.gtid().server == engine_.settings().server_id) group.events.clear();  // it came round
  }
  state_.relay_log.push_back(std::move(group));
}

}  // namespace logquake::database
