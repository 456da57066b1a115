#include "models/database/sql/system_variables.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

#include "models/database/values/schema.h"
#include "sim/base/built_once.h"

namespace logquake::database {
namespace {

using Scope = SystemVariable::Scope;
using VariableKind = SystemVariable::Kind;

// name, ':', a letter for the scope (h harmless, s session, g global, r read only), one for the
// kind (b ON or OFF, n number, t text), and the value. Source: information_schema.system_variables
// of 10.11.19 with the character set that distribution packages configure.
constexpr std::string_view table = R"(
allow_suspicious_udfs:rbOFF alter_algorithm:htDEFAULT analyze_max_length:sn4294967295
analyze_sample_percentage:st100.000000 aria_block_size:rn8192 aria_checkpoint_interval:gn30
aria_checkpoint_log_activity:gn1048576 aria_encrypt_tables:gbOFF
aria_force_start_after_recovery_failures:rn0 aria_group_commit:gtnone
aria_group_commit_interval:gn0 aria_log_dir_path:rt/var/lib/mysql/
aria_log_file_size:gn1073741824 aria_log_purge_type:gtimmediate
aria_max_sort_file_size:gn9223372036853727232 aria_pagecache_age_threshold:gn300
aria_pagecache_buffer_size:rn134217728 aria_pagecache_division_limit:gn100
aria_pagecache_file_hash_size:rn512 aria_page_checksum:gbON aria_recover_options:gtBACKUP,QUICK
aria_repair_threads:sn1 aria_sort_buffer_size:sn268434432 aria_stats_method:stnulls_unequal
aria_sync_log_dir:gtNEWFILE aria_used_for_temp_tables:rbON autocommit:sbON
automatic_sp_privileges:gbON auto_increment_increment:sn1 auto_increment_offset:sn1 back_log:rn80
basedir:rt/usr/ big_tables:sbOFF bind_address:rt binlog_alter_two_phase:sbOFF
binlog_annotate_row_events:sbON binlog_cache_size:gn32768 binlog_checksum:gtCRC32
binlog_commit_wait_count:gn0 binlog_commit_wait_usec:gn100000
binlog_direct_non_transactional_updates:sbOFF binlog_expire_logs_seconds:gn0
binlog_file_cache_size:gn16384 binlog_format:htMIXED binlog_optimize_thread_scheduling:rbON
binlog_row_image:htFULL binlog_row_metadata:gtNO_LOG binlog_stmt_cache_size:gn32768
bulk_insert_buffer_size:hn8388608 character_sets_dir:rt/usr/share/mysql/charsets/
character_set_client:htutf8mb4 character_set_connection:htutf8mb4 character_set_database:stutf8mb4
character_set_filesystem:htbinary character_set_results:htutf8mb4 character_set_server:stutf8mb4
character_set_system:rtutf8mb3 check_constraint_checks:sbON
collation_connection:htutf8mb4_general_ci collation_database:stutf8mb4_general_ci
collation_server:stutf8mb4_general_ci column_compression_threshold:sn100
column_compression_zlib_level:sn6 column_compression_zlib_strategy:stDEFAULT_STRATEGY
column_compression_zlib_wrap:sbOFF completion_type:stNO_CHAIN concurrent_insert:gtAUTO
connect_timeout:gn10 core_file:rbOFF datadir:rt/var/lib/mysql/ date_format:rt%Y-%m-%d
deadlock_search_depth_long:sn15 deadlock_search_depth_short:sn4 deadlock_timeout_long:sn50000000
deadlock_timeout_short:sn10000 debug_no_thread_alarm:rbOFF default_master_connection:st
default_password_lifetime:gn0 default_regex_flags:st default_storage_engine:htInnoDB
default_tmp_storage_engine:st default_week_format:sn0 delayed_insert_limit:gn100
delayed_insert_timeout:gn300 delayed_queue_size:gn1000 delay_key_write:gtON
disconnect_on_expired_password:gbOFF div_precision_increment:sn4 encrypt_binlog:rbOFF
encrypt_tmp_disk_tables:gbOFF encrypt_tmp_files:rbOFF enforce_storage_engine:st
eq_range_index_dive_limit:hn200 event_scheduler:gtOFF expensive_subquery_limit:sn100
expire_logs_days:gt0.000000 explicit_defaults_for_timestamp:sbON external_user:rt
extra_max_connections:gn1 extra_port:rn0 flush:gbOFF flush_time:gn0 foreign_key_checks:sbON
ft_max_word_len:rn84 ft_min_word_len:rn4 ft_query_expansion_limit:rn20
ft_stopword_file:rt(built-in) general_log:gbOFF group_concat_max_len:hn1048576 gtid_binlog_pos:rt
gtid_binlog_state:gt gtid_cleanup_batch_size:gn64 gtid_current_pos:rt gtid_domain_id:sn0
gtid_ignore_duplicates:gbOFF gtid_pos_auto_engines:gt gtid_seq_no:sn0 gtid_slave_pos:gt
gtid_strict_mode:gbOFF have_compress:rtYES have_crypt:rtYES have_dynamic_loading:rtYES
have_geometry:rtYES have_openssl:rtYES have_profiling:rtYES have_query_cache:rtYES
have_rtree_keys:rtYES have_ssl:rtDISABLED have_symlink:rtYES histogram_size:sn254
histogram_type:stDOUBLE_PREC_HB host_cache_size:gn279 idle_readonly_transaction_timeout:sn0
idle_transaction_timeout:sn0 idle_write_transaction_timeout:sn0 ignore_builtin_innodb:rbOFF
ignore_db_dirs:rt init_connect:gt init_file:rt init_slave:gt innodb_adaptive_flushing:gbON
innodb_adaptive_flushing_lwm:gt10.000000 innodb_adaptive_hash_index:gbOFF
innodb_adaptive_hash_index_parts:rn8 innodb_alter_copy_bulk:gbON innodb_autoextend_increment:gn64
innodb_autoinc_lock_mode:rn1 innodb_buffer_pool_chunk_size:rn0
innodb_buffer_pool_dump_at_shutdown:gbON innodb_buffer_pool_dump_now:gbOFF
innodb_buffer_pool_dump_pct:gn25 innodb_buffer_pool_filename:rtib_buffer_pool
innodb_buffer_pool_in_core_dump:gbOFF innodb_buffer_pool_load_abort:gbOFF
innodb_buffer_pool_load_at_startup:rbON innodb_buffer_pool_load_now:gbOFF
innodb_buffer_pool_size:gn134217728 innodb_buffer_pool_size_auto_min:gn8796093022208
innodb_buffer_pool_size_max:rn8796093022208 innodb_buf_dump_status_frequency:gn0
innodb_change_buffering:gtnone innodb_change_buffer_max_size:gn25
innodb_checksum_algorithm:gtfull_crc32 innodb_cmp_per_index_enabled:gbOFF
innodb_compression_algorithm:gtzlib innodb_compression_default:sbOFF
innodb_compression_failure_threshold_pct:gn5 innodb_compression_level:gn6
innodb_compression_pad_pct_max:gn50 innodb_data_file_path:rtibdata1:12M:autoextend
innodb_data_home_dir:rt innodb_deadlock_detect:gbON innodb_deadlock_report:gtfull
innodb_default_encryption_key_id:sn1 innodb_default_row_format:gtdynamic innodb_defragment:gbOFF
innodb_defragment_fill_factor:gt0.900000 innodb_defragment_fill_factor_n_recs:gn20
innodb_defragment_frequency:gn40 innodb_defragment_n_pages:gn7
innodb_defragment_stats_accuracy:gn0 innodb_disable_sort_file_cache:gbOFF innodb_doublewrite:rbON
innodb_encryption_rotate_key_age:gn1 innodb_encryption_rotation_iops:gn100
innodb_encryption_threads:gn0 innodb_encrypt_log:rbOFF innodb_encrypt_tables:gtOFF
innodb_encrypt_temporary_tables:rbOFF innodb_fast_shutdown:gn1
innodb_fatal_semaphore_wait_threshold:rn600 innodb_file_per_table:gbON innodb_fill_factor:gn100
innodb_flushing_avg_loops:gn30 innodb_flush_log_at_timeout:gn1 innodb_flush_log_at_trx_commit:gn1
innodb_flush_method:rtO_DIRECT innodb_flush_neighbors:gn1 innodb_flush_sync:gbON
innodb_force_primary_key:gbOFF innodb_force_recovery:rn0 innodb_ft_aux_table:gt
innodb_ft_cache_size:gn8000000 innodb_ft_enable_diag_print:gbOFF innodb_ft_enable_stopword:sbON
innodb_ft_max_token_size:rn84 innodb_ft_min_token_size:rn3 innodb_ft_num_word_optimize:gn2000
innodb_ft_result_cache_limit:gn2000000000 innodb_ft_server_stopword_table:gt
innodb_ft_sort_pll_degree:rn2 innodb_ft_total_cache_size:gn640000000
innodb_ft_user_stopword_table:st innodb_immediate_scrub_data_uncompressed:gbOFF
innodb_instant_alter_column_allowed:gtadd_drop_reorder innodb_io_capacity:gn200
innodb_io_capacity_max:gn2000 innodb_linux_aio:rtauto innodb_lock_wait_timeout:sn50
innodb_log_buffer_size:rn16777216 innodb_log_checkpoint_now:gbOFF innodb_log_file_buffering:gbOFF
innodb_log_file_mmap:rbOFF innodb_log_file_size:gn100663296 innodb_log_group_home_dir:rt./
innodb_log_spin_wait_delay:gn0 innodb_log_write_ahead_size:rn4096 innodb_lru_flush_size:gn0
innodb_lru_scan_depth:gn1536 innodb_max_dirty_pages_pct:gt90.000000
innodb_max_dirty_pages_pct_lwm:gt0.000000 innodb_max_purge_lag:gn0 innodb_max_purge_lag_delay:gn0
innodb_max_purge_lag_wait:gn4294967295 innodb_max_undo_log_size:gn10485760
innodb_monitor_disable:gt innodb_monitor_enable:gt innodb_monitor_reset:gt
innodb_monitor_reset_all:gt innodb_numa_interleave:rbOFF innodb_old_blocks_pct:gn37
innodb_old_blocks_time:gn1000 innodb_online_alter_log_max_size:gn134217728
innodb_open_files:rn2000 innodb_optimize_fulltext_only:gbOFF innodb_page_size:rn16384
innodb_prefix_index_cluster_optimization:gbON innodb_print_all_deadlocks:gbOFF
innodb_purge_batch_size:gn127 innodb_purge_rseg_truncate_frequency:gn128 innodb_purge_threads:gn4
innodb_random_read_ahead:gbOFF innodb_read_ahead_threshold:gn56 innodb_read_io_threads:gn4
innodb_read_only:rbOFF innodb_read_only_compressed:gbOFF innodb_rollback_on_timeout:rbOFF
innodb_snapshot_isolation:sbOFF innodb_sort_buffer_size:rn1048576 innodb_spin_wait_delay:gn4
innodb_stats_auto_recalc:gbON innodb_stats_include_delete_marked:gbOFF
innodb_stats_method:gtnulls_equal innodb_stats_modified_counter:gn0 innodb_stats_on_metadata:gbOFF
innodb_stats_persistent:gbON innodb_stats_persistent_sample_pages:gn20
innodb_stats_traditional:gbON innodb_stats_transient_sample_pages:gn8 innodb_status_output:gbOFF
innodb_status_output_locks:gbOFF innodb_strict_mode:hbON innodb_sync_spin_loops:gn30
innodb_table_locks:sbON innodb_temp_data_file_path:rtibtmp1:12M:autoextend innodb_tmpdir:st
innodb_undo_directory:rt./ innodb_undo_log_truncate:gbOFF innodb_undo_tablespaces:rn0
innodb_use_atomic_writes:rbON innodb_use_native_aio:rbON innodb_write_io_threads:gn4
interactive_timeout:hn28800 in_predicate_conversion_threshold:sn1000 join_buffer_size:hn262144
join_buffer_space_limit:sn2097152 join_cache_level:sn2 keep_files_on_create:sbOFF
key_buffer_size:gn134217728 key_cache_age_threshold:gn300 key_cache_block_size:gn1024
key_cache_division_limit:gn100 key_cache_file_hash_size:gn512 key_cache_segments:gn0
large_files_support:rbON large_pages:rbOFF large_page_size:rn0 lc_messages:hten_US
lc_messages_dir:rt lc_time_names:sten_US license:rtGPL local_infile:gbON locked_in_memory:rbOFF
lock_wait_timeout:sn86400 log_bin:rbOFF log_bin_basename:rt log_bin_compress:gbOFF
log_bin_compress_min_len:gn256 log_bin_index:rt log_bin_trust_function_creators:gbOFF
log_disabled_statements:stsp log_error:rt log_output:gtFILE log_queries_not_using_indexes:sbOFF
log_slave_updates:rbOFF log_slow_admin_statements:sbON log_slow_disabled_statements:stsp
log_slow_max_warnings:sn10 log_slow_min_examined_row_limit:sn0 log_slow_query:hbOFF
log_slow_query_time:ht10.000000 log_slow_rate_limit:sn1 log_slow_slave_statements:sbON
log_slow_verbosity:st log_tc_size:rn24576 log_warnings:hn2 long_query_time:ht10.000000
lower_case_file_system:rbOFF lower_case_table_names:rn0 low_priority_updates:hbOFF
master_verify_checksum:gbOFF max_allowed_packet:sn16777216
max_binlog_cache_size:gn18446744073709547520 max_binlog_size:gn1073741824
max_binlog_stmt_cache_size:gn18446744073709547520 max_connections:gn151 max_connect_errors:gn100
max_delayed_threads:sn20 max_digest_length:rn1024 max_error_count:hn64
max_heap_table_size:hn16777216 max_insert_delayed_threads:sn20
max_join_size:hn18446744073709551615 max_length_for_sort_data:hn1024
max_password_errors:gn4294967295 max_prepared_stmt_count:gn16382 max_recursive_iterations:sn1000
max_relay_log_size:sn1073741824 max_rowid_filter_size:sn131072 max_seeks_for_key:sn4294967295
max_session_mem_used:sn9223372036854775807 max_sort_length:sn1024 max_sp_recursion_depth:sn0
max_statement_time:st0.000000 max_tmp_tables:sn32 max_user_connections:sn0
max_write_lock_count:gn4294967295 metadata_locks_cache_size:rn1024
metadata_locks_hash_instances:rn8 min_examined_row_limit:sn0 mrr_buffer_size:sn262144
myisam_block_size:rn1024 myisam_data_pointer_size:gn6
myisam_max_sort_file_size:gn9223372036853727232 myisam_mmap_size:rn18446744073709551615
myisam_recover_options:rtBACKUP,QUICK myisam_repair_threads:sn1
myisam_sort_buffer_size:hn134216704 myisam_stats_method:stNULLS_UNEQUAL myisam_use_mmap:gbOFF
mysql56_temporal_format:gbON net_buffer_length:sn16384 net_read_timeout:hn30 net_retry_count:hn10
net_write_timeout:hn60 note_verbosity:htbasic,explain old:sbOFF old_alter_table:htDEFAULT
old_mode:stUTF8_IS_UTF8MB3 old_passwords:sbOFF open_files_limit:rn32184
optimizer_adjust_secondary_key_costs:stfix_reuse_range_for_ref,fix_card_multiplier
optimizer_extra_pruning_depth:sn8 optimizer_join_limit_pref_ratio:sn0
optimizer_max_sel_args:sn16000 optimizer_max_sel_arg_weight:sn32000 optimizer_prune_level:hn2
optimizer_search_depth:hn62 optimizer_selectivity_sampling_limit:sn100
optimizer_trace:stenabled=off optimizer_trace_max_mem_size:sn1048576
optimizer_use_condition_selectivity:sn4 performance_schema:rbOFF
performance_schema_accounts_size:rn-1 performance_schema_digests_size:rn-1
performance_schema_events_stages_history_long_size:rn-1
performance_schema_events_stages_history_size:rn-1
performance_schema_events_statements_history_long_size:rn-1
performance_schema_events_statements_history_size:rn-1
performance_schema_events_transactions_history_long_size:rn-1
performance_schema_events_transactions_history_size:rn-1
performance_schema_events_waits_history_long_size:rn-1
performance_schema_events_waits_history_size:rn-1 performance_schema_hosts_size:rn-1
performance_schema_max_cond_classes:rn90 performance_schema_max_cond_instances:rn-1
performance_schema_max_digest_length:rn1024 performance_schema_max_file_classes:rn80
performance_schema_max_file_handles:rn32768 performance_schema_max_file_instances:rn-1
performance_schema_max_index_stat:rn-1 performance_schema_max_memory_classes:rn320
performance_schema_max_metadata_locks:rn-1 performance_schema_max_mutex_classes:rn210
performance_schema_max_mutex_instances:rn-1
performance_schema_max_prepared_statements_instances:rn-1
performance_schema_max_program_instances:rn-1 performance_schema_max_rwlock_classes:rn50
performance_schema_max_rwlock_instances:rn-1 performance_schema_max_socket_classes:rn10
performance_schema_max_socket_instances:rn-1 performance_schema_max_sql_text_length:rn1024
performance_schema_max_stage_classes:rn160 performance_schema_max_statement_classes:rn222
performance_schema_max_statement_stack:rn10 performance_schema_max_table_handles:rn-1
performance_schema_max_table_instances:rn-1 performance_schema_max_table_lock_stat:rn-1
performance_schema_max_thread_classes:rn50 performance_schema_max_thread_instances:rn-1
performance_schema_session_connect_attrs_size:rn-1 performance_schema_setup_actors_size:rn-1
performance_schema_setup_objects_size:rn-1 performance_schema_users_size:rn-1
pid_file:rt/run/mysqld/mysqld.pid plugin_dir:rt/usr/lib/mysql/plugin/ plugin_maturity:rtgamma
port:rn3306 preload_buffer_size:sn32768 profiling:hbOFF profiling_history_size:hn15
progress_report_time:sn5 protocol_version:rn10 proxy_protocol_networks:gt proxy_user:rt
pseudo_slave_mode:sbOFF query_alloc_block_size:sn32768 query_cache_limit:gn1048576
query_cache_min_res_unit:gn4096 query_cache_size:gn1048576 query_cache_strip_comments:sbOFF
query_cache_type:htOFF query_cache_wlock_invalidate:sbOFF query_prealloc_size:sn32768
range_alloc_block_size:sn4096 read_binlog_speed_limit:gn0 read_buffer_size:hn131072
read_only:gbOFF read_rnd_buffer_size:hn262144 relay_log:rt relay_log_basename:rt
relay_log_index:rt relay_log_info_file:rtrelay-log.info relay_log_purge:gbON
relay_log_recovery:gbOFF relay_log_space_limit:rn0 replicate_annotate_row_events:rbON
replicate_do_db:gt replicate_do_table:gt replicate_events_marked_for_skip:gtREPLICATE
replicate_ignore_db:gt replicate_ignore_table:gt replicate_rewrite_db:gt
replicate_wild_do_table:gt replicate_wild_ignore_table:gt report_host:rt report_password:rt
report_port:rn0 report_user:rt require_secure_transport:gbOFF rowid_merge_buff_size:sn8388608
rpl_semi_sync_master_enabled:gbOFF rpl_semi_sync_master_timeout:gn10000
rpl_semi_sync_master_trace_level:gn32 rpl_semi_sync_master_wait_no_slave:gbON
rpl_semi_sync_master_wait_point:gtAFTER_COMMIT rpl_semi_sync_slave_delay_master:gbOFF
rpl_semi_sync_slave_enabled:gbOFF rpl_semi_sync_slave_kill_conn_timeout:gn5
rpl_semi_sync_slave_trace_level:gn32 secure_auth:gbON secure_file_priv:rt secure_timestamp:rtNO
server_id:sn1 session_track_schema:hbON session_track_state_change:hbOFF
session_track_transaction_info:htOFF skip_external_locking:rbON skip_grant_tables:rbOFF
skip_name_resolve:rbOFF skip_networking:rbOFF skip_parallel_replication:sbOFF
skip_replication:sbOFF skip_show_database:rbOFF slave_compressed_protocol:gbOFF
slave_ddl_exec_mode:gtIDEMPOTENT slave_domain_parallel_threads:gn0 slave_exec_mode:gtSTRICT
slave_load_tmpdir:rt/tmp slave_max_allowed_packet:gn1073741824 slave_max_statement_time:gt0.000000
slave_net_timeout:gn60 slave_parallel_max_queued:gn131072 slave_parallel_mode:gtoptimistic
slave_parallel_threads:gn0 slave_parallel_workers:gn0 slave_run_triggers_for_rbr:gtNO
slave_skip_errors:rtOFF slave_sql_verify_checksum:gbON slave_transaction_retries:gn10
slave_transaction_retry_errors:rt1158,1159,1160,1161,1205,1213,1020,1429,2013,12701
slave_transaction_retry_interval:gn0 slave_type_conversions:gt slow_launch_time:gn2
slow_query_log:hbOFF socket:rt sort_buffer_size:hn2097152
sql_auto_is_null:sbOFF sql_big_selects:hbON sql_buffer_result:hbOFF sql_if_exists:sbOFF
sql_log_bin:hbON sql_log_off:hbOFF sql_notes:hbON sql_quote_show_create:hbON
sql_safe_updates:sbOFF sql_select_limit:sn18446744073709551615 sql_slave_skip_counter:sn0
sql_warnings:hbOFF ssl_ca:rt ssl_capath:rt ssl_cert:rt ssl_cipher:rt ssl_crl:rt ssl_crlpath:rt
ssl_key:rt standard_compliant_cte:sbON storage_engine:htInnoDB stored_program_cache:gn256
strict_password_validation:gbON sync_binlog:gn0 sync_frm:gbON sync_master_info:gn10000
sync_relay_log:gn10000 sync_relay_log_info:gn10000 system_time_zone:rtUTC
system_versioning_alter_history:stERROR system_versioning_asof:stDEFAULT
system_versioning_insert_history:sbOFF table_definition_cache:gn400 table_open_cache:gn2000
table_open_cache_instances:rn4 tcp_keepalive_interval:gn0 tcp_keepalive_probes:gn0
tcp_keepalive_time:gn0 tcp_nodelay:hbON thread_cache_size:gn151
thread_handling:rtone-thread-per-connection thread_pool_dedicated_listener:gbOFF
thread_pool_exact_stats:gbOFF thread_pool_idle_timeout:gn60 thread_pool_max_threads:gn65536
thread_pool_oversubscribe:gn3 thread_pool_priority:stauto thread_pool_prio_kickup_timer:gn1000
thread_pool_size:gn2 thread_pool_stall_limit:gn500 thread_stack:rn299008 time_format:rt%H:%i:%s
time_zone:stSYSTEM tls_version:rtTLSv1.2,TLSv1.3 tmpdir:rt/tmp
tmp_disk_table_size:sn18446744073709551615 tmp_memory_table_size:hn16777216
tmp_table_size:hn16777216 transaction_alloc_block_size:sn8192 transaction_prealloc_size:sn4096
tx_isolation:stREPEATABLE-READ tx_read_only:sbOFF unique_checks:hbON
updatable_views_with_limit:stYES userstat:gbOFF use_stat_tables:htPREFERABLY_FOR_QUERIES
version:rt10.11.19-MariaDB-log version_compile_machine:rtx86_64
version_compile_os:rtdebian-linux-gnu version_malloc_library:rtsystem
version_source_revision:rt5843d8475120241667a7ce0f8a1abb6c9b43a273 wait_timeout:hn28800
wsrep_allowlist:rt wsrep_auto_increment_control:gbON wsrep_causal_reads:sbOFF
wsrep_certification_rules:gtstrict wsrep_certify_nonpk:gbON wsrep_cluster_address:gt
wsrep_cluster_name:gtmy_wsrep_cluster wsrep_convert_lock_to_trx:gbOFF
wsrep_data_home_dir:rt/var/lib/mysql/ wsrep_dbug_option:gt wsrep_debug:gtNONE wsrep_desync:gbOFF
wsrep_dirty_reads:sbOFF wsrep_drupal_282555_workaround:gbOFF wsrep_forced_binlog_format:gtNONE
wsrep_gtid_domain_id:gn0 wsrep_gtid_mode:gbOFF wsrep_gtid_seq_no:sn0 wsrep_ignore_apply_errors:gn7
wsrep_load_data_splitting:gbOFF wsrep_log_conflicts:gbOFF wsrep_max_ws_rows:gn0
wsrep_max_ws_size:gn2147483647 wsrep_mode:gt wsrep_mysql_replication_bundle:gn0
wsrep_node_address:gt wsrep_node_incoming_address:gtAUTO wsrep_node_name:gt wsrep_notify_cmd:rt
wsrep_on:sbOFF wsrep_osu_method:stTOI wsrep_patch_version:rtwsrep_26.22 wsrep_provider:rtnone
wsrep_provider_options:gt wsrep_recover:rbOFF wsrep_reject_queries:gtNONE
wsrep_restart_slave:gbOFF wsrep_retry_autocommit:sn1 wsrep_slave_fk_checks:gbON
wsrep_slave_threads:gn1 wsrep_slave_uk_checks:gbOFF wsrep_sr_store:rttable wsrep_sst_auth:gt
wsrep_sst_donor:gt wsrep_sst_donor_rejects_queries:gbOFF wsrep_sst_method:gtrsync
wsrep_sst_receive_address:gtAUTO wsrep_start_position:gt00000000-0000-0000-0000-000000000000:-1
wsrep_status_file:rt wsrep_sync_wait:sn0 wsrep_trx_fragment_size:sn0
wsrep_trx_fragment_unit:stbytes
)";
// Values with blanks, or too long for the table; in the order of their names, as above.
constexpr std::array others{
    SystemVariable{"datetime_format", "%Y-%m-%d %H:%i:%s", Scope::read_only, VariableKind::text},
    SystemVariable{"ft_boolean_syntax", "+ -><()~*:\"\"&|", Scope::global, VariableKind::text},
    SystemVariable{"log_slow_filter",
                   "admin,filesort,filesort_on_disk,filesort_priority_queue,full_join,full_scan,"
                   "query_cache,query_cache_miss,tmp_table,tmp_table_on_disk",
                   Scope::session, VariableKind::text},
    SystemVariable{"session_track_system_variables",
                   "autocommit,character_set_client,character_set_connection,"
                   "character_set_results,time_zone",
                   Scope::harmless, VariableKind::text},
    SystemVariable{"sql_mode",
                   "STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,"
                   "NO_ENGINE_SUBSTITUTION",
                   Scope::session, VariableKind::text},
    SystemVariable{"version_comment", "Debian 12", Scope::read_only, VariableKind::text},
    SystemVariable{"version_ssl_library", "OpenSSL 3.0.19 27 Jan 2026", Scope::read_only,
                   VariableKind::text},
};
constexpr std::array<std::string_view, 17> private_names{
    "error_count",      "general_log_file", "hostname",
    "identity",         "insert_id",        "in_transaction",
    "last_gtid",        "last_insert_id",   "log_slow_query_file",
    "optimizer_switch", "pseudo_thread_id", "rand_seed1",
    "rand_seed2",       "server_uid",       "slow_query_log_file",
    "timestamp",        "warning_count"};

/// Takes the next entry off the front of the table's rest; an empty name at its end.
SystemVariable next_of(std::string_view& rest) {
  rest.remove_prefix(std::min(rest.find_first_not_of(" \n"), rest.size()));
  const std::string_view entry = rest.substr(0, rest.find_first_of(" \n"));
  rest.remove_prefix(entry.size());
  if (entry.empty()) return {};
  const auto colon = entry.find(':');
  const char scope = entry[colon + 1];
  const char kind = entry[colon + 2];
  return {.name = entry.substr(0, colon),
          .text = entry.substr(colon + 3),
          .scope = scope == 'h'   ? Scope::harmless
                   : scope == 's' ? Scope::session
                   : scope == 'g' ? Scope::global
                                  : Scope::read_only,
          .kind = kind == 'b'   ? VariableKind::on_or_off
                  : kind == 'n' ? VariableKind::number
                                : VariableKind::text};
}

std::vector<SystemVariable> listed_variables() {
  std::vector<SystemVariable> variables;
  std::string_view rest = table;
  for (auto variable = next_of(rest); !variable.name.empty(); variable = next_of(rest))
    variables.push_back(variable);
  return variables;
}

}  // namespace

Value SystemVariable::value() const {
  if (kind == VariableKind::on_or_off) return Value::boolean(text == "ON");
  std::uint64_t number = 0;
  const char* end = text.data() + text.size();
  if (kind == VariableKind::number && std::from_chars(text.data(), end, number).ptr == end) {
    return number <= INT64_MAX ? Value(static_cast<std::int64_t>(number)) : Value(number);
  }
  return Value::text(text);
}

SystemVariable find_system_variable(std::string_view name) {
  for (const SystemVariable& other : others) {
    if (same_name(other.name, name)) return other;
  }
  for (const SystemVariable& variable : built_once<listed_variables>()) {
    if (same_name(variable.name, name)) return variable;
  }
  return {};
}

void for_each_system_variable(const std::function<void(const SystemVariable&)>& use) {
  std::string_view rest = table;
  const auto* other = others.begin();
  for (auto variable = next_of(rest); !variable.name.empty(); variable = next_of(rest)) {
    while (other != others.end() && other->name < variable.name) use(*other++);
    use(variable);
  }
}

bool is_private_variable(std::string_view name) {
  return std::any_of(private_names.begin(), private_names.end(),
                     [name](std::string_view known) { return same_name(known, name); });
}

}  // namespace logquake::database
