#include "app/service_test/source/source_files.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "harness/document/text_files.h"
#include "importers/settings.h"
#include "reports/plain_text.h"
#include "scenarios/effects/plan/effects_file.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

namespace fs = std::filesystem;

/// `path` is relative to the project.
bool is_in_library(const std::string& path) {
  return config::has_match(path, R"((^|/)(node_modules|vendor|\w+-packages|pkg/mod|\.[^/]+)(/|$))");
}

/// Empty if `path` is not in `folder`.
fs::path path_within(const fs::path& path, const fs::path& folder) {
  const auto relative = path.lexically_normal().lexically_relative(folder);
  return relative.empty() || *relative.begin() == ".." ? fs::path() : relative;
}

}  // namespace

SourceFiles::SourceFiles(fs::path project, Value program)
    : project_(std::move(project)), program_(std::move(program)) {}

std::optional<SourceLine> SourceFiles::own_frame(const std::vector<std::string>& frames) {
  std::optional<SourceLine> own;
  for (const auto& frame : frames) {
    const auto colon = frame.rfind(':');
    const auto path = frame.substr(0, colon);
    const auto line = parse_number<std::int64_t>(frame.substr(colon + 1));
    if (!found_.contains(path)) found_[path] = find(path);
    if (!line || found_.at(path).empty()) continue;
    if (!own) {
      own = {found_.at(path), *line};
    } else if (own->file != found_.at(path) || own->line != *line) {
      own->caller = format("{}:{}", found_.at(path), *line);
      break;
    }
  }
  return own;
}

std::string SourceFiles::find(const std::string& path) {
  if (const auto installed = config::captured(path, R"(-packages/(.+))"); !installed.empty())
    return find_by_ending(installed);
  if (!path.starts_with('/'))
    return path.ends_with(".go") ? find_in_go_module(path) : find_by_ending(path);
  // The deepest mount covers the others.
  fs::path local = path;
  std::size_t depth = 0;
  for (const auto& mount : effects::inner_table(program_, "mounts").entries()) {
    const auto inside = path_within(path, mount.key);
    if (inside.empty() || mount.key.size() < depth) continue;
    depth = mount.key.size();
    local = inside == "." ? fs::path(mount.value.text()) : mount.value.text() / inside;
  }
  for (const auto& root : {project_, fs::path(effects::text_at(program_, "directory"))}) {
    const auto inside = path_within(local, root);
    if (!inside.empty() && !is_in_library(inside) && config::is_file(local))
      return local.lexically_normal();
  }
  if (path.ends_with(".go")) return find_in_go_module(path);
  // An image has its own copy, in a folder such as /app.
  const auto below_top = config::captured(path, "^/[^/]+/(.+)");
  return program_.find("image") == nullptr || is_in_library(below_top) ? ""
                                                                       : find_by_ending(below_top);
}

// Several services of one project may have the same file. The one nearest to the program is its own.
std::string SourceFiles::find_by_ending(const std::string& ending) {
  const auto directory = effects::text_at(program_, "directory") + "/";
  std::string best;
  std::pair<std::ptrdiff_t, std::ptrdiff_t> best_rank;
  const auto [first, last] = index().equal_range(fs::path(ending).filename());
  for (auto each = first; each != last; ++each) {
    const auto path = each->second.string();
    const std::pair rank(std::ranges::mismatch(path, directory).in1 - path.begin(),
                         -std::ssize(path));
    if (!path.ends_with("/" + ending) || (!best.empty() && rank <= best_rank)) continue;
    best = path;
    best_rank = rank;
  }
  return best;
}

// `go build -trimpath` begins with the module's name. Otherwise it was built in another folder.
std::string SourceFiles::find_in_go_module(const std::string& path) {
  // Go's own packages, as in /usr/local/go/src/net/http/server.go, have no dot in their first name.
  if (is_in_library(path) || config::has_match(path, R"(/go[^/]*/(?:.*/)?src/[a-z]+/)")) return {};
  const auto [first, last] = index().equal_range("go.mod");
  for (auto slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1)) {
    for (auto each = first; each != last; ++each) {
      Problems ignored("");
      const auto file = each->second.parent_path() / path.substr(slash + 1);
      if (!config::is_file(file)) continue;
      const auto name = config::captured(read_text_file(each->second, ignored).value_or(""),
                                         R"((?m)^module\s+"?([^\s"]+))");
      if (path.starts_with('/') || path.substr(0, slash) == name) return file;
    }
  }
  return {};
}

const std::multimap<std::string, fs::path>& SourceFiles::index() {
  constexpr std::size_t most = 200'000;  // chosen: the project may be a home folder
  if (by_name_) return *by_name_;
  by_name_.emplace();
  std::error_code error;
  std::vector<fs::path> files;
  fs::recursive_directory_iterator entry(project_, fs::directory_options::skip_permission_denied,
                                         error);
  for (; !error && entry != end(entry) && files.size() < most; entry.increment(error)) {
    if (is_in_library(entry->path().filename())) {
      entry.disable_recursion_pending();
    } else {
      files.push_back(entry->path());
    }
  }
  std::ranges::sort(files);
  for (const auto& file : files) by_name_->emplace(file.filename(), file);
  return *by_name_;
}

std::vector<std::string> code_around(const SourceLine& source) {
  constexpr std::int64_t context = 4;
  Problems ignored("");
  std::istringstream text(read_text_file(source.file, ignored).value_or(""));
  std::vector<std::string> lines;
  std::int64_t number = 0;
  for (std::string line; std::getline(text, line) && ++number <= source.line + context;) {
    if (line.ends_with('\r')) line.pop_back();
    if (number >= source.line - context)
      lines.push_back(
          format("{:>4}  {}", number, report::readable(config::replaced(line, "\t", "    "))));
  }
  return lines;
}

}  // namespace logquake::scenario::service_test
