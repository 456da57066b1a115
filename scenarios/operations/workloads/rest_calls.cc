// Calls every route of Connect's REST API, on any worker. Whatever halts a connector is undone
// before the next operation, so all its records must still arrive.
#include "models/connect/api/http.h"
#include "models/connect/data/json.h"
#include "scenarios/operations/workloads/caller.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario::operations {
namespace {

class RestCalls {
 public:
  RestCalls(Caller& caller, std::size_t connector)
      : caller_(caller),
        path_("/connectors/" + caller.platform.operations.names[connector]),
        posted_(connect::parse_json(caller.platform.operations.connectors[connector]).value()) {}

  void call_one() {
    using Calls = RestCalls;
    (this->*caller_.one_of({&Calls::read, &Calls::restart, &Calls::pause, &Calls::stop,
                            &Calls::reconfigure, &Calls::recreate, &Calls::misuse}))();
  }

 private:
  static bool is_success(const connect::HttpResponse& response) { return response.status < 300; }

  connect::HttpResponse call(const connect::HttpRequest& request) {
    constexpr Duration patience = 100s;  // longer than a worker takes to give up (C-RST-4)
    const auto workers = Cluster(caller_.platform.cluster).connect_nodes();
    const sim::Address worker{caller_.random.pick(workers),
                              caller_.platform.operations.connect.port};
    const auto answer = connect::call_rest(caller_.node, worker, request, patience);
    auto response = answer ? *answer : connect::HttpResponse{503, {}, to_string(answer.error())};
    caller_.ended(request.method + " " + request.path,
                  is_success(response) ? "" : format("{} {}", response.status, response.body));
    return response;
  }
  connect::HttpResponse call(const char* method, const char* suffix, const std::string& body = {}) {
    return call({method, path_ + suffix, body});
  }

  /// Repeats the request while the workers rebalance or fail, or have not heard of the connector.
  void insist(const char* method, const char* suffix, const std::string& body = {}) {
    for (auto response = call(method, suffix, body); response.status > 400;
         response = call(method, suffix, body))
      caller_.node.sleep_for(500ms);
  }

  /// After a fault, a zombie task may write offsets, and a status record may be lost.
  bool is_undisturbed() const { return caller_.node.simulation().injector().struck().empty(); }

  /// Only sometimes, because the wait keeps the next request from meeting the change.
  void await_state(std::string_view state) {
    if (!caller_.one_in(2)) return;
    constexpr Duration patience = 60s;  // the default of rebalance.timeout.ms
    const auto deadline = caller_.node.now() + caller_.platform.lost_worker_delay + patience;
    while (is_undisturbed()) {
      const auto status = call("GET", "/status").body;
      const bool has_state = status.find(state) != std::string::npos;
      if (has_state || (is_undisturbed() && caller_.node.now() > deadline))
        return caller_.expect(has_state, "C-HRD-7", format("{} becomes {}", path_, state));
      caller_.node.sleep_for(200ms);
    }
  }

  /// Whether the offsets are known to be `offsets`.
  bool still_has(const std::string& offsets) {
    return call("GET", "/offsets").body == offsets && is_undisturbed();
  }

  std::string config() const { return connect::to_json_text(*posted_.find("config")); }

  void read() {
    const auto* type = posted_.find("config")->find("connector.class");
    const auto plugin = format("/connector-plugins/{}/config", *type->text());
    for (const auto* suffix : {"", "/config", "/status", "/tasks", "/tasks-config",
                               "/tasks/0/status", "/topics", "/offsets"}) {
      if (caller_.one_in(2)) call("GET", suffix);
    }
    for (const auto* path : {"/", "/connectors?expand=status&expand=info", "/connector-plugins",
                             "/admin/loggers", "/admin/loggers/root", plugin.c_str()}) {
      if (caller_.one_in(3)) call({"GET", path, {}});
    }
    if (caller_.one_in(3)) call({"PUT", plugin + "/validate", config()});
    if (caller_.one_in(3)) call({"PUT", "/admin/loggers/root", R"({"level": "INFO"})"});
    if (caller_.one_in(3)) call("PUT", "/topics/reset");
  }

  void restart() {
    call("POST",
         caller_.one_of({"/restart", "/restart?includeTasks=true", "/tasks/0/restart",
                         "/tasks/1/restart", "/restart?includeTasks=true&onlyFailed=true"}));
  }

  void reconfigure() {
    auto changed = *posted_.find("config");
    // It has no effect, but the tasks get new configurations.
    changed.set("revision", caller_.fresh_name());
    if (changed.find("tasks.max") != nullptr && caller_.one_in(2)) changed.set("tasks.max", "1");
    call("PUT", "/config", connect::to_json_text(changed));
  }

  void disturb_and_resume() {
    if (caller_.one_in(3)) restart();
    if (caller_.one_in(4)) reconfigure();
    caller_.next();
    insist("PUT", "/resume");
  }

  void pause() {
    if (is_success(call("PUT", "/pause"))) await_state("PAUSED");
    if (caller_.one_in(4)) return stop();
    disturb_and_resume();
  }

  void stop() {
    if (is_success(call("PUT", "/stop"))) {
      await_state("STOPPED");
      if (caller_.next()) rewrite_offsets();
    }
    if (caller_.one_in(4)) call("PUT", "/pause");
    disturb_and_resume();
  }

  /// As for a move to another cluster: saves the offsets, and writes them back.
  void rewrite_offsets() {
    // Stopping tasks still commit.
    if (call("GET", "/status").body.find(R"("tasks":[])") == std::string::npos) return;
    const auto saved = call("GET", "/offsets");
    if (!is_success(saved) || saved.body.find("partition") == std::string::npos) return;
    if (!caller_.one_in(4) && is_success(call("DELETE", "/offsets")))
      caller_.expect(!still_has(saved.body), "C-RST-26", "a reset removes the offsets");
    insist("PATCH", "/offsets", saved.body);
    caller_.expect(!still_has(R"({"offsets":[]})"), "C-RST-26", "altered offsets are stored");
  }

  void recreate() {
    call("DELETE", "");
    caller_.next();
    auto body = posted_;
    body.set("initial_state", caller_.one_of({"RUNNING", "PAUSED", "STOPPED"}));
    if (!is_success(call({"POST", "/connectors", connect::to_json_text(body)})))
      insist("PUT", "/config", config());
    insist("PUT", "/resume");
  }

  void misuse() {
    const auto reject = [this](std::string_view flaw, const connect::HttpRequest& request) {
      if (!caller_.one_in(2)) return;
      const bool is_accepted = is_success(call(request));
      caller_.expect(!is_accepted, "C-RST-5",
                     format("{} {} {} is rejected", request.method, request.path, flaw));
    };
    reject("of an unknown connector", {"PUT", path_ + "-absent/pause", {}});
    reject("of an unknown connector", {"DELETE", path_ + "-absent", {}});
    reject("of an unknown task", {"POST", path_ + "/tasks/999/restart", {}});
    reject("without a class", {"PUT", path_ + "/config", "{}"});
    reject("without offsets", {"PATCH", path_ + "/offsets", "{}"});
    reject("without a signature", {"POST", path_ + "/tasks", "[]"});
    reject("without a signature", {"PUT", path_ + "/fence", {}});
    // The leader reads the config topic to its end when it writes a configuration.
    if (!is_success(call("PUT", "/resume")) || !is_success(call("PUT", "/config", config())))
      return;
    reject("of a running connector", {"DELETE", path_ + "/offsets", {}});
    reject("with a name in use", {"POST", "/connectors", connect::to_json_text(posted_)});
  }

  Caller& caller_;
  std::string path_;
  connect::Json posted_;
};

}  // namespace

void call_rest_api(Caller& caller) {
  const auto connectors = caller.platform.operations.connectors.size();
  while (caller.next()) RestCalls(caller, caller.random.below(connectors)).call_one();
}

}  // namespace logquake::scenario::operations
