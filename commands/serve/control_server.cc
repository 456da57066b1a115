#include "commands/serve/control_server.h"

#include <algorithm>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "commands/serve/live_page.h"
#include "harness/endpoint/site_check.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {

namespace http = boost::beast::http;

/// One request and its answer; it lives as long as either is under way.
class ControlServer::Call : public std::enable_shared_from_this<Call> {
 public:
  Call(ControlServer& server, ListeningPort::Socket socket)
      : server_(server), socket_(std::move(socket)), patience_(socket_.get_executor()) {}

  void begin() {
    // Chosen: a scenario with its steps fits, or a connector's JSON.
    parser_.body_limit(server_.handlers_.call ? 1 << 20 : 64 << 10);
    patience_.expires_after(std::chrono::seconds(30));
    patience_.async_wait([alive = weak_from_this()](boost::system::error_code cancelled) {
      if (const auto self = alive.lock(); self && !cancelled) self->close();
    });
    http::async_read(socket_, buffer_, parser_,
                     [self = shared_from_this()](boost::system::error_code trouble, std::size_t) {
                       self->patience_.cancel();
                       if (!self->socket_.is_open()) return;
                       if (trouble)
                         return self->reply(400, {4, "invalid HTTP request: " + trouble.message()});
                       self->route();
                     });
  }

  bool follows() const { return follows_ && !is_writing_ && socket_.is_open(); }
  bool is_writing() const { return is_writing_; }
  void close() {
    boost::system::error_code ignored;
    socket_.close(ignored);
  }

  /// Returns the server-sent events that bring this follower up to `state`.
  std::string next_events(std::string_view state) {
    const auto state_event = format("data: {}\n\n", state);
    if (!facts_sent_) return state_event;
    const auto facts = server_.handlers_.facts(*facts_sent_);
    facts_sent_ = facts.count;
    return format("event: facts\ndata: {}\n\n{}", facts.json, state_event);
  }

  void write(std::string text) {
    is_writing_ = true;
    outgoing_ = std::move(text);
    boost::asio::async_write(
        socket_, boost::asio::buffer(outgoing_),
        [self = shared_from_this()](boost::system::error_code trouble, std::size_t) {
          self->is_writing_ = false;
          if (trouble || !self->follows_) self->close();
        });
  }

 private:
  std::string header(http::field name) const {
    const auto value = parser_.get()[name];
    return {value.data(), value.size()};
  }

  /// A page of another site can make a browser ask here, under its own name too.
  bool is_from_a_stranger() const {
    return is_cross_site(header(http::field::host), header(http::field::origin),
                         server_.open_to_all_ ? SitePolicy::same_origin : SitePolicy::local);
  }

  void route() {
    const auto& request = parser_.get();
    const std::string target(request.target());
    const auto path = target.substr(0, target.find('?'));
    const auto argument = target.substr(target.find('=') + 1);  // no route takes more than one
    const bool gets = request.method() == http::verb::get;
    const auto& handlers = server_.handlers_;
    if (is_from_a_stranger()) return reply(403, {4, "cross-site requests are not allowed"});
    if (gets && path == "/") return answer(200, "text/html; charset=utf-8", live_page());
    if (gets && path == "/play.js")
      return answer(200, "text/javascript; charset=utf-8", live_page_script());
    if (gets && path == "/play.css")
      return answer(200, "text/css; charset=utf-8", live_page_style());
    if (gets && path == "/transport.json")
      return answer(200, "application/json", handlers.call ? R"("http")" : R"("served")");
    if (handlers.call) {
      if (request.method() != http::verb::post || path != "/call")
        return reply(404, {4, "expected GET / or POST /call"});
      return answer(200, "application/json", handlers.call(argument, request.body()));
    }
    if (request.method() == http::verb::post && path == "/ctl") {
      return server_.handlers_.obey(
          request.body(), [self = shared_from_this()](const ControlReply& said) {
            self->reply(said.code == 0 ? 200 : said.code == 4 ? 400 : 409, said);
          });
    }
    if (gets && path == "/state") return answer(200, "application/json", server_.handlers_.state());
    if (gets && path == "/ready") return answer(200, "application/json", server_.handlers_.ready());
    if (gets && target == "/events?facts") facts_sent_ = 0;
    if (gets && path == "/events") return follow();
    reply(404, {4, "expected GET /, /state, /events or /ready, or POST /ctl"});
  }

  void follow() {
    follows_ = true;
    // This keeps it alive until the page is closed.
    socket_.async_wait(ListeningPort::Socket::wait_read,
                       [self = shared_from_this()](boost::system::error_code) { self->close(); });
    write("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\n\r\n" +
          next_events(server_.handlers_.state()));
  }

  void reply(unsigned status, const ControlReply& said) {
    const nlohmann::ordered_json body{{"code", said.code}, {"said", said.said}};
    answer(status, "application/json", printed_json(body) + "\n");
  }

  void answer(unsigned status, std::string_view type, std::string_view body) {
    const auto reason = http::obsolete_reason(http::int_to_status(status));
    write(format(
        "HTTP/1.1 {} {}\r\nContent-Type: {}\r\nContent-Length: {}\r\nCache-Control: no-store\r\n"
        "X-Content-Type-Options: nosniff\r\nX-Frame-Options: DENY\r\nConnection: close\r\n\r\n{}",
        status, std::string_view(reason.data(), reason.size()), type, body.size(), body));
  }

  ControlServer& server_;
  ListeningPort::Socket socket_;
  boost::asio::steady_timer patience_;
  boost::beast::flat_buffer buffer_;
  http::request_parser<http::string_body> parser_;
  std::string outgoing_;
  bool is_writing_ = false;
  bool follows_ = false;
  std::optional<std::int64_t> facts_sent_;  // set if the follower asked for the trace events too
};

ControlServer::~ControlServer() {
  for (const auto& each : calls_) {
    if (const auto call = each.lock()) call->close();
  }
}

void ControlServer::admit(ListeningPort::Socket socket) {
  constexpr std::size_t most_calls = 512;  // chosen: a class, each with a page and a terminal
  std::erase_if(calls_, [](const auto& call) { return call.expired(); });
  if (calls_.size() >= most_calls) return;
  const auto call = std::make_shared<Call>(*this, std::move(socket));
  calls_.push_back(call);
  call->begin();
}

void ControlServer::tell_pages() {
  std::string state;
  for (const auto& each : calls_) {
    const auto call = each.lock();
    if (!call || !call->follows()) continue;
    if (state.empty()) state = handlers_.state();
    call->write(call->next_events(state));
  }
}

bool ControlServer::is_writing() const {
  return std::ranges::any_of(calls_, [](const auto& each) {
    const auto call = each.lock();
    return call && call->is_writing();
  });
}

}  // namespace logquake::scenario
