// Operations of clients as they come, drawn one by one: valid ones, odd ones, and what a server
// must refuse.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "conformance/zookeeper/steps.h"
#include "models/zookeeper/wire/acl.h"
#include "models/zookeeper/wire/operation.h"
#include "sim/random.h"

namespace logquake::zookeeper::conformance {

/// An operation of which only the kind and the path count.
inline Operation bare(OpCode op, std::string path = {}) {
  Operation operation;
  operation.op = op;
  operation.path = std::move(path);
  return operation;
}

class DrawnOperations {
 public:
  /// `random` must outlive it.
  DrawnOperations(sim::Random& random, Profile profile) : random_(random), profile_(profile) {}

  Operation any_create();
  Operation any_remove(std::string path);
  Operation any_set();
  Operation any_read();
  Operation any_set_acl();
  /// Something that may stand in a multi, or must not.
  Operation member();

  /// One of three names at the top of the tree.
  char top();
  /// A path that may well be there.
  std::string any_node();
  /// The same, or one that is none.
  std::string any_path();

 private:
  bool one_in(std::uint32_t count) { return random_.below(count) == 0; }
  std::uint64_t percent() { return random_.below(100); }
  Operation valid_create();
  Operation any_check();
  std::string parent_for_sequence();
  Data any_data();
  std::int32_t any_version_of(std::uint64_t percent_any);
  /// Every `rarity`-th is not the open one.
  Acl any_acl(std::uint32_t rarity);
  Acl any_digest_acl();

  sim::Random& random_;
  Profile profile_;
};

}  // namespace logquake::zookeeper::conformance
