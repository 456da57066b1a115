#include "models/connect/transforms/header_transforms.h"

#include <algorithm>
#include <utility>

#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"
#include "models/connect/transforms/value_text.h"

namespace logquake::connect {
namespace {

struct HeadersFrom {
  std::vector<std::string> names;    // of fields
  std::vector<std::string> headers;  // one for each
  std::string operation;
  Side side{};

  void add(ConnectRecord& record, std::size_t at, const SchemaAndValue& data) const {
    record.headers.push_back(
        {headers[at], data.value.is_null() ? std::nullopt : std::optional(value_text(data))});
  }
  bool takes(const std::string& name) const {
    return operation == "move" && std::ranges::count(names, name) > 0;
  }

  Status operator()(ConnectRecord& record) const {
    const std::string purpose = "header " + operation;
    SchemaAndValue& data = record.half(side);
    if (data.schema == nullptr) {
      auto entries = require_map(data, purpose);
      if (!entries) return entries.error();
      for (std::size_t at = 0; at < names.size(); ++at)
        add(record, at, {nullptr, entry_of(*entries, names[at])});
      std::erase_if(*entries,
                    [this](const auto& entry) { return takes(to_text(nullptr, entry.first)); });
      data.value = std::move(entries).value();
      return {};
    }
    const auto structure = require_struct(data, purpose);
    if (!structure) return structure.error();
    auto fields = fields_of(**structure);
    for (std::size_t at = 0; at < names.size(); ++at) {
      const FieldValue* field = field_named(fields, names[at]);
      if (field == nullptr) {
        return Error{
            ErrorCode::null_pointer,
            "Cannot invoke \"org.apache.kafka.connect.data.Field.schema()\" because the return "
            "value of \"org.apache.kafka.connect.data.Schema.field(String)\" is null"};
      }
      add(record, at, field->data);
    }
    if (operation == "copy") return {};
    std::erase_if(fields, [this](const FieldValue& field) { return takes(field.name); });
    return replace(data, make_struct(basics_of(*data.schema), std::move(fields)));
  }
};

Result<Transformation> make_header_from(const ParsedConfig& config, Side side) {
  HeadersFrom from{config.list("fields"), config.list("headers"), config.text("operation"), side};
  if (from.names.size() == from.headers.size()) return Transformation(std::move(from));
  return Error{ErrorCode::config,
               "'fields' config must have the same number of elements as 'headers' config."};
}

}  // namespace

std::vector<TransformationClass> header_transformations() {
  return {
      {"InsertHeader", false,
       ConfigDefinition({required_key("header", ConfigType::string),
                         required_key("value.literal", ConfigType::string)}),
       [](const ParsedConfig& config, Side) -> Result<Transformation> {
         const Header header{config.text("header"), config.text("value.literal")};
         return Transformation([header](ConnectRecord& record) -> Status {
           record.headers.push_back(header);
           return {};
         });
       }},
      {"HeaderFrom", true,
       ConfigDefinition({names_key("fields"), names_key("headers"),
                         required_key("operation", ConfigType::string).one_of({"move", "copy"})}),
       make_header_from},
      {"DropHeaders", false, ConfigDefinition({names_key("headers")}),
       [](const ParsedConfig& config, Side) -> Result<Transformation> {
         return Transformation([names = config.list("headers")](ConnectRecord& record) -> Status {
           std::erase_if(record.headers, [&names](const Header& header) {
             return std::ranges::count(names, header.key) > 0;
           });
           return {};
         });
       }}};
}

}  // namespace logquake::connect
