#include "scenarios/effects/workloads/store_reader.h"

#include <gtest/gtest.h>

#include "scenarios/effects/workloads/bson.h"
#include "scenarios/effects/workloads/store_protocols.h"

namespace logquake::scenario::effects::store_reader_test {
namespace {

using bson::Type;

/// Reads from a server that sends `replies` byte by byte.
std::string read_from(decltype(read_redis) read, const std::string& replies) {
  std::size_t at = 0;
  const auto entries = read({[](const std::string&) { return Status(); },
                             [&]() -> Result<std::string> {
                               if (at == replies.size()) return Error{ErrorCode::closed, "closed"};
                               return replies.substr(at++, 1);
                             }},
                            {});
  if (!entries) return entries.error().message;
  std::string text;
  for (const auto& entry : *entries) {
    text += entry.container + "[" + entry.key + "]";
    for (const auto& [name, value] : entry.fields) text += " " + name + "=" + value;
    text += entry.expires_in ? " expires;" : ";";
  }
  return text;
}

std::string resp(const std::vector<std::string>& words) {
  auto text = "*" + std::to_string(words.size()) + "\r\n";
  for (const auto& word : words) text += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  return text;
}

std::string nested(std::string_view name, const std::string& fields, Type type = Type::document) {
  return bson::field(type, name, bson::document(fields));
}

std::string success(const std::string& fields) {
  return bson::message(fields + bson::field(Type::int32, "ok", bson::int32(1)));
}

std::string batch(std::string_view name, std::uint32_t cursor, const std::string& fields) {
  return success(
      nested("cursor", nested(name, nested("0", fields), Type::array) +
                           bson::field(Type::int64, "id", bson::int32(cursor) + bson::int32(0))));
}

TEST(StoreReader, ReadsRedisCompletelyOrFails) {
  const auto replies = "$13\r\n#\r\ndb2:keys=2\r\n+OK\r\n" + resp({"queue", "count"}) +
                       "+OK\r\n+string\r\n:500\r\n+list\r\n:-1\r\n+OK\r\n$1\r\n7\r\n" +
                       resp({"a", "a"});

  EXPECT_EQ(read_from(read_redis, replies),
            "2/count[] value=7 expires;2/queue[a#1] value=a;2/queue[a#2] value=a;");
  for (std::size_t size = 0; size < replies.size(); ++size)
    EXPECT_EQ(read_from(read_redis, replies.substr(0, size)), "closed");
}

TEST(StoreReader, FollowsMongoCursors) {
  const auto price = bson::field(
      Type::decimal, "price", bson::int32(1999) + std::string(8, '\0') + bson::int32(6174U << 17U));
  const auto replies =
      success(nested("databases", nested("0", bson::text_field("name", "shop")), Type::array)) +
      batch("firstBatch", 0, bson::text_field("name", "orders")) +
      batch("firstBatch", 9,
            bson::text_field("_id", "a") + nested("items", nested("0", price), Type::array)) +
      batch("nextBatch", 0, nested("_id", bson::field(Type::null, "day", "")));

  EXPECT_EQ(read_from(read_mongodb, replies),
            "shop.orders[a] _id=a items.0.price=19.99;shop.orders[day=NULL] _id.day=NULL;");
  for (std::size_t size = 0; size < replies.size(); ++size)
    EXPECT_EQ(read_from(read_mongodb, replies.substr(0, size)), "closed");
}

TEST(StoreReader, QuotesErrorsAndRejectsOtherProtocols) {
  const std::string http = "HTTP/1.1 400 Bad Request\r\n\r\n";

  EXPECT_EQ(read_from(read_redis, "-NOAUTH log in\r\n"), "NOAUTH log in");
  EXPECT_EQ(read_from(read_mongodb, bson::message(bson::text_field("errmsg", "log in"))), "log in");
  EXPECT_EQ(read_from(read_redis, http), "the reply is not in Redis' protocol");
  EXPECT_EQ(read_from(read_mongodb, http), "the reply is not in MongoDB's protocol");
  EXPECT_FALSE(store_command_in("GET /orders HTTP/1.1\r\nHost: api\r\n\r\n"));
}

TEST(StoreCommand, NamesRedisCommands) {
  const auto write =
      store_command_in(resp({"multi"}) + resp({"hset", "k", "f", "v"}) + resp({"exec"})).value();
  const auto login = store_command_in(resp({"HELLO", "3", "auth", "app", "secret"})).value();

  EXPECT_EQ(write.title, "MULTI HSET EXEC");
  EXPECT_TRUE(write.writes);
  EXPECT_EQ(login.title + login.user + ":" + login.password, "app:secret");
  EXPECT_FALSE(
      store_command_in(resp({"MULTI"}) + resp({"GET", "k"}) + resp({"EXEC"})).value().writes);
  EXPECT_EQ(store_command_in("*3\r\n$3\r\nSET\r\n$900\r\nab").value().title, "SET");
}

TEST(StoreCommand, NamesMongoCommands) {
  const auto query = bson::int32(1) + bson::int32(0) + bson::int32(2004) + bson::int32(0) +
                     "admin.$cmd" + std::string(9, '\0') +
                     bson::document(bson::field(Type::int32, "isMaster", bson::int32(1)));
  const auto handshake = store_command_in(bson::int32(query.size() + 4) + query).value();
  const auto insert = store_command_in(bson::message(bson::text_field("insert", "orders"))).value();

  EXPECT_EQ(handshake.kind, StoreKind::mongodb);
  EXPECT_EQ(handshake.title, "");
  EXPECT_EQ(insert.title, "insert orders");
  EXPECT_TRUE(insert.writes);
  EXPECT_FALSE(store_command_in(bson::message(bson::text_field("find", "orders"))).value().writes);
}

}  // namespace
}  // namespace logquake::scenario::effects::store_reader_test
