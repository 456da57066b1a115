// [zookeeper] of a scenario: an ensemble by its numbers, or by the zoo.cfg that somebody brings.
#pragma once

#include "harness/document/table_reader.h"
#include "models/zookeeper/server_settings.h"
#include "scenarios/zookeeper/plan/ensemble.h"

namespace logquake::scenario {

struct ReadEnsemble {
  Ensemble ensemble;
  zookeeper::ServerSettings settings;
};

/// Reads `servers`, `observers` and `zoo_cfg`; what is wrong goes to the table's problems, at the
/// line that says it. Where zoo_cfg has lines server.N, they are the ensemble, and its nodes are
/// called zookeeper-N whatever their hosts. Without any of them there is one server.
ReadEnsemble read_ensemble(TableReader& root);

}  // namespace logquake::scenario
