#include "sim/base/suggestion.h"

#include <algorithm>
#include <array>

#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake {
namespace {
// Names longer than this are compared by their beginnings only: the table below is quadratic.
constexpr std::size_t longest_compared = 128;

/// Whether `name` is made of whole words of `known`: "crash" of "process_crash", "skip-truncation"
/// of "replica.skip-truncation".
bool is_part_of(std::string_view name, std::string_view known) {
  const auto ends_a_word = [known](std::size_t at) {
    return at >= known.size() || known[at] == '.' || known[at] == '_' || known[at] == '-';
  };
  for (auto at = known.find(name); at != std::string_view::npos; at = known.find(name, at + 1)) {
    if ((at == 0 || ends_a_word(at - 1)) && ends_a_word(at + name.size())) return true;
  }
  return false;
}

/// At least so many edits lie between two names: one adds, takes away or replaces a single letter,
/// and a swap changes none. Letters that share their last bits count as the same.
std::size_t fewest_edits(std::string_view left, std::string_view right) {
  std::array<int, 64> surplus{};
  for (const char letter : left) ++surplus[static_cast<unsigned char>(letter) % surplus.size()];
  for (const char letter : right) --surplus[static_cast<unsigned char>(letter) % surplus.size()];
  std::size_t more = 0;
  std::size_t fewer = 0;
  for (const int count : surplus) {
    more += static_cast<std::size_t>(std::max(count, 0));
    fewer += static_cast<std::size_t>(std::max(-count, 0));
  }
  return std::max(more, fewer);
}

}  // namespace

std::size_t edit_distance(std::string_view left, std::string_view right) {
  const auto width = right.size() + 1;
  std::vector<std::size_t> before_last(width);
  std::vector<std::size_t> last(width);
  std::vector<std::size_t> row(width);
  for (std::size_t column = 0; column < width; ++column) last[column] = column;
  for (std::size_t at = 1; at <= left.size(); ++at) {
    row[0] = at;
    for (std::size_t column = 1; column < width; ++column) {
      const std::size_t replaced = left[at - 1] == right[column - 1] ? 0 : 1;
      row[column] = std::min({last[column] + 1, row[column - 1] + 1, last[column - 1] + replaced});
      if (at > 1 && column > 1 && left[at - 1] == right[column - 2] &&
          left[at - 2] == right[column - 1]) {
        row[column] = std::min(row[column], before_last[column - 2] + 1);
      }
    }
    std::swap(before_last, last);
    std::swap(last, row);
  }
  return last[width - 1];
}

std::optional<std::string> nearest(std::string_view name, const std::vector<std::string>& known) {
  const auto wanted = name.substr(0, longest_compared);
  std::optional<std::string> best;
  std::size_t best_distance = 0;
  for (const auto& candidate : known) {
    const auto compared = std::string_view(candidate).substr(0, longest_compared);
    const auto allowed = std::max<std::size_t>(1, std::max(wanted.size(), compared.size()) / 3);
    const bool completes =
        wanted.size() >= 3 && (compared.starts_with(wanted) || is_part_of(wanted, compared));
    // Most of hundreds of names are too far away by their letters alone, which costs far less.
    const auto fewest = fewest_edits(wanted, compared);
    if ((fewest > allowed && !completes) || (best && fewest >= best_distance)) continue;
    const auto distance = edit_distance(wanted, compared);
    if (distance > allowed && !completes) continue;
    if (!best || distance < best_distance) {
      best = candidate;
      best_distance = distance;
    }
  }
  return best;
}

std::string quoted_list(const std::vector<std::string>& names) {
  std::string text;
  for (const auto& name : names) text += format("{}\"{}\"", text.empty() ? "" : ", ", name);
  return text;
}

Phrase suggested(std::string_view name, const std::vector<std::string>& known,
                 std::size_t most_listed) {
  if (const auto near = nearest(name, known)) return Phrase("; did you mean \"{}\"?", *near);
  if (known.empty() || known.size() > most_listed) return {};
  return known.size() == 1 ? Phrase("; expected {}", quoted_list(known))
                           : Phrase("; expected one of {}", quoted_list(known));
}

std::string suggestion(std::string_view name, const std::vector<std::string>& known,
                       std::size_t most_listed) {
  return suggested(name, known, most_listed);
}

}  // namespace logquake
