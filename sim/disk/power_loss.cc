#include "sim/disk/power_loss.h"

#include "sim/base/hash.h"
#include "sim/random.h"

namespace logquake::sim {
namespace {

using Fate = PageCache::Fate;

// How the unsynced pages of one file fare.
enum class Manner : std::uint8_t {
  all_kept,
  suffix_lost,
  each_on_its_own,
  all_lost,
  all_torn,
  all_zeroed
};

Manner manner_of(PowerFate fate, std::uint64_t value, bool is_small) {
  switch (fate) {
    case PowerFate::drawn:
      break;
    case PowerFate::kept:
      return Manner::all_kept;
    case PowerFate::lost:
      return Manner::all_lost;
    case PowerFate::torn:
      return Manner::all_torn;
    case PowerFate::suffix:
      return Manner::suffix_lost;
    case PowerFate::zeroed:
      return Manner::all_zeroed;
  }
  // A larger file gets its zeroes where a lost page comes before a kept one.
  if (is_small && keyed_below(mix64(value + 2), 4) == 0) return Manner::all_zeroed;
  return static_cast<Manner>(keyed_below(value, 3));  // of the first three
}

Fate own_fate(std::int64_t page, std::uint64_t value, PowerLossKey key) {
  const auto drawn =
      keyed_below(keyed_value(value, static_cast<std::uint64_t>(page), key.number), 4);
  return drawn < 2 ? Fate::kept : drawn == 2 ? Fate::lost : Fate::torn;
}

}  // namespace

SettledPages settle_power_loss(std::span<const std::int64_t> dirty, std::string_view path,
                               PowerFate fate, PowerLossKey key) {
  const auto value = keyed_value(key.seed, hash64(path), key.number);
  const auto manner = manner_of(fate, value, dirty.size() == 1 && dirty.front() == 0);
  const auto cut = keyed_below(mix64(value), static_cast<std::uint32_t>(dirty.size() + 1));
  SettledPages settled;
  settled.torn_at = static_cast<std::int64_t>(keyed_below(mix64(value + 1), PageCache::page_bytes));
  for (std::size_t at = 0; at < dirty.size(); ++at) {
    switch (manner) {
      case Manner::all_kept:
        settled.fates.push_back(Fate::kept);
        break;
      case Manner::all_lost:
        settled.fates.push_back(Fate::lost);
        break;
      case Manner::all_torn:
        settled.fates.push_back(Fate::torn);
        break;
      case Manner::all_zeroed:
        settled.fates.push_back(Fate::zeroed);
        break;
      case Manner::suffix_lost:
        settled.fates.push_back(at < cut ? Fate::kept : at == cut ? Fate::torn : Fate::lost);
        break;
      case Manner::each_on_its_own:
        settled.fates.push_back(own_fate(dirty[at], value, key));
        break;
    }
  }
  return settled;
}

std::size_t settle_journal(std::size_t open, PowerFate fate, PowerLossKey key) {
  if (fate == PowerFate::kept || fate == PowerFate::zeroed) return open;
  if (open == 0 || fate == PowerFate::lost) return 0;
  const auto value = keyed_value(key.seed, hash64("journal"), key.number);
  return keyed_below(value, static_cast<std::uint32_t>(open + 1));
}

}  // namespace logquake::sim
