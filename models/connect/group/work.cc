#include "models/connect/group/work.h"

namespace logquake::connect {

Work without(Work work, const Work& other) {
  std::erase_if(work, [&other](const TaskId& job) { return other.contains(job); });
  return work;
}

Work common(const Work& work, const Work& other) { return without(work, without(work, other)); }

Work configured_work(const ConfigFold& fold) {
  Work work;
  for (const std::string& name : fold.connectors()) {
    work.insert(connector_job(name));
    for (TaskId& id : fold.tasks(name)) work.insert(std::move(id));
  }
  return work;
}

}  // namespace logquake::connect
