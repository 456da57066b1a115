#include "scenarios/user_programs/stubs/smtp_session.h"

#include <gtest/gtest.h>

#include <vector>

namespace logquake::scenario {
namespace {

/// The reply codes, and each mail in brackets.
std::string smtp_dialogue(const std::vector<std::string>& lines) {
  SmtpSession session;
  std::string text;
  for (const auto& line : lines) {
    const auto step = session.take(line);
    text += step.mail ? "[" + *step.mail + "]" : step.reply.substr(0, 4);
  }
  return text;
}

TEST(SmtpSession, AcceptsEachFormOfLogin) {
  EXPECT_EQ(smtp_dialogue(
                {"AUTH PLAIN AGEAYg==", "AUTH LOGIN", "YQ==", "Yg==", "auth login YQ==", "Yg=="}),
            "235 334 334 235 334 235 ");
}

TEST(SmtpSession, DeliversOnlyACompleteMailWithARecipient) {
  EXPECT_EQ(smtp_dialogue({"RCPT TO:<a>", "DATA", "..", "QUIT", "."}),
            "250 354 [RCPT TO:<a>\n.\nQUIT\n]");
  EXPECT_EQ(smtp_dialogue({"RCPT TO:<a>", "RSET", "DATA", "."}), "250 250 503 502 ");
}

TEST(SmtpSession, JoinsAnIdThatTheEncodingSplits) {
  const std::string header = "Content-Transfer-Encoding: ";
  EXPECT_TRUE(smtp_dialogue({"RCPT TO:<a>", "DATA", header + "base64", "", "MTIz", "NDU2", "."})
                  .ends_with("123456]"));
  EXPECT_TRUE(
      smtp_dialogue({"RCPT TO:<a>", "DATA", header + "quoted-printable", "", "123=", "456", "."})
          .ends_with("123456\n]"));
}

}  // namespace
}  // namespace logquake::scenario
