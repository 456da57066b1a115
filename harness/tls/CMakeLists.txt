# The server's side of TLS, for programs and for `logquake serve`. The browser's build does not link it.
if(EMSCRIPTEN)
  add_library(logquake::tls INTERFACE IMPORTED GLOBAL)
  return()
endif()
logquake_library(tls
  SOURCES certificates.cc crypto_library.cc tls_authority.cc tls_edge.cc
  PUBLIC logquake::base
  PRIVATE logquake_external::ssl logquake_external::crypto)

logquake_test(program_host SOURCES tls_edge_test.cc LIBRARIES logquake::tls logquake_external::ssl logquake_external::crypto)
