#include "scenarios/platform/ledger/unsent_causes.h"

#include <optional>
#include <vector>

#include "scenarios/common/database_users.h"
#include "scenarios/program_traffic/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

using Cause = ProgramRecords::Cause;
using Rows = std::vector<const KeyHistory*>;

Rows rows_of_insert(const std::string& table, sim::EventId insert, const Databases& databases) {
  Rows rows;
  for (const auto& [name, server] : databases.servers()) {
    for (const auto& [key, row] : server.history(without_server(table)).keys) {
      if (!row.changes.empty() && row.changes.front().fact == insert) rows.push_back(&row);
    }
  }
  return rows;
}

/// The rows that the program inserted in its last commit before it answered.
Rows rows_of_request(const std::string& program, Instant answered, const LeadsToSources& sources) {
  constexpr Duration close = 100ms;  // chosen: the commit belongs to the response of that instant
  Rows rows;
  auto latest = answered - close;
  for (const auto& [name, server] : sources.databases.servers()) {
    for (const auto& table : server.table_names()) {
      for (const auto& [key, row] : server.history(table).keys) {
        if (row.changes.empty()) continue;
        const auto& insert = row.changes.front();
        if (insert.at < latest || insert.at > answered ||
            sources.programs.writer_of(insert.fact) != program)
          continue;
        if (insert.at > latest) rows.clear();
        latest = insert.at;
        rows.push_back(&row);
      }
    }
  }
  return rows;
}

/// A relay has deleted the outbox row or marked it as sent. A kill before that is not the cause.
std::optional<Cause> by_later_change(const Rows& rows, const char* subject,
                                     const ProgramRecords& programs,
                                     const ProgramRecords::Missing& missing) {
  for (const auto* row : rows) {
    const auto& last = row->changes.back();
    if (!last.removes() &&
        (last.commit == row->changes.front().commit || programs.writer_of(last.fact).empty()))
      continue;
    const auto change = Phrase("{} were {}", subject, last.removes() ? "deleted" : "updated");
    const auto end = programs.end_after_write(last.fact, missing);
    if (!end) return Cause{Phrase("{}, and {}", change, missing.text()), {last.fact}};
    return Cause{Phrase("{} after {}, and had not sent them", end->why, change),
                 {last.fact, end->facts.front()},
                 last.removes() ? causes::program_early_delete
                                : AllowedBy(causes::program_early_delete,
                                            Phrase("an update before the send"))};
  }
  return std::nullopt;
}

}  // namespace

Cause why_unsent(const LeadsTo::End& from, const LeadsToItems::Item& input,
                 const ProgramRecords::Missing& missing, const LeadsToSources& sources) {
  const auto& programs = sources.programs;
  const auto program = from.is_http ? from.name : programs.writer_of(input.fact);
  if (auto next = programs.passed_on(program, input.at, missing.target)) return *next;
  const auto rows = from.is_http ? rows_of_request(from.name, input.at, sources)
                                 : rows_of_insert(from.name, input.fact, sources.databases);
  if (auto cause = by_later_change(rows, from.is_http ? "the rows stored for them" : "they",
                                   programs, missing))
    return *cause;
  const auto end = from.is_http ? programs.end_after(from.name, input.at, missing)
                                : programs.end_after_write(input.fact, missing);
  if (!end) return {missing.text()};
  return programs.with_files_lost_at_end(
      {Phrase("{} after it {} them, and {}", end->why, from.is_http ? "answered" : "committed",
              missing.text()),
       end->facts, from.is_http ? causes::program_early_response : causes::program_dual_write},
      input.at);
}

}  // namespace logquake::scenario::ledger
