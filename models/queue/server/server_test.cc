// Clients and nodes together. Messages are told by their bodies, with a star when redelivered.
#include "models/queue/server/server.h"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "models/queue/client/channel.h"
#include "sim/base/format.h"
#include "sim/testing/run_program.h"

namespace logquake::queue {
namespace {

class Rabbit : public ::testing::Test {
 protected:
  void run(int nodes, const std::function<void()>& test) {
    for (int number = 1; number <= nodes; ++number)
      settings_.nodes.push_back(format("rabbit-{}", number));
    for (const auto& name : settings_.nodes) simulation_.add_node(name, server(settings_));
    bool is_over = false;
    simulation_.add_node("test-1", [&](sim::Node& node) {
      node_ = &node;
      node.sleep_for(3s);
      test();
      is_over = true;
      node.sleep_for(1h);
    });
    simulation_.run_until([&is_over] { return is_over; }, 1h);
    EXPECT_TRUE(is_over);
  }

  Channel open(const std::string& node = "rabbit-1", Duration heartbeat = 60s) {
    return *Channel::open(*node_, {node, heartbeat});
  }

  static void publish(Channel& channel, const std::string& queue, std::string_view bodies,
                      const Message& like = {}) {
    for (const char body : bodies) {
      auto message = like;
      message.routing_key = queue;
      message.body = body;
      ASSERT_TRUE(channel.publish(message));
    }
  }

  static std::string told(const Frame& frame) {
    if (frame.method == Method::deliver)
      return frame.message->body + (frame.is_redelivered ? "*" : "");
    return frame.method == Method::returned
               ? "return "
               : format("{}({}) ", name_of(frame.method).substr(6), frame.number);
  }

  /// All that comes within a second of silence.
  static std::string heard(Channel& channel, const std::function<void(const Frame&)>& answer = {}) {
    std::string text;
    for (;;) {
      const auto frame = channel.next(1s);
      if (!frame)
        return frame.is(ErrorCode::timed_out) ? text : text + frame.error().message.substr(0, 3);
      text += told(*frame);
      if (answer) answer(*frame);
    }
  }

  std::string drained(const std::string& queue, const std::string& node = "rabbit-1") {
    node_->sleep_for(50ms);
    auto channel = open(node);
    std::string text;
    for (auto got = channel.get(queue, true); got && *got; got = channel.get(queue, true))
      text += told(**got);
    return text;
  }

  void restart(const std::string& name) {
    simulation_.restart(simulation_.node(name).id());
    node_->sleep_for(6s);
  }

  ServerSettings settings_;
  sim::Simulation simulation_;
  sim::Node* node_ = nullptr;
};

// S-QUE-1, S-GLD-18.
TEST(Exchanges, MatchTopicsAndHeaders) {
  const std::map<std::string, std::string> matched{
      {"", "# "},
      {"order", "# * order.# "},
      {"order.created", "# order.* order.# *.created #.created.# "},
      {"order.created.eu", "# order.# #.created.# "},
      {"created", "# * #.created.# "},
      {"order.", "# order.* order.# "},
      {"a.b.c", "# "}};
  for (const auto& [key, expected] : matched) {
    std::string found;
    for (const std::string pattern : {"#", "*", "order.*", "order.#", "*.created", "#.created.#"})
      found += matches_topic(pattern, key) ? pattern + ' ' : "";
    EXPECT_EQ(found, expected) << key;
    EXPECT_EQ(matches_topic("", key), key.empty());
  }
  Definitions definitions;
  definitions.bindings = {{"amq.match", "all", "", {{"a", "1"}, {"b", "2"}, {"x-c", "3"}}},
                          {"amq.match", "any", "", {{"x-match", "any"}, {"a", "1"}, {"b", "2"}}}};
  EXPECT_EQ(definitions.route({.exchange = "amq.match", .headers = {{"a", "1"}}}),
            std::set<std::string>{"any"});
  EXPECT_EQ(
      definitions.route({.exchange = "amq.match", .headers = {{"a", "1"}, {"b", "2"}}}).size(), 2U);
}

// S-QUE-4, S-QUE-20, S-QUE-21, S-QUE-23, S-GLD-19.
TEST_F(Rabbit, SharesAQueueInTurnAndRequeuesWhatTheDeadHad) {
  run(1, [this] {
    auto publisher = open();
    ASSERT_TRUE(publisher.declare(QueueSpec{"q"}));
    std::optional<Channel> a(open());
    std::optional<Channel> b(open());
    ASSERT_TRUE(a->consume("q") && b->consume("q"));
    publish(publisher, "q", "01234567");

    EXPECT_EQ(heard(*a), "0246");
    EXPECT_EQ(heard(*b), "1357");
    a.reset();
    EXPECT_EQ(heard(*b), "0*2*4*6*");
    b.reset();
    EXPECT_EQ(drained("q"), "0*1*2*3*4*5*6*7*");
  });
}

// S-QUE-22, S-QUE-25, S-QUE-30, S-GLD-20, S-GLD-21.
TEST_F(Rabbit, RequeuesWhereEachKindDoes) {
  run(1, [this] {
    const auto returned = [this](const QueueSpec& spec) {
      auto channel = open();
      EXPECT_TRUE(channel.declare(spec));
      publish(channel, spec.name, "012345");
      for (int gets = 0; gets < 4; ++gets) EXPECT_TRUE(channel.get(spec.name));
      for (const int tag : {1, 3, 2, 4}) EXPECT_TRUE(channel.nack(tag, true));
      return drained(spec.name);
    };
    const auto consumed = [this](const QueueSpec& spec, int prefetch) {
      auto channel = open();
      EXPECT_TRUE(channel.declare(spec));
      publish(channel, spec.name, "012345");
      EXPECT_TRUE(channel.consume(spec.name, {.prefetch = prefetch}));
      int refusals = 3;
      return heard(channel, [&](const Frame& frame) {
        EXPECT_TRUE(frame.message->body == "0" && refusals-- > 0 ? channel.nack(frame.number, true)
                                                                 : channel.ack(frame.number));
      });
    };

    EXPECT_EQ(returned({"a"}), "0*1*2*3*45");
    EXPECT_EQ(returned({"b", true}), "450*2*1*3*");
    EXPECT_EQ(returned({.name = "c", .is_quorum = true, .delivery_limit = 10}), "0*2*1*3*45");
    EXPECT_EQ(consumed({"d"}, 1), "00*0*0*12345");
    EXPECT_EQ(consumed({"e"}, 3), "0120*340*50*");
    EXPECT_EQ(consumed({"f", true}, 1), "0123450*0*0*");
    EXPECT_EQ(consumed({"g", true}, 3), "0123450*0*0*");
    EXPECT_EQ(consumed({.name = "h", .is_quorum = true, .delivery_limit = 1}, 1), "00*12345");
  });
}

// S-QUE-8, S-QUE-11, S-GLD-22, S-GLD-23.
TEST_F(Rabbit, DeadLettersWhatIsOverItsLimits) {
  run(1, [this] {
    auto channel = open();
    QueueSpec spec{.name = "q",
                   .max_length = 3,
                   .dead_letter_exchange = "",
                   .dead_letter_routing_key = "dead"};
    ASSERT_TRUE(channel.declare(spec) && channel.declare(QueueSpec{"dead"}));
    {
      auto holder = open();
      publish(holder, "q", "12");
      ASSERT_TRUE(holder.get("q") && holder.get("q"));
      publish(holder, "q", "34567");
      EXPECT_EQ(drained("dead"), "34");
    }
    EXPECT_EQ(drained("dead"), "12");
    EXPECT_EQ(drained("q"), "567");

    publish(channel, "q", "L", {.expiration = 1500ms});
    publish(channel, "q", "S", {.expiration = 100ms});
    publish(channel, "q", "N");
    node_->sleep_for(800ms);
    EXPECT_EQ(drained("dead"), "");
    node_->sleep_for(1200ms);
    EXPECT_EQ((*channel.get("dead", true))->message->deaths.at(0).reason, "expired");
    EXPECT_EQ(drained("dead"), "S");
    EXPECT_EQ(*channel.purge("q"), 1);

    ASSERT_TRUE(channel.declare(
        QueueSpec{.name = "circle", .message_ttl = 10ms, .dead_letter_exchange = ""}));
    publish(channel, "circle", "1");
    node_->sleep_for(1s);
    EXPECT_EQ(*channel.purge("circle"), 0);
  });
}

// S-QUE-9, S-QUE-31, S-GLD-24.
TEST_F(Rabbit, HeedsPrioritiesAndItsSingleActiveConsumer) {
  run(1, [this] {
    auto b = open();
    ASSERT_TRUE(b.declare(QueueSpec{.name = "p", .max_priority = 2}) &&
                b.declare(QueueSpec{.name = "q", .has_single_active_consumer = true}));
    publish(b, "p", "a");
    publish(b, "p", "bc", {.priority = 2});
    publish(b, "p", "d", {.priority = 9});
    EXPECT_EQ(drained("p"), "bcda");
    {
      auto a = open();
      ASSERT_TRUE(a.consume("q", {"a"}) && b.consume("q"));
      publish(b, "q", "012");
      EXPECT_EQ(heard(a), "012");
      ASSERT_TRUE(a.cancel("a"));
      publish(b, "q", "34");
      EXPECT_EQ(heard(b), "34");
    }
    EXPECT_EQ(heard(b), "0*1*2*");
  });
}

// S-QUE-2, S-QUE-3, S-QUE-6, S-QUE-28, S-QUE-29, S-GLD-25.
TEST_F(Rabbit, ConfirmsAsTheRealOne) {
  run(1, [this] {
    auto channel = open();
    ASSERT_TRUE(channel.confirm_select());
    ASSERT_TRUE(channel.publish({.exchange = "amq.fanout", .body = "early"}, true) &&
                channel.publish({"amq.fanout"}));
    EXPECT_EQ(heard(channel), "return ack(1) ack(2) ");
    ASSERT_TRUE(
        channel.declare(QueueSpec{"free"}) &&
        channel.declare(QueueSpec{.name = "full", .max_length = 1, .rejects_publishes = true}));
    ASSERT_TRUE(channel.bind({"amq.fanout", "free"}) && channel.bind({"amq.fanout", "full"}));
    ASSERT_TRUE(channel.declare(ExchangeSpec{.name = "first", .alternate = "amq.fanout"}));
    publish(channel, "", "002", {"first"});
    EXPECT_EQ(heard(channel), "ack(3) nack(4) nack(5) ");
    EXPECT_EQ(drained("free"), "002");
    EXPECT_EQ(drained("full"), "0");
    publish(channel, "", "0", {"missing"});
    EXPECT_EQ(heard(channel), "404");
  });
}

// S-QUE-10, S-QUE-12, S-QUE-24, S-QUE-32, S-QUE-42.
TEST_F(Rabbit, RefusesAndDeletesAsTheRealOne) {
  run(1, [this] {
    const auto code = [](const Status& status) {
      return status ? "ok" : status.error().message.substr(0, 3);
    };
    {
      auto owner = open();
      ASSERT_TRUE(owner.declare(QueueSpec{.name = "mine", .is_exclusive = true}) &&
                  owner.declare(QueueSpec{"q"}) &&
                  owner.declare(QueueSpec{.name = "brief", .is_auto_delete = true}) &&
                  owner.declare(QueueSpec{.name = "unused", .expires = 1s}) &&
                  owner.consume("brief", {.is_exclusive = true}));
      EXPECT_EQ(code(open().consume("mine")), "405");
      EXPECT_EQ(code(open().consume("brief")), "403");
    }
    node_->sleep_for(2s);
    for (const auto* gone : {"mine", "brief", "unused"})
      EXPECT_EQ(code(open().consume(gone)), "404") << gone;
    EXPECT_EQ(code(open().declare(QueueSpec{"q", true})), "406");
    EXPECT_EQ(code(open().declare(QueueSpec{"volatile", true, false})), "406");

    auto channel = open();
    ASSERT_TRUE(channel.tx_select());
    publish(channel, "q", "1");
    ASSERT_TRUE(channel.tx_rollback());
    publish(channel, "q", "2");
    EXPECT_EQ(drained("q"), "");
    ASSERT_TRUE(channel.tx_commit() && channel.get("q") && channel.ack(7));
    EXPECT_EQ(code(channel.tx_commit()), "406");
    EXPECT_EQ(drained("q"), "2*");
    EXPECT_TRUE(open().delete_queue("q"));
  });
}

// S-QUE-26, S-QUE-27.
TEST_F(Rabbit, NoticesAConsumerThatIsSilentOrNeverAcknowledges) {
  settings_.consumer_timeout = 5min;
  settings_.definitions.queues["q"] = {{"q"}, "rabbit-1"};
  run(1, [this] {
    auto& frozen = simulation_.add_node("frozen-1", [](sim::Node& node) {
      auto channel = Channel::open(node, {"rabbit-1", 10s});
      ASSERT_TRUE(channel->consume("q"));
      node.sleep_for(1h);
    });
    node_->sleep_for(1s);
    simulation_.pause(frozen.id());
    auto channel = open();
    publish(channel, "q", "1");
    ASSERT_TRUE(channel.consume("q"));

    EXPECT_TRUE(channel.next(19s).is(ErrorCode::timed_out));
    EXPECT_EQ(told(*channel.next(11s)), "1*");
    EXPECT_TRUE(channel.next(5min).is(ErrorCode::timed_out));
    EXPECT_TRUE(channel.next(61s).error().message.starts_with("406"));
  });
}

// S-QUE-7, S-QUE-33, S-QUE-40, S-QUE-41.
TEST_F(Rabbit, KeepsOverACrashWhatEachKindDoes) {
  run(3, [this] {
    {
      auto channel = open();
      ASSERT_TRUE(channel.declare(QueueSpec{"classic"}) &&
                  channel.declare(QueueSpec{"quorum", true}) &&
                  channel.declare(QueueSpec{.name = "transient", .is_durable = false}));
      for (const auto* queue : {"classic", "quorum", "transient"}) {
        publish(channel, queue, "pq");
        publish(channel, queue, "t", {.is_persistent = false});
      }
      ASSERT_TRUE(channel.get("classic", true));
    }
    auto elsewhere = open("rabbit-2");
    ASSERT_TRUE(elsewhere.get("quorum") && elsewhere.confirm_select());
    simulation_.crash_process(simulation_.node("rabbit-1").id());
    node_->sleep_for(1s);
    ASSERT_TRUE(elsewhere.ack(1));
    publish(elsewhere, "classic", "x");
    EXPECT_EQ(heard(elsewhere), "ack(1) ");
    EXPECT_TRUE(open("rabbit-2").consume("classic").error().message.starts_with("404"));
    node_->sleep_for(9s);
    EXPECT_EQ(drained("quorum", "rabbit-2"), "qt");

    simulation_.crash_process(simulation_.node("rabbit-3").id());
    node_->sleep_for(1s);
    publish(elsewhere, "quorum", "y");
    EXPECT_TRUE(elsewhere.next(20s).is(ErrorCode::timed_out));
    restart("rabbit-1");
    EXPECT_EQ(told(*elsewhere.next(20s)), "ack(2) ");
    EXPECT_EQ(drained("classic"), "p*q*");
    EXPECT_FALSE(open().consume("transient"));
  });
}

}  // namespace
}  // namespace logquake::queue
