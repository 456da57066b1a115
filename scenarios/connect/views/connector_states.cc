#include "scenarios/connect/views/connector_states.h"

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/common/nodes.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

// Besides these, each task and each polled table is a part of its link.
const std::string instance_part = "connector";
const std::string database_part = "database";
const std::string producer_part = "producer";

std::string table_part(const std::string& table) {
  return "table " + (table == connect::own_query ? "" : table);
}

}  // namespace

void ConnectorStates::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<connect::TaskStarted, connect::TaskStopped, sim::NodeCrashed,
                     sim::NodeLostPower, sim::NodeExited, connect::ConnectorStarted,
                     connect::ConnectorRemoved, connect::TasksCommitted, connect::RecordProduced,
                     connect::SinkPutCompleted, connect::QueryStarted, connect::TaskFailed,
                     connect::ConnectorFailed, connect::SinkPutRetried, connect::QueryRetried,
                     connect::DatabaseUnreachable, connect::CaptureInterrupted,
                     connect::SlotUnavailable, connect::SlotAcquired, connect::SendFailed,
                     connect::TablesListed>();
  if (note_success(event)) return;
  if (const auto* task = event.as<connect::TaskStarted>()) {
    workers_[{task->connector, task->task}] = event.node_name;
    history_.start(task->connector, std::to_string(task->task));
    end_queries(task->connector);
  } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
    if (auto& worker = workers_[{stopped->connector, stopped->task}]; worker == event.node_name)
      worker.clear();
  } else if (const auto node = machine_lost(event); !node.empty()) {
    for (auto& [id, worker] : workers_) {
      if (worker == node) worker.clear();
    }
  } else if (const auto* started = event.as<connect::ConnectorStarted>()) {
    history_.start(started->connector, instance_part);
  } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
    history_.remove(removed->connector);
    end_queries(removed->connector);
  } else if (const auto* committed = event.as<connect::TasksCommitted>()) {
    // A task beyond the new number is not started again.
    for (auto gone = committed->tasks; workers_.erase({committed->connector, gone}) > 0; ++gone) {
      history_.start(committed->connector, std::to_string(gone));
      history_.succeed(committed->connector, std::to_string(gone));
    }
  } else {
    note_error(event);
  }
}

void ConnectorStates::end_queries(const std::string& connector) {
  std::erase_if(failing_queries_,
                [&connector](const auto& each) { return each.first == connector; });
}

bool ConnectorStates::note_success(const sim::TraceEvent& event) {
  const auto moved_data = [this](const auto& fact) {
    if (!history_.has_had_errors()) return;
    history_.succeed(fact.connector, std::to_string(fact.task));
    for (const auto* part : {&instance_part, &database_part, &producer_part})
      history_.succeed(fact.connector, *part);
  };
  if (const auto* produced = event.as<connect::RecordProduced>()) {
    moved_data(*produced);
  } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    moved_data(*put);
  } else if (const auto* acquired = event.as<connect::SlotAcquired>()) {
    history_.succeed(acquired->connector, database_part);
  } else if (const auto* query = event.as<connect::QueryStarted>()) {
    if (!history_.has_had_errors()) return true;
    history_.succeed(query->connector, database_part);
    history_.succeed(query->connector, table_part(query->table));
    failing_queries_.erase({query->connector, table_part(query->table)});
  } else {
    return false;
  }
  return true;
}

void ConnectorStates::note_error(const sim::TraceEvent& event) {
  using enum report::LinkState;
  const auto set = [&](const auto& fact, const std::string& part, report::LinkState state,
                       Phrase error) {
    history_.set_error(fact.connector, part, state, std::move(error), event);
  };
  const auto set_task = [&](const auto& fact, const std::string& part, report::LinkState state,
                            const Phrase& what) {
    set(fact, part, state,
        Phrase("task {}-{} {}: {}", fact.connector, fact.task, what, fact.reason));
  };
  if (const auto* task = event.as<connect::TaskFailed>()) {
    // A zombie fails on its old worker while its successor runs on another.
    const auto running = workers_.find({task->connector, task->task});
    const bool is_zombie =
        running != workers_.end() && running->second != event.node_name && !running->second.empty();
    set_task(*task, std::to_string(task->task), is_zombie ? retrying : failed, Phrase("is FAILED"));
    end_queries(task->connector);
  } else if (const auto* instance = event.as<connect::ConnectorFailed>()) {
    set(*instance, instance_part, failed,
        Phrase("connector {} is FAILED: {}", instance->connector, instance->reason));
  } else if (const auto* put = event.as<connect::SinkPutRetried>()) {
    set_task(*put, std::to_string(put->task), retrying, Phrase("keeps retrying a failed write"));
  } else if (const auto* query = event.as<connect::QueryRetried>()) {
    set_task(*query, table_part(query->table), retrying, Phrase("keeps retrying a failed query"));
    failing_queries_.emplace(query->connector, table_part(query->table));
  } else if (const auto* unreachable = event.as<connect::DatabaseUnreachable>()) {
    set(*unreachable, database_part, retrying,
        Phrase("connector {} cannot reach {}: {}", unreachable->connector, unreachable->url,
               unreachable->reason));
  } else if (const auto* interrupted = event.as<connect::CaptureInterrupted>()) {
    set(*interrupted, database_part, retrying, interrupted->sentence());
  } else if (const auto* slot = event.as<connect::SlotUnavailable>()) {
    set(*slot, database_part, retrying, slot->sentence());
  } else if (const auto* unsent = event.as<connect::SendFailed>()) {
    set_task(*unsent, producer_part, waiting, Phrase("cannot send to topic {}", unsent->topic));
  } else if (const auto* listed = event.as<connect::TablesListed>();
             listed && listed->tables.empty()) {
    set(*listed, database_part, waiting,
        Phrase("connector {} finds no table to read", listed->connector));
  }
}

}  // namespace logquake::scenario
