#include "scenarios/platform/world/step_dispatch.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Loads StepDispatch::loads_of(StepClients::Kind kind) const {
  if (kind == StepClients::Kind::producer) return cluster_.producers();
  return kind == StepClients::Kind::consumer ? cluster_.consumers() : stores_.clients();
}

std::shared_ptr<const StepResult> StepDispatch::begin(const ClientCall& step) {
  const auto clients = clients_for(step, plan_).value();
  const auto task = std::make_shared<ClientTask>(step, simulation_.now());
  std::vector<std::string> down;
  for (const auto number : clients.numbers) {
    const auto* node = simulation_.find_node(clients.node(number));
    if (node == nullptr || simulation_.state_of(node->id()) == sim::Simulation::NodeState::down) {
      down.push_back(clients.node(number));
    } else if (clients.kind == StepClients::Kind::administrator) {
      administrator_.begin(task);
    } else {
      loads_of(clients.kind).at(number)->inbox->add(task);
    }
  }
  if (down.size() == clients.numbers.size())
    task->result = {StepStatus::failed,
                    format("{} {} down", joined(down), down.size() == 1 ? "is" : "are")};
  return {task, &task->result};
}

void StepDispatch::set_working(bool is_working) {
  using enum StepClients::Kind;
  for (const auto kind : {producer, consumer, sql}) {
    for (const auto& load : loads_of(kind)) load->inbox->set_working(is_working);
  }
}

Loads StepDispatch::writers() const {
  auto all = cluster_.producers();
  std::ranges::move(stores_.clients(), std::back_inserter(all));
  return all;
}

bool StepDispatch::has_unused_writer() const {
  const auto all = writers();
  // A writer whose every attempt met a fault has written nothing either.
  return all.empty() ? !has_written() : std::ranges::any_of(all, [](const auto& each) {
    return !each->inbox->was_used() || each->done_so_far == 0;
  });
}

std::optional<std::vector<Phrase>> StepDispatch::idle_writers() const {
  const auto writers = this->writers();
  const auto used =
      std::ranges::count_if(writers, [](const auto& load) { return load->inbox->was_used(); });
  if (used == std::ssize(writers)) return std::nullopt;
  if (used == 0 && !administrator_.has_written())
    return std::vector{Phrase("nothing was tested: no step wrote a record or a row")};
  auto lines = stores_.idle();
  for (std::size_t at = 0; at < cluster_.producers().size(); ++at) {
    const auto& producer = *cluster_.producers()[at];
    if (producer.inbox->was_used() && producer.done_so_far == 0)
      lines.push_back(Phrase("no record for {} was acknowledged: {}", plan_.produce[at].topic,
                             producer.trouble));
  }
  return lines;
}

}  // namespace logquake::scenario
