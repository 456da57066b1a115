#include "app/service_test/attacks.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "models/database/statement_faults.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/stubs/stub_plan.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/random.h"

namespace logquake::scenario::service_test {
namespace {

constexpr Duration outage_length = 310s;  // above max.poll.interval.ms, and ten attempts of 30 s
constexpr Duration stall_length = 6s;     // above auto.commit.interval.ms
constexpr Duration broker_absence = 25s;  // above a broker's session timeout, also with ZooKeeper
constexpr Duration database_absence = 10s;
constexpr Duration random_span = 8s;

constexpr Duration random_interval = 500ms;
constexpr std::int64_t random_rounds = (stall_length + random_span) / random_interval;

/// A random trial has more inputs to prepare, and no fault may strike meanwhile.
Duration further_preparation(const Trial& trial, const Observation& reference) {
  const auto& prepared = reference.prepared;
  if (prepared.size() < 2) return {};
  const auto each = (prepared.back().at - prepared.front().at) / (std::ssize(prepared) - 1);
  return std::chrono::ceil<std::chrono::seconds>(each * (random_rounds - trial.plan.rounds));
}

int status_of(FaultKind kind) {
  return kind == FaultKind::status_429 ? 429 : kind == FaultKind::status_500 ? 500 : 503;
}

/// Up to the fault, the run is the reference run to the nanosecond.
Duration instant_of(const Step& step, FaultKind kind) {
  if (kind == FaultKind::failover && step.kind == Step::Kind::sql) return step.done_at + 1ns;
  const bool is_at_end = kind == FaultKind::lost_reply || kind == FaultKind::failed_commit;
  return (is_at_end ? step.last_at : step.at) - 1ns;
}

}  // namespace

std::vector<Step> steps_between(Duration from, Duration to, const Input& input,
                                const Observation& run) {
  std::vector<Step> steps;
  auto all = run.steps;
  std::ranges::stable_sort(all, {}, &Step::at);
  for (auto& step : all) {
    if (step.at < from || step.at >= to) continue;
    if (step.kind == Step::Kind::log &&
        std::ranges::count(input.effects,
                           report::EffectPlace{report::EffectPlace::Kind::log, step.title},
                           &Effect::place) == 0)
      continue;
    if (step.kind == Step::Kind::log) step.title = "its log line";
    const auto repeats = std::ranges::count_if(steps, [&step](const Step& each) {
      return each.program == step.program && each.title == step.title;
    });
    if (repeats < (step.is_write() ? 3 : 1)) steps.push_back(step);
  }
  return steps;
}

const Step* writer_of(const report::EffectPlace& place, const std::vector<Step>& steps,
                      std::size_t hit) {
  using Kind = report::EffectPlace::Kind;
  const auto writes_it = [&place](const Step& step) {
    if (effects::is_topic(place))
      return step.topic == place.name && step.kind != Step::Kind::fetch &&
             step.kind != Step::Kind::commit && step.kind != Step::Kind::sink;
    if (place.kind == Kind::stub)
      return step.kind == Step::Kind::call &&
             place.name.starts_with(format("{} ", without_number(step.peer)));
    // "shop.orders", or "shop.orders on database-2".
    const auto table = config::captured(place.name, R"(([^. ]+)(?: on \S+)?$)");
    if (place.kind == Kind::table)
      return step.kind == Step::Kind::sql &&
             (step.title + ",").find(format(" {},", table)) != std::string::npos;
    return step.kind == Step::Kind::store;
  };
  for (auto at = hit + 1; hit < steps.size() && at-- > 0;) {
    if (steps[at].program == steps[hit].program && writes_it(steps[at])) return &steps[at];
  }
  for (std::size_t ahead = 0; ahead < steps.size(); ++ahead) {
    if (const auto& step = steps[(hit + ahead) % steps.size()]; writes_it(step)) return &step;
  }
  return nullptr;
}

sim::FaultStep delay_of(const Step& step, Duration at, Duration length) {
  return {sim::AtInstant{at - 1ns},
          sim::Invoke{"delay-request", format("{} to={} for={}", step.node,
                                              step.peer == "Kafka" ? step.broker : step.peer,
                                              logquake::to_text(length))}};
}

Attacks::Attacks(Trial trial, const Observation& reference, Peers peers)
    : trial_(std::move(trial)),
      first_input_(reference.first_input + further_preparation(trial_, reference)),
      peers_(std::move(peers)),
      postgres_servers_(reference.postgres_servers) {
  constexpr std::size_t most_steps = 24;
  const auto second = reference.sent.end() - (trial_.plan.rounds - 1);
  second_input_ = second->at;
  steps_ = steps_between(second->at, std::next(second)->at, input(), reference);
  left_out_ = steps_.size() - std::min(steps_.size(), most_steps);
  steps_.resize(steps_.size() - left_out_);
  for (const auto& step : steps_) {
    const auto last_restart = reference.began + step.last_at + stall_length + 2s;
    trial_.restart_slot = std::max<Duration>(trial_.restart_slot,
                                             std::chrono::ceil<std::chrono::seconds>(last_restart));
  }
  for (const auto& [name, program] : reference.programs) {
    session_timeouts_[name] = program.session_timeout;
    if (program.is_in_share_group) sharers_.insert(name);
  }
}

bool Attacks::follows(std::size_t step, Step::Kind kind) const {
  return std::any_of(steps_.data(), &steps_[step], [&](const Step& each) {
    return each.kind == kind && each.program == steps_[step].program;
  });
}

bool Attacks::applies(std::size_t step, FaultKind kind) const {
  const auto& own = steps_[step];
  if (own.kind == Step::Kind::fetch) return false;
  if (kind == FaultKind::failed_commit) return own.last_at > own.at && !own.is_modelled;
  if (own.is_modelled)
    return own.kind == Step::Kind::sql ? kind >= FaultKind::error && kind <= FaultKind::outage
                                       : kind == FaultKind::kill;
  const bool is_stub = contains(peers_.http_stubs, own.peer);
  // A read of a peer that is no store is an HTTP GET.
  if (own.kind == Step::Kind::read)
    return kind == FaultKind::error ||
           (kind == FaultKind::hang && own.title.starts_with("GET /")) ||
           (kind == FaultKind::status_503 && is_stub);
  const bool has_peer = own.kind != Step::Kind::reply && own.kind != Step::Kind::log;
  // These take minutes of simulated time, and a third call to one peer rarely shows more than the first two.
  const bool is_long = kind == FaultKind::outage || kind == FaultKind::stall_and_kill ||
                       kind == FaultKind::rebalance || kind == FaultKind::hang;
  const auto is_alike = [&own](const Step& each) {
    return each.program == own.program && each.peer == own.peer && each.kind == own.kind;
  };
  const auto earlier = std::count_if(steps_.data(), &own, is_alike);
  if (is_long && earlier >= 2) return false;
  const bool is_simulated_sql = own.kind == Step::Kind::sql && !peers_.has_real_databases;
  switch (kind) {
    case FaultKind::error:
    case FaultKind::lost_reply:
      return has_peer;
    case FaultKind::outage:
      return own.is_write();
    case FaultKind::stall_and_kill:
      return own.is_write() && follows(step, Step::Kind::fetch);
    case FaultKind::rebalance:
      return has_peer && follows(step, Step::Kind::fetch) && session_timeouts_.at(own.program) > 0s;
    case FaultKind::failover:
      return earlier == 0 && (own.kind == Step::Kind::sql || !own.broker.empty());
    case FaultKind::hang:
      return own.kind == Step::Kind::call;
    case FaultKind::status_429:
    case FaultKind::status_500:
      return is_stub && earlier == 0;
    case FaultKind::status_503:
      return is_stub;
    case FaultKind::conflict:
      return is_simulated_sql;
    // PostgreSQL has no such timeout by default.
    case FaultKind::lock_timeout:
      return is_simulated_sql && earlier == 0 && !contains(postgres_servers_, own.peer);
    case FaultKind::overtake:
      return own.is_write() && own.peer != "Kafka" && earlier == 0 &&
             follows(step, Step::Kind::fetch);
    default:
      return true;
  }
}

std::vector<StepFault> Attacks::single_faults() const {
  std::vector<StepFault> faults;
  for (std::size_t step = 0; step < steps_.size(); ++step) {
    for (std::size_t number = 0; number < fault_names.size(); ++number) {
      const auto kind = static_cast<FaultKind>(number);
      if (applies(step, kind))
        faults.push_back({step, kind, sim::AtInstant{instant_of(steps_[step], kind)}});
    }
  }
  return faults;
}

Duration Attacks::add(const StepFault& fault, sim::FaultPlan& plan) const {
  const auto& step = steps_[fault.step];
  const bool is_kafka = step.peer == "Kafka";
  const auto peer = is_kafka ? "all broker" : step.peer;
  const int first = sim::next_number(plan);
  const auto begin = [&](sim::Fault what) {
    plan.steps.push_back({fault.trigger, std::move(what)});
  };
  const auto then = [&](Duration delay, sim::Fault what) {
    plan.steps.push_back({sim::AfterStep{first, delay}, std::move(what)});
    return delay;
  };
  const auto fail_request = [&](const std::string& how) {
    begin(sim::Invoke{
        "fail-requests",
        format("{} {} client={}{}", step.title.substr(0, step.title.find(' ')), how, step.node,
               step.kind == Step::Kind::produce ? " topic=" + step.topic : "")});
    return Duration(1s);
  };
  const auto disconnect = [&](Duration length) {
    begin(sim::RefuseConnects{step.node, peer, length});
    return then(0s, sim::Break{step.node, peer}) + length;
  };
  switch (fault.kind) {
    case FaultKind::kill:
      begin(sim::ProcessCrash{step.node});
      return then(1s, sim::Restart{step.node});
    case FaultKind::error:
    case FaultKind::failed_commit:
      return is_kafka ? fail_request(format("error={}", traffic::injected_error))
                      : disconnect(500ms);
    case FaultKind::lost_reply:
      if (is_kafka) return fail_request("drop=connection");
      begin(sim::LoseReply{peer, step.node, 1, 1s});
      return 1s;
    case FaultKind::outage:
      return disconnect(outage_length);
    case FaultKind::stall_and_kill:
      // Offset commits must get through meanwhile.
      if (is_kafka)
        fail_request(format("error=NOT_ENOUGH_REPLICAS for={}", logquake::to_text(stall_length)));
      if (!is_kafka) begin(sim::SilentDrop{step.node, peer, stall_length + 500ms});
      then(stall_length, sim::Break{step.node, peer});
      then(stall_length, sim::ProcessCrash{step.node});
      return then(stall_length + 1s, sim::Restart{step.node});
    case FaultKind::sigterm:
      begin(sim::Invoke{"stop-program", step.node});
      return 1s;
    case FaultKind::rebalance:
      begin(sim::Pause{step.node, session_timeouts_.at(step.program) + 5s});
      return session_timeouts_.at(step.program) + 5s;
    case FaultKind::failover:
      return add_failover(fault, plan);
    case FaultKind::hang:
      plan.steps.push_back(delay_of(step, step.at, 1h));
      return 1s;
    case FaultKind::status_429:
    case FaultKind::status_500:
    case FaultKind::status_503:
      begin(sim::Invoke{std::string(fail_http_action),
                        format("{} status={}", without_number(step.peer), status_of(fault.kind))});
      return 1s;
    case FaultKind::conflict:
    case FaultKind::lock_timeout:
      begin(sim::Invoke{
          std::string(database::fail_statement_action),
          step.node + (fault.kind == FaultKind::conflict ? "" : " error=lock-timeout")});
      return 1s;
    case FaultKind::overtake:
      plan.steps.push_back(delay_of(step, step.at, 1h));
      then(stall_length, sim::ProcessCrash{step.node});
      return then(stall_length + 1s, sim::Restart{step.node});
  }
  return {};
}

Duration Attacks::add_failover(const StepFault& fault, sim::FaultPlan& plan) const {
  const auto& step = steps_[fault.step];
  const int first = sim::next_number(plan);
  if (step.kind == Step::Kind::sql && contains(peers_.replicated, step.peer)) {
    plan.steps.push_back({fault.trigger, sim::Invoke{"failover", step.peer}});
    return database_absence;
  }
  if (step.kind == Step::Kind::sql) {
    plan.steps.push_back(
        {fault.trigger, sim::PowerLoss{.node = step.peer, .fate = sim::PowerFate::lost}});
    plan.steps.push_back({sim::AfterStep{first, database_absence}, sim::Restart{step.peer}});
    return database_absence;
  }
  // A leader has time to answer acks=1, but its followers get nothing. A coordinator dies at once.
  const Duration until_crash = step.kind == Step::Kind::produce ? 200ms : 0ms;
  plan.steps.push_back({fault.trigger, sim::SilentDrop{step.broker, "all broker", broker_absence}});
  plan.steps.push_back({sim::AfterStep{first, until_crash}, sim::ProcessCrash{step.broker}});
  plan.steps.push_back({sim::AfterStep{first, broker_absence}, sim::Restart{step.broker}});
  return broker_absence;
}

Trial Attacks::trial_with(const StepFault& fault) const {
  auto trial = trial_;
  if (fault.kind == FaultKind::overtake)
    trial.plan.third_after =
        std::chrono::ceil<std::chrono::milliseconds>(steps_[fault.step].at - second_input_) + 100ms;
  trial.length =
      std::max<Duration>(trial.length, std::chrono::ceil<std::chrono::seconds>(
                                           steps_[fault.step].last_at + add(fault, trial.faults)));
  return trial;
}

std::vector<StepFault> Attacks::random_faults(std::uint64_t seed) const {
  auto candidates = single_faults();
  std::erase_if(candidates, [this](const StepFault& each) {
    return each.kind == FaultKind::outage || each.kind == FaultKind::failed_commit ||
           each.kind >= FaultKind::failover || steps_[each.step].is_modelled;
  });
  sim::Random random(seed);
  std::vector<StepFault> faults;
  while (faults.size() < 3 && !candidates.empty()) {
    auto& fault = faults.emplace_back(random.pick(candidates));
    const auto& step = steps_[fault.step];
    sim::OnFact trigger{std::string(ProgramBytesSent::kind), {{"to", step.peer}}};
    if (step.peer == "Kafka" || step.kind == Step::Kind::log)
      trigger = {std::string(step.kind == Step::Kind::produce ? traffic::ProduceSent::kind
                                                              : traffic::Fetched::kind),
                 {{"program", step.program}}};
    trigger.occurrence = static_cast<int>(random.between(1, 3));
    // A group without a first commit is another case: see auto.offset.reset.
    trigger.since = first_input_ + stall_length + random.between(0, random_span / 1ms) * 1ms;
    fault.trigger = trigger;
  }
  return faults;
}

Trial Attacks::random_trial(std::uint64_t seed, const std::vector<StepFault>& faults) const {
  Trial trial{
      .plan = trial_.plan, .seed = seed, .strategy = "random", .restart_slot = trial_.restart_slot};
  trial.plan.every = random_interval;
  trial.plan.rounds = random_rounds;
  Duration longest{};
  for (const auto& fault : faults) longest = std::max(longest, add(fault, trial.faults));
  trial.length = first_input_ + stall_length + random_span + longest + 2s;
  return trial;
}

std::string Attacks::sentence(const StepFault& fault) const {
  const auto& step = steps_[fault.step];
  const auto* when = std::holds_alternative<sim::AtInstant>(fault.trigger) ? "before" : "near";
  const auto what = step.kind == Step::Kind::log ? step.title : format("\"{}\"", step.title);
  switch (fault.kind) {
    case FaultKind::kill:
      return format("{} is killed {} {}", step.program, when, what);
    case FaultKind::error:
      return format("{} gets an error from {} for {}", step.program, step.peer, what);
    case FaultKind::failed_commit:
      return format("{} gets an error from {} for the commit of {}", step.program, step.peer, what);
    case FaultKind::lost_reply:
      return format("{} executes {}, but {} gets no reply", step.peer, what, step.program);
    case FaultKind::outage:
      return format("{} cannot reach {} for {} s, from {} on", step.program, step.peer,
                    outage_length / 1s, what);
    case FaultKind::stall_and_kill:
      return format("{} does not execute {} for {} s, then {} is killed", step.peer, what,
                    stall_length / 1s, step.program);
    case FaultKind::sigterm:
      return format("{} gets SIGTERM during {}", step.program, what);
    case FaultKind::rebalance:
      return format("{} pauses {} {} until its group rebalances", step.program, when, what);
    case FaultKind::failover:
      if (step.kind != Step::Kind::sql)
        return format("{} crashes during {} of {}, and is down for {} s", step.broker, what,
                      step.program, broker_absence / 1s);
      if (contains(peers_.replicated, step.peer))
        return format("{} fails over to its standby after {} of {}", step.peer, what, step.program);
      return format("{} loses power after {} of {}, and is down for {} s", step.peer, what,
                    step.program, database_absence / 1s);
    case FaultKind::hang:
      return format("{} never answers {} of {}", step.peer, what, step.program);
    case FaultKind::status_429:
    case FaultKind::status_500:
    case FaultKind::status_503:
      return format("{} answers {} of {} with {}", step.peer, what, step.program,
                    status_of(fault.kind));
    case FaultKind::conflict:
      return format("{} of {} fails with a deadlock or a serialization failure", what,
                    step.program);
    case FaultKind::lock_timeout:
      return format("{} of {} fails with a lock timeout", what, step.program);
    case FaultKind::overtake:
      return format("{} waits for {} s while a later input arrives, then {} is killed", what,
                    stall_length / 1s, step.program);
  }
  return {};
}

}  // namespace logquake::scenario::service_test
