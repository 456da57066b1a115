#include "harness/tls/tls_authority.h"

#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <fstream>
#include <map>
#include <span>
#include <utility>

#include "harness/tls/certificates.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

Result<CertifiedKey> read_certified_key(const CryptoLibrary& library, const TlsFiles& files) {
  const auto chain = read_certificates(library, files.certificate);
  if (!chain) return chain.error();
  const auto& key_file = files.key.empty() ? files.certificate : files.key;
  const auto key = read_private_key(library, key_file);
  if (!key) return key.error();
  if (X509_check_private_key(chain->front().get(), key->get()) != 1)
    return Error{ErrorCode::invalid_argument,
                 format("{}: expected the key of the first certificate in {} ({})", key_file,
                        files.certificate, take_openssl_error())};
  return CertifiedKey{*key, *chain};
}

}  // namespace

struct TlsAuthority::Keys {
  explicit Keys(Randomness randomness) : library(randomness == Randomness::seeded) {}

  CryptoLibrary library;
  Owned<SSL_CTX, SSL_CTX_free> context{SSL_CTX_new_ex(library.get(), nullptr, TLS_server_method())};
  CertifiedKey servers;  // their own, or that of their CA
  std::map<std::string, std::string> client_files;
};

TlsAuthority::TlsAuthority(std::unique_ptr<Keys> keys) : keys_(std::move(keys)) {}
TlsAuthority::~TlsAuthority() = default;

Result<std::shared_ptr<TlsAuthority>> TlsAuthority::create(const TlsFiles& files,
                                                           Randomness randomness) {
  auto keys = std::make_unique<Keys>(randomness);
  auto& library = keys->library;
  library.reseed(0);
  keys->servers = issue_certificate(library, "logquake test CA", nullptr);
  // The user's CA never signs this one, because its key is written to a file.
  const auto client = issue_certificate(library, "client", &keys->servers);
  auto trusted = keys->servers.chain;
  if (!files.ca.empty()) {
    const auto own = read_certificates(library, files.ca);
    if (!own) return own.error();
    trusted.insert(trusted.end(), own->begin(), own->end());
  }
  if (!files.certificate.empty()) {
    const auto own = read_certified_key(library, files);
    if (!own) return own.error();
    keys->servers = *own;
    trusted.push_back(own->chain.back());
  }
  keys->client_files = {{ca_file, pem_text(trusted)},
                        {truststore_file, java_truststore(trusted)},
                        {client_file, pem_text({client.chain.front()}, client.key)}};

  auto* context = keys->context.get();
  for (const auto& each : trusted) X509_STORE_add_cert(SSL_CTX_get_cert_store(context), each.get());
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  // A ticket has the real time in it, and a resumed session depends on earlier connections.
  SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(context, 0);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
  return std::shared_ptr<TlsAuthority>(new TlsAuthority(std::move(keys)));
}

std::uint64_t TlsAuthority::digest() const { return hash64(keys_->client_files.at(ca_file)); }

Status TlsAuthority::write_client_files(const std::filesystem::path& folder) const {
  for (const auto& [name, content] : keys_->client_files) {
    const auto unfinished = folder / format("{}.{}", name, ::getpid());
    const bool is_written = (std::ofstream(unfinished, std::ios::binary) << content).flush().good();
    std::error_code trouble;
    std::filesystem::rename(unfinished, folder / name, trouble);
    if (!is_written || trouble)
      return Error{ErrorCode::io_error, format("{}: cannot be written", (folder / name).string())};
  }
  return {};
}

void TlsAuthority::reseed(std::uint64_t seed) { keys_->library.reseed(seed); }

SSL* TlsAuthority::new_connection() const { return SSL_new(keys_->context.get()); }

bool TlsAuthority::give_certificate(SSL& connection, const std::set<std::string>& hosts) const {
  auto own = keys_->servers;
  if (X509_check_ca(own.chain.front().get()) != 0) {
    own = issue_certificate(keys_->library, "logquake server", &keys_->servers, hosts);
  } else {
    // An RSA key keeps random state between its uses, so each connection gets a copy.
    own.key.reset(EVP_PKEY_dup(own.key.get()), EVP_PKEY_free);
  }
  bool is_taken = SSL_use_certificate(&connection, own.chain.front().get()) == 1 &&
                  SSL_use_PrivateKey(&connection, own.key.get()) == 1;
  for (const auto& issuer : std::span(own.chain).subspan(1))
    is_taken = is_taken && SSL_add1_chain_cert(&connection, issuer.get()) == 1;
  return is_taken;
}

}  // namespace logquake::scenario
