#include "scenarios/zookeeper/wire/zookeeper_door.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "models/zookeeper/wire/wire.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class ZookeeperInterpreter : public Interpreter {
 public:
  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    if (bytes.size() < prefix || has_said_word_ || asked_.size() >= most_asked) return 0;
    if (!has_greeted_ && is_word(text_of(bytes.first(prefix)))) return take_word(bytes, passage);
    std::size_t length = 0;
    for (const std::byte byte : bytes.first(prefix))
      length = length << 8 | std::to_integer<std::size_t>(byte);
    if (length > zookeeper::max_frame_bytes) {
      passage.hang_up = format("a frame of {} bytes, and jute.maxbuffer is {}",
                               static_cast<std::int32_t>(length), zookeeper::max_frame_bytes);
      return 0;
    }
    if (bytes.size() < prefix + length) return 0;
    take_frame(bytes.subspan(prefix, length), passage);
    return prefix + length;
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    using namespace zookeeper;
    if (const auto* answer = message.as<FourLetterAnswer>()) {
      passage.tell(view_of(answer->text));
    } else if (const auto* response = message.as<ConnectResponse>()) {
      passage.tell(framed(encode(*response, knows_read_only_)));
      session_ = "ZooKeeper session " + hex_of(response->session);
      passage.deadlines.push_back(
          {ClientDeadline::Change::renew, session_, "", response->timeout * 1ms});
    } else if (const auto* event = message.as<WatchEvent>()) {
      passage.tell(framed(encode(*event)));
    } else if (const auto* reply = message.as<Reply>()) {
      // Some replies overtake others (Z-WP-7).
      const auto asked = std::ranges::find(asked_, reply->xid, &Asked::xid);
      if (asked == asked_.end()) return;
      passage.tell(framed(encode(*reply, asked->op)));
      asked_.erase(asked);
    }
  }

  bool awaits_answer() const override { return has_said_word_ || !asked_.empty(); }

 private:
  struct Asked {
    std::int32_t xid = 0;
    zookeeper::OpCode op{};
  };
  static constexpr std::size_t prefix = 4;
  static constexpr std::size_t most_asked = 1000;  // globalOutstandingLimit

  static bool is_word(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= 'a' && c <= 'z'; });
  }

  std::size_t take_word(ByteView bytes, Passage& passage) {
    const std::size_t size = text_of(bytes).starts_with("stmk") ? prefix + 8 : prefix;
    if (bytes.size() < size) return 0;
    passage.inward.emplace_back(zookeeper::FourLetterWord{std::string(text_of(bytes.first(size)))});
    has_said_word_ = true;
    return size;
  }

  void take_frame(ByteView body, Passage& passage) {
    if (!std::exchange(has_greeted_, true)) {
      auto frame = zookeeper::decode_connect_request(body);
      if (!frame) {
        passage.hang_up = "its first frame is no ConnectRequest";
        return;
      }
      knows_read_only_ = frame->read_only.has_value();
      passage.inward.emplace_back(std::move(frame->request));
    } else if (auto request = zookeeper::decode_request(body)) {
      asked_.push_back({request->xid, request->op()});
      const bool ends = request->op() == zookeeper::OpCode::close_session;
      passage.deadlines.push_back(
          {ends ? ClientDeadline::Change::end : ClientDeadline::Change::renew, session_});
      passage.inward.emplace_back(std::move(*request));
    } else {
      passage.hang_up = format("a request of {} bytes, too few for a header", body.size());
    }
  }

  std::deque<Asked> asked_;
  std::string session_;
  bool has_greeted_ = false;
  bool has_said_word_ = false;
  bool knows_read_only_ = false;
};

}  // namespace

Door zookeeper_door(sim::Address server) {
  return {.inside = std::move(server),
          .protocol = "zookeeper",
          .usual_port = 2181,
          .interpreter = [](const Advertise&) { return std::make_unique<ZookeeperInterpreter>(); },
          .example = "echo srvr | nc {host} {port}"};
}

}  // namespace logquake::scenario
