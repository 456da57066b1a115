// Calls every method of the consumer, and compares what poll() returns with the calls before it.
#include <map>
#include <set>
#include <vector>

#include "models/client/consumer.h"
#include "scenarios/operations/workloads/caller.h"
#include "sim/base/contains.h"

namespace logquake::scenario::operations {
namespace {

/// One consumer, from its creation to close().
class ConsumerCalls {
 public:
  explicit ConsumerCalls(Caller& caller)
      : caller_(caller),
        is_member_(!caller.one_in(3)),
        consumer_(kafka::Consumer::create(caller.node, config()).value()) {}

  void run() {
    using Calls = ConsumerCalls;
    attach();
    while (caller_.next() && !caller_.one_in(40)) {
      const auto call = caller_.one_of({&Calls::pause, &Calls::resume, &Calls::seek, &Calls::commit,
                                        &Calls::commit_async, &Calls::look_up, &Calls::misuse,
                                        &Calls::change_subscription});
      (this->*call)();
      if (!caller_.one_in(3) && !poll()) break;
    }
    consumer_.close(caller_.one_of<Duration>({0s, 2s, 2s}));
    caller_.ended("Consumer::close");
  }

 private:
  using Partitions = std::vector<kafka::TopicPartition>;

  kafka::Config config() const {
    auto all = caller_.config();
    // A manual assignment in the members' group would give a partition two owners.
    if (!is_member_) all["group.id"] = caller_.node.name();
    return all;
  }

  void forget(const Partitions& partitions) {
    for (const auto& each : partitions) paused_.erase(each);
  }

  void attach() {
    const auto& topic = caller_.plan.topic;
    if (!is_member_) {
      const auto count = consumer_.partitions_for(topic);
      caller_.ended("Consumer::partitions_for", count);
      Partitions chosen{{topic, 0}};
      for (std::int32_t index = 1; count && index < *count; ++index) {
        if (caller_.one_in(2)) chosen.push_back({topic, index});
      }
      std::erase_if(paused_, [&chosen](const auto& each) { return !contains(chosen, each); });
      caller_.ended("Consumer::assign", consumer_.assign(chosen));
      return;
    }
    const auto changed = [this](const Partitions& partitions) { forget(partitions); };
    const kafka::RebalanceListener listener{.on_assigned = changed, .on_revoked = changed};
    if (caller_.one_in(3)) {
      caller_.ended("Consumer::subscribe_matching", consumer_.subscribe_matching(topic, listener));
    } else {
      caller_.ended("Consumer::subscribe", consumer_.subscribe({topic}, listener));
    }
  }

  void change_subscription() {
    if (caller_.one_in(2)) return;  // a group that always rebalances reads nothing
    if (is_member_ && caller_.one_in(3)) {
      consumer_.enforce_rebalance();
      return caller_.ended("Consumer::enforce_rebalance");
    }
    if (!is_member_ && !may_move()) return;
    if (caller_.one_in(2)) {
      consumer_.unsubscribe();
      paused_.clear();
      caller_.ended("Consumer::unsubscribe");
      caller_.expect(
          consumer_.assignment().empty() && consumer_.subscription().empty() && !consumer_.poll(0s),
          "K-CON-1", "after unsubscribe() there is nothing to poll");
    }
    attach();
  }

  bool poll() {
    const auto records = consumer_.poll(caller_.one_of<Duration>({0s, 50ms, 300ms}));
    if (!caller_.ended("Consumer::poll", records)) return false;
    if (records->empty()) return true;
    const auto assigned = consumer_.assignment();
    const auto is_readable = [&](const kafka::ConsumerRecord& each) {
      return contains(assigned, each.partition) && !paused_.contains(each.partition);
    };
    caller_.expect(std::ranges::all_of(*records, is_readable), "K-CON-11",
                   "poll() returns only partitions that are assigned and not paused");
    return true;
  }

  void pause() {
    const auto assigned = consumer_.assignment();
    if (assigned.empty()) return;
    const auto& partition = caller_.random.pick(assigned);
    if (caller_.ended("Consumer::pause", consumer_.pause({partition}))) paused_.insert(partition);
  }

  void resume() {
    caller_.ended("Consumer::resume", consumer_.resume(consumer_.assignment()));
    paused_.clear();
  }

  /// A commit that is still in flight would pass the new position, which violates K-INV-65.
  bool may_move() {
    return caller_.ended("Consumer::commit_sync", consumer_.commit_sync()) &&
           commits_begun_ == commits_ended_;
  }

  void seek() {
    const auto assigned = consumer_.assignment();
    if (assigned.empty() || !may_move()) return;
    const auto& partition = caller_.random.pick(assigned);
    const auto now = consumer_.position(partition);
    if (!caller_.ended("Consumer::position", now)) return;
    if (caller_.one_in(5)) {
      caller_.ended("Consumer::seek_to_beginning", consumer_.seek_to_beginning(partition));
    } else if (caller_.one_in(4)) {
      caller_.ended("Consumer::seek_to_end", consumer_.seek_to_end(partition));
    } else {
      const auto target = std::max(kafka::Offset(0), *now + -caller_.random.between(0, 5));
      caller_.ended("Consumer::seek", consumer_.seek(partition, target));
      const auto then = consumer_.position(partition);
      caller_.expect(then && *then == target, "K-CON-11", "seek() sets the position");
    }
  }

  void commit() { caller_.ended("Consumer::commit_sync", consumer_.commit_sync()); }

  void commit_async() {
    for (auto left = caller_.random.between(1, 3); left > 0; --left) {
      (void)consumer_.commit_async(
          [this, number = ++commits_begun_](const kafka::Offsets&, const kafka::Outcome<>& result) {
            caller_.ended("Consumer::commit_async", result);
            caller_.expect(number == ++commits_ended_, "K-CON-9",
                           "commit callbacks run once each, in order");
          });
    }
  }

  void look_up() {
    const kafka::TopicPartition first{caller_.plan.topic, 0};
    if (caller_.one_in(4)) {
      caller_.ended("Consumer::committed", consumer_.committed({first}));
    } else if (caller_.one_in(3)) {
      caller_.ended("Consumer::beginning_offsets", consumer_.beginning_offsets({first}));
    } else if (caller_.one_in(2)) {
      caller_.ended("Consumer::end_offsets", consumer_.end_offsets({first}));
    } else {
      const auto now = caller_.node.wall_clock().time_since_epoch() / 1ms;
      const auto time = now - caller_.random.between(0, 5000);
      const auto found = consumer_.offsets_for_times({{first, time}});
      if (caller_.ended("Consumer::offsets_for_times", found) && !found->empty())
        caller_.expect(found->begin()->second.timestamp >= time, "K-API-2a",
                       "a lookup by time finds no older record");
    }
  }

  void misuse() {
    const kafka::TopicPartition other{caller_.plan.topic + "-unassigned", 0};
    caller_.expect(!consumer_.seek(other, kafka::Offset(0)) && !consumer_.seek_to_end(other) &&
                       !consumer_.pause({other}) && !consumer_.position(other) &&
                       !consumer_.current_lag(other),
                   "K-CON-11", "calls for a partition that is not assigned are rejected");
    caller_.expect(!(is_member_ ? consumer_.assign({other}) : consumer_.subscribe({other.topic})),
                   "K-CON-1", "subscribe() and assign() exclude each other");
    caller_.expect(!consumer_.offsets_for_times({{{caller_.plan.topic, 0}, -1}}), "K-API-2a",
                   "a lookup by a negative time is rejected");
  }

  Caller& caller_;
  bool is_member_;
  std::set<kafka::TopicPartition> paused_;
  std::int64_t commits_begun_ = 0;
  std::int64_t commits_ended_ = 0;
  kafka::Consumer consumer_;
};

}  // namespace

void call_consumer(Caller& caller) {
  while (caller.next()) ConsumerCalls(caller).run();
}

}  // namespace logquake::scenario::operations
