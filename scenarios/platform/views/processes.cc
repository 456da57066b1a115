#include "scenarios/platform/views/processes.h"

#include <algorithm>

#include "harness/scenario/run_facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/storage_facts.h"
#include "models/database/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"
#include "sim/disk/page_cache.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::traffic {

void Processes::on_fact(const sim::TraceEvent& event) {
  constexpr Duration write_back = sim::PageCache::write_back;
  if (const auto* started = event.as<ProgramStarted>()) {
    const std::string machine(event.node_name);
    latest_[machine] = all_.size();
    all_.push_back({all_.size(), started->program, machine});
  } else if (const auto* exited = event.as<ProgramExited>()) {
    end(event.node_name, exited->was_stopped ? Phrase("was stopped") : "exited", event);
  } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
    end(crashed->node, Phrase("was killed"), event);
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    end(dark->node, Phrase("lost power"), event);
    last_power_loss_[dark->node] = event.at;
  } else if (const auto* lost = event.as<ProgramLostFiles>()) {
    for (auto& process : all_) {
      if (process.machine != event.node_name || process.is_running() ||
          !process.unsynced_files.empty() ||
          process.ended_at + write_back < last_power_loss_[process.machine])
        continue;
      process.unsynced_files = lost->files;
      process.unsynced_fact = event.id;
    }
  } else if (const auto* stored = event.as<kafka::OffsetCommitted>()) {
    committed_[{stored->group, stored->partition}] = stored->offset.value();
  } else if (const auto* phase = event.as<PhaseBegan>()) {
    if (phase->phase == "healing") healed_at_ = event.at;
  } else if (event.as<sim::FaultStruck>() != nullptr) {
    has_had_faults_ = true;
  } else if (const auto* process = on(event.node_name)) {
    on_traffic(all_[process->number], event);
  }
}

void Processes::on_traffic(Process& process, const sim::TraceEvent& event) {
  if (const auto* started = event.as<FetchStarted>()) {
    auto& reading = process.readings[started->partition];
    if (started->offset != reading.next) reading = {started->offset, started->offset};
  } else if (const auto* fetched = event.as<Fetched>()) {
    process.readings[fetched->partition].next = fetched->last_offset + 1;
  } else if (const auto* commit = event.as<CommitSent>()) {
    process.readings[commit->partition].committing = commit->offset;
  } else if (const auto* found = event.as<OffsetFetched>()) {
    committed_[{found->group, found->partition}] = found->offset;
  } else if (const auto* added = event.as<CommitAcknowledged>()) {
    if (added->is_transactional)
      in_transaction_[process.number][{added->group, added->partition}] = added->offset;
  } else if (const auto* ended = event.as<TransactionEnded>()) {
    // A coordinator that finds the marker while it loads records no commit.
    for (const auto& [key, offset] : std::exchange(in_transaction_[process.number], {})) {
      if (ended->commits) committed_[key] = std::max(committed_[key], offset);
    }
  } else if (const auto* sent = event.as<ProduceSent>()) {
    const auto header = kafka::wire::read_header(sent->batch.view());
    if (header && !header->is_transactional)
      batches_[{sent->partition, header->crc}] = process.number;
  } else if (const auto* file = event.as<ProgramWroteOutsideVolumes>()) {
    if (process.reset_file.empty() && !file->path.ends_with(".log"))
      process.reset_file = file->path;
  } else if (const auto* connected = event.as<Connected>()) {
    connections_[{connected->server, connected->connection}] = process.number;
  }
}

void Processes::end(std::string_view machine, Phrase how, const sim::TraceEvent& event) {
  // A database server numbers its connections anew after a restart.
  std::erase_if(connections_, [machine](const auto& each) { return each.first.first == machine; });
  const auto* latest = on(machine);
  if (latest == nullptr || !latest->is_running()) return;
  auto& process = all_[latest->number];
  process.ending = std::move(how);
  process.end_fact = event.id;
  process.ended_at = event.at;
}

const Process* Processes::on(std::string_view machine) const {
  const auto found = latest_.find(machine);
  return found == latest_.end() ? nullptr : &all_[found->second];
}

const Process* Processes::writer_of(const sim::TraceEvent& event) const {
  const auto look_up = [this]<class Map>(const Map& writers, const typename Map::key_type& key) {
    const auto found = writers.find(key);
    return found == writers.end() ? nullptr : &all_[found->second];
  };
  if (const auto* appended = event.as<kafka::BatchAppended>(); appended && appended->as_leader)
    return look_up(batches_, {appended->partition, appended->digest});
  if (const auto* commit = event.as<database::TransactionCommitted>(); commit && commit->rows > 0)
    return look_up(connections_, {std::string(event.node_name), commit->connection});
  return nullptr;
}

std::int64_t Processes::committed(const std::string& group,
                                  const kafka::TopicPartition& partition) const {
  const auto found = committed_.find({group, partition});
  return found == committed_.end() ? -1 : found->second;
}

Instant Processes::due_until(Instant now) const {
  return now - std::min<Duration>((now - healed_at_.value_or(now)) / 2, 1min);
}

}  // namespace logquake::scenario::traffic
