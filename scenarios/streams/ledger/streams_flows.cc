#include "scenarios/streams/ledger/streams_flows.h"

#include <set>
#include <utility>

#include "models/streams/facts.h"
#include "scenarios/streams/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

Outcome why_dropped(const streams::RecordDropped& dropped, bool has_key, sim::EventId fact) {
  const auto& clause = dropped.clause;
  const auto why = Phrase("Kafka Streams drops a record where {}", dropped.why);
  // These operators exist to drop: deduplication, versioned tables, a foreign key that is unset.
  if (clause == "S-PRO-8" || clause == "S-JOI-10" || (clause == "S-JOI-8" && has_key))
    return {Column::removed, causes::topology, why, fact};
  return {Column::lost, clause == "S-WIN-3" ? excuses::late_record : causes::null_record, why,
          fact};
}

using Node = streams::TopologyNode;

std::string cluster_topic(const std::string& application, const streams::Topology& topology,
                          const Node& source) {
  return topology.internal_topics().contains(source.topic) ? application + '-' + source.topic
                                                           : source.topic;
}

/// The first aggregate that the node's records reach before a table, which keeps only the last value
/// of each key. Operators have the names that Kafka Streams gives them.
std::string aggregate_after(const Node& node, const streams::Topology& topology) {
  if (node.name.starts_with("KTABLE-SOURCE") && node.kind == Node::Kind::processor) return {};
  if (node.name.starts_with("KSTREAM-TOTABLE")) return {};
  if (node.kind == Node::Kind::processor && !node.stores.empty() &&
      (node.name.find("-AGGREGATE") != std::string::npos ||
       node.name.find("-REDUCE") != std::string::npos))
    return node.name;
  const auto& nodes = topology.nodes();
  const bool is_repartition =
      node.kind == Node::Kind::sink && topology.internal_topics().contains(node.topic);
  for (auto at = static_cast<std::size_t>(&node - nodes.data()) + 1; at < nodes.size(); ++at) {
    const bool follows =
        contains(node.children, at) ||
        (is_repartition && nodes[at].kind == Node::Kind::source && nodes[at].topic == node.topic);
    if (auto found = follows ? aggregate_after(nodes[at], topology) : ""; !found.empty())
      return found;
  }
  return {};
}

/// Whether the node's records are written to a store that the join reads.
bool feeds_table_of(const Node& join, const Node& node, const streams::Topology& topology) {
  if (!node.only_reads_stores &&
      std::ranges::find_first_of(node.stores, join.stores) != node.stores.end())
    return true;
  return std::ranges::any_of(node.children, [&](std::size_t child) {
    return feeds_table_of(join, topology.nodes()[child], topology);
  });
}

/// The side of a stream-stream join that alone gets the source's records; null if there is none.
const Node* only_join_after(const Node& source, const streams::Topology& topology) {
  for (const auto* node = &source; node->children.size() == 1;) {
    const auto& child = topology.nodes()[node->children.front()];
    if (child.role.kind == streams::Role::Kind::stream_join) return &child;
    if (!node->stores.empty() && !node->only_reads_stores) break;
    node = &child;
  }
  return nullptr;
}

}  // namespace

void StreamsFlows::set_topology(const std::string& application, const streams::Topology& topology,
                                bool is_exactly_once) {
  topologies_[application] = &topology;
  for (auto& reader : readers_.all())
    reader.is_hidden |= reader.options().to == "streams " + application;
  for (const auto& node : topology.nodes()) {
    if (node.role.kind == streams::Role::Kind::stream_join)
      join_sides_.insert_or_assign({application, node.name}, JoinSide{node.role});
  }
  for (const auto& node : topology.nodes()) {
    if (node.kind != Node::Kind::source) continue;
    if (const auto* join = only_join_after(node, topology))
      join_sides_.at({application, join->name})
          .own_topics.insert(cluster_topic(application, topology, node));
    auto& reader = readers_.add({report::PipelineStage::stream, Phrase("streams {}", application),
                                 application, cluster_topic(application, topology, node)});
    reader.is_transactional = is_exactly_once;
    reader.reads_committed = is_exactly_once;
    reader.is_hidden = false;
    reader.aggregate = aggregate_after(node, topology);
  }
}

std::string StreamsFlows::topic_with_key_elsewhere(const Task& task, const std::string& join,
                                                   const PartitionRecords& own, std::int64_t key) {
  const auto& topology = *topologies_.at(task.application);
  const auto step = std::ranges::find(topology.nodes(), join, &Node::name);
  for (const auto& node : topology.nodes()) {
    if (step == topology.nodes().end() || node.kind != Node::Kind::source ||
        !feeds_table_of(*step, node, topology))
      continue;
    auto topic = cluster_topic(task.application, topology, node);
    std::set<std::int32_t> holders;
    for (const auto& records : readers_.topics().partitions()) {
      if (records.topic != topic) continue;
      auto& [indexed, live] = keys_[records.id];
      for (indexed = std::max(indexed, records.begin()); indexed < records.end(); ++indexed) {
        live.insert(records[indexed].key);
        if (records[indexed].value == 0) live.erase(records[indexed].key);
      }
      if (live.contains(key)) holders.insert(records.name.partition);
    }
    if (!holders.empty() && !holders.contains(own.name.partition)) return topic;
  }
  return {};
}

std::optional<Outcome> StreamsFlows::why_unmatched(const streams::RecordUnmatched& fact,
                                                   const Task& task,
                                                   const PartitionRecords& records,
                                                   sim::EventId id) {
  const auto number = records.latest_at(task.offset);
  const auto key = number == no_record ? 0 : records[number].key;
  const auto table =
      fact.is_join && key != 0 ? topic_with_key_elsewhere(task, fact.node, records, key) : "";
  const auto size_of = [this](const std::string& topic) {
    return std::ranges::count(readers_.topics().partitions(), topic, &PartitionRecords::topic);
  };
  if (!table.empty())
    return Outcome{
        fact.has_effect ? Column::stale : Column::lost,
        size_of(table) == size_of(records.topic) ? causes::other_partitioner
                                                 : excuses::not_copartitioned,
        Phrase("{} found no row, because {} has their keys in other partitions", fact.node, table),
        id};
  if (fact.has_effect) return std::nullopt;
  return Outcome{Column::removed, causes::topology, Phrase("they have no match in {}", fact.node),
                 id};
}

void StreamsFlows::on_fact(const sim::TraceEvent& event) {
  work_.on_fact(event);
  if (!work_->is_held()) apply(event);
  for (const auto& commit : work_->just_committed()) apply(commit);
}

// S-INV-17: what a transaction has processed counts, whichever offsets it has.
void StreamsFlows::apply(const CommittedWork::Commit& commit) {
  std::set<kafka::TopicPartition> partitions;
  for (const auto& step : commit.steps) {
    apply(step.event);
    if (const auto* taken = step.event.as<streams::RecordTaken>())
      partitions.insert(taken->partition);
  }
  for (const auto& partition : partitions)
    readers_.visit(commit.application, partition,
                   [&](TopicReader& reader, const PartitionRecords& records) {
                     reader.add_to_transaction(records, INT64_MAX, commit.transaction->began);
                     reader.commit_transaction(records, *commit.transaction);
                   });
}

void StreamsFlows::apply(const sim::TraceEvent& event) {
  using Records = const PartitionRecords&;
  if (const auto* taken = event.as<streams::RecordTaken>()) {
    auto& task = tasks_.at(taken->life);
    task.partition = task.last_partition = taken->partition;
    task.offset = taken->offset;
    readers_.visit(task.application, task.partition, [&](TopicReader& reader, Records records) {
      reader.process(records, task.offset);
    });
  } else if (const auto* dropped = event.as<streams::RecordDropped>()) {
    auto& task = tasks_.at(dropped->life);
    readers_.visit(task.application, std::exchange(task.partition, {}),
                   [&](TopicReader& reader, Records records) {
                     const auto number = records.latest_at(task.offset);
                     const bool has_key = number != no_record && records[number].key != 0;
                     reader.drop(records, task.offset, why_dropped(*dropped, has_key, event.id),
                                 true);
                   });
  } else if (const auto* unmatched = event.as<streams::RecordUnmatched>()) {
    const auto& task = tasks_.at(unmatched->life);
    readers_.visit(task.application, task.partition, [&](TopicReader& reader, Records records) {
      if (const auto why = why_unmatched(*unmatched, task, records, event.id))
        reader.drop(records, task.offset, *why, true);
    });
  } else if (const auto* assigned = event.as<streams::TaskAssigned>()) {
    tasks_.insert_or_assign(assigned->life, Task{assigned->application});
  } else {
    follow_joins(event);
  }
}

void StreamsFlows::follow_joins(const sim::TraceEvent& event) {
  const auto* saw = event.as<streams::OperatorSaw>();
  const auto* paired = event.as<streams::RecordsPaired>();
  if (join_sides_.empty() || (saw == nullptr && paired == nullptr)) return;
  const auto& task = tasks_.at(saw != nullptr ? saw->life : paired->life);
  const auto found =
      join_sides_.find({task.application, saw != nullptr ? saw->node : paired->node});
  if (found == join_sides_.end() || task.last_partition.empty()) return;
  const auto& side = found->second;
  auto& join = joins_[{task.application, side.role.name}];
  readers_.visit(task.application, task.last_partition,
                 [&](TopicReader& reader, const PartitionRecords& records) {
                   if (saw == nullptr) return join.pair(*paired, records);
                   const auto number = side.own_topics.contains(records.topic)
                                           ? reader.fetched_at(records, task.offset)
                                           : no_record;
                   join.see(*saw, side.role, {&reader, &records, number}, event.id);
                 });
}

}  // namespace logquake::scenario::ledger
