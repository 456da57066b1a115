#include "scenarios/common/link_history.h"

#include <algorithm>
#include <tuple>

#include "sim/base/phrase.h"

namespace logquake::scenario {

void LinkHistory::set_error(const Phrase& link, const std::string& part, State state, Phrase error,
                            const sim::TraceEvent& event) {
  has_had_errors_ = true;
  auto& [parts, errors] = links_[link];
  auto& own = parts[part];
  const bool was_working = own.state == State::working;
  if (was_working || errors.back().error != error)
    errors.push_back({link, state, error, event.at, event.at, event.id});
  errors.back().last_error = event.at;
  if (state < own.state && own.state == State::failed) return;
  own = {link, state, std::move(error), was_working ? event.at : own.since, event.at, event.id};
}

void LinkHistory::start(const std::string& link, const std::string& part) {
  auto& state = links_[link].parts[part].state;
  state = std::min(state, State::retrying);
}

void LinkHistory::succeed(const std::string& link, const std::string& part) {
  auto& parts = links_[link].parts;
  const auto own = parts.find(part);
  if (own != parts.end() && own->second.state != State::failed) own->second.state = State::working;
}

report::LinkStatus LinkHistory::status(const Phrase& link) const {
  report::LinkStatus worst{link};
  const auto found = links_.find(link);
  if (found == links_.end()) return worst;
  bool has_working_part = false;
  for (const auto& [name, part] : found->second.parts) {
    if (part.state == State::working) {
      has_working_part = true;
    } else if (std::tie(part.state, part.fact) > std::tie(worst.state, worst.fact)) {
      worst = part;
    }
  }
  worst.needs_backlog = has_working_part;
  return worst;
}

const report::LinkStatus* LinkHistory::error_during(const std::string& link, Instant from,
                                                    Instant to) const {
  const auto found = links_.find(link);
  if (found == links_.end()) return nullptr;
  for (const auto& error : found->second.errors) {
    if (error.since <= to && from <= error.last_error) return &error;
  }
  return nullptr;
}

}  // namespace logquake::scenario
