// Reads what `match` and `where` name in a record or an HTTP request: "value.order.id", "header.id".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/connect/data/avro_converter.h"
#include "models/connect/data/json.h"
#include "models/connect/registry/subjects.h"
#include "models/protocol/record.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/phrase.h"
#include "sim/simulation.h"

namespace logquake::scenario::ledger {

struct ItemPart {
  std::optional<std::string> text{};
  /// Why it is not even known whether the item has the part: "neither JSON nor Avro". Else empty.
  Phrase unreadable{};
};

/// Takes Avro schemas from the registry's disk, so it changes no run.
class ItemParts {
 public:
  explicit ItemParts(sim::Simulation& simulation);
  ItemParts(const ItemParts&) = delete;
  ItemParts& operator=(const ItemParts&) = delete;

  ItemPart of(const kafka::Record& record, std::string_view part);
  ItemPart of(const SentRequest& request, std::string_view part);
  /// The registered Avro schema of a key or value; empty if it has none.
  std::string schema_of(const std::optional<Bytes>& bytes);

 private:
  /// `path` is what follows "key" or "value": "" or ".order.id".
  ItemPart of_bytes(const std::optional<Bytes>& bytes, std::string_view path);
  connect::Result<std::string> schema_text(std::int32_t id);

  sim::Simulation& simulation_;
  std::optional<connect::Subjects> subjects_;  // read at the first Avro record
  connect::AvroConverter avro_;
};

}  // namespace logquake::scenario::ledger
