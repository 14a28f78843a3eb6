#include "observe/watch/log_collector.h"

#include "base/ascii.h"
#include "explain/history/correlate.h"
#include "explain/logs/history_event_parser.h"
#include "host/vocabulary.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::observe {

namespace {

/// The fields of a log line that are shown in addition to its message.
constexpr std::array displayedLogFields{
    "component", "receiver", "integration", "aggrGroup", "alerts", "attempts", "err"};

} // namespace

LogCollector::LogCollector(OwnerResolver resolveOwner, explain::LogEventConverter::Lookups lookups)
    : m_resolveOwner(std::move(resolveOwner))
    , m_eventConverter(std::move(lookups))
{
}

void LogCollector::add(const std::string& logName, std::string_view chunk)
{
    auto& partialLine = m_partialLines[logName];
    for (auto end = chunk.find('\n'); end != std::string_view::npos; end = chunk.find('\n')) {
        partialLine += chunk.substr(0, end);
        addLine(logName, partialLine);
        partialLine.clear();
        chunk.remove_prefix(end + 1);
    }
    partialLine += chunk;
    if (partialLine.size() > lineBytesMax)
        partialLine.clear();
}

void LogCollector::addLine(const std::string& logName, std::string_view line)
{
    auto& heading = m_tailHeaders[logName];
    if (line.starts_with("==> ") && line.ends_with(" <==")) {
        heading = std::string(line) + "\n";
        return;
    }
    const auto text = heading + std::string(line);
    explain::forEachSavedLine(text, [&](const explain::SavedLine& saved) {
        const auto name = m_resolveOwner(saved.origin, logName);
        auto& member = m_members[name];
        if (!member.hasLog)
            member = {.hasLog = true, .isNamed = true, .from = saved.line.at, .until = saved.line.at};
        member.until = std::max(member.until, saved.line.at);
        member.hasDebugLog = member.hasDebugLog || saved.line.isDebug();
        addLogLineEvent(name, saved);
        auto fact = explain::parseHistoryEvent(saved.line);
        if (!fact)
            return;
        fact->member = name;
        fact->source.file = logName;
        fact->source.line = ++m_lastSequence;
        fact->source.text = saved.text.substr(0, 1500); // StoryPage redacts it
        m_historyEvents.push_back(std::move(*fact));
        if (m_historyEvents.size() > historyEventsMax)
            m_historyEvents.pop_front();
    });
}

void LogCollector::addLogLineEvent(const std::string& member, const explain::SavedLine& saved)
{
    Event event;
    event.at = saved.line.at;
    event.node = member;
    event.kind = kind::log;
    event.fields = {{"level", lowerAscii(saved.line.text("level"))}, {"msg", saved.line.text("msg")}};
    for (const char* key : displayedLogFields)
        if (auto value = saved.line.text(key); !value.empty())
            event.fields.emplace_back(key, redact::redactLogText(value));
    m_pendingLines.push_back(std::move(event));
    if (m_pendingLines.size() > pendingLinesMax)
        m_pendingLines.pop_front();
}

explain::ClusterHistory LogCollector::history() const
{
    explain::ClusterHistory out;
    out.events.assign(m_historyEvents.begin(), m_historyEvents.end());
    out.members = m_members;
    for (const auto& [log, partialLine] : m_partialLines)
        out.files.push_back(log);
    out.sort();
    return out;
}

bool LogCollector::hasDebugLog(const std::string& member) const
{
    const auto found = m_members.find(member);
    return found != m_members.end() && found->second.hasDebugLog;
}

std::vector<Event> LogCollector::takeEvents()
{
    std::vector<Event> out(
        std::make_move_iterator(m_pendingLines.begin()), std::make_move_iterator(m_pendingLines.end()));
    m_pendingLines.clear();
    if (m_lastTakenSequence < m_lastSequence) {
        auto joinedHistory = history();
        explain::correlateEvents(joinedHistory); // Fills in what one line omits from the other lines.
        for (const auto& fact : joinedHistory.events) {
            if (fact.source.line <= m_lastTakenSequence)
                continue;
            std::ranges::move(m_eventConverter.convert(fact), std::back_inserter(out));
            // If an nflog entry arrives during a member's peer wait, the entry determines the outcome of that flush. No
            // log line reports the outcome.
            if (fact.kind == explain::HistoryEventKind::EntryReceived)
                if (auto decision = m_eventConverter.closeFlush(fact.member, fact.target.group, fact.at))
                    out.push_back(std::move(*decision));
        }
        m_lastTakenSequence = m_lastSequence;
    }
    std::ranges::stable_sort(out, {}, &Event::at);
    return out;
}

} // namespace halab::observe
