// Names the Redis and MongoDB commands in a client's bytes, which may end in the middle of one.
#include <algorithm>

#include "scenarios/effects/workloads/bson.h"
#include "scenarios/effects/workloads/store_protocols.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

constexpr auto redis_handshakes =
    "AUTH HELLO PING ECHO SELECT CLIENT INFO COMMAND CONFIG QUIT RESET READONLY CLUSTER ROLE "
    "SENTINEL";
// Any other command counts as a write, so that a new one is not overlooked.
constexpr auto redis_reads =
    "GET MGET GETRANGE GETBIT STRLEN BITCOUNT BITPOS LCS EXISTS TYPE TTL PTTL EXPIRETIME "
    "PEXPIRETIME "
    "KEYS SCAN DBSIZE RANDOMKEY DUMP OBJECT MEMORY TIME TOUCH HGET HMGET HGETALL HKEYS HVALS HLEN "
    "HEXISTS HSTRLEN HSCAN HRANDFIELD HTTL HPTTL LRANGE LLEN LINDEX LPOS SMEMBERS SISMEMBER "
    "SMISMEMBER SCARD "
    "SSCAN SRANDMEMBER SINTER SINTERCARD SUNION SDIFF ZRANGE ZREVRANGE ZRANGEBYSCORE "
    "ZREVRANGEBYSCORE "
    "ZRANGEBYLEX ZREVRANGEBYLEX ZSCORE ZMSCORE ZCARD ZCOUNT ZLEXCOUNT ZRANK ZREVRANK ZSCAN "
    "ZRANDMEMBER "
    "ZINTER ZUNION ZDIFF XRANGE XREVRANGE XLEN XREAD XINFO XPENDING PFCOUNT GEOPOS GEODIST GEOHASH "
    "GEOSEARCH MULTI DISCARD WATCH UNWATCH WAIT SCRIPT SUBSCRIBE PSUBSCRIBE UNSUBSCRIBE "
    "PUNSUBSCRIBE "
    "PUBSUB JSON.GET JSON.MGET FT.SEARCH FT.INFO";
constexpr auto mongodb_handshakes =
    "hello ismaster ping buildinfo saslstart saslcontinue authenticate getnonce logout endsessions "
    "killcursors getparameter getlog serverstatus connectionstatus whatsmyuri getlasterror";
constexpr auto mongodb_reads =
    "find getmore count distinct aggregate explain listcollections listdatabases listindexes "
    "collstats dbstats aborttransaction";

std::optional<std::uint32_t> take_resp_size(std::string_view& bytes, char type) {
  if (!bytes.starts_with(type)) return std::nullopt;
  const auto end = bytes.find("\r\n");
  if (end == std::string_view::npos) return std::nullopt;
  const auto size = parse_number<std::uint32_t>(bytes.substr(1, end - 1));
  bytes.remove_prefix(end + 2);
  return size;
}

/// The complete words of the next command.
std::vector<std::string_view> take_resp_command(std::string_view& bytes) {
  std::vector<std::string_view> words;
  for (auto left = take_resp_size(bytes, '*').value_or(0); left > 0; --left) {
    const auto size = take_resp_size(bytes, '$');
    if (!size || bytes.size() < std::size_t{*size} + 2) {
      bytes = {};
      break;
    }
    words.push_back(bytes.substr(0, *size));
    bytes.remove_prefix(std::size_t{*size} + 2);
  }
  return words;
}

std::string_view bytes_from(std::string_view bytes, std::size_t at) {
  return bytes.substr(std::min(at, bytes.size()));
}

}  // namespace

std::optional<StoreCommand> redis_command_in(std::string_view bytes) {
  if (bytes == "PING\r\n") return StoreCommand{};
  std::optional<StoreCommand> command;
  std::vector<std::string> names;
  for (auto words = take_resp_command(bytes); !words.empty(); words = take_resp_command(bytes)) {
    const auto name = upper_case(words[0]);
    if (!is_letter(name[0])) break;
    if (!command) command.emplace();
    if (name == "AUTH" && words.size() > 1) {
      command->user = words.size() > 2 ? words[1] : "";
      command->password = words.back();
    }
    for (std::size_t at = 2; name == "HELLO" && at + 2 < words.size(); at += 2) {
      if (upper_case(words[at]) != "AUTH") continue;
      command->user = words[at + 1];
      command->password = words[at + 2];
    }
    if (is_command_among(name, redis_handshakes)) continue;
    // An EXEC without its MULTI commits commands that were sent earlier.
    if (name == "EXEC" ? !contains(names, "MULTI") : !is_command_among(name, redis_reads))
      command->writes = true;
    if (!contains(names, name)) names.push_back(name);
  }
  if (command) command->title = joined(names, " ");
  return command;
}

std::optional<StoreCommand> mongodb_command_in(std::string_view bytes) {
  constexpr std::uint64_t op_query = 2004;
  constexpr std::uint64_t op_compressed = 2012;
  if (bytes.size() < 21) return std::nullopt;
  const auto length = bson::number_at(bytes, 0);
  if (length < 26 || length > bson::longest_message || bson::number_at(bytes, 8) != 0)
    return std::nullopt;
  const auto operation = bson::number_at(bytes, 12);
  auto body = bytes.substr(20, length - 20);
  if (operation == op_compressed)
    return StoreCommand{StoreKind::mongodb, "compressed command", true};
  if (operation == op_query) {
    body = bytes_from(bytes_from(body, body.find('\0')), 9);
  } else if (operation == bson::op_msg) {
    while (body.starts_with('\1')) body = bytes_from(body, 1 + bson::number_at(body, 1));
    body = bytes_from(body, 1);
  } else {
    return std::nullopt;
  }
  auto first = bson::first_of(body);
  if (first.name == "$query") first = bson::first_of(first.bytes);
  if (first.name.empty()) return StoreCommand{StoreKind::mongodb, "command", true};
  const auto name = lower_case(first.name);
  if (is_command_among(name, mongodb_handshakes)) return StoreCommand{StoreKind::mongodb};
  StoreCommand command{StoreKind::mongodb, std::string(first.name),
                       !is_command_among(name, mongodb_reads)};
  const bson::Element root{bson::Type::document, "", body};
  const auto collection = name == "getmore" ? root["collection"] : first;
  if (collection.type == bson::Type::string) command.title += " " + collection.text();
  for (const auto& stage : root["pipeline"].children()) {
    const auto kind = bson::first_of(stage.bytes).name;
    if (kind == "$out" || kind == "$merge") command.writes = true;
  }
  return command;
}

}  // namespace logquake::scenario::effects
