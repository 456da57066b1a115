// The invariants of Connect, JDBC and CDC pipelines. Each checker has a source file here and a row in
// catalog.cc, which says when it runs.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/mirror.h"
#include "scenarios/connect/plan/row_route.h"

namespace logquake::scenario {

/// C-INV-20: a stored source offset never covers a record that Kafka has not acknowledged.
CheckerFactory source_offsets_are_covered();

/// C-INV-21: a sink's group never commits past a record whose put has not completed.
CheckerFactory sink_offsets_are_covered();

/// C-INV-65: a connector goes on without a record only where a transformation drops it, or where it
/// fails and the connector is among the `tolerant`; a sink with a topic for dead letters writes it
/// there, and before its offset is committed if its own code has reported it (C-ERR-5).
CheckerFactory no_silent_drop(std::set<std::string> tolerant);

/// C-SRC-4: what Kafka has acknowledged of a source is soon stored as read.
/// While a source task lives, the offset of each record that Kafka has acknowledged is stored
/// `within` so much time, whatever becomes of the records of other source partitions (C-SRC-3).
/// Asked for by scenarios whose offset topic is not in trouble itself.
CheckerFactory source_offsets_are_stored(Duration within);

/// C-TSK-1, C-INV-62: a connector or task that is FAILED is no working pipeline, whatever comes
/// after.
/// Tells of every connector and task that was FAILED, with its whole message. A failure after
/// faults, from which the connector recovered, is an anomaly (C-TSK-1). Where no fault had struck
/// before, or where it is FAILED still although all has healed, the run cannot be judged. The same
/// is told of connectors that run without tasks (C-CFG-6).
CheckerFactory failures_are_explained();

/// C-INV-12, C-INV-61, C-INV-63: what is inserted into one table arrives in another.
/// Once all is healed every row of `from` is in `to` at least once (C-INV-12, C-INV-63), and no row
/// of `to` is anything but a committed version of a row of `from`, in the columns that the settings
/// let through and as far as the types on the way carry them (C-INV-18). What never arrived is told
/// with what it waited for. What the chain of tutorials does besides is told as the anomaly it is:
/// extra copies after a crash (C-INV-61), updates and deletes that never arrive (C-JSO-70,
/// C-JSO-71), rows committed out of the order of their ids (C-JSO-72). Where no row was ever in
/// `from` the run cannot be judged.
CheckerFactory rows_converge(RowRoute route);

/// The same where nobody has asked for it: a table that stays empty is nothing to wonder about.
CheckerFactory rows_converge_if_any(RowRoute route);

/// C-INV-60: what a sink in mode upsert keeps is the fold of its topic.
/// When all has healed, `table` ("copy.users") has as many rows as `topic` has keys whose last
/// record is no tombstone. Asked for where the table is keyed by the record's key alone; the run
/// waits until a sink has put the whole topic.
CheckerFactory table_is_fold(std::string topic, std::string table);

/// C-INV-15: every row change that a binary log has of a captured table, behind the snapshot's
/// position, reaches Kafka at least once.
CheckerFactory changes_are_captured(std::vector<PlannedCapture> captures);

/// C-INV-64: in the end the copy has the rows of its source, key by key; each difference has a clause
/// that allows it. It reads the tables of running servers, so hand-made events are not enough.
CheckerFactory table_is_mirrored(Mirror mirror);

/// C-INV-40: one of several Connect workers that has joined runs no task that it was not given, and
/// none from before it lost its coordinator. That all is given out in the end the world awaits.
CheckerFactory tasks_run_once();

/// C-INV-26: workers and source tasks start with what was last stored in these topics.
CheckerFactory tasks_resume_from_offsets(std::string offsets_topic, std::string config_topic);

/// C-INV-70, C-INV-86: an exactly-once source commits each record once, together with its offset.
CheckerFactory sources_write_once();

}  // namespace logquake::scenario
