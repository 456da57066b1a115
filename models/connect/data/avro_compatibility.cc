#include "models/connect/data/avro_compatibility.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/connect/data/limits.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

class AvroResolution {
 public:
  using Mismatch = std::optional<std::string>;

  bool is_exhausted() const { return steps_ > most_avro_steps; }

  Mismatch compare(const AvroType& reader, const AvroType& writer, int depth) {
    steps_ += depth > most_avro_depth ? most_avro_steps : 1 + std::ssize(reader.aliases);
    if (is_exhausted()) return "";
    if (writer.kind == Kind::choice) return compare_branches(reader, writer, depth);
    if (reader.kind == Kind::choice) {
      for (const AvroType* branch : reader.members) {
        if (!compare(*branch, writer, depth + 1)) return std::nullopt;
      }
      return format("MISSING_UNION_BRANCH, of {}", writer.kind_name());
    }
    if (reader.kind != writer.kind) {
      if (is_promoted(writer.kind, reader.kind)) return std::nullopt;
      return format("TYPE_MISMATCH, {} cannot read {}", reader.kind_name(), writer.kind_name());
    }
    if (!reader.members.empty())
      return compare(*reader.members.front(), *writer.members.front(), depth + 1);
    if (reader.name.empty()) return std::nullopt;
    if (reader.short_name() != writer.short_name() && !contains(reader.aliases, writer.name))
      return format("NAME_MISMATCH, expected: {}", writer.name);
    if (reader.size != writer.size)
      return format("FIXED_SIZE_MISMATCH, expected: {}, found: {}", writer.size, reader.size);
    // A pair that is still being compared counts as compatible, which ends the recursion.
    const auto [known, is_new] = pairs_.try_emplace({reader.name, writer.name});
    if (is_new)
      known->second = reader.kind == Kind::record ? compare_fields(reader, writer, depth)
                                                  : compare_symbols(reader, writer);
    return known->second;
  }

 private:
  using Kind = AvroType::Kind;

  static bool is_promoted(Kind from, Kind to) {
    const auto is_text = [](Kind kind) { return kind == Kind::bytes || kind == Kind::string; };
    return (Kind::int32 <= from && from < to && to <= Kind::float64) ||
           (is_text(from) && is_text(to));
  }

  Mismatch compare_branches(const AvroType& reader, const AvroType& writer, int depth) {
    for (const AvroType* branch : writer.members) {
      if (auto why = compare(reader, *branch, depth)) return why;
    }
    return std::nullopt;
  }

  Mismatch compare_fields(const AvroType& reader, const AvroType& writer, int depth) {
    for (const AvroField& field : reader.fields) {
      steps_ += 1 + std::ssize(field.aliases);
      auto written = writer.field_types.find(field.name);
      for (const std::string& alias : field.aliases) {
        if (written == writer.field_types.end()) written = writer.field_types.find(alias);
      }
      if (written != writer.field_types.end()) {
        if (auto why = compare(*field.type, *written->second, depth + 1)) return why;
      } else if (field.default_value == nullptr) {
        return format("READER_FIELD_MISSING_DEFAULT_VALUE, of the field '{}'", field.name);
      }
    }
    return std::nullopt;
  }

  Mismatch compare_symbols(const AvroType& reader, const AvroType& writer) {
    if (!text_member(*reader.json, "default").empty()) return std::nullopt;
    steps_ += std::ssize(reader.symbols) + std::ssize(writer.symbols);
    const std::set<std::string_view> known(reader.symbols.begin(), reader.symbols.end());
    for (const std::string& symbol : writer.symbols) {
      if (!known.contains(symbol))
        return format("MISSING_ENUM_SYMBOLS, {} lacks {}", reader.name, symbol);
    }
    return std::nullopt;
  }

  std::map<std::pair<std::string_view, std::string_view>, Mismatch> pairs_;
  std::int64_t steps_ = 0;
};

}  // namespace

Result<std::optional<std::string>> find_incompatibility(const AvroType& reader,
                                                        const AvroType& writer) {
  AvroResolution resolution;
  auto why = resolution.compare(reader, writer, 0);
  if (!resolution.is_exhausted()) return why;
  return data_error(format("Comparing schemas in more than {} steps or {} levels is not modelled",
                           most_avro_steps, most_avro_depth));
}

}  // namespace logquake::connect
