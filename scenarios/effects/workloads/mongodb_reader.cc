// Reads a MongoDB server with OP_MSG commands. Source: MongoDB Wire Protocol; RFC 7677.
#include <deque>
#include <set>

#include "models/security/scram.h"
#include "scenarios/effects/workloads/bson.h"
#include "scenarios/effects/workloads/store_protocols.h"
#include "sim/base/base64.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

std::string mongo_flag(std::string_view name) {
  return bson::field(bson::Type::boolean, name, "\1");
}

std::string mongo_number(std::string_view name, std::uint32_t value) {
  return bson::field(bson::Type::int32, name, bson::int32(value));
}

/// PBKDF2. ScramCredential::of() has Kafka's number of iterations, and MongoDB uses more.
Bytes mongo_salted_password(std::string_view password, Bytes salt, int iterations) {
  constexpr auto sha_256 = kafka::ScramMechanism::sha_256;
  constexpr std::size_t block = 64;
  auto key = to_bytes(password);
  if (key.size() > block) key = kafka::scram_hash(sha_256, key);
  key.resize(block);
  std::array<Bytes, 2> pads{key, key};
  for (auto& byte : pads[0]) byte ^= std::byte{0x36};
  for (auto& byte : pads[1]) byte ^= std::byte{0x5c};
  auto link = std::move(salt);
  append_big_endian(link, 1, 4);
  Bytes sum(32);
  for (int round = 0; round < iterations; ++round) {
    for (auto& pad : pads) {
      pad.resize(block);
      pad.insert(pad.end(), link.begin(), link.end());
      link = kafka::scram_hash(sha_256, pad);
    }
    for (std::size_t at = 0; at < sum.size(); ++at) sum[at] ^= link[at];
  }
  return sum;
}

/// Replies live as long as the client. After the first error, they are all empty.
class MongoClient {
 public:
  explicit MongoClient(const StoreStream& stream) : stream_(stream) {}

  bson::Element call(const std::string& database, const std::string& fields) {
    if (status_) status_ = stream_.send(bson::message(fields + bson::text_field("$db", database)));
    auto& reply = replies_.emplace_back();
    constexpr std::size_t header = 21;
    while (status_ && (reply.size() < header || reply.size() < bson::number_at(reply, 0))) {
      const auto bytes = stream_.receive();
      if (bytes)
        reply += *bytes;
      else
        status_ = bytes.error();
      if (reply.size() >= header && bson::number_at(reply, 12) != bson::op_msg) reject_reply();
    }
    if (!status_) return {};
    const bson::Element body{bson::Type::document, "", std::string_view(reply).substr(header)};
    if (body["ok"].text() == "1") return body;
    const auto why = body["errmsg"].text();
    if (why.empty())
      reject_reply();
    else
      status_ = Error{ErrorCode::invalid_argument, why};
    return {};
  }

  /// All documents of a command that returns a cursor.
  std::vector<bson::Element> documents(const std::string& database, const std::string& fields) {
    auto cursor = call(database, fields)["cursor"];
    auto all = cursor["firstBatch"].children();
    while (bson::number_at(cursor["id"].bytes, 0, 8) != 0) {
      const auto name = cursor["ns"].text();
      cursor = call(database,
                    bson::field(bson::Type::int64, "getMore", cursor["id"].bytes) +
                        bson::text_field("collection", name.substr(name.find('.') + 1)))["cursor"];
      for (const auto& document : cursor["nextBatch"].children()) all.push_back(document);
    }
    return all;
  }

  /// As a user of `admin`. The nonce is fixed and the server is trusted: both ends are simulated.
  void log_in(const StoreAddress& store) {
    const auto payload = [](const std::string& text) {
      return bson::field(bson::Type::binary, "payload", bson::int32(text.size()) + '\0' + text);
    };
    std::string first = "n=";
    for (const char c : store.user)
      first += c == '=' ? "=3D" : c == ',' ? "=2C" : std::string(1, c);
    first += ",r=logquakeStoreReaderNonce";
    const auto started =
        call("admin", mongo_number("saslStart", 1) +
                          bson::text_field("mechanism", "SCRAM-SHA-256") + payload("n,," + first));
    if (started["payload"].type != bson::Type::binary) return reject_reply();
    const auto challenge = started["payload"].bytes.substr(5);
    std::map<char, std::string> parts;
    for (const auto& part : list_value(challenge)) parts[part[0]] = part.substr(part.find('=') + 1);
    const auto salt = from_base64(parts['s']);
    const auto iterations = parse_number<int>(parts['i']);
    constexpr int most_iterations = 1'000'000;  // chosen: the default is 15,000
    if (!salt || !iterations || *iterations > most_iterations) return reject_reply();
    const kafka::ScramCredential credential{
        kafka::ScramMechanism::sha_256, *iterations, *salt,
        mongo_salted_password(store.password, *salt, *iterations)};
    const auto last = "c=biws,r=" + parts['r'];
    const auto proof = credential.client_proof(format("{},{},{}", first, challenge, last));
    const auto id = started["conversationId"];
    const auto next = mongo_number("saslContinue", 1) + bson::field(id.type, id.name, id.bytes);
    if (call("admin", next + payload(last + ",p=" + to_base64(proof)))["done"].text() != "true")
      call("admin", next + payload(""));
  }

  void reject_reply() {
    if (status_) status_ = Error{ErrorCode::corrupt, "the reply is not in MongoDB's protocol"};
  }
  const Status& status() const { return status_; }

 private:
  const StoreStream& stream_;
  Status status_;
  std::deque<std::string> replies_;
};

/// Sorted, and without views, which would repeat documents, and the server's own collections.
std::set<std::string> mongo_names(const std::vector<bson::Element>& listed) {
  std::set<std::string> names;
  for (const auto& item : listed) {
    const auto name = item["name"].text();
    if (item["type"].text() != "view" && !name.starts_with("system.")) names.insert(name);
  }
  return names;
}

std::string mongo_key(const std::map<std::string, std::string>& fields) {
  std::vector<std::string> parts;
  for (const auto& [path, value] : fields) {
    if (path == "_id") return value;
    if (path.starts_with("_id.")) parts.push_back(path.substr(4) + "=" + value);
  }
  return joined(parts);
}

}  // namespace

Status call_mongodb(const StoreStream& stream, const std::string& database,
                    const std::string& fields) {
  MongoClient mongo(stream);
  mongo.call(database, fields);
  return mongo.status();
}

Result<std::vector<StoreEntry>> read_mongodb(const StoreStream& stream, const StoreAddress& store) {
  constexpr std::uint32_t batch_size = 5000;  // chosen: one batch is enough for most tests
  MongoClient mongo(stream);
  if (!store.password.empty()) mongo.log_in(store);
  std::vector<StoreEntry> entries;
  const auto listed =
      mongo.call("admin", mongo_number("listDatabases", 1) + mongo_flag("nameOnly"));
  for (const auto& database : mongo_names(listed["databases"].children())) {
    // `admin` is read, because a URL that names it for the login also stores the data there.
    if (database == "config" || database == "local") continue;
    const auto list = mongo_number("listCollections", 1) + mongo_flag("nameOnly") +
                      mongo_flag("authorizedCollections");
    for (const auto& collection : mongo_names(mongo.documents(database, list))) {
      const auto find =
          bson::text_field("find", collection) + mongo_number("batchSize", batch_size);
      for (const auto& document : mongo.documents(database, find)) {
        if (const auto fields = document.flattened())
          entries.push_back({database + "." + collection, mongo_key(*fields), *fields});
        else
          mongo.reject_reply();
      }
    }
  }
  if (!mongo.status()) return mongo.status().error();
  return entries;
}

}  // namespace logquake::scenario::effects
