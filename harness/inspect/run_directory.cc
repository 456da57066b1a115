#include "harness/inspect/run_directory.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <set>
#include <sstream>

#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/directory_claim.h"
#include "harness/inspect/directory_owner.h"
#include "harness/inspect/page_views.h"
#include "harness/inspect/real_run_files.h"
#include "harness/inspect/report_reader.h"
#include "harness/inspect/stored_files.h"
#include "harness/run/report_secrets.h"
#include "harness/scenario/fault_reader.h"
#include "reports/machine/json_report.h"
#include "reports/machine/open_metrics.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr const char* film_file = "film.jsonl";

namespace fs = std::filesystem;

Status write_file(const fs::path& path, const std::string& content) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
  if (file < 0)
    return Error{ErrorCode::io_error, format("{}: {}", path.string(), std::strerror(errno))};
  std::string_view rest = content;
  while (!rest.empty()) {
    const auto put = ::write(file, rest.data(), rest.size());
    if (put < 0 && errno == EINTR) continue;
    if (put <= 0) {
      const auto code = errno == ENOSPC ? ErrorCode::no_space : ErrorCode::io_error;
      const Error error{code, format("{}: {}", path.string(), std::strerror(errno))};
      ::close(file);
      return error;
    }
    rest.remove_prefix(static_cast<std::size_t>(put));
  }
  if (::close(file) != 0)
    return Error{ErrorCode::io_error, format("{}: {}", path.string(), std::strerror(errno))};
  return {};
}

Error error_of(const std::error_code& trouble, const fs::path& path) {
  return {ErrorCode::io_error, format("{}: {}", path.string(), trouble.message())};
}

/// Removes a folder within the work folder, and that too where no claim keeps it.
class Temporary {
 public:
  explicit Temporary(fs::path path) : path_(std::move(path)) {}
  Temporary(const Temporary&) = delete;
  Temporary& operator=(const Temporary&) = delete;
  ~Temporary() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
    ::rmdir(path_.parent_path().c_str());
  }
  const fs::path& path() const { return path_; }

 private:
  fs::path path_;
};

/// The armed plan as [[fault]] steps, each under a comment that tells whether and how it struck.
std::string plan_of(const RunResult& result) {
  std::string text;
  for (const auto& setting : result.report.settings)
    text += format("# setting {}\n", report::readable(setting));
  if (!text.empty()) text += "\n";
  const bool has_faults = !result.plan.steps.empty();
  const auto numbers = sim::numbers_of(result.plan);
  for (std::size_t at = 0; at < result.plan.steps.size(); ++at) {
    std::string comment = "was not injected";
    for (const auto& struck : result.struck) {
      if (struck.step != numbers[at]) continue;
      comment = format("injected at {}: {}", logquake::to_text(struck.at), struck.sentence);
    }
    sim::FaultPlan step;
    step.steps.push_back(result.plan.steps[at]);
    text += format("{}# step {} {}\n{}", at == 0 ? "" : "\n", numbers[at],
                   report::readable(comment), to_toml(to_value(step)));
  }
  for (const auto& struck : result.struck) {
    if (struck.step >= 0) continue;
    text += format("\n# permanent, at {}: {}\n", logquake::to_text(struck.at),
                   report::readable(struck.sentence));
  }
  return has_faults ? text : text + "# no faults\n";
}

fs::path target_of(const std::string& path) {
  std::error_code ignored;
  auto target = fs::absolute(path, ignored).lexically_normal();
  if (!target.has_filename()) target = target.parent_path();  // "out/" is "out"
  // A link to a directory stays: the files go where it points.
  return fs::is_directory(target, ignored) ? fs::canonical(target, ignored) : target;
}

Status make_parents(const fs::path& target) {
  std::error_code trouble;
  fs::create_directories(target.parent_path(), trouble);
  if (trouble) return error_of(trouble, target.parent_path());
  return {};
}

/// A file replaces its predecessor in one step, and the one with the verdict comes last: whoever
/// finds it finds the others.
Status replace_entries(const fs::path& from, const fs::path& to) {
  std::error_code trouble;
  std::vector<fs::path> fresh(fs::directory_iterator(from, trouble), {});
  if (trouble) return error_of(trouble, from);
  std::stable_partition(fresh.begin(), fresh.end(), [](const fs::path& path) {
    return path.filename() != "result.json" && path.filename() != "hunt.json";
  });
  for (const auto& old : std::vector<fs::path>(fs::directory_iterator(to, trouble), {})) {
    if (old.filename() == work_folder || fs::is_regular_file(from / old.filename(), trouble))
      continue;
    fs::remove_all(old, trouble);
    if (trouble) return error_of(trouble, old);
  }
  for (const auto& path : fresh) {
    fs::rename(path, to / path.filename(), trouble);
    if (trouble) return error_of(trouble, to / path.filename());
  }
  return {};
}

/// A run may lack such a file, but one that it has must be readable.
Status read_lines_into(report::RunReport& report, const std::string& directory,
                       const std::string& name,
                       Status (*parse)(std::string_view, report::RunReport&)) {
  const auto lines = read_stored_file(directory, name);
  if (!lines) return lines.error().code == ErrorCode::not_found ? Status() : Status(lines.error());
  const auto parsed = parse(*lines, report);
  if (parsed) return {};
  return Error{parsed.error().code, format("{}/{}", directory, parsed.error().message)};
}

}  // namespace

std::vector<NamedFile> files_of_scenario(const Scenario& scenario, const std::string& name) {
  auto document = scenario.document;
  const auto stem = name.substr(0, name.rfind('.'));
  auto texts = take_long_texts(document, file_keys_of(*scenario.kit),
                               stem == "scenario" ? std::string() : stem + "-");
  std::vector<NamedFile> files{{name, to_toml(document)}};
  std::move(texts.begin(), texts.end(), std::back_inserter(files));
  return files;
}

std::vector<report::CarriedFile> carried(const std::vector<NamedFile>& files) {
  std::vector<report::CarriedFile> texts;
  for (const auto& [name, text] : files) {
    // Reports are sent around, and this has all that real clients sent.
    if (!name.ends_with(journal_file)) texts.push_back({name, text});
  }
  return texts;
}

std::vector<NamedFile> files_of_run(const Scenario& scenario, const RunResult& result,
                                    const report::PageOptions& page) {
  auto files = files_beside_trace(scenario, result, page);
  std::ostringstream trace;
  report::write_trace(trace, result.report);
  files.emplace_back("trace.jsonl", std::move(trace).str());
  if (!result.report.messages.empty()) {
    std::ostringstream messages;
    report::write_messages(messages, result.report);
    files.emplace_back("messages.jsonl", std::move(messages).str());
  }
  return files;
}

std::vector<NamedFile> files_beside_trace(const Scenario& scenario, const RunResult& result,
                                          const report::PageOptions& page) {
  auto files = files_of_scenario(scenario);
  files.emplace_back("plan.toml", secrets_of(scenario.document).hide(plan_of(result)));
  auto own = page;
  own.scenario = carried(files);
  files.emplace_back("result.json",
                     with_environment(scenario, report::stored_json_report(result.report)));
  if (result.report.account) files.emplace_back("metrics.txt", report::open_metrics(result.report));
  if (!result.report.film.empty()) files.emplace_back(film_file, result.report.film);
  const auto clauses = cited_clauses(result.report, scenario.catalog);
  files.emplace_back("report.html",
                     report::html_page(result.report, clauses, views_of(*scenario.kit), own));
  return files;
}

Status may_write_directory(const std::string& path) {
  std::error_code trouble;
  const auto status = fs::status(path, trouble);
  if (!fs::exists(status)) {
    if (!fs::is_symlink(target_of(path), trouble)) return {};
    return Error{ErrorCode::already_exists, format("{}: is a dangling symbolic link", path)};
  }
  if (!fs::is_directory(status)) {
    return Error{ErrorCode::already_exists, format("{}: expected a directory, found a file", path)};
  }
  if (const auto foreign = foreign_entry_in(path)) {
    return Error{ErrorCode::already_exists,
                 format("{}: holds files that logquake did not write, such as {}", path, *foreign)};
  }
  if (!holds_unfinished_hunt(path)) return {};
  return Error{
      ErrorCode::already_exists,
      format("{}: holds an unfinished hunt: continue it with --resume, or remove it", path)};
}

Result<std::string> path_beside(const std::string& path, std::string_view what) {
  const auto target = target_of(path);
  if (const auto made = make_parents(target); !made) return made.error();
  return (target.parent_path() / format(".{}-{}-{}", target.filename().string(), what, ::getpid()))
      .string();
}

Status write_directory(const std::string& path, const std::vector<NamedFile>& files) {
  return write_directory(path, files, {});
}

Status write_directory(const std::string& path, const std::vector<NamedFile>& files,
                       const std::vector<NamedFile>& written) {
  if (auto allowed = may_write_directory(path); !allowed) return allowed;
  const auto target = target_of(path);
  std::error_code trouble;
  const Temporary fresh(target / work_folder / format("new-{}", ::getpid()));
  fs::remove_all(fresh.path(), trouble);
  if (!fs::create_directories(fresh.path(), trouble)) return error_of(trouble, target);
  for (const auto& [name, content] : files) {
    fs::create_directories((fresh.path() / name).parent_path(), trouble);
    if (auto put = write_file(fresh.path() / name, content); !put) return put;
  }
  for (const auto& [name, from] : written) {
    fs::rename(from, fresh.path() / name, trouble);
    if (trouble) return error_of(trouble, from);
  }
  return replace_entries(fresh.path(), target);
}

std::string safe_file_name(std::string_view name) {
  std::string safe;
  for (const char c : name) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       c == '-' || c == '_' || (c == '.' && !safe.empty());
    safe += plain ? c : '-';
  }
  return safe.empty() ? "scenario" : safe.substr(0, 80);
}

std::string fresh_directory(const std::string& store, const std::string& name) {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  std::array<char, 32> stamp{};
  const auto length = std::strftime(stamp.data(), stamp.size(), "%Y%m%dT%H%M%SZ", &parts);
  const auto base =
      format("{}/{}-{}", store, safe_file_name(name), std::string_view(stamp.data(), length));
  std::string candidate = base;
  std::error_code ignored;  // whoever writes there reports it
  fs::create_directories(store, ignored);
  for (int number = 2; ::mkdir(candidate.c_str(), 0777) != 0 && errno == EEXIST; ++number)
    candidate = format("{}-{}", base, number);
  return candidate;
}

void point_latest(const std::string& store, const std::string& directory) {
  // Made beside and renamed, so that "latest" points somewhere at every moment.
  const auto link = fs::path(store) / "latest";
  const auto fresh = fs::path(store) / format(".latest-{}", ::getpid());
  std::error_code ignored;
  fs::remove(fresh, ignored);
  fs::create_directory_symlink(fs::path(directory).filename(), fresh, ignored);
  if (!ignored) fs::rename(fresh, link, ignored);
  if (ignored) fs::remove(fresh, ignored);
}

Result<StoredRun> read_run_directory(const std::string& path) {
  const auto result = read_stored_file(path, "result.json");
  if (std::error_code ignored; !result && fs::exists(fs::path(path) / "advice.json", ignored)) {
    return Error{
        ErrorCode::not_found,
        format("{0}: holds advice, not a run: read {0}/advice.md, or run one of its examples",
               path)};
  }
  if (!result && holds_unfinished_hunt(path)) {
    return Error{
        ErrorCode::not_found,
        format("{0}: holds an unfinished hunt: continue it with `hunt --resume {0}`", path)};
  }
  if (!result) return result.error();
  auto report = parse_result(*result);
  if (!report) return Error{report.error().code, format("{}/{}", path, report.error().message)};
  const auto scenario = read_stored_file(path, "scenario.toml");
  if (!scenario) return scenario.error();
  if (const auto read = read_lines_into(*report, path, "trace.jsonl", parse_trace); !read)
    return read.error();
  if (const auto read = read_lines_into(*report, path, "messages.jsonl", parse_messages); !read)
    return read.error();
  if (auto film = read_stored_file(path, film_file)) report->film = *std::move(film);
  // Earlier releases stored them in the clear.
  hide_secrets(*report, stored_secrets(path, {"scenario.toml"}));
  StoredRun run{std::move(*report), *scenario, {{"scenario.toml", *scenario}}};
  Problems ignored("scenario.toml");
  const auto document = parse_document(*scenario, ignored);
  auto names = document ? files_named_in(*document) : std::vector<std::string>();
  names.emplace_back("plan.toml");
  std::set<std::string> seen;
  for (const auto& name : names) {
    const auto file = stored_path(path, name);
    if (!file && file.error().code != ErrorCode::not_found) return file.error();
    if (!file || !seen.insert(fs::path(name).lexically_normal().string()).second) continue;
    Problems problems(*file);
    auto text = read_text_file(*file, problems,
                               name.ends_with(journal_file) ? most_journal_bytes : most_text_bytes);
    if (!text) return Error{ErrorCode::corrupt, to_string(problems.sorted().front())};
    run.files.emplace_back(name, std::move(*text));
  }
  return run;
}

}  // namespace logquake::scenario
