#include "models/broker/replication_facts.h"

#include "models/broker/recorded_reasons.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

std::string of_partition(const TopicPartition& partition) {
  return format("partition {}", partition);
}
std::string leadership(BrokerId leader, LeaderEpoch epoch, const std::vector<BrokerId>& isr) {
  return format("leader {}, epoch {}, isr {}", leader == no_broker ? "none" : format("{}", leader),
                epoch, text_of_list(isr));
}

/// The recorded reasons are part of fingerprints, so they are put in Kafka's terms only for output.
std::string_view truncation_reason(std::string_view why) {
  if (why == recorded_reasons::log_diverges) return "its log diverges from the leader's";
  if (why == recorded_reasons::no_leader_epoch)
    return "no leader epoch is available, so it falls back to its high watermark";
  return why;
}

}  // namespace

std::string text_of_list(const std::vector<BrokerId>& brokers) {
  std::string text = "[";
  for (const BrokerId broker : brokers) text += format("{}{}", text.size() == 1 ? "" : " ", broker);
  return text + "]";
}

std::string LeaderElected::sentence() const {
  if (isr.empty() && may_lack_isr)
    return format("{} has no leader: its ISR is empty (epoch {})", partition, epoch);
  if (leader == no_broker) {
    return format("{} has no leader: none of its in-sync replicas {} is alive (epoch {})",
                  partition, text_of_list(isr), epoch);
  }
  return format("the controller makes broker {} the leader of {}, epoch {}, isr {}{}", leader,
                partition, epoch, text_of_list(isr),
                unclean ? ", although it was not in sync" : "");
}
std::string LeaderElected::subject() const { return of_partition(partition); }
std::string LeaderElected::state() const { return leadership(leader, epoch, isr); }

std::string BecameLeader::sentence() const {
  return format("broker {} leads {} in epoch {} from offset {} on", leader, partition, epoch,
                epoch_start);
}
std::string BecameLeader::subject() const { return of_partition(partition); }
std::string BecameLeader::state() const { return leadership(leader, epoch, isr); }

std::string BecameFollower::sentence() const {
  if (leader == no_broker) return format("broker {} waits for a leader of {}", broker, partition);
  return format("broker {} follows broker {} for {} in epoch {}", broker, leader, partition, epoch);
}

std::string IsrAltered::sentence() const {
  return format("the controller stores {} as the in-sync replicas of {}, as requested by broker {}",
                text_of_list(isr), partition, leader);
}

std::string IsrShrank::sentence() const {
  return format("broker {} drops {} from the in-sync replicas of {}, which are now {}", leader,
                text_of_list(removed), partition, text_of_list(isr));
}
std::string IsrShrank::subject() const { return of_partition(partition); }
std::string IsrShrank::state() const { return leadership(leader, epoch, isr); }

std::string IsrExpanded::sentence() const {
  return format("broker {} adds {} to the in-sync replicas of {}, which are now {}", leader,
                text_of_list(added), partition, text_of_list(isr));
}
std::string IsrExpanded::subject() const { return of_partition(partition); }
std::string IsrExpanded::state() const { return leadership(leader, epoch, isr); }

std::string HighWatermarkAdvanced::subject() const { return of_partition(partition); }
std::string HighWatermarkAdvanced::state() const { return format("committed up to {}", offset); }

std::string FollowerHighWatermarkMoved::sentence() const {
  return format("follower {} moves its high watermark of {} to {}; its log ends at {}", broker,
                partition, offset, log_end);
}

std::string LogTruncated::sentence() const {
  return format("broker {} truncates its log of {} from offset {} to {}: {}", broker, partition,
                from, to, truncation_reason(why));
}
std::string LogTruncated::subject() const {
  return format("log {} of broker {}", partition, broker);
}
std::string LogTruncated::state() const { return format("end {}", to); }

std::string ProduceAcknowledged::sentence() const {
  return format("leader {} of {} acknowledges offsets {} to {} with acks={}", leader, partition,
                base_offset, last_offset, acks);
}

std::string ReplicaDeleted::sentence() const {
  return format("broker {} deletes its log of {}", broker, partition);
}

std::string HighWatermarkAdvanced::sentence() const {
  return format("leader {} advances the high watermark of {} to {}; its log ends at {}", leader,
                partition, offset, log_end);
}

std::string ProduceRefused::sentence() const {
  return format("broker {} fails a produce request for {} with {}{}", broker, partition, error,
                appended ? format(", although offset {} is in its log", last_offset) : "");
}

}  // namespace logquake::kafka
