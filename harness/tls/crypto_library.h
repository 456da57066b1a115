// An instance of OpenSSL that reads no configuration file, and whose randomness can follow a seed.
#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>

#include "sim/random.h"

namespace logquake::scenario {

template <auto Free>
struct FreeWith {
  void operator()(auto* object) const { Free(object); }
};
/// An object of OpenSSL, with the function that frees it.
template <class T, auto Free>
using Owned = std::unique_ptr<T, FreeWith<Free>>;

class CryptoLibrary {
 public:
  /// A seeded one makes predictable keys, which are only for use inside a simulation.
  explicit CryptoLibrary(bool is_seeded);
  CryptoLibrary(const CryptoLibrary&) = delete;
  CryptoLibrary& operator=(const CryptoLibrary&) = delete;
  ~CryptoLibrary();

  OSSL_LIB_CTX* get() const { return context_; }
  /// The following draws depend only on `seed`. It has no effect on real randomness.
  void reseed(std::uint64_t seed);

 private:
  OSSL_LIB_CTX* context_;
  OSSL_PROVIDER* algorithms_;
  OSSL_PROVIDER* seeded_ = nullptr;
};

/// Returns the reason of OpenSSL's first pending error, and clears them all.
std::string take_openssl_error();

}  // namespace logquake::scenario
