// The excuses of services, jobs, queues and Streams.
#include <string_view>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/queue/facts.h"
#include "models/scheduling/facts.h"
#include "models/services/facts.h"
#include "models/streams/facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"
#include "scenarios/services/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::excuse_tests {
namespace {

/// A listener of twenty orders, and these further tables.
std::string listening(std::string_view keys, std::string_view more = "") {
  return runs::one_broker + runs::twenty_orders +
         format("[[service]]\nname = \"mail\"\n[[service.listener]]\ntopics = [\"orders\"]\n{}\n{}",
                keys, more);
}

/// Three instances of a job with a lock.
std::string locked_job(std::string_view job, std::string_view faults = "") {
  return format(R"toml(
length = "3m"
[[database]]
name = "app"
sql = """create table shedlock(name varchar(64) primary key, lock_until timestamp(3) not null,
  locked_at timestamp(3) not null, locked_by varchar(255) not null)"""
[[service]]
name = "app"
database = "app"
instances = 3
[[service.job]]
name = "report"
{}
{}
)toml",
                job, faults);
}

/// Twenty messages through a classic queue.
std::string queued(std::string_view publisher, std::string_view receiver,
                   std::string_view faults = "") {
  return format(R"(
length = "10s"
settle = "20s"
[rabbitmq]
[[queue]]
name = "mails"
[[workload]]
type = "publish"
routing_key = "mails"
count = 20
{}
[[workload]]
type = "receive"
queue = "mails"
{}
{}
)",
                publisher, receiver, faults);
}

std::string crash_at(std::string_view time, std::string_view node) {
  return format("[[fault]]\nat = \"{}\"\nprocess_crash.node = \"{}\"\n", time, node);
}

}  // namespace

std::vector<ExcuseCase> service_cases() {
  namespace client = kafka::client;
  const std::string earliest = "properties = \"auto.offset.reset=earliest\"\n";
  const std::string job = "service.0.job.0.";
  const std::string each_minute = "cron = \"0 * * * * *\"\nshedlock.at_most_for = \"50s\"\n";
  const std::string replay = "service.1.replay=select id from notices where user = ? and id > ?";
  return {
      {"kafka.begins-by-duration",
       {listening("do = \"work 1ms\"\nproperties = \"metadata.max.age.ms=10000\\n"
                  "auto.offset.reset=by_duration:PT1S\"",
                  "[[fault]]\nat = \"1s\"\ninvoke = { action = \"grow-topic\", argument = \"orders "
                  "partitions=3\" }\n"),
        1,
        {"cluster.version=4.3", "cluster.administered=true",
         "workload.0.properties=metadata.max.age.ms=500"}},
       with<client::PositionSet>([](auto& fact) { fact.why = "committed"; })},
      {"kafka.begins-at-latest",
       {listening("do = \"work 1ms\"\nproperties = \"metadata.max.age.ms=10000\"",
                  "[[fault]]\nat = \"0s\"\ninvoke = { action = \"grow-topic\", argument = \"orders "
                  "partitions=3\" }\n"),
        1,
        {"cluster.administered=true", "workload.0.properties=metadata.max.age.ms=500"}},
       with<client::PositionSet>([](auto& fact) { fact.why = "committed"; })},

      {"service.skipped-record",
       {listening(earliest + "attempts = 1\ndo = \"if {id} == 3: fail no\"")},
       {.relay =
            [](const sim::TraceEvent& event, const Listener& listener) {
              const auto* handled = event.as<services::RecordHandled>();
              if (handled == nullptr || handled->outcome != "skipped") listener(event);
            }}},
      {"service.redelivered-record", {"service-stock"}, committed_at_once()},
      {"service.shared-group",
       {"naive/service-member-leaves", 1, {}, true},
       with<services::RecordHandled>([](auto& fact) { fact.group = fact.service; })},
      {"service.repeated-event",
       {"services-swarm", 700727},
       without<sim::FaultStruck, sim::Buggified, services::InstanceReady, services::WorkEnded>()},
      {"service.missed-notification",
       {"naive/service-notifications"},
       judged_as({replay, "service.1.database=notices"})},
      {"service.other-instance",
       {"naive/service-notifications", 1, {"service.1.instances=2"}},
       judged_as({replay, "service.1.database=notices", "service.1.instances=1"})},
      {"service.failed-request",
       {"service-stock"},
       unknown(without<sim::FaultStruck, services::WorkEnded>())},
      {"service.dropped-push",
       {"service-notifications", 1, {"service.2.listener.0.do=push {id} to {user} for 0s"}},
       without<services::PushDropped>()},

      {"job.no-lock",
       {locked_job("cron = \"0 * * * * *\"\ndo = \"work 2s\"")},
       judged_as({job + R"(shedlock={ at_most_for = "50s" })"})},
      {"job.quartz-recovery", {"scheduler-quartz"}, without<scheduling::InstanceRecovered>()},
      {"job.deleted-lock",
       {locked_job(each_minute + "do = \"work 40s\"",
                   runs::sql_at("50s", "database-1: delete from app.shedlock"))},
       run_with({"fault.0.invoke.argument=database-1: select 1", "fault.+.at=70s",
                 "fault.1.process_crash={ node = \"all app\" }"},
                "lock.never-expire")},
      {"job.expired-lock", {"scheduler-long-work"}, judged_as({job + "shedlock.at_most_for=10m"})},
      {"job.short-lock", {"scheduler-clock-skew"}, judged_as({job + "shedlock.at_least_for=30s"})},
      {"job.skewed-clock",
       {locked_job(each_minute + "do = \"work 40s\"",
                   "[[fault]]\nat = \"1s\"\nclock_offset = { node = \"app-2\", by = \"45s\" }\n" +
                       crash_at("1s", "app-2") +
                       "[[fault]]\nat = \"45s\"\nrestart.node = \"app-2\"\n")},
       judged_as({job + "shedlock.time=database"})},
      {"job.stale-release",
       {locked_job("cron = \"*/10 * * * * *\"\nshedlock.at_most_for = \"15s\"\ndo = \"work 26s\"")},
       without<scheduling::RunEnded>()},
      {"job.own-periods",
       {locked_job("fixed_rate = \"1m\"\nshedlock.at_most_for = \"50s\"\ndo = \"work 1s\"",
                   "[[fault]]\nat = \"10s\"\nrestart.node = \"app-2\"\n")},
       run_with({}, "lock.take-held-lock")},

      {"queue.unroutable",
       {queued("", "") + "[[workload]]\ntype = \"publish\"\nrouting_key = \"mials\"\ncount = 1\n"},
       with<queue::MessagePublished>([](auto& fact) { fact.routing_key = "mails"; })},
      {"queue.transient",
       {queued("persistent = false", "after = \"5s\"", crash_at("1s", "rabbit-1"))},
       with<queue::MessagePublished>([](auto& fact) { fact.is_persistent = true; })},
      {"queue.node-is-down", {"queue-crash-costs"}, without<queue::QueueMissed>()},
      {"queue.no-dead-letter-exchange",
       {queued("", "rejects = \"1/2\"\nrequeue = false")},
       found_by("deliveries-are-orderly", with<queue::MessageMoved>([](auto& fact) {
                  if (fact.move == "rejected") fact.move = "acknowledged";
                }))},
      {"queue.automatic-ack",
       {queued("", "ack = \"auto\"\nprocessing = \"300ms\"", crash_at("1s", "receiver-1"))},
       with<queue::MessageMoved>([](auto& fact) {
         if (fact.move == "auto-acknowledged") fact.move = "acknowledged";
       })},
      {"queue.requeued", {"queue-swarm", 700644}, without<queue::MessageReceived>()},
      {"queue.unsynced", {"queue-crash-costs"}, without<sim::NodeLostPower>()},
      {"queue.endless-requeue",
       {queued("", "rejects = \"1/1\"")},
       unknown(run_with({"workload.1.rejects=9999/10000", "settle=1s"}))},
      {"queue.unwritten-ack",
       {"queue-swarm", 700644},
       {.relay =
            [](const sim::TraceEvent& event, const Listener& listener) {
              if (const auto* recovered = event.as<queue::QueueRecovered>()) {
                const queue::SettlesWritten written{recovered->queue};
                auto before = event;
                before.type = &sim::fact_type<queue::SettlesWritten>;
                before.fact = &written;
                listener(before);
              }
              listener(event);
            }}},

      {"streams.counted-again", {"streams-counted-again"}, committed_at_once()},
      {"streams.zombie-task", {"streams-zombie"}, with<streams::TaskAssigned>([](auto& fact) {
         fact.task += format("#{}", fact.life);
       })},
      {"streams.falling-count", {"streams-zombie"}, with<streams::OperatorEmitted>([](auto& fact) {
         fact.value = "1";
       })},
      {"streams.failed-thread",
       {"streams-swarm", 9210790},
       run_with({}, "streams.processes-nothing")},
      {"streams.renamed-store",
       {"streams-renamed-store"},
       with<streams::StoreRestored>([](auto& fact) { ++fact.digest; })},
      {"streams.not-copartitioned",
       {"streams-not-copartitioned"},
       run_with({}, "streams.processes-nothing")},
      {"streams.early-null", {"streams-swarm", 700862}, run_with({}, "streams.join-beyond-bounds")},
      {"streams.stale-join",
       {"streams-swarm", 9200184},
       with<streams::OperatorEmitted>([](auto& fact) {
         if (fact.value) *fact.value += "?";
       })},
      {"streams.late-record",
       {"streams-poison-timestamp"},
       found_by(
           "counts-add-up",
           judged_as(
               {R"(streams.0.topology=from "clicks" | group by key | window 10s grace 10000h | count | to "counts")"}))},
      {"streams.evicted-window",
       {"streams-quiet-period"},
       judged_as(
           {R"(streams.0.topology=from "in" | group by key | window 10s grace 1m | emit final | count | to "out")"})},
      {"streams.reopened-window",
       {"streams-late-after-restart"},
       run_with({}, "streams.take-late-records")},
  };
}

}  // namespace logquake::scenario::excuse_tests
