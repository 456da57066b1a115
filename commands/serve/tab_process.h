// The run of one browser tab, in a child process, so that a run that exhausts its memory ends alone.
#pragma once

#include <memory>
#include <string>

#include "commands/play/playground.h"
#include "harness/process/worker_pool.h"

namespace logquake::scenario {

class TabProcess {
 public:
  /// Both must outlive it.
  TabProcess(const Catalog& catalog, const SharedRun& first);
  TabProcess(const TabProcess&) = delete;
  TabProcess& operator=(const TabProcess&) = delete;
  ~TabProcess();

  /// As Playground::reply_to(). If the child dies, the reply is an error, and the next request starts
  /// another child.
  std::string reply_to(const std::string& request);

 private:
  WorkResult exchange(std::uint64_t request_size);
  std::string answer_in_child(std::uint64_t request_size);

  const Catalog& catalog_;
  const SharedRun& first_;
  int request_file_;                        // in memory, shared with the child
  std::unique_ptr<Playground> playground_;  // only in the child
  WorkerPool pool_;
};

}  // namespace logquake::scenario
