// The bytes between real brokers and controllers, and what reports call them.
#pragma once

#include <memory>
#include <optional>

#include "harness/endpoint/door.h"
#include "models/protocol/envelope.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/network/message_recorder.h"

namespace logquake::scenario::real {

inline constexpr std::size_t length_bytes = 4;

/// The whole frame at the front of `bytes`, with its length; empty while it is incomplete.
ByteView first_frame(ByteView bytes);
/// The key and version of the request in that frame.
kafka::RequestEnvelope header_of(ByteView frame);
StreamBytes response_to(const kafka::RequestEnvelope& request, ByteView frame);

/// A connection that a real controller has accepted. It only marks the responses.
std::unique_ptr<Interpreter> quorum_port();

std::optional<sim::MessageTitle> title_of_broker_message(const sim::Payload& message);

}  // namespace logquake::scenario::real
