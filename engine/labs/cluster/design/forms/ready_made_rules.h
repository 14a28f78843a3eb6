#pragma once

// The ready-made rules for each known exporter. The form of a new rule offers them, and so does that of a job.

#include "base/i18n.h"

#include <array>
#include <string_view>

namespace halab::lab {

struct ReadyMadeRule {
    std::string_view exporter; ///< A KnownExporter::id.
    const char* name; ///< Journals store it, so it must not change.
    const char* label; ///< Marked for translation.
    const char *expression, *holdDuration, *summary;
    bool isUrgent = false;
};

inline constexpr auto readyMadeRules = std::to_array<ReadyMadeRule>({
    {"node", "DiskAlmostFull", I18n::trNoop("Disk: less than 10 % free"),
        R"(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs"} / node_filesystem_size_bytes < 0.1)"
        " unless node_filesystem_readonly == 1",
        "15m", "{{ $labels.mountpoint }} has {{ $value | humanizePercentage }} of its space left."},
    {"node", "DiskFullSoon", I18n::trNoop("Disk: full within 4 hours"),
        R"(predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs"}[1h], 4 * 3600) < 0)"
        " and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.25",
        "15m", "At the rate of the last hour, {{ $labels.mountpoint }} is full within 4 hours.", true},
    {"node", "MemoryLow", I18n::trNoop("Memory: less than 10 % available"),
        "node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1", "15m",
        "Only {{ $value | humanizePercentage }} of the memory is available."},
    {"node", "ClockNotSynchronized", I18n::trNoop("Clock: not synchronized"),
        "node_timex_sync_status == 0 or abs(node_timex_offset_seconds) > 0.5", "15m",
        "The clock follows no time server, or is more than half a second off."},
    {"windows", "WindowsDiskAlmostFull", I18n::trNoop("Windows: a volume has less than 10 % free"),
        "windows_logical_disk_free_bytes / windows_logical_disk_size_bytes < 0.1", "15m",
        "{{ $labels.volume }} has {{ $value | humanizePercentage }} of its space left."},
    {"windows", "WindowsCpuBusy", I18n::trNoop("Windows: processors over 90 % busy"),
        R"(1 - avg without (core, mode) (rate(windows_cpu_time_total{mode="idle"}[5m])) > 0.9)", "30m",
        "The processors are {{ $value | humanizePercentage }} busy."},
    {"postgres", "PostgresDown", I18n::trNoop("PostgreSQL: does not answer"), "pg_up == 0", "1m",
        "The exporter cannot reach PostgreSQL.", true},
    {"postgres", "PostgresReplicaBehind", I18n::trNoop("PostgreSQL: a replica is a minute behind"),
        "pg_replication_lag_seconds > 60", "5m", "The replica is {{ $value | humanizeDuration }} behind."},
    {"postgres", "PostgresDeadlocks", I18n::trNoop("PostgreSQL: repeated deadlocks"),
        "increase(pg_stat_database_deadlocks[10m]) > 5", "1m",
        "Transactions in {{ $labels.datname }} keep ending in deadlocks."},
    {"mysql", "MysqlDown", I18n::trNoop("MySQL: does not answer"), "mysql_up == 0", "1m",
        "The exporter cannot reach MySQL.", true},
    {"mysql", "MysqlConnectionsScarce", I18n::trNoop("MySQL: over 80 % of the connections in use"),
        "mysql_global_status_threads_connected / mysql_global_variables_max_connections > 0.8", "5m",
        "{{ $value | humanizePercentage }} of the allowed connections are in use."},
    {"redis", "RedisDown", I18n::trNoop("Redis: does not answer"), "redis_up == 0", "1m",
        "The exporter cannot reach Redis.", true},
    {"redis", "RedisMemoryScarce", I18n::trNoop("Redis: over 90 % of maxmemory in use"),
        "redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.9", "5m",
        "Redis uses {{ $value | humanizePercentage }} of its maxmemory."},
    {"nginx", "NginxDown", I18n::trNoop("nginx: does not answer"), "nginx_up == 0", "1m",
        "The exporter cannot reach nginx.", true},
    {"nginx", "NginxDropsConnections", I18n::trNoop("nginx: drops connections"),
        "rate(nginx_connections_accepted[5m]) > rate(nginx_connections_handled[5m])", "5m",
        "nginx accepts more connections than it handles."},
    {"blackbox", "SiteDown", I18n::trNoop("Probe: fails"), "probe_success == 0", "1m",
        "The probe of {{ $labels.instance }} fails.", true},
    {"blackbox", "SiteSlow", I18n::trNoop("Probe: takes over 2 seconds"), "probe_duration_seconds > 2", "10m",
        "{{ $labels.instance }} needs {{ $value | humanizeDuration }} to answer."},
    {"blackbox", "CertificateExpiresSoon", I18n::trNoop("Probe: the certificate ends within 14 days"),
        "probe_ssl_earliest_cert_expiry - time() < 14 * 86400", "15m",
        "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}."},
    {"cadvisor", "ContainerOutOfMemory", I18n::trNoop("Container: killed for lack of memory"),
        "increase(container_oom_events_total[10m]) > 0", "1m",
        "The kernel has killed a process of {{ $labels.name }} for lack of memory."},
    {"cadvisor", "ContainerThrottled", I18n::trNoop("Container: held back by its CPU limit"),
        "rate(container_cpu_cfs_throttled_periods_total[5m]) / rate(container_cpu_cfs_periods_total[5m]) > 0.5", "15m",
        "{{ $labels.name }} is throttled {{ $value | humanizePercentage }} of the time."},
});

} // namespace halab::lab
