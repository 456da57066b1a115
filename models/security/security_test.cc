#include <gtest/gtest.h>

#include <set>
#include <string>

#include "models/security/authorizer.h"
#include "models/security/sasl_server.h"
#include "sim/base/base64.h"

namespace logquake::kafka::security_test {

namespace {

using namespace std::string_literals;
using Op = AclOperation;

const std::string secured =
    "listeners=IN://:1,OUT://:2\n"
    "listener.security.protocol.map=IN:PLAINTEXT,OUT:SASL_PLAINTEXT\n"
    "inter.broker.listener.name=IN\n"
    "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512\n"
    "listener.name.out.plain.sasl.jaas.config=a.PlainLoginModule required username=\"broker\" "
    "password=\"b\" user_ann=\"a; b\" user_bo='c';\n"
    "authorizer.class.name=kafka.security.authorizer.AclAuthorizer\n"
    "super.users=User:CN=a,O=b; User:root\n";

SecurityConfig config_with(const std::string& more = {}) {
  return read_security(read_properties(secured + more));
}

TEST(SecurityConfig, FollowsTheClientListeners) {
  EXPECT_EQ(config_with().mechanisms.at("PLAIN"),
            (SecurityConfig::Passwords{{"ann", "a; b"}, {"bo", "c"}}));
  EXPECT_EQ(config_with().super_users, (std::set<std::string>{"User:CN=a,O=b", "User:root"}));
  EXPECT_EQ(config_with().listeners.size(), 1U);
  EXPECT_EQ(config_with("inter.broker.listener.name=").listeners.size(), 2U);
  EXPECT_TRUE(config_with("inter.broker.listener.name=OUT").mechanisms.empty());
}

/// Returns the principal of a client that does not log in, or why it is refused.
std::string principal_of(const std::string& properties, const std::optional<std::string>& subject) {
  const auto config = read_security(read_properties(properties));
  const ScramUsers users;
  SaslServer server(config, users, true);
  if (subject) server.use_tls(*subject);
  return server.admit(ApiKey::metadata) ? server.principal() : server.failure();
}

TEST(TlsListeners, DecideWhoAClientIs) {
  const std::string ssl = "listeners=SSL://:1\n";
  const std::string both = "listeners=SSL://:1,SASL_SSL://:2\nsasl.enabled.mechanisms=PLAIN\n";

  EXPECT_EQ(principal_of(ssl, std::nullopt), "it does not use TLS, and every listener does");
  EXPECT_EQ(principal_of(ssl, "CN=ann"), "User:ANONYMOUS");
  EXPECT_EQ(principal_of(ssl + "ssl.client.auth=requested", "CN=ann"), "User:CN=ann");
  EXPECT_EQ(principal_of(ssl + "ssl.client.auth=requested", ""), "User:ANONYMOUS");
  EXPECT_EQ(principal_of(both + "ssl.client.auth=required", "CN=ann"), "User:CN=ann");
  EXPECT_EQ(principal_of(both + "ssl.client.auth=required", ""), "") << "it has to log in";
  EXPECT_EQ(principal_of("listeners=IN://:1,SSL://:2\ninter.broker.listener.name=IN\n"
                         "listener.security.protocol.map=IN:PLAINTEXT,SSL:SSL",
                         std::nullopt),
            "User:ANONYMOUS");
}

// The rules and the first two names are those of Kafka's documentation.
TEST(PrincipalRules, MapADistinguishedName) {
  const std::string rules =
      "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/, "
      "RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L";
  const std::string rest = ",O=Unknown,L=Unknown,ST=Unknown,C=Unknown";

  EXPECT_EQ(PrincipalRules::parse(rules)->user_of("CN=serviceuser,OU=ServiceUsers" + rest),
            "serviceuser");
  EXPECT_EQ(PrincipalRules::parse(rules)->user_of("CN=adminUser,OU=Admin" + rest),
            "adminuser@admin");
  EXPECT_EQ(PrincipalRules::parse(rules)->user_of("CN=ann"), std::nullopt);
  EXPECT_EQ(PrincipalRules::parse(rules + ",DEFAULT")->user_of("CN=ann"), "CN=ann");
  EXPECT_FALSE(PrincipalRules::parse("RULE:^CN=(.*)$/$1"));
}

TEST(SecurityConfig, RefusesWhatIsNotModelledWithoutShowingPasswords) {
  for (const auto* line :
       {"sasl.enabled.mechanisms=GSSAPI", "listener.security.protocol.map=IN:TLS,OUT:PLAINTEXT",
        "listener.name.out.plain.sasl.server.callback.handler.class=my.Ldap",
        "listener.name.out.plain.sasl.jaas.config=M required user_a=\"hunter2"}) {
    SettingsReport report;
    check_security(report, read_properties(secured + line));
    ASSERT_EQ(report.problems.size(), 1U) << line;
    EXPECT_EQ(to_string(report.problems[0]).find("hunter2"), std::string::npos);
  }
}

TEST(Scram, ComputesTheExampleOfRfc7677) {
  const std::string nonce = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
  const std::string salt = "W22ZaJ0SNY7soEsUEjb6gQ==";
  const auto message =
      "n=user,r=rOprNGfwEbeRWgbNEkqO," + nonce + ",s=" + salt + ",i=4096,c=biws," + nonce;
  const auto credential =
      ScramCredential::of(ScramMechanism::sha_256, "pencil", *from_base64(salt));

  EXPECT_EQ(to_base64(credential.client_proof(message)),
            "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
  EXPECT_EQ(to_base64(credential.server_signature(message)),
            "6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
}

TEST(SaslServer, AdmitsOnlyAfterTheRightPassword) {  // K-SEC-1, K-SEC-2
  const auto config = config_with();
  const ScramUsers users;
  EXPECT_EQ(SaslServer(config, users, true).handshake({"GSSAPI"}, 1).error_code,
            ErrorCode::unsupported_sasl_mechanism);
  for (const auto& token : {"\0bo\0c"s, "\0bo\0d"s, "ann\0bo\0c"s, "\0broker\0b"s, "\0\0"s, ""s}) {
    SaslServer server(config, users, true);
    EXPECT_FALSE(server.admit(ApiKey::metadata));
    server.handshake({"PLAIN"}, 1);
    const bool is_right = token == "\0bo\0c"s;
    EXPECT_EQ(server.authenticate(token).error_code,
              is_right ? ErrorCode::none : ErrorCode::sasl_authentication_failed);
    EXPECT_EQ(server.admit(ApiKey::metadata), is_right);
    EXPECT_EQ(server.authenticate(token).error_code, ErrorCode::illegal_sasl_state);
  }
}

TEST(SaslServer, UsesAlteredScramCredentials) {  // K-SEC-3
  constexpr auto mechanism = ScramMechanism::sha_512;
  const auto config = config_with();
  const auto keys = [&](const char* password) {
    return ScramCredential::of(mechanism, password, to_bytes("salt"));
  };
  ScramUsers users;
  const auto logs_in = [&](const char* password) {
    SaslServer server(config, users, true);
    server.handshake({"SCRAM-SHA-512"}, 1);
    const std::string first(text_of(server.authenticate("n,,n=a=2Cb,r=x").auth_bytes));
    const auto last = "c=biws," + first.substr(0, first.find(','));
    server.authenticate(
        last + ",p=" + to_base64(keys(password).client_proof("n=a=2Cb,r=x," + first + "," + last)));
    return server.admit(ApiKey::metadata);
  };
  const AlterUserScramCredentialsRequest add{
      .upsertions = {{"a,b", mechanism, 4096, to_bytes("salt"), keys("right").salted_password}}};

  users.alter(add, false);
  EXPECT_FALSE(logs_in("right"));
  users.alter(add, true);
  EXPECT_TRUE(logs_in("right"));
  EXPECT_FALSE(logs_in("wrong"));
  users.alter({.deletions = {{"a,b", mechanism}}}, true);
  EXPECT_FALSE(logs_in("right"));
}

TEST(Authorizer, DenyWinsAndOnlyAllowImpliesDescribe) {  // K-SEC-4
  constexpr auto topic = AclResource::topic;
  const auto config = config_with();
  const CreateAclsRequest create{
      {{topic, "a", AclPattern::prefixed, "User:*", "*", Op::write, AclPermission::allow},
       {topic, "ab", AclPattern::literal, "User:ann", "*", Op::write, AclPermission::deny}}};
  Authorizer authorizer;
  EXPECT_EQ(authorizer.handle(create, "User:root", {}).results.at(0).error_code,
            ErrorCode::security_disabled);
  EXPECT_EQ(authorizer.handle(create, "User:ann", config).results.at(0).error_code,
            ErrorCode::cluster_authorization_failed);
  authorizer.handle(create, "User:root", config);
  auto may = authorizer.permissions_of("User:ann", config);

  EXPECT_TRUE(may.allow(Op::write, topic, "abc"));
  EXPECT_FALSE(may.allow(Op::write, topic, "ab"));
  EXPECT_TRUE(may.allow(Op::describe, topic, "ab"));
  EXPECT_FALSE(may.allow(Op::write, topic, "b"));
  EXPECT_TRUE(may.allow_on_some_topic(Op::write));
  EXPECT_FALSE(may.allow_on_some_topic(Op::read));
  may.allows_if_no_acl = true;
  EXPECT_TRUE(may.allow(Op::write, topic, "b"));
  EXPECT_FALSE(may.allow(Op::read, topic, "abc"));
}

TEST(SecurityConfig, AcceptsLineContinuationsFromAComposeFile) {
  const auto config =
      config_with(R"(listener.name.out.plain.sasl.jaas.config=M required \\\n user_a="b";\n)");
  EXPECT_EQ(config.mechanisms.at("PLAIN").at("a"), "b");
}

}  // namespace
}  // namespace logquake::kafka::security_test
