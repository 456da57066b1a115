#include "reports/secrets/hidden_passwords.h"

#include <gtest/gtest.h>

#include "sim/base/describe.h"

namespace logquake::report {
namespace {

TEST(HiddenPasswords, AreStarsOfTheSameLength) {
  EXPECT_EQ(with_hidden_passwords(R"({"connection.password": "test1357", "mode": "bulk"})"),
            R"({"connection.password": "********", "mode": "bulk"})");
  EXPECT_EQ(with_hidden_passwords("ssl.key.password=a b\nacks=all\n"),
            "ssl.key.password=***\nacks=all\n");
  EXPECT_EQ(with_hidden_passwords("  MYSQL_ROOT_PASSWORD: root\nssl.password = xy\n"),
            "  MYSQL_ROOT_PASSWORD: ****\nssl.password = *2\n");
  EXPECT_EQ(with_hidden_passwords("jdbc:mysql://a/b?user=root&password=secret&x=1"),
            "jdbc:mysql://a/b?user=root&password=******&x=1");
  EXPECT_EQ(with_hidden_passwords(R"(json = "{\"database.password\":\"dbz\"}")"),
            R"(json = "{\"database.password\":\"***\"}")");
  EXPECT_EQ(with_hidden_passwords("create user u identified by 'pw';"),
            "create user u identified by '**';");
}

TEST(HiddenPasswords, StayEqualOrDifferent) {
  EXPECT_EQ(with_hidden_passwords("password = \"one\"\na.password=two\nb.password=one\n"),
            "password = \"***\"\na.password=**2\nb.password=***\n");
}

Secrets secrets_in(std::string_view text) { return Secrets(std::vector<std::string_view>{text}); }

// The password is too short to be found by its value.
TEST(HiddenPasswords, AreFoundInEverySyntaxAlsoWithinAString) {
  for (const std::string_view form :
       {"  - MYSQL_ROOT_PASSWORD=~\n",
        "  - \"MYSQL_PASSWORD=~\"\n",
        "  AWS_SECRET_ACCESS_KEY: ~ # prod\n",
        "  JWT_TOKEN: '~'\n",
        "export STRIPE_KEY=~",
        "DB_PASSWORD_PROD=~",
        "  env: {A: 1, DB_PASS: ~}",
        "  password: >-\n    ~\n  user: me\n",
        "x-a: &a ~\n  DB_PASSWORD: *a\n",
        "  - name: DB_PASSWORD\n    value: ~\n",
        "  DB_PASSWORD: ${PW:-~}\n",
        "spring.datasource.password=${PW:~}",
        "connection.password ~\n",
        "[client]\npassword = ~\n",
        "basic.auth.user.info=~\r\nacks=all",
        R"({"apiKey":"~","key":"id"})",
        R"(sasl.jaas.config=PlainLoginModule required username="a" password="~";)",
        "sasl.jaas.config=PlainLoginModule required username='a' password='~';",
        "PlainLoginModule required\n user_alice=\"~\";",
        "URL: mysql://shop:~@mysql:3306/shop",
        "redis://:~@cache",
        "DSN=shop:~@tcp(mysql:3306)/shop",
        "SENTRY_DSN=https://~@sentry.example.org/1",
        "jdbc:sqlserver://a;user=sa;password=~;x=1",
        "mysql -u root -p~ shop",
        "mariadb -p'~' shop",
        R"(test: ["CMD", "mysqladmin", "-p~"])",
        "tool --password ~ --verbose",
        "  --password=~ --verbose",
        "docker run -e MYSQL_PWD=~ mysql",
        "curl -s -u me:~ localhost",
        R"(create user c identified by "~";)",
        "ALTER USER c IDENTIFIED WITH 'mysql_native_password'\n BY '~';",
        "set password = '~';",
        "CREATE USER r PASSWORD E'~';",
        "CREATE USER r PASSWORD $p$~$p$;",
        R"({"azure.datalake.gen2.client.key":"~","partition.key":"id"})",
        "aad.auth.appkey=~",
        "SET PASSWORD FOR 'c'@'%' = '~';",
        "set password = password('~');",
        "change master to master_user='r', master_password='~';",
        "-----BEGIN RSA PRIVATE KEY-----\n~\n-----END RSA PRIVATE KEY-----",
        "connector.0.json/connection.password=~"}) {
    const auto with = [form](std::string_view value) {
      return std::string(form).replace(form.find('~'), 1, value);
    };
    EXPECT_EQ(with_hidden_passwords(with("a{1")), with("***"));
    EXPECT_EQ(with_hidden_passwords(json_quoted(with("a{1"))), json_quoted(with("***")));
  }
}

TEST(HiddenPasswords, AreHiddenByValueInEverySpelling) {
  const auto secrets = secrets_in(R"({"a.password": "se\"cr3t"})");

  EXPECT_EQ(secrets.hide(R"(near se"cr3t, se\"cr3t, 73652263723374)"),
            "near *******, *******, *******");
  EXPECT_EQ(secrets.hide_in_json(R"({"said":"a\nse\"cr3t","n":1})"),
            R"({"said":"a\n*******","n":1})");
}

TEST(HiddenPasswords, ThatAreOrdinaryWordsAreHiddenOnlyInAPasswordsPlace) {
  const auto secrets = secrets_in(
      "a.password=root\nb.password=1\nc.password=debezium\nd.user=app_user\nd.password=app_user\n");
  const std::string prose =
      "root and app_user, 1 task of io.debezium (using password: YES), token=7";

  EXPECT_EQ(secrets.hide(prose), prose);
  EXPECT_EQ(secrets.hide("mysql -uroot -proot"), "mysql -uroot -p****");
  EXPECT_EQ(secrets.hide_in_json(R"({"token":1,"user":"root","password":"root"})"),
            R"({"token":1,"user":"root","password":"****"})");
}

TEST(HiddenPasswords, OfRealClientsAreHiddenThoughUnknown) {
  EXPECT_EQ(Secrets().hide("No suitable driver for jdbc:x://a/b?password=abc"),
            "No suitable driver for jdbc:x://a/b?password=***");
  EXPECT_EQ(Secrets().hide("create user u identified by 'cut sho"),
            "create user u identified by '*******");
}

TEST(HiddenPasswords, LeaveYamlReadable) {
  EXPECT_EQ(secrets_in("  DB_PASSWORD: abc\n").hide_in_file("  DB_PASSWORD: abc\n"),
            "  DB_PASSWORD: '***'\n");
}

TEST(HiddenPasswords, AreNotOtherSettings) {
  for (const auto* text :
       {"key.converter=Json", "ALLOW_EMPTY_PASSWORD=1", "DB_PASSWORD_FILE=/run/x",
        "DB_PASSWORD=$OTHER", "docker run mysql -p 3306:3306", "http://a:8083/b@c",
        "update t set token=token+1 where token=5", "CONNECT_KEY_CONVERTER: Json"})
    EXPECT_EQ(with_hidden_passwords(text), text);
}

TEST(HiddenPasswords, AreNotWhatStatementsWrite) {
  for (const auto* text :
       {"update users set password = 'changed{n}' where id = 1",
        "update users set\n  password = concat(id, 'x')",
        "create table users(password varchar(20) not null)", R"(update t set password = \"p{n}\")",
        "password.encoder.secret", "a.password=${file:/s:key}"})
    EXPECT_EQ(with_hidden_passwords(text), text);
}

}  // namespace
}  // namespace logquake::report
