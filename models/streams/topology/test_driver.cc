#include "models/streams/topology/test_driver.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/check.h"
#include "sim/base/contains.h"

namespace logquake::streams {

TopologyTestDriver::TopologyTestDriver(Topology topology, TestDriverOptions options)
    : topology_(std::move(topology)), wall_clock_(options.wall_clock) {
  const auto checked = topology_.check();
  LOGQUAKE_CHECK(checked.ok(), checked.error().message);
  Stores stores;
  for (const auto& [name, spec] : topology_.stores())
    stores[name] = &stores_.try_emplace(name, spec).first->second;
  SubTopology whole;
  for (const auto& node : topology_.nodes()) {
    whole.nodes.push_back(whole.nodes.size());
    if (node.kind == TopologyNode::Kind::source) sources_.insert(node.topic);
    for (const auto& store : node.stores) {
      if (!contains(whole.stores, store)) whole.stores.push_back(store);
    }
  }
  TaskHost& host = *this;
  task_ = std::make_unique<Task>(topology_, std::move(whole), std::move(stores), host,
                                 TaskOptions{.cache_bytes = options.cache_bytes}, wall_clock_);
}

bool TopologyTestDriver::take_in(const std::string& topic, const Record& record) {
  if (sources_.contains(topic)) {
    task_->inputs().add({topic, 0, record});
    return true;
  }
  for (auto& [name, store] : stores_) {
    if (store.spec().global_topic != topic) continue;
    if (record.key) store.restore(*record.key, record.value, record.timestamp);
    return true;
  }
  return false;
}

Status TopologyTestDriver::pipe_input(const std::string& topic, Record record) {
  if (record.timestamp < 0) return Error{ErrorCode::invalid_argument, "Invalid timestamp"};
  if (!take_in(topic, record)) return Error{ErrorCode::not_found, "Unknown topic: " + topic};
  return complete_work();
}

Status TopologyTestDriver::advance_wall_clock_time(Duration by) {
  wall_clock_ += by / 1ms;
  task_->punctuate(PunctuationType::wall_clock_time, wall_clock_);
  commit();
  return complete_work();
}

void TopologyTestDriver::send(const std::string& topic, const Record& record) {
  sent_.push_back({topic, record});
}

void TopologyTestDriver::commit() {
  task_->flush();
  for (auto& output : std::exchange(sent_, {})) {
    take_in(output.topic, output.record);
    if (!topology_.internal_topics().contains(output.topic)) outputs_.push_back(std::move(output));
  }
}

Status TopologyTestDriver::complete_work() {
  constexpr int most = 1'000'000;  // chosen: Java would go on for ever
  for (int done = 0; !task_->inputs().is_empty() && !task_->failure(); ++done) {
    if (done == most)
      return Error{ErrorCode::invalid_argument, "one record has led to a million more: a circle?"};
    task_->process(task_->inputs().take(), wall_clock_);
    task_->punctuate(PunctuationType::stream_time, wall_clock_);
    commit();
  }
  if (task_->failure()) return Error{ErrorCode::invalid_argument, *task_->failure()};
  return {};
}

std::vector<Record> TopologyTestDriver::read_output(const std::string& topic) {
  std::vector<Record> records;
  for (const auto& output : outputs_) {
    if (output.topic == topic) records.push_back(output.record);
  }
  std::erase_if(outputs_, [&topic](const Output& output) { return output.topic == topic; });
  return records;
}

std::vector<TopologyTestDriver::Output> TopologyTestDriver::read_outputs() {
  return std::exchange(outputs_, {});
}

StateStore* TopologyTestDriver::state_store(const std::string& name) {
  const auto found = stores_.find(name);
  return found == stores_.end() ? nullptr : &found->second;
}

}  // namespace logquake::streams
