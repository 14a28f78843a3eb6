#include "prometheus/scrape/pool.h"

#include "prometheus/phase.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

/// Whether what one says about a series holds for the other.
bool canShareCache(ScrapeConfig a, ScrapeConfig b)
{
    for (ScrapeConfig* config : {&a, &b}) {
        config->scrapeInterval = config->scrapeTimeout = Duration{};
        config->sampleLimit = 0;
        config->client = {};
    }
    return a == b;
}

UsualPorts usualPorts(const Options& options)
{
    if (!options.traits().addsDefaultPort)
        return UsualPorts::AsGiven;
    return options.hasFeature("no-default-scrape-port") ? UsualPorts::Removed : UsualPorts::Added;
}

} // namespace

ScrapePool::ScrapePool(Services& services, ScrapeMetrics& metrics, const ScrapeConfig& config, std::uint64_t seed)
    : m_services(services), m_metrics(metrics), m_config(std::make_shared<const ScrapeConfig>(config)), m_seed(seed)
{
    m_metrics.pools.add();
    makeParts();
}

ScrapePool::~ScrapePool()
{
    for (const auto& [hash, loop] : m_loops)
        m_services.causes.forget(loop->target()->publicLabels);
    m_metrics.forgetPool(m_config->jobName);
}

void ScrapePool::makeParts()
{
    m_metrics.poolLimit(m_config->jobName, m_config->targetLimit, m_services.options.traits());
    m_parts = {.client = makeClient(m_services, m_config->client), .failures = nullptr};
    if (const std::string& path = m_config->scrapeFailureLogFile; !path.empty())
        m_parts.failures = std::make_shared<ScrapeFailureLog>(m_services.host, path, m_config->jobName);
}

std::vector<TargetPtr> ScrapePool::activeTargets() const
{
    std::vector<TargetPtr> targets;
    for (const auto& [hash, loop] : m_loops)
        targets.push_back(loop->target());
    return targets;
}

std::vector<const ScrapeLoop*> ScrapePool::activeLoops() const
{
    std::vector<const ScrapeLoop*> loops;
    for (const auto& [hash, loop] : m_loops)
        loops.push_back(loop.get());
    return loops;
}

void ScrapePool::begin(const TargetPtr& target, std::shared_ptr<ScrapeCache> cache)
{
    auto& loop = m_loops[target->hash];
    loop = std::make_unique<ScrapeLoop>(m_services, m_metrics, m_config, target, std::move(cache), m_seed, m_parts);
    loop->start();
}

void ScrapePool::retire(std::unique_ptr<ScrapeLoop> loop)
{
    ScrapeLoop* const which = loop.get();
    m_retired.push_back(std::move(loop));
    which->end([this, which] {
        std::erase_if(m_retired, [which](const auto& retired) { return retired.get() == which; });
    });
}

void ScrapePool::reload(const ScrapeConfig& config, std::uint64_t seed)
{
    const bool keepsCache = canShareCache(*m_config, config);
    m_metrics.poolReloads.add();
    m_config = std::make_shared<const ScrapeConfig>(config);
    m_seed = seed;
    makeParts();
    auto before = std::move(m_loops);
    m_loops.clear();
    for (auto& [hash, loop] : before) {
        begin(loop->target(), keepsCache ? loop->cache() : std::make_shared<ScrapeCache>());
        if (!keepsCache)
            retire(std::move(loop));
    }
    enforceTargetLimit();
}

std::map<std::uint64_t, TargetPtr> ScrapePool::build(const std::vector<TargetGroup>& groups)
{
    const Traits& traits = m_services.options.traits();
    const UsualPorts ports = usualPorts(m_services.options);
    std::map<std::uint64_t, TargetPtr> targets;
    m_dropped.clear();
    m_droppedCount = 0;
    for (std::size_t g = 0; g < groups.size(); ++g) {
        auto& failures = m_metrics.syncFailures(m_config->jobName); // there from the first, so that a rule finds it
        for (std::size_t i = 0; i < groups[g].targets.size(); ++i) {
            const auto built = buildTarget(*m_config, groups[g], groups[g].targets[i], traits, ports);
            if (!built) {
                failures.add();
                m_services.host.trace().log("error", "scrape manager", "Creating target failed",
                    {{"scrape_pool", m_config->jobName},
                        {"err", "instance " + std::to_string(i) + " in group " + std::to_string(g) + ": "
                                    + built.error().message}});
            } else if (built->target) {
                targets[built->target->hash] = built->target;
            } else {
                ++m_droppedCount;
                if (m_config->keepDroppedTargets == 0 || m_dropped.size() < m_config->keepDroppedTargets)
                    m_dropped.push_back(built->discoveredLabels);
            }
        }
    }
    return targets;
}

void ScrapePool::sync(const std::vector<TargetGroup>& groups)
{
    const Duration began = m_services.host.clock().elapsed();
    const auto targets = build(groups);
    for (auto it = m_loops.begin(); it != m_loops.end();) {
        if (targets.contains(it->first)) {
            ++it;
            continue;
        }
        m_services.causes.forget(it->second->target()->publicLabels);
        retire(std::move(it->second));
        it = m_loops.erase(it);
    }
    for (const auto& [hash, target] : targets) {
        if (const auto known = m_loops.find(hash); known != m_loops.end())
            known->second->target()->discoveredLabels = target->discoveredLabels;
        else
            begin(target, std::make_shared<ScrapeCache>());
    }
    m_metrics.poolTargets(m_config->jobName).set(static_cast<double>(m_loops.size()));
    m_metrics.poolSyncs(m_config->jobName).add();
    enforceTargetLimit();
    m_metrics.poolSyncLength(m_config->jobName).observe(seconds(m_services.host.clock().elapsed() - began));
}

void ScrapePool::enforceTargetLimit()
{
    std::string error;
    if (m_config->targetLimit > 0 && m_loops.size() > m_config->targetLimit) {
        m_metrics.targetLimit.add();
        error = "target_limit exceeded (number of targets: " + std::to_string(m_loops.size())
            + ", limit: " + std::to_string(m_config->targetLimit) + ")";
    }
    for (const auto& [hash, loop] : m_loops)
        loop->setForcedError(error);
}

ScrapeManager::ScrapeManager(Services& services, const std::string& fqdn)
    : m_services(services), m_metrics(services.metrics, services.options.traits()), m_fqdn(fqdn)
{
    using Values = std::vector<std::pair<exposition::LabelValues, double>>;
    const auto collect = [&](const char* name, const char* help, std::size_t (*sizeOf)(const ScrapeCache&)) {
        services.metrics.collect("gauge", name, help, {"scrape_job"}, [this, sizeOf] {
            Values values;
            for (const auto& [job, pool] : m_pools) {
                std::size_t sum = 0;
                for (const ScrapeLoop* loop : pool->activeLoops())
                    sum += sizeOf(*loop->cache());
                values.push_back({{job}, static_cast<double>(sum)});
            }
            return values;
        });
    };
    collect("prometheus_target_metadata_cache_entries", "Total number of metric metadata entries in the cache",
        [](const ScrapeCache& cache) { return cache.metadata().size(); });
    collect("prometheus_target_metadata_cache_bytes",
        "The number of bytes that are currently used for storing metric metadata in the cache",
        [](const ScrapeCache& cache) { return cache.metadataBytes(); });
}

void ScrapeManager::apply(const Config& config)
{
    const std::uint64_t seed = jitterSeed(m_fqdn, config.global.externalLabels);
    m_configs.clear();
    for (const ScrapeConfig& job : config.scrapeConfigs)
        m_configs.emplace(job.jobName, job);
    for (auto it = m_pools.begin(); it != m_pools.end();) {
        const auto wanted = m_configs.find(it->first);
        if (wanted == m_configs.end()) {
            it = m_pools.erase(it);
            continue;
        }
        if (it->second->config() != wanted->second)
            it->second->reload(wanted->second, seed);
        ++it;
    }
    m_seed = seed;
}

void ScrapeManager::sync(const TargetGroups& groups)
{
    for (const auto& [job, jobGroups] : groups) {
        const auto config = m_configs.find(job);
        if (config == m_configs.end())
            continue;
        auto& pool = m_pools[job];
        if (!pool)
            pool = std::make_unique<ScrapePool>(m_services, m_metrics, config->second, m_seed);
        pool->sync(jobGroups);
    }
}

} // namespace halab::prometheus
