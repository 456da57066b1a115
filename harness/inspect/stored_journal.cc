#include "harness/inspect/stored_journal.h"

#include "harness/inspect/stored_files.h"
#include "harness/run/run_name.h"
#include "reports/run_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string hunt_journal_file(const std::string& run_name) {
  const auto name = parse_run_name(run_name);
  if (!name) return {};
  return format("{}/seed-{}-{}.journal", hunt_journals_folder, name->seed,
                report::hex(name->content_hash));
}

bool is_hunt_journal_name(const std::string& name) {
  return name.starts_with("seed-") &&
         (name.ends_with(".journal") || name.ends_with(".journal.new"));
}

Result<ProgramJournal> read_program_journal(const std::string& directory, const std::string& name) {
  const auto file = read_stored_file(directory, name);
  if (!file) return file.error();
  auto journal = ProgramJournal::decode(*file);
  if (journal) return journal;
  return Error{journal.error().code, format("{}/{}: {}", directory, name, journal.error().message)};
}

}  // namespace logquake::scenario
