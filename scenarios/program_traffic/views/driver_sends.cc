#include "scenarios/program_traffic/views/driver_sends.h"

#include <algorithm>

#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {

bool DriverSends::on_report(const DriverReport& report, const CommittedLogs& logs,
                            ClientProblems& problems) {
  using enum DriverReport::Verb;
  auto& producer = producers_[report.machine];
  switch (report.verb) {
    case copy:
      copiers_.insert(report.machine);
      [[fallthrough]];
    case send:
      if (!producer.first_send) producer.first_send = report.fact;
      producer.unresolved.insert(report.id);
      if (producer.transaction) producer.transaction->ids.push_back(report.id);
      return sends_.emplace(report.id, Send{report, *producer.first_send, producer.transaction})
          .second;
    case acked:
    case failed:
      return on_result(report, logs, problems);
    case flushed:
    case closed:
      on_flush(report, problems);
      return true;
    case begin:
      producer.transaction = std::make_shared<Transaction>(Transaction{begin, report.at});
      return true;
    case committing:
    case committed:
    case aborted:
      if (!producer.transaction) return report.verb == aborted;
      producer.transaction->state = report.verb;
      if (report.verb == committing) return true;
      for (const auto& id : producer.transaction->ids) {
        judge_outcome(sends_.at(id), problems);
        producer.unresolved.erase(id);
      }
      producer.transaction.reset();
      return true;
    case fatal:
      on_fatal(report, problems);
      return true;
    default:
      return true;
  }
}

bool DriverSends::on_result(const DriverReport& report, const CommittedLogs& logs,
                            ClientProblems& problems) {
  const auto found = sends_.find(report.id);
  if (found == sends_.end()) return false;
  auto& send = found->second;
  auto& producer = producers_[report.machine];
  const bool was_awaited = producer.unresolved.erase(report.id) > 0;
  if (report.verb == DriverReport::Verb::failed) {
    send.has_failed = true;
    producer.failed.insert(report.id);
    // An abort fails the transaction's sends.
    if (was_awaited && !send.transaction && !send.may_fail)
      problems.push_back({ClientRule::send_error,
                          Phrase("a send of {} failed after only retriable faults: {}",
                                 report.machine, report.text),
                          {send.call.fact},
                          false,
                          report.at - send.call.at});
    return true;
  }
  ++acknowledged_;
  producer.failed.clear();
  producer.last_success = std::max(producer.last_success, send.call.at);
  const auto* there = logs.find(report.partition, report.offset);
  if (send.stored == nullptr) {
    problems.push_back({ClientRule::lost,
                        Phrase("{} was told that record {} is stored, but {} does not have it",
                               report.machine, report.id, report.partition),
                        {send.call.fact},
                        send.follows_sequence_gap});
  } else if (report.offset >= 0 && (there == nullptr || there->id != report.id)) {
    problems.push_back(
        {ClientRule::lost,
         Phrase("{} was told that record {} is at offset {} of {}, but it is at offset {} of {}",
                report.machine, report.id, report.offset, report.partition, send.stored->offset,
                send.stored->partition),
         {send.call.fact, send.stored->fact},
         send.follows_sequence_gap});
  }
  return true;
}

// A callback may run a moment after the call returns, so a record that is in the log counts too.
void DriverSends::on_flush(const DriverReport& report, ClientProblems& problems) {
  const bool closes = report.verb == DriverReport::Verb::closed;
  for (const auto& id : producers_[report.machine].unresolved) {
    const auto& send = sends_.at(id);
    if (send.stored != nullptr || (closes && send.transaction)) continue;
    problems.push_back(
        {ClientRule::flush,
         Phrase("{} returned on {}, but record {} was neither stored nor reported as failed",
                closes ? "close" : "flush", report.machine, id),
         {send.call.fact}});
    break;
  }
  if (closes) forget(report.machine);
}

void DriverSends::on_fatal(const DriverReport& report, ClientProblems& problems) {
  auto& producer = producers_[report.machine];
  auto since = producer.transaction ? producer.transaction->began : report.at;
  bool is_allowed = false;
  producer.unresolved.merge(producer.failed);
  for (const auto& id : producer.unresolved) {
    since = std::min(since, sends_.at(id).call.at);
    is_allowed |= sends_.at(id).may_fail;
  }
  if (!is_allowed)
    problems.push_back({ClientRule::fatal_error,
                        Phrase("{} got a fatal error after only retriable faults: {}",
                               report.machine, report.text),
                        {},
                        false,
                        report.at - since});
}

void DriverSends::allow_failures(const std::string& machine) {
  for (const auto& id : producers_[machine].unresolved) sends_.at(id).may_fail = true;
}

void DriverSends::on_changes(const CommittedLogs::Changes& changes, ClientProblems& problems) {
  if (const auto early = sends_.find(changes.after_sequence_gap); early != sends_.end()) {
    for (const auto& id : producers_[early->second.call.machine].unresolved)
      sends_.at(id).follows_sequence_gap = sends_.at(id).may_fail = true;
  }
  for (const auto* record : changes.added) {
    const auto found = sends_.find(record->id);
    if (found != sends_.end() && found->second.stored == nullptr) found->second.stored = record;
  }
  for (const auto* record : changes.decided) {
    const auto found = sends_.find(record->id);
    if (found == sends_.end()) continue;
    if (record->state == LoggedRecord::State::visible) on_visible(found->second, *record, problems);
    judge_outcome(found->second, problems);
  }
}

void DriverSends::on_visible(Send& send, const LoggedRecord& record, ClientProblems& problems) {
  if (send.stored->state != LoggedRecord::State::visible) send.stored = &record;
  if (send.stored != &record)
    return problems.push_back(
        {ClientRule::duplicate,
         Phrase("{} sent record {} once, but it is at offset {} and again at offset {} of {}",
                send.call.machine, record.id, send.stored->offset, record.offset, record.partition),
         {send.stored->fact, record.fact},
         send.follows_sequence_gap});

  auto& latest = latest_.try_emplace({send.producer, record.partition}, record.id).first->second;
  if (const auto& other = sends_.at(latest); other.call.fact <= send.call.fact) {
    latest = record.id;
  } else if (!send.has_failed) {
    problems.push_back({ClientRule::order,
                        Phrase("{} sent record {} before {}, but {} has them at offsets {} and {}",
                               send.call.machine, record.id, latest, record.partition,
                               record.offset, other.stored->offset),
                        {other.stored->fact, record.fact},
                        send.follows_sequence_gap});
  }

  if (send.call.verb != DriverReport::Verb::copy) return;
  const auto [first, is_new] =
      copies_.try_emplace({send.call.partition, send.call.offset}, &record);
  if (!is_new && send.transaction)
    problems.push_back({ClientRule::transaction,
                        Phrase("offset {} of {} has two committed copies, {} and {}",
                               send.call.offset, send.call.partition, first->second->id, record.id),
                        {first->second->fact, record.fact}});
}

void DriverSends::judge_outcome(const Send& send, ClientProblems& problems) {
  if (!send.transaction) return;
  using Verb = DriverReport::Verb;
  const auto told = send.transaction->state;
  const auto state = send.stored != nullptr ? send.stored->state : LoggedRecord::State::aborted;
  if (told == Verb::committed && state == LoggedRecord::State::aborted)
    problems.push_back(
        {ClientRule::transaction,
         Phrase("{} was told that its transaction is committed, but record {} {}",
                send.call.machine, send.call.id,
                send.stored != nullptr ? Phrase("is aborted") : Phrase("is not stored")),
         {send.call.fact}});
  if ((told == Verb::begin || told == Verb::aborted) && state == LoggedRecord::State::visible)
    problems.push_back(
        {ClientRule::transaction,
         Phrase("record {} is committed, but {} {} its transaction", send.call.id,
                send.call.machine,
                told == Verb::begin ? Phrase("has not asked to commit") : Phrase("has aborted")),
         {send.call.fact}});
}

void DriverSends::add_unfinished(Instant healed, ClientProblems& problems) const {
  for (const auto& [machine, producer] : producers_) {
    ClientProblem problem{ClientRule::progress};
    for (const auto& id : producer.unresolved) {
      const auto& send = sends_.at(id);
      if (send.call.at > healed && producer.last_success > healed) continue;
      problem.follows_sequence_gap |= send.follows_sequence_gap;
      problem.message = Phrase("{} has no result for record {}", machine, id);
      problem.facts = {send.call.fact};
    }
    // A copier rests when its input does. Any other producer sends until it is closed.
    if (problem.message.empty() && producer.first_send && producer.last_success <= healed &&
        !is_copier(machine))
      problem.message = Phrase("no new send of {} has succeeded", machine);
    if (problem.message.empty() && producer.transaction && producer.transaction->began <= healed)
      problem.message = Phrase("{} has not ended its transaction", machine);
    if (!problem.message.empty()) problems.push_back(std::move(problem));
  }
}

}  // namespace logquake::scenario::traffic
