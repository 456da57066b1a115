#include "commands/play/casting.h"

#include <algorithm>
#include <vector>

#include "harness/scenario/fault_words.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> unnamed_nodes(const picture::Picture& now, const std::string& group,
                                       const auto& is_named) {
  std::vector<std::string> nodes;
  for (const auto& [name, node] : now.nodes) {
    if (node.group == group && !is_named(name)) nodes.push_back(name);
  }
  std::ranges::stable_sort(nodes, std::ranges::greater(),
                           [&now](const auto& name) { return now.nodes.at(name).precedence; });
  return nodes;
}

}  // namespace

std::string Casting::translated(const std::string& words, const picture::Picture& now) {
  const auto is_taken = [this](const std::string& node) {
    return std::ranges::any_of(successors_,
                               [&node](const auto& each) { return each.second == node; });
  };
  auto parts = words_of(words);
  const auto before = parts;
  for (auto& word : parts) {
    const auto role = former_.find(word);
    if (role == former_.end()) continue;
    if (!successors_.contains(word)) {
      const auto nodes = unnamed_nodes(now, role->second.group, is_taken);
      const auto rank = static_cast<std::size_t>(role->second.rank);
      // Without a node for the role, the step is refused under a name that says so.
      successors_[word] =
          nodes.empty() ? "another-" + role->second.group : nodes[std::min(rank, nodes.size() - 1)];
    }
    word = successors_.at(word);
  }
  return parts == before ? words : line_of_words(parts);
}

void Casting::note(const std::string& words, const picture::Picture& now) {
  for (const auto& word : words_of(words)) {
    const auto node = now.nodes.find(word);
    if (node == now.nodes.end() || roles_.contains(word)) continue;
    const auto nodes = unnamed_nodes(now, node->second.group,
                                     [this](const auto& name) { return roles_.contains(name); });
    roles_[word] = {node->second.group, std::ranges::find(nodes, word) - nodes.begin()};
  }
}

}  // namespace logquake::scenario
