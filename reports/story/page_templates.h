// Sentences as templates over a fact's fields: thousands of sentences are a few dozen templates.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/index.h"

namespace logquake::report {

/// How a fact's field stands in its sentences.
struct PrintedField {
  std::string plain;
  std::string hex{};  // "0x1f"; empty for what is no number
};

/// A field that a template names.
struct FieldPart {
  std::size_t field = 0;
  bool is_hex = false;
  bool operator==(const FieldPart&) const = default;
};
/// A piece of text, or a field.
using SentenceTemplate = std::vector<std::variant<std::string, FieldPart>>;

class PageTemplates {
 public:
  /// The number of a template that gives `text` with these fields. `kind` tells templates of one
  /// kind of facts from others'.
  std::int64_t number_of(std::size_t kind, std::string_view text,
                         const std::vector<PrintedField>& fields);
  /// Number 0 is the empty one.
  const std::vector<SentenceTemplate>& all() const { return all_; }

 private:
  std::vector<SentenceTemplate> all_{{}};
  std::vector<std::vector<std::int64_t>> last_used_;  // by kind, the latest first
  Index<std::int64_t> by_hash_;
};

}  // namespace logquake::report
