#include "commands/lesson/bilingual_reader.h"

#include <algorithm>

#include "commands/lesson/lesson.h"

namespace logquake::scenario {

Bilingual read_languages(TableReader& table) {
  Bilingual text{table.text("en"), table.text("ko")};
  for (const auto key : {"en", "ko"}) {
    const auto* found = table.table_value().find(key);
    if (found == nullptr) {
      table.fail(key, "missing; expected the text in this language");
    } else if (found->is(Value::Kind::text) &&
               (found->text().empty() || found->text() == unwritten)) {
      table.fail(key, "is still to be written");
    }
  }
  auto english = quoted_code(text.english);
  auto korean = quoted_code(text.korean);
  std::sort(english.begin(), english.end());  // languages differ in their order of words
  std::sort(korean.begin(), korean.end());
  if (english != korean)
    table.fail("ko", "expected the same settings and commands in backticks as in `en`");
  return text;
}

Bilingual read_bilingual(TableReader& parent, std::string_view key) {
  if (!parent.has(key)) parent.fail(key, "missing; expected { en = \"...\", ko = \"...\" }");
  auto table = parent.table(key);
  return table ? read_languages(*table) : Bilingual();
}

}  // namespace logquake::scenario
