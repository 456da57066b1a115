#include "scenarios/user_programs/stubs/smtp_session.h"

#include <algorithm>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/base64.h"

namespace logquake::scenario {

SmtpSession::Step SmtpSession::take(std::string_view line) {
  if (is_in_message_) {
    is_in_message_ = line != ".";
    if (!is_in_message_) return {.mail = std::exchange(mail_, {})};
    add_to_message(line.substr(line.starts_with('.') ? 1 : 0));
    return {};
  }
  const auto command = lower_case(line);
  const auto verb = command.substr(0, command.find(' '));
  if (login_lines_ > 0 || verb == "auth") {
    const int needed = command.starts_with("auth login") ? 2 : 1;
    const int given = std::ranges::count(command, ' ') > 1 ? 1 : 0;
    login_lines_ = login_lines_ > 0 ? login_lines_ - 1 : needed - given;
    // "Username:" and "Password:"
    return {login_lines_ == 2   ? "334 VXNlcm5hbWU6\r\n"
            : login_lines_ == 1 ? "334 UGFzc3dvcmQ6\r\n"
                                : "235 OK\r\n"};
  }
  if (verb == "ehlo") return {"250-stub\r\n250-8BITMIME\r\n250 AUTH PLAIN LOGIN\r\n"};
  if (verb == "quit") return {"221 Bye\r\n"};
  if (verb == "data") {
    is_in_message_ = !mail_.empty();
    encoding_.clear();
    return {is_in_message_ ? "354 Go ahead\r\n" : "503 No recipient\r\n"};
  }
  if (verb == "mail" || verb == "rset") {
    mail_.clear();
  } else if (verb == "rcpt") {
    mail_.append(line).push_back('\n');
  } else if (verb != "helo" && verb != "noop") {
    return {"502 Not implemented\r\n"};
  }
  return {"250 OK\r\n"};
}

// Checks search the mail for an input's id, which an encoding would hide or split.
void SmtpSession::add_to_message(std::string_view line) {
  if (auto lower = lower_case(line); lower.starts_with("content-transfer-encoding:"))
    encoding_ = std::move(lower);
  if (const auto bytes = encoding_.ends_with("base64") ? from_base64(line) : std::nullopt) {
    mail_ += logquake::text_of(*bytes);
  } else if (encoding_.ends_with("quoted-printable") && line.ends_with('=')) {
    mail_ += line.substr(0, line.size() - 1);
  } else {
    mail_.append(line).push_back('\n');
  }
}

}  // namespace logquake::scenario
