// How faults are described in output. These texts are not hashed, so they can be reworded freely;
// reports/page/src/faults.ko.json translates them.
#include <string>
#include <string_view>
#include <variant>

#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/fault.h"
#include "sim/faults/fault_context.h"

namespace logquake::sim {
namespace {

// "all broker" is "every broker node"; names and roles stay as they are.
std::string target_text(const Target& target) {
  constexpr std::string_view all = "all ";
  if (target == "*") return "every node";
  return target.starts_with(all) ? format("every {} node", target.substr(all.size())) : target;
}

template <class LinkFault>
std::string direction_text(const LinkFault& fault) {
  return format("from {} to {}", target_text(fault.from), target_text(fault.to));
}

std::string files_text(const Target& node, const PathPattern& path) {
  return format("{}on {}", path.is_any() ? "" : format("of {} ", path.glob), target_text(node));
}

// "the next 2 fsyncs of data/*.log on broker-1".
template <class DiskFault>
std::string disk_calls_text(std::string_view call, const DiskFault& fault) {
  const auto files = files_text(fault.node, fault.path);
  if (fault.count > 1) return format("the next {} {}s {}", fault.count, call, files);
  const bool is_every = fault.count == 0 && fault.duration > Duration::zero();
  return format("{} {} {}", is_every ? "every" : "the next", call, files);
}

// One overload for each kind whose hashed text is not fit for output; without the duration.
struct FaultDescription {
  static std::string of(const PowerLoss& fault) {
    if (fault.fate != PowerFate::suffix) return fault.sentence();
    return PowerLoss{fault.node, fault.nodes}.sentence() + " and the tail of the unsynced pages";
  }
  static std::string of(const Resume& fault) { return target_text(fault.node) + " resumes"; }
  static std::string of(const SlowCpu& fault) {
    return format("slow CPU: threads on {} wake up {} late", target_text(fault.node),
                  to_text(fault.by));
  }
  static std::string of(const WipeDisk& fault) {
    return format("disk loss: {} loses power and its disk is wiped", target_text(fault.node));
  }
  static std::string of(const RestoreDisk& fault) {
    return format("disk rollback: {} loses power and its disk is restored from a snapshot",
                  target_text(fault.node));
  }

  static std::string of(const Stall& fault) {
    return format("network stall: packets {} are held back", direction_text(fault));
  }
  static std::string of(const SilentDrop& fault) {
    return format("network partition: packets {} are dropped", direction_text(fault));
  }
  static std::string of(const Slow& fault) {
    return format("network delay: messages {} take {} longer", direction_text(fault),
                  to_text(fault.by));
  }
  static std::string of(const Break& fault) {
    return format("connection reset: the connections between {} and {} break",
                  target_text(fault.from), target_text(fault.to));
  }
  static std::string of(const OddLatency& fault) {
    return format("network delay: messages {} take {}", direction_text(fault),
                  sentence_of(fault.latency));
  }
  static std::string of(const NarrowWire& fault) {
    return format("bandwidth limit: {} bytes/s {}, with a buffer of {} bytes",
                  fault.bytes_per_second, direction_text(fault), fault.buffer_bytes);
  }
  static std::string of(const RefuseConnects& fault) {
    return format("new connections {} are refused", direction_text(fault));
  }
  static std::string of(const LoseReply& fault) {
    return format("lost response: the connection breaks on the next {} {}",
                  fault.count == 1 ? "response" : format("{} responses", fault.count),
                  direction_text(fault));
  }
  static std::string of(const Swizzle& fault) {
    return format("rolling network stall: {} may be cut off in turn, {} apart",
                  target_text(fault.node), to_text(fault.gap));
  }

  static std::string of(const Isolate& fault) {
    return format("network partition: {} is isolated", target_text(fault.node));
  }
  static std::string of(const Split& fault) {
    return format("network partition between {} and the other nodes", joined(fault.side));
  }
  static std::string of(const OneWay& fault) {
    return format("one-way network partition: {} can {}", target_text(fault.node),
                  fault.flow == Flow::inbound ? "send but not receive" : "receive but not send");
  }
  static std::string of(const MajoritiesRing& fault) {
    return format("network partition: {} sees a different majority", target_text(fault.among));
  }
  static std::string of(const Bridge& fault) {
    return format("network partition: {} reaches only its own half and {}",
                  target_text(fault.among), target_text(fault.node));
  }
  static std::string of(const HubOnly& fault) {
    return format("network partition: {} reaches no peer but {}", target_text(fault.among),
                  target_text(fault.node));
  }
  static std::string of(const Flapping& fault) {
    return format("flapping network partition between {} and the other nodes, every {}",
                  joined(fault.side), to_text(fault.period));
  }

  static std::string of(const DatagramLoss& fault) {
    return format("packet loss: {} of the datagrams {} are dropped", to_string(fault.chance),
                  direction_text(fault));
  }
  static std::string of(const DatagramDuplication& fault) {
    return format("packet duplication: {} of the datagrams {} arrive twice",
                  to_string(fault.chance), direction_text(fault));
  }
  static std::string of(const DatagramReordering& fault) {
    return format("packet reordering: {} of the datagrams {} arrive up to {} late",
                  to_string(fault.chance), direction_text(fault), to_text(fault.by));
  }
  static std::string of(const DatagramCorruption& fault) {
    return format("packet corruption: {} of the datagrams {} are damaged", to_string(fault.chance),
                  direction_text(fault));
  }

  static std::string of(const FailSync& fault) {
    return "disk I/O error in " + disk_calls_text("fsync", fault);
  }
  static std::string of(const FailWrite& fault) {
    return "disk I/O error in " + disk_calls_text("write", fault);
  }
  static std::string of(const DiskFull& fault) {
    return format("disk full: writes on {} fail", target_text(fault.node));
  }
  static std::string of(const SlowDisk& fault) {
    return format("slow disk: each fsync on {} takes {} longer", target_text(fault.node),
                  to_text(fault.by));
  }
  static std::string of(const StallDisk& fault) {
    return format("disk stall: fsync on {} blocks", target_text(fault.node));
  }
  static std::string of(const TornWrite& fault) {
    return "torn write in " + disk_calls_text("fsync", fault);
  }
  static std::string of(const BitRot& fault) {
    return format("disk corruption: {} in the synced data {}",
                  fault.count == 1 ? "a bit flips" : format("{} bits flip", fault.count),
                  files_text(fault.node, fault.path));
  }
  static std::string of(const LostWrite& fault) {
    return "lost write: a page is silently dropped in " + disk_calls_text("fsync", fault);
  }
  static std::string of(const MisdirectedWrite& fault) {
    return "misdirected write: a page goes to the wrong place in " +
           disk_calls_text("fsync", fault);
  }

  static std::string of(const ClockStep& fault) {
    return format("clock skew: the wall clock of {} jumps by {}", target_text(fault.node),
                  to_text(fault.by));
  }
  static std::string of(const ClockDrift& fault) {
    return format("clock skew: the clocks of {} drift by {} ppm", target_text(fault.node),
                  fault.ppm);
  }
  static std::string of(const ClockOffset& fault) {
    const bool is_behind = fault.by < Duration::zero();
    return format("clock skew: the wall clock of {} is {} {}", target_text(fault.node),
                  to_text(is_behind ? -fault.by : fault.by), is_behind ? "behind" : "ahead");
  }
  static std::string of(const ClockSmear& fault) {
    return format("clock skew: the wall clock of {} moves by {} over {}", target_text(fault.node),
                  to_text(fault.by), to_text(fault.over));
  }

  static std::string of(const HealAll&) { return "all faults heal"; }
};

}  // namespace

std::string sentence_of(const Fault& fault) {
  const auto ending = lasting(duration_of(fault).value_or(Duration::zero()));
  return std::visit(
      [&](const auto& kind) -> std::string {
        if constexpr (requires { FaultDescription::of(kind); }) {
          return FaultDescription::of(kind) + ending;
        } else {
          return kind.sentence();
        }
      },
      fault);
}

}  // namespace logquake::sim
