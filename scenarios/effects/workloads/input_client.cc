#include "scenarios/effects/workloads/input_client.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario::effects {
namespace {

constexpr Duration start_patience = 2min;
constexpr int kept_for_healing = 50;  // markers

std::string refusal_text(const Sample& sample, const Delivery& delivery) {
  return format("{}: {}{}", sample.title(),
                delivery.status < 400 ? "" : format("HTTP {} ", delivery.status),
                delivery.response);
}

}  // namespace

InputClient::InputClient(sim::Node& node, ClientContext context, const Progress& progress,
                         std::function<bool()> has_lag)
    : node_(node),
      context_(std::move(context)),
      progress_(progress),
      has_lag_(std::move(has_lag)),
      began_(node.simulation().now()),
      sender_(node, context_),
      has_preparation_(std::ranges::any_of(
          context_.plan.inputs, [](const Input& each) { return !each.preparation.empty(); })) {}

Duration InputClient::now() const { return node_.simulation().now() - began_; }

void InputClient::wait_until(const std::function<bool()>& is_ready, Duration patience) {
  for (const auto start = now(); !is_ready() && now() - start < patience;) node_.sleep_for(250ms);
}

void InputClient::run() {
  const auto& plan = context_.plan;
  auto& observation = context_.observation;
  observation.began = began_.time_since_epoch();
  if (plan.inputs.empty()) return explore();
  await_programs();
  int index = 0;
  for (const auto& input : plan.inputs) {
    if (input.is_setup) {
      send(input, index);
      node_.sleep_for(2s);
    }
    ++index;
  }
  if (!observation.sent.empty()) await_rest();
  if (has_preparation_) prepare_inputs();
  observation.first_input = now();
  // Each marker then has another position, which tells a serial id from a value that the input decides.
  if (auto& sent = observation.sent; plan.is_varied)
    sent.push_back({static_cast<int>(sent.size()) + 1, index - 1, now(), false, false});
  for (std::int64_t round = 1;
       round == 1 || (round <= most_rounds() && (plan.rounds > 0 || !progress_.is_stopped));
       ++round) {
    if (std::ssize(observation.sent) + std::ssize(plan.inputs) > most_inputs - kept_for_healing)
      break;
    const bool hurries = round == 2 && plan.third_after > 0s;
    send_round(hurries || (plan.is_varied && round % 5 == 0));
    if (hurries) node_.sleep_for(plan.third_after);
    if (plan.race) break;
    if (round > 1 || plan.malformed_topic.empty()) continue;
    send({.sample = {.topic = plan.malformed_topic, .body = "{\"malformed"}}, -1);
    node_.sleep_for(plan.every);
  }
  if (plan.race) run_race(*plan.race);
  wait_until([this] { return progress_.is_stopped; }, Duration::max());
  if (!plan.race && !node_.simulation().injector().struck().empty()) send_after_healing();
  sender_.close_producer();
}

void InputClient::explore() {
  auto& programs = context_.observation.programs;
  // Many services sleep for 30 s, to let Kafka start. That is not worth a thousand records a second.
  wait_until(
      [&] {
        return now() > 5s && std::ranges::any_of(programs, [](const auto& each) {
                 return each.second.sends > 1000;
               });
      },
      35s);
  wait_until(
      [&programs] {
        return std::ranges::all_of(programs, [](const auto& each) {
          const auto& start = each.second;
          // A share group assigns a partition only after some heartbeats.
          if (start.is_in_share_group) return !start.fetched.empty();
          return !start.ports.empty() || !start.consumed.empty() || !start.produced.empty() ||
                 start.has_finished;
        });
      },
      35s);
  for (const auto& program : context_.programs) {
    auto& start = programs[program.name];
    // Some only look for a free port. Each copy has its own.
    const auto open = open_ports_of(node_.simulation(), program.machines.front());
    std::erase_if(start.ports,
                  [&open](auto port) { return is_assigned_port(port) && !open.contains(port); });
    const auto own_error =
        start.last_error;  // those about the paths below are no fault of its start
    for (const auto port : program.is_spared ? std::vector<std::uint16_t>() : start.ports) {
      for (const auto* path : {"/openapi.json", "/v3/api-docs", "/api-docs", "/api-json",
                               "/docs-json", "/api/docs-json", "/swagger/doc.json", "/swagger.json",
                               "/api/openapi.json", "/api/v1/openapi.json", "/q/openapi"}) {
        const auto response =
            sender_.call({.method = "GET", .host = program.name, .port = port, .path = path});
        if (!response) break;
        add_once(start.http_ports, port);
        if (response->status != 200 || response->body.find("paths") == std::string::npos) continue;
        start.openapi[port] = response->body;
        break;
      }
    }
    start.last_error = own_error;
  }
}

// A consumer with auto.offset.reset=latest would skip what comes before its first fetch.
void InputClient::await_programs() {
  const auto& programs = context_.observation.programs;
  const auto fetches = [&programs](const std::string& consumer) {
    const auto program = programs.find(consumer.substr(0, consumer.find(':')));
    return program == programs.end() ||
           contains(program->second.fetched, consumer.substr(consumer.find(':') + 1));
  };
  const auto is_served = [this](const Input& input) {
    const auto has_server = [this](const Sample& each) { return sender_.is_served(each); };
    return has_server(input.sample) && std::ranges::all_of(input.preparation, has_server);
  };
  wait_until(
      [&] {
        return std::ranges::all_of(context_.plan.consumers, fetches) &&
               std::ranges::all_of(context_.plan.inputs, is_served);
      },
      start_patience);
  node_.sleep_for(2s);
}

// What a setup or a preparation changes must not count as the first input's.
void InputClient::await_rest() {
  node_.sleep_for(10s);
  wait_until([this] { return !has_lag_(); }, 1min);
}

std::int64_t InputClient::most_rounds() const {
  constexpr std::int64_t prepared_rounds = 30;  // chosen: each may start a process
  if (context_.plan.rounds > 0) return context_.plan.rounds;
  return has_preparation_ ? prepared_rounds : most_inputs;
}

// Five minutes together. Each attempt needs a preparation in every run, so those are fewer.
std::vector<Duration> InputClient::pauses_after_healing() const {
  if (has_preparation_) return {5s, 30s, 280s};
  return {5s, 10s, 20s, 40s, 80s, 160s};
}

// Gives out the markers in the order in which run() is going to use them.
void InputClient::prepare_inputs() {
  const auto& plan = context_.plan;
  int number = static_cast<int>(context_.observation.sent.size()) + (plan.is_varied ? 1 : 0);
  const auto prepare_each = [&](std::size_t times) {
    for (const auto& input : plan.inputs) {
      for (std::size_t time = 0; time < times && !input.is_setup; ++time) prepare(input, ++number);
    }
  };
  for (std::int64_t round = 1; round <= most_rounds(); ++round) {
    if (number + std::ssize(plan.inputs) > most_inputs - kept_for_healing) break;
    prepare_each(1);
    if (round == 1 && !plan.malformed_topic.empty()) ++number;
  }
  first_spare_ = number + 1;
  // One round only tries samples, without faults.
  if (plan.rounds != 1) prepare_each(pauses_after_healing().size());
  await_rest();
  context_.observation.has_fault_in_preparation = !node_.simulation().injector().struck().empty();
}

void InputClient::prepare(const Input& input, int number) {
  if (input.preparation.empty()) return;
  auto& done = context_.observation.prepared.emplace_back(
      Preparation{.number = number, .at = now(), .values = values_});
  for (const auto& sample : input.preparation) {
    // The next step may need what a consumer makes of this one.
    if (&sample != &input.preparation.front()) node_.sleep_for(1s);
    auto delivery = sender_.send(sample, number, done.values, SampleSender::Purpose::preparation);
    if (!delivery.is_acknowledged) {
      done.failure = refusal_text(sample, delivery);
      break;
    }
    done.answers += delivery.response + "\n";
    for (auto& [name, value] : delivery.values) done.values[name] = std::move(value);
  }
}

void InputClient::send_round(bool is_burst) {
  int index = 0;
  for (const auto& input : context_.plan.inputs) {
    if (!input.is_setup) {
      const int number = send(input, index).number;
      // At equal intervals, a timestamp would look like a counter.
      if (!is_burst) node_.sleep_for(context_.plan.every * (8 + number % 3) / 8);
    }
    ++index;
  }
}

// This shows a service that never reconnects, and a consumer that commits past a record that failed.
void InputClient::send_after_healing() {
  const auto pauses = pauses_after_healing();
  int index = -1;
  int next = first_spare_;
  for (const auto& input : context_.plan.inputs) {
    ++index;
    if (input.is_setup) continue;
    if (has_preparation_)
      skip_markers_before(std::exchange(next, next + static_cast<int>(pauses.size())));
    SentInput last;
    const auto has_failed = [&last] { return !last.is_acknowledged && last.status / 100 != 4; };
    for (auto pause = pauses.begin(); has_failed() && pause != pauses.end(); ++pause) {
      node_.sleep_for(*pause);
      last = send(input, index);
    }
    if (!has_failed()) continue;
    // One that lacks its preparation was never sent.
    if (!input.sample.is_record() && last.input >= 0) context_.observation.refused = last.number;
    return;
  }
}

void InputClient::skip_markers_before(int number) {
  for (auto& sent = context_.observation.sent; std::ssize(sent) + 1 < number;)
    sent.push_back({static_cast<int>(sent.size()) + 1, -1, now(), false, false});
}

void InputClient::run_race(const Race& race) {
  auto& observation = context_.observation;
  const auto& first = context_.plan.inputs.back();
  const auto index = static_cast<int>(context_.plan.inputs.size()) - 1;
  auto& raced = observation.raced;
  raced.first = static_cast<int>(observation.sent.size()) + 1;
  raced.second = raced.first + (race.has_own_marker ? 1 : 0);
  skip_markers_before(raced.second + 1);
  const auto send_one = [=, this, &race, &raced, &first](bool is_second) {
    // Records with one key are in one partition.
    const bool overtakes = is_second && (race.has_own_marker || race.second.sample.key.empty());
    const int number = is_second ? raced.second : raced.first;
    auto sent =
        send(is_second ? race.second : first, index, number,
             overtakes ? SampleSender::Purpose::second_input : SampleSender::Purpose::input);
    (is_second ? raced.is_second_acknowledged : raced.is_first_acknowledged) = sent.is_acknowledged;
    auto& known = context_.observation.sent.at(static_cast<std::size_t>(number) - 1);
    // Both answers may have ids, by which items belong to the marker.
    sent.response += "\n" + known.response;
    sent.is_acknowledged = sent.is_acknowledged || known.is_acknowledged;
    sent.at = std::min(sent.at, known.at);
    known = std::move(sent);
  };
  using enum Race::Order;
  const auto is_waiting = std::make_shared<bool>(race.overlap > 0s);
  if (*is_waiting)
    node_.spawn("second input", [=, this, &race] {
      node_.sleep_for(race.overlap);
      send_one(true);
      *is_waiting = false;
    });
  send_one(race.order == second_then_first || race.order == second_only);
  if (race.overlap == 0s && race.order <= second_then_first) {
    node_.sleep_for(context_.plan.every);
    send_one(race.order == first_then_second);
  }
  wait_until([&is_waiting] { return !*is_waiting; }, Duration::max());
  node_.sleep_for(context_.plan.every);
}

// As HTTP libraries do: after no answer, a 5xx, a 408 or a 429. Chosen: one minute together.
Delivery InputClient::send_with_retries(const Sample& sample, int number, const Fields& values,
                                        SampleSender::Purpose purpose) {
  auto delivery = sender_.send(sample, number, values, purpose);
  if (!context_.plan.retries || purpose != SampleSender::Purpose::input) return delivery;
  for (const Duration pause : {1s, 4s, 15s, 40s}) {
    const auto status = delivery.status;
    if (delivery.is_acknowledged || (status / 100 == 4 && status != 408 && status != 429)) break;
    node_.sleep_for(pause);
    delivery = sender_.send(sample, number, values, purpose);
  }
  return delivery;
}

SentInput InputClient::send(const Input& input, int index) {
  auto& all = context_.observation.sent;
  const int number = static_cast<int>(all.size()) + 1;
  all.push_back({.number = number, .input = index, .at = now(), .is_judged = false});
  const auto sent =
      send(input, index, number,
           input.is_setup ? SampleSender::Purpose::setup : SampleSender::Purpose::input);
  return all.back() = sent;
}

SentInput InputClient::send(const Input& input, int index, int number,
                            SampleSender::Purpose purpose) {
  auto& observation = context_.observation;
  SentInput sent{.number = number, .input = index, .at = now(), .is_judged = false};
  const auto prepared = std::ranges::find(observation.prepared, sent.number, &Preparation::number);
  const bool is_prepared = prepared != observation.prepared.end();
  if (!input.preparation.empty() && (!is_prepared || !prepared->failure.empty())) {
    sent.input = -1;
    if (is_prepared) sent.response = "its preparation fails: " + prepared->failure;
    return sent;
  }
  const auto send_body = [&](const std::string& body) {
    auto sample = input.sample;
    sample.body = body;
    return send_with_retries(sample, number, is_prepared ? prepared->values : values_, purpose);
  };
  auto delivery = send_body(input.sample.body);
  if (!input.update.empty() && delivery.is_acknowledged) {
    node_.sleep_for(500ms);
    delivery = send_body(input.update);
  }
  if (input.is_setup) {
    for (const auto& [name, value] : delivery.values) values_[name] = value;
    if (input.sample.is_command() && !delivery.is_acknowledged && observation.failed_setup.empty())
      observation.failed_setup = refusal_text(input.sample, delivery);
  }
  sent.is_acknowledged = delivery.is_acknowledged;
  sent.status = delivery.status;
  sent.response = std::move(delivery.response);
  sent.topic = std::move(delivery.topic);
  sent.is_judged = !input.is_setup && index >= 0 && (input.update.empty() || sent.is_acknowledged);
  return sent;
}

}  // namespace logquake::scenario::effects
