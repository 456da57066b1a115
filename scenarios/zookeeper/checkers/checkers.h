// What a ZooKeeper ensemble promises, checker by checker. Each has a source in checkers/ and a row
// in zookeeper_checkers.cc.
#pragma once

#include "harness/scenario/checker.h"
#include "models/zookeeper/server_settings.h"
#include "scenarios/zookeeper/plan/ensemble.h"

namespace logquake::scenario {

// ---- Agreement among the servers ----

/// One leader an epoch, and one transaction a zxid.
/// Z-INV-1: at most one server is established in an epoch, and nobody else proposes in it.
/// Z-INV-22: no two different transactions exist under one zxid, whoever proposes, logs or delivers
/// it. A promise that went with its disk excuses a second leader of its epoch (Z-ST-7).
CheckerFactory zookeeper_leadership();

/// All servers deliver the same transactions in the same order: the heart of ZAB.
/// Over the sequences in which servers deliver. Z-INV-2: what was proposed, as it was, once.
/// Z-INV-3: of two sequences one begins the other. Z-INV-4: of two servers one has all that the
/// other has. Z-INV-5a: a leader's transactions come whole and in its order. Z-INV-5b: epochs come
/// in their order. Z-INV-5c: a leader has, when it is established, all of earlier epochs that
/// anybody ever delivers.
CheckerFactory zookeeper_delivery();

/// Nothing committed is ever lost, and nothing is committed that could be.
/// Z-INV-6: later leaders have what was committed, and nobody who holds it durably lets it go.
/// Z-INV-11: what a leader counts as committed is durable at a quorum, in the order of the zxids.
/// Z-INV-22: nothing of an older epoch is committed beside the history of a newer leader. A member
/// whose disk was taken from it is excused by Z-ST-7. Without `force_sync` servers do not wait for
/// their disks (Z-BC-2): what that breaks of Z-INV-11 is an anomaly, what is lost by it is not.
CheckerFactory zookeeper_committed(Ensemble ensemble, bool force_sync = true);

/// No transaction is missing from the middle of a history.
/// Z-INV-7: whoever logs a transaction has right before it what its leader had right before it, and
/// the zxids of an epoch are consecutive from 1.
CheckerFactory zookeeper_holes();

/// No server ever goes back.
/// Z-INV-8: the zxids in one log strictly increase, and what a server serves never falls behind
/// what it served before, restarts and synchronizations included. A server whose disk was taken
/// from it is excused by Z-ST-7.
CheckerFactory zookeeper_zxid_order();

/// Equal zxids mean equal states, field for field.
/// Z-INV-9: servers that have delivered the same last transaction have the same tree and table of
/// sessions. Z-INV-8: what a disk gives back at a zxid is what applying gave.
CheckerFactory zookeeper_state_equality();

/// What a member has promised and what it stands by: its two epoch files.
/// Z-INV-10: neither epoch goes back, the current one is at most the accepted one, and neither ends
/// a restart lower than it was durable; before a member acknowledges an epoch its history and the
/// epoch are durable, before a proposal, the proposal. A member whose disk was taken from it starts
/// again from nothing (Z-ST-7). Without `force_sync` servers do not wait for their disks (Z-BC-2):
/// early acks are anomalies then.
/// Z-DI-5: no member promises one epoch to two leaders. Z-SY-7: whoever is established has the
/// promises and the acks of a quorum of the voters of `ensemble`; nobody asks where that is empty.
CheckerFactory zookeeper_epochs(bool force_sync = true, Ensemble ensemble = {});

/// No server says what another one must not survive.
/// Z-INV-24: no server drops another or exits for what it was told. Both would hear the same again
/// after the next election, and the one after that. Where a disk was lost, history may be missing
/// that a leader counts on; Z-ST-7 excuses that.
CheckerFactory zookeeper_protocol();

// ---- The tree and its sessions ----

/// The tree is a tree.
/// Z-INV-14: a node comes under a parent that is there and not ephemeral, and goes without
/// children; each set of its data adds one to its version; what a Stat says fits together and fits
/// the data.
CheckerFactory zookeeper_tree();

/// Numbers of sequential nodes are given out once and grow.
/// Z-INV-15: under one parent, from its creation to its deletion, the numbers of sequential nodes
/// grow strictly, whatever stands before them. A node whose name ends in ten digits is taken for
/// sequential.
CheckerFactory zookeeper_sequence_numbers();

/// A refused write leaves nothing but a used zxid.
/// Z-INV-21: at the zxid of a refused write nothing changes. Z-INV-23: neither does any member of a
/// multi of which one was refused.
CheckerFactory zookeeper_refused_work();

/// Sessions end neither early nor by halves, and own what they may own.
/// Z-INV-12: an ephemeral's owner is open, a closed session leaves no ephemerals behind and changes
/// nothing any more, and no session id is given out twice. Z-INV-13: a session expires only after
/// it was silent for its timeout, on its server's monotonic clock.
CheckerFactory zookeeper_sessions();

// ---- What clients are told ----

/// Each session is served in its own order.
/// Z-INV-16: replies come in the order of the requests, and their zxids never go back, whatever
/// server the client is connected to. Z-SE-15: a server that a session has left does not answer its
/// writes.
CheckerFactory zookeeper_session_order();

/// Writes are linearizable: one order, the order of the zxids, explains every answer.
/// Z-INV-17: what a client was told of its write, success or failure, is what the state before its
/// zxid makes of it; a write takes effect once, and one of which nobody heard again at most once.
/// Z-INV-23: a multi leaves what all its members together make. Z-MU-5: a create2 in it is answered
/// with a Stat.
CheckerFactory zookeeper_linearizable_writes();

/// Reads may be stale, and never go back in time: sequential consistency for each session.
/// Z-INV-18: each read shows the state at some zxid between the last one that its session has seen
/// and the one of its reply. Z-INV-16: it shows the session's own completed writes. Z-INV-23: it
/// shows no state between two members of a multi. A read that misses what another client has been
/// told of is no violation but an anomaly, Z-RD-1.
CheckerFactory zookeeper_consistent_reads();

/// Watches: an event for what happened, once, and before the state that it tells of can be read.
/// Z-INV-19, of one-shot watches as their clients see them: no event without a watch and a change,
/// one event a watch, and no reply that reflects a change before its event. Z-WT-6: persistent and
/// recursive ones tell of every change of their path. Z-WT-16: nobody is told that it holds a watch
/// which it does not hold.
CheckerFactory zookeeper_watch_events();

/// A sync waits for what was committed before it.
/// Z-INV-20: a completed sync has brought its connection up to every write that anybody had been
/// told of, or the leader had committed, when the sync was sent. One that a deposed leader answered
/// is excused by Z-SN-3.
CheckerFactory zookeeper_syncs();

/// What must not take long while nothing disturbs an ensemble and its clients.
/// Until the first fault strikes: Z-INV-28, each request is answered within a second, whether or
/// not another one follows it; nobody loses its connection, and no server looks for a leader.
/// Z-SE-6: no session expires whose client is connected, for it is heard from. Sessions and servers
/// whose timeouts are hardly longer than a sync of a disk, or sessions shorter than two ticks, may
/// be lost all the same.
CheckerFactory zookeeper_answers(const zookeeper::ServerSettings& settings);

/// What must come to its end in time, whatever strikes.
/// Z-TM-2, Z-TM-5, Z-RD-2: a server that has lost its quorum, or its leader, to a newer epoch stops
/// serving within the limits of `settings`. Z-INV-13: a leader that keeps its office lets a session
/// expire that no server is connected to.
CheckerFactory zookeeper_deadlines(const zookeeper::ServerSettings& settings);

/// What ZooKeeper's recipes promise those who follow them.
/// Z-RC-2, Z-RC-4: whoever heads a line has nobody before it. Z-RC-3: a resource never takes an old
/// token after a newer one; that somebody still tried is an anomaly. Z-RC-5: a barrier opens when
/// all are there. Z-RC-6: who has joined a group finds itself in its list. Z-RC-7: no two clients
/// add to one value of a counter.
CheckerFactory zookeeper_recipes();

/// Z-INV-29: each step that a server treats as durable would survive a power loss. It reads disks, so
/// it needs the events of a real simulation.
CheckerFactory zookeeper_durability(const zookeeper::ServerSettings& settings);

}  // namespace logquake::scenario
