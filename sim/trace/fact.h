// Facts: what models state about themselves, typed, and the only thing that logs, checkers,
// triggers, reports and fingerprints read.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "sim/base/describe.h"

namespace logquake::sim {

using NodeId = Id<struct NodeTag, std::int32_t>;
/// Numbers everything that happens in a run, kernel events and facts alike; the same whether
/// recorded or not. Zero is "nothing".
using EventId = Id<struct EventTag>;

/// Whom a fact is for: `info` a person following the story, `debug` the protocol, `trace` the
/// kernel, `warn` a fault was injected, `error` a promise was broken.
enum class Level : std::uint8_t { trace, debug, info, warn, error };
std::string_view name_of(Level level);

/// Whose state a fact tells.
struct Subject {
  enum class Kind : std::uint8_t {
    none,     // it tells no state
    machine,  // up, paused or down
    program,  // what runs on a machine tells its own state; `name` is the machine's
    thing,    // of the models; `name` is all there is: "partition orders-0"
  };
  Kind kind = Kind::none;
  std::string name{};

  /// As files and pages have it: "node broker-1", "state of broker-1", "partition orders-0".
  std::string text() const;
  operator std::string() const { return text(); }  // NOLINT: facts say either
};

/// What a fact type looks like:
///
///     struct IsrShrank {
///       static constexpr std::string_view kind = "broker.isr-shrank";   // an interface: stable
///       static constexpr sim::Level level = sim::Level::info;
///       TopicPartition partition;  std::vector<BrokerId> isr;
///       LOGQUAKE_FIELDS(partition, isr);
///       // All optional: for a person (without it the fields are printed);
///       std::string sentence() const;
///       // "leader 2, epoch 5": the state that something moved to;
///       std::string state() const;
///       // "partition orders-0": whose state that is (without it: of the node that says so).
///       std::string subject() const;
///       // What follows from the other fields: told with them, but not part of the fingerprint.
///       template <class Io> void follows(Io& io) { io("brokers", brokers); }
///     };
template <class T>
concept FactLike = Described<T> && requires {
  { T::kind } -> std::convertible_to<std::string_view>;
  { T::level } -> std::convertible_to<Level>;
};

/// Everything that can be done with a fact whose type has been erased.
struct FactType {
  std::string_view kind;
  std::uint64_t kind_hash;  // computed once per recording type, folded into the fingerprint
  Level level;
  void (*describe)(const void* fact, FieldSink& sink);
  void (*fold)(const void* fact, Fingerprint& digest);
  std::string (*sentence)(const void* fact);
  std::string (*subject)(const void* fact);
  std::string (*state)(const void* fact);
  Subject (*about)(const void* fact) = nullptr;  // what `subject` is the text of
};

namespace detail {
/// FNV-1a, because xxHash cannot run at compile time.
constexpr std::uint64_t hash_of_kind(std::string_view kind) {
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  for (const char c : kind) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
  return mix64(hash);
}
}  // namespace detail

template <FactLike Fact>
inline constexpr FactType fact_type{
    .kind = Fact::kind,
    .kind_hash = detail::hash_of_kind(Fact::kind),
    .level = Fact::level,
    .describe =
        [](const void* fact, FieldSink& sink) {
          describe(*static_cast<const Fact*>(fact), sink);
          if constexpr (requires(Fact & f, logquake::detail::AnyIo & io) { f.follows(io); }) {
            auto io = [&sink](std::string_view name, const auto& field) {
              describe_value(sink, name, field);
            };
            const_cast<Fact*>(static_cast<const Fact*>(fact))->follows(io);  // it reads
          }
        },
    .fold = [](const void* fact,
               Fingerprint& digest) { fold_fields(*static_cast<const Fact*>(fact), digest); },
    .sentence = [](const void* fact) -> std::string {
      if constexpr (requires(const Fact& f) { f.sentence(); }) {
        return static_cast<const Fact*>(fact)->sentence();
      } else {
        return std::string(Fact::kind) + " " +
               to_line(DescribedView(*static_cast<const Fact*>(fact)));
      }
    },
    .subject = [](const void* fact) -> std::string {
      if constexpr (requires(const Fact& f) { f.subject(); })
        return static_cast<const Fact*>(fact)->subject();
      return {};
    },
    .state = [](const void* fact) -> std::string {
      if constexpr (requires(const Fact& f) { f.state(); })
        return static_cast<const Fact*>(fact)->state();
      return {};
    },
    .about = [](const void* fact) -> Subject {
      if constexpr (requires(const Fact& f) { f.subject(); }) {
        using Said = decltype(static_cast<const Fact*>(fact)->subject());
        if constexpr (std::is_same_v<Said, Subject>) {
          return static_cast<const Fact*>(fact)->subject();
        } else {
          std::string text = static_cast<const Fact*>(fact)->subject();
          if (!text.empty()) return {Subject::Kind::thing, std::move(text)};
        }
      }
      return {};
    },
};

class Node;
class Trace;

/// One fact on its way past the listeners. It is borrowed: copy out what must last.
class TraceEvent {
 public:
  EventId id;
  EventId cause;  // the fact or event that led to it; zero for none
  Instant at;     // simulated time
  NodeId node;    // where it was stated; -1 for the world outside the nodes
  std::string_view node_name;
  std::uint64_t node_hash;  // of its name: what the fingerprint takes
  const FactType* type;
  const void* fact;
  Trace* trace = nullptr;  // that passes it on; for SharedView
  /// The node, for checkers that read its disk or clock. Null outside the nodes and in hand-made events.
  const Node* machine = nullptr;
  /// Set when as() matches or a shared view takes the event in: shows which kinds a listener reads.
  mutable bool was_read = false;
  /// Set while this event decides which listeners get the later ones of its kind.
  mutable bool is_first_of_kind = false;

  /// The first statement of a selective listener: it gets these kinds, whatever it does next. Without this, an `if (!started_) return;` would end their delivery.
  template <FactLike... Facts>
  [[gnu::always_inline]] void subscribe_to() const {
    static constexpr std::array kinds{fact_type<Facts>.kind_hash...};
    if (is_first_of_kind) [[unlikely]] {
      for (const auto each : kinds) was_read |= each == type->kind_hash;
    }
  }

  /// The fact as its own type, or null where it is another.
  template <FactLike Fact>
  const Fact* as() const {
    if (type->kind_hash != fact_type<Fact>.kind_hash) return nullptr;
    was_read = true;
    if (fact == nullptr) __builtin_unreachable();  // saves the caller its test
    return static_cast<const Fact*>(fact);
  }
  std::string_view kind() const { return type->kind; }
  DescribedView fields() const { return {fact, type->describe}; }
  std::string sentence() const { return type->sentence(fact); }
};

}  // namespace logquake::sim
