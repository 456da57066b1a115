#include "scenarios/real_kafka/world/rest_port.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <optional>
#include <utility>

#include "models/connect/api/http.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

class RestPort : public Interpreter {
 public:
  RestPort(std::string worker, bool hides_start_up)
      : worker_(std::move(worker)), hides_start_up_(hides_start_up) {}

  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto* request = message.as<connect::HttpRequest>();
    if (request == nullptr) return;
    passage.tell(view_of(
        format("{} {} HTTP/1.1\r\nHost: {}\r\nContent-Type: application/json\r\nContent-Length: "
               "{}\r\n\r\n{}",
               request->method, request->path, worker_, request->body.size(), request->body)));
  }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    namespace http = boost::beast::http;
    if (!parser_) parser_.emplace().eager(true);
    boost::beast::error_code error;
    const auto taken = parser_->put(boost::asio::buffer(bytes.data(), bytes.size()), error);
    if (error && error != http::error::need_more) passage.hang_up = error.message();
    if (!parser_->is_done()) return taken;
    auto response = parser_->release();
    parser_.reset();
    // Jetty listens before Connect has added its resources. Connect's own errors are JSON.
    if (hides_start_up_ && response.result() == http::status::not_found &&
        response.body().starts_with('<')) {
      passage.hang_up.emplace();
      return taken;
    }
    passage.inward.emplace_back(connect::HttpResponse{
        static_cast<std::int32_t>(response.result_int()),
        std::string(response[http::field::location]), std::move(response.body())});
    return taken;
  }

  bool awaits_answer() const override { return false; }

 private:
  std::string worker_;
  bool hides_start_up_;
  std::optional<boost::beast::http::response_parser<boost::beast::http::string_body>> parser_;
};

}  // namespace

std::unique_ptr<Interpreter> rest_port(std::string worker, bool hides_start_up) {
  return std::make_unique<RestPort>(std::move(worker), hides_start_up);
}

}  // namespace logquake::scenario::real
