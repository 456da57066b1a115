#include "models/zookeeper/message_title.h"

#include <string>

#include "models/zookeeper/wire/messages.h"
#include "models/zookeeper/zab/quorum_packet.h"
#include "models/zookeeper/zab/vote.h"
#include "sim/base/format.h"

namespace logquake::zookeeper {
namespace {

using sim::MessageTitle;

MessageTitle title_of_request(const Request& request) {
  MessageTitle title{.name = std::string(name_of(request.op())),
                     .text = request.operation.path,
                     .exchange = request.xid};
  for (const auto& member : request.members) {
    title.text +=
        format("{}{} {}", title.text.empty() ? "" : ", ", name_of(member.op), member.path);
  }
  return title;
}

std::string line_of(const Reply& reply) {
  if (reply.error != ErrorCode::ok) return std::string(name_of(reply.error));
  return reply.result.path;
}

std::string line_of(const QuorumPacket& packet) {
  if (packet.type == PacketType::request) {
    const auto& forwarded = packet.forwarded;
    return format("{} {}", name_of(forwarded.op), forwarded.request.operation.path);
  }
  return hex_of(packet.zxid);
}

}  // namespace

std::optional<MessageTitle> title_of(const sim::Payload& message) {
  if (const auto* request = message.as<Request>()) return title_of_request(*request);
  if (const auto* reply = message.as<Reply>())
    return MessageTitle{.text = line_of(*reply), .exchange = reply->xid};
  if (const auto* event = message.as<WatchEvent>())
    return MessageTitle{.name = "watch event",
                        .text = format("{} {}", name_of(event->type), event->path)};
  if (const auto* request = message.as<ConnectRequest>()) {
    const bool is_new = request->session == SessionId();
    return MessageTitle{.name = "connect",
                        .text = is_new ? "a new session" : "session " + hex_of(request->session)};
  }
  if (const auto* answer = message.as<ConnectResponse>()) {
    const bool is_gone = answer->session == SessionId();
    return MessageTitle{.text = is_gone ? "expired" : "session " + hex_of(answer->session)};
  }
  if (const auto* packet = message.as<QuorumPacket>())
    return MessageTitle{.name = std::string(name_of(packet->type)), .text = line_of(*packet)};
  if (const auto* vote = message.as<Notification>()) {
    return MessageTitle{.name = "vote",
                        .text = format("{} for {}", name_of(vote->state), to_string(vote->vote))};
  }
  if (const auto* word = message.as<FourLetterWord>()) return MessageTitle{.name = word->text};
  if (message.as<FourLetterAnswer>() != nullptr) return MessageTitle{};
  return std::nullopt;
}

}  // namespace logquake::zookeeper
