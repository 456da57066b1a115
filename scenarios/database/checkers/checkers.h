// The invariants of databases and their replicas. Each checker has a source file here and a row in
// catalog.cc, which says when it runs.
#pragma once

#include <string>

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// C-DB-61, C-DB-62: what clients are told is changed is committed, and committed transactions
/// survive a power loss where the settings promise it.
/// Whoever is answered that rows are changed, outside of a transaction, is told of a commit. A
/// recovery brings back every transaction that was stated to be committed and durable.
CheckerFactory committed_transactions_survive();

/// What a database does to a row begins where the last committed change has left it.
/// C-INV-80, C-INV-81: nobody updates or deletes another version than the last committed one, so
/// that no change is lost, be it to a missing lock or to a recovery; and no row is inserted beside
/// one with its key.
CheckerFactory rows_follow_their_versions();

/// C-INV-80: an empty server that is given all the groups of a binary log has the tables of the
/// server that wrote it, also after a crash. Excuses: settings under which a crash parts the two
/// (C-DB-62), sql_log_bin=0 (C-DBZ-59), a damaged disk.
CheckerFactory tables_equal_their_log();

/// C-INV-82, C-DB-72: at the same GTID a replica has its primary's tables, its threads do not stop,
/// and what a semi-synchronous primary takes for acknowledged a replica has. Excuses: a replica that
/// was written to or moved (C-DB-71), a primary whose log has lost something (C-DB-62, 64). Tells
/// what a failover leaves behind (C-DB-73).
CheckerFactory replicas_follow();

/// C-DB-15: a database never reuses an id.
/// No row of `table` ("mydb.users") is inserted under the key of another that was deleted. Asked
/// for by scenarios in which the database alone gives the ids: a client may name an old one itself.
CheckerFactory ids_are_new(std::string table);

/// C-INV-85: whenever a server shows a commit, its disk has it as durably as the settings require.
CheckerFactory commits_are_synced();

/// C-INV-87: a running server removes a binary log file only on request or after it expired.
CheckerFactory purges_are_allowed();

}  // namespace logquake::scenario
