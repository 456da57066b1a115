#include "scenarios/platform/services_kit.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "harness/scenario/thread_reader.h"
#include "models/queue/defects.h"
#include "models/queue/facts.h"
#include "models/scheduling/defects.h"
#include "models/scheduling/facts.h"
#include "models/services/defects.h"
#include "models/services/facts.h"
#include "models/streams/defects.h"
#include "models/streams/facts.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/services_keys.h"
#include "scenarios/platform/services_setup.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/program_traffic.h"
#include "scenarios/queue/excuses.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/facts.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/plan/program_reader.h"

namespace logquake::scenario {
namespace {

template <class Item, class More = std::vector<Item>>
std::vector<Item> followed_by(std::vector<Item> items, const More& more) {
  items.insert(items.end(), more.begin(), more.end());
  return items;
}

constexpr std::string_view services_threads = R"(
[message]
"queue.published"            = ["serial"]
"queue.missed"               = ["serial"]
"queue.answered"             = ["serial"]
"queue.moved"                = ["serial"]
"queue.received"             = ["serial"]
"workload.message-processed" = ["serial"]

[run]
"scheduler.job-due"       = ["run"]
"scheduler.run-began"     = ["run"]
"scheduler.run-ended"     = ["run"]
"scheduler.lock-released" = ["run"]

[notification]
"service.notified" = ["audience", "id"]
"push.dropped"     = ["audience", "id"]
"device.received"  = ["audience", "id"]
)";

class ServicesKit : public Kit {
 public:
  explicit ServicesKit(OwnCode code) : code_(std::move(code)) {}

  std::string_view name() const override { return "services"; }
  std::string_view about() const override {
    return "a Kafka platform and its applications: Kafka Streams, RabbitMQ, schedulers and small "
           "services";
  }
  std::string_view extends() const override { return kafka_->name(); }
  std::vector<Choice> keys() const override { return services_keys(); }
  std::unique_ptr<Setup> read(TableReader& root) const override {
    return read_services_setup(root, code_);
  }

  std::vector<std::string> file_keys() const override {
    return followed_by(kafka_->file_keys(), {"streams.*.properties", "service.*.properties",
                                             "service.*.listener.*.properties"});
  }
  std::vector<Remedy> remedies(const Value& document, const Symptom& symptom) const override {
    return kafka_->remedies(document, symptom);
  }
  void import_configuration(Value& document, Problems& problems) const override {
    kafka_->import_configuration(document, problems);
    resolve_program_directories(document, problems.file());
  }
  std::vector<Choice> workloads() const override {
    return followed_by(kafka_->workloads(), services_workloads());
  }
  std::vector<Choice> checkers() const override {
    return followed_by(kafka_->checkers(), services_checkers());
  }

  std::vector<Bar> bars() const override { return bars_of(excuses()); }
  std::vector<const Excuse*> excuses() const override {
    auto all = kafka_->excuses();
    all.insert(all.end(), excuses::of_services.begin(), excuses::of_services.end());
    all.insert(all.end(), excuses::of_queue.begin(), excuses::of_queue.end());
    all.insert(all.end(), excuses::of_streams.begin(), excuses::of_streams.end());
    all.insert(all.end(), excuses::of_programs.begin(), excuses::of_programs.end());
    return all;
  }
  std::vector<sim::Defect> defects() const override {
    auto all =
        followed_by(followed_by(kafka_->defects(), streams::streams_defects), queue::queue_defects);
    return followed_by(followed_by(std::move(all), scheduling::scheduling_defects),
                       services::service_defects);
  }
  std::vector<sim::Probe> probes() const override { return kafka_->probes(); }
  std::vector<sim::YieldSite> yield_sites() const override { return kafka_->yield_sites(); }
  std::vector<sim::BuggifySite> buggify_sites() const override { return kafka_->buggify_sites(); }

  std::vector<Shrinkable> shrinkable() const override {
    using Way = Shrinkable::Way;
    return followed_by(kafka_->shrinkable(), {{.path = "service.*", .way = Way::absent},
                                              {.path = "service.*.instances", .least = 1},
                                              {.path = "streams.*", .way = Way::absent},
                                              {.path = "streams.*.instances", .least = 1},
                                              {.path = "program.*.copies", .least = 1},
                                              {.path = "queue.*", .way = Way::absent},
                                              {.path = "rabbitmq.nodes", .least = 1}});
  }

  std::vector<Choice> roles() const override {
    return followed_by(
        kafka_->roles(),
        {{"owner-of:TASK", "the instance that last started the task, as in owner-of:counter/0_1"},
         {"runner-of:JOB", "the instance that last started the job"},
         {"queue-leader", "the RabbitMQ node that leads the quorum queues"}});
  }
  std::vector<Choice> actions() const override {
    return followed_by(
        kafka_->actions(),
        {{"stop-streams",
          "argument: an instance, \"counter-1\"; shuts it down gracefully and restarts it"},
         {"upgrade-streams",
          "argument: an application; restarts all its instances gracefully with the topology "
          "`upgraded`"},
         {"stop-program",
          "argument: a [[program]] or one copy, \"billing-1\"; sends SIGTERM, then SIGKILL after "
          "stop_grace, and restarts it"},
         {"rewind-listeners",
          "argument: a service; its listeners read their topics again from the beginning"}});
  }

  std::vector<std::string> fact_kinds() const override {
    auto kinds = followed_by(kafka_->fact_kinds(), sim::kinds_of(services_facts()));
    std::ranges::sort(kinds);
    return kinds;
  }
  report::Threads threads() const override {
    auto threads = kafka_->threads();
    add_threads(threads, threads_in(services_threads));
    const auto fetches =
        threads_in(R"(record."traffic.fetched" = ["partition", "offset..last_offset"])");
    std::ranges::find(threads.threads, "record", &report::Thread::name)
        ->named_by.push_back(fetches.threads.front().named_by.front());
    return threads;
  }
  sim::MessageTitle title_of(const sim::Payload& message) const override {
    return kafka_->title_of(message);
  }
  std::string views() const override { return kafka_->views(); }

 private:
  std::unique_ptr<Kit> kafka_ = kafka_kit();
  OwnCode code_;
};

}  // namespace

std::unique_ptr<Kit> services_kit(OwnCode code) {
  return std::make_unique<ServicesKit>(std::move(code));
}

std::vector<sim::FactShape> services_facts() {
  return sim::shapes_of<streams::StreamsFacts, queue::QueueFacts, scheduling::SchedulingFacts,
                        services::ServiceFacts, ServiceLoadFacts, ProgramFacts,
                        ProgramTrafficFacts>();
}

}  // namespace logquake::scenario
