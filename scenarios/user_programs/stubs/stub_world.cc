#include "scenarios/user_programs/stubs/stub_world.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "harness/document/patterns.h"
#include "reports/plain_text.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/user_programs/stubs/smtp_session.h"
#include "scenarios/user_programs/stubs/stub_memory.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/injector.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

namespace {

constexpr std::uint16_t stub_port = 80;

struct StubRequest {
  std::shared_ptr<const SentRequest> data;
  std::string request = data->title();
  LOGQUAKE_FIELDS(request);
};

class StubInterpreter : public Interpreter {
 public:
  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    const auto step = parser_.take(logquake::text_of(bytes));
    if (!step) {
      passage.hang_up = step.error().message;
      if (logquake::text_of(bytes).starts_with('\x16')) passage.mismatch = Passage::Mismatch::tls;
      return 0;
    }
    if (step->expects_continue) passage.tell(view_of("HTTP/1.1 100 Continue\r\n\r\n"));
    if (step->whole) passage.inward.emplace_back(StubRequest{step->whole});
    return step->taken;
  }
  void on_message(const sim::Payload& message, Passage& passage) override {
    if (const auto* stream = message.as<StreamBytes>()) passage.tell(view_of(stream->content));
  }
  bool awaits_answer() const override { return false; }

 private:
  SentRequestParser parser_;
};

/// Turns a mail into a request, so that faults and checks treat both alike.
class MailInterpreter : public Interpreter {
 public:
  void on_connected(Passage& passage) override { passage.tell(view_of("220 stub ESMTP\r\n")); }
  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    const auto text = logquake::text_of(bytes);
    if (!session_.is_in_message() && (text.starts_with('\x16') || text.starts_with("STARTTLS"))) {
      passage.hang_up = "the mail server has no TLS";
      return 0;
    }
    const auto end = text.find("\r\n");
    if (end == std::string::npos) return 0;
    const auto step = session_.take(text.substr(0, end));
    passage.tell(view_of(step.reply));
    if (step.mail)
      passage.inward.emplace_back(StubRequest{
          std::make_shared<const SentRequest>(SentRequest{"MAIL", "/", {}, *step.mail, true})});
    return end + 2;
  }
  void on_message(const sim::Payload& message, Passage& passage) override {
    if (const auto* stream = message.as<StreamBytes>())
      passage.tell(view_of(stream->content.starts_with("HTTP/1.1 2") ? "250 OK\r\n"
                                                                     : "451 Try again later\r\n"));
  }
  bool awaits_answer() const override { return false; }

 private:
  SmtpSession session_;
};

bool fits_path(std::string_view pattern, std::string_view path) {
  return pattern.ends_with('*') ? path.starts_with(pattern.substr(0, pattern.size() - 1))
                                : path == pattern;
}

std::string response_text(const StubPlan::Route& response, const SentRequest& request) {
  auto headers = response.headers;
  const bool has_body = response.status != 204 && response.status != 304;
  if (has_body) {
    const bool is_json = response.body.starts_with('{') || response.body.starts_with('[');
    headers.try_emplace("content-type", is_json ? "application/json" : "text/plain");
    headers["content-length"] = std::to_string(response.body.size());
  }
  headers["connection"] = request.keeps_alive ? "keep-alive" : "close";
  auto text = format("HTTP/1.1 {} {}\r\n", response.status, http_reason(response.status));
  for (const auto& [name, value] : headers) text += format("{}: {}\r\n", name, value);
  return text + "\r\n" + (has_body && request.method != "HEAD" ? response.body : "");
}

/// Its state outlives a crash of its node, as a real service's database would.
class Stub {
 public:
  Stub(StubPlan plan, sim::Simulation& simulation)
      : plan_(std::move(plan)), simulation_(simulation) {}

  void run(sim::Node& node) {
    auto listener = node.listen(stub_port);
    while (auto accepted = listener->accept()) {
      const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
      node.spawn("connection", [this, &node, connection] {
        while (serve_request(node, *connection)) {
        }
        connection->close();
      });
    }
  }

  void arm(StubFault rule, std::string_view text) {
    const auto until = rule.duration > 0s ? simulation_.now() + rule.duration : Instant::max();
    // The injector logs a step just before it calls the step's action.
    const auto& struck = simulation_.injector().struck();
    faults_.push_back({std::move(rule), std::string(text), until,
                       struck.empty() ? sim::StruckFault{} : struck.back()});
  }

  void heal() {
    for (const auto& fault : std::exchange(faults_, {})) {
      if (fault.hits > 0) continue;
      simulation_.record(
          sim::FaultMissed{fault.step.step, format("{} {}", fail_http_action, fault.text),
                           "no request matched it"},
          fault.step.id);
    }
  }

  std::int64_t requests() const { return requests_; }

 private:
  struct ArmedFault {
    StubFault rule;
    std::string text;
    Instant until;
    sim::StruckFault step;
    std::int64_t hits = 0;
  };

  /// Without an effect where none is armed.
  StubFault fault_for(const SentRequest& request) {
    for (auto& fault : faults_) {
      if (simulation_.now() >= fault.until || fault.hits == fault.rule.count ||
          !fits_path(fault.rule.path, request.path()))
        continue;
      ++fault.hits;
      return fault.rule;
    }
    return {};
  }

  const StubPlan::Route& route_for(const std::string& method, const std::string& path) const {
    return *std::ranges::find_if(plan_.routes, [&](const StubPlan::Route& route) {
      return (route.method.empty() || route.method == method) && fits_path(route.path, path);
    });
  }

  /// A route has the resource before the first write, and the whole response to a write.
  void use_memory(const SentRequest& request, StubPlan::Route& response) {
    const auto path = request.path();
    const auto& first = route_for("GET", path);
    const bool is_routed = &first != &plan_.routes.back();
    const auto initial =
        is_routed && first.status / 100 == 2
            ? std::optional(config::replaced(for_round(first.body, requests_), "{id}",
                                             path.substr(path.rfind('/') + 1)))
            : std::nullopt;
    if (request.method == "GET" || request.method == "HEAD") {
      const auto found = memory_.read(path, initial);
      if (found) {
        response.status = initial ? first.status : 200;
        response.body = *found;
      } else if (initial || !is_routed) {
        response.status = 404;
        response.body = R"({"error": "not found"})";
      }
    } else if (request.method != "OPTIONS" && response.status / 100 == 2) {
      auto written = memory_.write(request.method, path, request.body, initial);
      if (&route_for(request.method, path) != &plan_.routes.back()) return;
      response.status = request.method == "POST" ? 201 : 200;
      response.body = std::move(written);
    }
  }

  /// Sets `is_replay` where the request's idempotency key was executed before.
  StubPlan::Route execute(const SentRequest& request, bool& is_replay) {
    auto response = route_for(request.method, request.path());
    response.body = for_round(response.body, requests_);
    const auto key = request.headers.find(plan_.idempotency_key);
    const bool has_key = key != request.headers.end();
    is_replay = has_key && executed_.contains({request.title(), key->second});
    if (is_replay) return executed_.at({request.title(), key->second});
    if (plan_.has_memory) use_memory(request, response);
    // What was read from memory may differ the next time.
    if (has_key && response.status / 100 == 2 && !(plan_.has_memory && request.method == "GET"))
      executed_[{request.title(), key->second}] = response;
    return response;
  }

  /// False when the connection is to be closed.
  bool serve_request(sim::Node& node, sim::Connection& connection) {
    constexpr std::size_t longest_shown_body = 500;
    const auto message = connection.receive(sim::forever);
    if (!message) return false;
    const auto data = message->as<StubRequest>()->data;
    const auto caller = connection.peer().host;
    ++requests_;
    node.record(CallReceived{plan_.name, caller, data->title(),
                             report::clipped(report::readable(data->body), longest_shown_body),
                             data});
    const auto fault = fault_for(*data);
    bool is_replay = false;
    const auto response =
        fault.status == 0
            ? execute(*data, is_replay)
            : StubPlan::Route{.status = fault.status, .body = R"({"error": "injected fault"})"};
    const bool is_dropped = fault.drop != StubFault::Drop::nothing;
    if (response.delay + fault.delay > 0s) node.sleep_for(response.delay + fault.delay);
    node.record(CallAnswered{plan_.name, caller, data->title(), response.status, is_replay,
                             is_dropped, data});
    // Healing closes the connection, so that a client without a timeout goes on.
    while (fault.drop == StubFault::Drop::response && !faults_.empty() &&
           connection.receive(1s).is(ErrorCode::timed_out)) {
    }
    return !is_dropped && connection.send(StreamBytes{response_text(response, *data)}).ok() &&
           data->keeps_alive;
  }

  StubPlan plan_;
  sim::Simulation& simulation_;
  std::vector<ArmedFault> faults_;
  std::map<std::pair<std::string, std::string>, StubPlan::Route> executed_;  // by title and key
  StubMemory memory_;
  std::int64_t requests_ = 0;
};

class StubWorld : public World {
 public:
  StubWorld(const std::vector<StubPlan>& plans, sim::Simulation& simulation) {
    for (const auto& plan : plans) {
      const auto stub = stubs_[plan.name] = std::make_shared<Stub>(plan, simulation);
      simulation.add_node(plan.node(), [stub](sim::Node& node) { stub->run(node); });
      simulation.injector().on_heal([stub] { stub->heal(); });
    }
    simulation.injector().add_action(std::string(fail_http_action),
                                     [plans, stubs = stubs_](std::string_view text) -> Status {
                                       const auto fault = parse_stub_fault(text, plans);
                                       if (!fault) return fault.error();
                                       stubs.at(fault->stub)->arm(*fault, text);
                                       return {};
                                     });
  }

  void start_load() override {}
  bool load_done() const override { return true; }
  bool has_load() const override { return false; }
  std::vector<Pending> pending() const override { return {}; }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts;
    for (const auto& [name, stub] : stubs_) counts["requests to stub " + name] = stub->requests();
    return counts;
  }

 private:
  std::map<std::string, std::shared_ptr<Stub>> stubs_;
};

}  // namespace

// The address book knows a door by its protocol too.
Door stub_door(const StubPlan& stub) {
  return {{stub.node(), stub_port},
          stub.name,
          stub.port,
          [is_smtp = stub.is_smtp](const Advertise& /*advertise*/) -> std::unique_ptr<Interpreter> {
            if (is_smtp) return std::make_unique<MailInterpreter>();
            return std::make_unique<StubInterpreter>();
          }};
}

std::unique_ptr<World> stub_world(const std::vector<StubPlan>& stubs, sim::Simulation& simulation) {
  return std::make_unique<StubWorld>(stubs, simulation);
}

}  // namespace logquake::scenario
