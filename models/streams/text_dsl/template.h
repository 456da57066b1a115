// A text with places for parts of a record: "{key}/{value.product}".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/streams/topology/record.h"
#include "sim/base/result.h"

namespace logquake::streams {

/// A place is a name, and may pick a part: `{value.qty}` a member of JSON, `{value.2}` the second of
/// the parts between slashes or commas, `{value:3}` the first three characters. `{{` is a brace.
class Template {
 public:
  /// `names` are those of the arguments. Errors: invalid_argument.
  static Result<Template> parse(std::string_view text, const std::vector<std::string>& names);

  /// Null where the text is one place and that is null or missing; within more text it is "null".
  Data operator()(const Data& first, const Data& second, const Data& third = {}) const;

 private:
  struct Piece {
    std::string text{};                     // as it stands, or the member
    std::optional<std::size_t> argument{};  // nothing: plain text
    std::size_t part = 0;
    std::size_t characters = 0;

    Data of(const Data& whole) const;
  };

  std::vector<Piece> pieces_;
};

}  // namespace logquake::streams
