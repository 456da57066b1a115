// HTTP/1.1 for the REST interfaces of Connect's workers and of the schema registry.
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <optional>
#include <utility>

#include "models/connect/api/http.h"
#include "scenarios/common/interpreters.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace http = boost::beast::http;

std::string own(boost::beast::string_view text) { return {text.data(), text.size()}; }

class HttpInterpreter : public Interpreter {
 public:
  HttpInterpreter(bool takes_any_type, SitePolicy policy)
      : takes_any_type_(takes_any_type), policy_(policy) {}

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    constexpr std::uint64_t longest_body = 4 << 20;  // chosen: four times what fits into a record
    if (is_asked_) return 0;
    if (!parser_) {
      parser_.emplace();
      parser_->body_limit(longest_body);
    }
    const bool had_header = parser_->is_header_done();
    boost::beast::error_code error;
    const auto taken = parser_->put(boost::asio::const_buffer(bytes.data(), bytes.size()), error);
    if (error == http::error::need_more) return taken;
    if (error) {
      keeps_alive_ = false;
      refuse(error == http::error::body_limit     ? 413
             : error == http::error::header_limit ? 431
                                                  : 400,
             passage);
      passage.hang_up = format("no request of HTTP: {}", error.message());
    } else if (parser_->is_done()) {
      ask(parser_->release(), passage);
      parser_.reset();
    } else if (!had_header &&
               boost::beast::iequals(parser_->get()[http::field::expect], "100-continue")) {
      passage.tell(view_of("HTTP/1.1 100 Continue\r\n\r\n"));
    }
    return taken;
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto* response = message.as<connect::HttpResponse>();
    if (response != nullptr && std::exchange(is_asked_, false)) answer(*response, passage);
  }

  bool awaits_answer() const override { return is_asked_; }

 private:
  void ask(http::request<http::string_body> request, Passage& passage) {
    keeps_alive_ = request.keep_alive();
    host_ = own(request[http::field::host]);
    is_head_ = request.method() == http::verb::head;
    if (is_cross_site(host_, own(request[http::field::origin]), policy_))
      return refuse(403, passage);
    const auto type = lower_case(own(request[http::field::content_type]));
    if (!takes_any_type_ && !request.body().empty() && !type.empty() &&
        !type.starts_with("application/json"))
      return refuse(415, passage);
    passage.inward.emplace_back(
        connect::HttpRequest{is_head_ ? "GET" : own(request.method_string()), own(request.target()),
                             std::move(request.body())});
    is_asked_ = true;
  }

  static std::string reason_of(std::int32_t status) {
    return own(http::obsolete_reason(http::int_to_status(static_cast<unsigned>(status))));
  }

  void refuse(std::int32_t status, Passage& passage) const {
    answer({status,
            {},
            format(R"({{"error_code":{0},"message":"HTTP {0} {1}"}})", status, reason_of(status))},
           passage);
  }

  /// Under the name by which the client knows the server. A connector's name may hold anything.
  std::string location_of(std::string_view inside) const {
    std::string location = "http://" + host_;
    for (const char c : inside.substr(std::min(inside.find("/connectors"), inside.size()))) {
      location += c > ' ' && c <= '~' ? std::string(1, c)
                                      : format("%{:02X}", static_cast<unsigned char>(c));
    }
    return location;
  }

  void answer(const connect::HttpResponse& response, Passage& passage) const {
    // 404 and 409 are what clients get while they wait. The body may quote a password.
    if (response.status >= 400 && response.status != 404 && response.status != 409)
      passage.refusals.emplace_back(format("answered HTTP {}", response.status),
                                    reason_of(response.status));
    auto text = format("HTTP/1.1 {} {}\r\n", response.status, reason_of(response.status));
    if (!response.location.empty())
      text += format("Location: {}\r\n", location_of(response.location));
    if (!response.body.empty()) text += "Content-Type: application/json\r\n";
    if (response.status != 204) text += format("Content-Length: {}\r\n", response.body.size());
    if (!keeps_alive_) text += "Connection: close\r\n";
    passage.tell(view_of(text + "\r\n"));
    if (!is_head_) passage.tell(view_of(response.body));
    if (!keeps_alive_) passage.hang_up.emplace();
  }

  const bool takes_any_type_;
  const SitePolicy policy_;
  std::optional<http::request_parser<http::string_body>> parser_;
  // Of the request that is being answered.
  std::string host_;
  bool keeps_alive_ = true;
  bool is_head_ = false;
  bool is_asked_ = false;
};

}  // namespace

std::unique_ptr<Interpreter> http_interpreter(bool takes_any_type) {
  return guarded_http_interpreter(takes_any_type, SitePolicy::unchecked);
}

std::unique_ptr<Interpreter> guarded_http_interpreter(bool takes_any_type, SitePolicy policy) {
  return std::make_unique<HttpInterpreter>(takes_any_type, policy);
}

}  // namespace logquake::scenario
