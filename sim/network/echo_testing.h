// A server for tests that returns every message on port 7.
#pragma once

#include <gtest/gtest.h>

#include <memory>

#include "sim/base/fields.h"
#include "sim/simulation.h"

namespace logquake::sim::testing {

struct Ping {
  std::int64_t number = 0;
  LOGQUAKE_FIELDS(number);
};

inline void echo(Node& node) {
  auto listener = node.listen(7);
  ASSERT_TRUE(listener.ok());
  for (;;) {
    auto connection = listener->accept();
    if (!connection) return;
    auto shared = std::make_shared<Connection>(std::move(*connection));
    node.spawn("serve", [shared] {
      while (auto message = shared->receive(forever)) {
        if (!shared->send(*message)) return;
      }
    });
  }
}

}  // namespace logquake::sim::testing
