#include "gui/session/event_text.h"

#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <QStringList>

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::app {

QString eventSentence(const Event& event)
{
    if (!event.text.empty())
        return QString::fromStdString(event.text);
    const auto sentence = QString::fromStdString(lab::eventInWords(event));
    if (sentence.isEmpty())
        return eventFields(event);
    const auto concluded = explain::concludedWords(event); // only set for events inferred from a watched live cluster
    return concluded.empty() ? sentence : sentence + QStringLiteral(" (%1)").arg(QString::fromStdString(concluded));
}

QString eventWithNode(const Event& event)
{
    const bool isOwnSentence = !event.text.empty(); // supplied by the event's emitter
    return isOwnSentence ? QStringLiteral("%1: %2").arg(QString::fromStdString(event.node), eventSentence(event))
                         : QString::fromStdString(lab::withNode(event, eventSentence(event).toStdString()));
}

bool isChatter(const Event& event)
{
    static constexpr std::array<std::string_view, 9> chatter{kind::gossipSend, kind::gossipReceive, kind::scrapeOk,
        kind::scrapeFailed, kind::log, kind::labPace, kind::alertPost, kind::notificationSend,
        kind::notificationRequest};
    return std::ranges::find(chatter, event.kind) != chatter.end();
}

QString eventFields(const Event& event)
{
    QStringList parts;
    for (const auto& [key, value] : event.fields)
        if (const auto text = QString::fromStdString(event.fieldText(key)); !text.isEmpty())
            parts << QString::fromStdString(key) + u'=' + text;
    return parts.join(QStringLiteral("  "));
}

} // namespace halab::app
