#include <gtest/gtest.h>

#include "scenarios/common/interpreters.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Whether the request reaches the server, over a connection with that `opens` entry.
bool is_let_through(const std::string& opens, std::string_view host, std::string_view origin = {}) {
  const auto door = guarded_http_interpreter(false, site_policy_in(opens));
  const std::string request =
      format("POST /connectors HTTP/1.1\r\nHost: {}\r\n{}Content-Length: 2\r\n\r\n{{}}", host,
             origin.empty() ? "" : format("Origin: {}\r\n", origin));
  Passage passage;
  for (ByteView rest = view_of(request); !rest.empty();)
    rest = rest.subspan(door->on_bytes(rest, passage));
  EXPECT_EQ(text_of(passage.outward).starts_with("HTTP/1.1 403"), passage.inward.empty());
  return !passage.inward.empty();
}

TEST(HttpDoor, OnLoopbackRefusesOtherHostsAndOrigins) {
  const auto opens = with_site_policy("127.0.0.1", "connect", true);

  for (const char* host : {"localhost:8083", "LOCALHOST", "127.0.0.1:8083", "[::1]:8083", "[::1]"})
    EXPECT_TRUE(is_let_through(opens, host)) << host;
  for (const char* host : {"site.example", "localhost.example:8083", "127.0.0.1.example", "abc.de"})
    EXPECT_FALSE(is_let_through(opens, host)) << host;
  for (const char* origin : {"http://site.example", "null", "http://localhost:3000"})
    EXPECT_FALSE(is_let_through(opens, "localhost:8083", origin)) << origin;
  EXPECT_TRUE(is_let_through(opens, "localhost:8083", "http://localhost:8083"));
}

TEST(HttpDoor, BeyondLoopbackRefusesOnlyOtherOrigins) {
  const auto opens = with_site_policy("127.0.0.1", "registry", false);

  EXPECT_TRUE(is_let_through(opens, "registry:8081"));
  EXPECT_FALSE(is_let_through(opens, "registry:8081", "http://site.example"));
}

TEST(HttpDoor, ReplaysAJournalWithoutAPolicyUnchecked) {
  EXPECT_TRUE(is_let_through("127.0.0.1", "site.example", "null"));
}

}  // namespace
}  // namespace logquake::scenario
