#include "harness/tls/certificates.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using Bio = Owned<BIO, BIO_free>;

Bio memory_bio() { return Bio(BIO_new(BIO_s_mem())); }

const unsigned char* unsigned_bytes(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.c_str());
}

void add_host_names(X509& certificate, const std::set<std::string>& hosts) {
  const Owned<GENERAL_NAMES, GENERAL_NAMES_free> names(GENERAL_NAMES_new());
  for (const auto& host : hosts) {
    const Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address(a2i_IPADDRESS(host.c_str()));
    sk_GENERAL_NAME_push(names.get(),
                         a2i_GENERAL_NAME(nullptr, nullptr, nullptr, address ? GEN_IPADD : GEN_DNS,
                                          host.c_str(), 0));
  }
  X509_add1_ext_i2d(&certificate, NID_subject_alt_name, names.get(), 0, X509V3_ADD_DEFAULT);
}

// Python's default context refuses a chain without these.
void add_extensions(X509& certificate, X509& issuer) {
  const bool is_ca = &certificate == &issuer;
  X509V3_CTX context;
  X509V3_set_ctx(&context, &issuer, &certificate, nullptr, nullptr, 0);
  for (const auto& [id, value] :
       {std::pair(NID_basic_constraints, is_ca ? "critical,CA:TRUE" : "critical,CA:FALSE"),
        {NID_key_usage, is_ca ? "critical,keyCertSign" : "critical,digitalSignature"},
        {NID_subject_key_identifier, "hash"},
        {NID_authority_key_identifier, "keyid,issuer"}}) {
    const Owned<X509_EXTENSION, X509_EXTENSION_free> extension(
        X509V3_EXT_nconf_nid(nullptr, &context, id, value));
    if (extension) X509_add_ext(&certificate, extension.get(), -1);
  }
}

Error unusable(const std::string& path, const Bio& file, std::string_view expected) {
  ERR_clear_error();
  return {ErrorCode::invalid_argument,
          file ? format("{}: expected {}", path, expected) : format("{}: cannot be read", path)};
}

// Without it, OpenSSL would ask on the terminal.
int no_password(char* /*password*/, int /*size*/, int /*is_writing*/, void* /*data*/) { return -1; }

}  // namespace

CertifiedKey issue_certificate(const CryptoLibrary& library, const std::string& common_name,
                               const CertifiedKey* issuer, const std::set<std::string>& hosts) {
  CertifiedKey issued{{EVP_PKEY_Q_keygen(library.get(), nullptr, "EC", "P-256"), EVP_PKEY_free},
                      {{X509_new_ex(library.get(), nullptr), X509_free}}};
  const auto& signer = issuer == nullptr ? issued : *issuer;
  auto* own = issued.chain.front().get();
  std::uint64_t serial = 0;
  RAND_bytes_ex(library.get(), reinterpret_cast<unsigned char*>(&serial), sizeof serial, 0);
  X509_set_version(own, X509_VERSION_3);
  ASN1_INTEGER_set_uint64(X509_get_serialNumber(own), serial | 1U);
  ASN1_TIME_set_string_X509(X509_getm_notBefore(own), "19700101000000Z");
  ASN1_TIME_set_string_X509(X509_getm_notAfter(own), "99991231235959Z");
  X509_NAME_add_entry_by_NID(X509_get_subject_name(own), NID_commonName, MBSTRING_UTF8,
                             unsigned_bytes(common_name), -1, -1, 0);
  X509_set_issuer_name(own, X509_get_subject_name(signer.chain.front().get()));
  X509_set_pubkey(own, issued.key.get());
  add_extensions(*own, *signer.chain.front());
  if (!hosts.empty()) add_host_names(*own, hosts);
  // EdDSA has its own digest.
  const bool is_edwards =
      EVP_PKEY_is_a(signer.key.get(), "ED25519") + EVP_PKEY_is_a(signer.key.get(), "ED448") > 0;
  // An RSA key keeps random state between its uses, so a copy signs.
  const PrivateKey copy(EVP_PKEY_dup(signer.key.get()), EVP_PKEY_free);
  const int size = X509_sign(own, copy.get(), is_edwards ? nullptr : EVP_sha256());
  LOGQUAKE_CHECK(size > 0, take_openssl_error());
  ERR_clear_error();
  if (issuer != nullptr)
    issued.chain.insert(issued.chain.end(), issuer->chain.begin(), issuer->chain.end());
  return issued;
}

Result<std::vector<Certificate>> read_certificates(const CryptoLibrary& library,
                                                   const std::string& path) {
  const Bio file(BIO_new_file(path.c_str(), "r"));
  std::vector<Certificate> certificates;
  while (file) {
    auto* next = X509_new_ex(library.get(), nullptr);
    if (PEM_read_bio_X509(file.get(), &next, no_password, nullptr) == nullptr) {
      X509_free(next);
      break;
    }
    certificates.emplace_back(next, X509_free);
  }
  const bool has_ended = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  if (certificates.empty() || !has_ended) return unusable(path, file, "certificates in PEM format");
  ERR_clear_error();
  return certificates;
}

Result<PrivateKey> read_private_key(const CryptoLibrary& library, const std::string& path) {
  const Bio file(BIO_new_file(path.c_str(), "r"));
  auto* key = file ? PEM_read_bio_PrivateKey_ex(file.get(), nullptr, no_password, nullptr,
                                                library.get(), nullptr)
                   : nullptr;
  if (key == nullptr)
    return unusable(path, file, "a private key in PEM format, without a password");
  return PrivateKey(key, EVP_PKEY_free);
}

std::string pem_text(const std::vector<Certificate>& certificates, const PrivateKey& key) {
  const auto text = memory_bio();
  if (key) PEM_write_bio_PrivateKey(text.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  for (const auto& each : certificates) PEM_write_bio_X509(text.get(), each.get());
  return take_bytes(*text);
}

std::string java_truststore(const std::vector<Certificate>& certificates) {
  constexpr const char* trusted_key_usage = "2.16.840.1.113894.746875.1.1";  // Oracle's
  const auto* any_usage =
      reinterpret_cast<const unsigned char*>(OBJ_nid2obj(NID_anyExtendedKeyUsage));
  STACK_OF(PKCS12_SAFEBAG)* bags = nullptr;
  for (const auto& each : certificates)
    PKCS12_add1_attr_by_txt(PKCS12_add_cert(&bags, each.get()), trusted_key_usage, V_ASN1_OBJECT,
                            any_usage, -1);
  STACK_OF(PKCS7)* safes = nullptr;
  PKCS12_add_safe(&safes, bags, -1, 0, nullptr);
  const Owned<PKCS12, PKCS12_free> store(PKCS12_add_safes(safes, 0));
  sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
  sk_PKCS7_pop_free(safes, PKCS7_free);
  const auto bytes = memory_bio();
  i2d_PKCS12_bio(bytes.get(), store.get());
  return take_bytes(*bytes);
}

std::string subject_of(const X509& certificate) {
  const auto text = memory_bio();
  X509_NAME_print_ex(text.get(), X509_get_subject_name(&certificate), 0,
                     XN_FLAG_RFC2253 & ~static_cast<unsigned long>(ASN1_STRFLGS_ESC_MSB));
  return take_bytes(*text);
}

std::string take_bytes(BIO& memory) {
  std::string bytes(BIO_ctrl_pending(&memory), '\0');
  BIO_read(&memory, bytes.data(), static_cast<int>(bytes.size()));
  return bytes;
}

}  // namespace logquake::scenario
