// What an operator of the DSL is there for, as far as promises are made about it: checkers read
// this, and tasks tell what such operators see and emit.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "models/streams/topology/record.h"

namespace logquake::streams {

using ValueJoiner = std::function<Data(const Data& left, const Data& right)>;
using ForeignKeyExtractor = std::function<Data(const std::string& value)>;

enum class JoinType : std::uint8_t { inner, left, outer };

struct Role {
  enum class Kind : std::uint8_t { none, count, final_results, stream_join, table_join };
  enum class Part : std::uint8_t { whole, left, right, result };

  Kind kind = Kind::none;
  Part part = Part::whole;
  std::string name{};  // the same for all parts of one join
  // Of windows; a count without them has no size.
  Timestamp size = 0;
  Timestamp advance = 0;
  Timestamp grace = 0;
  bool is_buffered = false;  // final results by suppress(), not out of the store
  // Of joins.
  JoinType type = JoinType::inner;
  Timestamp before = 0;
  Timestamp after = 0;
  ValueJoiner joiner{};
  ForeignKeyExtractor foreign_key{};

  Role as(Part other) const {
    Role role = *this;
    role.part = other;
    return role;
  }
};

}  // namespace logquake::streams
