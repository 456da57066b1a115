// The real sockets of all clients at a platform's doors: what they send enters the simulation, and
// what it answers is written to them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "commands/serve/listening_port.h"
#include "harness/steps/entrance.h"
#include "harness/tls/tls_edge.h"

namespace logquake::scenario {

class ClientSockets {
 public:
  /// Of requests that are not whole and of answers that nobody reads, for all clients together.
  /// Beyond it the one that holds the most is hung up on. Chosen: two of Kafka's largest requests.
  static constexpr std::size_t most_held = std::size_t{256} << 20;

  ClientSockets(Entrance& entrance, Say say) : entrance_(entrance), say_(std::move(say)) {}
  ClientSockets(const ClientSockets&) = delete;
  ClientSockets& operator=(const ClientSockets&) = delete;
  ~ClientSockets();

  /// `host` is where the client is to find the other doors. `tls` may be null.
  void admit(const std::string& door, std::string host, ListeningPort::Socket socket,
             std::unique_ptr<TlsEdge> tls);
  // These two are called within the simulation, and only take note.
  void queue(std::int64_t connection, Bytes bytes);
  void note_end(std::int64_t connection);
  /// Writes what is queued, closes what has ended, and reads again where there is room.
  void attend();

 private:
  struct Client;
  using Handle = std::shared_ptr<Client>;

  void listen_to(const Handle& client);
  void read(const Handle& client);
  void decrypt(Client& client, std::string_view bytes);
  void add_output(Client& client, Bytes bytes);
  void write(const Handle& client);
  void tell(const Client& client, JournalEntry::Kind kind, std::string bytes = {});
  void drop(const Handle& client);
  void bound_memory();

  Entrance& entrance_;
  Say say_;
  std::map<std::int64_t, Handle> clients_;
  std::set<std::int64_t> with_news_;
  std::set<std::int64_t> unheard_;  // whose bytes wait in their sockets
  std::int64_t last_number_ = 0;
  std::size_t bytes_since_bounded_ = 0;
  std::string buffer_ = std::string(std::size_t{256} << 10, '\0');
};

}  // namespace logquake::scenario
