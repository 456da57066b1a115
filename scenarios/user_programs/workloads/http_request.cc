#include "scenarios/user_programs/workloads/http_request.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <utility>

#include "sim/base/ascii.h"

namespace logquake::scenario {

namespace {

std::string copy_of(boost::beast::string_view text) { return {text.data(), text.size()}; }

}  // namespace

struct SentRequestParser::State {
  boost::beast::http::request_parser<boost::beast::http::string_body> parser;
};

SentRequestParser::SentRequestParser() = default;
SentRequestParser::~SentRequestParser() = default;

Result<SentRequestParser::Step> SentRequestParser::take(std::string_view bytes) {
  if (!state_) {
    constexpr char tls_handshake = 0x16;
    if (bytes.starts_with(tls_handshake))
      return Error{ErrorCode::invalid_argument, "expected HTTP, found TLS"};
    state_ = std::make_unique<State>();
    state_->parser.body_limit(std::uint64_t{16} << 20U);  // chosen: above a bulk request
    state_->parser.header_limit(std::uint32_t{64} << 10U);
  }
  auto& parser = state_->parser;
  const bool had_header = parser.is_header_done();
  boost::beast::error_code error;
  Step step{parser.put(boost::asio::const_buffer(bytes.data(), bytes.size()), error)};
  if (error == boost::beast::http::error::need_more) return step;
  if (error) return Error{ErrorCode::invalid_argument, "expected HTTP/1.1: " + error.message()};
  if (!parser.is_done()) {
    step.expects_continue =
        !had_header && lower_case(copy_of(parser.get()["expect"])) == "100-continue";
    return step;
  }
  auto parsed = parser.release();
  state_.reset();
  SentRequest request{copy_of(parsed.method_string()),
                      copy_of(parsed.target()),
                      {},
                      std::move(parsed.body()),
                      parsed.keep_alive()};
  for (const auto& field : parsed)
    request.headers[lower_case(copy_of(field.name_string()))] = copy_of(field.value());
  step.whole = std::make_shared<const SentRequest>(std::move(request));
  return step;
}

std::string http_reason(std::int64_t status) {
  return copy_of(boost::beast::http::obsolete_reason(
      boost::beast::http::int_to_status(static_cast<unsigned>(status))));
}

}  // namespace logquake::scenario
