#include "scenarios/zookeeper/workloads/protocol_workload.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "models/zookeeper/wire/messages.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace protocol_workload {
namespace {

using namespace zookeeper;
using namespace std::string_view_literals;

// The library's clients stay out of it: their checkers need a trace event for each write.
constexpr std::string_view root = "/protocol";
constexpr std::array users{"alice:a"sv, "bob:b"sv};

class RequestSource {
 public:
  RequestSource(sim::Random& random, std::int64_t keys) : random_(random), keys_(keys) {}

  Request request(Zxid seen) {
    using enum OpCode;
    static constexpr std::array writes{create, create2, create2,  create_container, create_ttl,
                                       remove, remove,  set_data, set_data,         check};
    static constexpr std::array reads{get_data, get_children};
    static constexpr std::array others{exists,        get_data,       get_children,
                                       get_children2, get_acl,        set_acl,
                                       set_acl,       multi,          multi,
                                       multi,         multi_read,     sync,
                                       ping,          auth,           add_watch,
                                       check_watches, remove_watches, set_watches,
                                       set_watches2,  get_ephemerals, get_all_children_number,
                                       who_am_i};
    static constexpr std::array rarities{close_session,    close_session,  sasl, reconfig,
                                         delete_container, create_session, check};
    auto op = random_.chance({1, 3}) ? random_.pick(writes) : random_.pick(others);
    if (op == check) op = random_.pick(rarities);

    Request request{.operation = operation(op)};
    request.undecodable = random_.chance({1, 50});
    for (auto left = op == multi || op == multi_read ? random_.below(4) : 0; left > 0; --left) {
      const bool is_write = (op == multi) != is_odd();
      request.members.push_back(operation(is_write ? random_.pick(writes) : random_.pick(reads)));
    }
    if (op == auth)
      request.credentials = {is_odd() ? "unknown" : "digest", std::string(random_.pick(users))};
    if (op == set_watches || op == set_watches2)
      request.watches = {seen - random_.between(0, 30), {path()}, {path()}, {path()}};
    if (op == set_watches2) {
      auto& lasting =
          random_.chance({1, 2}) ? request.watches.persistent : request.watches.recursive;
      lasting.push_back(path());
    }
    return request;
  }

 private:
  bool is_odd() { return random_.chance({1, 14}); }
  std::int32_t number(int low, int high) {
    return static_cast<std::int32_t>(random_.between(low, high));
  }

  std::string path() {
    static constexpr std::array children{""sv, ""sv, ""sv, "/a"sv, "/a"sv, "/b"sv, "/a/c"sv};
    static constexpr std::array malformed{"/"sv, "//a"sv, "/."sv, "/\1"sv, "\0"sv};
    auto path = format("{}/{}", root, random_.between(1, keys_));
    return path += is_odd() ? random_.pick(malformed) : random_.pick(children);
  }

  Acl acl() {
    if (random_.chance({2, 3})) return open_acl();
    if (is_odd()) return {};
    Acl acl{{number(0, permission::all)}};
    if (random_.chance({1, 4})) {
      acl.push_back({permission::all, is_odd() ? "unknown" : "auth", ""});
    } else {
      acl.push_back({permission::all, "digest", digest_of(random_.pick(users))});
    }
    return acl;
  }

  std::int32_t flags(OpCode op) {
    if (is_odd()) return number(-1, 7);
    switch (op) {
      case OpCode::create_container:
        return 4;
      case OpCode::create_ttl:
        return is_odd() ? 6 : 5;
      case OpCode::check_watches:
      case OpCode::remove_watches:
        return number(1, 3);
      default:
        return is_odd() ? number(2, 3) : number(0, 1);
    }
  }

  Operation operation(OpCode op) {
    static constexpr std::array shared{""sv, "/"sv, "/zookeeper"sv, "/zookeeper/config"sv,
                                       "relative"sv};
    static constexpr std::array<std::int64_t, 6> ttls{0,      1,           1000,
                                                      20'000, longest_ttl, longest_ttl + 1};
    Operation operation{
        .op = op, .path = path(), .acl = acl(), .flags = flags(op), .ttl = random_.pick(ttls)};
    if (is_odd())
      operation.path = is_write(op) && op != OpCode::remove ? "relative"sv : random_.pick(shared);
    if (op == OpCode::get_ephemerals && random_.chance({1, 2})) operation.path = root;
    if (!is_odd()) operation.data = std::to_string(random_.below(10'000));
    if (random_.chance({1, 3})) operation.version = number(0, 2);
    operation.watch = random_.chance({1, 2});
    return operation;
  }

  sim::Random& random_;
  std::int64_t keys_;
};

class WireClient {
 public:
  explicit WireClient(ClientsPlan plan) : plan_(std::move(plan)) {}

  void step(ClientAtWork& work) {
    if (work.number == 1) ensure_node(work, std::string(root));
    // A step begins only while the library is connected, but read-only servers need clients too.
    do {
      auto& random = work.node.random();
      if (!stream_.is_open() || random.chance({1, 16})) connect(work);
      if (left_.is_open() && random.chance({1, 2})) exchange(work, left_);
      if (stream_.is_open()) exchange(work, stream_);
      if (work.client.state() != SessionState::disconnected) return;
      work.node.sleep_for(std::max<Duration>(plan_.client.every, 300ms));
    } while (!work.progress.is_stopped);
  }

 private:
  static constexpr Duration patience = 1s;  // chosen: it moves on while its writes are under way

  void connect(ClientAtWork& work) {
    auto& random = work.node.random();
    auto stream = work.node.connect(random.pick(plan_.client.servers), patience);
    if (!stream) return;
    ConnectRequest hello{seen_, 0, session_.session, session_.password, random.chance({3, 4})};
    hello.timeout = static_cast<std::int32_t>(
        random.between(0ns, std::min<Duration>(plan_.client.session_timeout, 1h)) / 1ms);
    if (random.chance({1, 10})) hello.password = Bytes(16);
    if (random.chance({1, 10})) hello.last_zxid_seen = seen_ + 1000;
    if (!stream->send(hello)) return;
    const auto answer = stream->receive(patience);
    const auto* response = answer ? answer->as<ConnectResponse>() : nullptr;
    if (response == nullptr) return;
    if (response->session == SessionId()) {
      if (hello.password == session_.password) session_ = {};
      return;
    }
    session_ = *response;
    left_ = std::exchange(stream_, std::move(*stream));
  }

  void exchange(ClientAtWork& work, sim::Connection& stream) {
    auto& random = work.node.random();
    RequestSource source(random, plan_.keys);
    auto awaited = random.between(1, 5);
    for (auto left = awaited; left > 0; --left) {
      auto request = source.request(seen_);
      request.xid = ++xid_;
      if (request.op() == OpCode::set_data && random.chance({1, 200}))
        request.operation.data = std::string(max_frame_bytes, 'x');
      if (!stream.send(std::move(request))) break;
    }
    while (awaited > 0) {
      const auto message = stream.receive(patience);
      if (!message) {
        work.count_trouble(zookeeper::ErrorCode::connection_loss, root);
        return stream.close();
      }
      const auto* reply = message->as<Reply>();
      if (reply == nullptr) continue;
      --awaited;
      if (!session_.read_only) seen_ = std::max(seen_, reply->zxid);
      work.count(std::vector<OperationResult>{{.error = reply->error}});
    }
  }

  ClientsPlan plan_;
  ConnectResponse session_;
  sim::Connection stream_;
  sim::Connection left_;  // the connection before (Z-SE-15)
  Zxid seen_;
  std::int32_t xid_ = 0;
};

}  // namespace
}  // namespace protocol_workload

ClientStep protocol_step(const ClientsPlan& plan) {
  return [client = std::make_shared<protocol_workload::WireClient>(plan)](ClientAtWork& work) {
    client->step(work);
  };
}

}  // namespace logquake::scenario
