#include "cli/console/card_text.h"

#include "common/plain_text.h"
#include "redact/messages.h"

#include <QStringList>

namespace halab::app {

namespace {

QString formatCardRow(const CardRow& row)
{
    using enum CardRow::Mark;
    const char* mark = row.mark == Done ? "✔ "
        : row.mark == Stop              ? "✖ "
        : row.mark == Current           ? "◷ "
        : row.mark == Todo              ? "○ "
                                        : "";
    return QString::fromUtf8(mark) + sanitizeLine(row.text) +
        (row.right.isEmpty() ? QString() : QStringLiteral(": ") + sanitizeLine(row.right));
}

QStringList formatCard(const Card& card)
{
    const auto indent = QStringLiteral("  ");
    QStringList lines{sanitizeLine(card.title) + (card.chip.isEmpty() ? "" : " [" + sanitizeLine(card.chip) + ']')};
    if (!card.subtitle.isEmpty())
        lines << indent + sanitizeLine(card.subtitle);
    bool followsFact = false;
    for (const auto& row : card.rows) {
        // Consecutive facts share a line, because a terminal has few rows.
        const bool isFact = row.mark == CardRow::Mark::None && !row.right.isEmpty();
        if (isFact && followsFact)
            lines.last() += QStringLiteral(" · ") + formatCardRow(row);
        else
            lines << indent + formatCardRow(row);
        followsFact = isFact;
    }
    if (!card.code.isEmpty())
        lines << indent + sanitizeLine(card.code.simplified());
    if (!card.note.isEmpty())
        lines << indent + sanitizeLine(card.note);
    return lines;
}

} // namespace

std::string formatCards(const QList<Card>& cards, const std::string& emptyText)
{
    constexpr qsizetype cardsMax = 12;
    QStringList lines;
    for (auto card : cards.mid(0, cardsMax)) {
        if (!lines.isEmpty()) // one request body fills the screen
            card.code.clear();
        lines << formatCard(card);
    }
    if (cards.size() > cardsMax)
        lines << QStringLiteral("Not shown: %1 more.").arg(cards.size() - cardsMax);
    return cards.isEmpty() ? emptyText : redact::redactMessage(lines.join(u'\n').toStdString());
}

} // namespace halab::app
