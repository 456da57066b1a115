#include "harness/tls/crypto_library.h"

#include <openssl/core_dispatch.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/params.h>
#include <openssl/provider.h>
#include <openssl/rand.h>

#include <algorithm>

#include "sim/base/check.h"

namespace logquake::scenario {
namespace {

// A provider of random bytes, as provider-rand(7) describes it. Its context is a sim::Random, and
// all generators share that.
constexpr const char* seeded_name = "seeded";

void* new_generator(void* provider, void* /*parent*/, const OSSL_DISPATCH* /*calls*/) {
  return provider;
}
void free_generator(void* /*generator*/) {}
int accept_call(void* /*generator*/) { return 1; }
int instantiate(void* /*generator*/, unsigned /*strength*/, int /*resistance*/,
                const unsigned char* /*text*/, std::size_t /*size*/, const OSSL_PARAM* /*more*/) {
  return 1;
}

int generate(void* generator, unsigned char* out, std::size_t size, unsigned /*strength*/,
             int /*resistance*/, const unsigned char* /*more*/, std::size_t /*more_size*/) {
  auto& random = *static_cast<sim::Random*>(generator);
  std::generate_n(out, size, [&random] { return static_cast<unsigned char>(random.next()); });
  return 1;
}

int describe_generator(void* /*generator*/, OSSL_PARAM* wanted) {
  for (const auto& [name, value] : {std::pair(OSSL_RAND_PARAM_STATE, EVP_RAND_STATE_READY),
                                    {OSSL_RAND_PARAM_STRENGTH, 256},
                                    {OSSL_RAND_PARAM_MAX_REQUEST, 1 << 16}}) {
    if (auto* found = OSSL_PARAM_locate(wanted, name)) OSSL_PARAM_set_int(found, value);
  }
  return 1;
}

OSSL_DISPATCH entry(int id, auto* function) { return {id, reinterpret_cast<void (*)()>(function)}; }

const OSSL_ALGORITHM* algorithms_for(void* /*provider*/, int operation, int* no_cache) {
  static const OSSL_DISPATCH calls[] = {entry(OSSL_FUNC_RAND_NEWCTX, new_generator),
                                        entry(OSSL_FUNC_RAND_FREECTX, free_generator),
                                        entry(OSSL_FUNC_RAND_INSTANTIATE, instantiate),
                                        entry(OSSL_FUNC_RAND_UNINSTANTIATE, accept_call),
                                        entry(OSSL_FUNC_RAND_GENERATE, generate),
                                        entry(OSSL_FUNC_RAND_ENABLE_LOCKING, accept_call),
                                        entry(OSSL_FUNC_RAND_GET_CTX_PARAMS, describe_generator),
                                        {}};
  static const OSSL_ALGORITHM generators[] = {{seeded_name, "provider=seeded", calls, nullptr}, {}};
  *no_cache = 0;
  return operation == OSSL_OP_RAND ? generators : nullptr;
}

void free_provider(void* provider) { delete static_cast<sim::Random*>(provider); }

int start_provider(const OSSL_CORE_HANDLE* /*core*/, const OSSL_DISPATCH* /*core_calls*/,
                   const OSSL_DISPATCH** own_calls, void** provider) {
  static const OSSL_DISPATCH calls[] = {entry(OSSL_FUNC_PROVIDER_QUERY_OPERATION, algorithms_for),
                                        entry(OSSL_FUNC_PROVIDER_TEARDOWN, free_provider),
                                        {}};
  *own_calls = calls;
  *provider = new sim::Random(0);
  return 1;
}

}  // namespace

CryptoLibrary::CryptoLibrary(bool is_seeded)
    : context_(OSSL_LIB_CTX_new()), algorithms_(OSSL_PROVIDER_load(context_, "default")) {
  LOGQUAKE_CHECK(algorithms_ != nullptr, take_openssl_error());
  if (!is_seeded) return;
  OSSL_PROVIDER_add_builtin(context_, seeded_name, start_provider);
  seeded_ = OSSL_PROVIDER_load(context_, seeded_name);
  const int chosen = RAND_set_DRBG_type(context_, seeded_name, nullptr, nullptr, nullptr);
  LOGQUAKE_CHECK(seeded_ != nullptr && chosen == 1, take_openssl_error());
}

CryptoLibrary::~CryptoLibrary() {
  if (seeded_ != nullptr) OSSL_PROVIDER_unload(seeded_);
  OSSL_PROVIDER_unload(algorithms_);
  OSSL_LIB_CTX_free(context_);
}

void CryptoLibrary::reseed(std::uint64_t seed) {
  if (seeded_ != nullptr)
    *static_cast<sim::Random*>(OSSL_PROVIDER_get0_provider_ctx(seeded_)) = sim::Random(seed);
}

std::string take_openssl_error() {
  const char* reason = ERR_reason_error_string(ERR_get_error());
  ERR_clear_error();
  return reason == nullptr ? "unknown error" : reason;
}

}  // namespace logquake::scenario
