#include "scenarios/effects/workloads/store_reader.h"

#include <algorithm>
#include <memory>

#include "scenarios/effects/workloads/store_protocols.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/base/format.h"

namespace logquake::scenario::effects {

Result<StoreStream> open_store_stream(sim::Node& node, const sim::Address& address) {
  constexpr std::size_t most_bytes = 64U << 20U;  // chosen: far above what a test writes
  auto opened = node.connect(address, 2s);
  if (!opened) return opened.error();
  const auto connection = std::make_shared<sim::Connection>(std::move(*opened));
  return StoreStream{
      [connection](std::string bytes) { return connection->send(StreamBytes{std::move(bytes)}); },
      [&node, connection, deadline = node.now() + 20s,
       received = std::size_t{0}]() mutable -> Result<std::string> {
        const auto message = connection->receive(std::max(deadline - node.now(), Duration::zero()));
        if (!message) return message.error();
        const auto* bytes = message->as<StreamBytes>();
        if (bytes == nullptr) return Error{ErrorCode::corrupt, "the server is not a program"};
        if (bytes->is_reset) return Error{ErrorCode::connection_reset, "connection reset"};
        received += bytes->content.size();
        if (received > most_bytes) return Error{ErrorCode::no_space, "it holds more than 64 MiB"};
        return bytes->content;
      }};
}

Result<std::vector<StoreEntry>> read_store(sim::Node& node, const StoreAddress& store) {
  const bool is_redis = store.kind == StoreKind::redis;
  const auto failed = [&](const Error& error) {
    return Error{error.code,
                 format("cannot read {}: {}", is_redis ? "Redis" : "MongoDB",
                        error.message.empty() ? std::string(name_of(error.code)) : error.message)};
  };
  const auto stream = open_store_stream(node, store.address);
  if (!stream) return failed(stream.error());
  auto entries = is_redis ? read_redis(*stream, store) : read_mongodb(*stream, store);
  if (!entries) return failed(entries.error());
  return entries;
}

std::optional<StoreCommand> store_command_in(std::string_view bytes) {
  if (auto command = mongodb_command_in(bytes)) return command;
  return redis_command_in(bytes);
}

}  // namespace logquake::scenario::effects
