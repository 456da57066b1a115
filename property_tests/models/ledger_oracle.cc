#include "property_tests/models/ledger_oracle.h"

#include <algorithm>
#include <optional>

#include "harness/scenario/run_facts.h"
#include "models/broker/replication_facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/database/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "models/queue/facts.h"
#include "models/services/facts.h"
#include "models/streams/facts.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/services/facts.h"
#include "sim/disk/disk.h"
#include "sim/node.h"

namespace logquake::property {
namespace {

void tally(OracleCounts& counts, std::int64_t times) {
  ++(times == 0 ? counts.missing : times == 1 ? counts.once : counts.repeated);
}

template <class Visit>
void visit_values(ByteView bytes, Visit visit) {
  const auto segment = kafka::wire::split(bytes).value();
  for (const auto& view : segment.batches) {
    const auto batch = kafka::wire::decode(view.bytes).value();
    for (const auto& each : batch.records)
      visit(kafka::client::digest_of(each.record.value),
            view.header.base_offset + each.offset_delta);
  }
}

std::string cell(const database::RowImage& row, const std::string& column) {
  return std::ranges::find(row, column, &database::ColumnImage::column)->value.value_or("NULL");
}

/// By id. Empty where the table does not exist.
std::multimap<std::string, std::string> rows_in(const database::Engine& engine,
                                                const std::string& table) {
  std::multimap<std::string, std::string> rows;
  const auto tables = engine.tables();
  if (!tables.contains(table)) return rows;
  for (const auto& [key, row] : engine.committed_rows(*tables.at(table)))
    rows.emplace(cell(row, "id"), cell(row, "owner") + "," + cell(row, "amount"));
  return rows;
}

}  // namespace

std::ostream& operator<<(std::ostream& out, const OracleCounts& counts) {
  return out << counts.once << " once, " << counts.repeated << " repeated, " << counts.wrong
             << " wrong, " << counts.missing << " missing";
}

void LedgerOracle::watch(sim::Simulation& simulation) {
  simulation.trace().subscribe([this, &simulation](const sim::TraceEvent& event) {
    on_record_fact(event);
    on_other_fact(event);
    const auto* began = event.as<scenario::PhaseBegan>();
    if (began == nullptr || began->phase == "load" || began->phase == "healing") return;
    count_topics(simulation);
    count_tables();
    count_queue();
  });
}

void LedgerOracle::on_record_fact(const sim::TraceEvent& event) {
  const std::string node(event.node_name);
  const auto process = [&](const std::string& reader, const kafka::TopicPartition& partition,
                           std::int64_t offset) {
    const auto value = fetched_[{node, partition, offset}];
    ++processed_[reader][value];
    return value;
  };
  if (const auto* sent = event.as<kafka::client::RecordAcknowledged>()) {
    if (sent->partition.topic == "orders") acknowledged_.push_back(sent->value_digest);
  } else if (const auto* led = event.as<kafka::BecameLeader>()) {
    auto& leader = leaders_[led->partition];
    if (led->epoch.value() >= leader.first) leader = {led->epoch.value(), node};
  } else if (const auto* got = event.as<kafka::client::RecordDelivered>()) {
    fetched_[{node, got->partition, got->offset.value()}] = got->value_digest;
    if (got->group == "billing") ++processed_["polls of billing"][got->value_digest];
  } else if (const auto* done = event.as<scenario::RecordProcessed>()) {
    process("group billing", done->partition, done->offset.value());
  } else if (const auto* handled = event.as<services::RecordHandled>()) {
    if (handled->outcome == "done") process("service mail", handled->partition, handled->offset);
  } else if (const auto* taken = event.as<streams::RecordTaken>()) {
    taken_[taken->life] = process("streams counter", taken->partition, taken->offset);
  } else if (const auto* dropped = event.as<streams::RecordDropped>()) {
    --processed_["streams counter"][taken_[dropped->life]];
  }
}

void LedgerOracle::on_other_fact(const sim::TraceEvent& event) {
  if (const auto* started = event.as<database::ServerStarted>()) {
    engines_[std::string(event.node_name)] = started->engine;
  } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
    if (cleaned->partition.topic != "orders") return;
    visit_values(cleaned->input, [&](std::int64_t value, kafka::Offset offset) {
      for (const auto& [first, last] : cleaned->removed) {
        if (first <= offset && offset <= last) compacted_[value].insert(offset.value());
      }
    });
  } else if (const auto* inserted = event.as<database::RowInserted>()) {
    if (inserted->table == "shop.items" && event.node_name == "database-1")
      ids_.insert(inserted->key);
  } else if (const auto* answered = event.as<queue::PublishAnswered>()) {
    if (answered->answer == "ack") confirmed_.insert(answered->body);
  } else if (const auto* processed = event.as<scenario::MessageProcessed>()) {
    ++received_[processed->body];
  }
}

OracleCounts LedgerOracle::count_orders(const Times& times) const {
  OracleCounts counts;
  for (const auto value : acknowledged_) tally(counts, times.contains(value) ? times.at(value) : 0);
  return counts;
}

void LedgerOracle::count_topics(sim::Simulation& simulation) {
  for (const auto* reader :
       {"group billing", "polls of billing", "service mail", "streams counter"})
    counts_[reader] = count_orders(processed_[reader]);
  Times stored;
  auto written = compacted_;
  for (const auto& [partition, leader] : leaders_) {
    if (partition.topic != "orders") continue;
    auto& node = *simulation.find_node(leader.second);
    if (simulation.state_of(node.id()) == sim::Simulation::NodeState::down) return;
    for (const auto& path : node.disk().list("")) {
      if (!path.ends_with(".log") || path.find(format("/{}/", partition)) == std::string::npos)
        continue;
      const auto bytes = node.disk().open(path, sim::Open::existing).value().read_all().value();
      visit_values(bytes, [&](std::int64_t value, kafka::Offset offset) {
        ++stored[value];
        written[value].insert(offset.value());
      });
    }
  }
  for (const auto& [value, offsets] : written) {
    if (offsets.size() > 1) stored[value] = 2;  // compaction does not undo a duplicate
  }
  counts_["topic orders"] = count_orders(stored);
}

void LedgerOracle::count_tables() {
  const auto primary = engines_["database-1"].lock();
  if (!primary) return;
  const auto source = rows_in(*primary, "shop.items");
  const auto compare = [&source](const auto& target, const std::set<std::string>& ids) {
    OracleCounts counts;
    for (const auto& id : ids) {
      const auto [first, last] = target.equal_range(id);
      const auto row = source.find(id);
      const auto is_same = [&](const auto& copy) {
        return row != source.end() && copy.second == row->second;
      };
      if (first != last && std::none_of(first, last, is_same)) {
        ++counts.wrong;
      } else {
        tally(counts, row == source.end() ? 1 : std::distance(first, last));
      }
    }
    return counts;
  };
  if (const auto warehouse = engines_["dwh"].lock())
    counts_["table copy.items"] = compare(rows_in(*warehouse, "copy.items"), ids_);
  if (const auto replica = engines_["replica"].lock()) {
    const auto target = rows_in(*replica, "shop.items");
    std::set<std::string> live;
    for (const auto* rows : {&source, &target}) {
      for (const auto& [id, row] : *rows) live.insert(id);
    }
    counts_["replica"] = compare(target, live);
  }
}

void LedgerOracle::count_queue() {
  for (const auto& body : confirmed_) tally(counts_["its consumers"], received_[body]);
}

}  // namespace logquake::property
