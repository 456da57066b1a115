// Records that a consumer was given again although it had committed an offset above them. At-least-once
// delivery allows no such repetition. Where a new owner begins, commits-survive judges.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>

#include "models/client/facts.h"
#include "models/protocol/ids.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class Redeliveries {
 public:
  static constexpr bool is_selective = true;  // once it stops reading, it never reads again

  void on_fact(const sim::TraceEvent& event);
  /// The group seeks backwards because its application wants to.
  void allow_rewinds(const std::string& group) { rewinding_.insert(group); }

  bool has(const std::string& group, const kafka::TopicPartition& partition,
           kafka::Offset offset) const {
    return found_.contains({group, partition, offset});
  }
  bool has_any(const std::string& group) const;

 private:
  struct Reader {
    kafka::Offset delivered{};  // one past the highest, since its position was last looked up
    kafka::Offset committed{};  // as far as it covers those deliveries
  };

  std::map<std::tuple<sim::NodeId, std::string, kafka::TopicPartition>, Reader>
      readers_;  // by client
  std::set<std::tuple<std::string, kafka::TopicPartition, kafka::Offset>> found_;
  std::set<std::string> rewinding_;
  bool may_lose_commits_ = false;  // a consumer may then seek to a committed offset that is older
};

}  // namespace logquake::scenario
