#include "conformance/streams/transcript.h"

#include <fstream>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/text_dsl/topology_words.h"
#include "models/streams/topology/test_driver.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::conformance {
namespace {

/// The nodes of each sub-topology, then all stores and internal topics.
std::string names_of(const streams::Topology& topology) {
  std::set<std::string> parts;
  for (const auto& part : topology.sub_topologies()) {
    std::set<std::string> names(part.stores.begin(), part.stores.end());
    for (const auto node : part.nodes) names.insert(topology.nodes()[node].name);
    for (const auto& topic : part.sources) names.insert(topic);
    parts.insert(joined({names.begin(), names.end()}, " "));
  }
  return joined({parts.begin(), parts.end()}, " | ");
}

streams::Data data_in(const std::string& text) {
  return text == "null" ? std::nullopt : streams::Data(text);
}

Status play(streams::TopologyTestDriver& driver, const std::string& input) {
  const auto blank = input.find(' ');
  if (input.starts_with("clock +"))
    return driver.advance_wall_clock_time(std::stoll(input.substr(blank + 2)) * 1ms);
  const auto colon = input.find(':');
  const auto at = input.rfind('@');
  return driver.pipe_input(
      input.substr(0, blank),
      {data_in(input.substr(blank + 1, colon - blank - 1)),
       data_in(input.substr(colon + 1, at - colon - 1)), std::stoll(input.substr(at + 1))});
}

}  // namespace

std::vector<StreamsExample> read_examples(const std::string& path) {
  std::vector<StreamsExample> examples;
  std::ifstream file(path);
  int number = 0;
  for (std::string line; std::getline(file, line);) {
    ++number;
    if (line.starts_with("== "))
      examples.push_back({.name = line.substr(3), .has_cache = line.ends_with(" cached")});
    if (examples.empty() || line.empty() || line.starts_with("== ") || line.starts_with('#'))
      continue;
    auto& example = examples.back();
    if (line.starts_with("names ")) {
      example.names = line.substr(line.find(' ') + 1);
    } else if (const auto arrow = line.find(" -> "); arrow != std::string::npos) {
      example.steps.push_back(
          {number, line.substr(0, line.find_last_not_of(' ', arrow) + 1), line.substr(arrow + 4)});
    } else {
      example.words += line + '\n';
    }
  }
  return examples;
}

std::string difference_of(const StreamsExample& example) {
  const auto told = [&example](const std::string& what) {
    return format("{}\n{}{}", example.name, example.words, what);
  };
  auto topology = streams::topology_in_words(example.words);
  if (!topology) return told(topology.error().message);
  if (const auto names = names_of(*topology); !example.names.empty() && names != example.names)
    return told(format("  real:  {}\n  model: {}", example.names, names));
  streams::TopologyTestDriver driver(std::move(*topology),
                                     {.cache_bytes = example.has_cache ? 10 << 20 : 0});
  for (const auto& step : example.steps) {
    const auto played = play(driver, step.input);
    auto outputs = driver.read_outputs();
    // The real driver keeps no order between topics.
    std::ranges::stable_sort(outputs, {}, &streams::TopologyTestDriver::Output::topic);
    std::vector<std::string> texts;
    for (const auto& [topic, record] : outputs)
      texts.push_back((topic == "out" ? "" : topic + " ") + to_string(record));
    const auto found = !played ? played.error().message : texts.empty() ? "-" : joined(texts, "  ");
    if (found != step.expected)
      return told(format("line {}: {}\n  real:  {}\n  model: {}", step.line, step.input,
                         step.expected, found));
  }
  return {};
}

}  // namespace logquake::conformance
