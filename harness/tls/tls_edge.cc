#include "harness/tls/tls_edge.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <utility>

#include "harness/tls/certificates.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

constexpr char handshake_record = 0x16;
constexpr std::string_view postgres_ssl_request("\0\0\0\x08\x04\xd2\x16\x2f", 8);

}  // namespace

TlsEdge::TlsEdge(std::shared_ptr<TlsAuthority> authority, Server server)
    : authority_(std::move(authority)), server_(std::move(server)) {}

TlsEdge::~TlsEdge() { SSL_free(connection_); }

TlsEdge::Passed TlsEdge::from_client(std::string_view bytes) {
  if (state_ == State::undecided && !bytes.empty()) {
    if (bytes == postgres_ssl_request) return {.to_client = "S"};
    state_ = State::plain;
    if (bytes.front() == handshake_record) begin_handshake();
  }
  if (connection_ == nullptr) return {.to_server = std::string(bytes)};
  Passed passed;
  if (state_ == State::closed) return passed;
  if (state_ == State::handshake) authority_->reseed(seed_ = hash64(bytes, seed_));
  BIO_write(SSL_get_rbio(connection_), bytes.data(), static_cast<int>(bytes.size()));
  take_records(passed);
  passed.to_client = take_bytes(*SSL_get_wbio(connection_));
  return passed;
}

std::string TlsEdge::from_server(std::string_view bytes) {
  if (state_ == State::undecided) state_ = State::plain;
  if (state_ == State::plain) return std::string(bytes);
  if (state_ != State::open) return {};
  // A block cipher draws an initialisation vector for each record.
  authority_->reseed(++seed_);
  SSL_write(connection_, bytes.data(), static_cast<int>(bytes.size()));
  return take_bytes(*SSL_get_wbio(connection_));
}

std::string TlsEdge::close() {
  if (state_ != State::open) return {};
  state_ = State::closed;
  authority_->reseed(++seed_);
  SSL_shutdown(connection_);
  return take_bytes(*SSL_get_wbio(connection_));
}

void TlsEdge::begin_handshake() {
  state_ = State::handshake;
  connection_ = authority_->new_connection();
  SSL_set_bio(connection_, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  SSL_set_accept_state(connection_);
  X509_VERIFY_PARAM_set_time(SSL_get0_param(connection_), server_.now);
  if (server_.port.asks_for_certificate)
    SSL_set_verify(
        connection_,
        SSL_VERIFY_PEER | (server_.port.needs_certificate ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0),
        nullptr);
  const auto choose_certificate = [](SSL* connection, void* own) {
    auto& edge = *static_cast<TlsEdge*>(own);
    if (const char* named = SSL_get_servername(connection, TLSEXT_NAMETYPE_host_name))
      edge.server_.hosts.emplace(named);
    return edge.authority_->give_certificate(*connection, edge.server_.hosts) ? 1 : 0;
  };
  SSL_set_cert_cb(connection_, choose_certificate, this);
}

void TlsEdge::take_records(Passed& passed) {
  ERR_clear_error();
  if (state_ == State::handshake) {
    if (const int outcome = SSL_do_handshake(connection_); outcome != 1) {
      if (SSL_get_error(connection_, outcome) != SSL_ERROR_WANT_READ) fail(passed);
      return;
    }
    state_ = State::open;
    const auto* client = SSL_get0_peer_certificate(connection_);
    if (server_.port.has_listener)
      passed.to_server =
          format("{}{}\n", tls_announcement, client == nullptr ? "" : subject_of(*client));
  }
  std::string record(SSL3_RT_MAX_PLAIN_LENGTH, '\0');
  int size = 0;
  while ((size = SSL_read(connection_, record.data(), static_cast<int>(record.size()))) > 0)
    passed.to_server.append(record, 0, static_cast<std::size_t>(size));
  const int why = SSL_get_error(connection_, size);
  if (why == SSL_ERROR_WANT_READ) return;
  if (why != SSL_ERROR_ZERO_RETURN) return fail(passed);
  // Some clients wait for the answer to their close_notify.
  state_ = State::closed;
  authority_->reseed(++seed_);
  SSL_shutdown(connection_);
}

void TlsEdge::fail(Passed& passed) {
  state_ = State::closed;
  passed.failure = take_openssl_error();
  if (const auto verdict = SSL_get_verify_result(connection_); verdict != X509_V_OK)
    passed.failure = format("the client's certificate: {}", X509_verify_cert_error_string(verdict));
}

}  // namespace logquake::scenario
