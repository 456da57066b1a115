// What a link of the pipeline, such as a connector or a consumer group, is doing when the run ends.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/flow.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::report {

/// From best to worst.
enum class LinkState : std::uint8_t { working, waiting, retrying, failed };
constexpr std::array<LinkState, 4> every(LinkState) {
  using enum LinkState;
  return {working, waiting, retrying, failed};
}
constexpr std::string_view name_of(LinkState state) {
  constexpr std::array names{"working", "waiting", "retrying", "failed"};
  return names.at(static_cast<std::size_t>(state));
}

struct LinkStatus {
  Phrase link;  // "sink orders"
  LinkState state = LinkState::working;
  Phrase error{};  // its own, or what it waits for
  Instant since{};
  // Evidence for the judge; not stored.
  Instant last_error{};
  sim::EventId fact{};
  bool waits_forever = false;  // no timeout will end its wait
  bool needs_backlog = false;  // to count as dead, as where other members can take over
  bool has_backlog = false;    // also where no flow shows it
  // The judge's result.
  Phrase allowed_by{};   // the setting or fault behind the error, if that is known
  bool is_dead = false;  // it moves no more data until an operator intervenes
};

}  // namespace logquake::report
