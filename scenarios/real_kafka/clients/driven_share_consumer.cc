#include <utility>

#include "scenarios/real_kafka/clients/driven_clients.h"

namespace logquake::scenario::real {
namespace {

class RealShareConsumer : public DrivenShareConsumer {
 public:
  explicit RealShareConsumer(DriverProcess& driver) : driver_(driver) {}

  kafka::Outcome<std::vector<kafka::ShareRecord>> poll(Duration timeout) override {
    const auto reply = driver_.call("share-poll", DriverWords().add(timeout / 1ms));
    if (!reply) return reply.error();
    return std::exchange(polled_, {});
  }

  void acknowledge(const kafka::ShareRecord& record, kafka::AcknowledgeType type) override {
    (void)driver_.call("share-acknowledge", DriverWords()
                                                .add(record.partition.topic)
                                                .add(record.partition.partition)
                                                .add(record.offset)
                                                .add(static_cast<std::int64_t>(type)));
  }

  kafka::Outcome<> commit_sync() override { return without_words(driver_.call("share-commit")); }
  void close() override { (void)driver_.call("share-close"); }

  void on_line(std::string_view verb, const DriverWords& words) override {
    if (verb != "share-record") return;
    polled_.push_back({{words.text(0), static_cast<std::int32_t>(words.number(1))},
                       words.number(2),
                       kafka::LeaderEpoch(static_cast<std::int32_t>(words.number(5))),
                       static_cast<std::int32_t>(words.number(6)),
                       {.key = words.bytes(3), .value = words.bytes(4)}});
  }
  // The ledger follows its deliveries and acknowledgements at the brokers.
  void on_request(const SeenRequest& /*seen*/) override {}

 private:
  DriverProcess& driver_;
  std::vector<kafka::ShareRecord> polled_;
};

}  // namespace

std::shared_ptr<DrivenShareConsumer> driven_share_consumer(DriverProcess& driver) {
  return std::make_shared<RealShareConsumer>(driver);
}

}  // namespace logquake::scenario::real
