// The promises of Kafka Streams. Each is held under the conditions of its clause, and
// what lies outside them is told as excused.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/nodes.h"
#include "scenarios/streams/views/watched_applications.h"

namespace logquake::scenario {

CheckerFactory tasks_keep_order(Watched watched);         // S-INV-1, S-INV-2, S-INV-12
CheckerFactory stores_are_restored(Watched watched);      // S-INV-4, S-INV-13, S-INV-15
CheckerFactory counts_add_up(Watched watched);            // S-INV-5 to S-INV-7, S-INV-14, S-INV-16
CheckerFactory final_results_are_final(Watched watched);  // S-INV-8
CheckerFactory streams_are_joined(Watched watched);       // S-INV-9, S-INV-10
CheckerFactory tables_are_joined(Watched watched);        // S-INV-11
/// What applications write to the topic, as "a=1@9" or "a=1".
CheckerFactory outputs_are(std::string topic, std::vector<std::string> records);

/// S-INV-18: a task starts where its last commit ended, and only committed records are purged.
CheckerFactory tasks_resume_from_commits(Watched watched);

/// S-INV-56.
CheckerFactory tasks_commit_atomically();

/// Shows `checker` the work of an exactly-once task when it is committed, and aborted work never
/// (S-INV-3). The checker may use shared views only through TaskLives.
CheckerFactory on_committed_work(const CheckerFactory& checker);

}  // namespace logquake::scenario
