#include "scenarios/program_traffic/views/seen_clients.h"

#include <algorithm>
#include <utility>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/contains.h"

namespace logquake::scenario::traffic {

void SeenClients::on_fact(const sim::TraceEvent& event) {
  processes_.on_fact(event);
  if (const auto* answer = event.as<HttpAnswered>()) http_servers_.insert(answer->program);
  const auto* call = event.as<CallReceived>();
  const auto* process = processes_->on(call != nullptr ? call->caller : event.node_name);
  if (process == nullptr) return;
  if (const auto* joining = event.as<Joining>()) {
    auto& group = programs_[process->program].groups[joining->group];
    group.topics.insert(joining->topics.begin(), joining->topics.end());
    group.session_timeout_ms = joining->session_timeout_ms;
  } else if (const auto* started = event.as<FetchStarted>()) {
    programs_[process->program].reads_committed[started->partition.topic] =
        started->reads_committed;
  } else if (event.as<Fetched>() != nullptr) {
    auto& round = rounds_[process->number];
    round.committed_by.clear();
    round.has_written = false;
    round.has_fetched = true;
  } else if (const auto* commit = event.as<CommitSent>()) {
    on_commit(*process, *commit);
  } else if (const auto* sent = event.as<ProduceSent>()) {
    on_send(*process, *sent);
  } else if (const auto* stored = event.as<ProduceAcknowledged>()) {
    rounds_[process->number].unacknowledged.erase(stored->partition);
  } else if (const auto* failed = event.as<ProduceFailed>()) {
    rounds_[process->number].unacknowledged.erase(failed->partition);
  } else if (event.as<SqlWritten>() != nullptr || event.as<SqlCommitted>() != nullptr ||
             (call != nullptr && call->data->method != "GET")) {
    on_write(*process);
  }
}

void SeenClients::on_commit(const Process& process, const CommitSent& commit) {
  auto& program = programs_[process.program];
  auto& group = program.groups[commit.group];
  group.topics.insert(commit.partition.topic);
  group.commits = true;
  group.is_transactional = group.is_transactional || commit.is_transactional;
  auto& round = rounds_[process.number];
  const auto is_open = [&group](const auto& each) {
    return group.topics.contains(each.first.topic) && each.second.has_uncommitted();
  };
  if (commit.is_transactional || !round.has_fetched ||
      std::ranges::any_of(process.readings, is_open))
    return;
  round.has_fetched = false;
  round.committed_by = commit.group;
  round.is_counted_as_after = std::exchange(round.has_written, false);
  if (round.is_counted_as_after) ++group.after;
  if (!round.unacknowledged.empty()) on_write(process);
}

void SeenClients::on_send(const Process& process, const ProduceSent& sent) {
  const auto header = kafka::wire::read_header(sent.batch.view());
  const report::SeenProducer producer{
      sent.partition.topic, sent.acks < 0 ? "all" : std::to_string(sent.acks),
      header && header->producer_id != kafka::no_producer_id, !sent.transactional_id.empty()};
  auto& producers = programs_[process.program].producers;
  if (!contains(producers, producer)) producers.push_back(producer);
  // The send may belong to a request, and then says nothing about the consumer's order.
  if (http_servers_.contains(process.program)) return;
  on_write(process);
  if (sent.acks != 0) rounds_[process.number].unacknowledged.insert(sent.partition);
}

void SeenClients::on_write(const Process& process) {
  auto& round = rounds_[process.number];
  if (round.committed_by.empty()) {
    round.has_written = true;
    return;
  }
  auto& group = programs_[process.program].groups[std::exchange(round.committed_by, {})];
  ++group.before;
  if (round.is_counted_as_after) --group.after;
}

report::SeenConsumer SeenClients::consumer_of(const Program& program, const std::string& name,
                                              const Group& group) {
  report::SeenConsumer consumer{.group = name,
                                .topics = {group.topics.begin(), group.topics.end()},
                                .session_timeout_ms = group.session_timeout_ms,
                                .commits_after_write = group.after,
                                .commits_before_write = group.before};
  for (const auto& [topic, reads_committed] : program.reads_committed) {
    if (group.topics.contains(topic))
      consumer.isolation_level = reads_committed ? "read_committed" : "read_uncommitted";
  }
  consumer.commit_order = group.is_transactional ? "in-transaction"
                          : !group.commits       ? "none"
                          : group.before > 0     ? (group.after > 0 ? "mixed" : "before-write")
                          : group.after > 0      ? "after-write"
                                                 : "unknown";
  return consumer;
}

std::vector<report::SeenProgram> SeenClients::programs() const {
  std::vector<report::SeenProgram> all;
  for (const auto& [name, program] : programs_) {
    auto& seen = all.emplace_back(report::SeenProgram{name, {}, program.producers});
    Group ungrouped;
    for (const auto& [topic, reads_committed] : program.reads_committed)
      ungrouped.topics.insert(topic);
    for (const auto& [id, group] : program.groups) {
      seen.consumers.push_back(consumer_of(program, id, group));
      for (const auto& topic : group.topics) ungrouped.topics.erase(topic);
    }
    if (!ungrouped.topics.empty()) seen.consumers.push_back(consumer_of(program, "", ungrouped));
  }
  return all;
}

}  // namespace logquake::scenario::traffic
