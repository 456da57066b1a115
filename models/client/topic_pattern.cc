#include "models/client/topic_pattern.h"

#include <utility>

#include "sim/base/format.h"

namespace logquake::kafka {

Outcome<TopicPattern> TopicPattern::parse(const std::string& text) {
  auto expression = Regex::parse(text);
  if (expression) return TopicPattern(std::move(expression).value());
  return Error{ErrorCode::invalid_request,
               format("\"{}\" is no regular expression: {}", text, expression.error().message)};
}

}  // namespace logquake::kafka
