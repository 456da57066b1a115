#include "scenarios/kafka/world/platform.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

Platform::Platform(sim::Simulation& on, const ServersWorld& world)
    : simulation(on),
      servers_(world),
      worlds_{&world},
      view_(sim::SharedView<ClusterView>().fed_by(on.trace())),
      client_troubles_(sim::SharedView<ClientTroubles>().fed_by(on.trace())) {}

void Platform::add_node(const std::string& name, sim::Program program) const {
  simulation.add_node(name, [worlds = worlds_, is_ready = is_ready_,
                             program = std::move(program)](sim::Node& node) {
    while (!*is_ready && !std::ranges::all_of(worlds, &World::is_ready)) node.sleep_for(100ms);
    *is_ready = true;
    program(node);
  });
}

std::shared_ptr<Progress> Platform::add_client(
    const std::string& group, const std::function<void(sim::Node&, Progress&)>& load) {
  auto progress = std::make_shared<Progress>();
  simulation.add_node(format("{}-{}", group, ++clients_[group]), [progress, load](sim::Node& node) {
    if (!progress->is_finished) load(node, *progress);
    progress->is_finished = true;
    for (;;) node.sleep_for(1h);  // a program that returned would be started again
  });
  return progress;
}

std::optional<Pending> Platform::lag_of(const std::string& group, const std::string& topic) const {
  const auto& partitions = view_->partitions();
  for (auto at = partitions.lower_bound({topic, 0});
       at != partitions.end() && at->first.topic == topic; ++at) {
    const auto& [name, state] = *at;
    const auto handled = handled_.find({group, name});
    const auto done = std::max({state.log_start.value(), view_->committed(group, name).value(),
                                handled == handled_.end() ? 0 : handled->second});
    if (view_->transactions().next_visible(name, kafka::Offset(done)) < state.log_end)
      return Pending{
          .line = Phrase("group {} has committed offset {} of {} in {} (consumer lag {})", group,
                         done, state.log_end, name, state.log_end.value() - done),
          .partition = to_string(name)};
  }
  return {};
}

std::optional<DeadEnd> Platform::dead_end_of(const std::string& group,
                                             const std::vector<std::string>& nodes,
                                             const std::set<std::string>& gone) const {
  if (std::ranges::all_of(nodes, [&gone](const auto& node) { return gone.contains(node); }))
    return dead_end({}, excuses::client_is_gone, Phrase("its instances are permanently down"),
                    {report::group_scope(group)});
  return client_troubles_->commit_loop(group, {}, client_troubles_->transactional_ids_of(nodes));
}

bool Platform::is_at_rest() const {
  // A new leader gives out less than was committed until all its followers have fetched.
  const auto is_readable = [](const auto& each) {
    return each.second.readable >= each.second.high_watermark;
  };
  return std::ranges::all_of(worlds_, &World::load_done) &&
         std::ranges::all_of(worlds_, &World::is_settled) &&
         std::ranges::all_of(view_->partitions(), is_readable);
}

void Platform::note_offset(const std::string& group, const kafka::TopicPartition& partition,
                           std::int64_t offset) {
  handled_[{group, partition}] = offset;
}

}  // namespace logquake::scenario
