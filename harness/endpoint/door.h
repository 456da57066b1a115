// Where the bytes of real clients become the messages of a model, and back.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/endpoint/tls_settings.h"
#include "sim/base/bytes.h"
#include "sim/network/connection.h"
#include "sim/node.h"
#include "sim/payload.h"

namespace logquake::scenario {

/// A real client must act again within `timeout`, or a server gives up on it.
struct ClientDeadline {
  enum class Change : std::uint8_t {
    renew,
    begin,  // unless it is running already
    end,
  };
  Change change{};
  std::string kind;  // "group billing"; its deadlines have the shortest timeout that was named
  std::string name{};
  Duration timeout{};  // zero where the request does not name it
};

/// What is to pass a door, in this order.
struct Passage {
  Bytes outward{};
  std::vector<sim::Payload> inward{};
  /// The connection is to be closed: what is wrong with the client's bytes, or empty.
  std::optional<std::string> hang_up{};
  std::vector<std::function<void(sim::Node&)>> facts{};  // about `outward`
  /// What `outward` refuses, for the verdict: a kind, such as "ERROR 1235", and an example of it.
  std::vector<std::pair<std::string, std::string>> refusals{};
  /// With `hang_up`: what the client speaks instead, if that is known.
  enum class Mismatch : std::uint8_t { unknown, tls, other_service };
  Mismatch mismatch = Mismatch::unknown;
  std::vector<ClientDeadline> deadlines{};
  /// Only at a program's port: this blocks before the bytes and messages pass, and later ones wait too.
  std::function<void(sim::Node&)> delay{};

  void tell(ByteView bytes) { outward.insert(outward.end(), bytes.begin(), bytes.end()); }
  template <sim::FactLike Fact>
  void state(Fact fact) {
    facts.emplace_back([fact = std::move(fact)](sim::Node& node) { node.record(fact); });
  }
};

/// Speaks one protocol for one connection. Pure: it neither blocks nor draws.
class Interpreter {
 public:
  virtual ~Interpreter() = default;
  /// The server has accepted the connection.
  virtual void on_connected(Passage& passage) { static_cast<void>(passage); }
  /// How many of the client's bytes it takes off the front. With none it is asked again when more
  /// have come, or a message.
  virtual std::size_t on_bytes(ByteView bytes, Passage& passage) = 0;
  virtual void on_message(const sim::Payload& message, Passage& passage) = 0;
  /// The connection has ended. Only the passage's deadlines count.
  virtual void on_end(Passage& passage) { static_cast<void>(passage); }
  /// Whether the server owes an answer, for which a client may wait that has said its last.
  virtual bool awaits_answer() const = 0;
  /// Whether its passages name the deadline of every request that has one.
  virtual bool names_deadlines() const { return false; }
};

/// Where a client finds what is at an address of the simulation.
using Advertise = std::function<sim::Address(const sim::Address& inside)>;

struct Door {
  sim::Address inside;           // a machine has one door at most, which is called like it
  std::string protocol;          // "kafka"
  std::uint16_t usual_port = 0;  // of the first door of that protocol
  std::function<std::unique_ptr<Interpreter>(Advertise)> interpreter;
  /// What a person types to try it; {host} and {port} stand for where it is.
  std::string example{};
  std::map<std::string, std::string> details{};  // what clients need besides: "user"
  TlsPort tls{};
};

/// Null where the machine has none.
inline const Door* find_door(const std::vector<Door>& doors, std::string_view machine) {
  for (const Door& door : doors) {
    if (door.inside.host == machine) return &door;
  }
  return nullptr;
}

}  // namespace logquake::scenario
