#include "scenarios/platform/world/idle_load.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "scenarios/database/world/database_world.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// What somebody said, behind what he said it about.
Phrase said(const Phrase& why) { return why.empty() ? why : Phrase(": {}", why); }

class IdleParts {
 public:
  explicit IdleParts(const LoadAtEnd& load) : load_(load) {
    for (const auto& [partition, state] : load.view.partitions()) {
      const auto topic = partition.topic;
      if (state.high_watermark > kafka::Offset{} && !topic.starts_with("__"))
        written_.insert(topic);
      if (state.has_had_records) once_written_.insert(topic);
    }
    for (std::size_t at = 0; at < load.producers.size(); ++at) {
      if (load.producers[at]->done_so_far > 0) once_written_.insert(load.plan.produce[at].topic);
    }
    for (const auto& sink : load.plan.sinks) {
      for (const auto& [topic, table] : sink.tables) read_.insert(topic);
    }
    for (const auto& group : load.plan.consume)
      read_.insert(group.workload.topics.begin(), group.workload.topics.end());
  }

  std::vector<Phrase> find() && {
    lines_ = idle_statements(load_.plan, load_.databases);
    producers();
    for (const auto& source : load_.copies.idle_sources())
      lines_.push_back(
          Phrase("the source {} has read no row: {}", source.connector, why_idle(source)));
    groups();
    for (const auto& sink : load_.plan.sinks) judge(sink);
    for (const auto& terminal : load_.terminals) {
      if (terminal->done_so_far == 0)
        lines_.push_back(Phrase("no command succeeded{}", said(terminal->trouble)));
    }
    return std::move(lines_);
  }

 private:
  void producers() {
    for (std::size_t at = 0; at < load_.producers.size(); ++at) {
      const auto& topic = load_.plan.produce[at].topic;
      if (load_.producers[at]->done_so_far > 0) continue;
      const auto obstacle = load_.obstacles.of_topic(topic);
      lines_.push_back(Phrase("no record for {} was acknowledged{}", topic,
                              said(obstacle ? obstacle->why : load_.producers[at]->trouble)));
    }
  }

  void groups() {
    std::size_t member = 0;
    // Workloads with the same group and topics share the partitions, and one of them may get none.
    std::map<std::pair<std::string, std::vector<std::string>>, std::int64_t> records;
    for (const auto& group : load_.plan.consume) {
      for (int each = 0; each < group.members && member < load_.consumers.size(); ++each)
        records[{group.workload.config.at("group.id"), group.workload.topics}] +=
            load_.consumers[member++]->done_so_far;
    }
    for (const auto& group : load_.plan.consume) {
      const auto& name = group.workload.config.at("group.id");
      const auto& topics = group.workload.topics;
      if (records[{name, topics}] > 0) {
        misnamed(Phrase("group {}", name), topics);
        continue;
      }
      if (has_lost_all(topics) || has_skipped(name, topics)) continue;
      const auto obstacle = load_.obstacles.of_group(name);
      lines_.push_back(Phrase("group {} has read no record of {}{}", name, joined(topics),
                              said(obstacle ? obstacle->why : why_empty(topics))));
    }
  }

  void judge(const CopyingSink& sink) {
    std::vector<std::string> topics;
    for (const auto& [topic, table] : sink.tables) topics.push_back(topic);
    const auto is_dead_end = [this](const auto& topic) {
      return load_.obstacles.rejects_placeholder(topic);
    };
    if (std::ranges::any_of(topics, is_dead_end) || has_lost_all(topics)) return;
    if (load_.copies.rows_of(sink.connector) == 0) {
      lines_.push_back(
          Phrase("the sink {} has written no row{}", sink.connector, said(why_idle(sink, topics))));
      return;
    }
    misnamed(Phrase("the sink {}", sink.connector), topics);
    for (const auto& [partition, line] : load_.view.sinks_behind(load_.plan.uncompared)) {
      const auto topic = partition.topic;
      if (!sink.tables.contains(topic)) continue;
      const auto obstacle = load_.obstacles.of_sink_lag(topic);
      lines_.push_back(line + said(obstacle ? obstacle->why : ""));
    }
  }

  // An empty topic among others may be meant, as one that the scenario makes itself is, unless
  // another one waits for a reader.
  void misnamed(const Phrase& reader, const std::vector<std::string>& topics) {
    for (const auto& topic : topics) {
      const auto& made = load_.plan.operations.topics;
      const bool is_made = std::any_of(made.begin(), made.end(),
                                       [&topic](const auto& each) { return each.name == topic; });
      const auto meant = meant_by(topic);
      if (!is_made && meant && !read_.contains(*meant))
        lines_.push_back(Phrase("{} subscribes to an empty topic: {}", reader, why_empty({topic})));
    }
  }

  Phrase why_idle(const CopyWork::IdleSource& source) const {
    if (const auto obstacle = load_.obstacles.of_sources()) return obstacle->why;
    if (source.queries == 0) return Phrase("it ran no query");
    if (source.queries == 1) return Phrase("its only query ran before any row existed");
    return Phrase("{} queries returned no rows", source.queries);
  }

  Phrase why_idle(const CopyingSink& sink, const std::vector<std::string>& topics) const {
    if (topics.empty()) return Phrase("its topics.regex matches no topic of the scenario");
    for (const auto& topic : topics) {
      if (!written_.contains(topic)) continue;
      if (const auto obstacle = load_.obstacles.of_sink(topic)) return obstacle->why;
      if (const auto obstacle = load_.obstacles.of_group("connect-" + sink.connector))
        return obstacle->why;
      return Phrase("the records of topic {} have not reached its database", topic);
    }
    return why_empty(topics);
  }

  /// A reader of such topics is not idle: the flows count the loss.
  bool has_lost_all(const std::vector<std::string>& topics) const {
    const auto is_in = [](const auto& set) {
      return [&set](const std::string& topic) { return set.contains(topic); };
    };
    return !load_.plan.has_former_defaults && std::ranges::any_of(topics, is_in(once_written_)) &&
           std::ranges::none_of(topics, is_in(written_));
  }

  /// A group that has read nothing, and has committed an offset above 0, was moved past records.
  bool has_skipped(const std::string& group, const std::vector<std::string>& topics) const {
    return !load_.plan.has_former_defaults &&
           std::ranges::any_of(load_.view.partitions(), [&](const auto& each) {
             return std::ranges::count(topics, each.first.topic) > 0 &&
                    load_.view.committed(group, each.first) > kafka::Offset{};
           });
  }

  /// Nothing where somebody wrote to one of them.
  Phrase why_empty(const std::vector<std::string>& topics) const {
    for (const auto& topic : topics) {
      if (const auto meant = meant_by(topic))
        return Phrase("nothing was written to the topic \"{}\"; did you mean \"{}\"?", topic,
                      *meant);
    }
    const auto is_written = [this](const auto& topic) { return written_.contains(topic); };
    if (std::any_of(topics.begin(), topics.end(), is_written)) return {};
    for (const auto& topic : topics) {
      if (once_written_.contains(topic))
        return Phrase("Kafka has lost every record written to the topic {}", topic);
      if (const auto obstacle = load_.obstacles.of_topic(topic)) return obstacle->why;
    }
    const auto source = load_.obstacles.of_sources();
    return Phrase("nothing was written to {} {}{}",
                  topics.size() == 1 ? Phrase("the topic") : Phrase("any of"), joined(topics),
                  said(source ? source->why : ""));
  }

  /// Of an empty topic: one with records whose name is nearly the same.
  std::optional<std::string> meant_by(const std::string& topic) const {
    if (once_written_.contains(topic)) return std::nullopt;
    return nearest(topic, {written_.begin(), written_.end()});
  }

  const LoadAtEnd& load_;
  std::set<std::string> written_;       // topics that have had records
  std::set<std::string> once_written_;  // also those whose leaders have lost them all
  std::set<std::string> read_;          // those that somebody asks for
  std::vector<Phrase> lines_;
};

}  // namespace

std::vector<Phrase> idle_parts(const LoadAtEnd& load) { return IdleParts(load).find(); }

}  // namespace logquake::scenario
