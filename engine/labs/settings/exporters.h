#pragma once

// The exporters that HA Lab knows, with the prefix of their metrics and their default port. The form of a job offers
// them, and the evaluation of who gets what uses them to tell which targets a rule reads.

#include <array>
#include <cstdint>
#include <string_view>

namespace halab::deploy {

/// The label of a static group that holds a KnownExporter::id, or `applicationExporterId`. Prometheus reserves the
/// prefix __tmp for its users, and gives such labels to no series.
inline constexpr char exporterLabel[] = "__tmp_exporter";
/// Stands for a program that is none of the known exporters.
inline constexpr char applicationExporterId[] = "other";

struct KnownExporter {
    std::string_view id; ///< Users' files store it, so it must not change.
    std::string_view program;
    std::string_view metricPrefix;
    std::uint16_t port = 0; ///< 0 if its default port is too common to identify it.
    bool isServer = false; ///< True for Prometheus and Alertmanager.
};

inline constexpr auto knownExporters = std::to_array<KnownExporter>({
    {"node", "node_exporter", "node_", 9100},
    {"windows", "windows_exporter", "windows_", 9182},
    {"postgres", "postgres_exporter", "pg_", 9187},
    {"mysql", "mysqld_exporter", "mysql_", 9104},
    {"redis", "redis_exporter", "redis_", 9121},
    {"nginx", "nginx-prometheus-exporter", "nginx_", 9113},
    {"blackbox", "blackbox_exporter", "probe_", 9115},
    {"cadvisor", "cAdvisor", "container_"},
    {"prometheus", "Prometheus", "prometheus_", 9090, true},
    {"alertmanager", "Alertmanager", "alertmanager_", 9093, true},
});

/// Each returns nullptr if there is no such exporter.
const KnownExporter* findExporter(std::string_view id);
const KnownExporter* findExporterOfMetric(std::string_view metric);
/// Looks up the port of an address such as "web1:9100".
const KnownExporter* findExporterOfPort(std::string_view address);

} // namespace halab::deploy
