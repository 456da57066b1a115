#include "scenarios/services/system.h"

#include "harness/scenario/thread_reader.h"
#include "models/scheduling/defects.h"
#include "models/scheduling/facts.h"
#include "models/services/defects.h"
#include "models/services/facts.h"
#include "scenarios/common/section.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/facts.h"
#include "scenarios/services/services_subsystem.h"
#include "scenarios/services/views/service_monitor.h"

namespace logquake::scenario {
namespace {

std::vector<Choice> service_keys() {
  return {
      {"service",
       "[[service]]: a small service, with [[service.endpoint]], [[service.listener]] and "
       "[[service.job]]",
       {{"name", "a name", "required", "the service's name; its nodes are named NAME-1 and so on"},
        {"instances", "a whole number from 1 to 20", "1",
         "number of instances, each on its own node"},
        {"database", "a database", "", "the database that its SQL runs on"},
        {"properties", "properties", "",
         "producer settings; a transactional.id (transaction-id-prefix) makes the listeners "
         "transactional"},
        {"outbox_every", "a duration", "200ms", "polling interval of the outbox relay"},
        {"replay", "a query", "",
         "selects the ids of the events that a device has missed, with one ? for the audience and "
         "one for the last id"},
        {"endpoint.path", "a path", "required", "the request path, such as /orders"},
        {"endpoint.do", "a script", "required", "the handler's steps, one per line"},
        {"endpoint.handler", "a name", "", "instead of `do`: a handler registered in C++"},
        {"listener.topics", "a list of topics", "required", "the topics to consume"},
        {"listener.group", "a text", "the service's name",
         "the consumer group; with {instance} in it, each instance has its own group"},
        {"listener.do", "a script", "required", "the handler's steps, one per line"},
        {"listener.handler", "a name", "", "instead of `do`: a handler registered in C++"},
        {"listener.ack_mode", "a word", "BATCH",
         "BATCH, RECORD, TIME, COUNT, COUNT_TIME, MANUAL or MANUAL_IMMEDIATE"},
        {"listener.ack_time", "a duration", "5s", "time between commits in mode TIME"},
        {"listener.ack_count", "a whole number", "1", "records between commits in mode COUNT"},
        {"listener.attempts", "a whole number", "10",
         "attempts for a record that fails; 0: unlimited"},
        {"listener.back_off", "a duration", "0s", "time between attempts"},
        {"listener.dead_letters", "true or false", "false",
         "whether a record that fails every attempt goes to TOPIC.DLT"},
        {"listener.concurrency", "a whole number from 1 to 20", "1", "consumers per instance"},
        {"listener.properties", "properties", "", "consumer settings"},
        {"job.name", "a text", "required", "the name of the job and of its lock"},
        {"job.cron", "six fields", "", "a Spring cron expression, in UTC"},
        {"job.fixed_rate", "a duration", "",
         "instead of `cron`: time from the start of one run to the start of the next"},
        {"job.fixed_delay", "a duration", "",
         "instead of `cron`: time from the end of one run to the start of the next"},
        {"job.do", "a script", "required", "the handler's steps, one per line"},
        {"job.handler", "a name", "", "instead of `do`: a handler registered in C++"},
        {"job.shedlock.at_most_for", "a duration", "10m", "lockAtMostFor"},
        {"job.shedlock.at_least_for", "a duration", "0s", "lockAtLeastFor"},
        {"job.shedlock.time", "a word", "application",
         "the clock that the lock uses: application or database"},
        {"job.shedlock.compares_locked_by", "true or false", "false",
         "whether a release by application time checks locked_by, as in ShedLock 7.0 and later"},
        {"job.shedlock.keep_alive", "true or false", "false",
         "whether the lock is extended while the job runs"},
        {"job.shedlock.locked_by", "a text", "the node's name",
         "the host name written to the lock table"},
        {"job.quartz.concurrent", "true or false", "true", "false is @DisallowConcurrentExecution"},
        {"job.quartz.requests_recovery", "true or false", "false",
         "whether the run of a failed instance is repeated"},
        {"job.quartz.misfire", "a word", "fire-now",
         "the misfire policy: fire-now, do-nothing or ignore"}}},
      {"discovery",
       "[discovery]: callers find instances through a service registry instead of a fixed list",
       {{"renew_every", "a duration", "30s", "time between lease renewals"},
        {"lease", "a duration", "90s",
         "the lease duration; an instance is evicted after twice this time, as in Eureka"},
        {"evict_every", "a duration", "60s", "time between checks for expired leases"},
        {"response_cache", "a duration", "30s", "how long the registry caches its response"},
        {"fetch_every", "a duration", "30s", "how long a caller caches its list of instances"}}}};
}

std::vector<Choice> service_workloads() {
  return {
      {"requests",
       "calls an endpoint of a service, one request at a time; its nodes are named client-1 and so "
       "on",
       {{"after", "a duration", "0s", "delay before the first send"},
        {"every", "a duration", "100ms", "time between sends"},
        {"count", "a whole number", "0", "how many to send; 0: until the workload phase ends"},
        {"to", "a service and its path", "required", "the endpoint to call, such as shop/orders"},
        {"fields", "a table", "",
         "the fields of each request; strings may contain {n} and {n % 3}"},
        {"timeout", "a duration", "5s", "connect timeout and response timeout"},
        {"retries", "a whole number to 100", "0", "number of retries, each on the next instance"},
        {"retry_sent", "true or false", "false",
         "whether requests that may have been executed are retried too"}}},
      {"devices",
       "phones or browsers that show notifications; named device-1 and so on",
       {{"from", "a service, or push", "required",
         "the service whose server-sent events the devices receive, or the push service"},
        {"audiences", "a list of texts", "required", "one audience per device"},
        {"open", "a duration", "forever", "how long a device stays connected"},
        {"closed", "a duration", "5s", "how long it then stays disconnected"},
        {"behind_proxy", "true or false", "false",
         "whether a proxy responds with 503 for an instance that is down"},
        {"reopens", "true or false", "true",
         "whether the page opens a new EventSource after such a response"}}}};
}

std::vector<Choice> service_checkers() {
  return {
      {"one-run-at-a-time",
       "S-INV-40, S-INV-41: a job runs on one node at a time, and once per period"},
      {"every-service-hears", "S-INV-52: each service handles every record of its topics"},
      {"requests-are-answered",
       "S-PAT-50: reports how many requests failed, and how long callers waited"},
      {"notifications-arrive",
       "S-INV-55: devices show every notification that is emitted or pushed to their audience"},
      {"same-order-for-all",
       "S-INV-54: the devices of one audience show its messages in the same order"},
      {"query-holds",
       "once the system is idle, a query returns the given rows, the same rows as another query, "
       "or none",
       {{"database", "a database", "required", "the database to query"},
        {"query", "SQL", "required", "a SELECT"},
        {"gives", "a list of texts", "no row",
         "the expected rows in any order, with spaces between the values of a row"},
        {"same_as", "a table", "",
         "instead of `gives`: another database and query that must return the same rows"},
        {"says", "a text", "the query", "a description of the invariant, for reports"},
        {"clause", "a rule id", "",
         "the rule that this checks, if any: S-INV-42, S-INV-44, S-INV-50, S-INV-51 or S-INV-53"}}},
      {"sql",
       "once the system is idle, a query returns the given rows, or none",
       {{"database", "a database", "required", "the database to query"},
        {"query", "SQL", "required", "a SELECT"},
        {"equals", "a value, or a list of rows", "",
         "the expected rows in any order, with spaces between the values of a row"},
        {"is_empty", "true", "", "instead of `equals`: no row is expected"}}},
      {"events-follow-commits",
       "S-INV-54: a topic has an event for each committed row, and no other events",
       {{"database", "a database", "required", "the database to query"},
        {"query", "SQL", "required", "a SELECT of one column: the ids of the committed rows"},
        {"topic", "a topic", "required", "the topic of the events"},
        {"field", "a text", "required", "the event field that holds the id"},
        {"ordered", "true or false", "false", "whether ids must increase for each key"}}}};
}

constexpr std::string_view service_threads = R"(
[run]
"scheduler.job-due"       = ["run"]
"scheduler.run-began"     = ["run"]
"scheduler.run-ended"     = ["run"]
"scheduler.lock-released" = ["run"]

[notification]
"service.notified" = ["audience", "id"]
"push.dropped"     = ["audience", "id"]
"device.received"  = ["audience", "id"]
)";

std::vector<Remedy> service_remedies(const Value& document, const Pipeline& /*pipeline*/,
                                     const Symptom& symptom) {
  std::vector<Remedy> all;
  if (remedies::has_cause(symptom, {causes::no_dead_letter_topic}))
    remedies::set_keys(all, document, "service.listener", "topics", "dead_letters", "true");
  return all;
}

const char* service_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom, {excuses::redelivered_record, excuses::repeated_event}))
    return remedies::make_idempotent;
  if (remedies::has_cause(symptom, {causes::repeated_send}))
    return "Raise delivery.timeout.ms, so that the idempotent producer retries and not the "
           "handler. "
           "Only a transaction, or consumers that deduplicate, also cover a longer outage.";
  if (remedies::has_cause(symptom, {causes::repeated_attempt}))
    return "No setting cures this. Put the handler's steps into one transaction, or make its "
           "writes idempotent.";
  if (symptom.kind == report::HarmKind::loss &&
      remedies::has_cause(symptom, {causes::application}) && symptom.where.starts_with("table ") &&
      !remedies::scoped_names(symptom, "topic").empty())
    return "No setting makes a commit and a send atomic. Use an outbox: write the event in the "
           "row's transaction, and let a relay send it.";
  if (remedies::has_cause(symptom, {excuses::no_lock}))
    return "Give the job a lock, with ShedLock or Quartz.";
  return nullptr;
}

}  // namespace

System services_system(const NamedHandlers& handlers) {
  const auto read = [handlers](TableReader& root, SharedSetup& setup) {
    setup.node_names.insert({"auditor", "client", "device", "discovery", "push"});
    return apps_family(root, setup.plan, handlers);
  };
  return {.read = read,
          .named_table = "service",
          .keys = service_keys(),
          .file_keys = {"service.*.properties", "service.*.listener.*.properties"},
          .workloads = service_workloads(),
          .checkers = service_checkers(),
          .roles = {{"runner-of:JOB", "the instance that last started the job"}},
          .actions =
              {{"rewind-listeners",
                "argument: a service; its listeners read their topics again from the beginning"}},
          .shrinkable = {{"service.*", Shrinkable::Way::absent}, {"service.*.instances"}},
          .excuses = list_of(excuses::of_services),
          .causes = list_of(causes::of_services),
          .defects = list_of(scheduling::scheduling_defects, services::service_defects),
          .facts =
              sim::shapes_of<scheduling::SchedulingFacts, services::ServiceFacts, ServiceLoadFacts>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(service_monitor()); },
          .threads = [](report::Threads& all) { add_threads(all, threads_in(service_threads)); },
          .remedies = service_remedies,
          .explanation = service_explanation};
}

}  // namespace logquake::scenario
