#include "scenarios/real_kafka/clients/real_clients.h"

#include <array>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "models/client/config_table.h"
#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/protocol/envelope.h"
#include "models/protocol/metadata.h"
#include "models/protocol/produce.h"
#include "scenarios/program_traffic/wire/observer.h"
#include "scenarios/real_kafka/clients/driven_clients.h"
#include "scenarios/real_kafka/clients/installed_library.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real {
namespace {

constexpr std::array<std::string_view, 3> libraries_own_settings{
    "socket.timeout.ms", "enable.auto.offset.store", "context.cancel.ms"};

using RequestListener = std::function<void(const SeenRequest&)>;
using RequestListeners = std::map<std::string, RequestListener, std::less<>>;  // by node

class RequestTap : public traffic::Observer {
 public:
  RequestTap(std::unique_ptr<Interpreter> inner, std::shared_ptr<RequestListeners> listeners)
      : Observer(std::move(inner), {}), listeners_(std::move(listeners)) {}

 private:
  void on_request(const sim::Payload& message, Passage& passage) override {
    const auto& body = message.as<kafka::RequestEnvelope>()->body;
    pass_on({body, {}, while_open()}, passage);
    if (const auto* produce = body.as<kafka::ProduceRequest>();
        produce == nullptr || produce->acks != 0)
      unanswered_.push_back(body);
  }

  void on_response(const sim::Payload& message, Passage& passage) override {
    const auto* response = message.as<kafka::ResponseEnvelope>();
    if (response == nullptr || unanswered_.empty()) return;
    passage.facts.clear();  // The library reports its acknowledgements itself.
    pass_on({unanswered_.front(), response->body, while_open()}, passage);
    unanswered_.pop_front();
  }

  void pass_on(SeenRequest seen, Passage& passage) const {
    passage.facts.emplace_back([seen = std::move(seen), listeners = listeners_](sim::Node& node) {
      if (const auto found = listeners->find(node.name()); found != listeners->end())
        found->second(seen);
    });
  }

  std::shared_ptr<RequestListeners> listeners_;
  std::deque<sim::Payload> unanswered_;  // A broker answers in order.
};

std::vector<Door> tapped_brokers(std::vector<Door> doors,
                                 const std::shared_ptr<RequestListeners>& listeners) {
  std::erase_if(doors, [](const Door& door) { return door.protocol != "kafka"; });
  for (auto& door : doors) {
    door.interpreter = [inner = door.interpreter, listeners](Advertise advertise) {
      return std::make_unique<RequestTap>(inner(std::move(advertise)), listeners);
    };
  }
  return doors;
}

/// The program of each workload's node, also of the modelled ones.
std::vector<ProgramPlan> client_programs(const KafkaPlan& plan, const InstalledCode& kafka) {
  std::vector<ProgramPlan> programs;
  const auto add = [&](const std::string& name, int number, const std::string& library) {
    const auto installed = InstalledLibrary::find(library, kafka);
    auto& program = programs.emplace_back();
    program.name = name;
    program.machines = {format("{}-{}", name, number)};
    program.command = {"sh", InstalledLibrary::start_script()};
    program.directory = installed.folder.string();
    program.environment = {{"PATH", "/usr/bin:/bin"}, {"LOGQUAKE_CALLS_PER_SECOND", "30000"}};
    program.stop_grace = {};
  };
  int producers = 0;
  for (const auto& workload : plan.produce) add("producer", ++producers, workload.library);
  int consumers = 0;
  for (const auto& group : plan.consume) {
    for (int member = 0; member < group.members; ++member)
      add("consumer", ++consumers, group.workload.library);
  }
  for (int sharer = 1; sharer <= std::ssize(plan.sharer_groups); ++sharer)
    add("sharer", sharer, "");
  return programs;
}

/// The clients' tasks share it, because they outlive the world.
struct ClientPrograms {
  ClientPrograms(sim::Simulation& simulation, const SharedSetup& setup, const Releases& releases)
      : kafka(InstalledCode::find(releases)),
        programs(client_programs(setup.plan, kafka)),
        context(simulation, programs, tapped_brokers(setup.doors(), listeners), Duration::zero()) {}

  InstalledCode kafka;
  std::shared_ptr<RequestListeners> listeners = std::make_shared<RequestListeners>();
  std::vector<ProgramPlan> programs;
  ProgramContext context;
  std::map<std::string, ProgramDisk> disks;
};

class RealClients : public WorkloadClients {
 public:
  RealClients(sim::Node& node, std::shared_ptr<ClientPrograms> shared, RealLibrary library)
      : node_(node),
        shared_(std::move(shared)),
        library_(std::move(library)),
        installed_(InstalledLibrary::find(library_.name, shared_->kafka)) {
    (*shared_->listeners)[node.name()] = [this](const SeenRequest& seen) { on_request(seen); };
  }
  RealClients(const RealClients&) = delete;
  RealClients& operator=(const RealClients&) = delete;
  ~RealClients() override { shared_->listeners->erase(node_.name()); }

  std::shared_ptr<WorkloadProducer> producer(const kafka::Config& config) override {
    const auto parsed = kafka::parse_producer_config(config).value();
    auto& driver = driver_for(producer_ != nullptr, parsed.client);
    producer_ = driven_producer(node_, driver, parsed);
    create(driver, "producer", {}, settings_of(config, kafka::producer_settings(), parsed.client));
    return producer_;
  }

  std::shared_ptr<WorkloadConsumer> consumer(const kafka::Config& config,
                                             const std::vector<std::string>& topics) override {
    const auto parsed = kafka::parse_consumer_config(config).value();
    auto& driver = driver_for(consumer_ != nullptr, parsed.client);
    consumer_ = driven_consumer(node_, driver, parsed);
    const auto reply = create(driver, "consumer", DriverWords().add(joined(topics, ",")),
                              settings_of(config, kafka::consumer_settings(), parsed.client));
    consumer_->delivers_single_records = !reply.empty();
    return consumer_;
  }

  std::shared_ptr<WorkloadShareConsumer> share_consumer(
      const kafka::Config& config, const std::vector<std::string>& topics) override {
    const auto client = kafka::parse_share_consumer_config(config).value().consumer.client;
    auto& driver = driver_for(false, client);
    auto settings = settings_of(config, kafka::consumer_settings(), client);
    for (const auto& [name, value] : config) {
      if (name.starts_with("share.")) settings[name] = value;
    }
    share_consumer_ = driven_share_consumer(driver);
    create(driver, "share-consumer", DriverWords().add(joined(topics, ",")), settings);
    return share_consumer_;
  }

 private:
  /// A client that replaces another one gets a new process.
  DriverProcess& driver_for(bool replaces, const kafka::ClientConfig& config) {
    client_ = config.client_id;
    if (replaces) drivers_.back().kill();
    if (!replaces && !drivers_.empty()) return drivers_.back();
    const auto program =
        std::ranges::find(shared_->programs, std::vector{node_.name()}, &ProgramPlan::machines);
    auto& disk =
        shared_->disks.try_emplace(node_.name(), node_, *shared_->context.host).first->second;
    return drivers_.emplace_back(node_, *program, shared_->context, disk,
                                 [this](std::string_view verb, const DriverWords& words) {
                                   if (producer_) producer_->on_line(verb, words);
                                   if (consumer_) consumer_->on_line(verb, words);
                                   if (share_consumer_) share_consumer_->on_line(verb, words);
                                 });
  }

  /// Only settings that the models obey are passed on. That leaves out credentials and plug-ins.
  kafka::Config settings_of(const kafka::Config& config, SettingTable table,
                            const kafka::ClientConfig& parsed) const {
    auto settings = installed_.is_kafka_clients ? config : library_.settings;
    if (installed_.is_kafka_clients && parsed.library == kafka::default_library()) {
      settings.try_emplace("linger.ms", "0");
      settings.try_emplace("metadata.recovery.strategy", "none");
    }
    std::erase_if(settings, [table](const auto& each) {
      const auto* row = find_setting(table, each.first);
      return row == nullptr ? !contains(libraries_own_settings, each.first)
                            : row->use != SettingUse::obeyed;
    });
    for (const auto* name : {"bootstrap.servers", "group.id"}) {
      if (config.contains(name)) settings[name] = config.at(name);
    }
    settings["client.id"] = parsed.client_id;
    return settings;
  }

  /// A library that needs a broker for its start exits without one, as an application would.
  DriverWords create(DriverProcess& driver, std::string_view verb, DriverWords words,
                     const kafka::Config& settings) {
    for (const auto& [name, value] : settings) words.add(name).add(value);
    auto reply = driver.call(verb, words);
    if (reply) return *std::move(reply);
    const auto why = format("{} does not start: {}", installed_.title, reply.error().message);
    if (node_.simulation().injector().struck().empty()) shared_->context.fail(node_, why);
    node_.exit(why);
  }

  void on_request(const SeenRequest& seen) {
    if (const auto* metadata = seen.response.as<kafka::MetadataResponse>()) {
      std::set<kafka::BrokerId> brokers;
      for (const auto& each : metadata->brokers) brokers.insert(each.node_id);
      if (std::exchange(brokers_, brokers) != brokers)
        node_.record(kafka::client::BrokersLearnt{client_, {brokers.begin(), brokers.end()}});
    }
    if (producer_) producer_->on_request(seen);
    if (consumer_) consumer_->on_request(seen);
  }

  sim::Node& node_;
  std::shared_ptr<ClientPrograms> shared_;
  RealLibrary library_;
  InstalledLibrary installed_;
  std::deque<DriverProcess> drivers_;  // The tasks of an ended one still refer to it.
  std::shared_ptr<DrivenProducer> producer_;
  std::shared_ptr<DrivenConsumer> consumer_;
  std::shared_ptr<DrivenShareConsumer> share_consumer_;
  std::string client_;
  std::set<kafka::BrokerId> brokers_;
};

}  // namespace

std::shared_ptr<const Phrase> provide_real_clients(sim::Simulation& simulation,
                                                   const SharedSetup& setup,
                                                   const Releases& releases) {
  const auto shared = std::make_shared<ClientPrograms>(simulation, setup, releases);
  const RealClientsLink link{[weak = std::weak_ptr(shared)](sim::Node& node, RealLibrary library) {
    return std::make_unique<RealClients>(node, weak.lock(), std::move(library));
  }};
  (void)sim::SharedView<RealClientsLink>("", link).fed_by(simulation.trace());
  return {shared, &shared->context.failure};
}

}  // namespace logquake::scenario::real
