#include "scenarios/services/services_subsystem.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/attack.h"
#include "harness/scenario/real_databases.h"
#include "models/scheduling/facts.h"
#include "models/services/facts.h"
#include "models/services/push_service.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/pipeline.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/plan/service_reader.h"
#include "scenarios/services/world/apps_world.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/source_line.h"

namespace logquake::scenario {
namespace {

std::vector<TypedSetting> listener_settings(const services::Listener& listener) {
  using enum TypedSetting::Type;
  std::vector<TypedSetting> all{
      {"concurrency", count, "1", 1, 20, {}, std::to_string(listener.concurrency)},
      {"attempts", count, "10", 0, INT32_MAX, {}, std::to_string(listener.attempts)},
      {"back_off", milliseconds, "0", 0, INT32_MAX, {}, std::to_string(listener.back_off / 1ms)}};
  if (listener.ack_mode != services::AckMode::record)
    all.push_back(choice_setting("ack_mode", "BATCH", {"RECORD"}));
  if (!listener.has_dead_letters) all.push_back(choice_setting("dead_letters", "false", {"true"}));
  return all;
}

std::vector<std::string> read_expected_rows(TableReader& table) {
  const auto* equals = table.value("equals");
  if (table.boolean("is_empty", false) == (equals != nullptr))
    table.fail("checker", Phrase("expected either `equals` or `is_empty = true`"));
  if (equals == nullptr) return {};
  std::vector<std::string> rows;
  for (const auto& row :
       equals->is(Value::Kind::list) ? equals->elements() : std::vector{*equals}) {
    const bool is_number = row.is(Value::Kind::integer);
    if (!is_number && !row.is(Value::Kind::text))
      table.fail_expected(
          "equals", Phrase("a whole number, a text, or rows such as [\"1 9.50\", \"2 4.00\"]"));
    rows.push_back(is_number ? std::to_string(row.integer()) : row.text());
  }
  return rows;
}

/// Kills a user's function between two of its calls, or freezes it there beyond its session.
void add_handler_attacks(const std::string& service, FaultTargets& targets) {
  const auto at_a_call = [service](AttackScript& script, sim::Fault fault) {
    script.on({std::string(sim::SourceLineReached::kind), service}, 0s, std::move(fault));
    script.chains.back().chain.on->occurrence = static_cast<int>(script.random.between(1, 5));
  };
  const auto kill = [at_a_call](AttackScript& script) {
    const auto downtime = script.span(200ms, 2s);
    at_a_call(script, sim::ProcessCrash{"teller"});
    script.then(downtime, sim::Restart{"teller"});
    return downtime;
  };
  const auto freeze = [at_a_call](AttackScript& script) -> Duration {
    at_a_call(script, sim::Pause{"teller", script.random.chance({1, 2}) ? 18s : 53s});
    return 18s;
  };
  // Chosen: as for programs, about two in three attacks are then aimed at the handler.
  targets.attacks.push_back({kill, 50});
  targets.attacks.push_back({freeze, 10});
}

class AppsPart : public Part {
 public:
  AppsPart(TableReader& root, const KafkaPlan& kafka, const NamedHandlers& handlers)
      : trial_(kafka), has_real_databases_(has_real_databases(root.table_value())) {
    plan_.bootstrap_servers = addresses_text(Cluster(kafka.cluster).bootstrap_servers());
    read_services(root, kafka, handlers, trial_, plan_);
    if (auto table = root.table("discovery")) {
      auto& settings = plan_.discovery.emplace();
      settings.renew_every = table->duration("renew_every", settings.renew_every, 100ms);
      settings.lease = table->duration("lease", settings.lease, 100ms);
      settings.evict_every = table->duration("evict_every", settings.evict_every, 100ms);
      settings.response_cache = table->duration("response_cache", settings.response_cache, 100ms);
      settings.fetch_every = table->duration("fetch_every", settings.fetch_every, 100ms);
    }
  }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type == "requests") read_requests(parameters);
    if (type == "devices") read_devices(parameters);
    return type == "requests" || type == "devices";
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name == "same-order-for-all") {
      made = same_order_for_all();
    } else if (name == "query-holds") {
      QueryPromise promise{read_query(parameters, "database", "query").name()};
      promise.says = parameters.text("says");
      promise.clause = parameters.choice(
          "clause", {"S-INV-42", "S-INV-44", "S-INV-50", "S-INV-51", "S-INV-53"}, "");
      promise.gives = parameters.texts("gives");
      parameters.know("same_as");
      if (auto other = parameters.table("same_as"))
        promise.same_as = read_query(*other, "database", "query").name();
      if (parameters.has("gives") && parameters.has("same_as"))
        parameters.fail("gives", Phrase("expected either `gives` or `same_as`"));
      for (const auto& service : plan_.services) {
        for (const auto& listener : service.listeners)
          promise.topics.insert(listener.topics.begin(), listener.topics.end());
      }
      made = query_holds(std::move(promise));
    } else if (name == "sql") {
      made = query_holds(
          {read_query(parameters, "database", "query").name(), read_expected_rows(parameters)});
      made->name = name;
    } else if (name == "events-follow-commits") {
      const auto rows = read_query(parameters, "database", "query").name();
      AuditSource events{.topic = parameters.required_text("topic"),
                         .field = parameters.required_text("field")};
      if (plan_.bootstrap_servers.empty()) parameters.fail("topic", Phrase("needs a [cluster]"));
      made = events_follow_commits(rows, events, parameters.boolean("ordered", false));
      plan_.audits.push_back(std::move(events));
    } else {
      return false;
    }
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    std::vector<CheckerFactory> all;
    const auto any = [this](auto member) {
      return std::ranges::any_of(
          plan_.services, [member](const auto& service) { return !(service.*member).empty(); });
    };
    if (any(&services::Service::listeners)) all.push_back(every_service_hears(plan_));
    if (any(&services::Service::jobs)) all.push_back(one_run_at_a_time(plan_));
    if (!plan_.requests.empty()) all.push_back(requests_are_answered());
    if (!plan_.devices.empty()) all.push_back(notifications_arrive(plan_));
    return all;
  }

  void add_targets(FaultTargets& targets) const override {
    add_bystanders(targets, "client", plan_.requests.size());
    add_bystanders(targets, "device", plan_.devices.size());
    add_bystanders(targets, "push", plan_.has_push ? 1 : 0);
    if (plan_.discovery)
      targets.nodes.push_back(
          {std::string(services::discovery_node), "discovery", {"disk", "damage"}});
    targets.actions.emplace_back("rewind-listeners");
    targets.roles.emplace_back("runner-of:");
    for (const auto& service : plan_.services) {
      for (const auto& node : service.nodes())
        targets.nodes.push_back({node, service.name, {"disk", "damage"}});
      for (const auto fact : {services::WorkBegan::kind, services::TransactionCommitted::kind,
                              services::EventSent::kind, services::WorkEnded::kind})
        targets.moments.push_back({std::string(fact), service.name});
      std::vector<CriticalMoment> work;
      for (const auto* event : {"service.committed", "service.event-sent", "service.work-ended"})
        work.push_back({event, service.name, {{"service", service.name}}});
      if (!service.jobs.empty()) work.push_back({"scheduler.run-began", service.name});
      for (const auto* event : {"client.transaction-ending", "client.transaction-ended"}) {
        if (service.is_transactional()) targets.moments.push_back({event, service.name});
      }
      targets.attacks.push_back(kill_at(std::move(work)));
      if (std::ranges::any_of(service.listeners, &services::Listener::is_own_code))
        add_handler_attacks(service.name, targets);
    }
  }

  // A dead member's session runs out, and so does its lock.
  Duration further_settle() const override {
    Duration most = plan_.services.empty() ? Duration() : 2min;
    for (const auto& service : plan_.services) {
      for (const auto& [job, handler] : service.jobs) {
        if (is_awaited(job))
          most = std::max(most, 2min + 3 * job.trigger.period(0) +
                                    (job.lock ? 2 * job.lock->at_most_for : Duration()));
      }
    }
    return most;
  }

  void describe(Pipeline& pipeline) const override {
    for (const auto& service : plan_.services) {
      const auto table = format("service.{}", &service - plan_.services.data());
      Link link{Link::Kind::application, Phrase("service {}", service.name)};
      for (const auto& listener : service.listeners) {
        for (const auto& topic : listener.topics) {
          link.read_topic(topic);
          if (listener.has_dead_letters) link.write_topic(topic + ".DLT");
        }
        link.components.push_back({{{format("{}.listener.{}", table, link.consumers.size()), ""}},
                                   listener_settings(listener)});
        add_consumer(link, listener.consumer,
                     {{format("{}.listener.{}", table, link.consumers.size()), "properties"}},
                     "Spring Kafka");
      }
      link.components.push_back({{{table, ""}},
                                 {{"instances",
                                   TypedSetting::Type::count,
                                   "1",
                                   1,
                                   20,
                                   {},
                                   std::to_string(service.instances)}}});
      for (const auto& [sender, topic] : plan_.sent_topics) {
        if (sender == service.name) link.write_topic(topic);
      }
      if (!service.producer.empty())
        add_producer(link, service.producer, {{table, "properties"}}, "Spring Kafka");
      if (service.database)
        link.writes.push_back({{StoreId::Kind::database, service.database->database}});
      pipeline.add(std::move(link));
    }
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return plan_.services.empty() && plan_.audits.empty() ? nullptr : apps_world(plan_, platform);
  }

 private:
  AuditSource read_query(TableReader& table, std::string_view database, std::string_view key) {
    const auto settings = trial_.database_in(table, database);
    AuditSource source{settings.value_or(database::ConnectionSettings()), table.required_text(key)};
    if (settings && !source.query.empty() && !has_real_databases_) {
      if (const auto refusal = trial_.refusal(settings->database, source.query); !refusal.empty())
        table.fail(key, refusal);
    }
    plan_.audits.push_back(source);
    return source;
  }

  void read_requests(TableReader& parameters) {
    RequestsWorkload load{Rhythm::read(parameters)};
    const auto target = parameters.required_text("to");
    const auto slash = std::min(target.find('/'), target.size());
    load.service = target.substr(0, slash);
    load.request.path = target.substr(slash);
    if (const auto why = missing_endpoint(plan_, load.service, load.request.path);
        !why.empty() && parameters.has("to"))
      parameters.fail("to", why);
    if (auto fields = parameters.table("fields")) {
      for (const auto& name : fields->keys()) {
        const bool is_number = fields->table_value().find(name)->is(Value::Kind::integer);
        load.request.fields[name] =
            is_number ? std::to_string(fields->integer(name, 0)) : fields->text(name);
      }
    }
    load.options.timeout = parameters.duration("timeout", load.options.timeout, 1ms);
    load.options.retries = parameters.integer("retries", 0, 0, 100);
    load.options.retries_sent = parameters.boolean("retry_sent", false);
    plan_.requests.push_back(std::move(load));
  }

  void read_devices(TableReader& parameters) {
    std::vector<std::string> sources{"push"};
    for (const auto& service : plan_.services) sources.push_back(service.name);
    if (!parameters.has("from")) parameters.required_text("from");
    DeviceWorkload device{.service = parameters.choice("from", sources, "push")};
    if (device.service == "push") device.service.clear();
    plan_.has_push = plan_.has_push || device.service.empty();
    device.open = parameters.duration("open", device.open);
    device.closed = parameters.duration("closed", device.closed, 1ms);
    device.is_behind_proxy = parameters.boolean("behind_proxy", false);
    device.reopens = parameters.boolean("reopens", true);
    const auto audiences = parameters.texts("audiences");
    if (audiences.empty())
      parameters.fail("audiences", Phrase("expected one for each device, such as [\"1\", \"2\"]"));
    for (const auto& audience : audiences) {
      const auto is_same = [&audience](const DeviceWorkload& each) {
        return each.service.empty() && each.audience == audience;
      };
      if (device.service.empty() && std::ranges::any_of(plan_.devices, is_same))
        parameters.fail(
            "audiences",
            Phrase("a push token belongs to one device, but \"{}\" is listed twice", audience));
      device.audience = audience;
      plan_.devices.push_back(device);
    }
  }

  StatementTrial trial_;
  bool has_real_databases_;
  AppsPlan plan_;
};

}  // namespace

std::unique_ptr<Part> apps_family(TableReader& root, const KafkaPlan& kafka,
                                  const NamedHandlers& handlers) {
  return std::make_unique<AppsPart>(root, kafka, handlers);
}

}  // namespace logquake::scenario
