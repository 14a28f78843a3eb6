#include "topology/card_form.h"

#include "base/words.h"
#include "theme/theme.h"
#include "topology/topology_layout.h"
#include "widgets/shown_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

/// From roomy to tight: letters, and what stays free between the columns.
struct Measure {
    qreal letters, gap;
};
constexpr std::array<Measure, 8> measures{
    {{1.12, 90}, {1.05, 74}, {1, 60}, {0.94, 48}, {0.88, 38}, {0.82, 30}, {0.76, 26}, {0.7, 24}}};
/// The same for who sits far away.
constexpr std::array<Measure, 9> farMeasures{
    {{1.2, 70}, {1.1, 56}, {1, 56}, {1, 40}, {1, 28}, {1, 14}, {0.94, 14}, {0.86, 18}, {0.78, 18}}};
/// Smaller ones cannot be read.
constexpr qreal leastPixels = 10.5;
constexpr qreal widest = 17.5, widestLarge = 13.5; ///< of a card, in letters

qreal longestName(const std::vector<lab::NodeView>& nodes, const QFont& font, bool withTargets)
{
    const QFontMetricsF metrics(font);
    qreal longest = 0;
    for (const auto& node : nodes)
        if (withTargets || node.kind != lab::NodeKind::Target)
            longest = std::max(longest, metrics.horizontalAdvance(shownLine(node.name)));
    return longest;
}

/// As wide as what a card has to say now and later: it would jump while the words change.
qreal widthOfWords(const std::vector<lab::NodeView>& nodes, const CardForm& form)
{
    const auto said = QString::fromStdString(Words::tr("sent %n notification|sent %n notifications", nullptr, 1));
    const QFontMetricsF metrics(form.pillFont());
    qreal words = metrics.horizontalAdvance(said) - form.em() / 2;
    if (form.kind == CardForm::Kind::Large) { // they may take two lines
        words = 0;
        for (const auto& word : said.split(u' '))
            words = std::max(words, metrics.horizontalAdvance(word) + form.em() / 2);
    }
    return std::max(longestName(nodes, form.nameFont(), false), words);
}

QSizeF neededCard(const std::vector<lab::NodeView>& nodes, const CardForm& form)
{
    const qreal name = QFontMetricsF(form.nameFont()).height();
    if (form.kind == CardForm::Kind::Shape)
        return {longestName(nodes, form.nameFont(), true) + 6, form.shapeSide() + 2 * name + 4};
    if (form.kind == CardForm::Kind::Large)
        return {widthOfWords(nodes, form) + 2 * form.pad(), 1.1 * form.pad() + 3 * name + form.em() * 0.4};
    const bool isLow = form.kind == CardForm::Kind::Low;
    const qreal role = isLow ? 0 : QFontMetricsF(form.roleFont()).height() + 2;
    return {widthOfWords(nodes, form) + 2 * form.pad(),
        2 * form.pad() * (isLow ? 0.4 : 1) + name + role + form.em() * (isLow ? 0.15 : 0.45) + form.pillHeight()};
}

QSizeF targetFor(const CardForm& form)
{
    return (form.kind == CardForm::Kind::Large ? QSizeF(5.4, 6.2) : QSizeF(6, 5.6)) * form.em();
}

/// With the letters of a measure; null where the cards have no room.
CardForm tried(const std::vector<lab::NodeView>& nodes, const QSizeF& room, CardForm::Kind kind, const Measure& measure)
{
    auto form = smallestCardForm(nodes, kind, measure.letters);
    const auto needed = form.card, most = largestCard(nodes, room, form.target, measure.gap);
    if (needed.width() > most.width() || needed.height() > most.height()) {
        form.card = {};
        return form;
    }
    const qreal limit = (kind == CardForm::Kind::Large ? widestLarge : widest) * form.em();
    if (kind != CardForm::Kind::Shape)
        widenCards(form, nodes, std::min(most.width(), limit));
    return form;
}

} // namespace

QFont CardForm::font(qreal scale, QFont::Weight weight) const { return Theme::font(letters * scale, weight); }
QFont CardForm::nameFont() const
{
    return font(kind == Kind::Large ? 1 : kind == Kind::Shape ? 0.92 : 1.12, QFont::DemiBold);
}
QFont CardForm::roleFont() const { return font(kind == Kind::Large ? 1 : 0.98); }
QFont CardForm::pillFont() const { return font(kind == Kind::Large ? 1 : 0.92, QFont::DemiBold); }
QFont CardForm::targetFont() const { return pillFont(); }
QFont CardForm::targetStateFont() const { return font(kind == Kind::Large ? 1 : 0.8); }
qreal CardForm::em() const { return letters * Theme::letter(); }
qreal CardForm::pillHeight() const { return em() * (kind == Kind::Low ? 1.5 : 1.75); }

CardForm smallestCardForm(const std::vector<lab::NodeView>& nodes, CardForm::Kind kind, qreal letters)
{
    CardForm form;
    form.kind = kind;
    form.letters = letters;
    form.target = targetFor(form);
    form.card = neededCard(nodes, form);
    return form;
}

void widenCards(CardForm& form, const std::vector<lab::NodeView>& nodes, qreal width)
{
    form.card.setWidth(std::max(form.card.width(), width));
    const qreal besideName = form.card.width() - 2 * form.pad() - longestName(nodes, form.nameFont(), false);
    form.hasShape = besideName >= QFontMetricsF(form.nameFont()).height() + form.em() / 2;
}

CardForm cardFormFor(const std::vector<lab::NodeView>& nodes, const QSizeF& room, bool isStill, bool isFar)
{
    using Kind = CardForm::Kind;
    for (const auto& measure : farMeasures)
        if (isFar && !needsRing(nodes))
            if (const auto form = tried(nodes, room, Kind::Large, measure); !form.card.isEmpty())
                return form;
    std::vector<Kind> kinds{Kind::Full, Kind::Low, Kind::Shape};
    if (isStill)
        kinds.erase(kinds.begin());
    if (needsRing(nodes))
        kinds = {Kind::Shape};
    for (const auto kind : kinds)
        for (const auto& measure : measures)
            if (measure.letters * Theme::letter() >= leastPixels)
                if (const auto form = tried(nodes, room, kind, measure); !form.card.isEmpty())
                    return form;
    // Too many for any letters: names are cut rather than that cards cover each other.
    CardForm form;
    form.kind = Kind::Shape;
    form.letters = std::max(measures.back().letters, leastPixels / Theme::letter());
    form.target = targetFor(form);
    form.card = neededCard(nodes, form).boundedTo(largestCard(nodes, room, form.target, measures.back().gap));
    return form;
}

} // namespace halab::app
