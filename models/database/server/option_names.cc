#include "models/database/server/option_names.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/sql/system_variables.h"
#include "sim/base/built_once.h"
#include "sim/base/contains.h"

namespace logquake::database {
namespace {

// Options that are not in the table of system variables, including obsolete ones.
// Source: mariadbd --verbose --help, 10.11.
constexpr std::string_view mariadb_options = R"(
abort_slave_event_count ansi archive binlog_do_db binlog_ignore_db binlog_max_flush_queue_time
binlog_order_commits binlog_row_event_max_size binlog_rows_query_log_events blackhole bootstrap
character_set_client_handshake chroot console default_authentication_plugin default_time_zone
des_key_file disconnect_slave_event_count end_markers_in_json exit_info external_locking federated
feedback flashback gdb general_log_file getopt_prefix_matching grant_tables help host_cache
ignore_db_dir init_rpl_role innodb innodb_adaptive_max_sleep_delay innodb_buffer_page
innodb_buffer_page_lru innodb_buffer_pool_instances innodb_buffer_pool_stats innodb_checksums
innodb_cmp innodb_cmp_per_index innodb_cmp_per_index_reset innodb_cmp_reset innodb_cmpmem
innodb_cmpmem_reset innodb_commit_concurrency innodb_concurrency_tickets innodb_file_format
innodb_file_format_check innodb_file_format_max innodb_force_load_corrupted innodb_ft_being_deleted
innodb_ft_config innodb_ft_default_stopword innodb_ft_deleted innodb_ft_index_cache
innodb_ft_index_table innodb_idle_flush_pct innodb_large_prefix innodb_lock_waits innodb_locks
innodb_locks_unsafe_for_binlog innodb_log_checksums innodb_log_compressed_pages
innodb_log_files_in_group innodb_metrics innodb_page_cleaners innodb_replication_delay
innodb_rollback_segments innodb_stats_sample_pages innodb_status_file innodb_support_xa
innodb_sync_array_size innodb_tablespaces_encryption innodb_thread_concurrency
innodb_thread_sleep_delay innodb_trx innodb_undo_logs key_buffer language log_basename
log_bin_use_v1_row_events log_ddl_recovery log_isam log_raw log_short_format log_slow_query_file
log_tc log_throttle_queries_not_using_indexes master_info_file master_info_repository
master_retry_count max_binlog_dump_events memlock multi_range_count myisam_recover name_resolve
networking new old_style_user_limits optimizer_switch optimizer_trace_features optimizer_trace_limit
optimizer_trace_offset partition plugin_load plugin_load_add port_open_timeout
relay_log_info_repository replicate_same_server_id rpl_stop_slave_timeout safe_mode safe_user_create
sequence server_id_bits show_compatibility_56 show_slave_auth_info silent_startup
slave_allow_batching slave_checkpoint_group slave_checkpoint_period slave_pending_jobs_size_max
slave_rows_search_algorithms slave_start slow_query_log_file sporadic_binlog_dump_fail ssl
stack_trace super_large_pages symbolic_links sysdate_is_now table_cache tc_heuristic_recover
temp_pool thread_pool_groups thread_pool_queues thread_pool_stats thread_pool_waits
transaction_isolation transaction_read_only unix_socket user user_variables validate_user_plugins
verbose wsrep_new_cluster
)";

// MariaDB does not start with these. Source: mysqld --verbose --help, 5.7.20, 8.0.33 and 8.4.2.
constexpr std::string_view mysql_options = R"(
activate_all_roles_on_login authentication_policy auto_generate_certs avoid_temporal_upgrade
binlog_encryption binlog_error_action binlog_expire_logs_auto_purge binlog_group_commit_sync_delay
binlog_group_commit_sync_no_delay_count binlog_gtid_simple_recovery
binlog_rotate_encryption_master_key_at_startup binlog_row_value_options
binlog_transaction_compression binlog_transaction_compression_level_zstd
binlog_transaction_dependency_history_size binlog_transaction_dependency_tracking
block_encryption_mode check_proxy_users connection_memory_chunk_size connection_memory_limit
create_admin_listener_thread cte_max_recursion_depth daemonize default_collation_for_utf8mb4
default_table_encryption disable_partition_engine_check disabled_storage_engines early_plugin_load
enforce_gtid_consistency explain_format explain_json_format_version generated_random_password_length
global_connection_memory_limit global_connection_memory_tracking gtid_executed_compression_period
gtid_mode histogram_generation_max_mem_size information_schema_stats_expiry init_replica initialize
initialize_insecure innodb_api_bk_commit_interval innodb_api_disable_rowlock
innodb_api_enable_binlog innodb_api_enable_mdl innodb_api_trx_level innodb_buffer_pool_in_core_file
innodb_ddl_buffer_size innodb_ddl_threads innodb_dedicated_server innodb_directories
innodb_doublewrite_batch_size innodb_doublewrite_dir innodb_doublewrite_files
innodb_doublewrite_pages innodb_extend_and_initialize innodb_fsync_threshold
innodb_log_spin_cpu_abs_lwm innodb_log_spin_cpu_pct_hwm innodb_log_wait_for_flush_spin_hwm
innodb_log_writer_threads innodb_parallel_read_threads innodb_print_ddl_logs
innodb_redo_log_archive_dirs innodb_redo_log_capacity innodb_redo_log_encrypt
innodb_segment_reserve_factor innodb_spin_wait_pause_multiplier innodb_temp_tablespaces_dir
innodb_undo_log_encrypt innodb_use_fdatasync innodb_validate_tablespace_paths
internal_tmp_disk_storage_engine internal_tmp_mem_storage_engine
log_builtin_as_identified_by_password log_error_services log_error_suppression_list
log_error_verbosity log_replica_updates log_slow_extra log_slow_replica_statements
log_statements_unsafe_for_binlog log_syslog log_syslog_facility log_syslog_include_pid
log_syslog_tag log_timestamps mandatory_roles max_execution_time max_points_in_geometry
mysql_native_password mysql_native_password_proxy_users ngram ngram_token_size no_dd_upgrade
offline_mode optimizer_max_subgraph_pairs parser_max_mem_size partial_revokes password_history
password_require_current password_reuse_interval persist_only_admin_x509_subject
persist_sensitive_variables_in_plaintext persisted_globals_load print_identified_with_as_hex
protocol_compression_algorithms range_optimizer_max_mem_size regexp_stack_limit regexp_time_limit
replica_allow_batching replica_checkpoint_group replica_checkpoint_period
replica_compressed_protocol replica_exec_mode replica_load_tmpdir replica_max_allowed_packet
replica_net_timeout replica_parallel_type replica_parallel_workers replica_pending_jobs_size_max
replica_preserve_commit_order replica_skip_errors replica_sql_verify_checksum replica_start
replica_transaction_retries replica_type_conversions replication_optimize_for_static_plugin_config
replication_sender_observe_commit_only restrict_fk_on_non_standard_key rpl_read_size
rpl_semi_sync_master_wait_for_slave_count rpl_stop_replica_timeout schema_definition_cache
secondary_engine_cost_threshold select_into_buffer_size select_into_disk_sync
select_into_disk_sync_delay session_track_gtids set_operations_buffer_size
show_create_table_verbosity show_gipk_in_create_table_and_information_schema show_old_temporals
show_replica_auth_info slave_parallel_type slave_preserve_commit_order source_verify_checksum
sql_generate_invisible_primary_key sql_require_primary_key ssl_fips_mode ssl_session_cache_mode
ssl_session_cache_timeout stored_program_definition_cache super_read_only sync_source_info
table_encryption_privilege_check tablespace_definition_cache temptable_max_mmap temptable_max_ram
temptable_use_mmap terminology_use_previous tls_certificates_enforced_validation tls_ciphersuites
transaction_write_set_extraction upgrade validate_config windowing_use_high_precision
xa_detach_on_prepare
)";

// Plugins and components have many options each.
constexpr auto mariadb_option_prefixes =
    std::to_array<std::string_view>({"performance_schema_", "server_audit", "simple_password_check",
                                     "file_key_management", "provider_"});
constexpr auto mysql_option_prefixes = std::to_array<std::string_view>(
    {"admin_", "audit_log", "caching_sha2_password_", "clone", "connection_control",
     "group_replication_", "keyring_", "mysqlx", "ndb", "rpl_semi_sync_replica_",
     "rpl_semi_sync_source_", "sha256_password_", "validate_password"});

std::vector<std::string_view> option_names_in(std::string_view list) {
  std::vector<std::string_view> names;
  for (std::size_t at = 1; at < list.size(); at += names.back().size() + 1)
    names.push_back(list.substr(at, list.find_first_of(" \n", at) - at));
  return names;
}
std::vector<std::string_view> mariadb_option_list() { return option_names_in(mariadb_options); }
std::vector<std::string_view> mysql_option_list() { return option_names_in(mysql_options); }

}  // namespace

OptionDialect dialect_of_option(std::string_view name) {
  const auto is_prefix = [name](std::string_view prefix) { return name.starts_with(prefix); };
  if (contains(built_once<mysql_option_list>(), name) ||
      std::ranges::any_of(mysql_option_prefixes, is_prefix)) {
    // A misspelt semi-sync option must not pass for a harmless one.
    const bool is_misspelt =
        is_prefix("rpl_semi_sync_") && mariadb_option_name(std::string(name)) != name &&
        dialect_of_option(mariadb_option_name(std::string(name))) == OptionDialect::unknown;
    return is_misspelt ? OptionDialect::unknown : OptionDialect::mysql_only;
  }
  if (!find_system_variable(name).name.empty() ||
      contains(built_once<mariadb_option_list>(), name) ||
      std::ranges::any_of(mariadb_option_prefixes, is_prefix))
    return OptionDialect::mariadb;
  return OptionDialect::unknown;
}

std::string mariadb_option_name(std::string name) {
  if (name == "tx_isolation") return "transaction_isolation";
  if (name == "time_zone") return "default_time_zone";
  constexpr auto renamed = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"_source_", "_master_"}, {"_replica_", "_slave_"}});
  name.insert(name.begin(), '_');
  name.push_back('_');
  for (const auto& [mysql, mariadb] : renamed) {
    if (const auto at = name.find(mysql); at != std::string::npos)
      name = name.substr(0, at).append(mariadb).append(name.substr(at + mysql.size()));
  }
  return name.substr(1, name.size() - 2);
}

std::vector<std::string> all_option_names() {
  std::vector<std::string> names;
  for_each_system_variable([&names](const SystemVariable& each) { names.emplace_back(each.name); });
  for (const auto list : {mariadb_options, mysql_options}) {
    for (const auto name : option_names_in(list)) names.emplace_back(name);
  }
  return names;
}

}  // namespace logquake::database
