#include "gui/inspector/figures/comparison.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct CompareText {
    Q_DECLARE_TR_FUNCTIONS(Comparison)
};

const Card* cardWith(const QString& key, const QList<Card>& cards)
{
    const auto found = std::ranges::find(cards, key, &Card::key);
    return found == cards.end() ? nullptr : &*found;
}

} // namespace

Comparison compare(const QString& kind, const Holdings& left, const Holdings& right, CardState (*stateOf)(const Card&))
{
    Comparison out;
    // Shorten the names to save space; the selectors above show them in full.
    const auto dash = left.member.lastIndexOf(u'-');
    const bool isAlike = dash > 0 && right.member.startsWith(left.member.left(dash + 1));
    const auto headOf = [&](const QString& member) { return isAlike ? u'…' + member.mid(dash) : member; };
    out.table = {.head = {kind, headOf(left.member), headOf(right.member)}, .rows = {}, .wide = 0};
    const auto add = [&](const Card& thing, const Card* one, const Card* other) {
        const auto missing = CompareText::tr("missing"), unknown = CompareText::tr("no answer");
        CardState a{.state = left.isKnown ? missing : unknown}, b{.state = right.isKnown ? missing : unknown};
        if (one)
            a = stateOf(*one);
        if (other)
            b = stateOf(*other);
        const bool isSame = one && other && a == b;
        const bool isDifferent = !isSame && left.isKnown && right.isKnown;
        if (isDifferent && a.state == b.state && a.details != b.details) {
            a.state = a.details;
            b.state = b.details;
        } else if (isDifferent && a.state == b.state) { // Only the texts differ: show their first differing line.
            const auto one = a.text.split(u'\n'), two = b.text.split(u'\n');
            qsizetype line = 0;
            while (line < one.size() && line < two.size() && one[line] == two[line])
                ++line;
            a.state = one.value(line).trimmed();
            b.state = two.value(line).trimmed();
        }
        const auto name =
            thing.subtitle.isEmpty() || thing.titleIsCode ? thing.title : thing.title + u' ' + thing.subtitle;
        out.differences += isDifferent;
        out.table.rows << FigureRow{.cells = {isDifferent ? QStringLiteral("≠ ") + name : name, a.state, b.state},
            .toolTip = (isDifferent ? CompareText::tr("%1 differs: %2 on %3, %4 on %5")
                                    : CompareText::tr("%1: %2 on %3, %4 on %5"))
                           .arg(name, a.state, left.member, b.state, right.member),
            .isFaint = false,
            .isMarked = isDifferent};
    };
    for (const auto& card : left.cards)
        add(card, &card, cardWith(card.key, right.cards));
    for (const auto& card : right.cards)
        if (!cardWith(card.key, left.cards))
            add(card, nullptr, &card);
    std::ranges::stable_partition(out.table.rows, &FigureRow::isMarked); // Differences first.
    return out;
}

} // namespace halab::app
