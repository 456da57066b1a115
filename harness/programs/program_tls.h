// TLS for users' programs: the files with which they trust the servers, and the edge that ends it.
#pragma once

#include <filesystem>
#include <map>
#include <memory>

#include "harness/programs/program_host.h"
#include "harness/tls/tls_authority.h"

namespace logquake::scenario {

/// A worker keeps one for all its runs.
class ProgramTrust {
 public:
  /// Adds the mounts and variables with which runtimes find the CAs; the user's own come first.
  /// Errors: invalid_argument, io_error.
  Result<std::shared_ptr<TlsAuthority>> hand_to(ProgramLaunch& launch);

 private:
  struct Prepared {
    std::shared_ptr<TlsAuthority> authority;
    std::filesystem::path folder;
  };
  static Result<Prepared> prepare(const TlsFiles& files);

  std::map<TlsFiles, Result<Prepared>> prepared_;
};

/// Returns a process whose frames to and from servers are plain text. A handshake takes no
/// simulated time and leaves no frame, so a journal replays with any version of the library.
std::unique_ptr<ProgramProcess> behind_tls_edge(std::unique_ptr<ProgramProcess> process,
                                                const ProgramLaunch& launch,
                                                std::shared_ptr<TlsAuthority> authority);

}  // namespace logquake::scenario
