// The promises of services and of their jobs. The plan must outlive those that are given one.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/nodes.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

CheckerFactory every_service_hears(const AppsPlan& plan);   // S-INV-52
CheckerFactory one_run_at_a_time(const AppsPlan& plan);     // S-INV-40, S-INV-41
CheckerFactory requests_are_answered();                     // S-PAT-50
CheckerFactory notifications_arrive(const AppsPlan& plan);  // S-INV-55
CheckerFactory same_order_for_all();                        // S-INV-54

/// Sources are named as AuditSource::name() does.
struct QueryPromise {
  std::string source{};
  std::vector<std::string> gives{};
  std::string same_as{};  // instead
  std::string says{};
  std::string clause{};
  std::set<std::string> topics{};  // that it rests on
};
CheckerFactory query_holds(QueryPromise promise);
CheckerFactory events_follow_commits(std::string rows, const AuditSource& events,
                                     bool is_ordered);  // S-INV-54

/// Whether a run waits for the job to run again when all has healed (S-INV-43).
inline bool is_awaited(const scheduling::Job& job) { return job.trigger.period(0) <= 10min; }

}  // namespace logquake::scenario
