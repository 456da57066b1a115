#include "scenarios/platform/world/step_dispatch.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Loads StepDispatch::loads_of(StepClients::Kind kind) const {
  if (kind == StepClients::Kind::producer) return cluster_.producers();
  if (kind == StepClients::Kind::sharer) return sharers_;
  return kind == StepClients::Kind::consumer ? cluster_.consumers() : stores_.clients();
}

void StepDispatch::start_load() {
  if (plan_.has_former_defaults) return;
  for (const auto& load : cluster_.consumers()) load->inbox->unread.emplace();
  for (const auto& group : plan_.groups_read_by_test)
    leave_to_test(members_of(group, plan_).value());
}

void StepDispatch::add_sharer(const std::shared_ptr<Progress>& member) {
  member->inbox = std::make_shared<ClientInbox>();
  sharers_.push_back(member);
}

void StepDispatch::leave_to_test(const StepClients& members) const {
  for (const auto number : members.numbers)
    loads_of(members.kind).at(number)->inbox->is_read_by_test = true;
}

Status StepDispatch::aim_at_holders(ClientTask& task, StepClients& clients) const {
  const auto record = position_in(task.step).value();
  const auto& [partition, position] = *record.begin();
  std::erase_if(clients.numbers, [&](std::size_t number) {
    const auto& holds = sharers_.at(number)->inbox->holds;
    return !holds || !holds(partition, position.offset.value());
  });
  task.positions = {{.offsets = record}};
  if (!clients.numbers.empty()) return {};
  return Error{ErrorCode::not_found,
               format("no member of {} has offset {} of {} to acknowledge; that takes `consume` "
                      "with share.acknowledgement.mode=explicit",
                      task.step.subject, position.offset, partition)};
}

Status StepDispatch::aim(ClientTask& task, StepClients& clients) const {
  const auto& step = task.step;
  if (step.verb == "acknowledge") return aim_at_holders(task, clients);
  const auto position = position_in(step);
  const bool sends_offsets = step.verb == "send-offsets";
  if (!position && !sends_offsets) return {};
  const auto& group = sends_offsets ? step.options.at("group") : step.subject;
  const auto members = members_of(group, plan_).value();
  for (const auto number : members.numbers) {
    const auto& positions = cluster_.consumers().at(number)->inbox->positions;
    if (!positions) continue;
    auto member = positions();
    if (!position) {
      task.positions.push_back(std::move(member));
    } else if (contains(member.assignment, position->begin()->first)) {
      member.offsets = *position;
      task.positions = {std::move(member)};
      if (!sends_offsets) clients.numbers = {number};
    }
  }
  if (!task.positions.empty()) return {};
  return Error{ErrorCode::not_found,
               position
                   ? format("no modelled member of {} is assigned {}; `consume` joins the group",
                            group, position->begin()->first)
                   : format("every member of {} is down", group)};
}

std::shared_ptr<const StepResult> StepDispatch::begin(const ClientCall& step) {
  auto clients = clients_for(step, plan_).value();
  const auto task = std::make_shared<ClientTask>(step, simulation_.now());
  if (const auto aimed = aim(*task, clients); !aimed)
    return std::make_shared<StepResult>(StepStatus::failed, aimed.error().message);
  task->returns_unread = step.verb == "consume" && !plan_.has_former_defaults;
  if (task->returns_unread) leave_to_test(clients);
  if (step.verb == "poll") {
    std::erase_if(clients.numbers, [members = loads_of(clients.kind)](std::size_t number) {
      return members.at(number)->inbox->is_read_by_test;
    });
    if (clients.numbers.empty()) return std::make_shared<StepResult>();
  }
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
  for (const auto kind : {producer, consumer, sql, sharer}) {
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
