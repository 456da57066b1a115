// The simulator as a WebAssembly module: the playground with every system that needs no process.
// reports/page/src/play/worker.ts calls it.
#include <emscripten.h>

#include <cstdint>
#include <string>

#include "commands/play/playground.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/operations/system.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/platform_kit.h"
#include "scenarios/queue/system.h"
#include "scenarios/services/system.h"
#include "scenarios/streams/system.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario {
namespace {

Catalog web_catalog() {
  Catalog catalog;
  catalog.add(kafka_kit()).add(zookeeper_kit());
  // In the order of scenarios/kits, so that runs have their native fingerprints.
  catalog.add(services_kit_of(kafka_systems(), {streams_system({}), queue_system(),
                                                services_system({}), callers_system()}));
  catalog.add(gossip_kit()).add_library("/library").add_lessons("/lessons");
  return catalog;
}

// Addresses cross as 32-bit numbers, which is what the lowered memory has.
std::string exchanged_text;

std::uint32_t address_of_exchanged_text() {
  return static_cast<std::uint32_t>(reinterpret_cast<std::uintptr_t>(exchanged_text.data()));
}

}  // namespace

extern "C" {

/// Where the caller writes a request of that many bytes.
EMSCRIPTEN_KEEPALIVE std::uint32_t logquake_request(std::uint32_t bytes) {
  exchanged_text.assign(bytes, '\0');
  return address_of_exchanged_text();
}

/// Answers that request. Returns the address of the reply, which ends with a zero byte.
EMSCRIPTEN_KEEPALIVE std::uint32_t logquake_reply() {
  static const Catalog catalog = web_catalog();
  static Playground playground(catalog);
  exchanged_text = playground.reply_to(exchanged_text);
  return address_of_exchanged_text();
}
}

}  // namespace logquake::scenario
