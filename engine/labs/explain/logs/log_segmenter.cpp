#include "explain/logs/log_segmenter.h"

#include "base/hash.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace halab::explain {

namespace {

/// How far the lines of one process may be out of chronological order.
constexpr Duration reorderTolerance = std::chrono::seconds{1};

/// Returns a hash that does not depend on the format in which the line was saved.
std::uint64_t hashLogLine(const LogLine& line)
{
    static constexpr std::array<const char*, 14> keys{"msg", "received", "memberlist", "aggrGroup", "receiver",
        "integration", "attempts", "alert", "alerts", "entry", "node", "peer", "alertmanager", "addr"};
    auto out = fnv1a(std::to_string(line.at.time_since_epoch().count()));
    for (const auto* key : keys)
        out = fnv1a(line.text(key) + "\n", out);
    return out;
}

} // namespace

void LogSegmenter::add(const SavedLine& saved, std::optional<HistoryEvent> event, bool dropsRepetitions)
{
    auto& lineInfo = m_lines.emplace_back(LineInfo{.at = saved.line.at,
        .originId = m_originIds.try_emplace(saved.origin, static_cast<std::uint32_t>(m_originIds.size())).first->second,
        .isDebug = saved.line.isDebug(),
        .isFromAlertmanager = saved.line.isFromAlertmanager(),
        .isFromPrometheus = saved.line.isFromPrometheus() || (event && isPrometheusEvent(event->kind)),
        .eventIndex = {}});
    if (!event)
        return;
    // Other programs also log shutdowns, configuration loads and gossip connections.
    const bool isCommon = event->kind == HistoryEventKind::Stopping || event->kind == HistoryEventKind::ConfigLoaded ||
        event->kind == HistoryEventKind::PeerConnected;
    lineInfo.isFromAlertmanager = lineInfo.isFromAlertmanager || (!isCommon && !lineInfo.isFromPrometheus);
    if (dropsRepetitions)
        for (const auto index : m_repetitionFilters[lineInfo.originId].add(*event, m_lines.size() - 1))
            m_freeSlots.push_back(*std::exchange(m_lines[index].eventIndex, std::nullopt));
    if (m_freeSlots.empty()) {
        m_freeSlots.push_back(static_cast<std::uint32_t>(m_events.size()));
        m_events.emplace_back();
    }
    lineInfo.eventIndex = m_freeSlots.back();
    m_freeSlots.pop_back();
    m_events[*lineInfo.eventIndex] = {.event = PackedEvent(std::move(*event)), .lineHash = hashLogLine(saved.line)};
}

bool LogSegmenter::isNewestFirst() const
{
    std::size_t later = 0, earlier = 0;
    for (std::size_t i = 1; i < m_lines.size(); ++i) {
        later += m_lines[i].at > m_lines[i - 1].at ? 1 : 0;
        earlier += m_lines[i].at < m_lines[i - 1].at ? 1 : 0;
    }
    return earlier > later;
}

void LogSegmenter::appendToSegment(const LineInfo& lineInfo, LogSegment& segment)
{
    segment.from = std::min(segment.from, lineInfo.at);
    segment.until = std::max(segment.until, lineInfo.at);
    segment.isDebug = segment.isDebug || lineInfo.isDebug;
    segment.isFromAlertmanager = segment.isFromAlertmanager || lineInfo.isFromAlertmanager;
    segment.isFromPrometheus = segment.isFromPrometheus || lineInfo.isFromPrometheus;
    if (lineInfo.eventIndex) {
        segment.events.push_back(std::move(m_events[*lineInfo.eventIndex].event));
        segment.lineHashes.push_back(m_events[*lineInfo.eventIndex].lineHash);
    }
}

void LogSegmenter::finish(std::vector<LogSegment>& segments)
{
    if (isNewestFirst())
        std::ranges::reverse(m_lines);
    std::vector<const LogOrigin*> origins(m_originIds.size());
    for (const auto& [origin, index] : m_originIds)
        origins[index] = &origin;
    std::map<std::size_t, std::size_t> currentSegments; // by origin
    for (const auto& lineInfo : m_lines) {
        const auto& origin = *origins[lineInfo.originId];
        const auto known = currentSegments.find(lineInfo.originId);
        const bool continuesSegment = known != currentSegments.end() &&
            (!origin.empty() || lineInfo.at + reorderTolerance >= segments[known->second].until);
        if (!continuesSegment) {
            currentSegments[lineInfo.originId] = segments.size();
            segments.push_back(m_prototype);
            segments.back().origin = origin;
            segments.back().from = segments.back().until = lineInfo.at;
        }
        appendToSegment(lineInfo, segments[currentSegments.at(lineInfo.originId)]);
    }
}

} // namespace halab::explain
