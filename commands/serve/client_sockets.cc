#include "commands/serve/client_sockets.h"

#include <deque>
#include <tuple>
#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {

struct ClientSockets::Client {
  std::int64_t number;
  std::string door;
  ListeningPort::Socket socket;
  std::unique_ptr<TlsEdge> tls;
  std::deque<Bytes> answers{};
  std::size_t written = 0;    // of the first
  std::size_t unwritten = 0;  // of all
  bool awaits_room = false;
  bool has_said_all = false;
  bool is_over = false;  // within the simulation
};

ClientSockets::~ClientSockets() {
  for (const auto& [number, client] : clients_) client->socket.close();
}

void ClientSockets::admit(const std::string& door, std::string host, ListeningPort::Socket socket,
                          std::unique_ptr<TlsEdge> tls) {
  boost::system::error_code trouble;
  std::ignore = socket.set_option(boost::asio::ip::tcp::no_delay(true), trouble);
  if (socket.non_blocking(true, trouble)) return;
  if (clients_.size() >= Visitors::most)
    return say_(
        format("{} refuses a connection: {} clients are already connected", door, clients_.size()));
  const auto client =
      std::make_shared<Client>(Client{++last_number_, door, std::move(socket), std::move(tls)});
  clients_[client->number] = client;
  entrance_.count_clients(clients_.size());
  (void)entrance_.enter({.kind = JournalEntry::Kind::opens,
                         .connection = client->number,
                         .door = door,
                         .text = std::move(host)});
  listen_to(client);
}

void ClientSockets::queue(std::int64_t connection, Bytes bytes) {
  const auto found = clients_.find(connection);
  if (found == clients_.end()) return;
  auto& client = *found->second;
  const bool is_plain = !client.tls || client.tls->is_plain();
  add_output(client,
             is_plain ? std::move(bytes) : to_bytes(client.tls->from_server(text_of(bytes))));
}

void ClientSockets::add_output(Client& client, Bytes bytes) {
  bytes_since_bounded_ += bytes.size();
  client.unwritten += bytes.size();
  if (!bytes.empty()) client.answers.push_back(std::move(bytes));
  with_news_.insert(client.number);
}

void ClientSockets::note_end(std::int64_t connection) {
  const auto found = clients_.find(connection);
  if (found == clients_.end()) return;
  auto& client = *found->second;
  client.is_over = true;
  add_output(client, client.tls ? to_bytes(client.tls->close()) : Bytes());
}

void ClientSockets::attend() {
  for (const auto number : std::exchange(unheard_, {})) {
    if (const auto found = clients_.find(number); found != clients_.end()) listen_to(found->second);
  }
  while (!with_news_.empty()) {
    const auto found = clients_.find(with_news_.extract(with_news_.begin()).value());
    if (found != clients_.end() && !found->second->awaits_room) write(Handle(found->second));
  }
  if (bytes_since_bounded_ > most_held / 16) bound_memory();
}

void ClientSockets::listen_to(const Handle& client) {
  constexpr std::size_t most_ahead = 2 << 20;  // chosen: two of ZooKeeper's largest requests
  const auto& visitors = entrance_.stage().visitors();
  if (client->is_over) return;
  if (visitors.unread(client->number) >= most_ahead && !visitors.is_hungry(client->number)) {
    unheard_.insert(client->number);
    return;
  }
  // Without a buffer of its own, so that idle clients cost little.
  client->socket.async_wait(ListeningPort::Socket::wait_read,
                            [this, client](boost::system::error_code) {
                              if (client->socket.is_open()) read(client);
                            });
}

void ClientSockets::read(const Handle& client) {
  boost::system::error_code trouble;
  const auto size = client->socket.read_some(boost::asio::buffer(buffer_), trouble);
  if (trouble == boost::asio::error::eof) {
    client->has_said_all = true;
    return tell(*client, JournalEntry::Kind::closes);
  }
  if (trouble && trouble != boost::asio::error::would_block) return drop(client);
  bytes_since_bounded_ += size;
  if (size > 0 && client->tls) {
    decrypt(*client, std::string_view(buffer_).substr(0, size));
  } else if (size > 0) {
    tell(*client, JournalEntry::Kind::sends, buffer_.substr(0, size));
  }
  listen_to(client);
}

void ClientSockets::decrypt(Client& client, std::string_view bytes) {
  auto passed = client.tls->from_client(bytes);
  add_output(client, to_bytes(passed.to_client));
  if (!passed.to_server.empty())
    tell(client, JournalEntry::Kind::sends, std::move(passed.to_server));
  if (passed.failure.empty()) return;
  say_(format("{} disconnects client {}: TLS has failed: {}", client.door, client.number,
              passed.failure));
  client.has_said_all = true;
  tell(client, JournalEntry::Kind::closes);
}

void ClientSockets::write(const Handle& client) {
  while (!client->answers.empty()) {
    const auto rest = ByteView(client->answers.front()).subspan(client->written);
    boost::system::error_code trouble;
    const auto size =
        client->socket.write_some(boost::asio::buffer(rest.data(), rest.size()), trouble);
    if (trouble == boost::asio::error::would_block) {
      client->awaits_room = true;
      client->socket.async_wait(ListeningPort::Socket::wait_write,
                                [this, client](boost::system::error_code) {
                                  client->awaits_room = false;
                                  if (client->socket.is_open()) with_news_.insert(client->number);
                                });
      return;
    }
    if (trouble) return drop(client);
    client->unwritten -= size;
    client->written = size < rest.size() ? client->written + size : 0;
    if (size == rest.size()) client->answers.pop_front();
  }
  if (client->is_over) return drop(client);
  if (entrance_.stage().visitors().awaits_reader(client->number))
    tell(*client, JournalEntry::Kind::reads);
}

void ClientSockets::tell(const Client& client, JournalEntry::Kind kind, std::string bytes) {
  if (!client.is_over)
    (void)entrance_.enter({.kind = kind, .connection = client.number, .text = std::move(bytes)});
}

void ClientSockets::drop(const Handle& client) {
  if (!std::exchange(client->has_said_all, true)) tell(*client, JournalEntry::Kind::closes);
  tell(*client, JournalEntry::Kind::closes);
  boost::system::error_code ignored;
  std::ignore = client->socket.close(ignored);
  client->answers.clear();
  clients_.erase(client->number);
  entrance_.count_clients(clients_.size());
}

void ClientSockets::bound_memory() {
  bytes_since_bounded_ = 0;
  std::multimap<std::size_t, Handle, std::greater<>> holders;
  std::size_t held = 0;
  for (const auto& [number, client] : clients_) {
    const auto bytes = client->unwritten + entrance_.stage().visitors().unread(number);
    if (bytes > 0) holders.emplace(bytes, client);
    held += bytes;
  }
  for (auto largest = holders.begin(); held > most_held; ++largest) {
    const auto& [bytes, client] = *largest;
    say_(
        format("{} disconnects client {}: it has {} KiB of {} buffered, and all clients together "
               "exceed {} MiB",
               client->door, client->number, bytes >> 10,
               client->unwritten > bytes / 2 ? "unread responses" : "incomplete requests",
               most_held >> 20));
    held -= bytes;
    drop(client);
  }
}

}  // namespace logquake::scenario
