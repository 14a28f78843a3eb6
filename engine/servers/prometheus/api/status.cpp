#include "prometheus/api/api.h"

#include "base/durations.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <limits>

namespace halab::prometheus {

std::string buildInfoJson(const Traits& traits)
{
    json::Writer out;
    out.beginObject();
    // The version whose behaviour this is; who built it says the rest.
    out.field("version", traits.version);
    out.field("revision", "halab-" HALAB_VERSION);
    out.field("branch", "halab");
    out.field("buildUser", "halab");
    out.field("buildDate", "");
    out.field("goVersion", "");
    out.endObject();
    return out.take();
}

ApiResult Api::statusConfig(const ApiParameters&, const http::PathParameters&) const
{
    json::Writer out;
    out.beginObject().field("yaml", m_sources.state.configYaml).endObject();
    return out.take();
}

ApiResult Api::statusFlags(const ApiParameters&, const http::PathParameters&) const
{
    auto flags = m_sources.state.flags;
    std::sort(flags.begin(), flags.end());
    json::Writer out;
    out.objectOf(flags);
    return out.take();
}

ApiResult Api::statusBuildInfo(const ApiParameters&, const http::PathParameters&) const 
{
    return buildInfoJson(m_sources.services.options.traits());
}

ApiResult Api::statusRuntimeInfo(const ApiParameters&, const http::PathParameters&) const
{
    const ServerState& state = m_sources.state;
    const Traits& traits = m_sources.services.options.traits();
    json::Writer out;
    out.beginObject();
    out.field("startTime", formatRfc3339Nano(state.startedAt));
    const auto folder = m_sources.services.host.disk().follow(".");
    out.field("CWD", std::string_view(folder ? folder->path : ""));
    if (traits.isAtLeast(v3_2)) {
        out.field("hostname", m_sources.services.host.name());
        out.field("serverTime", formatRfc3339Nano(m_sources.services.host.clock().now()));
    }
    out.field("reloadConfigSuccess", state.reloadSucceeded);
    const Time whole =
        isZero(state.lastReload) ? state.lastReload : std::chrono::floor<std::chrono::seconds>(state.lastReload);
    out.field("lastConfigTime", formatRfc3339Nano(whole));
    out.field("corruptionCount", static_cast<std::int64_t>(m_sources.state.storage->corruptions()));
    // One node, one thread.
    out.field("goroutineCount", 1);
    out.field("GOMAXPROCS", 1);
    if (traits.isAtLeast(v2_53))
        out.field("GOMEMLIMIT", std::numeric_limits<std::int64_t>::max()); // none
    out.field("GOGC", traits.isAtLeast(v2_53) ? "75" : "");
    out.field("GODEBUG", "");
    out.field("storageRetention", retentionOf(m_sources.services.options.storage).toString());
    out.endObject();
    return out.take();
}

} // namespace halab::prometheus
