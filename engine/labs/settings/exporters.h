#pragma once

// The exporters that HA Lab knows, with the prefix of their metrics and their default port. The form of a job offers
// them, and metric_sources.h uses them to tell which targets a rule reads.

#include <array>
#include <cstdint>
#include <functional>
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
    bool needsProbe = false; ///< True if it serves these metrics only about another target, and not at /metrics.
};

inline constexpr auto knownExporters = std::to_array<KnownExporter>({
    {"node", "node_exporter", "node_", 9100},
    {"windows", "windows_exporter", "windows_", 9182},
    {"postgres", "postgres_exporter", "pg_", 9187},
    {"mysql", "mysqld_exporter", "mysql_", 9104},
    {"redis", "redis_exporter", "redis_", 9121},
    {"nginx", "nginx-prometheus-exporter", "nginx_", 9113},
    {"blackbox", "blackbox_exporter", "probe_", 9115, false, true},
    {"cadvisor", "cAdvisor", "container_"},
    {"prometheus", "Prometheus", "prometheus_", 9090, true},
    {"alertmanager", "Alertmanager", "alertmanager_", 9093, true},
});

/// Each returns nullptr if there is no such exporter.
const KnownExporter* findExporter(std::string_view id);
const KnownExporter* findExporterOfMetric(std::string_view metric);
/// Looks up the port of an address such as "web1:9100".
const KnownExporter* findExporterOfPort(std::string_view address);

/// The program behind a target.
struct TargetProgram {
    const KnownExporter* exporter = nullptr;
    const KnownExporter* ownerOfPort = nullptr;
    bool isApplication = false; ///< Its job declares that it is none of the known exporters.
    bool isProbe = false, isDiscovered = false;

    bool isKnown() const { return exporter != nullptr || isApplication; }
    auto operator<=>(const TargetProgram&) const = default;
};

/// What a job's settings say about one target.
struct ScrapedEndpoint {
    std::string_view job, address;
    std::string_view path; ///< Empty if unknown.
    std::string_view declaredExporter; ///< The value of `exporterLabel`, or an empty string.
    bool isProbe = false; ///< The scrape asks an exporter about another target.
};

/// Returns "prometheus" or "alertmanager" if the address leads to such a server, or else an empty string.
using ServerLookup = std::function<std::string_view(std::string_view address)>;

/// Identifies the program by the job's declaration, then by `findServer`, which may be empty, and then by its port.
TargetProgram identifyProgram(const ScrapedEndpoint& endpoint, const ServerLookup& findServer);

bool isJobNamedAfter(std::string_view job, const KnownExporter& exporter);

} // namespace halab::deploy
