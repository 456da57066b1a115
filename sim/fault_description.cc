// How faults are described in output. These texts are not hashed, so they can be reworded freely;
// reports/locales translates them.
#include <string>
#include <string_view>
#include <variant>

#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/fault.h"

namespace logquake::sim {
namespace {

// "all broker" is "every broker node"; names and roles stay as they are.
Phrase target_text(const Target& target) {
  constexpr std::string_view all = "all ";
  if (target == "*") return Phrase("every node");
  return target.starts_with(all) ? Phrase("every {} node", target.substr(all.size()))
                                 : Phrase(target);
}

template <class LinkFault>
Phrase direction_text(const LinkFault& fault) {
  return Phrase("from {} to {}", target_text(fault.from), target_text(fault.to));
}

Phrase files_text(const Target& node, const PathPattern& path) {
  return path.is_any() ? Phrase("on {}", target_text(node))
                       : Phrase("of {} on {}", path.glob, target_text(node));
}

// "the next 2 fsyncs of data/*.log on broker-1".
template <class DiskFault>
Phrase disk_calls_text(const Phrase& call, const DiskFault& fault) {
  const auto files = files_text(fault.node, fault.path);
  if (fault.count > 1) return Phrase("the next {} {}s {}", fault.count, call, files);
  const bool is_every = fault.count == 0 && fault.duration > Duration::zero();
  return is_every ? Phrase("every {} {}", call, files) : Phrase("the next {} {}", call, files);
}

// One overload for each kind whose hashed text is not fit for output; without the duration.
struct FaultDescription {
  static Phrase of(const PowerLoss& fault) {
    if (fault.fate != PowerFate::suffix) return fault.sentence();
    return Phrase("{} and the tail of the unsynced pages",
                  PowerLoss{fault.node, fault.nodes}.sentence());
  }
  static Phrase of(const Resume& fault) { return Phrase("{} resumes", target_text(fault.node)); }
  static Phrase of(const SlowCpu& fault) {
    return Phrase("slow CPU: threads on {} wake up {} late", target_text(fault.node), fault.by);
  }
  static Phrase of(const WipeDisk& fault) {
    return Phrase("disk loss: {} loses power and its disk is wiped", target_text(fault.node));
  }
  static Phrase of(const RestoreDisk& fault) {
    return Phrase("disk rollback: {} loses power and its disk is restored from a snapshot",
                  target_text(fault.node));
  }

  static Phrase of(const Stall& fault) {
    return Phrase("network stall: packets {} are held back", direction_text(fault));
  }
  static Phrase of(const SilentDrop& fault) {
    return Phrase("network partition: packets {} are dropped", direction_text(fault));
  }
  static Phrase of(const Slow& fault) {
    return Phrase("network delay: messages {} take {} longer", direction_text(fault), fault.by);
  }
  static Phrase of(const Break& fault) {
    return Phrase("connection reset: the connections between {} and {} break",
                  target_text(fault.from), target_text(fault.to));
  }
  static Phrase of(const OddLatency& fault) {
    return Phrase("network delay: messages {} take {}", direction_text(fault),
                  sentence_of(fault.latency));
  }
  static Phrase of(const NarrowWire& fault) {
    return Phrase("bandwidth limit: {} bytes/s {}, with a buffer of {} bytes",
                  fault.bytes_per_second, direction_text(fault), fault.buffer_bytes);
  }
  static Phrase of(const RefuseConnects& fault) {
    return Phrase("new connections {} are refused", direction_text(fault));
  }
  static Phrase of(const LoseReply& fault) {
    return Phrase("lost response: the connection breaks on the next {} {}",
                  fault.count == 1 ? Phrase("response") : Phrase("{} responses", fault.count),
                  direction_text(fault));
  }
  static Phrase of(const Swizzle& fault) {
    return Phrase("rolling network stall: {} may be cut off in turn, {} apart",
                  target_text(fault.node), fault.gap);
  }

  static Phrase of(const Isolate& fault) {
    return Phrase("network partition: {} is isolated", target_text(fault.node));
  }
  static Phrase of(const Split& fault) {
    return Phrase("network partition between {} and the other nodes", joined(fault.side));
  }
  static Phrase of(const OneWay& fault) {
    return Phrase("one-way network partition: {} can {}", target_text(fault.node),
                  fault.flow == Flow::inbound ? Phrase("send but not receive")
                                              : Phrase("receive but not send"));
  }
  static Phrase of(const MajoritiesRing& fault) {
    return Phrase("network partition: {} sees a different majority", target_text(fault.among));
  }
  static Phrase of(const Bridge& fault) {
    return Phrase("network partition: {} reaches only its own half and {}",
                  target_text(fault.among), target_text(fault.node));
  }
  static Phrase of(const HubOnly& fault) {
    return Phrase("network partition: {} reaches no peer but {}", target_text(fault.among),
                  target_text(fault.node));
  }
  static Phrase of(const Flapping& fault) {
    return Phrase("flapping network partition between {} and the other nodes, every {}",
                  joined(fault.side), fault.period);
  }

  static Phrase of(const DatagramLoss& fault) {
    return Phrase("packet loss: {} of the datagrams {} are dropped", to_string(fault.chance),
                  direction_text(fault));
  }
  static Phrase of(const DatagramDuplication& fault) {
    return Phrase("packet duplication: {} of the datagrams {} arrive twice",
                  to_string(fault.chance), direction_text(fault));
  }
  static Phrase of(const DatagramReordering& fault) {
    return Phrase("packet reordering: {} of the datagrams {} arrive up to {} late",
                  to_string(fault.chance), direction_text(fault), fault.by);
  }
  static Phrase of(const DatagramCorruption& fault) {
    return Phrase("packet corruption: {} of the datagrams {} are damaged", to_string(fault.chance),
                  direction_text(fault));
  }

  static Phrase of(const FailSync& fault) {
    return Phrase("disk I/O error in {}", disk_calls_text("fsync", fault));
  }
  static Phrase of(const FailWrite& fault) {
    return Phrase("disk I/O error in {}", disk_calls_text(Phrase("write"), fault));
  }
  static Phrase of(const DiskFull& fault) {
    return Phrase("disk full: writes on {} fail", target_text(fault.node));
  }
  static Phrase of(const SlowDisk& fault) {
    return Phrase("slow disk: each fsync on {} takes {} longer", target_text(fault.node), fault.by);
  }
  static Phrase of(const StallDisk& fault) {
    return Phrase("disk stall: fsync on {} blocks", target_text(fault.node));
  }
  static Phrase of(const TornWrite& fault) {
    return Phrase("torn write in {}", disk_calls_text("fsync", fault));
  }
  static Phrase of(const BitRot& fault) {
    return Phrase("disk corruption: {} in the synced data {}",
                  fault.count == 1 ? Phrase("a bit flips") : Phrase("{} bits flip", fault.count),
                  files_text(fault.node, fault.path));
  }
  static Phrase of(const LostWrite& fault) {
    return Phrase("lost write: a page is silently dropped in {}", disk_calls_text("fsync", fault));
  }
  static Phrase of(const MisdirectedWrite& fault) {
    return Phrase("misdirected write: a page goes to the wrong place in {}",
                  disk_calls_text("fsync", fault));
  }

  static Phrase of(const ClockStep& fault) {
    return Phrase("clock skew: the wall clock of {} jumps by {}", target_text(fault.node),
                  fault.by);
  }
  static Phrase of(const ClockDrift& fault) {
    return Phrase("clock skew: the clocks of {} drift by {} ppm", target_text(fault.node),
                  fault.ppm);
  }
  static Phrase of(const ClockOffset& fault) {
    const bool is_behind = fault.by < Duration::zero();
    return Phrase("clock skew: the wall clock of {} is {} {}", target_text(fault.node),
                  is_behind ? -fault.by : fault.by, is_behind ? Phrase("behind") : Phrase("ahead"));
  }
  static Phrase of(const ClockSmear& fault) {
    return Phrase("clock skew: the wall clock of {} moves by {} over {}", target_text(fault.node),
                  fault.by, fault.over);
  }

  static Phrase of(const HealAll&) { return Phrase("all faults heal"); }
};

}  // namespace

Phrase sentence_of(const Fault& fault) {
  return std::visit(
      [length = duration_of(fault).value_or(Duration::zero())](const auto& kind) -> Phrase {
        if constexpr (requires { FaultDescription::of(kind); }) {
          const auto what = FaultDescription::of(kind);
          return length > Duration::zero() ? Phrase("{} for {}", what, length) : what;
        } else {
          return kind.sentence();
        }
      },
      fault);
}

}  // namespace logquake::sim
