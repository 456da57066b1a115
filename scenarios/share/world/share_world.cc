#include "scenarios/share/world/share_world.h"

#include <algorithm>
#include <limits>

#include "harness/scenario/grants.h"
#include "models/client/admin.h"
#include "models/client/cluster_client.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/ledger/share_readers.h"
#include "scenarios/kafka/share_excuses.h"
#include "scenarios/share/checkers/share_records.h"
#include "scenarios/share/views/share_picture.h"
#include "scenarios/share/workloads/share_member.h"
#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

/// Gives the groups their settings, and has the internal topics created while all brokers are up.
kafka::Outcome<> prepare_share_groups(sim::Node& node,
                                      const std::vector<ShareWorkload>& workloads) {
  auto admin = kafka::Admin::create(
      node, {{"bootstrap.servers", workloads.front().settings.at("bootstrap.servers")}});
  if (!admin) return admin.error();
  for (const auto& each : workloads) {
    if (auto set = admin->alter_group_configs(
            each.group(), {each.group_settings.begin(), each.group_settings.end()});
        !set)
      return set;
    if (const auto found = admin->coordinator_of(each.group()); !found) return found.error();
  }
  // Without auto.create.topics.enable, the first member has it created instead.
  (void)kafka::ClusterClient(node, workloads.front().consumer.consumer.client)
      .await_topic(std::string(kafka::share_state_topic), -1, 10s);
  return {};
}

class ShareWorld : public World {
 public:
  ShareWorld(const std::vector<ShareWorkload>& workloads, Platform& platform)
      : workloads_(workloads),
        platform_(platform),
        cluster_(sim::SharedView<ClusterView>().fed_by(platform.simulation.trace())) {
    platform.add_node("share-admin", [&workloads, setup = setup_](sim::Node& node) {
      while (!setup->is_done) {
        const auto done = prepare_share_groups(node, workloads);
        node.sleep_for(1s);  // All brokers learn the settings meanwhile.
        *setup = {done.ok(), done ? "" : to_string(done.error())};
      }
      for (;;) node.sleep_for(1h);
    });
    if (auto* readers = platform.share_readers()) enter_ledger(*readers);
  }

  bool is_ready() const override { return setup_->is_done; }
  Phrase preparing() const override {
    return Phrase("is setting up share groups {}", setup_->error);
  }

  void start_load() override {
    for (const auto& workload : workloads_) {
      auto& members = members_[workload.group()];
      for (std::size_t at = 0; at < workload.nodes.size(); ++at) {
        members.push_back(
            platform_.add_client("sharer", [&workload](sim::Node& node, Progress& progress) {
              run_share_member(node, workload, progress);
            }));
        platform_.add_sharer(members.back());
      }
    }
  }
  bool load_done() const override { return true; }
  void stop_load() override {
    for (const auto& [group, members] : members_) stop(members);
  }
  void healed(const std::set<std::string>& gone) override {
    gone_ = gone;
    healed_at_ = platform_.simulation.now();
    stop_load();
  }

  std::vector<Pending> pending() const override {
    std::vector<Pending> all;
    visit_lags([&all](const Pending& lag, const auto&...) { all.push_back(lag); });
    return all;
  }

  std::vector<DeadEnd> dead_ends() const override {
    std::vector<DeadEnd> all;
    visit_lags([&](const Pending& lag, const ShareWorkload& workload, const auto& reader,
                   const auto& records) {
      const std::vector scopes{report::group_scope(workload.group()),
                               report::topic_scope(records.topic)};
      // The group coordinator never initializes a partition again whose state the share coordinator has lost.
      if (const auto loss = reader.lasting_loss_of_state(records); loss && loss->entry != nullptr) {
        all.push_back(dead_end(lag, *loss->entry,
                               Phrase("the share coordinator lost its state: {}", loss->why),
                               scopes));
      } else if (has_slow_polls(workload)) {
        all.push_back(dead_end(lag, excuses::slow_share_poll,
                               Phrase("its polls take longer than its locks last, so their records "
                                      "are delivered again and again"),
                               scopes));
      } else if (const auto end = platform_.dead_end_of(workload.group(), workload.nodes, gone_)) {
        all.push_back(end->about(lag));
      } else if (const int unseen = platform_.share_readers()->unanswered_fetches(workload.group());
                 unseen > 0 &&
                 unseen >= reader.deliveries_left(records, reader.start_offset(records))) {
        const Phrase why(
            "a real broker may have archived it, because a fetch that is never answered also "
            "counts as a delivery");
        all.push_back(DeadEnd{.why = why, .is_only_late = true}.about(lag));
      }
    });
    return all;
  }

  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    for (const auto& [group, members] : members_) {
      if (sum_done(members) == 0)
        lines.push_back(Phrase("share group {} has received no record", group));
    }
    return lines;
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::int64_t deliveries = 0;
    for (const auto& [group, members] : members_) deliveries += sum_done(members);
    return {{"records delivered to share groups", deliveries}};
  }

  void add_picture_sources(PictureSources& sources) const override {
    sources.push_back(share_picture());
  }

 private:
  struct Setup {
    bool is_done = false;
    std::string error;
  };

  void enter_ledger(ledger::ShareReaders& readers) {
    for (const auto& workload : workloads_) {
      const auto& config = workload.group_config;
      for (const auto& topic : workload.topics)
        readers.add({workload.group(), topic, true, config.reads_committed(),
                     config.offset_reset == "earliest", config.delivery_limit});
    }
    const auto flows = [&readers, &simulation = platform_.simulation] {
      std::vector<ledger::RecordFates> fates;
      for (const auto& records : readers.topics().partitions())
        fates.emplace_back(records, records.end(), readers.topics().brokers(), &simulation);
      std::vector<report::Flow> all;
      for (const auto& [key, reader] : readers.all()) all.push_back(reader.flow(fates));
      return all;
    };
    (void)sim::SharedView<ShareFlowsLink>("", {flows}).fed_by(platform_.simulation.trace());
    // The trace outlives the world and its ledger.
    platform_.simulation.trace().subscribe_selective(
        [&readers, alive = std::weak_ptr(lifetime_)](const sim::TraceEvent& event) {
          event.subscribe_to<ShareRecordHandled>();
          const auto* handled = event.as<ShareRecordHandled>();
          if (handled == nullptr || !handled->is_accepted || alive.expired()) return;
          readers.visit(
              handled->group, handled->partition, [handled](auto& reader, const auto& records) {
                handled->has_failed
                    ? reader.ignore_failure(records, handled->offset, handled->leader_epoch)
                    : reader.process(records, handled->offset, handled->leader_epoch);
              });
        });
  }

  // A lock that a fault has orphaned expires much sooner after healing.
  bool has_slow_polls(const ShareWorkload& workload) const {
    const auto& config = workload.group_config;
    return std::ranges::any_of(workload.topics, [&](const auto& topic) {
      return platform_.share_readers()->all().at({workload.group(), topic}).last_expiry() >
             healed_at_ + config.session_timeout + 2 * config.lock_duration;
    });
  }

  /// Of real brokers only the ledger knows which records there are.
  bool has_records_from(const ledger::PartitionRecords& records, std::int64_t offset,
                        bool sees_inside) const {
    if (!sees_inside) return offset != std::numeric_limits<std::int64_t>::max();
    const auto found = cluster_->partitions().find(records.name);
    if (found == cluster_->partitions().end()) return false;
    const auto& log = found->second;
    return cluster_->transactions().next_visible(
               records.name, std::max(kafka::Offset(offset), log.log_start)) < log.log_end;
  }

  template <class Visit>
  void visit_lags(const Visit& visit) const {
    auto* readers = platform_.share_readers();
    if (readers == nullptr) return;
    readers->advance_to(platform_.simulation.now());
    const auto& topics = readers->topics();
    for (const auto& workload : workloads_) {
      for (const auto& records : topics.partitions()) {
        if (records.is_deleted || !contains(workload.topics, records.topic)) continue;
        const auto& reader = readers->all().at({workload.group(), records.topic});
        const auto start = reader.start_offset(records);
        if (!has_records_from(records, start, topics.brokers().sees_inside())) continue;
        visit(Pending{.line = Phrase("share group {} has not settled offset {} of {}",
                                     workload.group(), start, records.name),
                      .clause = "K-INV-100",
                      .kind = "share group",
                      .subject = format("{}/{}", workload.group(), records.name),
                      .partition = to_string(records.name)},
              workload, reader, records);
      }
    }
  }

  const std::vector<ShareWorkload>& workloads_;
  Platform& platform_;
  std::shared_ptr<const ClusterView> cluster_;
  std::shared_ptr<Setup> setup_ = std::make_shared<Setup>();
  std::shared_ptr<bool> lifetime_ = std::make_shared<bool>();
  std::map<std::string, Loads> members_;  // by group
  std::set<std::string> gone_;
  Instant healed_at_{};
};

}  // namespace

std::unique_ptr<World> share_world(const std::vector<ShareWorkload>& workloads,
                                   Platform& platform) {
  return std::make_unique<ShareWorld>(workloads, platform);
}

}  // namespace logquake::scenario
