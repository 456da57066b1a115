#include "commands/lesson/repair.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "harness/scenario/covers_table.h"
#include "harness/shrink/document_path.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Reading a scenario adds them, so a fix may add or remove some.
Value without_notices(Value document) {
  if (auto* covers = document.find(covers_key)) {
    covers->remove("notices");
    if (covers->entries().empty()) document.remove(covers_key);
  }
  return document;
}

/// As Value's `assign` reads them: a name, then "=", ":" or a blank, then the value.
std::vector<PropertyLine> properties_in(std::string_view text) {
  std::vector<PropertyLine> lines;
  for (int number = 0; !text.empty(); ++number) {
    const auto end = std::min(text.find('\n'), text.size());
    const auto line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    const auto start = line.find_first_not_of(" \t\r");
    if (start == std::string_view::npos || line[start] == '#' || line[start] == '!') continue;
    const auto stop = std::min(line.find_first_of("=: \t\r", start), line.size());
    const auto from = std::min(line.find_first_not_of("=: \t\r", stop), line.size());
    const auto last = line.find_last_not_of(" \t\r");
    lines.push_back({std::string(line.substr(start, stop - start)),
                     from > last ? "" : std::string(line.substr(from, last + 1 - from)), number});
  }
  return lines;
}

/// The same for texts that say the same.
std::string normal_properties(std::string_view text) {
  std::map<std::string, std::string> values;
  for (auto& line : properties_in(text)) values[line.name] = std::move(line.value);
  std::string normal;
  for (const auto& [name, value] : values) normal += format("{}={}\n", name, value);
  return normal;
}

std::string without_property(std::string_view text, std::string_view name) {
  std::string rest;
  for (const auto& line : properties_in(text)) {
    if (line.name != name) rest += format("{}={}\n", line.name, line.value);
  }
  return rest;
}

/// The value as `--set` reads it back.
std::string assignable(const Value& value) {
  if (value.is(Value::Kind::list)) {
    std::string text;
    for (const auto& element : value.elements())
      text += (text.empty() ? "" : ", ") +
              (element.is(Value::Kind::text) ? json_quoted(element.text()) : assignable(element));
    return format("[{}]", text);
  }
  if (!value.is(Value::Kind::text)) return found_phrase(value);
  Value table;
  const bool is_plain = assign(table, "v", value.text()).empty() && *table.find("v") == value;
  return is_plain ? value.text() : json_quoted(value.text());
}

class RepairReader {
 public:
  RepairReader(const Value& lesson, const Value& changed) : mended_(lesson), changed_(changed) {}

  void allow(const std::string& path) {
    const auto slash = path.find('/');
    if (slash == std::string::npos) return take(path);
    take_property(path.substr(0, slash), path.substr(slash + 1));
  }

  Repair finish() && {
    for (const auto& path : texts_) {
      for (auto* document : {&mended_, &changed_}) {
        if (auto* text = find_at(*document, path); text != nullptr && text->is(Value::Kind::text))
          *text = Value::of_text(normal_properties(text->text()));
      }
    }
    // What it is called is nobody's affair.
    for (const auto key : {"name", "about"}) {
      mended_.remove(key);
      changed_.remove(key);
    }
    repair_.foreign = differences_of(mended_, changed_);
    if (repair_.foreign.empty() && !(mended_ == changed_)) {
      const auto* ours = mended_.find("fault");
      const auto* theirs = changed_.find("fault");
      repair_.foreign.push_back({"fault", ours == nullptr ? "" : canonical_text(*ours),
                                 theirs == nullptr ? "" : canonical_text(*theirs)});
    }
    return std::move(repair_);
  }

 private:
  void put(const std::string& path, const std::string& text) {
    if (assign(mended_, path, text).empty()) repair_.sets.push_back(format("{}={}", path, text));
  }

  void take(const std::string& path) {
    const auto* theirs = find_at(changed_, path);
    const auto* ours = find_at(mended_, path);
    if (theirs == nullptr || (ours != nullptr && *ours == *theirs)) return;
    if (theirs->is(Value::Kind::table)) {
      for (const auto& entry : theirs->entries()) take(format("{}.{}", path, entry.key));
      return;
    }
    const auto& elements = theirs->elements();
    if (!elements.empty() && elements.front().is(Value::Kind::table)) {
      if (ours == nullptr) put(path, "[]");  // or `assign` would take the position for a key
      for (std::size_t at = 0; at < elements.size(); ++at) take(format("{}.{}", path, at));
      return;
    }
    put(path, assignable(*theirs));
  }

  void take_property(const std::string& path, const std::string& name) {
    texts_.insert(path);
    const auto text_of = [&path](const Value& document) {
      const auto* found = find_at(document, path);
      return found != nullptr && found->is(Value::Kind::text) ? found->text() : std::string();
    };
    const auto ours = text_of(mended_);
    const auto before = find_property(ours, name);
    const auto after = find_property(text_of(changed_), name);
    if (after) {
      if (!before || before->value != after->value) put(format("{}/{}", path, name), after->value);
    } else if (before) {
      put(path, without_property(ours, name));  // its default counts
    }
  }

  Value mended_;  // the lesson with what was taken so far
  Value changed_;
  std::set<std::string> texts_;  // paths of properties
  Repair repair_;
};

}  // namespace

std::optional<PropertyLine> find_property(std::string_view text, std::string_view name) {
  std::optional<PropertyLine> found;
  for (auto& line : properties_in(text)) {
    if (line.name == name) found = std::move(line);
  }
  return found;
}

Repair repair_of(const Value& lesson, const Value& changed,
                 const std::vector<std::string>& may_change) {
  RepairReader reader(without_notices(lesson), without_notices(changed));
  for (const auto& path : may_change) reader.allow(path);
  return std::move(reader).finish();
}

}  // namespace logquake::scenario
