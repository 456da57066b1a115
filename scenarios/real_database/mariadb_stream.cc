// MariaDB's client/server protocol.
#include <algorithm>
#include <deque>
#include <map>

#include "models/database/wire/native_password.h"
#include "scenarios/real_database/sql_stream.h"
#include "sim/base/format.h"

namespace logquake::scenario::real_database {
namespace {

constexpr std::size_t largest_packet = 0xffffff;  // one of this size continues in the next

std::size_t take_little_endian(std::string_view& bytes, std::size_t width) {
  std::size_t number = 0;
  for (std::size_t at = 0; at < width && !bytes.empty(); ++at, bytes.remove_prefix(1))
    number |= std::size_t{static_cast<unsigned char>(bytes.front())} << (8 * at);
  return number;
}

std::size_t take_length(std::string_view& bytes) {
  const auto first = take_little_endian(bytes, 1);
  return first < 0xfc ? first : take_little_endian(bytes, first == 0xfe ? 8 : first - 0xfa);
}

std::optional<std::string> take_value(std::string_view& bytes) {
  const bool is_null = bytes.starts_with('\xfb');
  const auto size = take_length(bytes);
  if (is_null) return std::nullopt;
  std::string value(bytes.substr(0, size));
  bytes.remove_prefix(value.size());
  return value;
}

struct MariadbPacket {
  std::size_t sequence = 0;
  std::string body;
};

std::optional<MariadbPacket> take_packet(std::string_view& bytes) {
  MariadbPacket packet;
  for (auto rest = bytes; rest.size() >= 4;) {
    const auto size = take_little_endian(rest, 3);
    if (const auto sequence = take_little_endian(rest, 1); packet.body.empty())
      packet.sequence = sequence;
    if (rest.size() < size) break;
    packet.body += rest.substr(0, size);
    rest.remove_prefix(size);
    if (size == largest_packet) continue;
    bytes = rest;
    return packet;
  }
  return std::nullopt;
}

std::string client_packet(std::size_t sequence, std::string_view body) {
  const auto size = std::min(body.size(), largest_packet);
  std::string bytes;
  for (const auto byte : {size, size >> 8U, size >> 16U, sequence})
    bytes += static_cast<char>(byte);
  bytes += body.substr(0, size);
  return size < largest_packet ? bytes : bytes + client_packet(sequence + 1, body.substr(size));
}

class MariadbStream final : public SqlStream {
 public:
  void from_client(std::string_view bytes) override {
    if (is_streaming_) return;
    std::string_view rest = sent_.append(bytes);
    while (const auto packet = take_packet(rest)) {
      if (packet->sequence == 0 && !is_sending_file_) on_command(packet->body);
    }
    sent_.erase(0, sent_.size() - rest.size());
  }

  void from_server(std::string& unread, SqlResponse& response) override {
    std::string_view rest = is_streaming_ ? std::string_view() : unread;
    while (const auto packet = take_packet(rest)) {
      if (packet->body.starts_with('\xff'))
        on_error(packet->body, response);
      else if (!std::exchange(has_greeted_, true))
        on_greeting(unread, response);
      else if (!requests_.empty())
        on_packet(packet->body, response);
    }
    const auto taken = unread.size() - rest.size();
    response.bytes.append(unread, 0, taken);
    unread.erase(0, taken);
  }

  bool is_waiting() const override { return !is_streaming_ && !requests_.empty(); }

  std::string login(const database::Hello& hello) override {
    hello_ = hello;
    return {};  // the server speaks first
  }
  std::string query(std::string_view sql) const override {
    return client_packet(0, format("\3{}", sql));
  }

 private:
  enum class Expected : std::uint8_t {
    login,
    result,
    columns,
    rows,
    statement,
    definitions,
    one_packet
  };
  struct Request {
    Expected next = Expected::result;
    std::string verb{};
    std::string prepared{};  // the SQL of COM_STMT_PREPARE
    std::int64_t count = 0;  // of rows so far, or of the EOF packets that definitions still lack
  };

  void on_command(std::string_view body) {
    switch (take_little_endian(body, 1)) {
      case 0x01:  // COM_QUIT
      case 0x18:  // COM_STMT_SEND_LONG_DATA
      case 0x19:  // COM_STMT_CLOSE
        return;
      case 0x03:  // COM_QUERY
        return requests_.push_back({Expected::result, note(body)});
      case 0x04:  // COM_FIELD_LIST
      case 0x1c:  // COM_STMT_FETCH
        return requests_.push_back({Expected::rows});
      case 0x11:  // COM_CHANGE_USER
        return requests_.push_back({Expected::login, "ROLLBACK"});
      case 0x12:  // COM_BINLOG_DUMP
        is_streaming_ = true;
        return;
      case 0x16:  // COM_STMT_PREPARE. A client may execute the statement as -1 before it has its id.
        return requests_.push_back({Expected::statement, "", prepared_[0xffffffff] = body});
      case 0x17:  // COM_STMT_EXECUTE
      case 0xfa:  // COM_STMT_BULK_EXECUTE
        return requests_.push_back(
            {Expected::result, note(prepared_[take_little_endian(body, 4)])});
      case 0x1f:  // COM_RESET_CONNECTION
        return requests_.push_back({Expected::result, "ROLLBACK"});
      default:
        return requests_.push_back({Expected::one_packet});
    }
  }

  // Withdraws the capabilities that change how responses are framed. No client needs them.
  void on_greeting(std::string& packet, SqlResponse& response) const {
    const auto id = packet.find('\0', 5) + 1;  // after the server's version
    if (packet.size() < id + 43) return;
    const auto clear = [&](std::size_t at, int bits) {
      packet[id + at] = static_cast<char>(packet[id + at] & ~bits);
    };
    clear(13, 0x20);  // COMPRESS
    clear(19, 0x01);  // DEPRECATE_EOF
    clear(27, 0x11);  // PROGRESS and CACHE_METADATA
    if (!hello_) return;
    const auto proof = database::native_proof(
        hello_->password, packet.substr(id + 4, 8) + packet.substr(id + 31, 12));
    // CONNECT_WITH_DB, PROTOCOL_41, TRANSACTIONS, SECURE_CONNECTION, MULTI_RESULTS; 1 GB; utf8mb4.
    std::string head("\x09\xa2\x02\x00\x00\x00\x00\x40\x2d", 9);
    head.resize(32);
    response.reply = client_packet(
        1, format("{1}{2}{0}{3}{4}{5}{0}", '\0', head, hello_->user,
                  static_cast<char>(proof.size()), logquake::text_of(proof), hello_->database));
  }

  void on_error(std::string_view body, SqlResponse& response) {
    body.remove_prefix(1);
    const auto code = static_cast<database::SqlErrorCode>(take_little_endian(body, 2));
    const bool has_state = body.size() >= 6 && body.starts_with('#');
    response.statements.push_back(
        {requests_.empty() ? "" : requests_.front().verb, 0,
         database::SqlError{code, std::string(has_state ? body.substr(1, 5) : "HY000"),
                            std::string(body.substr(has_state ? 6 : 0))}});
    is_in_transaction_ &= code != database::SqlErrorCode::deadlock;
    response.was_idle |= response.is_idle = !is_in_transaction_;
    is_sending_file_ = false;
    if (!requests_.empty()) requests_.pop_front();
  }

  void on_packet(std::string_view body, SqlResponse& response) {
    auto& request = requests_.front();
    const bool is_eof = body.starts_with('\xfe') && body.size() == 5;
    switch (request.next) {
      case Expected::login:
      case Expected::result:
        if (body.starts_with('\0')) return on_ok(body.substr(1), response);
        if (request.next == Expected::login) return;
        is_sending_file_ = body.starts_with('\xfb');
        if (!is_sending_file_) request.next = Expected::columns;
        response.columns.clear();
        return response.rows.clear();
      case Expected::columns:
        if (is_eof) request.next = Expected::rows;
        if (is_eof && (body[3] & 0x40) != 0)
          return end_result(body.substr(3), response);  // a cursor
        if (is_eof || !hello_) return;
        for (int skipped = 0; skipped < 4; ++skipped)
          take_value(body);  // catalog, schema and table twice
        return response.columns.push_back(take_value(body).value_or(""));
      case Expected::rows:
        if (is_eof) return end_result(body.substr(3), response);
        ++request.count;
        if (!hello_) return;
        for (auto& value : response.rows.emplace_back(response.columns.size()))
          value = take_value(body);
        return;
      case Expected::statement:
        prepared_[take_little_endian(body, 5) >> 8U] = request.prepared;
        for (int list = 0; list < 2; ++list)
          request.count += take_little_endian(body, 2) > 0 ? 1 : 0;
        request.next = Expected::definitions;
        [[fallthrough]];
      case Expected::definitions:
        request.count -= is_eof ? 1 : 0;
        if (request.count > 0) return;
        [[fallthrough]];
      case Expected::one_packet:
        return requests_.pop_front();
    }
  }

  void on_ok(std::string_view body, SqlResponse& response) {
    is_sending_file_ = false;
    requests_.front().count = static_cast<std::int64_t>(take_length(body));
    take_length(body);  // the last insert id
    end_result(body, response);
  }

  void end_result(std::string_view status, SqlResponse& response) {
    auto& request = requests_.front();
    const auto flags = take_little_endian(status, 2);
    response.statements.push_back({request.verb, std::exchange(request.count, 0)});
    is_in_transaction_ = (flags & 0x01U) != 0;
    response.was_idle |= response.is_idle = !is_in_transaction_;
    request.next = Expected::result;
    if ((flags & 0x08U) == 0) requests_.pop_front();  // without MORE_RESULTS_EXISTS
  }

  std::string sent_;  // the start of the client's next packet
  std::deque<Request> requests_{Request{Expected::login, "", "", 0}};
  std::map<std::size_t, std::string> prepared_;
  std::optional<database::Hello> hello_;  // of a connection of logquake's own
  bool has_greeted_ = false;
  bool is_in_transaction_ = false;
  bool is_sending_file_ = false;
  bool is_streaming_ = false;
};

}  // namespace

std::unique_ptr<SqlStream> mariadb_stream() { return std::make_unique<MariadbStream>(); }

}  // namespace logquake::scenario::real_database
