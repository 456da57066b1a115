#include "scenarios/platform/platform_kit.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "harness/run/real_code.h"
#include "harness/scenario/grants.h"
#include "scenarios/common/alternatives.h"
#include "scenarios/common/section.h"
#include "scenarios/platform/platform_setup.h"

namespace logquake::scenario {
namespace {

struct PlatformName {
  std::string_view name;
  std::string_view about;
  std::string_view extends{};  // the kit of the `inherited` systems
  const RealCode* real_code = nullptr;
};

class PlatformKit : public Kit, public TunableKit {
 public:
  PlatformKit(PlatformName name, std::vector<Choice> keys, Systems systems)
      : name_(name), keys_(std::move(keys)), systems_(std::move(systems)) {}

  std::string_view name() const override { return name_.name; }
  const TunableKit* tuning() const override { return this; }
  std::string_view about() const override { return name_.about; }
  std::string_view extends() const override { return name_.extends; }
  const RealCode* real_code() const override { return name_.real_code; }
  std::vector<Choice> keys() const override { return keys_; }
  std::vector<std::string> file_keys() const override { return all(&System::file_keys); }
  std::vector<Choice> workloads() const override { return all(&System::workloads); }
  std::vector<Choice> checkers() const override { return all(&System::checkers); }
  std::vector<Choice> roles() const override { return all(&System::roles); }
  std::vector<Choice> actions() const override { return all(&System::actions); }
  std::vector<Shrinkable> shrinkable() const override { return all(&System::shrinkable); }
  std::vector<const Excuse*> excuses() const override { return all(&System::excuses); }
  std::vector<std::string> causes() const override {
    std::vector<std::string> names;
    for (const auto& cause : all(&System::causes)) names.emplace_back(cause.name);
    return names;
  }
  std::vector<sim::Defect> defects() const override { return all(&System::defects); }
  std::vector<sim::Probe> probes() const override { return all(&System::probes); }
  std::vector<sim::YieldSite> yield_sites() const override { return all(&System::yield_sites); }
  std::vector<sim::BuggifySite> buggify_sites() const override {
    return all(&System::buggify_sites);
  }
  std::vector<std::string> fact_kinds() const override {
    return sim::kinds_of(facts_of(*systems_));
  }
  std::map<std::string, std::vector<std::string>> fact_fields() const override {
    std::map<std::string, std::vector<std::string>> fields;
    for (auto& fact : facts_of(*systems_)) fields[fact.kind] = std::move(fact.fields);
    return fields;
  }

  std::unique_ptr<Setup> read(TableReader& root) const override {
    auto setup = std::make_unique<PlatformSetup>(systems_, root);
    setup->refuse_missing_runtimes(root);
    return setup;
  }

  void import_configuration(Value& document, Problems& problems) const override {
    for (const auto& system : *systems_) {
      if (system.import_configuration != nullptr) system.import_configuration(document, problems);
    }
  }

  report::Threads threads() const override {
    report::Threads threads;
    for (const auto& system : *systems_) {
      if (system.threads != nullptr) system.threads(threads);
    }
    return threads;
  }

  std::string views() const override {
    std::string toml;
    for (const auto& system : *systems_) toml += system.views == nullptr ? "" : system.views();
    return toml;
  }

  sim::MessageTitle title_of(const sim::Payload& message) const override {
    for (const auto& system : *systems_) {
      if (system.title_of == nullptr) continue;
      if (auto title = system.title_of(message)) return std::move(*title);
    }
    return sim::title_by_fields(message);
  }

  std::vector<Remedy> remedies(const Value& document, const Symptom& symptom) const override {
    const auto pipeline = pipeline_in(document);
    std::vector<Remedy> found;
    const char* explanation = nullptr;
    for (const auto& system : *systems_) {
      if (system.remedies != nullptr)
        std::ranges::move(system.remedies(document, *pipeline, symptom), std::back_inserter(found));
      if (system.explanation != nullptr && explanation == nullptr)
        explanation = system.explanation(symptom);
      if (system.code_change != nullptr && document.find("program") != nullptr) {
        if (const auto* change = system.code_change(symptom)) explanation = change;
      }
    }
    std::erase_if(found, [](const Remedy& each) { return each.changes.empty(); });
    if (explanation != nullptr) found.push_back({{}, explanation});
    return found;
  }

  std::vector<Alternative> alternatives(const Value& document,
                                        const Symptom& symptom) const override {
    return alternatives_for(document, *pipeline_in(document), symptom);
  }

  std::string stop_action(const Value& document, const std::string& group,
                          const std::string& node) const override {
    if (group == "broker") return "stop-broker";
    if (group == "connect") return "stop-worker";
    for (const std::string table : {"streams", "program", "database", "replica"}) {
      for (const auto& each : remedies::sections(document, table)) {
        if (each.text_key == "properties" && each.key("name") == group) return "stop-" + table;
        if (each.text_key == "postgresql_conf" && each.key("server", "database-1") == node)
          return "stop-postgres";
      }
    }
    return {};
  }

  // A slot never has PostgreSQL's initial rows anyway, and a replica gets its rows from the log.
  Value with_rows_older_than_log(Value document) const override {
    auto* databases = document.find("database");
    if (databases == nullptr || document.find("connector") == nullptr ||
        document.find("replica") != nullptr)
      return document;
    for (auto& each : databases->elements()) {
      const auto* engine = each.find("engine");
      auto* sql = each.find("sql");
      if (sql != nullptr && each.find("my_cnf") != nullptr &&
          (engine == nullptr || !engine->text().starts_with("postgres")))
        *sql = Value::of_text("SET sql_log_bin=0;\n" + sql->text());
    }
    return document;
  }

 private:
  std::shared_ptr<const Pipeline> pipeline_in(const Value& document) const {
    Problems ignored("");
    TableReader root(document, "", ignored);
    PlatformSetup setup(systems_, root);
    for (auto& table : root.tables("workload")) setup.add_workload(table.text("type"), table);
    setup.finish(ignored);
    return setup.pipeline();
  }

  template <class Item>
  std::vector<Item> all(std::vector<Item> System::*list) const {
    return from_all(*systems_, list);
  }

  PlatformName name_;
  std::vector<Choice> keys_;
  Systems systems_;
};

std::unique_ptr<Kit> platform_kit(PlatformName name, std::vector<System> own,
                                  std::vector<System> inherited) {
  auto keys = from_all(own, &System::keys);
  std::ranges::move(own, std::back_inserter(inherited));
  return std::make_unique<PlatformKit>(name, std::move(keys),
                                       std::make_shared<std::vector<System>>(std::move(inherited)));
}

}  // namespace

std::unique_ptr<Kit> kafka_kit_of(std::vector<System> servers) {
  return platform_kit({.name = "kafka",
                       .about = "a Kafka platform: ZooKeeper, brokers, databases, Connect, "
                                "producers and consumer groups"},
                      std::move(servers), {});
}

std::unique_ptr<Kit> services_kit_of(std::vector<System> servers, std::vector<System> applications,
                                     const RealCode* real_code) {
  return platform_kit({"services",
                       "a Kafka platform and its applications: Kafka Streams, RabbitMQ, schedulers "
                       "and small services",
                       "kafka", real_code},
                      std::move(applications), std::move(servers));
}

std::vector<sim::FactShape> facts_of(const std::vector<System>& systems) {
  std::vector<sim::FactShape> all;
  for (const auto& system : systems) {
    if (system.facts != nullptr) std::ranges::move(system.facts(), std::back_inserter(all));
  }
  sim::sort_by_kind(all);
  return all;
}

}  // namespace logquake::scenario
