// librdkafka: produce BROKERS TOPIC | consume BROKERS TOPIC GROUP COUNT | tour BROKERS. See
// ../README.md.
#include <librdkafka/rdkafka.h>

#include <array>
#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace {

using Client = std::unique_ptr<rd_kafka_t, decltype(&rd_kafka_destroy)>;
using Settings = std::map<std::string, std::string>;
constexpr int patience_ms = 60'000;

std::string value_of(const rd_kafka_message_t& message) {
  return {static_cast<const char*>(message.payload), message.len};
}

Client client(rd_kafka_type_t type, const Settings& settings) {
  std::array<char, 512> trouble{};
  auto* configuration = rd_kafka_conf_new();
  for (const auto& [name, value] : settings)
    rd_kafka_conf_set(configuration, name.c_str(), value.c_str(), trouble.data(), trouble.size());
  if (type == RD_KAFKA_PRODUCER) {
    rd_kafka_conf_set_dr_msg_cb(configuration,
                                [](rd_kafka_t*, const rd_kafka_message_t* sent, void*) {
                                  if (sent->err == RD_KAFKA_RESP_ERR_NO_ERROR)
                                    std::cout << value_of(*sent) << '\n' << std::flush;
                                });
  }
  return {rd_kafka_new(type, configuration, trouble.data(), trouble.size()), rd_kafka_destroy};
}

class Member {
 public:
  Member(const std::string& topic, Settings settings)
      : client_(client(RD_KAFKA_CONSUMER, with_defaults(std::move(settings)))) {
    rd_kafka_poll_set_consumer(client_.get());
    auto* topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, topic.c_str(), RD_KAFKA_PARTITION_UA);
    rd_kafka_subscribe(client_.get(), topics);
    rd_kafka_topic_partition_list_destroy(topics);
  }
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;
  ~Member() { rd_kafka_consumer_close(client_.get()); }

  /// A record's value, or empty.
  std::string poll() {
    auto* message = rd_kafka_consumer_poll(client_.get(), 50);
    if (message == nullptr) return {};
    auto value = message->err == RD_KAFKA_RESP_ERR_NO_ERROR ? value_of(*message) : "";
    rd_kafka_message_destroy(message);
    return value;
  }

  std::string share() {
    poll();
    rd_kafka_topic_partition_list_t* partitions = nullptr;
    rd_kafka_assignment(client_.get(), &partitions);
    std::string numbers;
    for (int at = 0; at < partitions->cnt; ++at)
      numbers += std::to_string(partitions->elems[at].partition);
    rd_kafka_topic_partition_list_destroy(partitions);
    return numbers;
  }

 private:
  static Settings with_defaults(Settings settings) {
    settings.insert({{"auto.offset.reset", "earliest"}, {"heartbeat.interval.ms", "200"}});
    return settings;
  }
  Client client_;
};

void produce(const std::string& brokers, const std::string& name) {
  const auto producer =
      client(RD_KAFKA_PRODUCER, {{"bootstrap.servers", brokers}, {"enable.idempotence", "true"}});
  auto* topic = rd_kafka_topic_new(producer.get(), name.c_str(), nullptr);
  for (std::string line; std::getline(std::cin, line);) {
    rd_kafka_produce(topic, RD_KAFKA_PARTITION_UA, RD_KAFKA_MSG_F_COPY, line.data(), line.size(),
                     nullptr, 0, nullptr);
    rd_kafka_poll(producer.get(), 0);
  }
  rd_kafka_flush(producer.get(), 2 * patience_ms);
  rd_kafka_topic_destroy(topic);
}

void consume(const std::string& brokers, const std::string& topic, const std::string& group,
             std::size_t count) {
  Member member(topic, {{"bootstrap.servers", brokers}, {"group.id", group}});
  for (std::set<std::string> seen; seen.size() < count;) {
    const auto value = member.poll();
    if (value.empty()) continue;
    seen.insert(value);
    std::cout << value << '\n' << std::flush;
  }
}

void create_topic(rd_kafka_t* admin, const char* name, int replicas) {
  std::array<char, 512> trouble{};
  auto* topic = rd_kafka_NewTopic_new(name, 4, replicas, trouble.data(), trouble.size());
  auto* answers = rd_kafka_queue_new(admin);
  rd_kafka_CreateTopics(admin, &topic, 1, nullptr, answers);
  auto* event = rd_kafka_queue_poll(answers, patience_ms);
  std::size_t count = 0;
  const auto* result =
      rd_kafka_CreateTopics_result_topics(rd_kafka_event_CreateTopics_result(event), &count)[0];
  const auto* why = rd_kafka_topic_result_error_string(result);
  std::cout << name << ": " << rd_kafka_err2name(rd_kafka_topic_result_error(result)) << ": "
            << (why != nullptr ? why : "made") << '\n';
  rd_kafka_event_destroy(event);
  rd_kafka_queue_destroy(answers);
  rd_kafka_NewTopic_destroy(topic);
}

void tour(const std::string& brokers) {
  const auto admin = client(RD_KAFKA_PRODUCER, {{"bootstrap.servers", brokers}});
  create_topic(admin.get(), "shared", 3);
  create_topic(admin.get(), "shared", 3);
  create_topic(admin.get(), "too-many", 4);

  const auto member = [&brokers](const std::string& instance) {
    return std::make_unique<Member>("shared",
                                    Settings{{"bootstrap.servers", brokers},
                                             {"group.id", "static"},
                                             {"group.instance.id", instance},
                                             {"topic.metadata.refresh.interval.ms", "500"},
                                             {"partition.assignment.strategy", "range"}});
  };
  const auto first = member("a");
  while (first->share().size() < 4) continue;
  std::cout << "a alone: " << first->share() << '\n';
  auto second = member("b");
  while (second->share().empty() || first->share().empty()) first->poll();
  std::cout << "a: " << first->share() << ", b: " << second->share() << '\n';
  second.reset();
  second = member("b");
  // Nobody polls for `first`: a rebalance would wait for it.
  while (second->share().empty()) continue;
  std::cout << "b is back: " << second->share() << ", a has kept " << first->share() << '\n';
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.at(0) == "produce") produce(words.at(1), words.at(2));
  if (words.at(0) == "consume")
    consume(words.at(1), words.at(2), words.at(3), std::stoul(words.at(4)));
  if (words.at(0) == "tour") tour(words.at(1));
}
