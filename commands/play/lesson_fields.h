// The settings that a lesson lets a student change, as the fields of a form.
#pragma once

#include <string>

#include "harness/document/value.h"
#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

struct LessonField {
  std::string path{};  // as --set takes it
  std::string name{};  // of the setting; it is empty if the path names a whole table
  Phrase owner{};      // "connector my-sink"
  std::string value{};
  bool is_list = false;   // The value has one element on each line.
  bool is_table = false;  // Only the whole file can show it.
  LOGQUAKE_FIELDS(path, name, owner, value, is_list, is_table);
};

LessonField lesson_field(const Value& document, const std::string& path);

}  // namespace logquake::scenario
