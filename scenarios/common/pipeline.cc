#include "scenarios/common/pipeline.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/phrase.h"

namespace logquake::scenario {

Phrase StoreId::title() const {
  constexpr std::array titles{"topic {}", "table {}",    "database {}",
                              "queue {}", "exchange {}", "store {}"};
  return Phrase::filled(titles.at(static_cast<std::size_t>(kind)), {name});
}

void Pipeline::add(Link link) {
  for (const auto* ends : {&link.reads, &link.writes}) {
    for (const auto& end : *ends) stores.try_emplace(end.store);
  }
  links.push_back(std::move(link));
}

std::vector<const Link*> Pipeline::writers_of(const StoreId& store) const {
  std::vector<const Link*> writers;
  for (const auto& link : links) {
    if (std::ranges::count(link.writes, store, &LinkEnd::store) > 0) writers.push_back(&link);
  }
  return writers;
}

}  // namespace logquake::scenario
