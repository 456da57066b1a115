#include "models/zookeeper/zoo_cfg.h"

#include <iterator>

#include "models/zookeeper/ensemble_lines.h"

namespace logquake::zookeeper {
namespace {

using enum SettingType;
using enum SettingUse;

// Why a setting has no effect, or is refused.
constexpr std::string_view access = "access control by SASL, X.509 or a super user is not modelled";
constexpr std::string_view admin = "there is no admin server";
constexpr std::string_view caches = "responses are not cached";
constexpr std::string_view command_line = "ZooKeeper reads it from Java's command line only";
constexpr std::string_view connections = "the simulated network has no such limit";
constexpr std::string_view elections = "elections and learners use the default";
constexpr std::string_view files = "files have no such limit";
constexpr std::string_view local_sessions = "local sessions are not modelled";
constexpr std::string_view logs = "it affects only ZooKeeper's own logging";
constexpr std::string_view metrics = "no metrics are gathered";
constexpr std::string_view no_reconfiguration = "dynamic reconfiguration is not modelled";
constexpr std::string_view observer_masters = "observers follow the leader";
constexpr std::string_view observers_write = "observers write their log, too";
constexpr std::string_view one_address = "each server has one address";
constexpr std::string_view one_disk = "each server has one disk";
constexpr std::string_view quotas = "there are no quotas";
constexpr std::string_view security = "only connections with SSL or SASL read it";
constexpr std::string_view serving_leader = "leaders always serve clients";
constexpr std::string_view server_lines = "the server.N lines define it";
constexpr std::string_view snapshots = "snapshots always record their last zxid";
constexpr std::string_view tests = "only tests of ZooKeeper read it";
constexpr std::string_view throttle = "requests are not throttled";
constexpr std::string_view threads = "thread pools are not modelled";
constexpr std::string_view watches = "only one watch manager is modelled";

constexpr SettingRow rows[] = {
    // What the servers are.
    {"clientPort", int32, "2181", "[1,...,65535]"},
    {"dataDir", text, "zookeeper", "non-empty string"},
    {"electionAlg", int32, "3", "[3,...,3]", without_effect,
     "there is only one election algorithm"},
    {"group.*", text, "", "1:2:3"},
    {"server.*", text, "", "host:port:port[:type]"},
    {"weight.*", int64, "1", "[0,...,1000000]"},
    // Times and limits.
    {"autopurge.purgeInterval", text, "0", "hours", without_effect,
     "old snapshots are purged when a new one is written"},
    {"autopurge.snapRetainCount", int32, "3"},
    {"fastleader.maxNotificationInterval", int32, "60000", "[1,...]"},
    {"initLimit", int32, "null", "[1,...]"},
    {"maxClientCnxns", int32, "60", "[0,...]"},
    {"maxSessionTimeout", int32, "-1", "[-1,...]"},
    {"minSessionTimeout", int32, "-1", "[-1,...]"},
    {"snapCount", int32, "100000", "[2,...]"},
    {"syncLimit", int32, "null", "[1,...]"},
    {"tickTime", int32, "3000", "[1,...]"},
    // Switches.
    {"4lw.commands.whitelist", list, "srvr"},
    {"extendedTypesEnabled", boolean, "false"},
    {"forceSync", text, "yes", "[yes, no]"},
    {"readonlymode.enabled", boolean, "false"},
    {"simulation.counterLimit", int64, "4294967295", "[2,...,4294967295]"},
    {"snapshot.trust.empty", boolean, "false"},
    {"zookeeper.extendedTypesEnabled", boolean, "false"},
    // What would change a run.
    {"cnxTimeout", int32, "5000", "", refused, elections},
    {"commitLogCount", int32, "500", "", refused, "leaders remember the last 500 proposals"},
    {"connectToLearnerMasterLimit", int32, "0", "", refused, elections},
    {"dynamicConfigFile", text, "null", "", refused,
     "dynamic configuration files are not modelled"},
    {"enforce.auth.enabled", boolean, "false", "", refused, access},
    {"fastleader.minNotificationInterval", int32, "200", "", refused, elections},
    {"leader.maxTimeToWaitForEpoch", int32, "-1", "", refused, elections},
    {"leaderConnectDelayDuringRetryMs", int32, "100", "", refused, elections},
    {"leaderServes", text, "yes", "", refused, serving_leader},
    {"localSessionsEnabled", boolean, "false", "", refused, local_sessions},
    {"quorum.auth.enableSasl", boolean, "false", "", refused, access},
    {"secureClientPort", int32, "null", "", refused, access},
    {"sessionRequireClientSASLAuth", boolean, "false", "", refused, access},
    {"skipACL", text, "no", "", refused, "ACLs are always enforced"},
    {"snapshotSizeFactor", decimal, "0.33", "", refused, elections},
    {"sslQuorum", boolean, "false", "", refused, access},
    {"observer.election.DelayMs", int32, "200", "", refused, elections},
    {"observer.reconnectDelayMs", int32, "0", "", refused, elections},
    {"oraclePath", text, "null", "", refused, "the quorum oracle is not modelled"},
    {"observer.syncEnabled", boolean, "true", "", refused, observers_write},
    {"syncEnabled", boolean, "true", "", refused, observers_write},
    // What changes nothing here.
    {"DigestAuthenticationProvider.*", text, "", "", without_effect, access},
    {"IPAuthenticationProvider.*", text, "", "", without_effect, access},
    {"SASLAuthenticationProvider.*", text, "", "", without_effect, access},
    {"X509AuthenticationProvider.*", text, "", "", without_effect, access},
    {"admin.*", text, "", "", without_effect, admin},
    {"allowSaslFailedClients", boolean, "false", "", without_effect, security},
    {"audit.*", text, "", "", without_effect, logs},
    {"authProvider.*", text, "", "", without_effect, access},
    {"bitHashCacheSize", int32, "10", "", without_effect, watches},
    {"client.certReload", boolean, "false", "", without_effect, security},
    {"client.portUnification", boolean, "false", "", without_effect, security},
    {"clientPortAddress", text, "null", "", without_effect, one_address},
    {"clientPortListenBacklog", int32, "-1", "", without_effect, connections},
    {"clientTcpKeepAlive", boolean, "false", "", without_effect, connections},
    {"closeSessionTxn.enabled", boolean, "true", "", without_effect, files},
    {"commitProcessor.*", text, "", "", without_effect, threads},
    {"connection_throttle_*", text, "", "", without_effect, throttle},
    {"dataLogDir", text, "null", "", without_effect, one_disk},
    {"digest.enabled", boolean, "true", "", without_effect, "no digests are recorded"},
    {"electionPortBindRetry", int32, "3", "", without_effect, connections},
    {"enableEagerACLCheck", boolean, "false", "", without_effect, access},
    {"enforce.auth.schemes", list, "", "", without_effect, access},
    {"enforceQuota", boolean, "false", "", without_effect, quotas},
    {"ensembleAuthName", list, "", "", without_effect, access},
    {"flushDelay", int32, "0", "", without_effect, "the log is synced as requests arrive"},
    {"fsync.warningthresholdms", int64, "1000", "", without_effect, logs},
    {"globalOutstandingLimit", int32, "1000", "", without_effect, throttle},
    {"jaasLoginRenew", int64, "", "", without_effect, security},
    {"jute.maxbuffer", int32, "1048575", "", without_effect, command_line},
    {"jvm.pause.*", text, "", "", without_effect, logs},
    {"kerberos.*", text, "", "", without_effect, security},
    {"largeRequestMaxBytes", int32, "104857600", "", without_effect, throttle},
    {"largeRequestThreshold", int32, "-1", "", without_effect, throttle},
    {"leader.ackLoggingFrequency", int32, "1000", "", without_effect, logs},
    {"leader.closeSocketAsync", boolean, "false", "", without_effect, threads},
    {"leader.maxConcurrentDiffSyncs", int32, "100", "", without_effect, throttle},
    {"leader.maxConcurrentSnapSyncs", int32, "10", "", without_effect, throttle},
    {"learner.asyncSending", boolean, "false", "", without_effect, threads},
    {"learner.closeSocketAsync", boolean, "false", "", without_effect, threads},
    {"localSessionsUpgradingEnabled", boolean, "false", "", without_effect, local_sessions},
    {"maxBatchSize", int32, "1000", "", without_effect, "the log is synced as requests arrive"},
    {"maxCnxns", int32, "0", "", without_effect, connections},
    {"maxGetChildrenResponseCacheSize", int32, "400", "", without_effect, caches},
    {"maxResponseCacheSize", int32, "400", "", without_effect, caches},
    {"maxWriteQueuePollTime", int32, "0", "", without_effect, threads},
    {"messageTracker.*", text, "", "", without_effect, logs},
    {"metricsProvider.*", text, "", "", without_effect, metrics},
    {"multiAddress.*", text, "", "", without_effect, one_address},
    {"netty.*", text, "", "", without_effect, threads},
    {"nio.*", text, "", "", without_effect, threads},
    {"observerMasterPort", int32, "0", "", without_effect, observer_masters},
    {"pathStats.*", text, "", "", without_effect, metrics},
    {"peerType", text, "participant", "(case insensitive) [observer, participant]", without_effect,
     server_lines},
    {"portUnification", boolean, "false", "", without_effect, security},
    {"preAllocSize", int32, "65536", "", without_effect, files},
    {"quorum.*", text, "", "", without_effect, security},
    {"quorumCnxnTimeoutMs", int32, "-1", "", without_effect, elections},
    {"quorumListenOnAllIPs", boolean, "false", "", without_effect, one_address},
    {"reconfigEnabled", boolean, "false", "", without_effect, no_reconfiguration},
    {"request_stale_*", text, "", "", without_effect, throttle},
    {"request_throttle*", text, "", "", without_effect, throttle},
    {"requireClientAuthScheme", text, "", "", without_effect, access},
    {"secureClientPortAddress", text, "null", "", without_effect, security},
    {"serializeLastProcessedZxid.enabled", boolean, "true", "", without_effect, snapshots},
    {"serverCnxnFactory", text, "org.apache.zookeeper.server.NIOServerCnxnFactory", "",
     without_effect, threads},
    {"snapSizeLimitInKb", int64, "4194304", "", without_effect, files},
    {"snapshot.compression.method", text, "", "", without_effect, files},
    {"ssl.*", text, "", "", without_effect, security},
    {"sslQuorumReloadCertFiles", boolean, "false", "", without_effect, security},
    {"standaloneEnabled", boolean, "true", "", without_effect, no_reconfiguration},
    {"superUser", text, "", "", without_effect, access},
    {"tcpKeepAlive", boolean, "false", "", without_effect, connections},
    {"throttled_op_wait_time", int32, "0", "", without_effect, throttle},
    {"txnLogSizeLimitInKb", int64, "-1", "", without_effect, files},
    {"watchManagerName", text, "org.apache.zookeeper.server.watch.WatchManager", "", without_effect,
     watches},
    {"watcherClean*", text, "", "", without_effect, watches},
    {"configuration", text, "", "", without_effect, "ZooKeeper does not read it"},
    {"controllerPort", int32, "null", "", without_effect, tests},
    {"datadir.autocreate", boolean, "true", "", without_effect, files},
    {"db.autocreate", boolean, "true", "", without_effect, files},
    {"emulate353TTLNodes", boolean, "false", "", without_effect, files},
    {"fips*", text, "", "", without_effect, security},
    {"follower.skipLearnerRequestToNextProcessor", boolean, "false", "", without_effect, tests},
    {"forceSnapshotSync", boolean, "false", "", without_effect, tests},
    {"forward_learner_requests_to_commit_processor_disabled", boolean, "false", "", without_effect,
     tests},
    {"intBufferStartingSizeBytes", int32, "1024", "", without_effect, files},
    {"kinit", text, "/usr/bin/kinit", "", without_effect, security},
    {"letAnySaslUserDoX", text, "null", "", without_effect, security},
    {"maxInProcessingDeadWatchers", int32, "-1", "", without_effect, watches},
    {"observerMaster.sizeLimit", int32, "33554432", "", without_effect, observer_masters},
    {"requireKerberosConfig", boolean, "false", "", without_effect, security},
    {"sasl.*", text, "", "", without_effect, security},
    {"security.*", text, "", "", without_effect, security},
    {"testingonly.*", text, "", "", without_effect, tests},
};

}  // namespace

SettingTable zoo_cfg_settings() { return rows; }

SettingsReport check_zoo_cfg(const PropertiesText& text) {
  auto report = check_settings(text, rows);
  auto more = EnsembleLines(text).problems();
  report.problems.insert(report.problems.end(), std::make_move_iterator(more.begin()),
                         std::make_move_iterator(more.end()));
  return report;
}

}  // namespace logquake::zookeeper
