#include "scenarios/platform/ledger/item_parts.h"

#include <algorithm>
#include <utility>

#include "models/connect/data/json_converter.h"
#include "models/connect/registry/schema_registry.h"
#include "models/connect/registry/stored_subjects.h"
#include "sim/base/ascii.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

std::string_view take_until(std::string_view& text, char separator) {
  const auto head = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(head.size() + 1, text.size()));
  return head;
}

/// A number in the path selects an element of an array, from 0.
ItemPart json_part(const connect::Json& json, std::string_view path) {
  const auto* node = &json;
  for (take_until(path, '.'); node != nullptr && !path.empty();) {
    const auto name = take_until(path, '.');
    const auto index = parse_number<std::size_t>(name);
    const auto* array = node->array();
    node =
        array != nullptr && index && *index < array->size() ? &(*array)[*index] : node->find(name);
  }
  if (node == nullptr || node->is_null()) return {};
  return {node->text() != nullptr ? *node->text() : connect::to_json_text(*node)};
}

/// Of a query or a form: "id=1&item=green+tea".
ItemPart form_part(std::string_view form, std::string_view name) {
  while (!form.empty()) {
    std::string field(take_until(form, '&'));
    std::ranges::replace(field, '+', ' ');
    std::string_view value = field;
    if (connect::percent_decoded(take_until(value, '=')) == name)
      return {connect::percent_decoded(value)};
  }
  return {};
}

}  // namespace

ItemParts::ItemParts(sim::Simulation& simulation)
    : simulation_(simulation),
      avro_("value", {.find = [this](std::int32_t id) { return schema_text(id); }}) {}

connect::Result<std::string> ItemParts::schema_text(std::int32_t id) {
  if (!subjects_)
    subjects_ = connect::stored_subjects(simulation_.find_node(connect::registry_node));
  const auto answer = subjects_->answer({"GET", format("/schemas/ids/{}", id), {}});
  if (answer.status != 200) return connect::data_error("it is not registered");
  return connect::text_member(connect::json_or_null(answer.body), "schema");
}

std::string ItemParts::schema_of(const std::optional<Bytes>& bytes) {
  if (!bytes || bytes->size() < 5 || !avro_.to_connect("", bytes)) return {};
  std::uint32_t id = 0;
  for (const char byte : logquake::text_of(*bytes).substr(1, 4))
    id = id << 8U | static_cast<unsigned char>(byte);
  const auto text = schema_text(static_cast<std::int32_t>(id));
  return text ? *text : "";
}

ItemPart ItemParts::of_bytes(const std::optional<Bytes>& bytes, std::string_view path) {
  if (!bytes) return {};
  const auto text = logquake::text_of(*bytes);
  Phrase why = Phrase("neither JSON nor Avro");
  constexpr std::size_t frame_bytes = 5;  // Confluent's: a zero, and the schema's id
  if (text.size() >= frame_bytes && text.front() == '\0') {
    const auto data = avro_.to_connect("", bytes);
    if (data) {
      connect::JsonConverter plain(
          {.schemas_enable = false, .decimal_numeric = true, .replace_null_with_default = false});
      const auto json = plain.from_connect(data->schema, data->value);
      if (json) return json_part(connect::json_or_null(json->value_or("null")), path);
    }
    why = Phrase("not Avro with a schema from the simulated registry");
  }
  if (path.empty()) return {std::string(text)};
  const auto json = connect::parse_json(text);
  return json ? json_part(*json, path) : ItemPart{{}, text.empty() ? "" : why};
}

ItemPart ItemParts::of(const kafka::Record& record, std::string_view part) {
  const auto first = part.substr(0, part.find('.'));
  part.remove_prefix(first.size());
  if (first == "key" || first == "value")
    return of_bytes(first == "key" ? record.key : record.value, part);
  const auto header = std::find_if(record.headers.rbegin(), record.headers.rend(),
                                   [part](const auto& each) { return part == "." + each.key; });
  if (first != "header" || header == record.headers.rend() || !header->value) return {};
  return {std::string(logquake::text_of(*header->value))};
}

ItemPart ItemParts::of(const SentRequest& request, std::string_view part) {
  auto name = part;
  const auto first = take_until(name, '.');
  const auto header = [&request](std::string_view field) {
    const auto found = request.headers.find(lower_case(field));
    return found == request.headers.end() ? ItemPart{} : ItemPart{found->second};
  };
  if (first == "method") return {request.method};
  if (first == "header") return header(name);
  std::string_view query = request.target;
  const auto path = take_until(query, '?');
  if (first == "query") return form_part(query, name);
  if (first == "path") {
    if (name.empty()) return {std::string(path)};
    const auto segments = connect::segments_of(path);
    const auto number = parse_number<std::size_t>(name).value_or(0);
    if (number == 0 || number > segments.size()) return {};
    return {connect::percent_decoded(segments[number - 1])};
  }
  if (first != "value") return {};
  auto found = of_bytes(to_bytes(request.body), part.substr(first.size()));
  const bool is_form =
      header("content-type").text.value_or("").starts_with("application/x-www-form-urlencoded");
  return is_form && !found.unreadable.empty() ? form_part(request.body, name) : found;
}

}  // namespace logquake::scenario::ledger
