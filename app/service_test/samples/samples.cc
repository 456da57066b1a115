#include "app/service_test/samples/samples.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "app/service_test/samples/answers.h"
#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace samples {
namespace {

namespace fs = std::filesystem;

constexpr auto prose_files =
    R"((?i)(\.(md|markdown|mdx|rst|adoc)|readme|(readme|curl|request|command|example|usage|note)[^/]*\.txt)$)";
constexpr auto script_files = R"((?i)(\.(sh|bash|zsh|bat|cmd|ps1|mk|curl)|makefile|justfile)$)";
constexpr auto http_files = R"(\.(http|rest)$)";

bool is_skipped_folder(const fs::path& folder) {
  std::error_code ignored;
  return has_match(
             folder.filename().string(),
             R"(^(\..*|node_modules|venv|site-packages|__pycache__|vendor|build|target|dist|out|obj|store)$)") ||
         fs::exists(folder / "pyvenv.cfg", ignored) || fs::exists(folder / "conda-meta", ignored);
}

/// Relative to `root`. Upper folders come first, and in each its README.
std::vector<std::string> example_paths(const fs::path& root) {
  // Chosen: enough for a repository of several services.
  constexpr std::size_t most_folders = 5000;
  constexpr std::size_t most_files = 2000;
  constexpr int deepest = 8;
  const auto wanted = format(R"({}|{}|{}|\.(json|jsonl|ndjson|avsc|ya?ml)$)", prose_files,
                             script_files, http_files);
  std::vector<std::string> paths;
  std::vector<std::string> folders{""};
  for (std::size_t at = 0; at < std::min(folders.size(), most_folders); ++at) {
    std::set<std::pair<bool, std::string>> names;
    std::error_code error;
    for (fs::directory_iterator entry(root / folders[at], error), end; !error && entry != end;
         entry.increment(error)) {
      const auto name = entry->path().filename().string();
      names.emplace(!lower_case(name).starts_with("readme"), folders[at] + name);
    }
    for (const auto& [is_later, path] : names) {
      if (!fs::is_directory(fs::symlink_status(root / path, error))) {
        if (paths.size() < most_files && has_match(path, wanted)) paths.push_back(path);
      } else if (std::ranges::count(path, '/') < deepest && !is_skipped_folder(root / path)) {
        folders.push_back(path + "/");
      }
    }
  }
  return paths;
}

/// False unless the file is a Postman collection or an OpenAPI document.
bool read_api_description(ExampleFile& file) {
  if (has_match(file.text, R"((?m)(^|")(openapi|swagger)["]?\s*:\s*["']?[23])")) {
    file.found.samples = api_samples(json_or_yaml(file.text), file.name, &file);
    return true;
  }
  if (!has_match(file.text, R"("request"\s*:)")) return false;
  const auto json = connect::json_or_null(file.text);
  if (json.find("info") == nullptr || json.find("item") == nullptr) return false;
  read_postman(file, json);
  return true;
}

void read_sample_json(ExampleFile& file) {
  auto body = trim(file.text);
  if (!connect::parse_json(body)) body = file.line_at(0);  // one record a line
  if (const auto list = connect::json_or_null(body); !elements(list).empty())
    body = to_json_text(elements(list)[0]);
  if (is_payload(connect::json_or_null(body)))
    file.found.samples.push_back({.origin = file.name, .body = body});
}

/// False if neither name nor content tell its kind.
bool read_known_kind(ExampleFile& file) {
  if (has_match(file.name, http_files))
    read_http_file(file);
  else if (has_match(file.name, script_files))
    read_script(file);
  else if (file.name.ends_with(".avsc"))
    read_avro(file);
  else
    return read_kcat_dump(file) || read_api_description(file);
  return true;
}

void read_project_file(ExampleFile& file) {
  if (has_match(file.name, prose_files)) return read_prose(file);
  if (!read_known_kind(file) &&
      has_match(file.name, R"((?i)(sample|example|payload|request).*jsonl?$)") &&
      !has_match(
          file.name,
          R"((?i)response|expected|(config|settings|secret|credential|package|schema|\benv\b)[^/]*$)"))
    read_sample_json(file);
}

std::string compact_body(const Sample& sample) {
  const auto json = connect::parse_json(sample.body);
  return json ? to_json_text(*json) : sample.body;
}

/// A body without a destination also repeats a request or record that has this body.
std::vector<Sample> without_duplicates(const std::vector<Sample>& all) {
  const auto is_bare = [](const Sample& sample) {
    return !sample.is_request() && sample.topic.empty() && sample.avro_schema.empty();
  };
  std::set<std::string> addressed;
  for (const auto& sample : all) {
    if (!is_bare(sample)) addressed.insert(compact_body(sample));
  }
  std::map<std::vector<std::string>, std::set<std::uint16_t>> seen;
  std::vector<Sample> distinct;
  for (const auto& sample : all) {
    const auto body = compact_body(sample);
    if (is_bare(sample) && addressed.contains(body)) continue;
    std::vector key{sample.method, sample.path, sample.topic, sample.key, sample.avro_schema, body};
    for (const auto& [name, source] : sample.values) key.push_back(name);
    auto& ports = seen[key];
    if ((sample.port == 0 && !ports.empty()) || !ports.insert(sample.port).second) continue;
    // A command says more than the prose before it.
    const auto vague = !ports.contains(0) || sample.port == 0
                           ? distinct.end()
                           : std::ranges::find_if(distinct, [&](const Sample& other) {
                               return other.port == 0 && other.method == sample.method &&
                                      other.path == sample.path && compact_body(other) == body;
                             });
    if (vague != distinct.end())
      *vague = sample;
    else
      distinct.push_back(sample);
  }
  return distinct;
}

void read_argument(ExampleFile& file, bool may_be_text) {
  if (read_known_kind(file)) return;
  const auto body = trim(file.text);
  if (body.starts_with('{') || body.starts_with('[')) {
    const auto json = connect::parse_json(body);
    if (json && text_member(*json, "type") == "record" && json->find("fields") != nullptr)
      return read_avro(file);
    if (json) return file.found.samples.push_back({.origin = file.name, .body = body});
    read_sample_json(file);
    if (file.found.samples.empty())
      file.found.skipped.push_back(
          format("{}: invalid JSON: {}", file.name, to_string(json.error())));
  } else if (may_be_text) {
    if (!body.empty()) file.found.samples.push_back({.origin = file.name, .body = body});
  } else if (!file.name.ends_with(".md") && has_match(body, "(?m)^(GET|POST|PUT|PATCH|DELETE) ")) {
    read_http_file(file);
  } else {
    read_prose(file);
  }
}

/// Removes "TOPIC=" from the text, and returns the topic.
std::string take_topic(std::string& text) {
  if (has_match(text, R"((?m)(^|; *|&& *|\$\()curl\s)")) return "";  // an assignment in a script
  auto topic = captured(text, R"(^([\w.-]+)=)");
  if (!topic.empty()) text.erase(0, topic.size() + 1);
  return topic;
}

/// A sample may spell the marker as a command does.
void take_marker_variable(Sample& sample) {
  const auto replace = [](std::string& text) {
    text = rewritten(text, R"(\$(MARKER\b|\{MARKER\}))",
                     [](const Regex::Match&) { return "{marker}"; });
  };
  for (auto* text : {&sample.path, &sample.key, &sample.body}) replace(*text);
  for (auto& [name, value] : sample.headers) replace(value);
}

}  // namespace
}  // namespace samples

FoundSamples samples_in_project(const std::string& folder) {
  constexpr auto most_work = 6 * samples::ReadingBudget::for_one_file;  // chosen: a few seconds
  constexpr std::size_t most_samples = 2000;
  FoundSamples found;
  std::error_code error;
  const auto root = std::filesystem::canonical(folder.empty() ? "." : folder, error);
  if (error) return {.skipped = {format("{}: {}", folder, error.message())}};
  std::int64_t work = 0;
  for (const auto& path : samples::example_paths(root)) {
    if (work > most_work || found.samples.size() > most_samples) {
      found.skipped.push_back(path + ": the search ends here, because the project is too large");
      break;
    }
    samples::ExampleFile file{
        .name = path, .folder = (root / path).parent_path().string(), .root = root.string()};
    auto text = file.read((root / path).string());
    // Large JSON and YAML files are data, or lists of packages.
    if (!text && std::filesystem::is_regular_file(root / path, error) &&
        !config::has_match(path, R"(\.(json|jsonl|ndjson|ya?ml)$)"))
      found.skipped.push_back(path + ": expected a text file of at most 1 MiB in the project");
    if (!text) continue;
    file.text = *std::move(text);
    samples::read_project_file(file);
    samples::settle_values(file);
    work += samples::ReadingBudget::for_one_file - file.budget.left;
    std::ranges::copy_if(file.found.samples, std::back_inserter(found.samples), samples::is_input);
    std::ranges::copy(file.found.skipped, std::back_inserter(found.skipped));
  }
  found.samples = samples::without_duplicates(found.samples);
  samples::sort_by_stage(found.samples);
  return found;
}

Result<std::vector<Sample>> samples_in_argument(const SampleText& given, UnknownVariables unknown) {
  const auto invalid = [](std::string why) {
    return Error{ErrorCode::invalid_argument, std::move(why)};
  };
  samples::ExampleFile file{.name = given.origin,
                            .text = samples::trim(samples::normalized(given.text)),
                            .folder = given.folder,
                            .unknown = unknown};
  const auto path = [&] { return std::filesystem::path(given.folder) / file.text; };
  std::error_code ignored;
  auto topic =
      std::filesystem::is_regular_file(path(), ignored) ? "" : samples::take_topic(file.text);
  const bool is_file =
      std::filesystem::is_regular_file(path(), ignored) ||
      config::has_match(file.text,
                        R"(^[\w./~-]+\.(jsonl?|ndjson|avsc|http|rest|txt|sh|md|ya?ml)$)");
  if (is_file) {
    const auto content = file.read(file.text);
    if (!content) return invalid(given.origin + " " + content.error().message);
    file.name = path();
    file.folder = std::filesystem::path(file.name).parent_path().string();
    file.text = *content;
    if (topic.empty() && !config::has_match(file.name, samples::script_files))
      topic = samples::take_topic(file.text);
  }
  samples::read_argument(file, !topic.empty());
  samples::settle_values(file);
  if (!file.found.skipped.empty()) return invalid(file.found.skipped[0]);
  if (file.found.samples.empty())
    return invalid(file.name +
                   ": expected a curl command with a URL, a JSON record, TOPIC=RECORD, or a file "
                   "with one of these");
  for (auto& sample : file.found.samples) {
    if (!is_file) sample.origin = file.name;
    samples::take_marker_variable(sample);
    if (topic.empty()) continue;
    if (sample.is_request())
      return invalid(format("{}: expected a record for {}, found a request", file.name, topic));
    sample.topic = topic;
  }
  samples::sort_by_stage(file.found.samples);
  return file.found.samples;
}

}  // namespace logquake::scenario::service_test
