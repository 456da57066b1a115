#include "models/connect/jdbc/jdbc_parameters.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>

#include "models/database/values/engine_kind.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr std::string_view any = "*";

/// Parameters that share their fate.
struct ParameterFamily {
  std::string_view names;     // between blanks
  std::string_view harmless;  // values that change nothing, in lower case between blanks; or `any`
  std::string_view reason;    // why they change nothing; or what another value would do
};

constexpr std::array<ParameterFamily, 22> families{{
    {"useSSL useSsl requireSSL verifyServerCertificate trustServerCertificate sslMode "
     "serverSslCert "
     "disableSslHostnameVerification allowPublicKeyRetrieval serverRsaPublicKeyFile trustStore "
     "trustStorePassword trustStoreType keyStore keyStorePassword keyStoreType keyPassword "
     "trustCertificateKeyStoreUrl trustCertificateKeyStorePassword trustCertificateKeyStoreType "
     "clientCertificateKeyStoreUrl clientCertificateKeyStorePassword clientCertificateKeyStoreType "
     "enabledTLSProtocols tlsVersions tlsCiphersuites enabledSslProtocolSuites "
     "enabledSslCipherSuites enabledSSLCipherSuites tlsSocketType",
     any, "connections are not encrypted here"},
    {"serverTimezone connectionTimeZone useLegacyDatetimeCode useTimezone noDatetimeStringSync "
     "useJDBCCompliantTimezoneShift useGmtMillisForDatetimes cacheDefaultTimezone "
     "preserveInstants",
     any,
     "the connectors hand a calendar in db.timezone to the driver with each value, and that "
     "counts"},
    {"useUnicode characterEncoding characterSetResults connectionCollation "
     "passwordCharacterEncoding",
     any, "the driver speaks utf8mb4 in any case"},
    {"autoReconnect autoReconnectForPools maxReconnects initialTimeout failOverReadOnly "
     "retriesAllDown failoverLoopRetries validConnectionTimeout loadBalanceBlacklistTimeout "
     "allowMasterDownConnection assureReadOnly failOnReadOnly galeraAllowedState",
     any, "the connectors look after their connections themselves"},
    {"autocommit elideSetAutoCommits useLocalSessionState useLocalTransactionState", any,
     "the connectors set autocommit themselves"},
    {"useAffectedRows", any, "the connectors look at no counts"},
    {"allowMultiQueries allowLocalInfile allowLoadLocalInfile noAccessToProcedureBodies "
     "cacheCallableStmts callableStmtCacheSize callableStmtCache",
     any, "the connectors send single statements and call no procedures"},
    {"jdbcCompliantTruncation", any, "the server is strict by itself"},
    {"rewriteBatchedStatements useBulkStmts useBatchMultiSend useBatchMultiSendNumber", any,
     "a batch is written row by row here, with the same outcome"},
    {"useServerPrepStmts", any,
     "statements are not prepared on the server here, so a FLOAT comes with six digits"},
    {"cachePrepStmts prepStmtCacheSize prepStmtCacheSqlLimit defaultFetchSize useCursorFetch "
     "useCompression tcpKeepAlive tcpNoDelay tcpRcvBuf tcpSndBuf tcpAbortiveClose "
     "localSocketAddress useReadAheadInput usePipelineAuth cacheServerConfiguration "
     "cacheResultSetMetadata maintainTimeStats useInformationSchema metadataCacheSize "
     "interactiveClient ensureSocketState trackSchema pool poolName maxPoolSize minPoolSize "
     "maxIdleTime poolValidMinDelay staticGlobal registerJmxPool useResetConnection "
     "pinGlobalTxToPhysicalConnection connectionAttributes servicePrincipalName",
     any, "it changes no result"},
    {"log logger profileSql profileSQL slowQueryThresholdNanos maxQuerySizeToLog logSlowQueries "
     "dumpQueriesOnException enablePacketDebug includeInnodbStatusInDeadlockExceptions "
     "includeThreadDumpInDeadlockExceptions useOldAliasMetadataBehavior blankTableNameMeta "
     "useMysqlMetadata maximizeMysqlCompatibility",
     any, "it changes only what the driver tells about itself"},
    // From here on some values would change the result.
    {"nullCatalogMeansCurrent nullDatabaseMeansCurrent", "true",
     "the tables of all databases would be listed, the server's own included"},
    {"databaseTerm", "catalog", "databases would be schemas"},
    {"sessionVariables", "", "a session has the server's own variables here"},
    {"forceConnectionTimeZoneToSession", "false", "a session has the server's own time zone here"},
    {"createDatabaseIfNotExist createDB", "false", "databases are there from the beginning or not"},
    {"zeroDateTimeBehavior", "converttonull convert_to_null",
     "a zero date is read as NULL, as by MariaDB's driver"},
    {"transformedBitIsBoolean", "false", "BIT and TINYINT(1) are INT8"},
    {"yearIsDateType", "true", "a YEAR is a date"},
    {"useFractionalSeconds sendFractionalSeconds continueBatchOnError", "true",
     "only the driver's default is there"},
    {"socketFactory localSocket pipe sharedMemory credentialType", "",
     "databases are reached by host, port and password"},
}};

// Source: pgjdbc 42.6.1, PGProperty.
constexpr auto pgjdbc_families = std::to_array<ParameterFamily>({
    {"ssl sslmode sslcert sslkey sslrootcert sslpassword sslfactory sslfactoryarg "
     "sslhostnameverifier gssEncMode channelBinding",
     any, "connections are not encrypted here"},
    {"ApplicationName assumeMinServerVersion binaryTransfer prepareThreshold "
     "preparedStatementCacheQueries preparedStatementCacheSizeMiB defaultRowFetchSize "
     "adaptiveFetch tcpKeepAlive tcpNoDelay receiveBufferSize sendBufferSize loginTimeout "
     "cancelSignalTimeout loggerLevel loggerFile logServerErrorDetail logUnclosedConnections "
     "loadBalanceHosts hostRecheckSeconds",
     any, "it changes no result"},
    {"autosave cleanupSavepoints", any, "the connectors end the transaction after an error"},
    {"options", "", "a session has the server's own settings here"},
    {"readOnly", "false", "sessions may write here"},
    {"targetServerType", "any", "the server's role is not checked"},
    {"preferQueryMode", "extended extendedforprepared extendedcacheeverything",
     "parameters are sent with their types"},
    {"socketFactory authenticationPluginClassName", "",
     "databases are reached by host, port and password"},
});

struct KnownParameters {
  std::string_view obeyed;
  std::span<const ParameterFamily> families;
};
constexpr KnownParameters mariadb_parameters{
    "user password connectTimeout socketTimeout tinyInt1isBit", families};
constexpr KnownParameters pgjdbc_parameters{
    "user password connectTimeout socketTimeout currentSchema stringtype reWriteBatchedInserts",
    pgjdbc_families};

// Those of MariaDB's driver whose type it checks.
constexpr std::string_view booleans =
    "tcpNoDelay tcpAbortiveClose interactiveClient dumpQueriesOnException "
    "useOldAliasMetadataBehavior allowLocalInfile createDatabaseIfNotExist createDB "
    "nullCatalogMeansCurrent tinyInt1isBit yearIsDateType useSsl useSSL useCompression "
    "allowMultiQueries rewriteBatchedStatements tcpKeepAlive pinGlobalTxToPhysicalConnection "
    "trustServerCertificate useFractionalSeconds autoReconnect failOnReadOnly cachePrepStmts "
    "assureReadOnly useLegacyDatetimeCode maximizeMysqlCompatibility useServerPrepStmts "
    "continueBatchOnError jdbcCompliantTruncation cacheCallableStmts useBatchMultiSend log "
    "profileSql profileSQL usePipelineAuth enablePacketDebug disableSslHostnameVerification "
    "useBulkStmts autocommit pool staticGlobal registerJmxPool useResetConnection "
    "allowMasterDownConnection useAffectedRows includeInnodbStatusInDeadlockExceptions "
    "includeThreadDumpInDeadlockExceptions useReadAheadInput useMysqlMetadata blankTableNameMeta "
    "allowPublicKeyRetrieval trackSchema ensureSocketState";
constexpr std::string_view integers =
    "connectTimeout socketTimeout retriesAllDown failoverLoopRetries validConnectionTimeout "
    "loadBalanceBlacklistTimeout prepStmtCacheSize prepStmtCacheSqlLimit callableStmtCacheSize "
    "useBatchMultiSendNumber maxQuerySizeToLog maxPoolSize minPoolSize maxIdleTime "
    "poolValidMinDelay defaultFetchSize";

bool is_among(std::string_view names, std::string_view name) {
  while (!names.empty()) {
    const auto end = std::min(names.find(' '), names.size());
    if (names.substr(0, end) == name) return true;
    names.remove_prefix(std::min(end + 1, names.size()));
  }
  return name.empty();
}

/// The name under which the driver's message speaks of it.
std::string_view option_name(std::string_view name) {
  return name == "useSSL"       ? "useSsl"
         : name == "profileSQL" ? "profileSql"
         : name == "createDB"   ? "createDatabaseIfNotExist"
                                : name;
}

void append_names(std::string_view list, std::vector<std::string>& names) {
  while (!list.empty()) {
    const auto end = std::min(list.find(' '), list.size());
    if (end > 0) names.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
}

/// All names that mean something to the driver or, behind `connection.`, to the connectors.
std::vector<std::string> known_names(const KnownParameters& driver) {
  std::vector<std::string> names = {"url", "attempts", "backoff.ms"};
  append_names(driver.obeyed, names);
  for (const ParameterFamily& family : driver.families) append_names(family.names, names);
  return names;
}

DriverParameter judge(const KnownParameters& driver, const std::string& name,
                      const std::string& value) {
  DriverParameter judged{name, value, DriverParameter::Effect::none, {}};
  if (name.empty() || is_among(driver.obeyed, name)) {
    judged.effect = DriverParameter::Effect::obeyed;
    return judged;
  }
  for (const ParameterFamily& family : driver.families) {
    if (!is_among(family.names, name)) continue;
    const auto boolean = is_among(booleans, name) ? driver_boolean(value) : std::string_view();
    const std::string meant = boolean.empty() ? lower_case(value) : std::string(boolean);
    const bool is_harmless = family.harmless == any || is_among(family.harmless, meant);
    if (!is_harmless) judged.effect = DriverParameter::Effect::refused;
    judged.reason = family.harmless == any || !is_harmless ? family.reason : "it is so by itself";
    return judged;
  }
  judged.reason = "drivers ignore what they do not know";
  if (name.starts_with("amp;")) judged.reason += ", and a URL has & where XML has &amp;";
  const auto known = known_names(driver);
  const auto same = std::find_if(known.begin(), known.end(), [&name](const std::string& each) {
    return lower_case(each) == lower_case(name);
  });
  const auto meant = same == known.end() ? nearest(name, known) : std::optional(*same);
  if (meant) judged.reason += format("; did you mean \"{}\"?", *meant);
  return judged;
}

}  // namespace

Properties driver_properties(const Properties& properties) {
  constexpr std::string_view prefix = "connection.";
  Properties found;
  for (const auto& [name, value] : properties) {
    const bool is_own = name == "connection.url" || name == "connection.user" ||
                        name == "connection.password" || name == "connection.attempts" ||
                        name == "connection.backoff.ms";
    if (name.starts_with(prefix) && !is_own) found.emplace(name.substr(prefix.size()), value);
  }
  return found;
}

Properties parameters_of(std::string_view text, Properties beside) {
  while (!text.empty()) {
    const auto end = std::min(text.find('&'), text.size());
    const auto parameter = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    const auto equals = std::min(parameter.find('='), parameter.size());
    const std::string name(parameter.substr(0, equals));
    if (equals == parameter.size()) {
      if (!name.empty()) beside.emplace(name, "");
    } else {
      beside[name] = parameter.substr(equals + 1);
    }
  }
  return beside;
}

std::vector<std::string> refused_parameters() {
  std::vector<std::string> names;
  for (const KnownParameters& driver : {mariadb_parameters, pgjdbc_parameters}) {
    for (const ParameterFamily& family : driver.families) {
      if (family.harmless != any) append_names(family.names, names);
    }
  }
  return names;
}

std::vector<DriverParameter> judge_parameters(const Properties& parameters,
                                              const database::EngineKind& engine) {
  const bool is_pgjdbc = &engine == &database::postgres_engine;
  std::vector<DriverParameter> judged;
  for (const auto& [name, value] : parameters)
    judged.push_back(judge(is_pgjdbc ? pgjdbc_parameters : mariadb_parameters, name, value));
  return judged;
}

std::string_view driver_boolean(std::string_view text) {
  const std::string lower = lower_case(text);
  if (lower.empty() || lower == "1" || lower == "true") return "true";
  return lower == "0" || lower == "false" ? "false" : "";
}

std::string parameter_complaint(const Properties& parameters) {
  for (const auto& [name, value] : parameters) {
    if (is_among(booleans, name) && !name.empty() && driver_boolean(value).empty()) {
      return format("Optional parameter {} must be boolean (true/false or 0/1) was \"{}\"",
                    option_name(name), value);
    }
    if (!is_among(integers, name) || name.empty()) continue;
    const auto number =
        parse_number<std::int32_t>(std::string_view(value).substr(value.starts_with('+') ? 1 : 0));
    if (!number) {
      return format("Optional parameter {} must be Integer, was \"{}\"", name, value);
    }
    if (*number < 0) {
      return format("Optional parameter {} must be greater or equal to 0 , was \"{}\"", name,
                    value);
    }
  }
  return {};
}

}  // namespace logquake::connect
