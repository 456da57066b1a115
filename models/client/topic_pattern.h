// Which topics a subscription by pattern means. Source: KafkaConsumer.subscribe(Pattern) of Kafka
// 3.7.0.
#pragma once

#include <string>
#include <utility>

#include "models/protocol/errors.h"
#include "sim/base/regex.h"

namespace logquake::kafka {

/// A regular expression that a topic's whole name has to match.
class TopicPattern {
 public:
  /// Errors: INVALID_REQUEST (no regular expression).
  static Outcome<TopicPattern> parse(const std::string& text);
  bool matches(const std::string& topic) const { return expression_.matches(topic); }

 private:
  explicit TopicPattern(Regex expression) : expression_(std::move(expression)) {}
  Regex expression_;
};

}  // namespace logquake::kafka
