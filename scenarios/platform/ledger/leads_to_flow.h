// Matches the inputs of a `leads-to` with its outputs, both as they are at the end.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/cluster.h"
#include "scenarios/common/plan/leads_to.h"
#include "scenarios/database/ledger/databases.h"
#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/platform/ledger/program_records.h"
#include "scenarios/platform/views/awaited_outputs.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

struct LeadsToResult {
  report::Flow flow;
  struct Failure {
    Phrase message;
    std::vector<sim::EventId> facts{};
  };
  std::vector<Failure> failures{};
  traffic::MissingOutputs missing{};
  std::vector<Phrase> doubts{};  // why some inputs cannot be judged
  Phrase targets{};              // as `flow.to`; of several, with the count of each
  bool has_inputs = true;
};

/// Has the offset for each partition that a group of KafkaPlan::groups_read_by_test reads.
using CommittedByTest = std::map<kafka::TopicPartition, std::int64_t>;

struct LeadsToSources {
  const ClusterSettings& cluster;
  const std::vector<RecordFates>& fates;
  const Databases& databases;
  Readers& readers;
  const ProgramRecords& programs;
  Instant now;
  bool has_settled = false;
  sim::Simulation& simulation;
  const CommittedByTest& committed_by_test;

  bool has_programs() const { return !programs.processes().all().empty(); }
};

LeadsToResult judge(const LeadsTo& leads, const LeadsToSources& sources);

}  // namespace logquake::scenario::ledger
