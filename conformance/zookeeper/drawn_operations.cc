#include "conformance/zookeeper/drawn_operations.h"

#include <array>
#include <optional>
#include <utility>

#include "models/zookeeper/wire/identity.h"
#include "models/zookeeper/wire/path.h"
#include "sim/base/format.h"

namespace logquake::zookeeper::conformance {
namespace {

using namespace std::string_literals;

constexpr std::int32_t no_mode = 9;  // a flag that no create knows
constexpr std::array<std::int32_t, 12> weighed_modes{0, 0, 0, 0, 0, 0, 1, 1, 2, 3, 3, 4};

}  // namespace

Operation DrawnOperations::any_read() {
  constexpr std::array<OpCode, 4> reads{OpCode::exists, OpCode::get_data, OpCode::get_children,
                                        OpCode::get_children2};
  auto operation = bare(random_.pick(reads));
  operation.path = any_path();
  return operation;
}

Operation DrawnOperations::any_remove(std::string path) {
  return remove_op(std::move(path), any_version_of(60));
}

Operation DrawnOperations::any_set() {
  auto operation = bare(OpCode::set_data, any_path());
  operation.data = any_data();
  operation.version = any_version_of(70);
  return operation;
}

Operation DrawnOperations::any_check() {
  auto operation = bare(OpCode::check, any_node());
  operation.version = any_version_of(50);
  return operation;
}

Operation DrawnOperations::any_create() {
  auto operation = valid_create();
  if (!one_in(25)) return operation;
  // Refused in 3.8.0 too: extended types are off there, and 9 is nothing (Z-DM-13, Z-DM-16).
  // What it takes although it should not is left out (Z-ER-9).
  operation.op = one_in(2) ? OpCode::create : OpCode::create2;
  operation.flags = one_in(2) ? 5 : no_mode;
  return operation;
}

Operation DrawnOperations::valid_create() {
  const auto mode = static_cast<CreateMode>(random_.pick(weighed_modes));
  auto path = any_path();
  if (is_sequential(mode) && !one_in(6)) path = parent_for_sequence();
  if (mode == CreateMode::persistent && one_in(3)) path = "/"s + top();  // so that others fit below
  auto data = any_data();
  auto operation = create_op(std::move(path), std::move(data), mode, any_acl(12));
  if (operation.op == OpCode::create2 && one_in(2)) operation.op = OpCode::create;
  return operation;
}

Operation DrawnOperations::any_set_acl() {
  auto operation = bare(OpCode::set_acl, any_path());
  if (operation.path == "/") operation.path = "/a";  // locking the root would end the run
  operation.acl = any_acl(2);
  operation.version = any_version_of(70);
  return operation;
}

Operation DrawnOperations::member() {
  const auto dice = percent();
  if (dice < 45) return any_create();
  if (dice < 65) return any_remove(any_node());
  if (dice < 85) return any_set();
  if (dice < 99) return any_check();
  return get_op(any_node());  // refuses the whole (Z-MU-1)
}

char DrawnOperations::top() { return "abc"[random_.below(3)]; }
std::string DrawnOperations::any_node() {
  auto path = "/"s + top();
  const auto dice = percent();
  if (dice < 35) return path;
  path += "/"s + "xyz"[random_.below(3)];
  if (dice < 75) return path;
  if (dice < 88) return path + "/" + "12"[random_.below(2)];
  if (dice < 91) return "/zookeeper/k";
  return with_sequence(path.substr(0, 3) + "s-", static_cast<std::int32_t>(random_.below(12)));
}

std::string DrawnOperations::any_path() {
  const auto dice = percent();
  if (dice < 94) return any_node();
  if (dice < 96) return "/";
  const std::array<std::string, 20> odd{"m",           "/m/",        "/m//a",
                                        "/m/./a",      "",           "/a/\x01",
                                        "/a/\0b"s,     "/.",         "/..",
                                        "/a/",         "/a//x",      "/a/../b",
                                        "//",          "/a/\x7f",    "/a/\xEE\x80\x80",
                                        "/a/\xC3\xA9", "/zookeeper", "/zookeeper/quota",
                                        "a/b",         "/a/x/"};
  return odd[random_.below(odd.size())];
}

std::string DrawnOperations::parent_for_sequence() {
  auto path = "/"s + top();
  switch (random_.below(12)) {
    case 0:
      return "/s-";
    case 1:
      return path + "/";  // the name is the number alone (Z-DM-10)
    case 2:
      return path + "/.";
    case 3:
      return path + "/x/s-";
    default:
      return path + "/s-";
  }
}

Data DrawnOperations::any_data() {
  const auto dice = percent();
  if (dice < 5) return std::nullopt;
  if (dice < 12) return "";
  return format("v{}", random_.below(100));
}

std::int32_t DrawnOperations::any_version_of(std::uint64_t percent_any) {
  if (percent() < percent_any) return any_version;
  return one_in(12) ? 100 : static_cast<std::int32_t>(random_.below(3));
}

Acl DrawnOperations::any_acl(std::uint32_t rarity) {
  if (profile_ == Profile::secured && one_in(4)) return any_digest_acl();
  if (!one_in(rarity)) return open_acl();
  using namespace permission;
  const auto world = [](std::int32_t permissions) {
    return AclEntry{permissions, "world", "anyone"};
  };
  const AclEntry own{all, "ip", std::string(own_address)};
  const AclEntry other{all, "ip", "10.9.8.7"};
  const std::array<Acl, 16> choices{
      Acl{world(read | admin)},
      Acl{world(all & ~create)},
      Acl{world(all & ~remove)},
      Acl{world(all & ~write)},
      Acl{world(all & ~read)},
      Acl{world(admin)},
      Acl{world(read)},
      Acl{world(0), world(admin)},
      Acl{own},
      Acl{other, world(admin)},
      Acl{own, other, own},
      Acl{world(read), own},
      Acl{},
      Acl{AclEntry{all, "world", "somebody"}},
      Acl{AclEntry{all, "unknown", "x"}},
      Acl{world(all), AclEntry{all, "auth", ""}},
  };
  return choices[random_.below(choices.size())];
}

Acl DrawnOperations::any_digest_acl() {
  using namespace permission;
  const AclEntry proved{all, "auth", ""};
  const AclEntry someone{all, "digest", digest_of("u:p")};
  const AclEntry other{read | write, "digest", digest_of("w:p")};
  const AclEntry anyone{admin | remove, "world", "anyone"};
  const std::array<Acl, 8> choices{
      Acl{proved},         Acl{proved, anyone},
      Acl{someone},        Acl{someone, anyone},
      Acl{other, anyone},  Acl{other, someone},
      Acl{anyone, proved}, Acl{AclEntry{all, "digest", "nobody"}},
  };
  return choices[random_.below(choices.size())];
}

}  // namespace logquake::zookeeper::conformance
