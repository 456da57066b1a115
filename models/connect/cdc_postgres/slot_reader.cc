#include "models/connect/cdc_postgres/slot_reader.h"

#include "models/connect/cdc_postgres/wal_facts.h"

namespace logquake::connect {

struct SlotReader::Link {
  Link(sim::Node& node, postgres::Client connected)
      : client(std::move(connected)), ended(node, "the end of a replication stream") {}

  postgres::Client client;
  sim::Signal ended;
  postgres::StatusUpdate status;
  std::optional<Error> failure;  // set when the stream has ended, for any reason

  void end(Error error) {
    if (!failure) failure = std::move(error);
    client.close();
    ended.notify_all();
  }

  void send_status() {
    if (const auto sent = client.send_status(status); !sent) end(retriable_error(sent.error()));
  }

  // It runs even if nobody polls, so a paused task or a zombie keeps the slot.
  void keep_alive(sim::Node& node, const PostgresLogin& login, Duration interval) {
    auto probe = login.connect(node);
    while (!ended.wait_until([this] { return failure.has_value(); }, interval)) {
      if (!probe) return end(retriable_error(probe.error()));
      send_status();
      if (const auto alive = probe->query("SELECT 1"); !alive)
        return end(retriable_error(alive.error()));
    }
  }
};

void SlotReader::close() {
  if (link_) link_->end({ErrorCode::retriable, "The replication stream was closed"});
}

Status SlotReader::open(postgres::Lsn from, postgres::Lsn seek) {
  const PostgresCdcSettings& own = capture_.settings.postgres;
  SourceTaskContext& context = capture_.context;
  for (std::int64_t attempt = 0;; ++attempt) {
    const Status opened = try_open(from, seek);
    if (opened && attempt > 0) context.node.record(SlotAcquired{context.id.connector, own.slot});
    if (opened) return {};
    const auto& [code, why] = opened.error();
    if (attempt == 0) context.node.record(SlotUnavailable{context.id.connector, own.slot, why});
    if (attempt == own.slot_retries || !context.stop.sleep(own.slot_retry_delay))
      return Error{
          code, format("Failed to start replication stream at LSN{{{}}}: {}", lsn_text(from), why)};
  }
}

Status SlotReader::try_open(postgres::Lsn from, postgres::Lsn seek) {
  const PostgresCdcSettings& own = capture_.settings.postgres;
  sim::Node& node = capture_.context.node;
  auto client = capture_.login.connect(node, true);
  if (!client) return retriable_error(client.error());
  if (seek != 0) {
    const auto moved = client->query(
        format("SELECT pg_replication_slot_advance('{}', '{}')", own.slot, lsn_text(seek)));
    if (!moved && moved.error().sqlstate != "55000") return retriable_error(moved.error());
    if (!moved)
      return connect_error(
          format("Cannot seek to the last known offset '{}' on replication slot '{}'. Error from "
                 "server: ERROR: {}",
                 lsn_text(seek), own.slot, moved.error().message));
  }
  const auto started = client->start_replication(
      {own.slot, from, {lower_case(own.publication)}, own.plugin == "pgoutput"});
  if (!started) return retriable_error(started.error());
  link_ = std::make_shared<Link>(node, std::move(*client));
  node.spawn(format("keep-alive of {}", capture_.context.id),
             [&node, link = link_, login = capture_.login, interval = own.status_interval] {
               link->keep_alive(node, login, interval);
             });
  return {};
}

Result<std::optional<postgres::StreamMessage>> SlotReader::next(Duration timeout) {
  Link& link = *link_;
  if (link.failure) return *link.failure;
  auto message = link.client.next(timeout);
  if (!message) {
    lacks_publication_ = message.error().sqlstate == "42704";  // undefined_object
    if (message.error().sqlstate != "08006") return retriable_error(message.error());
    // The driver notices a lost connection only when it next writes (PG-DBZ-24).
    if (!link.failure && timeout > Duration::zero()) link.ended.wait(timeout);
    return std::optional<postgres::StreamMessage>();
  }
  if (const auto& got = *message) {
    if (got->lsn != 0) link.status.written = got->lsn;
    if (got->wants_reply) link.send_status();
  }
  return std::move(*message);
}

void SlotReader::confirm(postgres::Lsn lsn) {
  const auto link = link_;
  if (!link || link->failure) return;
  if (lsn != link->status.flushed)
    capture_.context.node.record(LsnConfirmed{capture_.context.id.connector, lsn});
  link->status.flushed = link->status.applied = lsn;
  link->send_status();
}

}  // namespace logquake::connect
