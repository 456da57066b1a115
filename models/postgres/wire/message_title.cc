#include "models/postgres/wire/message_title.h"

#include <algorithm>

#include "models/database/wire/message_title.h"
#include "models/database/wire/messages.h"
#include "models/postgres/wire/messages.h"
#include "models/postgres/wire/physical.h"
#include "models/postgres/wire/stream_messages.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::postgres {

std::string without_password(std::string_view sql) {
  std::string capitals = upper_case(sql);
  std::ranges::replace_if(
      capitals, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  for (const std::string_view word : {" ROLE ", " USER ", " CONNECTION ", "CONNINFO"}) {
    const auto secret = capitals.find("PASSWORD", capitals.find(word));
    if (secret != std::string::npos) return std::string(sql.substr(0, secret)) + "...";
  }
  return std::string(sql);
}

std::optional<sim::MessageTitle> title_of(const sim::Payload& message) {
  using Title = sim::MessageTitle;
  if (const auto* query = message.as<TextQuery>())
    return database::title_of(database::Query{without_password(query->sql)});
  if (const auto* result = message.as<TextResult>()) return Title{"", result->tag};
  if (const auto* error = message.as<database::SqlError>()) return Title{"", to_string(*error)};
  if (const auto* batch = message.as<StreamBatch>()) {
    const StreamMessage& last = batch->messages.back();
    if (batch->messages.front().kind == StreamMessage::Kind::keepalive)
      return Title{"keepalive", lsn_text(last.lsn)};
    return Title{"pgoutput",
                 format("{} messages, up to {}", batch->messages.size(), lsn_text(last.lsn))};
  }
  if (const auto* data = message.as<StreamData>())
    return Title{"replication stream", format("{} bytes", data->bytes.size())};
  if (message.as<EndStream>()) return Title{"end of stream", ""};
  if (const auto* data = message.as<WalData>())
    return Title{data->records.empty() ? "keepalive" : "WAL", lsn_text(data->end)};
  if (const auto* status = message.as<StatusUpdate>())
    return Title{"status update", "flushed " + lsn_text(status->flushed)};
  if (const auto* startup = message.as<Startup>()) return Title{"log in", startup->database};
  if (const auto* slot = message.as<CreateSlot>())
    return Title{"CREATE_REPLICATION_SLOT", slot->name};
  if (const auto* slot = message.as<CreatedSlot>())
    return Title{"", lsn_text(slot->consistent_point)};
  if (const auto* slot = message.as<DropSlot>()) return Title{"DROP_REPLICATION_SLOT", slot->name};
  if (const auto* start = message.as<StartReplication>())
    return Title{"START_REPLICATION",
                 format("slot {} from {}", start->slot, lsn_text(start->from))};
  if (const auto* start = message.as<StartPhysicalReplication>())
    return Title{"START_REPLICATION", "physical, from " + lsn_text(start->from)};
  if (message.as<TakeBaseBackup>()) return Title{"BASE_BACKUP", ""};
  if (message.as<DescribeTables>()) return Title{"list tables", ""};
  if (message.as<DescribeServer>()) return Title{"list slots and publications", ""};
  if (message.as<StreamRead>()) return Title{"window update", ""};
  if (message.as<CancelRequest>()) return Title{"cancel", ""};
  if (message.as<ShutdownRequest>()) return Title{"shut down", ""};
  if (message.as<Ready>() || message.as<Done>() || message.as<BaseBackup>() ||
      message.as<ServerState>() || message.as<TableDescriptions>())
    return Title{};
  return std::nullopt;
}

}  // namespace logquake::postgres
