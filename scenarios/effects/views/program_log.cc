#include "scenarios/effects/views/program_log.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "models/broker/storage_facts.h"
#include "models/broker/topic_facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "models/streams/facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/effects/views/call_site_log.h"
#include "scenarios/effects/views/start_log.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {

namespace {

constexpr std::size_t most_steps = 20'000;  // a program may poll for minutes

}  // namespace

ProgramLog::ProgramLog(const std::vector<ProgramPlan>& programs, Observation& observation)
    : observation_(observation) {
  for (const auto& program : programs) {
    observation.programs[program.name];
    for (const auto& machine : program.machines) programs_[machine] = &program;
  }
}

bool ProgramLog::is_tested(std::string_view node) const {
  const auto program = programs_.find(node);
  return program != programs_.end() && !program->second->is_spared &&
         !stores_.contains(program->first);
}

void ProgramLog::on_fact(const sim::TraceEvent& event, Duration at) {
  note_rows(event, at);
  if (const auto* batch = event.as<kafka::BatchAppended>(); batch != nullptr && !batch->as_leader)
    add_once(observation_.replicated_topics, batch->partition.topic);
  if (const auto* created = event.as<kafka::TopicCreated>();
      created != nullptr && created->automatic && at >= observation_.first_input)
    add_once(observation_.late_topics, created->topic);
  if (event.node_name == test_client_node) return note_command(event, at);
  const auto program = programs_.find(event.node_name);
  if (program == programs_.end()) return note_model(event, at);
  note_call_site(event, at, at < observation_.first_input, observation_.call_sites);
  note_start(event, at, *program->second, is_tested(event.node_name),
             observation_.programs[program->second->name]);
  if (const auto* requested = event.as<TopicRequested>())
    topics_[requested->topic] |= requested->creates;
  Step step{.program = program->second->name, .node = program->first, .at = at, .last_at = at};
  if (const auto* sent = event.as<ProgramBytesSent>()) {
    step.peer = sent->to;
    note_bytes(sent->content, event.at, std::move(step));
  } else if (const auto* output = event.as<ProgramOutput>()) {
    step.peer = step.node;
    if (!markers_in(output->line).empty())
      add(std::move(step), Step::Kind::log, log_place(output->program, output->line).name);
  } else if (event.kind().starts_with("traffic.")) {
    note_kafka(event, step);
    note_sql(event, std::move(step));
  }
}

// A server reports the rows of a transaction, and then its commit.
void ProgramLog::note_rows(const sim::TraceEvent& event, Duration at) {
  const auto change = [&](const char* verb, const auto* row) {
    if (row != nullptr)
      add_once(changes_, format("{} {}", verb, row->table.substr(row->table.rfind('.') + 1)));
  };
  change("INSERT", event.as<database::RowInserted>());
  change("UPDATE", event.as<database::RowUpdated>());
  change("DELETE", event.as<database::RowDeleted>());
  if (const auto* commit = event.as<database::TransactionCommitted>()) {
    const std::string server(event.node_name);
    if (commit->connection != 0)
      last_commit_ = {
          .kind = Step::Kind::sql, .peer = server, .title = joined(changes_), .last_at = at};
    committed_[{server, commit->connection}] = std::exchange(changes_, {});
  }
}

// What a user's command does is no step. But it may be the first to use a store, or to miss a table.
void ProgramLog::note_command(const sim::TraceEvent& event, Duration at) {
  const std::string name(without_number(test_client_node));
  if (const auto* sent = event.as<ProgramBytesSent>()) {
    note_bytes(sent->content, event.at,
               {.program = name, .node = test_client_node, .peer = sent->to, .at = at});
  } else if (const auto* rejected = event.as<ProgramRejected>()) {
    observation_.programs[name].errors = {{at, rejected->server, report::readable(rejected->what)}};
  }
}

// Connectors and Streams applications repeat their writes after a crash, as a program does.
void ProgramLog::note_model(const sim::TraceEvent& event, Duration at) {
  const auto add_own = [&](Step step, const std::string& program) {
    step.program = program;
    step.node = event.node_name;
    step.is_modelled = true;
    if (at >= observation_.first_input && observation_.steps.size() < most_steps)
      observation_.steps.push_back(std::move(step));
  };
  const auto commit = [&](Step::Kind kind, std::string_view topic, Duration delay) {
    return Step{.kind = kind,
                .peer = "Kafka",
                .title = format("OffsetCommit {} {}",
                                kind == Step::Kind::sink ? "of" : "after writing", topic),
                .topic = std::string(topic),
                .at = at + delay,
                .last_at = at + delay};
  };
  if (const auto* failed = event.as<connect::TaskFailed>()) {
    observation_.failed_connectors[failed->connector] = true;
  } else if (const auto* started = event.as<connect::TaskStarted>()) {
    if (observation_.failed_connectors.contains(started->connector))
      observation_.failed_connectors[started->connector] = false;
  } else if (const auto* begun = event.as<connect::SinkPut>()) {
    puts_[begun->connector] = at;
  } else if (const auto* put = event.as<connect::SinkPutCompleted>(); put && put->records > 0) {
    auto write = last_commit_;
    write.at = puts_[put->connector];
    write.done_at = at;
    if (write.last_at > write.at) add_own(std::move(write), "connector " + put->connector);
    add_own(commit(Step::Kind::sink, put->partition.topic, 1ms), "connector " + put->connector);
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    add_own(commit(Step::Kind::source, produced->partition.topic, 1ms),
            "connector " + produced->connector);
  } else if (const auto* emitted = event.as<streams::RecordEmitted>()) {
    constexpr Duration until_sent = 200ms;  // Streams has linger.ms=100
    add_own(commit(Step::Kind::stream, emitted->topic, until_sent), emitted->application);
  }
}

void ProgramLog::note_kafka(const sim::TraceEvent& event, Step step) {
  step.peer = "Kafka";
  step.broker = last_brokers_[step.node];
  if (const auto* started = event.as<traffic::FetchStarted>()) {
    observation_.fetchers[to_string(started->partition)] = step.node;
    if (without_offset_.erase({step.node, started->partition}) > 0 && started->offset > 0)
      add_once(observation_.skipped_partitions, to_string(started->partition));
  } else if (const auto* known = event.as<traffic::OffsetFetched>()) {
    if (known->offset < 0) without_offset_.emplace(step.node, known->partition);
  } else if (const auto* produce = event.as<traffic::ProduceSent>()) {
    step.topic = produce->partition.topic;
    add(step, Step::Kind::produce, "Produce to " + step.topic);
  } else if (const auto* fetched = event.as<traffic::Fetched>()) {
    step.topic = fetched->partition.topic;
    uncommitted_[{step.node, fetched->partition}] = fetched->last_offset;
    add(step, Step::Kind::fetch, "Fetch from " + step.topic);
  } else if (const auto* commit = event.as<traffic::CommitSent>()) {
    const auto last = uncommitted_.find({step.node, commit->partition});
    if (last == uncommitted_.end() || commit->offset < last->second) return;
    if (commit->offset > last->second) uncommitted_.erase(last);
    step.topic = commit->partition.topic;
    add(step, Step::Kind::commit,
        format("{}OffsetCommit of {}", commit->is_transactional ? "Txn" : "", step.topic));
  } else if (const auto* sent = event.as<traffic::AcknowledgementSent>()) {
    step.topic = sent->partition.topic;
    add(step, Step::Kind::commit, format("{} that acknowledges {}", sent->request, step.topic));
  }
}

void ProgramLog::note_sql(const sim::TraceEvent& event, Step step) {
  auto& use = observation_.stores[step.program];
  if (const auto* connected = event.as<traffic::Connected>()) {
    use.has_store = use.has_store || !broker_of_node(connected->server);
  } else if (const auto* written = event.as<traffic::SqlWritten>()) {
    if (written->rows == 0) {
      if (step.at < observation_.first_input) return;
      ++use.missed_writes;
      use.missed_table =
          config::captured(report::readable(sessions_[{step.node, written->server}].request_head),
                           R"((?i)(?:update|delete\s+from)\s+["`]?(\w[\w.]*))");
      return;
    }
    first_writes_.try_emplace({written->server, written->connection},
                              sessions_[{step.node, written->server}].last_request);
  } else if (const auto* read = event.as<traffic::SqlRead>()) {
    const auto& session = sessions_[{step.node, read->server}];
    // A poll that finds nothing is no step of an input.
    if (first_writes_.contains({read->server, read->connection}) ||
        (read->rows == 0 && !session.has_marker))
      return;
    step.peer = read->server;
    step.at = step.last_at = session.last_request;
    add(std::move(step), Step::Kind::read, "SELECT");
  } else if (const auto* committed = event.as<traffic::SqlCommitted>()) {
    const Connection connection(committed->server, committed->connection);
    step.peer = committed->server;
    step.done_at = step.at;
    step.last_at = sessions_[{step.node, committed->server}].last_request;
    const auto first_write = first_writes_.extract(connection);
    step.at = first_write ? first_write.mapped() : step.last_at;
    const auto changes = std::exchange(committed_[connection], {});
    add(std::move(step), Step::Kind::sql, changes.empty() ? "COMMIT" : joined(changes));
  }
}

void ProgramLog::note_bytes(std::string_view bytes, Instant now, Step step) {
  if (broker_of_node(step.peer)) {
    // Its trace event comes with the response, which is too late for a fault.
    constexpr std::string_view end_txn_key("\0\x1a", 2);
    last_brokers_[step.node] = std::exchange(step.peer, "Kafka");
    if (bytes.size() > 6 && bytes.starts_with('\0') && bytes.substr(4, 2) == end_txn_key)
      add(std::move(step), Step::Kind::end_transaction, "EndTxn");
    return;
  }
  auto& session = sessions_[{step.node, step.peer}];
  session.last_request = step.at;
  session.has_marker = !markers_in(bytes).empty();
  session.request_head = bytes.substr(0, 100);
  if (stores_.contains(step.node)) return;
  const auto line = bytes.substr(0, bytes.find('\r'));
  if (step.peer == test_client_node) {
    if (const auto status = config::captured(line, R"(^HTTP/1\.. ([2-5]\d\d))"); !status.empty())
      add(std::move(step), Step::Kind::reply, "response " + status);
  } else if (const auto call = config::captured(line, R"(^([A-Z]+ /[^\s?]*)\S* HTTP/1)");
             !call.empty()) {
    add(std::move(step), call.starts_with("GET") ? Step::Kind::read : Step::Kind::call, call);
  } else if (config::has_match(line, "(?i)^MAIL FROM:")) {
    add(std::move(step), Step::Kind::call, "MAIL /");
  } else if (const auto command =
                 programs_.contains(step.peer) ? store_command_in(bytes) : std::nullopt) {
    const auto& ports = observation_.programs[programs_.at(step.peer)->name].ports;
    if (ports.empty()) return;
    observation_.stores[step.program].has_store = true;
    auto& store =
        stores_
            .try_emplace(step.peer, WatchedStore{{command->kind, {step.peer, ports.front()}}, now})
            .first->second;
    if (!command->password.empty()) {
      store.address.user = command->user;
      store.address.password = command->password;
      observation_.programs[programs_.at(step.peer)->name].logins[command->user] =
          command->password;
    }
    if (command->writes) store.written = now;
    if (!command->title.empty())
      add(std::move(step), command->writes ? Step::Kind::store : Step::Kind::read, command->title);
  }
}

void ProgramLog::add(Step step, Step::Kind kind, std::string title) {
  if (step.at < observation_.first_input || observation_.steps.size() >= most_steps ||
      !is_tested(step.node))
    return;
  step.kind = kind;
  step.title = std::move(title);
  observation_.steps.push_back(std::move(step));
}

std::vector<std::string> ProgramLog::expected_topics() const {
  std::vector<std::string> names;
  for (const auto& [name, is_created] : topics_) {
    if (!is_created && config::has_match(name, R"(^(?!__)[\w.-]{1,249}$)")) names.push_back(name);
  }
  return names;
}

EffectPlace log_place(const std::string& program, const std::string& line) {
  constexpr std::size_t most = 6;
  std::vector<std::string> words;
  for (const auto& word : config::all_matches(without_colours(line), R"([\p{L}\d_#-]+)")) {
    if (words.size() < most &&
        config::has_match(word.groups[0], R"(^(?![a-f]+$)(\p{L}{4,}|[^ -~]+)$)"))
      words.push_back(word.groups[0]);
  }
  return {EffectPlace::Kind::log, format("of {} \"{}\"", program, joined(words, " "))};
}

}  // namespace logquake::scenario::effects
