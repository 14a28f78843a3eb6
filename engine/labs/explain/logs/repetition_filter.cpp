#include "explain/logs/repetition_filter.h"

#include "base/hash.h"

#include <chrono>
#include <utility>

namespace halab::explain {

namespace {

std::uint64_t seriesKey(const AlertRef& alert) { return fnv1a(alert.fingerprint, fnv1a(alert.name, fnv1a("alert"))); }
std::uint64_t seriesKey(const std::string& group) { return fnv1a(group, fnv1a("group")); }

std::uint64_t hashEventContent(const HistoryEvent& event)
{
    auto out = fnv1a(event.text, fnv1a(std::to_string(event.number)));
    for (const auto& alert : event.alerts)
        out += seriesKey(alert) * (alert.isFiring ? 1 : 3); // independent of order
    return out;
}

} // namespace

std::vector<std::size_t> RepetitionFilter::add(const HistoryEvent& event, std::size_t id)
{
    const auto& group = event.target.group;
    if (isLifecycleEvent(event.kind))
        ++m_lifecycleEventCount;
    if (event.kind == HistoryEventKind::AlertReceived && event.alerts.size() == 1 && event.alerts.front().isFiring)
        return addToSeries(seriesKey(event.alerts.front()), 0,
            m_lifecycleEventCount + m_outcomeCounts.at(fnv1a(event.alerts.front().name) % m_outcomeCounts.size()),
            event, id);
    const bool isOutcome = event.kind == HistoryEventKind::Sent || event.kind == HistoryEventKind::AttemptFailed ||
        event.kind == HistoryEventKind::GaveUp || event.kind == HistoryEventKind::EntryReceived;
    for (const auto& alert : event.alerts)
        if (isOutcome && alert.fingerprint.empty())
            ++m_outcomeCounts.at(fnv1a(alert.name) % m_outcomeCounts.size());
        else if (isOutcome || !alert.isFiring)
            interruptSeries(seriesKey(alert));
    if (isOutcome && group.empty())
        ++m_grouplessOutcomeCount;
    else if (isOutcome)
        interruptSeries(seriesKey(group));
    const auto content = hashEventContent(event);
    if (event.kind == HistoryEventKind::Flushed)
        return addToSeries(group.empty() ? content : seriesKey(group), content,
            m_lifecycleEventCount + m_grouplessOutcomeCount, event, id);
    if (event.kind == HistoryEventKind::Skipped)
        return addToSeries(fnv1a(group, content), content, m_lifecycleEventCount + m_grouplessOutcomeCount, event, id);
    return {};
}

void RepetitionFilter::interruptSeries(std::uint64_t key)
{
    if (const auto found = m_lastRounds.find(key); found != m_lastRounds.end())
        found->second.isInterrupted = true;
}

std::vector<std::size_t> RepetitionFilter::addToSeries(
    std::uint64_t key, std::uint64_t contentHash, std::uint64_t epoch, const HistoryEvent& event, std::size_t id)
{
    constexpr Duration roundWindow = std::chrono::milliseconds{900};
    constexpr std::size_t roundsMax = 100'000; // clearing only means that some repeats are kept
    if (m_lastRounds.size() > roundsMax)
        m_lastRounds.clear();
    auto& last = m_lastRounds[key];
    const bool isSame =
        !last.eventIds.empty() && last.contentHash == contentHash && last.epoch == epoch && !last.isInterrupted;
    if (isSame && std::chrono::abs(event.at - last.at) <= roundWindow) {
        last.eventIds.push_back(id);
        return {};
    }
    auto previous = std::exchange(last,
        {.eventIds = {id},
            .at = event.at,
            .contentHash = contentHash,
            .epoch = epoch,
            .isForward = event.at > last.at,
            .repeatsPrevious = isSame});
    // A change of time direction marks the start of another log.
    const bool isBetween = previous.repeatsPrevious && isSame && previous.isForward == last.isForward;
    return isBetween ? std::move(previous.eventIds) : std::vector<std::size_t>();
}

} // namespace halab::explain
