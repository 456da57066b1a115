#include "sim/network/latency.h"

#include "sim/base/phrase.h"
#include "sim/random.h"

namespace logquake::sim {

std::string_view name_of(Distribution distribution) {
  switch (distribution) {
    case Distribution::uniform:
      return "uniform";
    case Distribution::exponential:
      return "exponential";
    case Distribution::bimodal:
      return "bimodal";
  }
  return "?";
}

Duration Latency::draw(Random random) const {
  switch (distribution) {
    case Distribution::uniform:
      return random.between(low, high);
    case Distribution::exponential:
      return low + random.exponential(mean);
    case Distribution::bimodal:
      return random.chance(tail_chance) ? random.between(high, tail) : random.between(low, high);
  }
  return low;
}

Duration Latency::most() const {
  switch (distribution) {
    case Distribution::uniform:
      return high;
    case Distribution::exponential:
      return low + 32 * mean;
    case Distribution::bimodal:
      return tail;
  }
  return low;
}

Phrase sentence_of(const Latency& latency) {
  if (latency.distribution == Distribution::exponential) {
    return Phrase("{} and on the average {} more", latency.low, latency.mean);
  }
  auto body = Phrase("between {} and {}", latency.low, latency.high);
  if (latency.distribution == Distribution::uniform) return body;
  return Phrase("{}, and {} of them up to {}", body, to_string(latency.tail_chance), latency.tail);
}

}  // namespace logquake::sim
