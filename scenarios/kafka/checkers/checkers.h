// The invariants of brokers, producers and consumers. Each checker has a source file here and a row in
// catalog.cc, which says when it runs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

// ---- Logs and their replicas ----

/// K-INV-1 and K-INV-4: what a producer was promised is in every later leader's log.
/// Every record acknowledged under acks=all is at its offset, unchanged, in the log of every later
/// leader, until its topic is deleted or it is retired. That a certain record was taken by an
/// unclean election, or by a power loss whose victim led before it had the record again, is an
/// anomaly with its clause, whatever the settings; they alone excuse nothing. Records acknowledged
/// under acks=1 may be lost with their leader until they are committed: an anomaly (K-REP-26).
CheckerFactory acked_records_survive(DurabilityProfile profile);

/// K-REP-40: the placement leaves each partition enough replicas and voters when one zone fails.
CheckerFactory writes_survive_zones(const KafkaPlan& plan);

/// K-INV-2, K-INV-10, K-INV-11, K-INV-17: the replicas' logs are one log.
/// Below the high watermark every replica holds the same batches (K-INV-2); offsets are dense and
/// epochs never fall along a log (K-INV-11); a leader never cuts its own log (K-INV-10), and nobody
/// cuts below its high watermark (K-INV-17). After an unclean election or a power loss that broke
/// the clean history a difference is an anomaly.
CheckerFactory replicas_agree();

/// K-INV-12: at most one broker appends as leader under one (partition, leader epoch).
CheckerFactory one_leader_per_epoch();

/// K-INV-7: on one leader, within one leader epoch, the high watermark never falls.
CheckerFactory high_watermark_never_falls();

/// K-INV-15 and K-INV-16: the leader is in the ISR, and nobody joins it who is not caught up.
CheckerFactory in_sync_means_caught_up();

/// Promises of replication, judged at the moment they are made: no later crash has to show that
/// they were hollow. K-REP-26: what is acknowledged under acks=all lies below the high watermark,
/// in the log of every member of the ISR, and of min.insync.replicas at least. K-INV-4, K-INV-5:
/// who leads, or could lead next, has all that was ever committed. K-INV-16: who joins the ISR has
/// it by its own log, whatever the leader believes. K-INV-6: nothing is committed without one whom
/// the controller has taken in, although the leader has not heard so yet. K-INV-8: no high watermark is beyond its log.
/// K-INV-20: what a process that died had written, and a machine without power had synced, is in
/// the log that is read from the disk, as far as it was committed. Data that was legally lost
/// (unclean elections, F3, F4) excuses. `own_least`: in how many logs a record must be, for topics
/// that ask for more than the profile.
CheckerFactory promises_hold_when_made(DurabilityProfile profile,
                                       std::map<std::string, int> own_least = {});

/// K-INV-13, K-INV-9: no replica takes up a role of an earlier leader epoch, and no log begins
/// lower than before, within one life of its broker.
CheckerFactory roles_and_starts_never_go_back();

/// K-INV-8, K-INV-22: a log begins no later than its high watermark.
/// Whenever a log's start moves up, what it leaves behind was committed.
CheckerFactory log_start_within_watermark();

/// K-REP-11: a follower is answered within the term that it knows.
/// No follower copies a batch that was written in a later leader epoch than the one it follows in.
CheckerFactory followers_copy_their_term();

/// K-INV-23: recovery points, the clean shutdown marker and recovered logs agree with the disk.
CheckerFactory logs_are_durable();

/// K-INV-21, K-INV-22: retention and compaction remove only what the topic's settings allow. Brokers
/// must remember a producer for at least `producer_age`.
CheckerFactory removals_are_allowed(Duration producer_age);

/// How long the timeouts in force can hold up a recovery.
struct RecoveryTimes {
  Duration brokers{};
  Duration clients{};  // after the brokers
};
/// K-INV-82: after healing, nothing stalls for longer than that.
CheckerFactory recovers_in_time(RecoveryTimes times);

// ---- Controllers ----

/// K-INV-14: only the controller of the highest epoch writes partition states.
/// Judges what ZooKeeper accepted: whoever creates or deletes a partition's state, or raises its
/// leader epoch, does so under the session that last raised /controller_epoch, and names that
/// epoch. Leaders' own changes of an ISR keep the leader epoch and are not judged (K-ISR-8).
CheckerFactory controllers_take_turns();

/// Z-INV-27: what controllers write to ZooKeeper is grouped by epoch, and each epoch is one
/// broker's.
/// Judges what ZooKeeper accepted: each election raises /controller_epoch, and until the next one
/// only the broker that won it writes what only controllers write, for that epoch (Z-KZ-6,
/// Z-KZ-11): new partition states, new leader epochs, the removal of topics, of marks for deletion
/// and of notifications. Under which session it does so is K-INV-14's business.
CheckerFactory controller_epochs_have_one_owner();

/// K-CTL-9: what the controller ordered a broker in one life, no later life obeys.
/// No broker leads under an epoch that was elected before it registered: whoever controls has seen
/// its session end, and elects anew. Asked for by scenarios in which the controller stays: a new
/// one may order again what an older one has decided.
CheckerFactory orders_fit_lives();

/// K-INV-50: a coordinator acts only on replicated states, and completes a transaction only
/// when all its markers are replicated.
CheckerFactory transaction_states_are_stored();

// ---- Producers and consumers ----

struct AnswerTimes {
  /// From the high watermark's passing a batch to the answer under acks=all, whatever befalls the
  /// others; the time that a leader is paused or held does not count.
  Duration to_producers = 250ms;
  /// While no fault has struck yet: from the append to the answer, and from the high watermark's
  /// passing a record to its delivery to a consumer that has nothing else to do.
  Duration in_peace = 250ms;
  /// Also in peace: from a member's coming or going to the new assignment. A group that has nobody
  /// yet waits for more (group.initial.rebalance.delay.ms), and so does one with a silent member.
  Duration rebalances = 10s;
  /// From a leader's beginning until peace counts: longer than replica.fetch.backoff.ms, after
  /// which a follower that came too early asks again.
  Duration settling = 2s;
};

/// Promises that name no time: what could be answered is answered, and not when somebody else comes
/// by.
/// K-REP-26: a producer is answered when its records are committed, not later, and never told that
/// this took too long. K-API-1e: so is a fetch that waits for them. K-INV-67: a group is stable
/// again soon.
CheckerFactory answers_come_in_time(AnswerTimes times);

/// K-INV-18, K-INV-40, K-INV-41: what a keyed producer sends is read once, in order, and never
/// changes.
/// Judges what consumers were given against what producers sent, by the digests of key and value
/// (values must be unique, as the workload "produce" makes them). Under an idempotent producer a
/// record that appears at two offsets breaks K-INV-40 and one that overtakes another of its key
/// breaks K-INV-41; without idempotence both are anomalies (K-ANO-2, K-ANO-11), and so are
/// overtaking at a leader that knew nothing of the producer (K-LOG-43) and a second appearance of a
/// record that was under way, and renumbered, when another was refused for good (K-PRD-25). A
/// record that changes under its offset breaks K-INV-18, whatever the settings, unless a power loss
/// or an unclean election took that very record. `profile` is not asked any more.
CheckerFactory order_per_key(DurabilityProfile profile);

/// K-ANO-1, 3, 4, 7, 11, 14, K-INV-43, 66, 69: what clients saw fits what a fresh consumer reads
/// when all has healed. Each acknowledged record is at its offset, no refused one anywhere; offsets
/// rise for a producer and for a consumer, which passes over nothing and keeps its position. What
/// acks=1, compaction, retention or a history that is not clean have taken is excused. Duplicates
/// and the order of keys are order_per_key()'s.
CheckerFactory client_history();

/// An application hears of each record that it has sent, and in time.
/// K-PRD-13: each record of these applications is acknowledged or given up within
/// delivery.timeout.ms, also where its producer is closed. Those whose own machine is struck are
/// excused.
CheckerFactory every_send_ends(const std::vector<ProduceWorkload>& applications);

/// K-INV-63: a group never commits a position beyond the end of the log.
/// The offset that a coordinator stores for a group is at most the partition's log end at that
/// moment.
CheckerFactory committed_offsets_exist();

/// K-OFS-5: a commit is answered only when its record is below the high watermark.
CheckerFactory commits_are_replicated();

/// K-INV-64: a position is stored only for a member of the group's own generation. K-INV-62,
/// K-OFS-7: no position expires while its group rebalances.
CheckerFactory group_offsets_are_kept();
/// The same, and as long as no clock is touched none expires within `least_age` of its group's first
/// commit.
CheckerFactory group_offsets_are_kept_for(Duration least_age);

/// A group all of whose members read the same topics by the same assignor.
struct EvenGroup {
  std::string group;
  std::string assignor;
  std::vector<std::string> topics;
};
/// K-INV-68: once all is handed out, no member has two partitions more than another; with `range`, of
/// each topic.
CheckerFactory shares_are_even(std::vector<EvenGroup> groups);

/// K-INV-64, K-GRP-15: a static member whose successor has been given its partitions is never a member
/// again, whoever coordinates.
CheckerFactory replaced_members_stay_gone();

/// K-INV-62: who is assigned a partition begins no lower than what was acknowledged before. That
/// the position had expired (K-OFS-7), or that a power loss or an unclean election took it from the
/// offsets topic, is an anomaly. Where it `must_judge`, a run in which nobody was is in doubt.
CheckerFactory commits_survive(bool must_judge = false);

/// K-INV-65: a position is stored only when the application has processed the records below it. For
/// groups whose workload says how long `processing` takes.
CheckerFactory commits_follow_processing();

/// What members of consumer groups may rely on while offsets and generations move: only forward.
/// K-INV-63, K-INV-65: a member commits nothing beyond what it was given, and within one assignment
/// nothing below what it has committed. K-INV-60, K-INV-61: generations rise under one coordinator,
/// and each hands every partition to one member at most. K-INV-70: nothing is delivered that no
/// leader has committed.
CheckerFactory groups_go_forward();

/// K-INV-3: a batch that a follower copies is the one that its leader wrote at that offset in that
/// epoch, and stands behind the same, committed or not.
CheckerFactory epochs_match();

/// K-INV-42, K-INV-19: a leader takes of an idempotent producer only the sequence that comes next by
/// its own log. Not judged after a silence of `expiration`, when it may have forgotten the producer.
CheckerFactory sequences_go_on(Duration expiration);

// ---- ZooKeeper, as its clients see it ----

/// Z-INV-6 for a single server: after a recovery every write is there that a client was told of.
/// Source: Z-BC-2.
CheckerFactory acknowledged_writes_survive();

/// Z-INV-19, Z-WT-9: a client that watches what it writes is sent the event before the reply.
CheckerFactory events_before_replies();

/// Z-INV-12: a closed session leaves no ephemerals behind. Z-INV-13: a session expires only after
/// it was silent for its timeout, on the server's monotonic clock. Z-SE-13: a reconnect with a
/// wrong password does not cost the owner its connection.
CheckerFactory sessions_end_right();

}  // namespace logquake::scenario
