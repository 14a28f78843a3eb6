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

} // namespace halab::deploy
