#include "models/broker/request_faults.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/node.h"
#include "sim/random.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka {

void wait_for_delay(sim::Node& node, const ArmedRequestFault& fault) {
  for (auto left = fault.rule.delay; left > Duration::zero() && !fault.is_cleared;
       left -= cleared_fault_poll)
    node.sleep_for(std::min(left, cleared_fault_poll));
}
namespace {

bool fits_client_filter(std::string_view filter, std::string_view name) {
  if (filter.ends_with('*')) return name.starts_with(filter.substr(0, filter.size() - 1));
  return filter.empty() || filter == name;
}

}  // namespace

std::string RequestFailed::sentence() const {
  constexpr std::size_t most_listed = 3;
  auto request = format("the {} request of {}", api, client.empty() ? "a peer" : client);
  if (!partitions.empty())
    request +=
        " for " + (partitions.size() > most_listed ? format("{} partitions", partitions.size())
                                                   : to_string(partitions));
  const auto late = delay > Duration::zero() ? " after " + logquake::to_text(delay) : "";
  if (drop == "response") return format("{} drops its response to {} (injected)", node, request);
  if (drop == "request")
    return format("{} disconnects{} instead of executing {} (injected)", node, late, request);
  if (is_held && drop.empty() && error == ErrorCode::none)
    return format("{} executes {} only{} (injected)", node, request, late);
  if (drop == "connection")
    return format("{} disconnects{} instead of answering {} (injected)", node, late, request);
  return format("{} answers {}{}{} (injected)", node, request,
                error == ErrorCode::none ? "" : " with " + to_string(error), late);
}

std::shared_ptr<RequestFaults> RequestFaults::install(sim::Simulation& simulation,
                                                      std::vector<std::string> brokers) {
  auto faults = std::make_shared<RequestFaults>(simulation, std::move(brokers));
  auto& injector = simulation.injector();
  injector.add_action(std::string(fail_requests_action),
                      [faults](std::string_view text) { return faults->arm(text); });
  injector.add_action(std::string(clear_request_faults_action),
                      [faults](std::string_view name) -> Status {
                        const auto api = parse_client_api(name);
                        if (!api && !name.empty()) return api.error();
                        faults->clear(api ? std::optional(*api) : std::nullopt);
                        return {};
                      });
  injector.on_heal([faults] { faults->clear(std::nullopt); });
  return faults;
}

Status RequestFaults::arm(std::string_view text) {
  const auto rule = parse_request_fault(text, brokers_);
  if (!rule) return rule.error();
  ArmedRequestFault fault{*rule, std::string(text)};
  auto& injector = simulation_.injector();
  // The injector logs a step just before it calls the step's action.
  if (!injector.struck().empty()) {
    fault.step = injector.struck().back().step;
    fault.cause = injector.struck().back().id;
  }
  if (!rule->broker.empty()) {
    const auto nodes = injector.resolve(rule->broker, fault.step);
    if (nodes.empty())
      return logquake::Error{logquake::ErrorCode::not_found,
                             format("no broker matches \"{}\" now", rule->broker)};
    fault.rule.broker = simulation_.node(nodes.front()).name();
  }
  if (rule->duration > Duration::zero()) fault.until = simulation_.now() + rule->duration;
  armed_.push_back(std::make_shared<ArmedRequestFault>(std::move(fault)));
  return {};
}

void RequestFaults::clear(std::optional<ApiKey> api) {
  for (const auto& fault : armed_) {
    if (api && fault->rule.api != *api) continue;
    fault->is_cleared = true;
    if (fault->hits > 0 || fault->rule.is_optional) continue;
    const auto why =
        fault->matches == 0
            ? format("no {} request matched it", name_of(fault->rule.api))
            : format("its share picked none of the matching requests ({})", fault->matches);
    simulation_.record(
        sim::FaultMissed{fault->step, format("{} {}", fail_requests_action, fault->text), why},
        fault->cause);
  }
  std::erase_if(armed_, [](const Armed& fault) { return fault->is_cleared; });
}

bool RequestFaults::is_active(const ArmedRequestFault& fault) const {
  return simulation_.now() < fault.until && (!fault.rule.count || fault.hits < *fault.rule.count);
}

RequestFaults::Armed RequestFaults::hit(const RequestEnvelope& request, const std::string& host,
                                        const std::string& broker,
                                        const std::function<bool(const RequestFault&)>& fits_body) {
  for (const auto& fault : armed_) {
    const RequestFault& rule = fault->rule;
    if (rule.api != request.api_key || !is_active(*fault)) continue;
    // Followers use Fetch, ListOffsets and OffsetForLeaderEpoch too.
    const bool is_of_broker = request.is_internal || contains(brokers_, host);
    if (is_of_broker != (rule.client == "followers")) continue;
    if (!rule.broker.empty() && rule.broker != broker) continue;
    if (!is_of_broker && !fits_client_filter(rule.client, request.client_id) &&
        !fits_client_filter(rule.client, host))
      continue;
    if (!fits_body(rule)) continue;
    // Keyed by the step, so that shrinking away another step does not change the choice.
    const auto label = hash64(fail_requests_action, static_cast<std::uint64_t>(fault->step));
    const auto drawn = sim::keyed_value(simulation_.options().seed, label, fault->matches++);
    if (sim::keyed_below(drawn, rule.share.denominator) >= rule.share.numerator) continue;
    ++fault->hits;
    return fault;
  }
  return nullptr;
}

}  // namespace logquake::kafka
