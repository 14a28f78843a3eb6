#include "gui/session/event_text.h"

#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"

#include <QStringList>

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::app {

QString eventSentence(const Event& event)
{
    if (!event.text.empty())
        return QString::fromStdString(event.text);
    const auto sentence = QString::fromStdString(lab::formatEventText(event));
    if (sentence.isEmpty())
        return eventFields(event);
    // only set for events inferred from a watched live cluster
    const auto inferenceNote = explain::describeInference(event);
    return inferenceNote.empty() ? sentence
                                 : sentence + QStringLiteral(" (%1)").arg(QString::fromStdString(inferenceNote));
}

QString eventWithNode(const Event& event)
{
    const bool hasCustomText = !event.text.empty(); // supplied by the event's emitter
    return hasCustomText ? QStringLiteral("%1: %2").arg(QString::fromStdString(event.node), eventSentence(event))
                         : QString::fromStdString(lab::prefixWithNode(event, eventSentence(event).toStdString()));
}

bool isChatter(const Event& event)
{
    static constexpr std::array<std::string_view, 9> noisyKinds{kind::gossipSend, kind::gossipReceive, kind::scrapeOk,
        kind::scrapeFailed, kind::log, kind::labPace, kind::alertPost, kind::notificationSend,
        kind::notificationRequest};
    return std::ranges::contains(noisyKinds, event.kind);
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
