#include "commands/serve/control_client.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <nlohmann/json.hpp>

#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Result<ControlReply> call_control(const std::string& address, const std::string& words) {
  std::string_view where = address;
  if (constexpr std::string_view scheme = "http://"; where.starts_with(scheme))
    where.remove_prefix(scheme.size());
  if (where.ends_with('/')) where.remove_suffix(1);
  const auto colon = where.rfind(':');
  if (colon == std::string_view::npos || !parse_number<std::uint16_t>(where.substr(colon + 1))) {
    return Error{ErrorCode::invalid_argument,
                 format("expected an address such as 127.0.0.1:8080 or a ready file, found \"{}\"",
                        address)};
  }
  std::string host(where.substr(0, colon));
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });

  boost::asio::io_context io;
  boost::asio::ip::tcp::socket socket(io);
  boost::system::error_code trouble;
  const auto endpoints =
      boost::asio::ip::tcp::resolver(io).resolve(host, where.substr(colon + 1), trouble);
  if (!trouble) boost::asio::connect(socket, endpoints, trouble);
  if (trouble) {
    return Error{ErrorCode::connection_refused,
                 format("no platform is served at {}: {}", where, trouble.message())};
  }
  const auto request = format("POST /ctl HTTP/1.1\r\nHost: {}\r\nContent-Length: {}\r\n\r\n{}",
                              where, words.size(), words);
  boost::asio::write(socket, boost::asio::buffer(request), trouble);
  boost::beast::flat_buffer buffer;
  boost::beast::http::response_parser<boost::beast::http::string_body> response;
  if (!trouble) boost::beast::http::read(socket, buffer, response, trouble);
  if (trouble)
    return Error{ErrorCode::corrupt, format("no answer from {}: {}", where, trouble.message())};
  auto body = json_or_discarded<nlohmann::json>(response.get().body());
  if (!body.is_object() || !body["code"].is_number_integer() || !body["said"].is_string())
    return Error{ErrorCode::corrupt, format("the server at {} is not `logquake serve`", where)};
  return ControlReply{body["code"].get<int>(), body["said"].get<std::string>()};
}

}  // namespace logquake::scenario
