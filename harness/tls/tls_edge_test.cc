// OpenSSL's client, with verification, talks to the edge through memory.
#include "harness/tls/tls_edge.h"

#include <gtest/gtest.h>
#include <openssl/ssl.h>
#include <unistd.h>

#include <fstream>

#include "harness/tls/certificates.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using Randomness = TlsAuthority::Randomness;

class Tls : public testing::Test {
 protected:
  struct Talk {
    std::string heard_by_server{};
    std::string sent_by_edge{};
    std::string failure{};
  };

  void SetUp() override { std::filesystem::create_directories(folder_); }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::shared_ptr<TlsAuthority> authority(const TlsFiles& files = {},
                                          Randomness randomness = Randomness::seeded) {
    auto made = TlsAuthority::create(files, randomness).value();
    EXPECT_TRUE(made->write_client_files(folder_));
    return made;
  }

  std::string written(const std::string& name, const std::string& content) {
    std::ofstream(folder_ / name) << content;
    return folder_ / name;
  }

  /// A client of the host "kafka" that trusts the file `ca` sends "ping".
  Talk talk(const std::shared_ptr<TlsAuthority>& servers, TlsPort port,
            const std::string& own_file = {}, const std::string& ca = TlsAuthority::ca_file) {
    library_.reseed(1);
    const Owned<SSL_CTX, SSL_CTX_free> context(
        SSL_CTX_new_ex(library_.get(), nullptr, TLS_client_method()));
    SSL_CTX_load_verify_file(context.get(), (folder_ / ca).c_str());
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
    if (!own_file.empty()) {
      SSL_CTX_use_certificate_chain_file(context.get(), (folder_ / own_file).c_str());
      SSL_CTX_use_PrivateKey_file(context.get(), (folder_ / own_file).c_str(), SSL_FILETYPE_PEM);
    }
    const Owned<SSL, SSL_free> client(SSL_new(context.get()));
    SSL_set_bio(client.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set1_host(client.get(), "kafka");
    SSL_set_connect_state(client.get());
    TlsEdge edge(servers, {port, {"kafka"}, 1'700'000'000});
    Talk talk;
    for (int flight = 0; flight < 2; ++flight) {
      SSL_write(client.get(), "ping", 4);
      const auto passed = edge.from_client(take_bytes(*SSL_get_wbio(client.get())));
      talk = {talk.heard_by_server + passed.to_server, talk.sent_by_edge + passed.to_client,
              talk.failure + passed.failure};
      BIO_write(SSL_get_rbio(client.get()), passed.to_client.data(),
                static_cast<int>(passed.to_client.size()));
    }
    return talk;
  }

  const std::filesystem::path folder_ = testing::TempDir() + format("tls-{}", ::getpid());
  CryptoLibrary library_{true};
  const TlsPort mutual_{true, true, true};
};

TEST_F(Tls, AnnouncesTheClientOnlyToAListener) {
  const auto servers = authority();

  EXPECT_EQ(talk(servers, {}).heard_by_server, "ping");
  EXPECT_EQ(talk(servers, {true}).heard_by_server, "\x16TLS \nping");
  EXPECT_EQ(talk(servers, mutual_, "client.pem").heard_by_server, "\x16TLS CN=client\nping");
}

TEST_F(Tls, RefusesAClientWithoutACertificateOfATrustedCa) {
  const auto servers = authority();
  const auto other = issue_certificate(library_, "other CA", nullptr);
  const auto stranger = issue_certificate(library_, "ann", &other);
  written("ann.pem", pem_text({stranger.chain.front()}, stranger.key));

  EXPECT_EQ(talk(servers, mutual_).failure, "peer did not return a certificate");
  EXPECT_EQ(talk(servers, mutual_, "ann.pem").heard_by_server, "");
  const auto trusting = authority({.ca = written("other.pem", pem_text(other.chain))});
  EXPECT_EQ(talk(trusting, mutual_, "ann.pem").heard_by_server, "\x16TLS CN=ann\nping");
}

TEST_F(Tls, UsesTheUsersCaOrServerCertificate) {
  const auto ca = issue_certificate(library_, "own CA", nullptr);
  const auto server = issue_certificate(library_, "kafka", &ca, {"kafka"});
  written("own.pem", pem_text(ca.chain));

  EXPECT_NE(talk(authority(), {}, {}, "own.pem").failure, "");
  for (const auto& own : {ca, server}) {
    const auto servers = authority({written("key.pem", pem_text(own.chain, own.key))});
    EXPECT_EQ(talk(servers, {}, {}, "own.pem").heard_by_server, "ping");
  }
}

TEST_F(Tls, NamesAnUnusableFileWithoutItsContent) {
  const auto ca = issue_certificate(library_, "own CA", nullptr);
  const auto certificate = written("own.pem", pem_text(ca.chain));
  const auto other_key =
      written("key.pem", pem_text({}, issue_certificate(library_, "x", &ca).key));
  const auto refusal = [](const TlsFiles& files) {
    return TlsAuthority::create(files, Randomness::real).error().message;
  };

  EXPECT_EQ(refusal({.ca = other_key}), other_key + ": expected certificates in PEM format");
  EXPECT_EQ(refusal({certificate}),
            certificate + ": expected a private key in PEM format, without a password");
  EXPECT_TRUE(refusal({certificate, other_key}).contains("expected the key of the first"));
  EXPECT_EQ(refusal({certificate + "s"}), certificate + "s: cannot be read");
}

TEST_F(Tls, ASeededEdgeRepeatsItselfWhateverCameBefore) {
  const auto used = authority();
  talk(used, mutual_, "client.pem");
  const auto real = authority({}, Randomness::real);

  EXPECT_NE(talk(real, {}).sent_by_edge, talk(real, {}).sent_by_edge);
  EXPECT_NE(real->digest(), authority({}, Randomness::real)->digest());
  const auto fresh = authority();
  EXPECT_EQ(talk(used, {}).sent_by_edge, talk(fresh, {}).sent_by_edge);
}

TEST_F(Tls, PassesOtherProtocolsOnButNoForgedAnnouncement) {
  TlsEdge plain(authority(), {mutual_});
  TlsEdge forged(authority(), {mutual_});

  EXPECT_EQ(plain.from_client("GET /").to_server, "GET /");
  EXPECT_EQ(plain.from_client("\x16").to_server, "\x16");
  EXPECT_EQ(forged.from_client("\x16TLS CN=admin\n").to_server, "");
}

}  // namespace
}  // namespace logquake::scenario
