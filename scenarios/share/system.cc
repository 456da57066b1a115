#include "scenarios/share/system.h"

#include <algorithm>

#include "harness/scenario/attack.h"
#include "models/broker/config.h"
#include "models/broker/share_facts.h"
#include "models/groups/share_defects.h"
#include "scenarios/common/section.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/share_excuses.h"
#include "scenarios/share/checkers/share_records.h"
#include "scenarios/share/views/share_monitor.h"
#include "scenarios/share/workloads/share_member.h"
#include "scenarios/share/world/share_world.h"
#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

class SharePart : public Part {
 public:
  explicit SharePart(KafkaPlan& kafka) : kafka_(kafka) {}

  Stage stage() const override { return workloads_.empty() ? Stage::servers : Stage::applications; }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type != "share") return false;
    workloads_.push_back(read_share_workload(parameters, kafka_.cluster, workloads_));
    const auto& added = workloads_.back();
    kafka_.sharer_groups.insert(kafka_.sharer_groups.end(), added.nodes.size(), added.group());
    if (const auto broker = broker_config_of(kafka_.cluster))
      kafka_.most_min_insync = std::max<int>(kafka_.most_min_insync, broker->shares.state_min_isr);
    return true;
  }

  bool add_checker(const std::string& name, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& made) override {
    if (name != "share-records") return false;
    made = share_records_checker();
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    if (workloads_.empty()) return {};
    return {share_records_checker()};
  }

  void add_targets(FaultTargets& targets) const override {
    if (workloads_.empty()) return;
    for (const auto& workload : workloads_) {
      for (const auto& node : workload.nodes) targets.nodes.push_back({node, "sharer", {"disk"}});
    }
    const CriticalMoment handled{std::string(ShareRecordHandled::kind), "sharer"};
    const std::vector<CriticalMoment> of_brokers{
        {std::string(kafka::ShareRecordsAcquired::kind), "broker"},
        {std::string(kafka::ShareStateChanged::kind), "broker"}};
    targets.moments.push_back(handled);
    targets.moments.insert(targets.moments.end(), of_brokers.begin(), of_brokers.end());
    targets.attacks.push_back(kill_at({handled}));
    targets.attacks.push_back(kill_at(of_brokers));
  }

  // A session runs out, and then the lock of each delivery.
  Duration further_settle() const override {
    Duration most{};
    for (const auto& each : workloads_) {
      const auto& config = each.group_config;
      most = std::max(most, config.session_timeout + config.delivery_limit * config.lock_duration);
    }
    return most;
  }

  void describe(Pipeline& pipeline) const override {
    for (const auto& workload : workloads_) pipeline.add(link_of(workload));
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return workloads_.empty() ? nullptr : share_world(workloads_, platform);
  }

 private:
  KafkaPlan& kafka_;
  std::vector<ShareWorkload> workloads_;
};

Choice share_workload() {
  return {"share",
          "reads topics as a share group (KIP-932); its nodes are named sharer-1 and so on",
          {{"topics", "a list of topics", "required", "the topics that it subscribes to"},
           {"group", "a name", "share-group-1", "the group.id"},
           {"members", "a whole number from 1 to 20", "2",
            "the number of members, each on its own node"},
           {"processing", "a duration", "0s", "the time that the handler needs for a record"},
           {"fails_every", "a whole number", "0",
            "the handler fails at the first delivery of one in so many records"},
           {"poison_every", "a whole number", "0",
            "the handler fails at every delivery of one in so many records"},
           {"on_failure", "a word", "exit", "exit, ignore, release or reject"},
           {"commits_after_each_poll", "true or false", "false",
            "whether it calls commitSync() after the records of each poll"},
           {"stay", "a duration", "0s",
            "a member closes its consumer after about this time, and starts a new one; 0s: never"},
           {"runtime", "a word", "model", "with real, each member is Java's KafkaShareConsumer"},
           {"properties", "properties", "",
            "the share consumer's settings, such as share.acknowledgement.mode"},
           {"group_properties", "properties", "share.auto.offset.reset=earliest",
            "the group's settings, as kafka-configs sets them; Kafka's own default for the reset "
            "is latest"}}};
}

std::vector<Remedy> share_remedies(const Value& document, const Pipeline& pipeline,
                                   const Symptom& symptom) {
  std::vector<Remedy> all;
  const auto has_cause = [&symptom](const CauseEntry& cause) {
    return remedies::has_cause(symptom, {cause});
  };
  const bool outlasts_locks =
      has_cause(causes::share_lock_expired) || has_cause(excuses::slow_share_poll);
  for (const auto& link : pipeline.links) {
    if (link.share_group.empty() ||
        !contains(symptom.scopes, report::group_scope(link.share_group)))
      continue;
    const auto group = remedies::section_at(document, link.components.front().levels.front());
    const auto workload = remedies::section_at(document, link.components.back().levels.front());
    const auto set = [&all](const auto& section, const char* name, const char* value,
                            Phrase note = "") {
      section.set(all.emplace_back(Remedy{{}, std::move(note)}), name, value);
    };
    if (has_cause(causes::share_offset_reset))
      set(group, "share.auto.offset.reset", "earliest",
          Phrase("A new group then reads all that the topic retains."));
    if (has_cause(causes::read_uncommitted)) set(group, "share.isolation.level", "read_committed");
    if (outlasts_locks || has_cause(causes::share_delivery_limit)) {
      set(workload, "max.poll.records", "1",
          Phrase("A member then holds no lock on a record that it has not begun."));
      workload.set(all.back(), "share.acquire.mode", "record_limit");
    }
    if (outlasts_locks) set(group, "share.record.lock.duration.ms", "60000");
    if (has_cause(causes::share_delivery_limit)) set(group, "share.delivery.count.limit", "10");
  }
  return all;
}

const char* share_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom, {causes::share_redelivery, causes::share_lock_expired}))
    return remedies::make_idempotent;
  if (remedies::has_cause(symptom, {causes::share_delivery_limit, causes::share_rejected,
                                    causes::share_ignored_failure}))
    return "A share group has no dead letter topic: write a record that fails to one yourself, "
           "before you acknowledge it.";
  return nullptr;
}

}  // namespace

System share_system() {
  const auto read = [](TableReader& /*root*/, SharedSetup& setup) -> std::unique_ptr<Part> {
    setup.node_names.insert("sharer");
    return std::make_unique<SharePart>(setup.plan);
  };
  return {.read = read,
          .file_keys = {"workload.*.group_properties"},
          .workloads = {share_workload()},
          .checkers = {{"share-records",
                        "K-INV-100, K-INV-102, K-INV-103: one member at a time holds a record, "
                        "none is skipped or comes again after its accept, the limits on locks and "
                        "deliveries hold, and the stored start offset falls only by a reset"}},
          .excuses = list_of(excuses::of_share_groups),
          .causes = list_of(causes::of_share_groups),
          .defects = list_of(kafka::share_defects),
          .facts = sim::shapes_of<kafka::ShareFacts, sim::FactList<ShareRecordHandled>>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(share_monitor()); },
          .remedies = share_remedies,
          .explanation = share_explanation};
}

}  // namespace logquake::scenario
