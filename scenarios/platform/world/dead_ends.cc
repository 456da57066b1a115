#include "scenarios/platform/world/dead_ends.h"

#include <algorithm>
#include <limits>
#include <map>
#include <span>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/client/config.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/held_groups.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class DeadEnds : PlatformAtEnd {
 public:
  explicit DeadEnds(const PlatformAtEnd& platform)
      : PlatformAtEnd(platform),
        orphaned_(view.orphaned_by(gone)),
        unsettled_(view.unsettled_partitions(gone)) {}

  std::vector<DeadEnd> find() && {
    of_orphans();
    of_readers();
    of_held_groups();
    if (!orphaned_.empty()) of_orphaned_rows();
    of_followers();
    of_producers();
    of_compacted_ends();
    return std::move(found_);
  }

 private:
  using Reason = CleanHistory::Excuse;

  void explain(std::string_view kind, const std::string& subject, const Reason& reason,
               const std::vector<std::string>& scopes) {
    for (const Pending& each : pending) {
      if (each.kind == kind && each.subject == subject)
        found_.push_back(dead_end(each, *reason.entry, reason.why, scopes));
    }
  }
  void explain_partition(std::string_view kind, const kafka::TopicPartition& partition,
                         const Reason& reason) {
    explain(kind, to_string(partition), reason, {report::topic_scope(partition.topic)});
  }
  void explain(const GroupBehind& group, const Reason& reason) {
    explain(pending_group, format("{}/{}", group.group, group.partition), reason,
            {report::group_scope(group.group), report::topic_scope(group.partition.topic)});
  }
  void explain(const RowTracker& table, const Reason& reason) {
    const auto& route = table.route();
    explain(pending_table, route.from + ">" + route.to, reason,
            {report::table_scope(route.from), report::table_scope(route.to)});
  }
  void block(const Reason& reason) { found_.push_back(dead_end({}, *reason.entry, reason.why)); }

  void of_orphans() {
    for (const auto& [partition, isr] : orphaned_) {
      std::string members;
      for (const auto broker : isr)
        members += format("{}{}", members.empty() ? "" : ", ", broker_node(broker));
      const auto why = Phrase("its in-sync replicas ({}) are permanently down", members);
      const auto closed =
          Reason::by(excuses::isr_is_gone, Phrase("{} is offline: {}", partition, why));
      closed_.try_emplace(partition.topic, closed);
      block(closed);
      explain_partition(pending_replicas, partition, Reason::by(excuses::isr_is_gone, why));
      for (const auto& each : behind) {
        if (each.partition == partition) {
          explain(each, Reason::by(excuses::isr_is_gone, why));
        } else if (view.coordinates(partition, each.group)) {
          explain(each, Reason::by(excuses::isr_is_gone,
                                   Phrase("the group has no coordinator, because {} is offline: {}",
                                          partition, why)));
        }
      }
    }
  }

  void of_readers() {
    for (const auto& each : behind) {
      if (is_stranded(each)) {
        explain(each,
                Reason::by(excuses::stale_metadata,
                           Phrase("its consumer knows only brokers that are permanently down, and "
                                  "never contacts the bootstrap servers again")));
      } else if (inherited_shares.are_empty(each.group)) {
        explain(each,
                Reason::by(excuses::empty_static_assignment,
                           Phrase("its static member rejoined with an empty assignment, which "
                                  "triggers no rebalance")));
      } else if (const auto refused = obstacles.of_topic(std::string(kafka::offsets_topic));
                 refused && !gone.empty() && !view.has_topic(kafka::offsets_topic)) {
        explain(each,
                Reason::by(
                    excuses::no_offsets_topic,
                    Phrase("the group has no coordinator, because a broker is permanently down: {}",
                           refused->why)));
      }
    }
  }

  // Whether whoever should read it knows only brokers that are gone (K-CON-13).
  bool is_stranded(const GroupBehind& group) const {
    const auto reader = view.reader_of(group.group, group.partition);
    if (!reader.empty()) return view.is_stranded(reader, gone);
    auto node = consumer_nodes.begin();
    for (const auto& each : plan.consume) {
      const auto end = node + each.members;
      const bool is_it = each.workload.config.at("group.id") == group.group;
      if (is_it && std::any_of(node, end, [this](const std::string& machine) {
            return !view.is_stranded(machine, gone);
          }))
        return false;
      node = end;
    }
    return true;
  }

  // Groups that have never read anything, for their settings keep them from it.
  void of_held_groups() {
    std::size_t member = 0;
    for (const auto& group : plan.consume) {
      std::int64_t records = 0;
      for (int each = 0; each < group.members && member < consumers.size(); ++each)
        records += consumers[member++]->done_so_far;
      const auto hold = hold_on_group(group.workload.config, plan.cluster);
      if (records > 0 || !hold) continue;
      for (const auto& each : behind) {
        if (each.group == group.workload.config.at("group.id"))
          explain(each, Reason::by(*hold->excuse, hold->why));
      }
    }
  }

  // Rows whose every record is on brokers that are gone, or that lie in Kafka while the coordinator
  // of their sink is on such brokers. Where one of the missing waits for something else, none is
  // hopeless.
  void of_orphaned_rows() {
    const auto groups = obstacles.sink_groups();
    const bool is_uncoordinated =
        std::any_of(orphaned_.begin(), orphaned_.end(), [&](const auto& orphan) {
          return std::any_of(groups.begin(), groups.end(), [&](const std::string& group) {
            return view.coordinates(orphan.first, group);
          });
        });
    for (const auto& [partition, line] : view.sinks_behind(plan.folded_topics)) {
      if (!is_uncoordinated && !orphaned_.contains(partition)) continue;
      explain_partition(
          pending_sink, partition,
          Reason::by(excuses::isr_is_gone,
                     Phrase("the in-sync replicas of this partition, or of the sink group's "
                            "offsets partition, are permanently down")));
    }
    for (const auto& table : rows) {
      std::int64_t count = 0;
      const auto missing = table->missing(std::numeric_limits<std::size_t>::max(), count);
      const auto is_gone = [&](const std::string& key) {
        const auto& places = table->source().at(key).places;
        return !places.empty() && std::all_of(places.begin(), places.end(), [&](const auto& place) {
          return orphaned_.contains(place.partition);
        });
      };
      const auto lost = std::count_if(missing.begin(), missing.end(), is_gone);
      const bool all_wait_in_kafka =
          std::all_of(missing.begin(), missing.end(), [&](const std::string& key) {
            return table->stage_of(key) == RowTracker::Stage::stored;
          });
      if (count == 0 || (lost < count && !(is_uncoordinated && all_wait_in_kafka))) continue;
      explain(
          *table,
          Reason::by(excuses::isr_is_gone,
                     lost == count
                         ? Phrase("every in-sync replica that has these rows is permanently down")
                         : Phrase("the sink's group has no coordinator: the in-sync replicas of "
                                  "its offsets partition are permanently down")));
    }
  }

  void of_followers() {
    const auto hold = hold_on_followers(plan.cluster);
    for (const auto& [partition, line] : unsettled_) {
      if (hold)
        explain_partition(pending_replicas, partition, Reason::by(*hold->excuse, hold->why));
      const auto excuse = stuck_followers.excuse(partition, gone);
      if (orphaned_.contains(partition) || !excuse) continue;
      explain_partition(pending_replicas, partition, *excuse);
      // With enough others in sync everybody goes on.
      if (std::ssize(view.partitions().at(partition).isr) >= plan.most_min_insync) continue;
      for (const auto& each : behind) {
        if (each.partition == partition || view.coordinates(partition, each.group))
          explain(each, *excuse);
      }
      for (const auto& [read, sink_line] : view.sinks_behind(plan.folded_topics)) {
        if (read == partition) explain_partition(pending_sink, partition, *excuse);
      }
      const auto closed =
          Reason::by(*excuse->entry, Phrase("{} accepts no writes: {}", partition, excuse->why));
      of_refused_rows(partition, closed);
      of_sinks_without_coordinator(partition, closed);
      of_captures(partition.topic, closed);
      closed_.try_emplace(partition.topic, closed);
      block(closed);
    }
  }

  // A group cannot finish a rebalance while its offsets partition accepts no writes.
  void of_sinks_without_coordinator(const kafka::TopicPartition& partition, const Reason& reason) {
    const auto is_blocked = [&](const std::string& topic) {
      return std::ranges::any_of(plan.sinks, [&](const CopyingSink& sink) {
        return sink.tables.contains(topic) &&
               view.coordinates(partition, "connect-" + sink.connector);
      });
    };
    for (const auto& [read, line] : view.sinks_behind(plan.folded_topics)) {
      if (is_blocked(read.topic)) explain_partition(pending_sink, read, reason);
    }
    for (const auto& table : rows) {
      std::int64_t count = 0;
      const auto is_in_kafka = [&table](const std::string& key) {
        return !table->source().at(key).places.empty();
      };
      if (is_blocked(table->topic()) &&
          std::ranges::all_of(table->missing(std::numeric_limits<std::size_t>::max(), count),
                              is_in_kafka))
        explain(*table, reason);
    }
  }

  // A log-based connector waits for ever for a topic of its own that takes no records.
  void of_captures(const std::string& topic, const Reason& reason) {
    for (const auto& changes : captures) {
      const auto& settings = changes->capture().settings;
      const bool is_own =
          (topic + settings.delimiter).starts_with(settings.prefix + settings.delimiter) ||
          topic == settings.heartbeat_topic ||
          topic == connect::setting_in(settings.history, "kafka.topic");
      if (is_own) explain(pending_capture, changes->capture().connector, reason, changes->scopes());
    }
  }

  // A producer waits for a partition that never takes a record again until its delivery timeout.
  // One that waits for anything else, or for longer, leaves the line standing.
  void of_producers() {
    const Reason* reason = nullptr;
    bool gives_up_soon = false;
    std::vector<std::string> scopes;
    for (std::size_t each = 0; each < producers.size(); ++each) {
      if (producers[each]->is_finished) continue;
      const auto& workload = plan.produce.at(each);
      const auto closed = closed_.find(workload.topic);
      const auto config = kafka::parse_producer_config(workload.config);
      if (closed == closed_.end() || !config) return;
      if (config->delivery_timeout <= kafka::ProducerConfig{}.delivery_timeout) {
        if (since_healing > config->delivery_timeout) return;
        gives_up_soon = true;
      }
      reason = &closed->second;
      scopes.push_back(report::topic_scope(workload.topic));
    }
    if (reason == nullptr) return;
    const auto first = found_.size();
    explain(pending_producers, {}, *reason, scopes);
    for (auto& each : std::span(found_).subspan(first)) each.is_only_late = gives_up_soon;
  }

  // Rows that wait for a partition whose followers have stopped for good.
  void of_refused_rows(const kafka::TopicPartition& partition, const CleanHistory::Excuse& excuse) {
    for (const auto& table : rows) {
      if (table->topic() != partition.topic) continue;
      // With acks=1 the leader refuses nothing.
      const bool refuses_writes = obstacles.of_topic(table->topic()).has_value();
      std::int64_t count = 0;
      const auto missing = table->missing(std::numeric_limits<std::size_t>::max(), count);
      // What the leader has above its high watermark nobody may read.
      const auto is_held = [&](const auto& place) {
        return place.partition == partition &&
               place.offset >= view.partitions().at(partition).readable;
      };
      const bool none_is_readable = std::ranges::all_of(missing, [&](const std::string& key) {
        const auto& places = table->source().at(key).places;
        return places.empty() ? refuses_writes : std::ranges::all_of(places, is_held);
      });
      if (count == 0 || !none_is_readable) continue;
      explain(*table, excuse);
    }
  }

  // A replica that compacted records and then lost those that had replaced them has a log that
  // ends with nothing: no reader gets there before somebody writes again.
  void of_compacted_ends() {
    const auto why = [](const kafka::TopicPartition& partition) {
      return Phrase(
          "the leader of {} compacted its last records away, then lost the newer records that "
          "replaced them",
          partition);
    };
    for (const auto& each : behind) {
      if (is_compacted_from(each.partition, view.delivered(each.group, each.partition)))
        explain(each, Reason::by(excuses::compacted_end, why(each.partition)));
    }
    for (const auto& [partition, state] : view.partitions()) {
      if (is_compacted_from(partition, state.high_watermark - 1)) {
        const auto reason = Reason::by(excuses::compacted_end, why(partition));
        explain(pending_final_read, {}, reason, {report::topic_scope(partition.topic)});
        block(reason);
      }
      if (unsettled_.contains(partition) && only_lack_compacted_end(partition, state))
        explain_partition(pending_replicas, partition,
                          Reason::by(excuses::compacted_end, why(partition)));
    }
  }
  /// Nor does a follower get there that a restart has put back to its last record.
  bool only_lack_compacted_end(const kafka::TopicPartition& partition,
                               const ClusterView::Partition& state) const {
    const auto logged = logs.partitions().find(partition);
    if (logged == logs.partitions().end()) return false;
    std::int64_t held_up = 0;
    std::int64_t absent = 0;
    for (const auto& [broker, log] : logged->second.replicas) {
      if (contains(state.isr, broker)) continue;
      if (gone.contains(broker)) {
        ++absent;
      } else if (is_compacted_from(partition, log.end)) {
        ++held_up;
      }
    }
    return held_up > 0 && std::ssize(state.isr) + held_up + absent >= state.replicas;
  }
  bool is_compacted_from(const kafka::TopicPartition& partition, kafka::Offset offset) const {
    const auto* log = logs.find(partition, view.partitions().at(partition).leader);
    if (log == nullptr || offset >= log->end || log->first_cut_at(offset) != log->batches.end())
      return false;
    // What is missing there, a cleaner has taken.
    const auto kept_to =
        log->batches.empty() ? log->start : log->batches.rbegin()->second.last_offset + 1;
    const auto& compacted = logs.partitions().at(partition).compacted;
    return compacted.lower_bound(kept_to) != compacted.lower_bound(log->end);
  }

  std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> orphaned_;
  std::map<kafka::TopicPartition, Phrase> unsettled_;
  // Topics with a partition that takes no records for good, and why.
  std::map<std::string, Reason> closed_;
  std::vector<DeadEnd> found_;
};

}  // namespace

std::vector<DeadEnd> find_dead_ends(const PlatformAtEnd& platform) {
  return DeadEnds(platform).find();
}

bool holds_up_applications(const DeadEnd& dead_end) {
  if (dead_end.pending.empty() || dead_end.excuse == nullptr) return true;
  // These are settings of all brokers. An unscoped dead end is one of the whole platform.
  return dead_end.scopes.empty() || dead_end.excuse == &excuses::no_offsets_topic ||
         dead_end.excuse == &excuses::small_offsets_segment ||
         dead_end.excuse == &excuses::long_fetch_backoff;
}

}  // namespace logquake::scenario
