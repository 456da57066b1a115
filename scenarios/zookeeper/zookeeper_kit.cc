#include "scenarios/zookeeper/zookeeper_kit.h"

#include <utility>

#include "harness/scenario/grants.h"
#include "models/zookeeper/defects.h"
#include "models/zookeeper/message_title.h"
#include "models/zookeeper/probes.h"
#include "models/zookeeper/zab/zab_defects.h"
#include "scenarios/common/alternatives.h"
#include "scenarios/common/zookeeper_settings.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/fact_kinds.h"
#include "scenarios/zookeeper/plan/ensemble_reader.h"
#include "scenarios/zookeeper/zookeeper_setup.h"

namespace logquake::scenario {

extern const std::string_view zookeeper_views_toml;  // views.toml

namespace {

class ZookeeperKit : public Kit, public TunableKit {
 public:
  std::string_view name() const override { return "zookeeper"; }
  const TunableKit* tuning() const override { return this; }
  std::string_view about() const override {
    return "a ZooKeeper ensemble or a single server, and clients that use its recipes";
  }
  std::vector<Choice> keys() const override { return ZookeeperSetup::keys(); }
  std::vector<Shrinkable> shrinkable() const override { return ZookeeperSetup::shrinkable(); }
  std::unique_ptr<Setup> read(TableReader& root) const override {
    return std::make_unique<ZookeeperSetup>(root);
  }
  std::vector<std::string> file_keys() const override { return {"zookeeper.zoo_cfg"}; }
  std::vector<Choice> workloads() const override { return ZookeeperSetup::workload_types(); }
  std::vector<Choice> checkers() const override { return ZookeeperSetup::checker_names(); }
  std::vector<const Excuse*> excuses() const override {
    return {excuses::of_zookeeper.begin(), excuses::of_zookeeper.end()};
  }
  std::vector<sim::Defect> defects() const override {
    std::vector<sim::Defect> all(zookeeper::quorum_defects.begin(),
                                 zookeeper::quorum_defects.end());
    all.insert(all.end(), zookeeper::zab_defects.begin(), zookeeper::zab_defects.end());
    return all;
  }
  std::vector<sim::Probe> probes() const override {
    return {zookeeper::quorum_probes.begin(), zookeeper::quorum_probes.end()};
  }
  std::vector<sim::YieldSite> yield_sites() const override {
    return {zookeeper::quorum_yield_sites.begin(), zookeeper::quorum_yield_sites.end()};
  }
  std::vector<sim::BuggifySite> buggify_sites() const override {
    return {zookeeper::quorum_buggify_sites.begin(), zookeeper::quorum_buggify_sites.end()};
  }
  std::vector<Choice> roles() const override {
    return {{"zk-leader", "the ZooKeeper leader"},
            {"zk-follower", "the first serving ZooKeeper server that is not the leader"}};
  }
  std::vector<std::string> fact_kinds() const override { return zookeeper_fact_kinds(); }
  report::Threads threads() const override { return zookeeper_threads(); }
  sim::MessageTitle title_of(const sim::Payload& message) const override {
    auto title = zookeeper::title_of(message);
    return title ? std::move(*title) : sim::title_by_fields(message);
  }
  std::string views() const override { return std::string(zookeeper_views_toml); }

  std::vector<Alternative> alternatives(const Value& document,
                                        const Symptom& symptom) const override {
    Problems ignored("");
    TableReader root(document, "", ignored);
    Pipeline pipeline;
    pipeline.add({.title = "ensemble",
                  .components = {
                      {{{"zookeeper", "zoo_cfg"}}, typed_zoo_cfg(read_ensemble(root).settings)}}});
    return alternatives_for(document, pipeline, symptom);
  }
  // ZooKeeper has no graceful shutdown.
  std::string stop_action(const Value& /*document*/, const std::string& /*group*/,
                          const std::string& /*node*/) const override {
    return {};
  }
};

}  // namespace

std::unique_ptr<Kit> zookeeper_kit() { return std::make_unique<ZookeeperKit>(); }

}  // namespace logquake::scenario
