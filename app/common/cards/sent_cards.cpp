#include "common/cards/sent_cards.h"

#include "lab/words/event_text.h"
#include "common/lab_time.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <QCoreApplication>
#include <QJsonDocument>

#include <map>

namespace halab::app {

namespace {

struct SentText {
    Q_DECLARE_TR_FUNCTIONS(SentCards)
};

QString sentField(const Event& event, const auto& part) { return QString::fromStdString(part.text(event)); }

} // namespace

QString indentJson(const QString& text)
{
    if (QJsonDocument::fromJson(text.toUtf8()).isNull())
        return text;
    QString out;
    int depth = 0;
    bool inString = false, escaped = false;
    const auto newLine = [&] { out += u'\n' + QString(depth * 2, u' '); };
    const auto trimmed = text.trimmed();
    for (qsizetype i = 0; i < trimmed.size(); ++i) {
        const QChar c = trimmed[i];
        if (inString) {
            out += c;
            inString = escaped || c != u'"';
            escaped = !escaped && c == u'\\';
            continue;
        }
        if (c.isSpace())
            continue;
        const bool opens = c == u'{' || c == u'[', closes = c == u'}' || c == u']';
        if (closes) {
            --depth;
            const QChar before = out.isEmpty() ? QChar() : out.back();
            if (before != u'{' && before != u'[')
                newLine();
        }
        const bool first = !out.isEmpty() && (out.back() == u'{' || out.back() == u'[');
        if (first && !closes)
            newLine();
        out += c;
        inString = c == u'"';
        if (opens)
            ++depth;
        else if (c == u',')
            newLine();
        else if (c == u':')
            out += u' ';
    }
    return out;
}

QList<Card> sentCards(const tracking::DeliveryTracker& told, const QString& node, Time start)
{
    QList<Card> cards;
    const auto* member = told.member(node.toStdString());
    if (!member)
        return cards;
    std::map<std::string, std::string> bodies; // of the younger attempt, by its way
    for (auto one = member->requests.rbegin(); one != member->requests.rend(); ++one) {
        const auto& attempt = **one;
        const auto& request = *attempt.request;
        const auto group = field::group(request);
        Card card;
        card.key = QStringLiteral("sent-%1").arg(request.id);
        card.title = sentField(request, field::receiver) + QStringLiteral(", ") + sentField(request, field::integration);
        card.subtitle = SentText::tr("group %1, at %2")
                            .arg(QString::fromStdString(tracking::formatGroupLabels(group)), labTime(request.at, start));
        if (attempt.number() > 1)
            card.subtitle += SentText::tr(", attempt %1").arg(attempt.number());
        const bool isFailed = attempt.isFailed();
        card.chip = !attempt.outcome ? SentText::tr("in progress")
            : isFailed              ? SentText::tr("failed")
                                    : SentText::tr("accepted");
        card.chipKind = !attempt.outcome ? QStringLiteral("pending")
            : isFailed                  ? QStringLiteral("alert")
                                        : QStringLiteral("notification");
        if (const auto url = sentField(request, field::url); !url.isEmpty())
            card.rows << CardRow{CardRow::Mark::None, sentField(request, field::method) + u' ' + url, {}};
        if (const auto type = sentField(request, field::contentType); !type.isEmpty())
            card.rows << CardRow{
                CardRow::Mark::None, type, SentText::tr("%1 bytes").arg(qint64(field::bytes(request)))};
        if (isFailed)
            card.note = sentField(*attempt.outcome, field::error);
        auto& younger = bodies[group + "\n" + card.title.toStdString()];
        const auto body = field::body(request);
        if (!body.empty() && body == younger) {
            card.rows << CardRow{CardRow::Mark::None, SentText::tr("same content as the next attempt"), {}};
            cards << card;
            continue;
        }
        younger = body;
        card.code = indentJson(QString::fromStdString(body));
        card.actions << CardAction{
            QStringLiteral("copy"), SentText::tr("Copy"), SentText::tr("Copy the notification for %1").arg(card.title)};
        cards << card;
    }
    return cards;
}

} // namespace halab::app
