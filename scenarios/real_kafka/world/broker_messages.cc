#include "scenarios/real_kafka/world/broker_messages.h"

#include <array>
#include <deque>
#include <utility>

#include "models/protocol/fetch.h"
#include "models/protocol/message_title.h"
#include "models/protocol/transactions.h"
#include "models/protocol/uuid_text.h"
#include "models/protocol/wire/frame.h"
#include "models/protocol/wire/primitives.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

class QuorumPort : public Interpreter {
 public:
  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto* stream = message.as<StreamBytes>();
    if (stream == nullptr) return;
    passage.tell(view_of(stream->content));
    unread_ += stream->content;
    for (auto frame = first_frame(view_of(unread_)); !frame.empty();
         frame = first_frame(view_of(unread_))) {
      open_.push_back(header_of(frame));
      unread_.erase(0, frame.size());
    }
  }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    const auto frame = first_frame(bytes);
    if (frame.empty() || open_.empty()) return 0;
    passage.inward.emplace_back(response_to(open_.front(), frame));
    open_.pop_front();
    return frame.size();
  }

  bool awaits_answer() const override { return false; }

 private:
  std::string unread_;
  std::deque<kafka::RequestEnvelope> open_;
};

/// Empty for a key that no broker sends.
std::string_view request_name(kafka::ApiKey key) {
  // The models have no codec for these.
  constexpr auto of_kraft =
      std::to_array<std::pair<int, std::string_view>>({{52, "Vote"},
                                                       {53, "BeginQuorumEpoch"},
                                                       {54, "EndQuorumEpoch"},
                                                       {58, "Envelope"},
                                                       {59, "FetchSnapshot"},
                                                       {62, "BrokerRegistration"},
                                                       {63, "BrokerHeartbeat"},
                                                       {64, "UnregisterBroker"},
                                                       {70, "ControllerRegistration"},
                                                       {73, "AssignReplicasToDirs"},
                                                       {82, "UpdateRaftVoter"}});
  for (const auto& [number, name] : of_kraft) {
    if (number == static_cast<int>(key)) return name;
  }
  return key == kafka::ApiKey::produce || kafka::range_of(key) == nullptr ? "" : name_of(key);
}

/// Followers name topics only by their ids, which the event of a topic's creation has too.
template <class Message, class Topics>
void show_topic_ids(sim::Payload& body, Topics Message::*topics) {
  if (body.as<Message>() == nullptr) return;
  auto named = *body.as<Message>();
  for (auto& each : named.*topics) {
    if (each.topic.empty()) each.topic = kafka::base64_of(each.topic_id);
    if (each.topic == "AAAAAAAAAAAAAAAAAAAAAQ") each.topic = "__cluster_metadata";
  }
  body = sim::Payload(std::move(named));
}

std::string text_of_body(sim::Payload body) {
  show_topic_ids(body, &kafka::FetchRequest::topics);
  show_topic_ids(body, &kafka::FetchResponse::responses);
  return kafka::title_of(sim::Payload(kafka::ResponseEnvelope{{}, std::move(body)})).value().text;
}

}  // namespace

ByteView first_frame(ByteView bytes) {
  if (bytes.size() < length_bytes) return {};
  const auto size = length_bytes + static_cast<std::uint32_t>(kafka::wire::Reader(bytes).int32());
  return bytes.size() < size ? ByteView() : bytes.first(size);
}

kafka::RequestEnvelope header_of(ByteView frame) {
  kafka::wire::Reader header(frame.subspan(length_bytes));
  kafka::RequestEnvelope request{static_cast<kafka::ApiKey>(header.int16())};
  request.api_version = header.int16();
  return request;
}

StreamBytes response_to(const kafka::RequestEnvelope& request, ByteView frame) {
  return {.content = std::string(logquake::text_of(frame)),
          .api_key = static_cast<std::int16_t>(request.api_key),
          .api_version = kafka::version_of(request)};
}

std::unique_ptr<Interpreter> quorum_port() { return std::make_unique<QuorumPort>(); }

std::optional<sim::MessageTitle> title_of_broker_message(const sim::Payload& message) {
  using enum kafka::ApiKey;
  const auto* stream = message.as<StreamBytes>();
  const auto frame = stream == nullptr ? ByteView() : first_frame(view_of(stream->content));
  if (frame.empty() || frame.size() != stream->content.size()) return std::nullopt;
  const auto bytes = frame.subspan(length_bytes);
  kafka::wire::Reader header(bytes);
  if (stream->api_key >= 0) {
    const auto response = kafka::wire::decode_response(
        bytes, static_cast<kafka::ApiKey>(stream->api_key), stream->api_version);
    return sim::MessageTitle{"", response ? text_of_body(response->body) : "", header.int32()};
  }
  const auto key = static_cast<kafka::ApiKey>(header.int16());
  const auto version = header.int16();
  sim::MessageTitle title{std::string(request_name(key)), "", header.int32()};
  // Users' programs send such messages too, in any protocol.
  constexpr int newest_version = 30;
  const auto client_id_length = header.int16();
  if (title.name.empty() || version < 0 || version > newest_version || client_id_length < 0 ||
      client_id_length + 10 > std::ssize(bytes))
    return std::nullopt;
  if (const auto request = kafka::wire::decode_request(bytes)) {
    const bool is_shown_whole = key == write_txn_markers || key == add_partitions_to_txn ||
                                key == alter_partition || key == offset_for_leader_epoch;
    title.text =
        is_shown_whole ? sim::title_by_fields(request->body).text : text_of_body(request->body);
  }
  return title;
}

}  // namespace logquake::scenario::real
