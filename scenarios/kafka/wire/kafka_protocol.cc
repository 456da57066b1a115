// Kafka's protocol for real clients: frames, and answers in the order of the requests.
// Source: K-WIRE-1, 7 to 9, K-API-18.
#include "scenarios/kafka/wire/kafka_protocol.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "models/protocol/adapter_apis.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/produce.h"
#include "models/protocol/wire/api.h"
#include "models/protocol/wire/frame.h"
#include "models/protocol/wire/primitives.h"
#include "scenarios/common/interpreters.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/kafka/wire/authorization.h"
#include "scenarios/kafka/wire/kafka_exchange.h"
#include "scenarios/kafka/wire/request_deadlines.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

kafka::Release with_adapter_apis(kafka::Release release) {
  for (const auto& api : kafka::adapter_apis) {
    release.apis.push_back({api.key, release.is_kafka_4() ? api.oldest_in_kafka_4 : std::int16_t{0},
                            kafka::wire::api_of(api.key)->newest});
  }
  return release;
}

class KafkaInterpreter : public Interpreter {
 public:
  KafkaInterpreter(kafka::Release release, std::shared_ptr<BrokerSecurity> security,
                   Duration consumer_session, Advertise advertise)
      : release_(with_adapter_apis(std::move(release))),
        security_(std::move(security)),
        sasl_(security_->sasl_server(release_.is_kafka_4())),
        consumer_session_(consumer_session),
        advertise_(std::move(advertise)) {}

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    if (const auto text = text_of(bytes); is_new_ && text.starts_with(tls_announcement)) {
      const auto end = text.find('\n');
      if (end == text.npos) return 0;
      sasl_.use_tls(std::string(text.substr(0, end).substr(tls_announcement.size())));
      uses_tls_ = true;
      is_new_ = false;
      return end + 1;
    }
    is_new_ = false;
    if (bytes.size() < prefix || is_full()) return 0;
    const auto length = kafka::wire::Reader(bytes).int32();
    const auto size = static_cast<std::size_t>(length);
    if (length < 0 || size > kafka::wire::longest_frame) {
      passage.hang_up = format("a request of {} bytes, and socket.request.max.bytes is {}{}",
                               length, kafka::wire::longest_frame, what_it_speaks(text_of(bytes)));
      if (is_tls(text_of(bytes))) passage.mismatch = Passage::Mismatch::tls;
      return 0;
    }
    if (bytes.size() < prefix + size) return 0;
    return take_frame(bytes.subspan(prefix, size), passage) ? prefix + size : 0;
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto* response = message.as<kafka::ResponseEnvelope>();
    if (response == nullptr || open_.empty()) return;
    open_.front().answers.push_back(response->body);
    answer_what_is_whole(passage);
  }

  void on_end(Passage& passage) override {
    for (const auto& each : open_)
      passage.deadlines.push_back(produce_deadline(ClientDeadline::Change::end, each.correlation));
  }

  bool awaits_answer() const override { return !open_.empty(); }
  bool names_deadlines() const override { return true; }

 private:
  struct Open {
    kafka::ApiKey key{};
    std::int16_t version = 0;
    kafka::CorrelationId correlation{};
    KafkaExchange exchange{};  // an empty answer is for nobody outside
    std::vector<sim::Payload> answers{};
  };
  static constexpr std::size_t prefix = 4;
  static constexpr std::int16_t bare_token = -1;  // as a version: a SASL token without a header

  static bool is_tls(std::string_view bytes) { return bytes.starts_with("\x16\x03"); }

  static std::string_view what_it_speaks(std::string_view bytes) {
    if (is_tls(bytes)) return "; it speaks TLS, and the scenario has no [tls]";
    if (bytes.starts_with("GET ") || bytes.starts_with("POST")) return "; it speaks HTTP";
    return {};
  }

  // A broker reads one request at a time. Those that produce go on ahead, as they would into the
  // buffer of its socket; their answers are small.
  bool is_full() const {
    constexpr std::size_t most_ahead =
        8;  // chosen: more than max.in.flight.requests.per.connection
    return open_.size() >= most_ahead ||
           (!open_.empty() && open_.back().key != kafka::ApiKey::produce);
  }

  /// False where it is to be offered again.
  bool take_frame(ByteView frame, Passage& passage) {
    constexpr std::size_t most_questions = 10'000;  // chosen: groups in one request
    if (sasl_.expects_bare_token()) {
      answer_for_broker({.api_key = kafka::SaslAuthenticateRequest::api_key,
                         .body = kafka::SaslAuthenticateRequest{to_bytes(text_of(frame))},
                         .api_version = bare_token},
                        passage);
      return true;
    }
    if (reject_api_versions(frame, passage)) return true;
    const auto request = read_request(frame);
    if (!request) {
      passage.hang_up = request.error().message;
      return true;
    }
    if (const auto* api = release_.api(request->api_key);
        api != nullptr && !api->accepts(request->api_version)) {
      passage.hang_up = format("{} version {} is not supported; the broker accepts {} to {}",
                               name_of(api->key), request->api_version, api->oldest, api->newest);
      return true;
    }
    if (!sasl_.admit(request->api_key)) {
      passage.hang_up =
          !sasl_.failure().empty()
              ? sasl_.failure()
              : format("it sent {} before SASL authentication, and this listener is {}",
                       name_of(request->api_key), uses_tls_ ? "SASL_SSL" : "SASL_PLAINTEXT");
      return true;
    }
    if (adapter_api(request->api_key) != nullptr) {
      answer_for_broker(*request, passage);
      return true;
    }
    if (request->body.as<kafka::OpaqueFrame>() != nullptr) {
      pass_on(*request, passage);
      return true;
    }
    if (needs_topic_ids(*request, ids_) && !std::exchange(has_asked_for_ids_, true)) {
      ask({.api_key = kafka::ApiKey::metadata,
           .client_id = request->client_id,
           .api_version = 11,
           .is_internal = true},
          {{kafka::MetadataRequest{}},
           [this](const auto& answers) {
             ids_.learn(*answers.front().template as<kafka::MetadataResponse>());
             return sim::Payload();
           }},
          passage);
      return false;
    }
    has_asked_for_ids_ = false;
    client_ = request->client_id;
    passage.deadlines = deadlines_in(request->body, consumer_session_);
    if (const auto* produce = request->body.as<kafka::ProduceRequest>();
        produce != nullptr && produce->acks != 0)
      passage.deadlines.push_back(produce_deadline(
          ClientDeadline::Change::renew, request->correlation_id, produce->timeout_ms * 1ms));
    auto exchange = exchange_in(release_, *request, ids_, advertise_);
    if (!exchange) {
      passage.hang_up = exchange.error().message;
    } else if (exchange->questions.size() > most_questions) {
      passage.hang_up = format("it asks about more than {} groups at once", most_questions);
    } else {
      ask_what_is_allowed(*request, std::move(*exchange), passage);
    }
    return true;
  }

  kafka::Outcome<kafka::RequestEnvelope> read_request(ByteView frame) const {
    kafka::wire::Reader header(frame);
    const auto key = static_cast<kafka::ApiKey>(header.int16());
    const auto version = header.int16();
    const kafka::CorrelationId correlation(header.int32());
    if (header.ok() && key == streams_group_heartbeat && !release_.has_further_apis)
      return kafka::Error{
          kafka::ErrorCode::unsupported_version,
          "streams groups (KIP-1071) are not modelled; use runtime = \"real\" under "
          "[cluster], or group.protocol=classic"};
    if (!header.ok() || !release_.has_further_apis || release_.api(key) != nullptr)
      return kafka::wire::decode_request(frame);
    return kafka::RequestEnvelope{key, correlation, client_,
                                  kafka::OpaqueFrame{{frame.begin(), frame.end()}}, version};
  }

  void pass_on(const kafka::RequestEnvelope& request, Passage& passage) {
    if (!security_->permissions_of(sasl_).is_unrestricted) {
      passage.hang_up = format("ACLs cannot be checked for requests with API key {}",
                               std::to_underlying(request.api_key));
      return;
    }
    ask(request, {{request.body}, [](const auto& answers) { return answers.front(); }}, passage);
  }

  /// Waits for a round trip, so that a broker that is frozen or cut off does not answer.
  void answer_for_broker(const kafka::RequestEnvelope& request, Passage& passage) {
    ask(request,
        {{kafka::ApiVersionsRequest{}},
         [this, request](const auto&) { return security_->execute(request, sasl_); }},
        passage);
  }

  void ask_what_is_allowed(const kafka::RequestEnvelope& request, KafkaExchange exchange,
                           Passage& passage) {
    const auto permissions = security_->permissions_of(sasl_);
    if (permissions.is_unrestricted) return ask(request, std::move(exchange), passage);
    auto allowed =
        authorize(exchange, request, permissions, security_->config().auto_creates_topics);
    if (!allowed.denial.empty()) {
      passage.refusals.emplace_back(format("denied {}", name_of(request.api_key)), allowed.denial);
      if (!exchange.answer)
        passage.hang_up.emplace();  // how a producer with acks=0 hears of errors
    }
    ask(request, std::move(allowed.exchange), passage);
  }

  /// Answers an ApiVersions request of an unsupported version, in version 0. False for other frames.
  bool reject_api_versions(ByteView frame, Passage& passage) {
    kafka::wire::Reader in(frame);
    const auto key = static_cast<kafka::ApiKey>(in.int16());
    const auto version = in.int16();
    const kafka::CorrelationId correlation(in.int32());
    if (!in.ok() || key != kafka::ApiKey::api_versions) return false;
    const auto* api = release_.api(key);
    if (api == nullptr || api->accepts(version)) return false;
    kafka::ApiVersionsResponse response{kafka::ErrorCode::unsupported_version,
                                        {{key, api->oldest, api->newest}}};
    ask({.api_key = key, .correlation_id = correlation, .api_version = 0, .is_internal = true},
        {{kafka::ApiVersionsRequest{}}, [response](const auto&) { return sim::Payload(response); }},
        passage);
    return true;
  }

  void ask(const kafka::RequestEnvelope& request, KafkaExchange exchange, Passage& passage) {
    for (auto& question : exchange.questions) {
      // These two also serve other requests.
      auto key = request.api_key;
      if (question.as<kafka::MetadataRequest>() != nullptr) key = kafka::ApiKey::metadata;
      if (question.as<kafka::ApiVersionsRequest>() != nullptr) key = kafka::ApiKey::api_versions;
      // Without a range, the broker closes the connection.
      const auto range = release_.handled_versions(key);
      passage.inward.emplace_back(kafka::RequestEnvelope{
          key, request.correlation_id, request.client_id, std::move(question),
          range ? std::clamp(request.api_version, range->min, range->max) : request.api_version,
          request.is_internal || key != request.api_key});
    }
    if (!exchange.answer) return;
    open_.push_back(
        {request.api_key, request.api_version, request.correlation_id, std::move(exchange)});
    answer_what_is_whole(passage);
  }

  ClientDeadline produce_deadline(ClientDeadline::Change change, kafka::CorrelationId request,
                                  Duration timeout = {}) const {
    // Only this connection's address tells it from another one of the same client.
    return {change, "produce " + client_,
            format("{}/{}", static_cast<const void*>(this), request.value()), timeout};
  }

  void state_acknowledged(const kafka::ProduceResponse& response, Passage& passage) const {
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partition_responses) {
        // Clients report DUPLICATE_SEQUENCE_NUMBER to the application as a success.
        const bool is_duplicate = each.error_code == kafka::ErrorCode::duplicate_sequence_number &&
                                  each.base_offset != kafka::no_offset;
        if (each.error_code != kafka::ErrorCode::none && !is_duplicate) {
          if (!is_retriable(each.error_code))
            passage.refusals.emplace_back(
                format("answered a Produce with {}", name_of(each.error_code)),
                "topic " + topic.name);
          continue;
        }
        passage.state(
            BatchAcknowledgedOutside{client_, {topic.name, each.index}, each.base_offset});
      }
    }
  }

  void answer_what_is_whole(Passage& passage) {
    for (; !open_.empty(); open_.pop_front()) {
      const Open& first = open_.front();
      if (first.answers.size() < first.exchange.questions.size()) return;
      auto body = first.exchange.answer(first.answers);
      if (body.empty()) continue;
      if (!sasl_.failure().empty()) passage.hang_up = sasl_.failure();
      if (first.version == bare_token) {
        if (!passage.hang_up)
          send_frame(body.as<kafka::SaslAuthenticateResponse>()->auth_bytes, passage);
        continue;
      }
      if (const auto* opaque = body.as<kafka::OpaqueFrame>()) {
        send_frame(opaque->frame, passage);
        continue;
      }
      if (const auto* produced = body.as<kafka::ProduceResponse>()) {
        state_acknowledged(*produced, passage);
        passage.deadlines.push_back(
            produce_deadline(ClientDeadline::Change::end, first.correlation));
      }
      // Clients read this error in version 0, whatever they asked for (K-API-18).
      const auto* versions = body.as<kafka::ApiVersionsResponse>();
      const bool is_rejected =
          versions != nullptr && versions->error_code == kafka::ErrorCode::unsupported_version;
      const auto bytes = kafka::wire::encode_response_as_far_as_it_fits(
          {first.correlation, std::move(body)}, first.key,
          is_rejected ? std::int16_t{0} : first.version);
      if (!bytes) {
        passage.hang_up = bytes.error().message;
        return;
      }
      send_frame(*bytes, passage);
    }
  }

  static void send_frame(ByteView frame, Passage& passage) {
    append_big_endian(passage.outward, frame.size(), prefix);
    passage.tell(frame);
  }

  const kafka::Release release_;
  std::shared_ptr<BrokerSecurity> security_;
  kafka::SaslServer sasl_;
  bool uses_tls_ = false;
  bool is_new_ = true;  // Only the first bytes can be the announcement of TLS.
  Duration consumer_session_;
  Advertise advertise_;
  std::string client_;  // as it calls itself
  TopicIds ids_;
  std::deque<Open> open_;
  bool has_asked_for_ids_ = false;  // for the frame that comes next
};

}  // namespace

std::unique_ptr<Interpreter> kafka_interpreter(Advertise advertise) {
  return kafka_interpreter_for(kafka::kafka_3_7(), std::move(advertise));
}

std::unique_ptr<Interpreter> kafka_interpreter_for(kafka::Release release, Advertise advertise) {
  return secured_kafka_interpreter(
      std::move(release),
      std::make_shared<BrokerSecurity>(PropertiesText(), std::make_shared<ClusterSecurity>()),
      default_consumer_session, std::move(advertise));
}

std::unique_ptr<Interpreter> secured_kafka_interpreter(kafka::Release release,
                                                       std::shared_ptr<BrokerSecurity> security,
                                                       Duration consumer_session,
                                                       Advertise advertise) {
  return std::make_unique<KafkaInterpreter>(std::move(release), std::move(security),
                                            consumer_session, std::move(advertise));
}

}  // namespace logquake::scenario
