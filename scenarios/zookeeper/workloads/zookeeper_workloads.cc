#include "scenarios/zookeeper/workloads/zookeeper_workloads.h"

#include <algorithm>
#include <array>
#include <string>

#include "scenarios/zookeeper/workloads/narrow_workloads.h"
#include "scenarios/zookeeper/workloads/protocol_workload.h"
#include "scenarios/zookeeper/workloads/visits_workload.h"
#include "scenarios/zookeeper/workloads/znodes_workload.h"

namespace logquake::scenario {
namespace {

using Resource = std::shared_ptr<FencedResource>;
using Key = ClientsType::Key;

template <ClientStep (*make)()>
ClientStep plain_step(const ClientsPlan&, const Resource&) {
  return make();
}
template <ClientStep (*make)(std::int64_t)>
ClientStep step_over_keys(const ClientsPlan& plan, const Resource&) {
  return make(plan.keys);
}
ClientStep step_in_line(const ClientsPlan& plan, const Resource& resource) {
  return line_step("/" + plan.type, plan.hold, resource);
}

/// To add a type: give it a row here.
constexpr auto workload_table = std::to_array<ClientsType>({
    {"znodes", "`clients` run random operations on `keys` shared znodes", Key::keys,
     [](const ClientsPlan& plan, const Resource&) { return znodes_step({.keys = plan.keys}); },
     true},
    {"counter",
     "`clients` increment one counter by compare-and-set; with `sync = true` they sync before each "
     "read",
     Key::sync,
     [](const ClientsPlan& plan, const Resource&) {
       return plan.sync ? syncing_counter_step() : counter_step();
     }},
    {"lock", "`clients` compete for a lock, and each holds it for `hold`", Key::hold, step_in_line},
    {"read-write-lock", "`clients` hold a shared read lock or an exclusive write lock for `hold`",
     Key::hold,
     [](const ClientsPlan& plan, const Resource& resource) {
       return read_write_step(plan.hold, resource);
     }},
    {"election", "`clients` elect a leader among them, which resigns after `hold`", Key::hold,
     step_in_line},
    {"barrier", "`clients` enter and leave a double barrier together, round after round", Key::none,
     [](const ClientsPlan& plan, const Resource&) { return barrier_step(plan.clients); }},
    {"watches", "`clients` set every kind of watch on `keys` znodes, and change them", Key::keys,
     step_over_keys<watches_step>, true},
    {"families",
     "`clients` create short-lived children under `keys` parent znodes, or delete a parent",
     Key::keys, step_over_keys<families_step>, true},
    {"visits",
     "`clients` open and close sessions with requests in flight, crash, idle, and create `keys` "
     "znodes",
     Key::keys, step_over_keys<visits_step>, true},
    {"membership", "`clients` are members of a group and list it", Key::none,
     plain_step<membership_step>},
    {"protocol",
     "`clients` send every kind of request, valid or not, about `keys` znodes, and move their "
     "sessions between servers",
     Key::keys, [](const ClientsPlan& plan, const Resource&) { return protocol_step(plan); }, true},
});

}  // namespace

std::vector<Choice> zookeeper_workloads() {
  std::vector<Choice> choices;
  for (const auto& type : workload_table)
    choices.push_back({std::string(type.name), std::string(type.about)});
  return choices;
}

const ClientsType& clients_type(std::string_view name) {
  return *std::find_if(workload_table.begin(), workload_table.end(),
                       [name](const ClientsType& type) { return type.name == name; });
}

}  // namespace logquake::scenario
