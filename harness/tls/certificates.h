// X.509 certificates and their keys: how they are issued, read and written.
#pragma once

#include <openssl/evp.h>
#include <openssl/x509.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/tls/crypto_library.h"
#include "sim/base/result.h"

namespace logquake::scenario {

using Certificate = std::shared_ptr<X509>;
using PrivateKey = std::shared_ptr<EVP_PKEY>;

struct CertifiedKey {
  PrivateKey key;
  std::vector<Certificate> chain;  // its own certificate comes first
};

/// Returns a new key with a certificate that is valid from 1970 to 9999. Without an issuer it is a
/// CA. `hosts` are host names and IP addresses.
CertifiedKey issue_certificate(const CryptoLibrary& library, const std::string& common_name,
                               const CertifiedKey* issuer, const std::set<std::string>& hosts = {});

// Errors: invalid_argument, with the path and never with the file's content.
Result<std::vector<Certificate>> read_certificates(const CryptoLibrary& library,
                                                   const std::string& path);
Result<PrivateKey> read_private_key(const CryptoLibrary& library, const std::string& path);

/// `key` may be null.
std::string pem_text(const std::vector<Certificate>& certificates, const PrivateKey& key = {});
/// Returns a PKCS #12 file without a password, whose certificates a JVM trusts.
std::string java_truststore(const std::vector<Certificate>& certificates);
/// Returns the subject as RFC 2253 writes it, which is Kafka's principal.
std::string subject_of(const X509& certificate);

/// Empties a memory BIO.
std::string take_bytes(BIO& memory);

}  // namespace logquake::scenario
