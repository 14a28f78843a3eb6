#include "gui/inspector/figures/comparison.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct CompareText {
    Q_DECLARE_TR_FUNCTIONS(NodeComparison)
};

const Card* findCardByKey(const QString& key, const QList<Card>& cards)
{
    const auto found = std::ranges::find(cards, key, &Card::key);
    return found == cards.end() ? nullptr : &*found;
}

} // namespace

NodeComparison compareNodeItems(
    const QString& category, const NodeItems& left, const NodeItems& right, CardState (*stateOf)(const Card&))
{
    NodeComparison out;
    // Shorten the names to save space; the selectors above show them in full.
    const auto dash = left.node.lastIndexOf(u'-');
    const bool sharesPrefix = dash > 0 && right.node.startsWith(left.node.left(dash + 1));
    const auto columnHeader = [&](const QString& member) { return sharesPrefix ? u'…' + member.mid(dash) : member; };
    out.table = {
        .headers = {category, columnHeader(left.node), columnHeader(right.node)}, .rows = {}, .stretchColumn = 0};
    const auto add = [&](const Card& item, const Card* leftCard, const Card* rightCard) {
        const auto missing = CompareText::tr("missing"), unknown = CompareText::tr("no answer");
        CardState a{.state = left.hasResponded ? missing : unknown}, b{.state = right.hasResponded ? missing : unknown};
        if (leftCard)
            a = stateOf(*leftCard);
        if (rightCard)
            b = stateOf(*rightCard);
        const bool isSame = leftCard && rightCard && a == b;
        const bool isDifferent = !isSame && left.hasResponded && right.hasResponded;
        if (isDifferent && a.state == b.state && a.details != b.details) {
            a.state = a.details;
            b.state = b.details;
        } else if (isDifferent && a.state == b.state) { // Only the texts differ: show their first differing line.
            const auto leftLines = a.text.split(u'\n'), rightLines = b.text.split(u'\n');
            qsizetype line = 0;
            while (line < leftLines.size() && line < rightLines.size() && leftLines[line] == rightLines[line])
                ++line;
            a.state = leftLines.value(line).trimmed();
            b.state = rightLines.value(line).trimmed();
        }
        const auto name = item.subtitle.isEmpty() || item.titleIsCode ? item.title : item.title + u' ' + item.subtitle;
        out.differences += isDifferent;
        out.table.rows << FigureRow{.cells = {isDifferent ? QStringLiteral("≠ ") + name : name, a.state, b.state},
            .toolTip = (isDifferent ? CompareText::tr("%1 differs: %2 on %3, %4 on %5")
                                    : CompareText::tr("%1: %2 on %3, %4 on %5"))
                           .arg(name, a.state, left.node, b.state, right.node),
            .isDimmed = false,
            .isHighlighted = isDifferent};
    };
    for (const auto& card : left.cards)
        add(card, &card, findCardByKey(card.key, right.cards));
    for (const auto& card : right.cards)
        if (!findCardByKey(card.key, left.cards))
            add(card, nullptr, &card);
    std::ranges::stable_partition(out.table.rows, &FigureRow::isHighlighted); // Differences first.
    return out;
}

} // namespace halab::app
