// The text of a JSON value that mostly equals the previous one, as a record's source partition
// does.
#pragma once

#include <string>

#include "models/connect/data/json.h"

namespace logquake::connect {

class JsonTextCache {
 public:
  /// As to_json_text(). Valid until the next call.
  const std::string& text_of(const Json& value) {
    if (value != value_) {
      value_ = value;
      text_ = to_json_text(value);
    }
    return text_;
  }

 private:
  Json value_;
  std::string text_ = "null";
};

}  // namespace logquake::connect
