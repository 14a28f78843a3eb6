#include "gui/inspector/figures/spread_fold.h"

#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>

namespace halab::app {

namespace {

std::string entryKey(const Event& event)
{
    return event.fieldText("group") + '\n' + event.fieldText("receiver") + '\n' + event.fieldText("integration");
}

QString entryText(const Event& event)
{
    return QString::fromStdString(lab::groupInWords(event.fieldText("group")) + " → " + event.fieldText("receiver"));
}

} // namespace

void SpreadFold::add(const Event& event)
{
    if (event.kind == kind::nodeStarted)
        m_startedAt[event.node] = event.at;
    else if (event.kind == kind::silenceMerged)
        hear(event, event.fieldText("id"));
    else if (event.kind == kind::nflogMerged)
        hear(event, entryKey(event));
    else if (event.kind == kind::nflogLogged)
        begin(event, entryKey(event), Spread::News::LogEntry, entryText(event));
    const bool isEnd = event.kind == kind::silenceExpired;
    if (event.kind != kind::silenceCreated && event.kind != kind::silenceUpdated && !isEnd)
        return;
    if (isEnd && event.fieldText("by") != "api")
        return; // A silence that runs out needs no gossip.
    const auto news = isEnd                  ? Spread::News::ExpiredSilence
        : event.kind == kind::silenceCreated ? Spread::News::Silence
                                             : Spread::News::ChangedSilence;
    begin(event, event.fieldText("id"), news, QString::fromStdString(event.fieldText("matchers")));
}

void SpreadFold::begin(const Event& event, const std::string& key, Spread::News news, const QString& about)
{
    m_spreads.push_back({.number = ++m_count,
        .news = news,
        .about = about,
        .heard = {{.node = event.node, .at = event.at, .event = event.id}}});
    m_keys.push_back(key);
    if (m_spreads.size() > spreadsMax) {
        m_spreads.pop_front();
        m_keys.pop_front();
    }
}

/// Attributes a merged record to the newest spread with its key, unless the node has already received that one.
void SpreadFold::hear(const Event& event, const std::string& key)
{
    for (std::size_t i = m_spreads.size(); i-- > 0;) {
        if (m_keys[i] != key)
            continue;
        auto& heard = m_spreads[i].heard;
        if (std::ranges::find(heard, event.node, &Spread::Hearing::node) != heard.end())
            return;
        const auto started = m_startedAt.find(event.node);
        const bool isNewcomer = started != m_startedAt.end() && started->second > heard.front().at;
        heard.push_back({.node = event.node, .at = event.at, .event = event.id, .isNewcomer = isNewcomer});
        return;
    }
}

} // namespace halab::app
