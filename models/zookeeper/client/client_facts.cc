#include "models/zookeeper/client/client_facts.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::zookeeper {

RequestSent sent_fact(SessionId session, const Request& request) {
  const auto& operation = request.operation;
  RequestSent fact{.session = session,
                   .xid = request.xid,
                   .op = request.op(),
                   .path = operation.path,
                   .watch = operation.watch,
                   .data = shortened(operation.data),
                   .flags = operation.flags,
                   .version = operation.version};
  for (const auto& member : request.members) {
    fact.members.push_back(
        {member.op, member.path, shortened(member.data), member.flags, member.version});
  }
  return fact;
}

ReplyReceived received_fact(SessionId session, const Request& request, const Reply& reply) {
  const auto& result = reply.result;
  ReplyReceived fact{.session = session,
                     .xid = reply.xid,
                     .op = request.op(),
                     .path = request.operation.path,
                     .watch = request.operation.watch,
                     .zxid = reply.zxid,
                     .error = reply.error};
  for (const auto& member : reply.members) {
    fact.members.push_back(
        {member.error, member.path, member.stat ? member.stat->version : any_version});
  }
  if (reply.error != ErrorCode::ok) return fact;
  fact.created = result.path;
  fact.data = shortened(result.data);
  fact.data_bytes = result.data ? static_cast<std::int64_t>(result.data->size()) : 0;
  fact.stat = result.stat;
  if (request.op() == OpCode::get_children || request.op() == OpCode::get_children2) {
    fact.children = static_cast<std::int64_t>(result.names.size());
    fact.children_digest = digest_of(result.names);
  }
  return fact;
}

std::uint64_t digest_of(const std::vector<std::string>& names) {
  if (!std::ranges::is_sorted(names)) {
    auto sorted = names;
    std::ranges::sort(sorted);
    return digest_of(sorted);
  }
  Fingerprint digest;
  for (const auto& name : names) digest.fold(std::string_view(name));
  return digest.value();
}

std::string RequestSent::sentence() const {
  return format("sends {} {} in session {}, request {}", name_of(op), path, hex_of(session), xid);
}

std::string ReplyReceived::sentence() const {
  return format("gets {} for {} {}, request {} of session {}", name_of(error), name_of(op), path,
                xid, hex_of(session));
}

std::string ReplyOutOfOrder::sentence() const {
  return format("gets the reply to request {} of session {} but expected {}", xid, hex_of(session),
                expected == 0 ? std::string("none") : format("the reply to {}", expected));
}

std::string RequestLost::sentence() const {
  return format("gets no reply to {} {}, request {} of session {}, so its outcome is unknown: {}",
                name_of(op), path, xid, hex_of(session), name_of(error));
}

std::string EventReceived::sentence() const {
  return format("gets a watch event in session {} for {}: {}", hex_of(session), path,
                name_of(type));
}

}  // namespace logquake::zookeeper
