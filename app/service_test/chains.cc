#include "app/service_test/chains.h"

#include <algorithm>
#include <set>

#include "app/service_test/markers.h"
#include "harness/document/patterns.h"
#include "scenarios/effects/plan/handed_values.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

using effects::Input;
using effects::Sample;

void add_needed_names(const Sample& sample, std::set<std::string>& names) {
  auto text = format("{} {} {}", sample.path, sample.key, sample.body);
  for (const auto& [name, value] : sample.headers) text += " " + value;
  for (auto& name : effects::value_names_in(text)) names.insert(std::move(name));
}

/// Puts ${id} where the sample names a thing that `creator` makes. False if it names none.
bool refer_to(const Sample& creator, Sample& sample) {
  if (creator.method != "POST") return false;
  const auto collection = config::captured(creator.path, R"(^([^?]*\w)/?(?:\?|$))");
  const auto thing = config::captured(collection, R"(/([A-Za-z]+?)(?:ies|e?s)?$)");
  if (thing.empty()) return false;
  const auto refer = [](std::string& text, const std::string& pattern) {
    const auto found = config::all_matches(text, pattern);
    if (found.empty()) return false;
    const auto size = found.front().groups[1].size();
    text.replace(found.front().end - size, size, "${id}");
    return true;
  };
  return refer(sample.path, format(R"(^\Q{}\E/([\w-]*\d[\w-]*)(?=$|[/?]))", collection)) ||
         refer(sample.body, format(R"re((?i)"{}[ey]?_?id"\s*:\s*"?([\w-]+))re", thing));
}

}  // namespace

std::vector<Sample> providers_of(const Sample& sample, const std::vector<Sample>& earlier) {
  std::set<std::string> needed;
  add_needed_names(sample, needed);
  std::vector<Sample> providers;
  for (auto each = earlier.rbegin(); each != earlier.rend(); ++each) {
    if (std::erase_if(needed, [&each](const auto& name) { return each->values.contains(name); }) ==
        0)
      continue;
    add_needed_names(*each, needed);
    providers.insert(providers.begin(), *each);
  }
  return providers;
}

std::vector<Input> guessed_chains(const Sample& sample, const std::vector<Sample>& earlier) {
  std::vector<Input> chains;
  // The creator alone, and then with the steps between: an order is paid before it is shipped.
  const auto add = [&](const Sample& last, auto creator, const Sample& first, auto follow) {
    Input chain{.sample = last, .preparation = providers_of(first, {earlier.begin(), creator})};
    chain.preparation.push_back(first);
    chains.push_back(chain);
    std::vector later(std::next(creator), earlier.end());
    for (auto& between : later) {
      if (between.method != "DELETE" && follow(between)) chain.preparation.push_back(between);
    }
    if (chain.preparation.size() > chains.back().preparation.size()) chains.push_back(chain);
  };
  for (auto creator = earlier.begin(); creator != earlier.end() && chains.empty(); ++creator) {
    auto referring = sample;
    if (!refer_to(*creator, referring)) continue;
    auto first = *creator;
    first.values["id"] = "id";
    add(referring, creator, first, [&first](Sample& each) { return refer_to(first, each); });
  }
  const auto is_related = [&sample](const Sample& each) {
    return each.method != "DELETE" && each.method != "GET" && share_a_value(each, sample);
  };
  if (const auto first = std::ranges::find_if(earlier, is_related); first != earlier.end())
    add(sample, first, *first, is_related);
  return chains;
}

}  // namespace logquake::scenario::service_test
