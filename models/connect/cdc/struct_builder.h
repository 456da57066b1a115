// Makes a struct and its schema in one go, field by field.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "models/connect/data/schema.h"

namespace logquake::connect {

class StructBuilder {
 public:
  explicit StructBuilder(std::string name, std::optional<int> version = {}, bool optional = false)
      : schema_{.type = SchemaType::structure,
                .optional = optional,
                .name = std::move(name),
                .version = version} {}

  /// Unless `known` is null, it is the schema that these fields would build, and is shared: a schema
  /// takes several times the memory of its values.
  StructBuilder& reusing(SchemaRef known) {
    known_ = std::move(known);
    if (known_) values_.reserve(known_->fields.size());
    return *this;
  }
  StructBuilder& add(std::string name, SchemaAndValue data) {
    if (!known_) schema_.fields.push_back({std::move(name), std::move(data.schema)});
    values_.push_back(std::move(data.value));
    return *this;
  }
  StructBuilder& required(std::string name, SchemaType type, Value value) {
    return add(std::move(name), {known_ ? nullptr : make_schema(type), std::move(value)});
  }
  StructBuilder& optional(std::string name, SchemaType type, Value value = {}) {
    return add(std::move(name), {known_ ? nullptr : make_schema(type, true), std::move(value)});
  }
  StructBuilder& array(std::string name, SchemaRef items, Value value, bool optional) {
    Schema schema{
        .type = SchemaType::array, .optional = optional, .value_schema = std::move(items)};
    return add(std::move(name),
               {std::make_shared<const Schema>(std::move(schema)), std::move(value)});
  }

  /// Without `is_there` only the schema is.
  SchemaAndValue build(bool is_there = true) {
    auto schema = known_ ? known_ : std::make_shared<const Schema>(std::move(schema_));
    return {schema, is_there ? Value(Struct{schema, std::move(values_)}) : Value()};
  }

 private:
  Schema schema_;
  SchemaRef known_;
  std::vector<Value> values_;
};

inline Value text_or_null(const std::string& text) { return text.empty() ? Value() : Value(text); }

}  // namespace logquake::connect
