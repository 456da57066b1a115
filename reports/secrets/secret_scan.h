// Finds passwords, keys and tokens in a text by the syntax around them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::report {

struct SecretSpan {
  std::size_t begin = 0;
  std::size_t end = 0;
  std::string value;  // with its escape sequences decoded
  /// The syntax leaves no doubt even in prose: `db.password=x` is certain, `token=3` is not.
  bool is_certain = false;
  bool is_plain_yaml = false;  // an unquoted YAML scalar
};

/// In order and without overlaps. Reads properties, YAML, env files, JSON, TOML, JAAS, URLs, PEM,
/// command lines and SQL, also where one is quoted inside another. References such as `${NAME}`
/// and the columns of SQL statements are not secrets.
std::vector<SecretSpan> find_secrets(std::string_view text);

/// Whether a setting of that name holds a secret: "ssl.key.password", "JWT_TOKEN", "apiKey".
bool is_secret_name(std::string_view name);

/// The lower-case word before `at`, skipping blanks and the characters of `skipped`.
std::string word_before(std::string_view text, std::size_t at, std::string_view skipped = {});

}  // namespace logquake::report
