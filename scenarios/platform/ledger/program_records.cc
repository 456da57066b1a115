#include "scenarios/platform/ledger/program_records.h"

#include <algorithm>
#include <tuple>

#include "models/broker/storage_facts.h"
#include "models/database/facts.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"
#include "sim/disk/page_cache.h"

namespace logquake::scenario::ledger {
namespace {

std::optional<ProgramRecords::Cause> end_soon_after(const traffic::Process& process, Instant at) {
  constexpr Duration soon = 10s;  // chosen: two automatic commits
  if (process.is_running() || process.ended_at > at + soon) return std::nullopt;
  return ProgramRecords::Cause{Phrase("program {} {}", process.program, process.ending),
                               {process.end_fact}};
}

// Traffic does not show what a file held, so the file is named beside the cause that traffic shows.
ProgramRecords::Cause with_lost_files(ProgramRecords::Cause cause, const traffic::Process& process,
                                      Instant taken) {
  if (process.is_running()) return cause;
  if (!process.unsynced_files.empty() && process.ended_at < taken + sim::PageCache::write_back) {
    cause.why += Phrase("; a power loss took the unsynced changes of {}", process.unsynced_files);
    cause.facts.push_back(process.unsynced_fact);
    cause.allowed_by = causes::program_unsynced_file;
  } else if (!process.reset_file.empty()) {
    cause.why +=
        Phrase("; its restart reset {}, whose folder is not in `volumes`", process.reset_file);
  }
  return cause;
}

}  // namespace

void ProgramRecords::on_fact(const sim::TraceEvent& event) {
  processes_.on_fact(event);
  if (processes_->all().empty()) return;
  if (const auto* answer = event.as<HttpAnswered>()) {
    requests_.push_back({answer->program, answer->body, answer->status / 100 == 2, event.id,
                         event.at, answer->request, answer->headers});
  } else if (const auto* call = event.as<CallReceived>()) {
    on_call(*call, event);
  } else if (const auto* answered = event.as<CallAnswered>()) {
    on_answer(*answered, event);
  } else if (const auto* writer = processes_->writer_of(event)) {
    writes_[event.id] = Step{writer->number, event.id, event.at};
    if (const auto* stored = event.as<kafka::BatchAppended>())
      stored_sends_.emplace_back(stored->partition, *writes_[event.id]);
  } else if (const auto* batch = event.as<kafka::BatchAppended>();
             (batch != nullptr && batch->as_leader) ||
             event.as<database::TransactionCommitted>() != nullptr) {
    writes_[event.id] = std::nullopt;
  } else if (const auto* process = processes_->on(event.node_name)) {
    on_traffic(*process, event);
  }
}

void ProgramRecords::on_call(const CallReceived& call, const sim::TraceEvent& event) {
  calls_.push_back({call.service, call.data, event.id, event.at});
  const auto* caller = processes_->on(call.caller);
  if (caller == nullptr) return;
  writes_[event.id] = Step{caller->number, event.id, event.at};
  targets_.emplace(caller->program, "http=" + call.service);
}

void ProgramRecords::on_answer(const CallAnswered& answer, const sim::TraceEvent& event) {
  auto& call = *std::ranges::find(calls_.rbegin(), calls_.rend(), answer.data, &Call::request);
  call.status = answer.status;
  call.is_replay = answer.is_replay;
  call.is_dropped = answer.is_dropped;
  call.answer = event.id;
}

void ProgramRecords::on_traffic(const traffic::Process& process, const sim::TraceEvent& event) {
  auto& sql = sql_failures_[process.number];
  sql.on_fact(process, event);
  const bool is_commit = event.as<traffic::CommitSent>() != nullptr;
  const Step step{process.number, event.id, event.at, is_commit && sql.precede_commit()};
  if (const auto* fetched = event.as<traffic::Fetched>()) {
    auto& fetches = readings_[fetched->partition][process.program].fetches;
    for (auto offset = fetched->offset; offset <= fetched->last_offset; ++offset)
      fetches.emplace(offset, step);
  } else if (const auto* started = event.as<traffic::FetchStarted>()) {
    auto& reading = readings_[started->partition][process.program];
    if (reading.starts.empty() && !reading.has_offset && !processes_->has_had_faults())
      reading.joined_at = started->offset;
    reading.starts[started->offset] = step;
    if (!reading.has_offset) reading.resets.insert(started->offset);
  } else if (const auto* found = event.as<traffic::OffsetFetched>()) {
    readings_[found->partition][process.program].has_offset = found->offset >= 0;
  } else if (const auto* commit = event.as<traffic::CommitSent>()) {
    readings_[commit->partition][process.program].commits.emplace_back(commit->offset, step);
  } else if (const auto* failed = event.as<traffic::CommitFailed>()) {
    auto& commits = readings_[failed->partition][process.program].commits;
    if (!commits.empty() && commits.back().first == failed->offset) commits.pop_back();
  } else if (const auto* sent = event.as<traffic::ProduceSent>()) {
    targets_.emplace(process.program, sent->partition.topic);
    if (sent->acks != 0) open_sends_[process.number] = event.at;
  } else if (event.as<traffic::ProduceAcknowledged>() != nullptr) {
    open_sends_.erase(process.number);
  } else if (const auto* rejected = event.as<traffic::ProduceFailed>()) {
    open_sends_.erase(process.number);
    failed_sends_.push_back(
        {rejected->partition.topic, rejected->error, rejected->batch, event.id});
  } else if (event.as<traffic::SqlWritten>() != nullptr) {
    targets_.emplace(process.program, "");
  }
}

std::vector<ProgramRecords::Step> ProgramRecords::Reading::fetches_of(
    const StoredRecord& record) const {
  std::vector<Step> steps;
  for (auto [each, end] = fetches.equal_range(record.offset); each != end; ++each) {
    // An earlier fetch got the record that had this offset before a truncation.
    if (each->second.fact > record.fact) steps.push_back(each->second);
  }
  return steps;
}

// A program that fetched nothing has not been tested, and two programs that race at their start are
// the user's own design. Both stay losses.
std::optional<Outcome> ProgramRecords::Reading::before_first_assignment(
    const StoredRecord& record) const {
  if (record.offset >= joined_at || record.session == 0 || record.has_expired || fetches.empty())
    return std::nullopt;
  return Outcome{
      Column::removed, excuses::begins_at_latest,
      Phrase("the workload wrote them before the program's first assignment, so it skipped them"),
      starts.at(joined_at).fact};
}

std::optional<Outcome> ProgramRecords::before_first_assignment(const PartitionRecords& records,
                                                               RecordNumber number,
                                                               const std::string& target) const {
  const auto* reader = reader_of(records.name, target);
  return reader != nullptr ? reader->second.before_first_assignment(records[number]) : std::nullopt;
}

std::optional<Outcome> ProgramRecords::Reading::why_skipped(const StoredRecord& record) const {
  if (auto early = before_first_assignment(record)) return early;
  if (fetches.contains(record.offset))
    return Outcome{Column::lost, causes::reused_offsets,
                   Phrase("it had already read their offsets before the log was truncated"),
                   record.fact};
  const auto start = starts.upper_bound(record.offset);
  if (start == starts.end()) return std::nullopt;
  if (record.has_expired)
    return Outcome{Column::lost, causes::expired_record,
                   Phrase("retention deleted them before it read them"), start->second.fact};
  if (resets.contains(start->first))
    return Outcome{Column::lost, excuses::begins_at_latest,
                   Phrase("it had no committed offset, and started after them"),
                   start->second.fact};
  return Outcome{Column::lost, causes::application, Phrase("it went on from a later offset"),
                 start->second.fact};
}

std::vector<report::Flow> ProgramRecords::flows(const std::vector<RecordFates>& fates) const {
  std::set<std::pair<std::string, std::string>> ends;  // topic and program
  for (const auto& [partition, readers] : readings_) {
    for (const auto& [program, reading] : readers) {
      // It restores state from a changelog, and does not read what it writes afterwards.
      const bool is_own = reading.commits.empty() && targets_.contains({program, partition.topic});
      if (!reading.starts.empty() && !is_own) ends.emplace(partition.topic, program);
    }
  }
  std::vector<report::Flow> all;
  for (const auto& [topic, program] : ends) {
    report::Flow flow{.kind = report::PipelineStage::outside,
                      .from = Phrase("topic {}", topic),
                      .to = Phrase("program {}", program),
                      .unit = "acknowledged record",
                      .scopes = {report::topic_scope(topic)}};
    for (const auto& each : fates) {
      const auto& records = each.records();
      const auto readers = readings_.find(records.name);
      if (records.topic != topic || readers == readings_.end() ||
          !readers->second.contains(program))
        continue;
      readers->second.at(program).count_reads(flow, each);
    }
    all.push_back(std::move(flow));
  }
  return all;
}

std::optional<Outcome> ProgramRecords::why_retried(const StoredRecord& first,
                                                   const StoredRecord& second) const {
  const auto process_of = [this](const StoredRecord& record) {
    const auto write = writes_.find(record.fact);
    return write != writes_.end() && write->second ? std::optional(write->second->process)
                                                   : std::nullopt;
  };
  const bool is_copy = !first.is_acknowledged && second.is_acknowledged && first.producer < 0 &&
                       first.key == second.key && first.value == second.value &&
                       first.timestamp < second.timestamp;
  if (!is_copy || !process_of(first) || process_of(first) != process_of(second))
    return std::nullopt;
  return Outcome{Column::duplicated, excuses::retry_without_idempotence,
                 Phrase("the program sent them again after it got no acknowledgement"),
                 second.fact};
}

void ProgramRecords::count_retries(std::vector<report::Flow>& flows,
                                   const std::vector<RecordFates>& fates) const {
  if (processes_->all().empty()) return;
  // By topic, because a retry without a key may go to another partition.
  using Content = std::tuple<std::string, std::int64_t, std::int64_t>;
  std::multimap<Content, const StoredRecord*> unacknowledged;
  std::map<sim::EventId, std::vector<std::pair<const RecordFates*, RecordNumber>>> acknowledged;
  for (const auto& each : fates) {
    const auto& records = each.records();
    std::set<RecordNumber> known;  // RecordFates has counted them
    for (auto number = records.begin(); number < records.end(); ++number)
      known.insert(each.retries_of(number).begin(), each.retries_of(number).end());
    for (auto number = records.begin(); number < records.end(); ++number) {
      const auto& record = records[number];
      if (each[number] != Fate::in_log || record.producer >= 0 || known.contains(number)) continue;
      if (record.is_acknowledged) {
        acknowledged[record.fact].emplace_back(&each, number);
      } else {
        unacknowledged.emplace(Content{records.topic, record.key, record.value}, &record);
      }
    }
  }
  for (const auto& [fact, batch] : acknowledged) {
    for (const auto& [own, number] : batch) {
      const auto& record = own->records()[number];
      const auto& topic = own->records().topic;
      const auto [first, end] = unacknowledged.equal_range({topic, record.key, record.value});
      const auto copy = std::find_if(first, end, [&](const auto& each) {
        return why_retried(*each.second, record).has_value();
      });
      if (copy == end || own->outcome(number).column != Column::delivered) continue;
      auto& flow = *std::ranges::find(flows, "topic " + topic, &report::Flow::to);
      --flow.delivered;
      count(flow, *why_retried(*copy->second, record));
      unacknowledged.erase(copy);
    }
  }
}

Outcome ProgramRecords::Reading::why_unprocessed(const RecordFates& fates, RecordNumber number,
                                                 bool /*has_settled*/) const {
  if (const auto stored = fates.outcome(number); !stored.has_arrived()) return stored.upstream();
  return why_skipped(fates.records()[number]).value_or(pending(Phrase("it has not fetched them")));
}

bool ProgramRecords::holds(const PartitionRecords& records, RecordNumber number,
                           const std::string& target) const {
  const auto* reader = reader_of(records.name, target);
  if (reader == nullptr) return false;
  const auto is_at_work = [&](const traffic::Process& each) {
    return each.program == reader->first && each.is_running();
  };
  if (std::ranges::none_of(processes_->all(), is_at_work)) return false;
  const auto& record = records[number];
  const auto fetches = reader->second.fetches_of(record);
  if (fetches.empty()) return !reader->second.why_skipped(record);
  // A successor without a committed offset may have started at the end of the log.
  const auto& reading = reader->second;
  return processes_->all()[fetches.back().process].is_running() ||
         std::none_of(reading.starts.upper_bound(record.offset), reading.starts.end(),
                      [&](const auto& start) {
                        return reading.resets.contains(start.first) &&
                               start.second.fact > fetches.back().fact;
                      });
}

const std::pair<const std::string, ProgramRecords::Reading>* ProgramRecords::reader_of(
    const kafka::TopicPartition& partition, const std::string& target) const {
  const auto found = readings_.find(partition);
  if (found == readings_.end()) return nullptr;
  const auto& readers = found->second;
  const auto fits = [&](const auto& each) {
    return readers.size() == 1 || targets_.contains({each.first, target});
  };
  return std::ranges::count_if(readers, fits) == 1 ? &*std::ranges::find_if(readers, fits)
                                                   : nullptr;
}

bool ProgramRecords::passes_on(const std::string& topic, const std::string& target) const {
  return std::ranges::any_of(readings_, [&](const auto& each) {
    return each.first.topic == topic &&
           targets_.contains({reader_name(each.first, target), target});
  });
}

std::string ProgramRecords::reader_name(const kafka::TopicPartition& partition,
                                        const std::string& target) const {
  const auto* reader = reader_of(partition, target);
  return reader == nullptr ? "" : reader->first;
}

std::optional<ProgramRecords::Cause> ProgramRecords::why_unwritten(const PartitionRecords& records,
                                                                   RecordNumber number,
                                                                   const Missing& missing) const {
  const auto& target = missing.target;
  const auto* failure = missing.failure;
  const auto* reader = reader_of(records.name, target);
  if (reader == nullptr) return std::nullopt;
  const auto& [program, reading] = *reader;
  const auto& record = records[number];
  const auto fetches = reading.fetches_of(record);
  if (fetches.empty()) {
    const auto skipped = reading.why_skipped(record);
    if (!skipped) return Cause{Phrase("program {} never fetched them", program)};
    return Cause{
        Phrase("program {} skipped them ({}): {}", program, skipped->allowed_by.text, skipped->why),
        {skipped->fact},
        skipped->allowed_by};
  }
  const auto& fetch = fetches.back();
  const auto commit = std::ranges::find_if(reading.commits, [&](const auto& each) {
    return each.first > record.offset && each.second.fact > fetch.fact;
  });
  if (commit == reading.commits.end())
    return Cause{
        Phrase("program {} fetched them, and neither committed their offsets nor read them again",
               program),
        {fetch.fact}};
  const auto& step = commit->second;
  // The process that committed past them may never have seen them.
  const auto& resets = reading.resets;
  const auto reset = std::find_if(
      reading.starts.upper_bound(record.offset), reading.starts.end(), [&](const auto& each) {
        return each.second.fact > fetch.fact && each.second.fact < step.fact &&
               each.second.process != fetch.process && resets.contains(each.first);
      });
  if (step.process != fetch.process && reset != reading.starts.end())
    return Cause{Phrase("program {} fetched them without committing, and its next process skipped "
                        "them (auto.offset.reset=latest)",
                        program),
                 {fetch.fact, reset->second.fact},
                 excuses::begins_at_latest};
  if (failure != nullptr && failure->fact > fetch.fact && failure->fact < step.fact)
    return Cause{Phrase("{}, and program {} committed their offsets", failure->why, program),
                 {fetch.fact, failure->fact, step.fact},
                 causes::program_ignored_error};
  if (target.empty() && step.follows_sql_failure)
    return Cause{Phrase("program {} committed their offsets after an SQL statement or a database "
                        "connection had failed",
                        program),
                 {fetch.fact, step.fact},
                 causes::program_ignored_error};
  // A process that stored a write for a later fetch probably did not die with this one in its buffer.
  const auto later =
      std::find_if(reading.fetches.upper_bound(record.offset), reading.fetches.end(),
                   [&step](const auto& each) { return each.second.fact > step.fact; });
  const bool has_gone_on = later != reading.fetches.end() &&
                           std::any_of(writes_.upper_bound(later->second.fact), writes_.end(),
                                       [&step](const auto& each) {
                                         return each.second && each.second->process == step.process;
                                       });
  const auto& process = processes_->all()[step.process];
  const auto end = end_soon_after(process, step.at);
  // SQL is synchronous, so a process that committed later records too has probably skipped this one.
  const bool has_committed_more =
      target.empty() && later != reading.fetches.end() &&
      std::any_of(commit + 1, reading.commits.end(), [&](const auto& each) {
        return each.second.process == step.process && each.first > later->first;
      });
  const bool was_in_progress = !process.is_running() && missing.was_in_progress(process, step.at);
  const auto with_unmet = missing.unmet.empty() ? "" : Phrase(" with {}", missing.unmet);
  if (end && was_in_progress && !has_gone_on && !has_committed_more)
    return with_lost_files(
        {Phrase("{} after it committed their offsets, and had not written them{}", end->why,
                with_unmet),
         {fetch.fact, step.fact, end->facts.front()},
         excuses::program_early_commit},
        process, step.at);
  if (failure != nullptr && failure->fact > step.fact)
    return Cause{Phrase("program {} committed their offsets, and then {}", program, failure->why),
                 {fetch.fact, step.fact, failure->fact},
                 excuses::program_early_commit};
  const Cause skipped{
      Phrase("program {} committed their offsets without writing them{}", program, with_unmet),
      {fetch.fact, step.fact},
      causes::program_skipped_record};
  return was_in_progress ? with_lost_files(skipped, process, step.at) : skipped;
}

ProgramRecords::Cause ProgramRecords::with_files_lost_at_end(Cause cause, Instant taken) const {
  const auto process =
      std::ranges::find(processes_->all(), cause.facts.front(), &traffic::Process::end_fact);
  return process == processes_->all().end() ? cause
                                            : with_lost_files(std::move(cause), *process, taken);
}

std::optional<ProgramRecords::Cause> ProgramRecords::why_fetched_again(
    const PartitionRecords& records, RecordNumber number, const std::string& target) const {
  const auto* reader = reader_of(records.name, target);
  const auto fetches =
      reader == nullptr ? std::vector<Step>{} : reader->second.fetches_of(records[number]);
  if (fetches.size() < 2) return std::nullopt;
  const auto& before = fetches[fetches.size() - 2];
  const auto& first = processes_->all()[before.process];
  if (first.is_running() || first.end_fact > fetches.back().fact)
    return Cause{Phrase("program {} fetched them again after a rebalance or a seek", first.program),
                 {before.fact, fetches.back().fact}};
  return Cause{Phrase("program {} {} before their offsets were committed, and processed them again",
                      first.program, first.ending),
               {before.fact, first.end_fact, fetches.back().fact}};
}

std::string ProgramRecords::writer_of(sim::EventId write) const {
  const auto found = writes_.lower_bound(write);
  return found == writes_.end() || !found->second
             ? ""
             : processes_->all()[found->second->process].program;
}

std::optional<ProgramRecords::Cause> ProgramRecords::end_after_write(sim::EventId write) const {
  const auto found =
      writes_.lower_bound(write);  // the events of rows come just before their commit
  if (write == sim::EventId() || found == writes_.end()) return std::nullopt;
  const auto& step = found->second;
  return step ? end_soon_after(processes_->all()[step->process], step->at) : std::nullopt;
}

std::optional<ProgramRecords::Cause> ProgramRecords::passed_on(const std::string& program,
                                                               Instant at,
                                                               const std::string& target) const {
  constexpr Duration close = 100ms;  // chosen: the send belongs to the request of that instant
  for (const auto& [partition, send] : stored_sends_) {
    const auto readers = readings_.find(partition);
    if (processes_->all()[send.process].program != program || send.at < at - close ||
        send.at > at + close || readers == readings_.end() || partition.topic == target)
      continue;
    return Cause{Phrase("program {} sent a record to {} at that time, and program {} reads it; add "
                        "a `leads-to` from that topic to find the cause",
                        program, partition.topic, readers->second.begin()->first),
                 {send.fact}};
  }
  return std::nullopt;
}

std::optional<ProgramRecords::Cause> ProgramRecords::end_after_write(sim::EventId write,
                                                                     const Missing& missing) const {
  const auto end = end_after_write(write);
  if (!end) return std::nullopt;
  const auto& step = *writes_.lower_bound(write)->second;
  return missing.was_in_progress(processes_->all()[step.process], step.at) ? end : std::nullopt;
}

bool ProgramRecords::has_written(const traffic::Process& process, Instant from, Instant to) const {
  return std::ranges::any_of(writes_, [&](const auto& each) {
    const auto& step = each.second;
    return step && step->process == process.number && step->at >= from && step->at <= to;
  });
}

bool ProgramRecords::has_open_send(const traffic::Process& process, Instant since) const {
  return open_sends_.contains(process.number) && open_sends_.at(process.number) >= since;
}

std::optional<ProgramRecords::Cause> ProgramRecords::end_after(const std::string& program,
                                                               Instant at,
                                                               const Missing& missing) const {
  constexpr Duration in_flight = 100ms;  // chosen: a response may outlive its sender
  for (const auto& process : processes_->all()) {
    if (process.program != program || process.ended_at + in_flight < at) continue;
    if (auto end = end_soon_after(process, at); end && missing.was_in_progress(process, at))
      return end;
  }
  return std::nullopt;
}

}  // namespace logquake::scenario::ledger
