#include "scenarios/services/plan/service_reader.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "models/database/values/engine_kind.h"
#include "models/services/script.h"
#include "models/services/work.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/plan/transaction_needs.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

/// The place in `names` of what the key says; the first where it is missing.
template <class Enum>
Enum one_of(TableReader& table, std::string_view key, const std::vector<std::string>& names) {
  const auto found = std::ranges::find(names, table.choice(key, names, names.front()));
  return static_cast<Enum>(found == names.end() ? 0 : found - names.begin());
}

class ServiceReader {
 public:
  ServiceReader(const KafkaPlan& kafka, const NamedHandlers& handlers, StatementTrial& trial,
                AppsPlan& plan)
      : kafka_(kafka), handlers_(handlers), trial_(trial), plan_(plan) {}

  void read(TableReader& table) {
    services::Service service{machine_name(table, "name")};
    service.instances = table.integer("instances", 1, 1, 20);
    table.know("database");
    if (table.has("database")) service.database = trial_.database_in(table, "database");
    if (kafka_.cluster.brokers > 0) service.producer = read_producer(table, kafka_.cluster);
    service.relay_every = table.optional_duration("outbox_every", 1ms);
    service.replay = table.text("replay");
    for (const auto* key : {"outbox_every", "replay"}) {
      if (table.has(key) && !table.has("database")) table.fail(key, Phrase("needs a `database`"));
    }
    if (service.database && !service.replay.empty()) {
      if (std::ranges::count(service.replay, '?') != 2)
        table.fail_expected("replay",
                            Phrase("a query with two ?, for the audience and for the last id"));
      if (const auto refusal = trial_.refusal(service.database->database, service.replay);
          !refusal.empty())
        table.fail("replay", refusal);
    }
    for (auto& endpoint : table.tables("endpoint")) {
      const auto path = endpoint.required_text("path");
      if (endpoint.has("path") && !path.starts_with('/'))
        endpoint.fail_expected("path", Phrase("a path such as \"/orders\""));
      if (!service.endpoints.emplace(path, read_handler(endpoint, service)).second)
        endpoint.fail("path", Phrase("the service already has that path"));
    }
    for (auto& listener : table.tables("listener")) read_listener(listener, service);
    for (auto& job : table.tables("job")) read_job(job, service);
    if (service.is_transactional()) check_transactional(table, service);
    plan_.services.push_back(std::move(service));
  }

  /// When all services are known.
  void finish(Problems& problems) const {
    for (const auto& [text, path, step] : calls_) {
      if (const auto why = missing_endpoint(plan_, step.subject, step.arguments.front());
          !why.empty())
        text.add_problem(problems, step.offset, Phrase("{}.do: {}", path, why));
    }
  }

 private:
  void check_transactional(TableReader& table, const services::Service& service) const {
    require_transaction_log(table, kafka_.cluster);
    if (service.listeners.empty() || service.relay_every)
      table.fail("properties", Phrase("transactional.id (transaction-id-prefix) is modelled only "
                                      "for listeners, but this service has {}",
                                      service.relay_every ? "an outbox relay" : "none"));
    if (service.instances > 1)
      settings_text(table, "properties")
          .add_notice(table.problems(), 0,
                      table.path() +
                          ".properties: each simulated instance gets its own "
                          "transaction-id-prefix; real instances that share one fence each other");
  }

  static bool has_effect_outside_kafka(const services::ScriptStep& step) {
    using Kind = services::ScriptStep::Kind;
    if (step.kind == Kind::sql) return !lower_case(step.subject).starts_with("select");
    return step.kind == Kind::outbox || step.kind == Kind::call || step.kind == Kind::emit ||
           step.kind == Kind::push;
  }

  services::Handler read_handler(TableReader& table, services::Service& service,
                                 bool is_listener = false) {
    const auto text = table.placed_text("do");
    const auto name = table.optional_text("handler");
    if (table.has("do") == name.has_value())
      table.fail("do", Phrase("expected either `do` or `handler`"));
    if (name) {
      std::vector<std::string> known;
      for (const auto& [each, handler] : handlers_) {
        known.push_back(each);
        if (each != *name) continue;
        return [own = handler](services::Work& work) {
          work.records_lines = true;
          return own(work);
        };
      }
      table.fail("handler",
                 Phrase("this program has no handler \"{}\"{}", *name, suggested(*name, known)));
      return {};
    }
    auto script = services::Script::parse(text.text);
    for (const auto& step : script.steps) {
      if (auto why = lack_of(step, service); !why.empty())
        script.problems.push_back({step.offset, std::move(why)});
      if (step.kind == services::ScriptStep::Kind::send && service.is_transactional() &&
          !is_listener)
        script.problems.push_back(
            {step.offset,
             "with a transactional.id (transaction-id-prefix) only listeners can send: "
             "transactions in endpoints and jobs are not modelled"});
      if (step.kind == services::ScriptStep::Kind::call)
        calls_.emplace_back(text, table.path(), step);
    }
    for (const auto& [offset, message] : script.problems)
      text.add_problem(table.problems(), offset, Phrase("{}.do: {}", table.path(), message));
    return script.handler();
  }

  /// Gives the service what the step needs, where that takes no decision; else says what it lacks.
  std::string lack_of(const services::ScriptStep& step, services::Service& service) {
    using Kind = services::ScriptStep::Kind;
    plan_.has_push = plan_.has_push || step.kind == Kind::push;
    const bool sends = step.kind == Kind::send || step.kind == Kind::outbox;
    if (sends) plan_.sent_topics.emplace(service.name, step.subject);
    if (sends && kafka_.cluster.brokers == 0) return "this step needs a [cluster]";
    if (step.kind > Kind::rollback && step.kind != Kind::outbox) return {};
    if (!service.database) return "this step needs the service's `database`";
    if (step.kind == Kind::outbox && !service.relay_every) service.relay_every = 200ms;
    return step.kind == Kind::sql ? trial_.refusal(service.database->database, step.subject) : "";
  }

  void read_listener(TableReader& table, services::Service& service) {
    services::Listener listener{table.texts("topics"), table.text("group", service.name)};
    if (listener.topics.empty()) table.fail("topics", Phrase("expected the topics to consume"));
    if (kafka_.cluster.brokers == 0) table.fail("topics", Phrase("a listener needs a [cluster]"));
    listener.handler = read_handler(table, service, true);
    listener.is_own_code = table.has("handler") && !kafka_.has_former_defaults;
    const auto steps = services::Script::parse(table.placed_text("do").text).steps;
    const auto acknowledgement = std::ranges::find(steps, services::ScriptStep::Kind::acknowledge,
                                                   &services::ScriptStep::kind);
    const auto count = [&steps](services::ScriptStep::Kind kind) {
      return std::ranges::count(steps, kind, &services::ScriptStep::kind);
    };
    listener.acknowledges_last =
        steps.end() - acknowledgement == 1 &&
        count(services::ScriptStep::Kind::begin) <= count(services::ScriptStep::Kind::commit);
    listener.ack_mode = one_of<services::AckMode>(
        table, "ack_mode",
        {"BATCH", "RECORD", "TIME", "COUNT", "COUNT_TIME", "MANUAL", "MANUAL_IMMEDIATE"});
    listener.ack_time = table.duration("ack_time", listener.ack_time);
    listener.ack_count = table.integer("ack_count", listener.ack_count, 1);
    listener.attempts = table.integer("attempts", listener.attempts, 0);
    listener.back_off = table.duration("back_off", listener.back_off);
    listener.has_dead_letters = table.boolean("dead_letters", false);
    listener.concurrency = table.integer("concurrency", 1, 1, 20);
    listener.consumer = read_consumer(
        table, kafka_.cluster, {{"group.id", listener.group}, {"enable.auto.commit", "false"}});
    listener.group = listener.consumer.at("group.id");
    if (const auto id = listener.consumer.find("group.instance.id");
        id != listener.consumer.end() && service.instances > 1 &&
        id->second.find("{instance}") == std::string::npos)
      settings_text(table, "properties")
          .add_notice(table.problems(), 0,
                      table.path() +
                          ".properties: all instances have the same group.instance.id, so they "
                          "fence each other; write {instance} in it for the instance's name");
    listener.only_sends = table.has("do") && std::ranges::none_of(steps, has_effect_outside_kafka);
    if (service.is_transactional()) {
      listener.ack_mode = services::AckMode::record;  // S-LSN-9
      if (lower_case(listener.consumer.at("enable.auto.commit")) == "true")
        table.fail("properties",
                   Phrase("enable.auto.commit=true in a transactional listener is not modelled: it "
                          "commits offsets outside the transaction"));
    }
    service.listeners.push_back(std::move(listener));
  }

  void read_job(TableReader& table, services::Service& service) {
    scheduling::Job job{table.required_text("name")};
    auto& trigger = job.trigger;
    if (const auto text = table.optional_text("cron")) {
      const auto cron = scheduling::Cron::parse(*text);
      if (cron) trigger.cron = *cron;
      if (!cron) table.fail("cron", cron.error().message);
    }
    trigger.fixed_rate = table.duration("fixed_rate", {}, 1ms);
    trigger.fixed_delay = table.duration("fixed_delay", {}, 1ms);
    if (std::ranges::count(
            std::array{table.has("cron"), table.has("fixed_rate"), table.has("fixed_delay")},
            true) != 1)
      table.fail("name", Phrase("expected one of `cron`, `fixed_rate` and `fixed_delay`"));
    if (auto lock = table.table("shedlock")) job.lock = read_lock(*lock, service);
    if (auto quartz = table.table("quartz")) {
      job.quartz.emplace();
      job.quartz->allows_concurrency = quartz->boolean("concurrent", true);
      job.quartz->requests_recovery = quartz->boolean("requests_recovery", false);
      job.quartz->misfire = one_of<scheduling::MisfirePolicy>(*quartz, "misfire",
                                                              {"fire-now", "do-nothing", "ignore"});
      if (job.lock || table.has("fixed_delay"))
        table.fail("quartz", Phrase("cannot be combined with `shedlock` or `fixed_delay`"));
    }
    if ((job.lock || job.quartz) && !service.database)
      table.fail("name", Phrase("its lock needs the service's `database`"));
    if ((job.lock || job.quartz) && service.database &&
        server_named(kafka_.cluster, service.database->address.host)->engine !=
            &database::mariadb_engine)
      table.fail(
          "name",
          Phrase(
              "ShedLock and Quartz on PostgreSQL are not modelled: expected a MariaDB `database`"));
    if (!jobs_.insert(job.name).second)
      table.fail("name", Phrase("a job with that name already exists"));
    service.jobs.push_back({std::move(job), read_handler(table, service)});
  }

  scheduling::LockOptions read_lock(TableReader& table, const services::Service& service) {
    scheduling::LockOptions lock;
    lock.at_most_for = table.duration("at_most_for", lock.at_most_for, 1ms);
    lock.at_least_for = table.duration("at_least_for", lock.at_least_for);
    lock.uses_database_time =
        table.choice("time", {"application", "database"}, "application") == "database";
    lock.compares_locked_by = table.boolean("compares_locked_by", false);
    lock.is_kept_alive = table.boolean("keep_alive", false);
    lock.locked_by = table.text("locked_by");
    if (lock.at_least_for > lock.at_most_for)
      table.fail("at_least_for", Phrase("lockAtLeastFor is longer than lockAtMostFor"));
    if (lock.is_kept_alive && lock.at_most_for < 30s)
      table.fail("keep_alive",
                 Phrase("Can not use KeepAliveLockProvider with lockAtMostFor shorter than 30s"));
    if (!service.database) return lock;
    const auto refusal = trial_.refusal(
        service.database->database, "SELECT name, lock_until, locked_at, locked_by FROM shedlock");
    if (!refusal.empty()) {
      table.fail("at_most_for",
                 refusal +
                     "; expected: create table shedlock(name varchar(64) primary key, lock_until "
                     "timestamp(3) not null, locked_at timestamp(3) not null, locked_by "
                     "varchar(255) not null)");
    }
    return lock;
  }

  const KafkaPlan& kafka_;
  const NamedHandlers& handlers_;
  StatementTrial& trial_;
  AppsPlan& plan_;
  std::vector<std::tuple<PlacedText, std::string, services::ScriptStep>> calls_;
  std::set<std::string> jobs_;
};

}  // namespace

std::string missing_endpoint(const AppsPlan& plan, const std::string& service,
                             const std::string& path) {
  std::vector<std::string> known;
  for (const auto& each : plan.services) {
    if (each.name == service && each.endpoints.contains(path)) return {};
    for (const auto& [own, handler] : each.endpoints) known.push_back(each.name + own);
  }
  return format("no service has the endpoint {}{}{}", service, path,
                suggestion(service + path, known));
}

void read_services(TableReader& root, const KafkaPlan& kafka, const NamedHandlers& handlers,
                   StatementTrial& trial, AppsPlan& plan) {
  ServiceReader reader(kafka, handlers, trial, plan);
  for (auto& table : root.tables("service")) reader.read(table);
  reader.finish(root.problems());
}

}  // namespace logquake::scenario
