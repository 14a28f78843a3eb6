#pragma once

// A test fixture that runs a discovery manager on its own in a simulated world, and records the target updates that it
// publishes.

#include "bench.h"
#include "prometheus/discovery/discovery.h"

#include <QStringList>

namespace halab::test {

/// Formats an expected target like a line of DiscoveryBench::targets(). `prefix` is prepended to each label name. For
/// example, ("host:80", "__meta_", {"a=1"}) gives `host:80 {__meta_a="1"}`.
inline QString formatDiscoveredTarget(const QString& address, const QString& prefix, const QStringList& labels)
{
    QStringList out;
    for (const QString& label : labels)
        out << prefix + label.section('=', 0, 0) + "=\"" + label.section('=', 1) + '"';
    return address + " {" + out.join(", ") + '}';
}

class DiscoveryBench {
public:
    using Files = std::map<std::string, std::string>;

    explicit DiscoveryBench(
        Files files = {}, prometheus::Options options = prometheus::Options(prometheus::defaultRelease()))
        : m_options(std::move(options))
    {
        bench.world->addHost({.name = "prometheus", .publishedPorts = {}, .mountedFiles = std::move(files)});
        m_client.emplace(host());
        m_services.emplace(prometheus::Services{host(), m_options, m_head, m_engine, metrics, *m_client, m_causes});
        manager.emplace(*m_services, "scrape",
            [this](const prometheus::TargetGroups& groups) { publishedUpdates.push_back(groups); });
        manager->start(5s);
    }
    ~DiscoveryBench() { manager.reset(); }

    Host& host() { return *bench.world->host("prometheus"); }

    /// Configures a single job, "node", that uses `discoveries`.
    void configureJob(const prometheus::Discoveries& discoveries)
    {
        std::map<std::string, prometheus::WantedTargets> jobs;
        jobs["node"] = {{}, discoveries};
        manager->apply(jobs);
    }

    /// Returns the job's targets from the latest update as sorted `address {labels}` lines.
    QStringList targets(const std::string& job = "node") const
    {
        QStringList out;
        if (publishedUpdates.empty() || !publishedUpdates.back().contains(job))
            return out;
        for (const prometheus::TargetGroup& group : publishedUpdates.back().at(job))
            for (const std::string& address : group.targets)
                out << QString::fromStdString(address + " " + group.labels.toString());
        out.sort();
        return out;
    }

    Bench bench;
    exposition::Registry metrics;
    std::vector<prometheus::TargetGroups> publishedUpdates;
    std::optional<prometheus::Discovery> manager;

private:
    prometheus::Options m_options;
    tsdb::Head m_head;
    promql::Engine m_engine{{.semantics = promql::Semantics::v2_42}};
    prometheus::ScrapeCauses m_causes;
    std::optional<http::Client> m_client;
    std::optional<prometheus::Services> m_services;
};

} // namespace halab::test
