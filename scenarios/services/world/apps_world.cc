// The services of a run, and when they have come to rest.
#include "scenarios/services/world/apps_world.h"

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/database/facts.h"
#include "models/scheduling/facts.h"
#include "models/services/facts.h"
#include "models/services/push_service.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/ledger/listener_flows.h"
#include "scenarios/services/views/service_picture.h"
#include "scenarios/services/workloads/visitors.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// The services as their facts tell them.
struct AppsView {
  AppsView(const AppsPlan& of, Platform& on) : plan(of), platform(on) {}

  void on_fact(const sim::TraceEvent& event) {
    if (const auto* began = event.as<services::WorkBegan>()) {
      if (!is_job(began->service, began->what)) ++working[began->instance];
    } else if (const auto* ended = event.as<services::WorkEnded>()) {
      if (!is_job(ended->service, ended->what)) --working[ended->instance];
      last_work[ended->service] = event.at;
      (ended->failure.empty() ? successes : failures)[ended->service] = ended->failure;
    } else if (const auto* handled = event.as<services::RecordHandled>()) {
      if (commits_lazily(handled->service))
        platform.note_offset(handled->group, handled->partition, handled->offset + 1);
    } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
      members.insert(assigned->client);
    } else if (event.as<services::ListenerStopped>() != nullptr) {
      fenced.emplace(event.node_name);
    } else if (event.as<kafka::client::TransactionBegan>() != nullptr) {
      has_transactions = true;
    } else if (const auto* sent = event.as<kafka::client::RecordSent>()) {
      if (without_number(event.node_name) == "feeder") feeding[sent->session] = event.node_name;
    } else if (const auto* stored = event.as<kafka::client::RecordAcknowledged>()) {
      feeding.erase(stored->session);
    } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
      feeding.erase(failed->session);
    } else if (const auto* started = event.as<services::InstanceReady>()) {
      ready.insert(started->instance);
      last_work[started->service] = last_start = event.at;
    } else if (const auto* run = event.as<scheduling::RunBegan>()) {
      runners[run->job] = event.node;
      if (is_healed) healed_runs.insert(run->run);
    } else if (const auto* over = event.as<scheduling::RunEnded>()) {
      ++runs[over->job];
      if (healed_runs.contains(over->run)) went_on.insert(over->job);
    } else if (const auto* skipped = event.as<scheduling::RunSkipped>()) {
      skips[skipped->job] = skipped->why;
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      is_lock_deleted = is_lock_deleted || deleted->table.ends_with(".shedlock");
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      if (struck->fault.starts_with("clock_"))
        set_clocks.insert(struck->nodes.begin(), struck->nodes.end());
    } else if (const auto lost = machine_lost(event); !lost.empty()) {
      ready.erase(lost);
      working.erase(lost);
      std::erase_if(feeding, [&lost](const auto& each) { return each.second == lost; });
    }
  }

  bool is_job(const std::string& service, const std::string& what) const {
    return std::ranges::any_of(plan.service(service)->jobs,
                               [&what](const auto& each) { return each.job.name == what; });
  }

  bool commits_lazily(const std::string& service) const {
    return std::ranges::any_of(plan.service(service)->listeners, [](const auto& each) {
      return each.ack_mode > services::AckMode::time;
    });
  }

  const AppsPlan& plan;
  Platform& platform;
  std::set<std::string> ready;
  std::set<std::string> fenced;   // instances with a listener that has stopped for good
  std::set<std::string> members;  // clients that have been in a group
  std::map<std::int64_t, std::string> feeding;  // `records` workloads with a send in flight
  Instant last_start;
  std::map<std::string, std::int64_t> working;  // by instance
  std::map<std::string, Instant> last_work;     // by service, as the next two
  std::map<std::string, std::string> successes;
  std::map<std::string, std::string> failures;
  std::map<std::string, std::int64_t> runs;  // by job, as the next three
  std::map<std::string, std::string> skips;
  std::set<std::string> went_on;
  std::map<std::string, sim::NodeId> runners;
  std::set<std::int64_t> healed_runs;
  bool is_healed = false;
  bool has_transactions = false;
  bool is_lock_deleted = false;
  std::set<std::string> set_clocks;  // machines
};

class AppsWorld : public World {
 public:
  AppsWorld(const AppsPlan& plan, Platform& platform)
      : plan_(plan),
        platform_(platform),
        view_(platform.listening(std::make_shared<AppsView>(plan, platform))) {
    auto& simulation = platform.simulation;
    if (auto* readers = platform.readers())
      platform.listening(std::make_shared<ledger::ListenerFlows>(plan, *readers));
    around_->discovery = plan.discovery;
    if (plan.discovery)
      simulation.add_node(services::discovery_node, services::registry(*plan.discovery));
    if (plan.has_push) simulation.add_node(services::push_node, services::push_service());
    for (const auto& service : plan.services) {
      around_->directory[service.name] = service.nodes();
      for (const auto& node : service.nodes())
        platform.add_node(node, instance_of(service, around_));
    }
    simulation.injector().add_role("runner-of", [view = view_](std::string_view job) {
      const auto found = view->runners.find(std::string(job));
      return found == view->runners.end() ? std::vector<sim::NodeId>() : std::vector{found->second};
    });
    simulation.injector().add_action(
        "rewind-listeners", [&plan, around = around_](std::string_view name) -> Status {
          const auto* service = plan.service(name);
          if (service == nullptr || service->listeners.empty())
            return Error{ErrorCode::not_found, format("{} is no service with a listener", name)};
          ++around->rewinds[service->name];
          return {};
        });
  }

  bool is_ready() const override { return preparing().empty(); }

  Phrase preparing() const override {
    for (const auto& service : plan_.services) {
      for (const auto& node : service.nodes()) {
        if (!view_->ready.contains(node)) return Phrase("{} is starting", node);
        if (view_->fenced.contains(node)) continue;
        int consumers = 0;
        for (const auto& listener : service.listeners) {
          for (std::int64_t each = 0; each < listener.concurrency; ++each) {
            if (!view_->members.contains(format("{}-listener-{}", node, ++consumers)))
              return Phrase("{} is joining its group", node);
          }
        }
      }
    }
    if (!plan_.discovery) return {};
    const auto left = view_->last_start + plan_.discovery->response_cache +
                      plan_.discovery->fetch_every + 1s - now();
    return left > Duration::zero() ? Phrase("service discovery needs up to {} s more", left / 1s)
                                   : "";
  }

  void start_load() override {
    for (const auto& load : plan_.devices) {
      devices_.push_back(platform_.add_client(
          "device",
          [&load, around = around_, is_over = is_at_rest_](sim::Node& node, Progress& progress) {
            hold_device(
                node, load, *around, [&is_over] { return *is_over; }, progress);
          }));
    }
    for (const auto& load : plan_.requests) {
      callers_.push_back(platform_.add_client(
          "client", [&load, around = around_](sim::Node& node, Progress& progress) {
            make_requests(node, load, *around, progress);
          }));
    }
  }

  // Jobs go on for as long as the scenario does.
  bool load_done() const override { return are_finished(callers_) && (is_stopped_ || !has_jobs()); }
  void stop_load() override {
    is_stopped_ = true;
    stop(callers_);
    stop(devices_);
  }
  bool has_load() const override { return has_jobs() || !plan_.requests.empty(); }

  void healed(const std::set<std::string>& gone) override {
    gone_ = gone;
    view_->is_healed = true;
    auditor_ = platform_.add_client("auditor", [this](sim::Node& node, Progress& progress) {
      // A second of rest, so that nothing is on its way between two of them.
      for (int quiet = 0; quiet < 4; quiet = platform_.is_at_rest() && load_done() &&
                                                     view_->feeding.empty() && unrest().empty()
                                                 ? quiet + 1
                                                 : 0)
        node.sleep_for(250ms);
      *is_at_rest_ = true;
      audit(node, plan_, view_->has_transactions, progress);
    });
  }

  std::vector<Pending> pending() const override {
    if (const auto step = view_->is_healed ? "" : preparing(); !step.empty()) return {{step, {}}};
    if (!*is_at_rest_) {
      auto all = unrest();
      if (all.empty() && platform_.is_at_rest())
        all.push_back({Phrase("the services do not become idle"), "S-INV-52"});
      return all;
    }
    if (!auditor_->is_finished)
      return {{Phrase("the final check is still reading"), {}, auditor_->trouble}};
    if (!are_finished(devices_)) return {{Phrase("a device cannot connect"), "S-INV-55"}};
    // Kafka Streams may have written more since. Jobs never stop writing.
    return has_jobs() ? std::vector<Pending>() : unrest();
  }

  bool is_settled() const override { return *is_at_rest_ && pending().empty(); }

  std::vector<DeadEnd> dead_ends() const override {
    std::vector<DeadEnd> all;
    for (const auto& service : plan_.services) {
      for (const auto& listener : service.listeners) {
        const auto end = platform_.dead_end_of(listener.group, service.nodes(), gone_);
        for (const auto& each : end ? unrest() : std::vector<Pending>()) {
          if (each.subject == service.name) all.push_back(end->about(each));
        }
      }
      for (const auto& [job, handler] : service.jobs) {
        const bool is_by_database = job.lock && job.lock->uses_database_time;
        const auto deciding =
            is_by_database ? std::vector{service.database->address.host} : service.nodes();
        if (job.lock && view_->is_lock_deleted) {
          all.push_back(
              dead_end({line_of(job), {}}, excuses::deleted_lock,
                       Phrase("its lock row was deleted, and running instances only update the "
                              "row, never insert it again")));
        } else if (std::ranges::any_of(deciding, [this](const auto& node) {
                     return view_->set_clocks.contains(node);
                   })) {
          all.push_back(dead_end(
              {line_of(job), {}}, excuses::skewed_clock,
              Phrase("a clock that the job uses jumped, so its next run is in the future")));
        }
      }
    }
    return all;
  }

  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    for (std::size_t at = 0; at < callers_.size(); ++at) {
      if (callers_[at]->done_so_far == 0)
        lines.push_back(
            Phrase("no request of client-{} succeeded: {}", at + 1, callers_[at]->trouble));
    }
    for (const auto& service : plan_.services) {
      if (view_->failures.contains(service.name) && !view_->successes.contains(service.name)) {
        const auto& failure = view_->failures[service.name];
        lines.push_back(failure.empty()
                            ? Phrase("no handler of {} has run", service.name)
                            : Phrase("every handler call of {} failed: {}", service.name, failure));
      }
      for (const auto& [job, handler] : service.jobs) {
        if (view_->runs[job.name] == 0)
          lines.push_back(Phrase("the job {} has never run{}{}", job.name,
                                 view_->skips[job.name].empty() ? "" : ": ",
                                 view_->skips[job.name]));
      }
    }
    return lines;
  }

  std::vector<report::Timing> timings(const std::vector<report::Flow>& /*flows*/) const override {
    std::vector<report::Timing> all;
    for (std::size_t at = 0; at < callers_.size(); ++at)
      all.push_back(
          callers_[at]->writes.timing("clients", Phrase("service {}", plan_.requests[at].service)));
    return all;
  }

  void add_picture_sources(PictureSources& sources) const override {
    sources.push_back(service_picture());
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts;
    if (!callers_.empty()) counts["requests answered"] = sum_done(callers_);
    if (!devices_.empty()) counts["notifications shown"] = sum_done(devices_);
    for (const auto& [job, runs] : view_->runs) counts["runs of " + job] = runs;
    return counts;
  }

 private:
  static Phrase line_of(const scheduling::Job& job) {
    return Phrase("the job {} has not run since the faults healed", job.name);
  }
  Instant now() const { return platform_.simulation.now(); }
  bool has_jobs() const {
    return std::ranges::any_of(plan_.services,
                               [](const auto& service) { return !service.jobs.empty(); });
  }

  std::vector<Pending> unrest() const {
    std::vector<Pending> all;
    for (const auto& service : plan_.services) {
      const auto& trouble = view_->failures[service.name];
      for (const auto& node : service.nodes()) {
        const bool is_gone = gone_.contains(node);
        if (!is_gone && !view_->ready.contains(node))
          all.push_back({Phrase("{} is not ready", node), "S-INV-52"});
        if (!is_gone && view_->working[node] > 0)
          all.push_back({Phrase("{} is still processing", node), "S-INV-52", trouble, "service",
                         service.name});
        for (const auto& listener : service.listeners) {
          if (listener.group_on(node) == listener.group && node != service.nodes().front())
            continue;
          for (const auto& topic : listener.topics) {
            if (const auto lag = platform_.lag_of(listener.group_on(node), topic))
              all.push_back(
                  {lag->line, "S-INV-52", trouble, "service", service.name, 0, lag->partition});
          }
        }
      }
      for (const auto& [client, made] : around_->rewound) {
        if (client.starts_with(service.name + '-') && made < around_->rewinds[service.name])
          all.push_back({Phrase("{} has not yet rewound to the beginning", client), "S-INV-53"});
      }
      if (service.relay_every && around_->emptied[service.name] <= view_->last_work[service.name])
        all.push_back(
            {Phrase("the outbox of {} is not known to be empty", service.name), "S-INV-54"});
      for (const auto& [job, handler] : service.jobs) {
        if (is_awaited(job) && !view_->went_on.contains(job.name))
          all.push_back({line_of(job), "S-INV-43", view_->skips[job.name]});
      }
    }
    return all;
  }

  std::set<std::string> gone_;
  const AppsPlan& plan_;
  Platform& platform_;
  std::shared_ptr<AppsView> view_;
  std::shared_ptr<services::Surroundings> around_ = std::make_shared<services::Surroundings>();
  std::shared_ptr<bool> is_at_rest_ = std::make_shared<bool>(false);
  Loads callers_;
  Loads devices_;
  std::shared_ptr<Progress> auditor_;
  bool is_stopped_ = false;
};

}  // namespace

std::unique_ptr<World> apps_world(const AppsPlan& plan, Platform& platform) {
  return std::make_unique<AppsWorld>(plan, platform);
}

}  // namespace logquake::scenario
