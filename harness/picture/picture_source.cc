#include "harness/picture/picture_source.h"

#include <algorithm>
#include <utility>

#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario::picture {

std::string wire_key(std::string_view one, std::string_view other) {
  return format("{} {}", std::min(one, other), std::max(one, other));
}

bool is_cut(const Picture& picture, std::string_view one, std::string_view other) {
  const auto wire = picture.wires.find(wire_key(one, other));
  return wire != picture.wires.end() && wire->second.is_cut;
}

bool is_running(const Picture& picture, const std::string& node) {
  const auto found = picture.nodes.find(node);
  return found != picture.nodes.end() && found->second.state == "up";
}

void add_role(Picture& picture, const std::string& node, Phrase role) {
  const auto found = picture.nodes.find(node);
  if (found != picture.nodes.end()) found->second.roles.push_back(std::move(role));
}

void add_span(std::vector<Span>& spans, const Span& next) {
  if (!spans.empty() && spans.back().last + 1 == next.first && spans.back().epoch == next.epoch &&
      spans.back().mark == next.mark) {
    spans.back().last = next.last;
  } else {
    spans.push_back(next);
  }
}

void shorten(std::vector<Span>& spans) {
  constexpr std::int64_t most = 40;  // Chosen: a wide screen has fewer cells.
  auto old = std::ssize(spans) - most;
  std::int64_t harms = 0;
  std::erase_if(spans, [&](const Span& span) {
    const bool is_harm =
        span.mark == Mark::lost || span.mark == Mark::duplicate || span.mark >= Mark::repeated;
    return old-- > 0 && (!is_harm || ++harms > most);
  });
}

std::string excerpt(std::string_view text, std::size_t columns) {
  constexpr std::size_t longest_character = 4;
  return report::clipped(report::readable(text.substr(0, (columns + 1) * longest_character)),
                         columns);
}

std::string value_excerpt(std::string_view value) {
  const bool is_timestamp =
      value.size() >= 19 && value[4] == '-' && value[7] == '-' && value[13] == ':';
  return excerpt(is_timestamp ? value.substr(11, 8) : value);
}

Phrase clock_text(Instant at) {
  const auto tenths = (at.time_since_epoch() + 50ms) / 100ms;
  return Phrase("{} s", format("{}.{}", tenths / 10, tenths % 10));
}

void RecentItems::add(Item item) {
  items_.push_back(std::move(item));
  if (items_.size() <= most_) return;
  items_.pop_front();
  ++dropped_;
}

Item* RecentItems::waiting(std::string_view key) {
  const auto found = std::ranges::find_if(
      items_, [key](const Item& item) { return item.key == key && item.tone == Tone::waiting; });
  return found == items_.end() ? nullptr : &*found;
}

void RecentItems::interrupt() {
  for (auto& item : items_) {
    if (item.tone != Tone::waiting) continue;
    item.flag = Phrase("interrupted");
    item.tone = Tone::warning;
  }
}

Card RecentItems::in(Card card) const {
  card.items.assign(items_.begin(), items_.end());
  card.more = dropped_;
  return card;
}

}  // namespace logquake::scenario::picture
