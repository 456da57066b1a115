// Which checker catches which defect of streams, queues, schedulers and services, and the
// defects that are caught before they do harm.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::runs {
namespace {

struct Catch {
  std::string defect;
  std::string scenario;
  std::string checker;  // or its rule
  Texts sets{};

  friend void PrintTo(const Catch& each, std::ostream* out) {
    *out << each.defect << "/" << each.checker;
  }
};

const std::vector<Catch> catches{
    {"streams.processes-nothing", "streams-swarm", "tasks-keep-order"},
    {"streams.assign-task-twice", "streams-swarm", "groups-go-forward"},
    {"streams.commit-before-flush", "streams-swarm", "tasks-keep-order"},
    {"streams.restore-half", "streams-counts", "stores-are-restored"},
    {"streams.standby-skips-records", "streams-swarm", "stores-are-restored"},
    {"streams.log-nothing", "streams-counts", "counts-add-up"},
    {"streams.log-nothing", "streams-swarm", "stores-are-restored"},
    {"streams.take-late-records", "streams-swarm", "counts-add-up"},
    {"streams.keep-final-results", "streams-swarm", "final-results-are-final"},
    {"streams.join-beyond-bounds", "streams-swarm", "streams-are-joined"},
    {"streams.forget-unmatched", "streams-swarm", "streams-are-joined"},
    {"streams.ignore-right-updates", "streams-swarm", "tables-are-joined"},
    {"streams.time-follows-records", "streams-swarm", "tasks-keep-order"},
    {"streams.cache-stays-dirty", "streams-swarm", "counts-add-up"},
    {"streams.revocation-commits-bare", "defects/idle-task-revoked", "tasks-commit-atomically"},
    {"streams.commit-needs-offsets", "streams-exactly-once-swarm", "tasks-commit-atomically"},
    {"streams.unfenced-commit", "streams-exactly-once", "tasks-resume-from-commits"},
    {"streams.restore-uncommitted", "streams-exactly-once", "stores-are-restored"},
    {"listener.offsets-outside-transaction", "listeners-swarm", "every-service-hears"},
    {"queue.stores-nothing", "queue-swarm", "liveness"},
    {"queue.write-nothing", "queue-swarm", "confirmed-messages-survive"},
    {"queue.commit-without-majority", "queue-swarm", "confirmed-messages-survive"},
    {"queue.deliver-twice", "queue-swarm", "deliveries-are-orderly"},
    {"queue.drop-unacknowledged", "queue-swarm", "deliveries-are-orderly"},
    {"queue.skip-a-binding", "queue-swarm", "confirmed-messages-survive"},
    {"queue.newest-first", "queue-swarm", "deliveries-are-orderly"},
    {"queue.forget-settles", "queue-swarm", "deliveries-are-orderly"},
    {"lock.take-held-lock", "services-swarm", "one-run-at-a-time"},
    {"lock.release-at-once", "services-swarm", "one-run-at-a-time"},
    {"lock.never-expire", "scheduler-shedlock", "liveness"},
    {"quartz.never-block", "services-swarm", "one-run-at-a-time"},
    {"listener.calls-no-handler", "services-swarm", "query-holds"},
    {"listener.commit-first", "services-wide-swarm", "every-service-hears"},
    {"service.autocommit-all", "services-wide-swarm", "query-holds"},
    {"outbox.delete-before-sending", "services-swarm", "events-follow-commits"},
    {"events.replay-skips-one", "services-swarm", "notifications-arrive"},
    // K-INV-21, K-INV-22, K-INV-23, K-INV-82, C-INV-26, C-INV-85, C-INV-87, S-INV-18.
    {"log.flush-without-sync", "defects/kept-tombstones", "logs-are-durable"},
    {"retention.one-segment-too-many", "defects/tiny-retention", "removals-are-allowed"},
    {"cleaner.expire-tombstones-early", "defects/kept-tombstones", "removals-are-allowed"},
    {"replica.long-backoff", "defects/slow-rejoin", "recovers-in-time"},
    {"db.binlog-sync-one-behind", "database-swarm", "commits-are-synced"},
    {"db.purges-too-much", "database-swarm", "purges-are-allowed"},
    {"jdbc-sink.put-without-commit", "users-table-to-replica", "sink-offsets-are-covered"},
    {"connect.stale-source-offsets", "workers-swarm", "tasks-resume-from-offsets"},
    {"connect.commit-without-offsets", "exactly-once-sources-swarm", "sources-write-once"},
    {"streams.forget-stream-time", "streams-swarm", "tasks-resume-from-commits"},
    {"streams.purge-uncommitted", "streams-swarm", "tasks-resume-from-commits"},
    {"recovery.skip-crc", "defects/torn-batch", "logs-are-durable"},
    {"recovery.marker-delete-late", "defects/late-marker", "logs-are-durable"},
    {"recovery.marker-write-unloaded", "defects/early-marker", "logs-are-durable"},
    {"db.commit-without-sync", "defects/powerless-database", "commits-are-synced"},
    {"db.logs-before-prepare", "database-swarm", "commits-are-synced"},
    {"txn.marker-equal-epoch", "defects/late-commit-marker", "K-LOG-54"},
    {"txn.marker-repeat-refused", "defects/repeated-marker", "K-INV-81"},
    {"txn.first-sequence-any", "defects/first-batch-fails", "K-INV-41"},
    {"txn.epoch-before-pending", "defects/abort-after-commit", "K-TXN-16"},
    {"txn.fence-bumps-twice", "defects/transaction-timeout", "K-INV-58"},
    {"txn.offsets-unverified",
     "transaction-hanging",
     "K-API-P4",
     {"cluster.properties/transaction.partition.verification.enable=true"}},
    {"txn.aborts-forgotten", "defects/read-after-restart", "K-INV-51"},
    {"producer.early-failure-ignored", "defects/oversized-record", "K-TXN-5"},
    {"kraft.no-sessions-at-activation", "kraft-controller-failover", "K-KR-45"},
    {"kraft.registration-keeps-partitions", "kraft-swarm", "K-INV-86"},
    {"elr.kept-at-min-isr-change", "kraft-swarm", "K-INV-86"},
    {"raft.observer-stays-at-bootstrap", "kraft-swarm", "K-INV-80"},
    {"kraft.shutdown-offset-moves", "kraft-swarm", "K-INV-80"},
    {"kraft.reassignment-ends-early", "defects/fewer-replicas", "K-KR-48"},
    {"raft.vote-for-any-log", "kraft-swarm", "K-INV-31"},
    {"raft.backoff-without-jitter", "defects/split-vote", "counts"},
    {"raft.resigned-announces-leader", "kraft-controller-failover", "K-KR-29"},
    {"raft.overlapping-voter-changes", "kraft-voters-swarm", "K-INV-84"},
    {"raft.vote-not-synced", "kraft-swarm", "K-INV-30"},
    {"raft.log-not-synced", "kraft-swarm", "K-INV-31"},
    {"txn.state-before-replication", "transactions-swarm", "K-INV-50"},
    {"txn.verification-skipped",
     "transaction-hanging",
     "K-API-P4",
     {"expect=[]", "cluster.properties/transaction.partition.verification.enable=true"}},
    {"txn.timeout-ignored", "defects/abandoned-transaction", "K-INV-91"},
    {"txn.marker-error-ignored", "transactions-swarm", "K-INV-50"},
    {"raft.no-check-quorum", "kraft-swarm", "K-INV-83"},
    {"raft.followers-grant-pre-votes", "kraft-swarm", "K-INV-101"},
    {"share.acquires-held", "share-swarm", "K-INV-100"},
    {"share.answers-before-write", "share-swarm", "K-INV-100"},
    {"share.archives-early", "share-swarm", "K-INV-102"},
    {"share.delivers-aborted", "share-swarm", "K-INV-100"},
    {"share.gaps-skipped", "share-swarm", "K-INV-100"},
    {"share.late-write-moves-start", "share-swarm", "K-INV-103"},
    {"share.lock-lost-in-rollback", "share-swarm", "K-INV-100"},
    {"share.window-ignored", "share-swarm", "K-INV-102"},
    {"elr.unclean-shutdown-ignored", "kraft-last-replica-standing", "K-KR-43", {"expect=[]"}},
    {"group.accept-stale-generation", "transaction-zombie", "K-API-8", {"expect=[]"}},
    {"group.expires-with-pending", "defects/empty-group-in-transaction", "counts"},
    {"consumer.background-auto-commit", "defects/slow-handover", "K-INV-65"},
    {"consumer.partial-assignment", "defects/regex-subscription", "K-INV-95"},
    {"group.server-made-member-id", "defects/close-while-joining", "K-INV-97"},
    {"uniform.extras-to-first", "defects/slow-handover", "K-INV-98"},
    {"group.rejoin-refused", "defects/lost-join-response", "K-INV-97"},
    {"group.regex-topics-unwatched", "defects/regex-subscription", "K-INV-97"},
    {"group.assigns-unrevoked", "defects/slow-handover", "K-INV-94"},
    {"consumer.acknowledges-unrevoked", "defects/slow-handover", "K-INV-95"},
    {"group.epochs-unstored", "kafka-consumer-protocol", "K-GRP-42"},
    {"connect.transactional-id-per-worker", "tables-exactly-once", "C-INV-70", {"expect=[]"}},
    {"txn.guard-before-epoch", "defects/slow-verification", "K-INV-92"},

};

class ServicesDefects : public ::testing::TestWithParam<Catch> {};

TEST_P(ServicesDefects, AreCaughtInARunThatPassesWithoutThem) {
  const auto& [defect, scenario, checker, sets] = GetParam();

  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    Overrides injected{.sets = sets};
    injected.defects = {defect};
    const Played run(scenario, injected, {}, seed);
    const auto& violations = run.report.violations;
    if (!run.broken().contains(checker) &&
        std::ranges::find(violations, checker, &report::Violation::checker) == violations.end())
      continue;
    EXPECT_EQ(Played(scenario, {.sets = sets}, {}, seed).trouble(), "") << "seed " << seed;
    return;
  }
  FAIL() << checker << " has noticed nothing";
}

INSTANTIATE_TEST_SUITE_P(Each, ServicesDefects, ::testing::ValuesIn(catches));

}  // namespace
}  // namespace logquake::scenario::runs
