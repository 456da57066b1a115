#include "commands/play/lesson_fields.h"

#include <algorithm>
#include <vector>

#include "commands/lesson/repair.h"
#include "harness/document/json_fields.h"
#include "harness/shrink/document_path.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string text_in(const Value& table, std::string_view key) {
  const auto* value = table.find(key);
  return value != nullptr && value->is(Value::Kind::text) ? value->text() : "";
}

/// A connector's text is JSON, or a list of properties.
std::string connector_name(const std::string& text) {
  const auto json = json_or_discarded<OrderedJson>(text);
  if (json.is_object() && json.contains("name") && json["name"].is_string()) return json["name"];
  return find_property(text, "name").value_or(PropertyLine()).value;
}

Phrase workload_title(const Value& document, const Value& workload) {
  const auto type = text_in(workload, "type");
  const auto& all = document.find("workload")->elements();
  const auto number = 1 + std::count_if(all.data(), &workload, [&type](const Value& each) {
                        return text_in(each, "type") == type;
                      });
  if (type == "produce") return Phrase("producer of {}", text_in(workload, "topic"));
  if (type == "consume")
    return Phrase("consumer {}, of group {}", number, text_in(workload, "group"));
  if (type == "receive") return format("receiver-{}", number);
  if (type == "commands") return Phrase("terminal");
  return Phrase("{} client {}", type, number);
}

Phrase owner_at(const Value& document, const std::string& path) {
  const auto kind = path.substr(0, path.find_first_of("./"));
  if (kind == "cluster") return Phrase("brokers");
  if (kind == "zookeeper") return std::string("ZooKeeper");
  if (kind == "connect") return Phrase("Connect workers");
  const auto* table = find_at(document, path.substr(0, path.find_first_of("./", kind.size() + 1)));
  if (table == nullptr || !table->is(Value::Kind::table)) return format("[[{}]]", kind);
  if (kind == "workload") return workload_title(document, *table);
  if (kind == "connector") return Phrase("connector {}", connector_name(text_in(*table, "json")));
  const auto name = text_in(*table, "name");
  if (kind == "topic") return Phrase("topic {}", name);
  if (kind == "database") return Phrase("database {}", name);
  if (kind == "service") return Phrase("service {}", name);
  return format("{} {}", kind, name);
}

}  // namespace

LessonField lesson_field(const Value& document, const std::string& path) {
  const auto slash = path.find('/');
  LessonField field{path, path.substr(slash != std::string::npos ? slash + 1 : path.rfind('.') + 1),
                    owner_at(document, path)};
  const auto* value = find_at(document, path.substr(0, slash));
  if (value == nullptr) return field;
  const auto is_text = [](const Value& each) { return each.is(Value::Kind::text); };
  if (slash != std::string::npos) {
    field.value = find_property(value->text(), field.name).value_or(PropertyLine()).value;
  } else if (value->is(Value::Kind::table) || !std::ranges::all_of(value->elements(), is_text)) {
    field.is_table = true;
    field.name.clear();
  } else if (value->is(Value::Kind::list)) {
    field.is_list = true;
    for (const auto& element : value->elements()) field.value += element.text() + "\n";
  } else if (value->is(Value::Kind::boolean)) {
    field.value = value->boolean() ? "true" : "false";
  } else {
    field.value = value->is(Value::Kind::integer) ? format("{}", value->integer()) : value->text();
  }
  return field;
}

}  // namespace logquake::scenario
