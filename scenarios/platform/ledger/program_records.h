// What users' programs did with each record and row: their flows, and the causes for `leads-to`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "scenarios/kafka/ledger/read_count.h"
#include "scenarios/kafka/ledger/record_fates.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/platform/views/sql_failures.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::ledger {

class ProgramRecords {
 public:
  /// A request of an `http` workload.
  struct Request {
    std::string program;
    std::string body;
    bool has_succeeded = false;
    sim::EventId fact{};
    Instant at{};
    std::string line{};  // "POST /orders?id=1"
    std::map<std::string, std::string> headers{};
  };
  /// A request of a program to a stub or to another program.
  struct Call {
    std::string service;
    std::shared_ptr<const SentRequest> request;
    sim::EventId fact{};
    Instant at{};
    std::int64_t status = 0;  // zero while it is unanswered
    bool is_replay = false;
    bool is_dropped = false;
    sim::EventId answer{};
  };
  /// A batch that a broker rejected.
  struct FailedSend {
    std::string topic;
    std::string error;
    kafka::RecordData batch;
    sim::EventId fact{};
  };
  /// In words that fit a flow, "... them", and the events of one example.
  struct Cause {
    Phrase why;
    std::vector<sim::EventId> facts{};
    AllowedBy allowed_by = causes::application;
  };

  /// What a `leads-to` knows about an input without an output.
  struct Missing {
    std::string target;  // the topic that the output belongs in, "http=NAME", or empty for a table
    const Outcome* failure = nullptr;  // the last failed attempt to write it
    std::string unmet{};  // `output_where`, if the output exists but does not satisfy it
    /// Whether the process, which had the input at that instant, was still working on it when it ended.
    std::function<bool(const traffic::Process&, Instant)> was_in_progress{};

    Phrase text() const {
      return unmet.empty() ? Phrase("nothing was written for them")
                           : Phrase("their output does not have {}", unmet);
    }
  };

  void on_fact(const sim::TraceEvent& event);

  const traffic::Processes& processes() const { return *processes_; }
  const std::vector<Request>& requests() const { return requests_; }
  const std::vector<Call>& calls() const { return calls_; }
  const std::vector<FailedSend>& failed_sends() const { return failed_sends_; }
  /// The program that reads the partition on its way to `target`; empty where none does, or several.
  std::string reader_name(const kafka::TopicPartition& partition, const std::string& target) const;
  /// Whether a program reads the topic and writes to `target`.
  bool passes_on(const std::string& topic, const std::string& target) const;
  /// From each topic to each program that reads it: whether the records were fetched.
  std::vector<report::Flow> flows(const std::vector<RecordFates>& fates) const;

  /// KafkaJS gives a retry a new timestamp, so RecordFates takes it for another record. If `second`
  /// is such a retry of `first`, the duplicate's cause.
  std::optional<Outcome> why_retried(const StoredRecord& first, const StoredRecord& second) const;
  /// Counts those retries as duplicates in the flows from producers to topics.
  void count_retries(std::vector<report::Flow>& flows, const std::vector<RecordFates>& fates) const;

  /// If a workload wrote the record while the program was still starting, and the program starts at
  /// the end of the log. The test then begins with the program's first assignment.
  std::optional<Outcome> before_first_assignment(const PartitionRecords& records,
                                                 RecordNumber number,
                                                 const std::string& target) const;
  std::optional<Cause> why_unwritten(const PartitionRecords& records, RecordNumber number,
                                     const Missing& missing) const;
  std::optional<Cause> why_fetched_again(const PartitionRecords& records, RecordNumber number,
                                         const std::string& target) const;
  /// The program that made the append or row change; empty if none did.
  std::string writer_of(sim::EventId write) const;
  /// If a program made the append or row change `write`, and its process ended soon afterwards:
  /// "program shop was killed".
  std::optional<Cause> end_after_write(sim::EventId write) const;
  /// The same, if the process was then still working on the missing input.
  std::optional<Cause> end_after_write(sim::EventId write, const Missing& missing) const;
  /// Likewise after an instant, for any process of the program.
  std::optional<Cause> end_after(const std::string& program, Instant at,
                                 const Missing& missing) const;
  bool has_written(const traffic::Process& process, Instant from, Instant to) const;
  /// Whether its last Produce request was sent at that instant or later, and got no response.
  bool has_open_send(const traffic::Process& process, Instant since) const;
  /// If the program sent a record at about that instant to a topic that a program reads, other than `target`.
  std::optional<Cause> passed_on(const std::string& program, Instant at,
                                 const std::string& target) const;
  /// Adds the files that the process lost, to a cause that began as end_after() or end_after_write().
  Cause with_files_lost_at_end(Cause cause, Instant taken) const;
  /// Whether the program that writes to `target` still runs, and has fetched the record or has yet to come to it.
  bool holds(const PartitionRecords& records, RecordNumber number, const std::string& target) const;

 private:
  struct Step {
    std::size_t process = 0;
    sim::EventId fact{};
    Instant at{};
    bool follows_sql_failure = false;  // of a commit
  };
  /// Of one partition by one program.
  struct Reading : ReaderView {
    std::multimap<std::int64_t, Step> fetches;           // by offset
    std::vector<std::pair<std::int64_t, Step>> commits;  // in the order of their requests
    std::map<std::int64_t, Step> starts;
    std::set<std::int64_t> resets;  // the starts that no committed offset explains
    bool has_offset = false;
    std::int64_t joined_at = 0;  // the first start, if it was a reset and no fault came before it

    std::optional<Outcome> before_first_assignment(const StoredRecord& record) const;
    std::vector<Step> fetches_of(const StoredRecord& record) const;
    Seen seen_of(const PartitionRecords& records, RecordNumber number) const override {
      return {fetches_of(records[number]).empty() ? 0 : 1};
    }
    Outcome why_unprocessed(const RecordFates& fates, RecordNumber number,
                            bool has_settled) const override;
    /// Of a record that was never fetched.
    std::optional<Outcome> why_skipped(const StoredRecord& record) const;
  };

  void on_call(const CallReceived& call, const sim::TraceEvent& event);
  void on_answer(const CallAnswered& answer, const sim::TraceEvent& event);
  void on_traffic(const traffic::Process& process, const sim::TraceEvent& event);
  /// Null where no program fits, or several do.
  const std::pair<const std::string, Reading>* reader_of(const kafka::TopicPartition& partition,
                                                         const std::string& target) const;

  sim::SharedView<traffic::Processes> processes_;
  std::map<kafka::TopicPartition, std::map<std::string, Reading>>
      readings_;                                           // by partition and program
  std::set<std::pair<std::string, std::string>> targets_;  // program and what it writes to
  std::map<sim::EventId, std::optional<Step>>
      writes_;  // all appends and commits; nothing: of others
  std::vector<std::pair<kafka::TopicPartition, Step>> stored_sends_;  // with their partitions
  std::map<std::size_t, traffic::SqlFailures> sql_failures_;          // by process
  std::map<std::size_t, Instant> open_sends_;                         // likewise
  std::vector<Request> requests_;
  std::vector<Call> calls_;
  std::vector<FailedSend> failed_sends_;
};

}  // namespace logquake::scenario::ledger
