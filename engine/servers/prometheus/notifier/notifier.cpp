#include "prometheus/notifier/notifier.h"

#include <algorithm>
#include <utility>

namespace halab::prometheus {

Notifier::Notifier(Services& services, std::function<void()> goOn)
    : m_services(services)
    , m_metrics(services.metrics, services.options.traits())
    , m_queues(services.options.traits().queuesByAlertmanager ? makePerAlertmanagerQueues(services, m_blocks, std::move(goOn))
                                                              : makeSharedQueue(services, m_blocks))
{
    services.metrics
        .gauge("prometheus_notifications_queue_capacity", "The capacity of the alert notifications queue.")
        .set(static_cast<double>(services.options.notificationQueueCapacity));
    services.metrics.collect("gauge", "prometheus_notifications_alertmanagers_discovered",
        "The number of alertmanagers discovered and active.", {}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{}, static_cast<double>(activeUrls().size())}};
        });
}

void Notifier::apply(const Config& config)
{
    m_externalLabels = config.global.externalLabels;
    m_relabelConfigs = config.alertRelabelConfigs;
    // A new block knows nobody until discovery has forwarded its targets; since 3.0 one that says what another said
    // before knows whom that knew.
    AlertmanagerBlocks blocks;
    for (const AlertmanagerConfig& wanted : config.alertmanagers) {
        AlertmanagerBlock block{wanted, {}, makeClient(m_services, wanted.client, wanted.sigv4)};
        const auto known = std::ranges::find(m_blocks, wanted, &AlertmanagerBlock::config);
        if (known != m_blocks.end() && m_services.options.traits().keepsKnownAlertmanagers)
            block.targets = known->targets;
        blocks.push_back(std::move(block));
    }
    m_blocks = std::move(blocks);
    m_queues->update();
}

void Notifier::sync(const TargetGroups& groups)
{
    m_dropped.clear();
    for (std::size_t i = 0; i < m_blocks.size(); ++i) {
        AlertmanagerBlock& block = m_blocks[i];
        const auto named = groups.find(blockName(i));
        auto found = findAlertmanagers(block.config, named == groups.end() ? std::vector<TargetGroup>{} : named->second);
        for (const Error& fault : found.errors)
            m_services.host.trace().log(
                "error", "notifier", "Creating discovered Alertmanager targets failed", {{"err", fault.message}});
        m_dropped.insert(m_dropped.end(), found.dropped.begin(), found.dropped.end());
        const auto before = std::exchange(block.targets, std::move(found.targets));
        for (const AlertmanagerTarget& target : block.targets)
            m_metrics.addAlertmanager(target.text);
        // A queue of its own keeps its series until it is drained.
        if (const Traits& traits = m_services.options.traits();
            traits.removesStaleNotifierMetrics && !traits.queuesByAlertmanager)
            forgetGone(before);
    }
    m_queues->update();
}

void Notifier::forgetGone(const std::vector<AlertmanagerTarget>& before) const
{
    const auto known = activeUrls();
    for (const AlertmanagerTarget& target : before)
        if (std::ranges::find(known, target.text) == known.end())
            m_metrics.removeAlertmanager(target.text);
}

std::vector<std::string> Notifier::activeUrls() const
{
    std::vector<std::string> urls;
    for (const AlertmanagerBlock& block : m_blocks)
        for (const AlertmanagerTarget& target : block.targets)
            urls.push_back(target.text);
    return urls;
}

bool Notifier::send(std::vector<OutgoingAlert> alerts)
{
    OutgoingAlert lastGone;
    const auto gone = std::erase_if(alerts, [&](OutgoingAlert& alert) {
        for (const auto& [label, value] : m_externalLabels)
            if (alert.labels.get(label).empty())
                alert.labels.set(label, value);
        model::Labels before = alert.labels;
        if (relabel(alert.labels, m_relabelConfigs))
            return false;
        lastGone.labels = std::move(before);
        return true;
    });
    if (gone > 0)
        recordLostAlerts(m_services, gone, lastGone, "alert_relabel_configs drops them");
    return m_queues->add(std::move(alerts));
}

} // namespace halab::prometheus
