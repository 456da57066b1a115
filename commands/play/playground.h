// What the playground's page asks of the simulator: one JSON request in, one reply out. It opens no
// socket and starts no process: `logquake play` carries the requests over HTTP, and the static site to
// a web worker. The page and the simulator are always of one release, so the protocol is internal;
// reports/page/src/play/simulator.ts has its types.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "commands/play/run_link.h"

namespace logquake::scenario {

class JsonRequest;
class PageLessons;
class PlayedRun;

class Playground {
 public:
  /// The page opens with `first`, unless its `toml` is empty. The catalog must outlive this.
  explicit Playground(const Catalog& catalog, SharedRun first = {});
  Playground(const Playground&) = delete;
  Playground& operator=(const Playground&) = delete;
  ~Playground();

  /// A bad request gets {"error": "..."} and changes nothing.
  std::string reply_to(std::string_view request);

 private:
  std::string about_run(const std::string& call, const JsonRequest& request);
  std::string about_lessons(const std::string& call, const JsonRequest& request);
  std::string start(const JsonRequest& request);
  std::string fingerprint(const JsonRequest& request) const;

  const Catalog& catalog_;
  SharedRun first_;
  std::unique_ptr<PlayedRun> run_;
  std::unique_ptr<PageLessons> lessons_;
};

}  // namespace logquake::scenario
