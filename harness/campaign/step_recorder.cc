#include "harness/campaign/step_recorder.h"

#include <initializer_list>
#include <utility>

#include "harness/scenario/run_facts.h"
#include "sim/base/hash.h"
#include "sim/trace/step_listener.h"

namespace logquake::scenario {
namespace {

std::uint64_t hash_of_words(std::initializer_list<std::uint64_t> words) {
  Fingerprint hash;
  for (const auto word : words) hash.fold(word);
  return hash.value();
}

/// Numbers count alike, also in hexadecimal: "log.1f" equals "log.a", and "isr [2 1]" equals
/// "isr [3 2]" but not "isr [3]".
std::uint64_t hash_without_numbers(std::string_view text) {
  Fingerprint hash;
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::uint64_t word = 0;
    bool has_digit = false;
    bool is_hex = true;
    for (; at < text.size() && text[at] >= '0'; ++at) {
      has_digit = has_digit || text[at] <= '9';
      is_hex = is_hex && text[at] >= 'a' && text[at] <= 'f';
      word = word * 33 + static_cast<std::uint64_t>(text[at]);
    }
    hash.fold(has_digit || is_hex ? std::uint64_t{0} : word);
  }
  return hash.value();
}

RunStep::Kind step_kind_of(sim::SilentStep step) {
  switch (step) {
    case sim::SilentStep::yield:
      return RunStep::Kind::yield;
    case sim::SilentStep::probe:
      return RunStep::Kind::probe;
    case sim::SilentStep::write:
      return RunStep::Kind::write;
    case sim::SilentStep::sync:
      return RunStep::Kind::sync;
    case sim::SilentStep::file_change:
      break;
  }
  return RunStep::Kind::file_change;
}

}  // namespace

StepRecorder::StepRecorder(sim::MessageNamer namer, std::vector<std::string> roles, Duration after)
    : namer_(std::move(namer)), after_(after), outages_(std::move(roles)) {}

void StepRecorder::watch(sim::Simulation& simulation) {
  if (simulation_ != nullptr) return;
  simulation_ = &simulation;
  const auto on_event = [this](const sim::EventLog::Entry& event) {
    if (is_in_load_) outages_.poll_roles(event.at - load_began_, *simulation_);
  };
  const auto on_step = [this](sim::SilentStep step, sim::NodeId node, std::string_view name) {
    if (is_recording()) add(step_kind_of(step), node, name);
  };
  kernel_events_.listener = sim::StepListener{on_event, on_step};
  simulation.trace().keep_events(kernel_events_);
  simulation.trace().subscribe([this](const sim::TraceEvent& event) { on_fact(event); });
  simulation.network().watch_messages([this](const sim::MessageEvent& message) {
    if (is_recording() && !message.payload.empty()) on_message(message);
  });
}

void StepRecorder::on_fact(const sim::TraceEvent& event) {
  if (const auto* phase = event.as<PhaseBegan>()) {
    is_in_load_ = phase->phase == "load";
    if (is_in_load_) load_began_ = event.at;
  }
  if (!is_in_load_) return;
  const int occurrence = ++occurrences_[event.type->kind_hash];
  const bool is_important = event.type->level >= sim::Level::info;
  if (is_important) outages_.on_fact(event, now(), *simulation_);
  // What the kernel reports of a fault is no step of the system.
  if (event.node_name.empty() || !is_recording() || event.kind().starts_with("fault.")) return;

  const auto state = is_important ? hash_without_numbers(event.type->state(event.fact)) : 0;
  if (auto* step = add(RunStep::Kind::event, event.node, event.kind(), state))
    step->occurrence = occurrence;
  if (!is_important) return;
  auto& node = context_of(event.node);
  node.last_event = event.type->kind_hash;
  node.last_at = now();
}

void StepRecorder::on_message(const sim::MessageEvent& message) {
  if (message.fate == sim::MessageFate::lost || message.from == message.to) return;
  const auto from = static_cast<std::uint64_t>(message.from.value());
  const auto to = static_cast<std::uint64_t>(message.to.value());
  streams_[hash_of_words({message.connection, to, from})].awaits_response = false;
  auto& stream = streams_[hash_of_words({message.connection, from, to})];
  stream.awaits_response = true;
  // To name a message costs more than to deliver it, so a series of equal ones is only sampled.
  constexpr int series = 8;
  if (++stream.repeats > series && stream.repeats % series != 0) return;
  const auto name = namer_(message.payload).name;
  const auto hash = hash64(name);
  if (std::exchange(stream.last_name, hash) != hash) stream.repeats = 0;
  if (name.empty()) return;  // a response

  const auto* earlier = std::exchange(last_streams_[hash_of_words({from, to, hash})], &stream);
  const bool is_retry = earlier != nullptr && earlier != &stream && stream.repeats == 0 &&
                        earlier->awaits_response && earlier->last_name == hash;
  if (auto* step =
          add(is_retry ? RunStep::Kind::retry : RunStep::Kind::request, message.from, name)) {
    step->peer = simulation_->node(message.to).name();
    step->sent = message.sent - load_began_;
  }
}

RunStep* StepRecorder::add(RunStep::Kind kind, sim::NodeId node, std::string_view name,
                           std::uint64_t detail) {
  const bool is_file = kind == RunStep::Kind::write || kind == RunStep::Kind::sync ||
                       kind == RunStep::Kind::file_change;
  const auto shape =
      is_file ? hash_without_numbers(name.substr(name.rfind('/') + 1)) : hash64(name);
  const auto& own = context_of(node);
  const auto at = now();
  // An older event says little about what the node is in the middle of.
  constexpr Duration recent = 100ms;
  const auto id = hash_of_words({static_cast<std::uint64_t>(kind), own.group, shape});
  const auto context = hash_of_words(
      {id, detail, at - own.last_at <= recent ? own.last_event : 0, outages_.any_at(at) ? 1U : 0U});
  const auto [position, is_new] = positions_.try_emplace(context, steps_.size());
  if (is_new) steps_.push_back({.kind = kind, .id = id, .context = context});
  auto& step = steps_[position->second];
  ++step.count;
  if (sim::keyed_value(simulation_->options().seed, context, step.count) % step.count != 0)
    return nullptr;
  step.name = name;
  step.node = simulation_->node(node).name();
  step.at = at;
  return &step;
}

StepRecorder::NodeContext& StepRecorder::context_of(sim::NodeId node) {
  const auto index = static_cast<std::size_t>(node.value());
  if (index >= nodes_.size()) nodes_.resize(index + 1);
  if (nodes_[index].group == 0) nodes_[index].group = hash64(simulation_->node(node).group());
  return nodes_[index];
}

}  // namespace logquake::scenario
