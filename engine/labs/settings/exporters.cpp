#include "settings/exporters.h"

#include <algorithm>
#include <string>

namespace halab::deploy {

namespace {

template <class Predicate> const KnownExporter* findExporterIf(const Predicate& predicate)
{
    const auto found = std::ranges::find_if(knownExporters, predicate);
    return found == knownExporters.end() ? nullptr : &*found;
}

/// Returns the exporter that a target's default port suggests, or nullptr. Applications often use the ports of
/// Prometheus and Alertmanager, so these count only in a job that is named after a server.
const KnownExporter* guessExporter(std::string_view job, const KnownExporter* ownerOfPort)
{
    const auto namesServer = [&](const KnownExporter& exporter) {
        return exporter.isServer && isJobNamedAfter(job, exporter);
    };
    return ownerOfPort == nullptr || !ownerOfPort->isServer || std::ranges::any_of(knownExporters, namesServer)
        ? ownerOfPort
        : nullptr;
}

} // namespace

const KnownExporter* findExporter(std::string_view id)
{
    return findExporterIf([&](const KnownExporter& exporter) { return exporter.id == id; });
}

const KnownExporter* findExporterOfMetric(std::string_view metric)
{
    return findExporterIf([&](const KnownExporter& exporter) { return metric.starts_with(exporter.metricPrefix); });
}

const KnownExporter* findExporterOfPort(std::string_view address)
{
    return findExporterIf([&](const KnownExporter& exporter) {
        return exporter.port != 0 && address.ends_with(":" + std::to_string(exporter.port));
    });
}

TargetProgram identifyProgram(const ScrapedEndpoint& endpoint, const ServerLookup& findServer)
{
    TargetProgram out{.exporter = findExporter(endpoint.declaredExporter),
        .ownerOfPort = findExporterOfPort(endpoint.address),
        .isApplication = endpoint.declaredExporter == applicationExporterId,
        .isProbe = endpoint.isProbe};
    if (!out.isKnown() && findServer && (out.ownerOfPort == nullptr || out.ownerOfPort->isServer))
        out.exporter = findExporter(findServer(endpoint.address));
    if (!out.isKnown())
        out.exporter = guessExporter(endpoint.job, out.ownerOfPort);
    if (out.exporter != nullptr && out.exporter->needsProbe && endpoint.path != "/metrics")
        out.isProbe = true;
    return out;
}

bool isJobNamedAfter(std::string_view job, const KnownExporter& exporter) { return job.contains(exporter.id); }

} // namespace halab::deploy
