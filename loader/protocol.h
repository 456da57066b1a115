// The frames that the loader and the simulator exchange. They take turns: only one of them runs.
#pragma once

#include <cstdint>

namespace logquake::loader {

/// The bytes of an `unsupported` frame are "name" or "name (detail)". For a host that no node has,
/// the name is the first prefix and the host, and the detail begins with the second one, the port
/// and ";".
inline constexpr const char* unknown_host_prefix = "lookup of the unknown host ";
inline constexpr const char* unknown_host_port_prefix = "port ";

/// Journals store these numbers: append only.
enum class FrameKind : std::int32_t {
  // From the loader. A turn ends with `wait`, `exit` or `failure`.
  connect = 1,      // opens connection `id` (positive); `value` is IPv4 address << 16 | port
  send,             // bytes for connection `id`
  close,            // connection `id`; `value` is ECONNRESET if the peer gets a reset, else 0
  listen,           // on port `value`
  unlisten,         // port `value`
  print,            // bytes for standard output (`id` 1) or standard error (2)
  unsupported,      // the bytes name a refused call, once each: "ptrace"; `value` 1: it is harmless
  wait,             // nothing to do before `value`, unless a frame arrives
  exit,             // `id` is the exit code, 128 + N after signal N
  failure,          // the program cannot be simulated any further; the bytes say why
  keepalive,        // the bytes are the `KeepaliveOptions` of connection `id`, after each change
  sync,             // of the file that the bytes name; `synced` answers with the same `id`
  disk_write,       // may the file that the bytes name be written? `write_result` answers at once
  files_lost,       // the bytes say what a power loss took from the volumes
  outside_volumes,  // the bytes name a written file that a restart resets
  renamed_unsynced,  // the bytes name a file of a volume that got that name before it was synced

  // From the simulator. A turn ends with `go`.
  connected = 101,  // connection `id`
  incoming,         // a new connection `id` (negative) to port `value`
  data,             // bytes from connection `id`
  end,              // of connection `id`; `value` is an errno, or 0 for an orderly close
  signal,           // number `id`
  quiet,            // no frame comes before `value`, unless the program causes it
  go,               // `value` is the wall clock minus the monotonic clock
  synced,           // `value` is the `SyncOutcome` of sync `id`
  write_result,     // `value` is an errno, or 0
  check_writes,     // the disk has had a fault: from now on, ask with `disk_write`
  bit_rot,          // flips `value` bits of the file that the bytes name

  // Only for warm starts; see harness/programs/warm_start.h.
  serve_copies,  // the loader stops here, and forks a copy of itself on each request
  relaunch,  // a copy's first frame: the arguments before `command_argument`, then the environment, each ended by a zero byte; `value` as in `go`

  // Only between two turns; see harness/programs/turn_cache.h.
  checkpoint,  // as `serve_copies`, but a copy goes on exactly as the original would
};

inline constexpr auto last_loader_frame = FrameKind::renamed_unsynced;

enum class SyncOutcome { durable, failed, page_lost, page_misdirected };

/// Followed by `size` bytes. Times are nanoseconds of the machine's monotonic clock.
struct FrameHeader {
  FrameKind kind;
  std::int32_t id;
  std::int64_t at;
  std::int64_t value;
  std::int64_t size;
};

/// The timers of tcp(7), in nanoseconds.
struct KeepaliveOptions {
  std::int64_t idle;  // 0 without SO_KEEPALIVE
  std::int64_t interval;
  std::int64_t probes;
  std::int64_t user_timeout;  // 0 without TCP_USER_TIMEOUT
};

inline constexpr std::int64_t never = INT64_MAX;

}  // namespace logquake::loader
