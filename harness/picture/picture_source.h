// How a system appears in the playground and in a report. See World::add_picture_sources().
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "harness/picture/picture.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// It changes nothing in the run.
class PictureSource {
 public:
  virtual ~PictureSource() = default;
  /// It must keep the rule of Trace::subscribe_selective().
  virtual void on_event(const sim::TraceEvent& event) = 0;
  /// The film calls it between two instants. The picture has its nodes and wires already.
  virtual void draw(picture::Picture& picture) = 0;
};

class PictureSources : public std::vector<std::unique_ptr<PictureSource>> {};

namespace picture {

/// A card shows at most so many items.
inline constexpr std::size_t most_items = 8;

/// Returns the same key for both orders of the nodes.
std::string wire_key(std::string_view one, std::string_view other);
bool is_cut(const Picture& picture, std::string_view one, std::string_view other);
bool is_running(const Picture& picture, const std::string& node);
/// Does nothing if the picture lacks that node.
void add_role(Picture& picture, const std::string& node, Phrase role);

/// Extends the last span if `next` continues it.
void add_span(std::vector<Span>& spans, const Span& next);
/// Drops the oldest spans of a long list. It keeps some with harm, however old they are.
void shorten(std::vector<Span>& spans);

/// Returns a user's text on one short line.
std::string excerpt(std::string_view text, std::size_t columns = 30);

/// Returns excerpt() of a column's value. Of a timestamp it returns the time of day.
std::string value_excerpt(std::string_view value);
/// Returns the instant as the page's clock shows it.
Phrase clock_text(Instant at);

/// The newest items of a card.
class RecentItems {
 public:
  explicit RecentItems(std::size_t most = most_items) : most_(most) {}
  void add(Item item);
  /// Returns the oldest item with that key that is still waiting, or null.
  Item* waiting(std::string_view key);
  /// Flags each item that is still waiting, because its process has ended.
  void interrupt();
  /// Returns the card with these items.
  Card in(Card card) const;

 private:
  std::size_t most_;
  std::deque<Item> items_;
  std::int64_t dropped_ = 0;
};

}  // namespace picture
}  // namespace logquake::scenario
