#include "harness/account/harm_chain.h"

#include <algorithm>
#include <optional>
#include <ranges>

#include "reports/plain_text.h"
#include "reports/stored_names.h"
#include "reports/story/field_values.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using ConcernKind = Concern::Kind;

/// What the judgement knows about the place and time of a harm.
struct Evidence {
  std::vector<std::string> scopes{};
  std::vector<std::string> connectors{};
  std::vector<const sim::RecordedFact*> facts{};  // by ascending id
  std::optional<report::StallPeriod> period{};
  std::string partition{};
  bool is_lost_write = false;
  bool is_repeated_write = false;
  bool has_kafka = false;
  bool has_connect = true;
  bool has_database = false;
  bool has_application = false;
};

void add_link(const Phrase& link, Evidence& evidence) {
  if (auto connector = report::connector_of_link(link)) evidence.connectors.push_back(*connector);
}

std::vector<sim::EventId> cited_by(const report::MainHarm& harm) {
  if (harm.dead_link != nullptr && harm.dead_link->fact != sim::EventId())
    return {harm.dead_link->fact};
  if (harm.findings.empty())
    return harm.violation != nullptr ? harm.violation->facts : std::vector<sim::EventId>();
  const auto& first = harm.findings.front();
  return first.cause != nullptr ? first.cause->facts : first.anomaly->facts;
}

/// Adds what let a reader skip the appended record, and its later start behind that record.
void add_skip(const report::RunReport& report, Evidence& evidence) {
  const auto field = [](const sim::RecordedFact& fact, std::string_view name) {
    return report::value_at(fact.fields_json, name).value_or("");
  };
  const auto& appended = *evidence.facts.back();
  const auto offset = parse_number<std::int64_t>(field(appended, "last_offset"));
  const auto is_beyond = [&](const sim::RecordedFact& fact, std::string_view kind,
                             std::string_view position) {
    if (!offset || fact.id < appended.id || fact.kind != kind) return false;
    const auto group = field(fact, "group");
    return field(fact, "partition") == evidence.partition &&
           parse_number<std::int64_t>(field(fact, position)) > offset &&
           (group.empty() || contains(evidence.scopes, report::group_scope(group)));
  };
  const auto start = std::ranges::find_if(report.facts, [&](const auto& fact) {
    return is_beyond(fact, "client.position-set", "offset");
  });
  const auto reason = std::find_if(report.facts.begin(), start, [&](const auto& fact) {
    return is_beyond(fact, "broker.offset-committed", "offset") ||
           is_beyond(fact, "broker.log-start-moved", "log_start");
  });
  if (start != report.facts.end() && reason != start)
    evidence.facts.insert(evidence.facts.end(), {&*reason, &*start});
}

Evidence evidence_of(const report::MainHarm& harm, const report::RunReport& report) {
  Evidence evidence;
  if (harm.dead_link != nullptr) add_link(harm.dead_link->link, evidence);
  if (!harm.findings.empty()) {
    const auto& first = harm.findings.front();
    evidence.scopes = first.scopes();
    if (first.flow != nullptr) {
      add_link(first.flow->to, evidence);
      evidence.is_lost_write = harm.kind == report::HarmKind::loss &&
                               (first.flow->kind == report::PipelineStage::produce ||
                                first.flow->kind == report::PipelineStage::commit);
      evidence.is_repeated_write = harm.kind == report::HarmKind::duplicates &&
                                   first.flow->kind == report::PipelineStage::produce;
      evidence.has_connect = first.flow->kind == report::PipelineStage::capture ||
                             first.flow->kind == report::PipelineStage::copy;
      evidence.has_application = first.flow->kind == report::PipelineStage::leads_to;
    } else if (first.anomaly->stall) {
      evidence.period = first.anomaly->stall->period;
      for (const auto& part : first.anomaly->stall->parts) {
        add_link(part, evidence);
        evidence.scopes.push_back(report::scope_of_part(part));
      }
    }
  }
  for (const auto id : cited_by(harm)) {
    const auto* fact = report::find_fact(report, id);
    if (fact != nullptr && !fact->kind.starts_with("fault.") &&
        std::ranges::count(report.faults, id, &report::StruckFault::fact) == 0)
      evidence.facts.push_back(fact);
  }
  std::ranges::sort(evidence.facts, {}, &sim::RecordedFact::id);
  for (const auto* fact : evidence.facts) {
    if (auto partition = report::value_at(fact->fields_json, "partition"))
      evidence.partition =
          evidence.is_lost_write && !evidence.partition.empty() ? evidence.partition : *partition;
    if (auto connector = report::value_at(fact->fields_json, "connector"))
      evidence.connectors.push_back(*connector);
  }
  // The events of an anomaly are examples of it, and need not be about one item.
  if (!harm.findings.empty() && harm.findings.front().anomaly != nullptr &&
      evidence.facts.size() > 1)
    evidence.facts.erase(evidence.facts.begin(), evidence.facts.end() - 1);
  const auto* flow = harm.findings.empty() ? nullptr : harm.findings.front().flow;
  if (harm.kind == report::HarmKind::loss && flow != nullptr &&
      flow->kind == report::PipelineStage::consume && !evidence.facts.empty())
    add_skip(report, evidence);
  const auto has_scope = [&evidence](std::string_view kind) {
    return std::ranges::any_of(evidence.scopes,
                               [kind](auto& each) { return each.starts_with(kind); });
  };
  evidence.has_database = !evidence.connectors.empty() || has_scope("table=");
  evidence.has_kafka = !evidence.connectors.empty() || has_scope("topic=") || has_scope("group=") ||
                       !evidence.partition.empty();
  evidence.has_application |= has_scope("queue=");
  return evidence;
}

bool concerns(const AbnormalEvent& event, const Evidence& evidence) {
  const auto& scopes = evidence.scopes;
  if (scopes.empty() && evidence.connectors.empty() && evidence.partition.empty()) return true;
  switch (event.concerns) {
    case ConcernKind::cluster:
      return evidence.has_kafka;
    case ConcernKind::topic:
      // A chain for one partition leaves out the other partitions of its topic.
      if (event.partition >= 0 && evidence.partition.starts_with(event.name + "-"))
        return evidence.partition == format("{}-{}", event.name, event.partition);
      return contains(scopes, report::topic_scope(event.name));
    case ConcernKind::group:
      return contains(scopes, report::group_scope(event.name));
    case ConcernKind::connector:
      if (evidence.connectors.empty()) return evidence.has_connect && evidence.has_database;
      return event.name.empty() || contains(evidence.connectors, event.name);
    case ConcernKind::database:
      return evidence.has_database;
    case ConcernKind::application:
      return evidence.has_application;
  }
  return false;
}

/// The events of one kind and reason.
struct Repetition {
  const AbnormalEvent* first = nullptr;
  std::int64_t count = 0;
  std::int64_t last_id = 0;

  bool is_specific() const { return first->concerns != ConcernKind::cluster; }
};

/// Returns them in the order of their first events.
std::vector<Repetition> repetitions_in(std::ranges::input_range auto&& events) {
  std::vector<Repetition> steps;
  for (const AbnormalEvent& each : events) {
    auto same = std::ranges::find_if(steps, [&each](const Repetition& step) {
      return step.first->event.kind == each.event.kind && step.first->reason == each.reason;
    });
    if (same == steps.end()) same = steps.insert(same, {&each});
    // Only errors have a reason, and only they say the same each time.
    same->count = each.reason.empty() ? 1 : same->count + 1;
    same->last_id = each.event.id;
  }
  return steps;
}

bool is_alike(const report::CitedEvent& one, const report::CitedEvent& other) {
  return one.kind == other.kind &&
         report::without_numbers(one.sentence) == report::without_numbers(other.sentence);
}

report::CitedEvent cited(const sim::RecordedFact& fact) {
  return {fact.id.value(), fact.at.time_since_epoch().count(), fact.node, fact.kind, fact.sentence};
}

}  // namespace

std::vector<report::CitedEvent> chain_to(const report::MainHarm& harm,
                                         const report::RunReport& report,
                                         std::span<const AbnormalEvent> events,
                                         const std::function<bool(Instant)>& was_healthy) {
  const auto evidence = evidence_of(harm, report);
  const auto& facts = evidence.facts;
  if (facts.empty() && harm.kind != report::HarmKind::outage) return {};
  auto related = events | std::views::filter([&evidence](const AbnormalEvent& each) {
                   return concerns(each, evidence);
                 });

  // A stall has no event that shows it. A write is lost by an event after its own.
  std::optional<report::CitedEvent> last;
  if (!facts.empty() && !evidence.period) last = cited(*facts.back());
  if (evidence.is_lost_write) {
    // The last cited event, if there are several, shows that the write is gone.
    const auto written = facts.front()->id.value();
    const auto gone = facts.back()->id.value();
    for (const auto& each : related) {
      if (!each.may_discard || each.event.id < written) continue;
      if (each.event.id > gone && last->id != gone) break;
      last = each.event;
    }
  } else if (last && evidence.is_repeated_write) {
    // The cited event stores the first copy, and the producer's next error repeats it.
    const auto retry = std::ranges::find_if(related, [&last](const AbnormalEvent& each) {
      return each.event.id > last->id && each.partition >= 0 && !each.reason.empty();
    });
    if (retry != related.end()) last = retry->event;
  } else if (last && harm.dead_link != nullptr) {
    // The link's last error is often only a repetition of the one that stopped it.
    const auto first = std::ranges::find_if(
        related, [&last](const AbnormalEvent& each) { return is_alike(each.event, *last); });
    if (first != related.end()) last = first->event;
  }
  const auto end = last              ? Instant(Duration(last->at_ns))
                   : evidence.period ? evidence.period->to
                                     : Instant(report.simulated);
  const auto begin = evidence.period ? evidence.period->from + 1s : end;
  Instant since{};
  for (const auto& fault : report.faults) {
    if (fault.at <= begin && was_healthy(fault.at - 1ms)) since = fault.at;
  }
  const auto last_id = last ? last->id : INT64_MAX;
  auto steps = repetitions_in(related | std::views::filter([&](const AbnormalEvent& each) {
                                const Instant at{Duration(each.event.at_ns)};
                                return at >= since && at <= end && each.event.id <= last_id;
                              }));

  std::vector<report::CitedEvent> chain;
  const auto add = [&chain](report::CitedEvent event) {
    constexpr std::size_t most_events = 4;
    const auto repeats = [&event](const auto& other) { return is_alike(other, event); };
    if (chain.size() < most_events && std::ranges::none_of(chain, repeats))
      chain.push_back(std::move(event));
  };
  const auto add_step = [&add](const Repetition& step) {
    auto event = step.first->event;
    event.count = step.count;
    add(std::move(event));
  };
  // This order decides which events stay: the harm, its beginning, and then what is nearest.
  if (last) add(*last);
  if (!steps.empty()) add_step(steps.front());
  for (const auto* fact : facts) {
    if (fact->id.value() <= last_id) add(cited(*fact));
  }
  std::ranges::stable_sort(steps, std::greater(), [&evidence](const Repetition& step) {
    return std::pair(step.is_specific(), evidence.period ? step.count : step.last_id);
  });
  std::ranges::for_each(steps, add_step);
  std::ranges::sort(chain, {}, &report::CitedEvent::id);
  if (chain.size() < 2) chain.clear();
  return chain;
}

}  // namespace logquake::scenario
