#include "alertmanager/inhibit/inhibitor.h"

#include <algorithm>

namespace halab::alertmanager {

namespace {

constexpr Duration inhibitGcInterval = std::chrono::minutes{15};

} // namespace

InhibitRule::InhibitRule(const InhibitRuleConfig& config, const Traits& traits)
    : m_remembersOne(traits.inhibitsByOneSource)
    , m_source(config.allSourceMatchers())
    , m_target(config.allTargetMatchers())
    , m_equal(config.equal)
{
}

std::string InhibitRule::keyOf(const model::Labels& labels) const
{
    std::string key;
    for (const auto& name : m_equal)
        (key += labels.get(name)) += '\xff'; // no byte of UTF-8
    return key;
}

void InhibitRule::add(const AlertPtr& alert)
{
    if (!model::matchesAll(m_source, alert->labels))
        return;
    auto& sources = m_cache[keyOf(alert->labels)];
    const auto fingerprint = alert->fingerprint();
    sources.alerts[fingerprint] = alert;
    const auto remembered = sources.alerts.find(sources.remembered);
    if (remembered == sources.alerts.end() || remembered->second->isResolvedAt(alert->endsAt.instant))
        sources.remembered = fingerprint;
}

const InhibitRule::Sources* InhibitRule::sourcesFor(const model::Labels& target) const
{
    if (!model::matchesAll(m_target, target))
        return nullptr;
    const auto sources = m_cache.find(keyOf(target));
    return sources == m_cache.end() ? nullptr : &sources->second;
}

/// An alert that matches both sides must not be muted by one that does so, too: the two would mute each other, or one
/// itself.
bool InhibitRule::isInhibiting(const Alert& source, const model::Labels& target, Time now) const
{
    return !source.isResolvedAt(now) &&
        !(model::matchesAll(m_source, target) && model::matchesAll(m_target, source.labels));
}

AlertPtr InhibitRule::inhibitedBy(const model::Labels& target, Time now) const
{
    const auto* sources = sourcesFor(target);
    if (!sources)
        return nullptr;
    for (const auto& [fingerprint, source] : sources->alerts)
        if ((!m_remembersOne || fingerprint == sources->remembered) && isInhibiting(*source, target, now))
            return source;
    return nullptr;
}

AlertPtr InhibitRule::overlookedFor(const model::Labels& target, Time now) const
{
    const auto* sources = m_remembersOne ? sourcesFor(target) : nullptr;
    if (!sources)
        return nullptr;
    for (const auto& [fingerprint, source] : sources->alerts)
        if (isInhibiting(*source, target, now))
            return source;
    return nullptr;
}

void InhibitRule::removeResolved(Time now)
{
    for (auto sources = m_cache.begin(); sources != m_cache.end();) {
        auto& alerts = sources->second.alerts;
        std::erase_if(alerts, [&](const auto& source) { return source.second->isResolvedAt(now); });
        sources = alerts.empty() ? m_cache.erase(sources) : std::next(sources);
    }
}

Inhibitor::Inhibitor(
    Host& host, const std::vector<InhibitRuleConfig>& rules, AlertStore& alerts, Marker& marker, const Traits& traits)
    : m_host(host)
    , m_marker(marker)
{
    for (const auto& rule : rules)
        m_rules.emplace_back(rule, traits);
    m_subscription = alerts.subscribe([this](const AlertPtr& alert) {
        for (auto& rule : m_rules)
            rule.add(alert);
    });
    scheduleGc();
}

Inhibition Inhibitor::inhibition(const model::Labels& labels, std::uint64_t fingerprint)
{
    auto found = peek(labels);
    if (found)
        m_marker.setInhibited(fingerprint, {model::fingerprintText(found.source->fingerprint())});
    else
        m_marker.setInhibited(fingerprint, {});
    return found;
}

Inhibition Inhibitor::peek(const model::Labels& labels) const
{
    const auto now = m_host.clock().now();
    for (const auto& rule : m_rules)
        if (auto source = rule.inhibitedBy(labels, now))
            return {.source = std::move(source), .rule = &rule};
    for (const auto& rule : m_rules)
        if (auto source = rule.overlookedFor(labels, now))
            return {.source = nullptr, .rule = &rule, .overlooked = std::move(source)};
    return {};
}

std::optional<std::uint64_t> Inhibitor::mutes(const model::Labels& labels)
{
    const auto found = inhibition(labels, labels.fingerprint());
    return found ? std::optional(found.source->fingerprint()) : std::nullopt;
}

void Inhibitor::scheduleGc()
{
    m_gc = m_host.clock().after(inhibitGcInterval, [this] {
        for (auto& rule : m_rules)
            rule.removeResolved(m_host.clock().now());
        scheduleGc();
    });
}

} // namespace halab::alertmanager
