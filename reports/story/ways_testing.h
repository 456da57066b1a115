// For tests: a row that is read, sent, stored twice and copied twice, because the leader died before
// it had answered.
#pragma once

#include <iterator>
#include <string>
#include <utility>

#include "reports/run_report.h"
#include "sim/base/format.h"

namespace logquake::report::testing {

inline Threads pipeline_threads() {
  Threads threads;
  threads.threads = {
      {.name = "row",
       .joins = true,
       .named_by = {{"inserted", {"table", "key"}}, {"read", {"source.table", "source.id"}}}},
      {.name = "record",
       .joins = true,
       .named_by = {{"appended", {"partition", "first..last"}},
                    {"cut", {"partition", "to..<from"}},
                    {"delivered", {"partition", "offset"}},
                    {"acknowledged", {"partition", "offset"}}}},
      {.name = "sent",
       .joins = true,
       .hidden = true,
       .named_by = {{"sent", {"send"}}, {"acknowledged", {"send"}}}},
      {.name = "batch",
       .joins = true,
       .hidden = true,
       .named_by = {{"appended", {"partition", "digest", "#"}}}},
      {.name = "session", .hex = true, .named_by = {{"opened", {"session"}}}}};
  threads.like_their_cause = {{"sent", "read"}, {"inserted", "delivered"}};
  threads.begins_anew = {{"appended", "as_leader"}};
  threads.served_by = {{"leads", "partition"}};
  threads.meanwhile = {{"elected", "partition"}};
  return threads;
}

/// Facts get the numbers 1, 2, 3 ...
class PipelineRun {
 public:
  PipelineRun() {
    report.threads = pipeline_threads();
    report.simulated = 60s;
  }
  sim::EventId state(Duration at, std::string node, std::string kind, std::string fields,
                     sim::EventId cause = {}) {
    const auto id = sim::EventId(std::ssize(report.facts) + 1);
    report.facts.push_back({.id = id,
                            .cause = cause,
                            .at = Instant(at),
                            .node = std::move(node),
                            .kind = kind,
                            .level = sim::Level::debug,
                            .sentence = kind + " " + fields,
                            .subject = {},
                            .state = {},
                            .fields_json = "{" + std::move(fields) + "}",
                            .fields_line = {}});
    return id;
  }
  void turn(Duration at, const std::string& node, const std::string& state_now) {
    state(at, node, "node." + state_now, format(R"("node":"{}")", node));
    report.facts.back().subject = "node " + node;
    report.facts.back().state = state_now;
    report.facts.back().about = {sim::Subject::Kind::machine, node};
  }

  /// Rows 25 and 26 go through; the leader is broker-3, which dies.
  void copy_twice() {
    const auto row = [](int key) {
      return format(R"("table":"shop.users","key":"{0}","row":[{{"column":"id","value":"{0}"}}])",
                    key);
    };
    const auto source = [](int key) {
      return format(R"("source":"{{\"table\":\"shop.users\",\"id\":{}}}")", key);
    };
    state(1s, "broker-3", "leads", R"("partition":"users-0")");
    state(2s, "database-1", "inserted", row(25));
    state(2s, "database-1", "inserted", row(26));
    const auto first = state(3s, "connect-1", "read", source(25));
    const auto second = state(3s, "connect-1", "read", source(26));
    state(3s, "connect-1", "sent", R"("send":1)", first);
    state(3s, "connect-1", "sent", R"("send":2)", second);
    const std::string batch = R"("partition":"users-0","digest":77,"as_leader":true,)";
    state(3s, "broker-3", "appended", batch + R"("first":4,"last":5)");
    turn(4s, "broker-3", "down");
    state(10s, "broker-2", "elected", R"("partition":"users-0")");
    state(10s, "broker-2", "leads", R"("partition":"users-0")");
    copied(11s, 4, 25);
    turn(30s, "broker-3", "up");
    state(31s, "broker-2", "appended", batch + R"("first":6,"last":7)");
    state(31s, "connect-1", "acknowledged", R"("send":1,"partition":"users-0","offset":6)");
    state(31s, "connect-1", "acknowledged", R"("send":2,"partition":"users-0","offset":7)");
    copied(32s, 6, 25);
    copied(32s, 7, 26);
  }
  void copied(Duration at, int offset, int key) {
    const auto delivered =
        state(at, "connect-1", "delivered", format(R"("partition":"users-0","offset":{})", offset));
    state(at, "database-2", "inserted",
          format(R"("table":"copy.users","key":"row {}","row":[{{"column":"id","value":"{}"}}])",
                 ++copies_, key),
          delivered);
  }

  RunReport report;

 private:
  int copies_ = 0;
};

}  // namespace logquake::report::testing
