#include "scenarios/kafka/checkers/kraft_metadata.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/broker/cluster_facts.h"
#include "models/broker/kraft/metadata_state.h"
#include "models/kraft/facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/kraft_elections.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

namespace {

class MetadataIsConsistent : public SelectiveChecker {
 public:
  explicit MetadataIsConsistent(const kafka::BrokerConfig& config)
      : has_elr_(config.release.features.eligible_leader_replicas),
        min_isr_(config.topic_defaults.min_insync_replicas),
        quorum_(config.release.features.pre_vote, config.kraft.fetch_timeout) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::kraft::EntryCommitted, kafka::kraft::RoleChanged,
                       kafka::ControllerElected, kafka::kraft::VotersChanged, sim::NodeLostDisk,
                       kafka::kraft::MetadataChanged>();
    damage_.on_fact(event);
    quorum_.on_fact(event, findings);
    if (has_elr_) eligible_.on_fact(event, damage_, findings);
    if (const auto* applied = event.as<kafka::kraft::EntryCommitted>()) {
      const std::pair entry(applied->epoch, applied->digest);
      if (applied->offset == std::ssize(committed_)) committed_.push_back(entry);
      if (committed_.at(static_cast<std::size_t>(applied->offset)) != entry)
        findings.violation("K-INV-32", Phrase("node {} commits another entry at offset {} of the "
                                              "metadata log than other nodes did{}",
                                              applied->id, applied->offset, cause()));
    } else if (const auto* role = event.as<kafka::kraft::RoleChanged>()) {
      judge_role(*role, std::string(event.node_name), findings);
      if (event.machine != nullptr) check_synced(*role, event.machine->disk(), findings);
    } else if (const auto* elected = event.as<kafka::ControllerElected>()) {
      const auto& state = voters_[std::string(event.node_name)].role;
      if (state != "Leader")
        findings.violation("K-KR-29",
                           Phrase("controller {} becomes active while it is {} in the quorum",
                                  elected->broker, state));
    } else if (const auto* change = event.as<kafka::kraft::VotersChanged>()) {
      const auto last = std::exchange(voter_changes_[change->epoch], change->offset);
      if (last >= std::ssize(committed_))
        findings.violation(
            "K-INV-84",
            Phrase("the KRaft leader changes the voters before its last change is committed"));
    } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
      if (voters_.erase(wiped->node) > 0) damaged_voter_ = wiped->node;
    } else if (const auto* changed = event.as<kafka::kraft::MetadataChanged>()) {
      for (const auto& [id, partition] : changed->after->partitions) {
        judge_replicas(*changed->before, *changed->after, partition, findings);
        const auto before = changed->before->partitions.find(id);
        if (before != changed->before->partitions.end())
          judge_move(before->second, partition, findings);
      }
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("K-INV-32",
                     Phrase("{} metadata batches in {} quorum epochs, the same on every node",
                            committed_.size(), leaders_.size()));
  }

 private:
  using State = kafka::kraft::MetadataState;
  using Partition = kafka::kraft::PartitionRecord;

  Phrase cause() const {
    return damaged_voter_.empty() ? ""
                                  : Phrase(
                                        "; the disk of voter {} was lost or damaged, which static "
                                        "voters do not tolerate",
                                        damaged_voter_);
  }

  void judge_role(const kafka::kraft::RoleChanged& fact, const std::string& node,
                  Findings& findings) {
    const auto before = std::exchange(voters_.try_emplace(node, fact).first->second, fact);
    const bool votes_twice = fact.epoch == before.epoch && before.voted != kafka::no_broker &&
                             fact.voted != before.voted;
    if (damage_.has_lied(node)) {
      damaged_voter_ = node;
    } else if (fact.epoch < before.epoch || votes_twice) {
      findings.violation("K-INV-30", Phrase("voter {} has forgotten its epoch {} or its vote in it",
                                            fact.id, before.epoch));
    }
    if (fact.role != "Leader") return;
    if (!leaders_.insert(fact.epoch).second)
      findings.violation(
          "K-INV-30", Phrase("epoch {} of the quorum gets a second leader{}", fact.epoch, cause()));
    // Its log ends with its own LeaderChange.
    if (!committed_.empty() && fact.epoch > committed_.back().first &&
        fact.log_end <= std::ssize(committed_))
      findings.violation(
          "K-INV-31",
          Phrase("voter {} leads epoch {} with {} metadata batches, but {} were committed{}",
                 fact.id, fact.epoch, fact.log_end - 1, committed_.size(), cause()));
  }

  // A voter takes a role before it answers, so a power loss now must not take its vote or its log.
  static void check_synced(const kafka::kraft::RoleChanged& fact, const sim::Disk& disk,
                           Findings& findings) {
    for (const auto& [path, clause] : {std::pair("kraft-metadata/quorum-state", "K-INV-30"),
                                       std::pair("kraft-metadata/metadata-log", "K-INV-31")}) {
      const auto file = disk.inspect(path);
      if (!file || file->size == 0 || (file->synced == file->size && disk.is_name_durable(path)))
        continue;
      findings.violation(clause, Phrase("voter {} becomes {} in epoch {}, but {} is not synced",
                                        fact.id, fact.role, fact.epoch, path));
    }
  }

  void judge_replicas(const State& before, const State& after, const Partition& partition,
                      Findings& findings) const {
    for (const auto id : partition.replicas) {
      const auto& broker = *after.broker(id);
      const bool in_isr = kafka::kraft::has(partition.isr, id);
      const bool in_elr = kafka::kraft::has(partition.elr, id);
      const auto accuse = [&](const char* clause, const Phrase& what) {
        findings.violation(clause, Phrase("{}: broker {} {}", partition.id(), id, what));
      };
      if (broker.is_fenced &&
          (partition.leader == id || (in_isr && (has_elr_ || partition.isr.size() > 1))))
        accuse("K-INV-85", Phrase("is fenced, but stays leader or in the ISR"));
      if (!in_elr) continue;
      if (in_isr || partition.isr.size() >= after.min_isr(partition, min_isr_))
        accuse(
            "K-INV-86",
            Phrase("is in the ELR although it is in the ISR, or the ISR has min.insync.replicas"));
      if (!broker.was_clean && before.broker(id)->epoch != broker.epoch)
        accuse("K-INV-86", Phrase("stays in the ELR after an unclean shutdown"));
    }
  }

  static void judge_move(const Partition& before, const Partition& after, Findings& findings) {
    // A cancellation, or a change of target, drops replicas that were only being added.
    if (after.replicas.size() >= before.assignment().origin().size() ||
        after.isr.size() == after.replicas.size())
      return;
    findings.violation(
        "K-KR-48", Phrase("{}: a reassignment to fewer replicas completes with {} of {} in sync",
                          after.id(), after.isr.size(), after.replicas.size()));
  }

  bool has_elr_;
  std::int32_t min_isr_;
  QuorumElections quorum_;
  EligibleElections eligible_;
  std::vector<std::pair<std::int32_t, std::uint32_t>> committed_;  // epoch and digest, by offset
  std::map<std::string, kafka::kraft::RoleChanged> voters_;
  std::set<std::int32_t> leaders_;                      // epochs
  std::map<std::int32_t, std::int64_t> voter_changes_;  // the latest offset, by epoch
  std::string damaged_voter_;
  DiskDamage damage_;
};

}  // namespace

CheckerFactory metadata_is_consistent(const kafka::BrokerConfig& config) {
  return factory_of<MetadataIsConsistent>("metadata-is-consistent", config);
}

}  // namespace logquake::scenario
