// Where runs are kept: a folder whose files appear when all are complete.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "reports/html/html_report.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// A file's name and content.
using NamedFile = std::pair<std::string, std::string>;

/// The scenario as a file called `name`, and the texts that are too long for it in files beside it.
/// Read together they are the same scenario, whatever has become of the files it was read from.
std::vector<NamedFile> files_of_scenario(const Scenario& scenario,
                                         const std::string& name = "scenario.toml");

/// The same for a page.
std::vector<report::CarriedFile> carried(const std::vector<NamedFile>& files);

/// scenario.toml and what it names, plan.toml, result.json, report.html, trace.jsonl, and
/// messages.jsonl where there are any. `page` says what report.html holds besides the run.
std::vector<NamedFile> files_of_run(const Scenario& scenario, const RunResult& result,
                                    const report::PageOptions& page = {});
/// The same without the last two, which were written while the run ran: see TraceFile.
std::vector<NamedFile> files_beside_trace(const Scenario& scenario, const RunResult& result,
                                          const report::PageOptions& page = {});

/// Writes the files (a name may begin with "folder/") into the work folder of `path` and moves them
/// up when all are complete. A folder that is there already is replaced if logquake wrote all of it. Errors:
/// already_exists (somebody else's), io_error, no_space.
Status write_directory(const std::string& path, const std::vector<NamedFile>& files);

/// The same, and moves files that are written already (name, path) into the folder; they must lie
/// on the same file system: see DirectoryClaim::work_path().
Status write_directory(const std::string& path, const std::vector<NamedFile>& files,
                       const std::vector<NamedFile>& written);
/// A hidden path next to `path` for what grows while the run runs; makes the folders around it.
Result<std::string> path_beside(const std::string& path, std::string_view what);

/// Whether write_directory() would write there: nothing, an empty folder, or one of ours.
Status may_write_directory(const std::string& path);

/// The name with everything that is not plain as "-": fit for a file's name, never empty.
std::string safe_file_name(std::string_view name);

/// Creates `store`/NAME-STAMP, which no other caller gets; STAMP is the real time, NAME the scenario's.
std::string fresh_directory(const std::string& store, const std::string& name);
/// Points `store`/latest to a directory in it.
void point_latest(const std::string& store, const std::string& directory);

/// What a run directory holds: the report with its facts, and the scenario's text. Errors:
/// not_found, corrupt, invalid_argument (see stored_path()).
struct StoredRun {
  report::RunReport report;
  std::string scenario_toml;
  std::vector<NamedFile> files{};  // scenario.toml, what it names, and plan.toml
};
Result<StoredRun> read_run_directory(const std::string& path);

}  // namespace logquake::scenario
