#include "prometheus/discovery/discovery.h"

#include "base/text.h"
#include "base/url_text.h"
#include "host/vocabulary.h"
#include "prometheus/discovery/target_list.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

constexpr std::size_t listedTargetsMax = 10; ///< the most targets that one trace event lists by address

template <class Config> void addSources(const std::vector<Config>& configs, std::vector<SourceConfig>& out)
{
    out.append_range(configs);
}

std::vector<SourceConfig> allSourceConfigs(const Discoveries& discoveries)
{
    std::vector<SourceConfig> out;
    addSources(discoveries.files, out);
    addSources(discoveries.dns, out);
    addSources(discoveries.http, out);
    addSources(discoveries.docker, out);
    addSources(discoveries.kubernetes, out);
    return out;
}

std::set<std::string> uniqueAddresses(const std::vector<TargetGroup>& groups)
{
    std::set<std::string> out;
    for (const TargetGroup& group : groups)
        out.insert(group.targets.begin(), group.targets.end());
    return out;
}

/// Returns the addresses that are not in `excluded`.
std::vector<std::string> addressDifference(
    const std::set<std::string>& addresses, const std::set<std::string>& excluded)
{
    std::vector<std::string> out;
    std::ranges::set_difference(addresses, excluded, std::back_inserter(out));
    return out;
}

/// Formats the targets as "a:80, b:80 and 12 more".
std::string formatTargetList(const std::vector<std::string>& targets)
{
    std::string out;
    for (std::size_t i = 0; i < std::min(targets.size(), listedTargetsMax); ++i)
        out += (i == 0 ? "" : ", ") + targets[i];
    if (targets.size() > listedTargetsMax)
        out += " and " + std::to_string(targets.size() - listedTargetsMax) + " more";
    return out;
}

} // namespace

Discovery::Discovery(Services& services, const std::string& name, Forward forward)
    : m_services(services)
    , m_name(name)
    , m_ticker(services.host)
    , m_metrics(services.metrics, name, services.options.traits())
    , m_forward(std::move(forward))
{
}

void Discovery::start(Duration interval)
{
    m_interval = interval;
    m_ticker.start(interval, [this] {
        for (const auto& provider : m_providers)
            provider->source->poll();
        if (!m_soon.isRunning())
            forward();
    });
    forwardSoon();
}

/// Passes changes in the discovered Alertmanagers to the notifier after a short delay, without waiting for the next
/// periodic update. Only some Prometheus releases do this. The delay grows by 50% each time while changes keep
/// arriving. It is reset after a whole update interval without changes.
void Discovery::forwardSoon()
{
    const bool forwardsEarly = m_name == "notify" && m_services.options.traits().forwardsDiscoveryEarly;
    if (!forwardsEarly || !m_changed || m_interval == Duration{} || m_soon.isRunning())
        return;
    constexpr Duration delayMin = std::chrono::milliseconds{100};
    const bool wasQuiet = m_services.host.clock().elapsed() - m_forwardedAt > m_interval;
    m_pause = wasQuiet ? delayMin : std::clamp(m_pause * 3 / 2, delayMin, m_interval);
    m_soon = afterWithoutCause(m_services.host, m_pause, [this] {
        m_forwardedAt = m_services.host.clock().elapsed();
        forward();
    });
}

void Discovery::forward()
{
    if (!std::exchange(m_changed, false))
        return;
    const TargetGroups groups = all();
    for (const auto& [job, found] : groups)
        m_metrics.setDiscoveredTargets(job, countTargets(found));
    if (!groups.empty())
        m_metrics.countSentUpdate();
    m_forward(groups);
}

/// Returns the static and discovered target groups of all jobs. Before Prometheus 3.0, a job without static targets is
/// omitted until one of its discovery sources has reported.
TargetGroups Discovery::all() const
{
    TargetGroups out = m_lists;
    const bool includesPendingJobs = m_services.options.traits().isAtLeast(v3_0);
    for (const auto& provider : m_providers)
        for (const std::string& job : provider->jobs)
            if (const auto entry = out.find(job); !includesPendingJobs && entry != out.end() && entry->second.empty())
                out.erase(entry);
    for (const auto& provider : m_providers)
        for (const std::string& job : provider->jobs) {
            if (provider->hasSpoken)
                out.try_emplace(job);
            for (const auto& [origin, groups] : provider->places)
                out[job].append_range(groups);
        }
    return out;
}

void Discovery::apply(const std::map<std::string, WantedTargets>& jobs)
{
    for (const auto& [job, groups] : all())
        if (!jobs.contains(job))
            m_metrics.removeConfig(job);
    auto oldProviders = std::exchange(m_providers, {});
    for (const auto& provider : oldProviders)
        provider->jobs.clear();
    m_lists.clear();
    for (const auto& [job, wanted] : jobs) {
        m_metrics.setDiscoveredTargets(job, 0);
        for (const SourceConfig& config : allSourceConfigs(wanted.discoveries))
            want(config, job, oldProviders);
        m_lists[job] = wanted.lists;
    }
    m_metrics.countStaticUpdates(m_lists.size());
    m_changed = true;
    for (const auto& provider : m_providers)
        if (!provider->source)
            begin(*provider);
    forwardSoon();
}

void Discovery::want(const SourceConfig& config, const std::string& job, std::vector<std::unique_ptr<Provider>>& before)
{
    const auto hasSameConfig = [&config](const auto& provider) { return provider && provider->config == config; };
    auto match = std::ranges::find_if(m_providers, hasSameConfig);
    if (match == m_providers.end()) {
        const auto old = std::ranges::find_if(before, hasSameConfig);
        m_providers.push_back(old != before.end()
                ? std::move(*old)
                : std::make_unique<Provider>(
                      Provider{.config = config, .jobs = {}, .source = {}, .places = {}, .hasSpoken = false}));
        match = std::prev(m_providers.end());
    }
    (*match)->jobs.insert(job);
}

void Discovery::begin(Provider& provider)
{
    provider.source = makeSource(provider.config,
        {.services = m_services,
            .managerName = m_name,
            .jobName = *provider.jobs.begin(),
            .onTargets = [this, &provider](const std::string& origin,
                             std::vector<TargetGroup> groups) { found(provider, origin, std::move(groups)); },
            .onError = [this, &provider](
                           const std::string& origin, const std::string& error) { failed(provider, origin, error); }});
    provider.source->start();
}

void Discovery::found(Provider& provider, const std::string& place, std::vector<TargetGroup> groups)
{
    m_metrics.countReceivedUpdate();
    m_changed |= !std::exchange(provider.hasSpoken, true);
    auto& storedGroups = provider.places[place];
    if (storedGroups == groups)
        return forwardSoon();
    const auto oldAddresses = uniqueAddresses(storedGroups), newAddresses = uniqueAddresses(groups);
    const auto recordChange = [&](const char* kind, const std::vector<std::string>& targets) {
        if (!targets.empty())
            record(kind, provider, place,
                {{"targets", formatTargetList(targets)}, {"count", static_cast<std::int64_t>(targets.size())}});
    };
    recordChange(kind::targetsFound, addressDifference(newAddresses, oldAddresses));
    recordChange(kind::targetsGone, addressDifference(oldAddresses, newAddresses));
    if (groups.empty())
        provider.places.erase(place);
    else
        storedGroups = std::move(groups);
    m_changed = true;
    forwardSoon();
}

void Discovery::failed(const Provider& provider, const std::string& place, const std::string& error) const
{
    record(kind::discoveryFailed, provider, place, {{"error", error}});
}

void Discovery::record(const char* kind, const Provider& provider, const std::string& place, Fields more) const
{
    Fields fields{{"mechanism", std::string(configKeyName(provider.config))}, {"source", withoutPassword(place)},
        {"job", m_name == "notify" ? "alerting" : joined(provider.jobs)}};
    fields.append_range(more);
    m_services.host.trace().record(kind, std::move(fields));
}

void Discovery::stop()
{
    m_ticker.stop();
    m_soon.stop();
    m_providers.clear();
}

} // namespace halab::prometheus
