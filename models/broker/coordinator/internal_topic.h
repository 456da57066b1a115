// The partitions of an internal topic whose records are a coordinator's memory: whoever leads one
// answers from what its records say. Loads follow one another in the order of the leader epochs,
// and whatever outlives its term finds nothing any more. Source: K-OFS-6, K-GRP-17.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/log/log.h"
#include "models/broker/probes.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Whether somebody still waits for what is being loaded.
using IsWanted = std::function<bool()>;

/// Calls `take` for every record that the log has now, with its offset. Blocks. Whether it was
/// wanted to the end. What cannot be read is given up, as Kafka does; the rest is served.
bool read_records(sim::Node& node, const Log* log, const IsWanted& is_wanted,
                  const std::function<Outcome<>(const Record&, Offset)>& take);
/// The same for whole batches, transaction markers included.
bool read_batches(sim::Node& node, const Log* log, const IsWanted& is_wanted,
                  const std::function<Outcome<>(const wire::RecordBatch&)>& take);

/// One batch of them, as a coordinator writes it. Errors: CORRUPT_MESSAGE.
Outcome<RecordData> batch_of(std::vector<Record> records);

/// `State` is what a coordinator keeps in memory for one partition.
template <class State>
class InternalTopic {
 public:
  /// A partition as it was loaded: a re-election of the same broker keeps what is in memory.
  struct Term {
    std::int32_t partition = 0;
    LeaderEpoch loaded_in;
  };
  struct Carrier {
    /// As GroupServices::append.
    std::function<Outcome<Offset>(const TopicPartition&, const RecordData&, Duration)> append;
    /// What the records of a partition say, or nothing if it was not wanted to the end. Blocks.
    std::function<std::optional<State>(const TopicPartition&, const IsWanted&)> load;
    /// It answers from now on; must not block.
    std::function<void(const TopicPartition&, LeaderEpoch, State&)> on_loaded;
    /// It is about to be given up; must not block.
    std::function<void(const TopicPartition&, LeaderEpoch, State&)> on_unload;
  };
  InternalTopic(sim::Node& node, std::string name, Carrier carrier)
      : node_(node),
        name_(std::move(name)),
        carrier_(std::move(carrier)),
        ordered_(node, "a partition to load") {}
  InternalTopic(const InternalTopic&) = delete;
  InternalTopic& operator=(const InternalTopic&) = delete;

  /// The loader's body; does not return.
  void load_for_ever();
  /// This broker took up (or gave up) the leadership of a partition; those of other topics are
  /// ignored. Does not block.
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads);

  /// NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS or NONE.
  ErrorCode check(std::int32_t partition) const;
  /// Null unless it is led and loaded.
  const State* find(std::int32_t partition) const;
  /// Null where it has been given up, or loaded anew.
  const State* find(const Term& term) const;
  /// Of a partition that find() finds.
  State& at(std::int32_t partition) { return led_.at(partition).state; }
  /// Of a partition that is led.
  Term term_of(std::int32_t partition) const { return {partition, led_.at(partition).loaded_in}; }
  LeaderEpoch leader_epoch_of(std::int32_t partition) const { return led_.at(partition).epoch; }
  bool is_loading() const;
  /// Calls `each` with term and state of all that are led; one that is being loaded is empty yet.
  template <class Each>
  void for_each(Each each) const {
    for (const auto& [partition, led] : led_) each(Term{partition, led.loaded_in}, led.state);
  }

  /// Appends in the name of a term and waits until it is replicated. Blocks. Errors:
  /// NOT_COORDINATOR (the term is over: nothing was written); as a producer with acks=-1 gets them.
  Outcome<Offset> append(const Term& term, std::vector<Record> records, Duration timeout);

 private:
  struct Led {
    LeaderEpoch epoch;
    LeaderEpoch loaded_in;
    bool is_loading = true;
    State state{};
  };
  struct Order {
    std::int32_t partition = 0;
    LeaderEpoch epoch;
  };
  TopicPartition id_of(std::int32_t partition) const { return {name_, partition}; }
  bool is_wanted(const Order& order);

  sim::Node& node_;
  const std::string name_;
  const Carrier carrier_;
  std::map<std::int32_t, Led> led_;
  std::deque<Order> orders_;
  sim::Signal ordered_;
};

template <class State>
void InternalTopic<State>::on_leadership(const TopicPartition& partition, LeaderEpoch epoch,
                                         bool leads) {
  if (partition.topic != name_) return;
  const auto found = led_.find(partition.partition);
  const bool is_known = found != led_.end();
  if (is_known && found->second.epoch > epoch) return;  // overtaken by a newer one
  if (!leads) {
    if (!is_known) return;
    carrier_.on_unload(partition, found->second.epoch, found->second.state);
    led_.erase(found);
    return;
  }
  if (is_known && !found->second.is_loading) {
    found->second.epoch = epoch;  // re-elected: what is in memory stays true
    return;
  }
  Led& led = led_[partition.partition];
  led.epoch = led.loaded_in = epoch;
  orders_.push_back({partition.partition, epoch});
  ordered_.notify_one();
}

template <class State>
bool InternalTopic<State>::is_wanted(const Order& order) {
  const auto led = led_.find(order.partition);
  if (led != led_.end() && led->second.epoch == order.epoch && led->second.is_loading) return true;
  node_.probe(stale_load);
  return false;
}

template <class State>
void InternalTopic<State>::load_for_ever() {
  while (true) {
    ordered_.wait_until([this] { return !orders_.empty(); });
    const Order order = orders_.front();
    orders_.pop_front();
    if (!is_wanted(order)) continue;
    const TopicPartition id = id_of(order.partition);
    auto state = carrier_.load(id, [&] { return is_wanted(order); });
    if (!state) continue;
    Led& led = led_.at(order.partition);
    led.state = std::move(*state);
    led.is_loading = false;
    carrier_.on_loaded(id, order.epoch, led.state);
  }
}

template <class State>
ErrorCode InternalTopic<State>::check(std::int32_t partition) const {
  const auto found = led_.find(partition);
  if (found == led_.end()) return ErrorCode::not_coordinator;
  return found->second.is_loading ? ErrorCode::coordinator_load_in_progress : ErrorCode::none;
}

template <class State>
const State* InternalTopic<State>::find(std::int32_t partition) const {
  const auto found = led_.find(partition);
  return found == led_.end() || found->second.is_loading ? nullptr : &found->second.state;
}

template <class State>
const State* InternalTopic<State>::find(const Term& term) const {
  const auto found = led_.find(term.partition);
  return found == led_.end() || found->second.loaded_in != term.loaded_in ? nullptr
                                                                          : find(term.partition);
}

template <class State>
bool InternalTopic<State>::is_loading() const {
  return std::any_of(led_.begin(), led_.end(),
                     [](const auto& led) { return led.second.is_loading; });
}

template <class State>
Outcome<Offset> InternalTopic<State>::append(const Term& term, std::vector<Record> records,
                                             Duration timeout) {
  if (find(term) == nullptr) return Error{ErrorCode::not_coordinator, "its term is over"};
  const auto batch = batch_of(std::move(records));
  if (!batch) return batch.error();
  return carrier_.append(id_of(term.partition), *batch, timeout);
}

}  // namespace logquake::kafka
