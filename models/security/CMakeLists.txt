logquake_library(security
  SOURCES
    authorizer.cc
    principal_rules.cc sasl_server.cc
    scram.cc
    security_config.cc
  PUBLIC logquake::protocol
  PRIVATE logquake_external::nettle)

logquake_test(protocol
  SOURCES
    security_test.cc
  LIBRARIES logquake::security)
