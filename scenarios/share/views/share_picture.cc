#include "scenarios/share/views/share_picture.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <utility>

#include "models/broker/share_facts.h"

namespace logquake::scenario {
namespace {

class SharePicture final : public PictureSource {
 public:
  void on_event(const sim::TraceEvent& event) override {
    if (const auto* updated = event.as<kafka::ShareGroupUpdated>()) {
      for (const auto& each : updated->members)
        nodes_[each.member] = each.client_host.substr(each.client_host.find('/') + 1);
    } else if (const auto* loaded = event.as<kafka::SharePartitionLoaded>()) {
      auto& shown = partitions_[{loaded->group, loaded->partition}];
      shown.leader = {loaded->broker, loaded->load};
      shown.start = loaded->start_offset;
      // The new leader knows nothing of the old one's locks.
      std::erase_if(shown.records, [](const auto& each) { return each.second.ended_by.empty(); });
    } else if (const auto* moved = event.as<kafka::ShareStartMoved>()) {
      if (auto* shown = led(*moved)) shown->start = moved->start_offset;
    } else if (const auto* acquired = event.as<kafka::ShareRecordsAcquired>()) {
      for (auto offset = acquired->offset;
           led(*acquired) != nullptr && offset <= acquired->last_offset; ++offset)
        led(*acquired)->records[offset] = {acquired->member, acquired->delivery_count, event.at};
    } else if (const auto* settled = event.as<kafka::ShareRecordsSettled>()) {
      if (auto* shown = led(*settled)) settle(*shown, *settled, event.at);
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [key, shown] : partitions_) {
      picture::Card card{.subject = picture::Subject::groups,
                         .row = key.first,
                         .kind = "queue",
                         .title = Phrase("share group {}", key.first),
                         .name = to_string(key.second),
                         .note = Phrase("start offset {}", shown.start)};
      // It shows the end of the log, and the earlier records that had trouble or are still open.
      for (std::size_t later = 0;
           const auto& [offset, record] : shown.records | std::views::reverse) {
        if (card.items.size() < most_shown && (later++ < latest_shown || !record.is_plain()))
          card.items.push_back(item_of(offset, record));
      }
      std::ranges::reverse(card.items);
      picture.outline += format(" {}", shown.archived);
      picture.cards[format("share {} {}", key.first, key.second)] = std::move(card);
    }
  }

 private:
  static constexpr std::size_t latest_shown = 4;
  static constexpr std::size_t most_shown = 8;
  struct Delivery {
    std::string member;
    std::int32_t count = 0;
    Instant at{};
    std::string ended_by{};
    bool is_final = false;

    bool is_plain() const { return count == 1 && ended_by == kafka::settled_by::accept; }
  };
  struct Shown {
    std::pair<kafka::BrokerId, std::int64_t> leader;
    std::int64_t start = 0;
    std::int64_t archived = 0;
    std::map<std::int64_t, Delivery> records;
  };

  template <class Fact>
  Shown* led(const Fact& fact) {
    const auto found = partitions_.find({fact.group, fact.partition});
    return found != partitions_.end() && found->second.leader == std::pair(fact.broker, fact.load)
               ? &found->second
               : nullptr;
  }

  static void settle(Shown& shown, const kafka::ShareRecordsSettled& fact, Instant now) {
    auto& records = shown.records;
    for (auto at = records.lower_bound(fact.offset);
         at != records.end() && at->first <= fact.last_offset; ++at)
      at->second = {at->second.member, at->second.count, now, fact.why, fact.is_final};
    if (fact.is_final && fact.why != kafka::settled_by::accept) ++shown.archived;
    std::erase_if(records, [&records](const auto& each) {
      return each.second.ended_by == kafka::settled_by::gap ||
             (each.second.is_plain() &&
              each.first + std::int64_t{most_shown} < records.rbegin()->first);
    });
  }

  picture::Item item_of(std::int64_t offset, const Delivery& record) {
    using enum picture::Tone;
    const auto& node = nodes_[record.member];
    const auto [text, tone] = record.ended_by.empty()
                                  ? std::pair(Phrase("locked for {}", node), waiting)
                              : record.ended_by == kafka::settled_by::accept
                                  ? std::pair(Phrase("accepted by {}", node), good)
                              : record.is_final ? std::pair(Phrase("archived"), warning)
                                                : std::pair(Phrase("available again"), waiting);
    return {.prefix = format("{}", offset),
            .text = text,
            .flag = record.count > 1 ? Phrase("delivery {}", record.count) : Phrase(),
            .tone = tone,
            .at = record.at};
  }

  std::map<std::pair<std::string, kafka::TopicPartition>, Shown> partitions_;
  std::map<std::string, std::string> nodes_;  // by member
};

}  // namespace

std::unique_ptr<PictureSource> share_picture() { return std::make_unique<SharePicture>(); }

}  // namespace logquake::scenario
