// The Redis and MongoDB clients behind store_reader.h, which need only a stream of bytes.
#pragma once

#include <functional>

#include "scenarios/effects/workloads/store_reader.h"

namespace logquake::scenario::effects {

struct StoreStream {
  std::function<Status(std::string)> send;
  /// Blocks until there are bytes. It must fail in the end if the server never stops sending.
  std::function<Result<std::string>()> receive;
};

/// Blocks. The stream fails after 20 s.
Result<StoreStream> open_store_stream(sim::Node& node, const sim::Address& address);

Status call_mongodb(const StoreStream& stream, const std::string& database,
                    const std::string& fields);
Result<std::vector<StoreEntry>> read_redis(const StoreStream& stream, const StoreAddress& store);
Result<std::vector<StoreEntry>> read_mongodb(const StoreStream& stream, const StoreAddress& store);

std::optional<StoreCommand> redis_command_in(std::string_view bytes);
std::optional<StoreCommand> mongodb_command_in(std::string_view bytes);

/// Whether `word` is one of the space-separated `words`.
inline bool is_command_among(const std::string& word, const std::string& words) {
  return (" " + words + " ").find(" " + word + " ") != std::string::npos;
}

}  // namespace logquake::scenario::effects
