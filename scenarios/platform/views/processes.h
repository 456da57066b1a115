// The processes of users' programs, and what each has fetched, committed and written.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/phrase.h"
#include "sim/trace/trace.h"

namespace logquake::scenario::traffic {

/// One start of a program on a machine.
struct Process {
  struct Reading {
    std::int64_t start = 0;       // where it began, or sought to last
    std::int64_t next = 0;        // after the last record that it fetched
    std::int64_t committing = 0;  // the latest offset that it asked to commit

    bool has_uncommitted() const { return next > start && next > committing; }
  };

  std::size_t number = 0;  // its index in Processes::all()
  std::string program{};
  std::string machine{};
  Phrase ending{};  // "was killed", "exited"; empty while it runs
  sim::EventId end_fact{};
  Instant ended_at{};
  std::map<kafka::TopicPartition, Reading> readings{};
  std::string unsynced_files{};  // that lost changes when the power failed during or after it
  sim::EventId unsynced_fact{};
  std::string reset_file{};  // the first that it wrote outside the volumes, except logs

  bool is_running() const { return ending.empty(); }
};

/// Share it with SharedView. Pointers into it are valid until the next event.
class Processes {
 public:
  void on_fact(const sim::TraceEvent& event);

  const std::vector<Process>& all() const { return all_; }
  /// The latest on that machine, or null.
  const Process* on(std::string_view machine) const;
  /// Whose rows or non-transactional batch a server stores with this event, or null.
  const Process* writer_of(const sim::TraceEvent& event) const;
  /// As far as coordinators and programs have shown it; -1 for none.
  std::int64_t committed(const std::string& group, const kafka::TopicPartition& partition) const;
  std::optional<Instant> healed_at() const { return healed_at_; }
  bool has_had_faults() const { return has_had_faults_; }
  /// Before the first fault, and after healing.
  bool is_fault_free() const { return !has_had_faults_ || healed_at_; }

  /// Programs that write for ever always have data in flight. What was written up to this instant
  /// has had time to arrive: half the time since healing, or a minute.
  Instant due_until(Instant now) const;

 private:
  void on_traffic(Process& process, const sim::TraceEvent& event);
  void end(std::string_view machine, Phrase how, const sim::TraceEvent& event);

  std::vector<Process> all_;
  std::map<std::string, std::size_t, std::less<>> latest_;
  std::map<std::pair<std::string, std::int64_t>, std::size_t>
      connections_;  // by database server and connection
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, std::size_t>
      batches_;  // by partition and CRC
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t> committed_;
  std::map<std::size_t, decltype(committed_)> in_transaction_;  // by process
  std::map<std::string, Instant> last_power_loss_;              // by machine
  std::optional<Instant> healed_at_;
  bool has_had_faults_ = false;
};

}  // namespace logquake::scenario::traffic
