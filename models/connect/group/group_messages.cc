#include "models/connect/group/group_messages.h"

#include "models/connect/data/json.h"

namespace logquake::connect {
namespace {

Json json_of_work(const Work& work) {
  Json::Array jobs;
  for (const TaskId& job : work) jobs.emplace_back(Json::Array{job.connector, job.task});
  return jobs;
}

Work work_in(const Json& jobs) {
  Work work;
  for (const Json& job : *jobs.array())
    work.insert({*job.array()->front().text(), static_cast<int>(*job.array()->back().integer())});
  return work;
}

}  // namespace

Bytes bytes_of(const WorkerState& state) {
  Json::Object fields{{"url", state.worker},
                      {"config_offset", state.config_offset},
                      {"allocation", json_of_work(state.work)}};
  if (state.revoked_in != 0) fields.push_back({"revoked_in", state.revoked_in});
  return to_bytes(to_json_text(fields));
}

Bytes bytes_of(const WorkerAssignment& assignment) {
  return to_bytes(to_json_text(Json::Object{
      {"mismatch", assignment.is_mismatch},
      {"leader_url", assignment.leader},
      {"config_offset", assignment.config_offset},
      {"assignment", json_of_work(assignment.assigned)},
      {"revoked", json_of_work(assignment.revoked)},
      {"delay",
       std::int64_t{std::chrono::ceil<std::chrono::milliseconds>(assignment.delay).count()}}}));
}

WorkerState worker_state_in(ByteView bytes) {
  const auto json = parse_json(text_of(bytes));
  if (!json || json->find("allocation") == nullptr) return {};
  return {*json->find("url")->text(), *json->find("config_offset")->integer(),
          work_in(*json->find("allocation"))};
}

WorkerAssignment worker_assignment_in(ByteView bytes) {
  const auto json = parse_json(text_of(bytes));
  if (!json || json->find("assignment") == nullptr) return {.is_mismatch = true};
  return {*json->find("mismatch")->boolean(),      *json->find("leader_url")->text(),
          *json->find("config_offset")->integer(), work_in(*json->find("assignment")),
          work_in(*json->find("revoked")),         *json->find("delay")->integer() * 1ms};
}

}  // namespace logquake::connect
