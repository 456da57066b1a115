#include "models/connect/worker/dead_letters.h"

#include <algorithm>
#include <utility>

#include "models/client/admin.h"
#include "models/connect/facts.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

// Chosen: Kafka waits without a limit, and so would a worker that has lost its brokers.
constexpr Duration dead_letters_close_timeout = 30s;

kafka::Outcome<> ensure_dead_letter_topic(kafka::Admin& admin, const ErrorSettings& settings) {
  const auto topics = admin.list_topics();
  if (!topics) return topics.error();
  if (std::ranges::count(*topics, settings.dead_letter_topic) > 0) return {};
  kafka::NewTopic wanted;
  wanted.name = settings.dead_letter_topic;
  wanted.partitions = 1;
  wanted.replication = settings.dead_letter_replicas;
  const auto created = admin.create_topic(wanted);
  if (!created && !created.is(kafka::ErrorCode::topic_already_exists)) return created.error();
  return {};
}

// C-ERR-4. Of a stack trace there is the first line, and the causes.
void add_context(std::vector<kafka::RecordHeader>& headers, const kafka::ConsumerRecord& consumed,
                 const TaskId& task, const RecordFailure& failure) {
  const auto add = [&headers](std::string_view name, const auto& value) {
    headers.push_back({format("__connect.errors.{}", name), to_bytes(format("{}", value))});
  };
  const std::string& message = failure.error.message;
  add("topic", consumed.partition.topic);
  add("partition", consumed.partition.partition);
  add("offset", consumed.offset.value());
  add("connector.name", task.connector);
  add("task.id", task.task);
  add("stage", failure.stage);
  add("class.name", failure.class_name);
  add("exception.class.name", name_of(failure.error.code));
  add("exception.message", message.substr(0, message.find("\nCaused by: ")));
  add("exception.stacktrace", to_string(failure.error));
}

}  // namespace

Result<DeadLetters> DeadLetters::open(sim::Node& node, TaskId task, ErrorSettings settings,
                                      const kafka::Config& admin, const kafka::Config& producer) {
  auto client = kafka::Admin::create(node, admin);
  if (!client) return Error{ErrorCode::config, client.error().message};
  if (const auto there = ensure_dead_letter_topic(*client, settings); !there) {
    return connect_error(
        format("Could not initialize dead letter queue with topic={}\nCaused by: {}",
               settings.dead_letter_topic, to_string(there.error())));
  }
  auto writer = kafka::Producer::create(node, producer);
  if (!writer) return Error{ErrorCode::config, writer.error().message};
  return DeadLetters(node, std::move(task), std::move(settings), std::move(writer).value());
}

DeadLetters::DeadLetters(sim::Node& node, TaskId task, ErrorSettings settings,
                         kafka::Producer producer)
    : node_(node),
      task_(std::move(task)),
      settings_(std::move(settings)),
      producer_(std::move(producer)),
      awaited_(std::make_shared<Awaited>(node)) {}

void DeadLetters::send(const kafka::ConsumerRecord& consumed, const RecordFailure& failure,
                       bool is_awaited) {
  kafka::ProducerRecord letter{.topic = settings_.dead_letter_topic,
                               .key = consumed.record.key,
                               .value = consumed.record.value,
                               .headers = consumed.record.headers};
  if (consumed.record.timestamp != kafka::no_timestamp)
    letter.timestamp = consumed.record.timestamp;
  if (settings_.adds_context) add_context(letter.headers, consumed, task_, failure);
  DeadLetterAnswered fact{.connector = task_.connector,
                          .task = task_.task,
                          .partition = consumed.partition,
                          .offset = consumed.offset.value(),
                          .topic = letter.topic};
  if (is_awaited) ++awaited_->open;
  producer_.send(std::move(letter),
                 [&node = node_, awaited = is_awaited ? awaited_ : nullptr,
                  fact](const kafka::Outcome<kafka::RecordMetadata>& outcome) mutable {
                   if (!outcome) fact.error = to_string(outcome.error());
                   node.record(fact);
                   if (awaited == nullptr) return;
                   if (!outcome) awaited->failure = connect_error(fact.error);
                   --awaited->open;
                   awaited->answered.notify_all();
                 });
}

Status DeadLetters::await() {
  awaited_->answered.wait_until([this] { return awaited_->open == 0; });
  if (const auto failure = std::exchange(awaited_->failure, std::nullopt)) return *failure;
  return {};
}

void DeadLetters::close() { producer_.close(dead_letters_close_timeout); }

}  // namespace logquake::connect
