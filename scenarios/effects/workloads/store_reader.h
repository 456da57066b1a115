// Reads all data of a real Redis or MongoDB server, as a client on the simulated network.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node.h"

namespace logquake::scenario::effects {

enum class StoreKind : std::uint8_t { redis, mongodb };

/// A document, a Redis string or hash, or one element of a list, set, sorted set or stream.
struct StoreEntry {
  std::string container{};  // "shop.orders"; the Redis key, with "2/" before it in database 2
  std::string
      key{};  // the `_id`; of an element, a text that stays the same while the element exists; else empty
  /// A document's by path, "items.0.price"; a hash's or stream entry's by name; else "value" and "score". Numbers are decimal, ObjectIds hex, and null is "NULL".
  std::map<std::string, std::string> fields{};
  std::optional<Duration> expires_in{};
};

struct StoreAddress {
  StoreKind kind = StoreKind::redis;
  sim::Address address{};
  std::string user{};
  std::string password{};  // empty: no login
};

/// Blocks. Changes nothing on the server. An error quotes the server.
Result<std::vector<StoreEntry>> read_store(sim::Node& node, const StoreAddress& store);

struct StoreCommand {
  StoreKind kind = StoreKind::redis;
  /// "INCR", "MULTI HSET EXEC", "insert orders". Empty for handshakes, logins and health checks.
  std::string title{};
  bool writes = false;  // also a script
  std::string user{};
  std::string password{};  // of Redis' AUTH or HELLO
};

/// Of the bytes that a client wrote at once; nothing if they begin no command of either protocol.
std::optional<StoreCommand> store_command_in(std::string_view bytes);

}  // namespace logquake::scenario::effects
