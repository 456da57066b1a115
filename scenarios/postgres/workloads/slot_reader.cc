#include "scenarios/postgres/workloads/slot_reader.h"

#include <algorithm>

#include "models/postgres/client/client.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/operator_plan.h"

namespace logquake::scenario {
namespace {

database::SqlError stream_until_error(const SlotReader& reader, sim::Node& node, Progress& progress,
                                      bool was_refused) {
  using Kind = postgres::StreamMessage::Kind;
  const auto& server = reader.server;
  auto client = postgres::Client::connect(node, server.address,
                                          {server.user,
                                           server.password,
                                           server.database,
                                           {{"application_name", "pg_recvlogical"}},
                                           true});
  if (!client) return client.error();
  client->set_socket_timeout(server.socket_timeout);
  const auto created = client->create_slot({.name = reader.slot, .failover = reader.failover});
  if (!created && created.error().sqlstate != "42710") return created.error();
  if (const auto started = client->start_replication({reader.slot, 0, {reader.publication}});
      !started)
    return started.error();
  progress.is_processing |= !was_refused;
  postgres::Lsn position = 0;
  for (auto due = node.now() + reader.every;;) {
    const auto next = client->next(std::max(due - node.now(), Duration::zero()));
    if (!next) return next.error();
    const auto& message = *next;
    if (message && message->kind == Kind::commit) ++progress.done_so_far;
    if (message && (message->kind == Kind::commit || message->kind == Kind::keepalive))
      position = std::max(position, message->lsn);
    if (message && !message->wants_reply && node.now() < due) continue;
    due = node.now() + reader.every;
    if (const auto sent = client->send_status({position, position, position}); !sent)
      return sent.error();
  }
}

}  // namespace

Choice SlotReader::choice() {
  const SlotReader usual;
  return {
      "slot-reader",
      "a client creates a logical replication slot and streams from it, as `pg_recvlogical` does",
      {text_key("database", needed_key, "a PostgreSQL `[[database]]` with `wal_level=logical`"),
       text_key("publication", needed_key, "a publication of that database"),
       text_key("slot", usual.slot, "the slot's name"),
       boolean_key("failover", usual.failover, "creates a failover slot"),
       duration_key("after", usual.after, "delay from the start of the workload"),
       duration_key("every", usual.every, "interval between two confirmations")}};
}

SlotReader SlotReader::read(TableReader& parameters, const KafkaPlan& plan) {
  SlotReader reader;
  const auto database = parameters.required_text("database");
  if (const auto* host = server_of(plan.cluster, database); host != nullptr && has_wal(*host)) {
    reader.server = as_operator(*host);
  } else if (!database.empty()) {
    parameters.fail_expected("database",
                             Phrase("the name of a [[database]] with engine = \"postgres\""));
  }
  reader.server.database = without_server(database);
  reader.publication = parameters.required_text("publication");
  reader.slot = parameters.text("slot", reader.slot);
  reader.failover = parameters.boolean("failover", reader.failover);
  reader.after = parameters.duration("after", reader.after);
  reader.every = parameters.duration("every", reader.every, 1ms);
  return reader;
}

void SlotReader::run(sim::Node& node, Progress& progress) const {
  bool was_refused = false;
  for (node.sleep_for(after);; node.sleep_for(1s)) {
    const auto error = stream_until_error(*this, node, progress, was_refused);
    progress.trouble = to_string(error);
    was_refused = error.sqlstate.starts_with("42");  // such as an unknown publication
    if (was_refused) progress.is_processing = false;
  }
}

}  // namespace logquake::scenario
