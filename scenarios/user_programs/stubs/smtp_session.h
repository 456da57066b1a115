// The server's side of an SMTP connection, without TLS. Any login is accepted. Source: RFC 5321, RFC 4954.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace logquake::scenario {

class SmtpSession {
 public:
  struct Step {
    std::string reply{};
    /// The recipients and the decoded message, once it is complete. The caller replies to it.
    std::optional<std::string> mail{};
  };

  /// `line` has no line ending.
  Step take(std::string_view line);
  bool is_in_message() const { return is_in_message_; }

 private:
  void add_to_message(std::string_view line);

  std::string mail_;
  std::string encoding_;  // of the current MIME part
  int login_lines_ = 0;   // that are still to come
  bool is_in_message_ = false;
};

}  // namespace logquake::scenario
