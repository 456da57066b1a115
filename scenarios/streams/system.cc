#include "scenarios/streams/system.h"

#include "models/streams/defects.h"
#include "models/streams/facts.h"
#include "scenarios/common/section.h"
#include "scenarios/kafka/remedies.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/streams_subsystem.h"
#include "scenarios/streams/views/streams_monitor.h"

namespace logquake::scenario {
namespace {

std::vector<Choice> streams_keys() {
  return {
      {"streams",
       "[[streams]]: a Kafka Streams application",
       {{"name", "a name", "required", "the application.id; its nodes are named NAME-1 and so on"},
        {"topology", "words", "required",
         "the topology in the text DSL, or the name of a topology registered in C++"},
        {"upgraded", "words", "", "the topology to run after the action upgrade-streams"},
        {"instances", "a whole number from 1 to 20", "1",
         "number of instances, each on its own node"},
        {"properties", "properties", "", "the StreamsConfig"},
        {"on_failure", "a word", "shutdown-client",
         "the response to an uncaught exception: shutdown-client, replace-thread or "
         "shutdown-application"},
        {"processing", "a duration", "100us", "processing time per record"}}}};
}

std::vector<Choice> streams_workloads() {
  return {
      {"records",
       "produces records with explicit timestamps, for Kafka Streams; its nodes are named feeder-1 "
       "and so on",
       {{"after", "a duration", "0s", "delay before the first send"},
        {"every", "a duration", "100ms", "time between sends"},
        {"count", "a whole number", "0", "how many to send; 0: until the workload phase ends"},
        {"topics", "a list of topics", "",
         "each record goes to one of these topics, picked at random"},
        {"keys", "a whole number", "3", "number of keys (k1 and so on), picked at random"},
        {"values", "a list of texts", "v{n}",
         "record values, picked at random; null is a tombstone"},
        {"late", "a duration", "0s",
         "every fourth timestamp is up to this much older than the clock"},
        {"lines", "lines", "",
         "instead of random records: lines of TOPIC KEY:VALUE@MILLISECONDS, or wait 2s"},
        {"library", "a text", "", "as for `produce`"},
        {"variables", "a list of texts", "", "as for `produce`"},
        {"properties", "properties", "", "producer settings"}}}};
}

std::vector<Choice> streams_checkers() {
  return {
      {"tasks-keep-order",
       "S-INV-1, S-INV-2, S-INV-12: a task has one owner per generation and commits after "
       "processing, and its stream time never decreases"},
      {"tasks-resume-from-commits",
       "S-INV-17, S-INV-18: a task starts at the offsets and stream time of its last commit, and "
       "only "
       "committed records are purged"},
      {"tasks-commit-atomically",
       "S-INV-56: under exactly_once_v2 a commit ends the transaction, with the offsets of exactly "
       "the input that it processed"},
      {"stores-are-restored",
       "S-INV-4, S-INV-13, S-INV-15: a restored store or a standby matches its changelog"},
      {"counts-add-up",
       "S-INV-5, S-INV-6, S-INV-7, S-INV-14, S-INV-16: a count equals the number of its input "
       "records, apart from the effects of crashes"},
      {"final-results-are-final", "S-INV-8: a window emits one final result, when it closes"},
      {"streams-are-joined",
       "S-INV-9, S-INV-10: a windowed join pairs the records within its bounds, and a left or "
       "outer join emits the unmatched ones"},
      {"tables-are-joined",
       "S-INV-11: a table-table join converges to the join of the latest values"},
      {"outputs-are",
       "S-INV-6: applications write exactly these records to a topic",
       {{"topic", "a topic", "required", "the output topic"},
        {"records", "a list of texts", "none",
         "the expected records, such as a=1@9; the timestamp is optional"}}}};
}

std::vector<Remedy> streams_remedies(const Value& document, const Pipeline& pipeline,
                                     const Symptom& symptom) {
  if (!remedies::has_cause(symptom,
                           {excuses::counted_again, excuses::zombie_task, excuses::falling_count}))
    return {};
  return remedies::exactly_once_streams(document, pipeline, symptom);
}

const char* streams_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom,
                          {excuses::counted_again, excuses::zombie_task, excuses::falling_count}))
    return remedies::make_idempotent;
  if (remedies::has_cause(symptom, {excuses::late_record}))
    return "The grace period is part of the topology: make it longer than records are late.";
  return nullptr;
}

}  // namespace

System streams_system(const NamedTopologies& topologies) {
  const auto read = [topologies](TableReader& root, SharedSetup& setup) {
    setup.node_names.insert("feeder");
    return streams_family(root, setup.plan, topologies);
  };
  return {.read = read,
          .named_table = "streams",
          .keys = streams_keys(),
          .file_keys = {"streams.*.properties"},
          .workloads = streams_workloads(),
          .checkers = streams_checkers(),
          .roles = {{"owner-of:TASK",
                     "the instance that last started the task, as in owner-of:counter/0_1"}},
          .actions =
              {{"stop-streams",
                "argument: an instance, \"counter-1\"; shuts it down gracefully and restarts it"},
               {"upgrade-streams",
                "argument: an application; restarts all its instances gracefully with the topology "
                "`upgraded`"}},
          .shrinkable = {{"streams.*", Shrinkable::Way::absent}, {"streams.*.instances"}},
          .excuses = list_of(excuses::of_streams),
          .causes = list_of(causes::of_streams),
          .defects = list_of(streams::streams_defects),
          .facts = sim::shapes_of<streams::StreamsFacts>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(streams_monitor()); },
          .remedies = streams_remedies,
          .explanation = streams_explanation};
}

}  // namespace logquake::scenario
