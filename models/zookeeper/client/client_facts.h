// What clients ask and what they are told, as they see it: what the promises to clients (Z-INV-16
// to Z-INV-20, 23) are judged by.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/zookeeper/wire/messages.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::zookeeper {

/// One write of a multi, or the request itself.
struct AskedOperation {
  OpCode op{};
  std::string path;
  std::string data;  // its first 200 bytes
  std::int32_t flags = 0;
  std::int32_t version = any_version;
  LOGQUAKE_FIELDS(op, path, data, flags, version);
};

/// A client has sent a request: from here on it may take effect.
struct RequestSent {
  static constexpr std::string_view kind = "zookeeper.request-sent";
  static constexpr sim::Level level = sim::Level::trace;
  SessionId session;
  std::int32_t xid = 0;
  OpCode op{};
  std::string path;
  bool watch = false;
  std::string data;  // its first 200 bytes
  std::int32_t flags = 0;
  std::int32_t version = any_version;
  std::vector<AskedOperation> members;
  LOGQUAKE_FIELDS(session, xid, op, path, watch, data, flags, version, members);
  std::string sentence() const;
};

/// What became of one member of a multi.
struct AnsweredMember {
  ErrorCode error{};
  std::string path;           // of creates: the final name
  std::int32_t version = -1;  // of what has a Stat: afterwards
  LOGQUAKE_FIELDS(error, path, version);
};

/// A client has taken the reply to one of its requests, on the connection that it holds for its
/// current one.
struct ReplyReceived {
  static constexpr std::string_view kind = "zookeeper.reply-received";
  static constexpr sim::Level level = sim::Level::trace;
  SessionId session;
  std::int32_t xid = 0;
  OpCode op{};
  std::string path;  // as asked
  bool watch = false;
  Zxid zxid;
  ErrorCode error{};
  std::string created;                   // the final name of a create
  std::string data;                      // its first 200 bytes
  std::int64_t data_bytes = 0;           // all of it
  std::optional<Stat> stat;              // where the reply has one
  std::optional<std::int64_t> children;  // how many, of a list
  std::uint64_t children_digest = 0;     // digest_of() their names
  std::vector<AnsweredMember> members;
  LOGQUAKE_FIELDS(session, xid, op, path, watch, zxid, error, created, data, data_bytes, stat,
                  children, children_digest, members);
  std::string sentence() const;
};

/// A reply came whose turn it was not. Source: Z-WP-14.
struct ReplyOutOfOrder {
  static constexpr std::string_view kind = "zookeeper.reply-out-of-order";
  static constexpr sim::Level level = sim::Level::debug;
  SessionId session;
  std::int32_t xid = 0;
  std::int32_t expected = 0;  // zero: none was awaited
  ErrorCode error{};
  LOGQUAKE_FIELDS(session, xid, expected, error);
  std::string sentence() const;
};

/// No reply will come: of a write nobody knows whether it has happened or still will. Source:
/// Z-RC-1, Z-SE-26.
struct RequestLost {
  static constexpr std::string_view kind = "zookeeper.request-lost";
  static constexpr sim::Level level = sim::Level::debug;
  SessionId session;
  std::int32_t xid = 0;
  OpCode op{};
  std::string path;
  ErrorCode error{};  // what the caller is told
  LOGQUAKE_FIELDS(session, xid, op, path, error);
  std::string sentence() const;
};

/// A watch event has come to a client.
struct EventReceived {
  static constexpr std::string_view kind = "zookeeper.event-received";
  static constexpr sim::Level level = sim::Level::trace;
  SessionId session;
  EventType type{};
  std::string path;
  LOGQUAKE_FIELDS(session, type, path);
  std::string sentence() const;
};

RequestSent sent_fact(SessionId session, const Request& request);
ReplyReceived received_fact(SessionId session, const Request& request, const Reply& reply);
/// Of the names of children, whatever their order.
std::uint64_t digest_of(const std::vector<std::string>& names);

/// All that this file declares.
using ClientFacts =
    sim::FactList<RequestSent, ReplyReceived, ReplyOutOfOrder, RequestLost, EventReceived>;

}  // namespace logquake::zookeeper
