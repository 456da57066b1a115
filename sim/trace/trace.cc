#include "sim/trace/trace.h"

#include <utility>

#include "sim/trace/step.h"

namespace logquake::sim {

RecordedFact record_of(const TraceEvent& event) {
  auto about = event.type->about(event.fact);
  auto state = event.type->state(event.fact);
  if (about.kind == Subject::Kind::none && !state.empty())
    about = {Subject::Kind::program, std::string(event.node_name)};
  return {.id = event.id,
          .cause = event.cause,
          .at = event.at,
          .node = std::string(event.node_name),
          .kind = std::string(event.kind()),
          .level = event.type->level,
          .sentence = event.sentence(),
          .subject = about.text(),
          .state = std::move(state),
          .fields_json = to_json(event.fields()),
          .fields_line = to_line(event.fields()),
          .about = about};
}

void Trace::add(Subscription subscription) {
  listeners_.push_back(std::move(subscription));
  readers_.reset();
}

void Trace::log_event(Instant at, std::uint64_t subject_hash, std::uint64_t event_kind) {
  const EventLog::Entry entry{EventId(last_), at, subject_hash, event_kind};
  if (event_log_->listener) return event_log_->listener(entry);
  if (event_log_->entries.size() < event_log_->bound) event_log_->entries.push_back(entry);
}

EventId Trace::state(TraceEvent& event) {
  if (event.type == &fact_type<StepShown>) {
    const auto& shown = *static_cast<const StepShown*>(event.fact);
    event.id = shown.step.id = EventId(last_);
    for (const auto& each : listeners_) {
      if (each.is_selective) each.listener(event);
      if (shown.is_taken) break;
    }
    return event.id;
  }
  event.id = EventId(++last_);
  event.trace = this;
  ++facts_;
  digest_.fold(event.type->kind_hash);
  digest_.fold(static_cast<std::uint64_t>(event.at.time_since_epoch().count()));
  digest_.fold(event.node_hash);
  event.type->fold(event.fact, digest_);
  readers_.deliver(
      listeners_, event, [](const Subscription& each) { return each.is_selective; },
      [&event](const Subscription& each) { each.listener(event); });
  return event.id;
}

}  // namespace logquake::sim
