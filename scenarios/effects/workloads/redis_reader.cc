// Reads a Redis server in four pipelined round trips. Source: the RESP2 specification.
#include <algorithm>
#include <utility>

#include "scenarios/effects/workloads/store_protocols.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

struct RedisReply {
  bool is_null = false;
  std::string text{};
  std::vector<RedisReply> items{};
};

/// After the first error, all replies are null.
class RedisPipeline {
 public:
  explicit RedisPipeline(const StoreStream& stream) : stream_(stream) {}

  void queue(const std::vector<std::string>& command) {
    unsent_ += format("*{}\r\n", command.size());
    for (const auto& word : command) unsent_ += format("${}\r\n{}\r\n", word.size(), word);
  }
  RedisReply next() {
    if (status_ && !unsent_.empty()) status_ = stream_.send(std::exchange(unsent_, {}));
    return parse(0);
  }
  const Status& status() const { return status_; }

 private:
  void receive() {
    const auto bytes = stream_.receive();
    if (bytes)
      received_ += *bytes;
    else
      status_ = bytes.error();
  }

  RedisReply parse(int depth) {
    constexpr int deepest = 4;  // XRANGE nests three arrays
    while (status_ && received_.find("\r\n", at_) == std::string::npos) receive();
    if (!status_) return {true};
    const auto line = received_.substr(at_, received_.find("\r\n", at_) - at_);
    at_ += line.size() + 2;
    const char type = line[0];
    const auto rest = line.substr(line.empty() ? 0 : 1);
    if (type == '+' || type == ':') return {false, rest};
    const auto size = parse_number<std::uint32_t>(rest);
    RedisReply reply;
    if (type == '-') {
      // Some clients send a password that the server does not need, and carry on.
      if (rest.find("without any password configured") != std::string::npos) return reply;
      // An "unknown command" error repeats the arguments, which may hold the password.
      status_ = Error{ErrorCode::invalid_argument, rest.substr(0, rest.find(", with args"))};
    } else if (rest == "-1") {
      reply.is_null = true;
    } else if (type == '$' && size) {
      while (status_ && received_.size() < at_ + *size + 2) receive();
      reply.text = received_.substr(at_, *size);
      at_ += reply.text.size() + 2;
    } else if (type == '*' && size && depth < deepest) {
      while (status_ && reply.items.size() < *size) reply.items.push_back(parse(depth + 1));
    } else {
      status_ = Error{ErrorCode::corrupt, "the reply is not in Redis' protocol"};
    }
    return reply;
  }

  const StoreStream& stream_;
  Status status_;
  std::string unsent_;
  std::string received_;
  std::size_t at_ = 0;
};

struct RedisKey {
  std::string type{};
  std::optional<Duration> expires_in{};
};
/// By database and name. Sorted, because the server's order depends on its hash seed.
using RedisKeys = std::map<int, std::map<std::string, RedisKey>>;

RedisKeys list_redis_keys(RedisPipeline& redis, const std::string& keyspace) {
  RedisKeys databases;
  for (auto at = keyspace.find("\ndb"); at != std::string::npos; at = keyspace.find("\ndb", at)) {
    at += 3;
    if (const auto number = parse_number<int>(keyspace.substr(at, keyspace.find(':', at) - at)))
      databases.try_emplace(*number);
  }
  for (const auto& database : databases) {
    redis.queue({"SELECT", std::to_string(database.first)});
    redis.queue({"KEYS", "*"});
  }
  for (auto& database : databases) {
    redis.next();
    for (const auto& name : redis.next().items) database.second.try_emplace(name.text);
  }
  for (const auto& [number, keys] : databases) {
    redis.queue({"SELECT", std::to_string(number)});
    for (const auto& key : keys) {
      redis.queue({"TYPE", key.first});
      redis.queue({"PTTL", key.first});
    }
  }
  for (auto& database : databases) {
    redis.next();
    for (auto& [name, key] : database.second) {
      constexpr std::int64_t century = 3'155'760'000'000;  // in ms; a Duration ends at 292 years
      key.type = redis.next().text;
      const auto left = parse_number<std::int64_t>(redis.next().text).value_or(-1);
      if (left >= 0) key.expires_in = std::chrono::milliseconds(std::min(left, century));
    }
  }
  return databases;
}

std::vector<std::string> redis_read_command(const std::string& name, const RedisKey& key) {
  if (key.type == "string") return {"GET", name};
  if (key.type == "hash") return {"HGETALL", name};
  if (key.type == "list") return {"LRANGE", name, "0", "-1"};
  if (key.type == "set") return {"SMEMBERS", name};
  if (key.type == "zset") return {"ZRANGE", name, "0", "-1", "WITHSCORES"};
  if (key.type == "stream") return {"XRANGE", name, "-", "+"};
  if (key.type == "ReJSON-RL") return {"JSON.GET", name};
  return {"DUMP", name};
}

std::map<std::string, std::string> redis_pairs(const RedisReply& reply) {
  std::map<std::string, std::string> pairs;
  for (std::size_t at = 0; at + 1 < reply.items.size(); at += 2)
    pairs[reply.items[at].text] = reply.items[at + 1].text;
  return pairs;
}

void add_redis_entries(std::vector<StoreEntry>& entries, const std::string& container,
                       const RedisKey& key, RedisReply reply) {
  const auto add = [&](const std::string& id, std::map<std::string, std::string> fields) {
    entries.push_back({container, id, std::move(fields), key.expires_in});
  };
  if (reply.is_null || key.type == "none") return;  // deleted since it was listed
  if (key.type == "hash") {
    if (!reply.items.empty()) add("", redis_pairs(reply));
  } else if (key.type == "list") {
    std::map<std::string, int> seen;
    for (const auto& item : reply.items)
      add(format("{}#{}", item.text, ++seen[item.text]), {{"value", item.text}});
  } else if (key.type == "set") {
    std::ranges::sort(reply.items, {}, &RedisReply::text);
    for (const auto& item : reply.items) add(item.text, {{"value", item.text}});
  } else if (key.type == "zset") {
    for (const auto& [value, score] : redis_pairs(reply))
      add(value, {{"value", value}, {"score", score}});
  } else if (key.type == "stream") {
    for (const auto& item : reply.items) {
      if (item.items.size() == 2) add(item.items[0].text, redis_pairs(item.items[1]));
    }
  } else {
    add("", {{"value", reply.text}});
  }
}

}  // namespace

Result<std::vector<StoreEntry>> read_redis(const StoreStream& stream, const StoreAddress& store) {
  RedisPipeline redis(stream);
  const bool logs_in = !store.password.empty();
  if (logs_in && store.user.empty()) redis.queue({"AUTH", store.password});
  if (logs_in && !store.user.empty()) redis.queue({"AUTH", store.user, store.password});
  redis.queue({"INFO", "keyspace"});
  if (logs_in) redis.next();
  const auto databases = list_redis_keys(redis, redis.next().text);
  for (const auto& [number, keys] : databases) {
    redis.queue({"SELECT", std::to_string(number)});
    for (const auto& [name, key] : keys) redis.queue(redis_read_command(name, key));
  }
  std::vector<StoreEntry> entries;
  for (const auto& [number, keys] : databases) {
    redis.next();
    for (const auto& [name, key] : keys)
      add_redis_entries(entries, number == 0 ? name : format("{}/{}", number, name), key,
                        redis.next());
  }
  if (!redis.status()) return redis.status().error();
  return entries;
}

}  // namespace logquake::scenario::effects
