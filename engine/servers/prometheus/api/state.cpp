#include "prometheus/api/api.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

/// Host and port of an address, or why it has none. Since 3.0 it may lack the port.
Result<std::pair<std::string, std::string>> partsOf(std::string address, const Traits& traits)
{
    auto parts = splitHostPort(address);
    if (parts || !traits.isAtLeast(v3_0) || !parts.error().message.ends_with("missing port in address"))
        return parts;
    if (address.starts_with('[') && address.ends_with(']'))
        address = address.substr(1, address.size() - 2);
    return std::pair(std::move(address), std::string());
}

std::string addressOf(const Target& target) { return std::string(target.labels.get("__address__")); }

/// An address that cannot be taken apart is a fault of its own, told behind that of the scrape.
std::string errorOf(const Target& target, const Traits& traits)
{
    const auto parts = partsOf(addressOf(target), traits);
    return parts ? target.lastError : target.lastError + ": " + parts.error().message;
}

void writeTarget(json::Writer& out, const std::string& pool, const Target& target, const std::string& globalUrl,
    const std::string& error)
{
    out.beginObject().key("discoveredLabels");
    writeLabels(out, target.discoveredLabels);
    out.key("labels");
    writeLabels(out, target.publicLabels);
    out.field("scrapePool", pool);
    out.field("scrapeUrl", target.place.text);
    out.field("globalUrl", globalUrl);
    out.field("lastError", error);
    out.field("lastScrape", formatRfc3339Nano(target.lastScrape));
    out.field("lastScrapeDuration", seconds(target.lastDuration));
    out.field("health", targetHealthName(target.health));
    out.field("scrapeInterval", formatDuration(target.interval));
    out.field("scrapeTimeout", formatDuration(target.timeout));
    out.endObject();
}

} // namespace

/// A target on this machine as it is reached from outside.
std::string Api::globalUrl(const Target& target) const
{
    constexpr std::array<std::string_view, 3> local{"127.0.0.1", "localhost", "::1"};
    const auto external = parseUrl(m_sources.state.externalUrl);
    const auto parts = partsOf(addressOf(target), m_sources.services.options.traits());
    if (!external || !parts || std::ranges::find(local, parts->first) == local.end())
        return target.place.text;
    Url global = target.place.url;
    const auto own = splitHostPort(m_sources.state.listenAddress);
    global.host = external->host;
    if (own && own->second == parts->second) {
        global.scheme = external->scheme;
        global.port = external->port;
    }
    return global.toString();
}

ApiResult Api::targets(const ApiParameters& parameters, const http::PathParameters&) const
{
    const Traits& traits = m_sources.services.options.traits();
    const std::string state = parameters.get("state");
    const std::string wantedPool = parameters.get("scrapePool");
    const bool showActive = state.empty() || state == "any" || state == "active";
    const bool showDropped = state.empty() || state == "any" || state == "dropped";
    json::Writer out;
    out.beginObject().key("activeTargets").beginArray();
    for (const auto& [name, pool] : m_sources.scrapes.pools())
        if (showActive && (wantedPool.empty() || wantedPool == name))
            for (const TargetPtr& target : pool->activeTargets())
                writeTarget(out, name, *target, globalUrl(*target), errorOf(*target, traits));
    out.endArray().key("droppedTargets").beginArray();
    for (const auto& [name, pool] : m_sources.scrapes.pools()) {
        if (!showDropped)
            break;
        for (const model::Labels& labels : pool->droppedTargets()) {
            out.beginObject().key("discoveredLabels");
            writeLabels(out, labels);
            if (traits.isAtLeast(v3_3))
                out.field("scrapePool", name);
            out.endObject();
        }
    }
    out.endArray();
    if (traits.isAtLeast(v2_47)) {
        out.key("droppedTargetCounts");
        if (showDropped) {
            out.beginObject();
            for (const auto& [name, pool] : m_sources.scrapes.pools())
                out.field(name, static_cast<std::int64_t>(pool->droppedCount()));
            out.endObject();
        } else {
            out.null();
        }
    }
    out.endObject();
    return out.take();
}

ApiResult Api::scrapePools(const ApiParameters&, const http::PathParameters&) const
{
    json::Writer out;
    out.beginObject().key("scrapePools").beginArray();
    for (const auto& [name, pool] : m_sources.scrapes.pools())
        out.string(name);
    out.endArray().endObject();
    return out.take();
}

ApiResult Api::alertmanagers(const ApiParameters&, const http::PathParameters&) const
{
    json::Writer out;
    const auto write = [&out](const char* key, const std::vector<std::string>& urls) {
        out.key(key).beginArray();
        for (const std::string& url : urls)
            out.beginObject().field("url", url).endObject();
        out.endArray();
    };
    out.beginObject();
    write("activeAlertmanagers", m_sources.notifier.activeUrls());
    write("droppedAlertmanagers", m_sources.notifier.droppedUrls());
    out.endObject();
    return out.take();
}

} // namespace halab::prometheus
