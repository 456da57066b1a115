// The facts that one header declares, named once below them, and the kinds that a scenario may
// therefore wait for.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/fact.h"

namespace logquake::sim {

/// A kind of fact as it was declared: what files that name facts are checked against.
struct FactShape {
  std::string kind;
  std::vector<std::string> fields{};  // their names, in the order of the description
  bool has_sentence = false;          // of its own; else the fields are printed
  bool is_in_strip = false;           // the page draws its state below the machines
};

namespace detail {
template <class Fact>
concept HasSentence = requires(const Fact& fact) {
  fact.sentence();
};
template <class Fact>
concept HasState = requires(const Fact& fact) {
  fact.state();
};
}  // namespace detail

template <class Fact>
FactShape shape_of() {
  FactShape shape{.kind = std::string(Fact::kind),
                  .has_sentence = detail::HasSentence<Fact>,
                  .is_in_strip = detail::HasState<Fact> && Fact::level >= Level::info};
  Fact fact{};
  auto io = [&shape](std::string_view name, const auto&) { shape.fields.emplace_back(name); };
  fact.io(io);
  if constexpr (requires { fact.follows(io); }) fact.follows(io);
  return shape;
}

template <class... Facts>
struct FactList {
  static void add_kinds(std::vector<std::string>& kinds) { (kinds.emplace_back(Facts::kind), ...); }
  static void add_shapes(std::vector<FactShape>& shapes) {
    (shapes.push_back(shape_of<Facts>()), ...);
  }
};

/// The kinds of all facts of some lists, sorted.
template <class... Lists>
std::vector<std::string> kinds_of() {
  std::vector<std::string> kinds;
  (Lists::add_kinds(kinds), ...);
  std::sort(kinds.begin(), kinds.end());
  return kinds;
}

inline void sort_by_kind(std::vector<FactShape>& shapes) {
  std::sort(shapes.begin(), shapes.end(),
            [](const FactShape& left, const FactShape& right) { return left.kind < right.kind; });
}

/// All facts of some lists, sorted by kind.
template <class... Lists>
std::vector<FactShape> shapes_of() {
  std::vector<FactShape> shapes;
  (Lists::add_shapes(shapes), ...);
  sort_by_kind(shapes);
  return shapes;
}

inline std::vector<std::string> kinds_of(const std::vector<FactShape>& shapes) {
  std::vector<std::string> kinds;
  for (const auto& shape : shapes) kinds.push_back(shape.kind);
  return kinds;
}

/// The kinds that have nothing to say of their own: none should.
inline std::vector<std::string> without_sentence(const std::vector<FactShape>& shapes) {
  std::vector<std::string> kinds;
  for (const auto& shape : shapes) {
    if (!shape.has_sentence) kinds.push_back(shape.kind);
  }
  return kinds;
}

}  // namespace logquake::sim
