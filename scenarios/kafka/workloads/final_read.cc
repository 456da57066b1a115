#include "scenarios/kafka/workloads/final_read.h"

#include <utility>
#include <vector>

#include "models/client/consumer.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {
namespace {

constexpr Duration look_interval = 100ms;  // chosen: as often as the runner looks
// What was acknowledged under acks=1 is committed a fetch later. Chosen: twice the longest wait of one.
constexpr Duration quiet_time = 1s;

using PartitionEnds = std::map<kafka::TopicPartition, kafka::Offset>;

/// Polls until nothing comes any more, and all partitions are read to their ends.
kafka::Outcome<PartitionEnds> read_to_the_end(kafka::Consumer& consumer,
                                              const PartitionEnds& committed) {
  std::vector<kafka::TopicPartition> partitions;
  for (const auto& [partition, end] : committed) partitions.push_back(partition);
  if (partitions.empty()) return committed;
  if (auto assigned = consumer.assign(partitions); !assigned) return assigned.error();
  while (true) {
    const auto records = consumer.poll(quiet_time);
    if (!records) return records.error();
    if (!records->empty()) continue;
    auto ends = consumer.end_offsets(partitions);
    if (!ends) return ends;
    bool is_read = true;
    for (const auto& [partition, end] : *ends) {
      if (end < committed.at(partition)) {
        return kafka::Error{kafka::ErrorCode::offset_not_available,
                            format("the reported end offset of {} is {}, below {}", partition, end,
                                   committed.at(partition))};
      }
      const auto position = consumer.position(partition);
      is_read = is_read && position && *position >= end;
    }
    if (is_read) return ends;
  }
}

kafka::Outcome<PartitionEnds> read_afresh(sim::Node& node, const FinalRead& read) {
  auto consumer = kafka::Consumer::create(node, {{"bootstrap.servers", read.bootstrap_servers},
                                                 {"client.id", std::string(final_reader)},
                                                 {"allow.auto.create.topics", "false"},
                                                 {"auto.offset.reset", "earliest"},
                                                 {"request.timeout.ms", "5000"}});
  auto ends = read_to_the_end(*consumer, read.partitions());
  consumer->close();
  return ends;
}

}  // namespace

sim::Program final_read_client(FinalRead read, std::shared_ptr<Progress> progress) {
  return [read = std::move(read), progress = std::move(progress)](sim::Node& node) {
    while (!progress->is_finished) {
      node.sleep_for(look_interval);
      if (!read.may_begin()) continue;
      const auto ends = read_afresh(node, read);
      if (!ends) {
        progress->trouble = to_string(ends.error());
        continue;
      }
      for (const auto& [partition, end] : *ends) node.record(PartitionRead{partition, end});
      progress->is_finished = true;
    }
    node.sleep_for(sim::forever);
  };
}

}  // namespace logquake::scenario
