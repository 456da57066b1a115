// Brings the stores of a thread up to date: those of its standbys for ever, those of a task until it
// may begin. Source: S-STO-4.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/client/admin.h"
#include "models/client/consumer.h"
#include "models/streams/runtime/instance.h"
#include "models/streams/runtime/local_state.h"

namespace logquake::streams {

class ChangelogReader {
 public:
  ChangelogReader(Instance& instance, kafka::Consumer consumer)
      : instance_(instance), consumer_(std::move(consumer)) {}

  /// The state must stay until it is removed.
  void add(LocalState& state, bool is_standby);
  void remove(const LocalState& state);
  /// Blocks for at most `timeout`, and for brokers that are asked where a changelog ends.
  void read(Duration timeout);
  /// Whether it has all that its changelogs had when it was added.
  bool is_complete(const LocalState& state) const;

 private:
  struct Changelog {
    LocalState* state = nullptr;
    std::string store{};
    bool is_standby = false;
    bool is_positioned = false;
    std::optional<std::int64_t> end{};

    std::int64_t& offset() const { return state->offsets()->at(store); }
  };

  void position();
  void find_ends();
  void find_high_watermarks(const std::vector<kafka::TopicPartition>& partitions);

  Instance& instance_;
  kafka::Consumer consumer_;
  std::optional<kafka::Admin> admin_;  // only under exactly_once_v2
  std::map<kafka::TopicPartition, Changelog> changelogs_;
  bool has_changed_ = false;
};

}  // namespace logquake::streams
