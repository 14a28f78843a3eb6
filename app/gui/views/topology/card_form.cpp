#include "gui/views/topology/card_form.h"

#include "base/words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

namespace {

/// A font scale and column gap to try. The tables below go from spacious to tight.
struct Measure {
    qreal letters, gap;
};
constexpr std::array<Measure, 8> nearMeasures{
    {{1.12, 90}, {1.05, 74}, {1, 60}, {0.94, 48}, {0.88, 38}, {0.82, 30}, {0.76, 26}, {0.7, 24}}};
constexpr std::array<Measure, 9> farMeasures{
    {{1.2, 70}, {1.1, 56}, {1, 56}, {1, 40}, {1, 28}, {1, 14}, {0.94, 14}, {0.86, 18}, {0.78, 18}}};
/// Smaller fonts are illegible.
constexpr qreal leastPixels = 10.5;
constexpr qreal widest = 17.5, widestLarge = 13.5; ///< In em.

qreal longestName(const std::vector<lab::NodeView>& nodes, const QFont& font, bool withTargets)
{
    const QFontMetricsF metrics(font);
    qreal longest = 0;
    for (const auto& node : nodes)
        if (withTargets || node.kind != lab::NodeKind::Target)
            longest = std::max(longest, metrics.horizontalAdvance(shownLine(node.name)));
    return longest;
}

/// Returns a width that also fits the text that a card may show later, so that cards don't resize when their text
/// changes.
qreal widthOfWords(const std::vector<lab::NodeView>& nodes, const CardForm& form)
{
    const auto said = QString::fromStdString(Words::tr("sent %n notification|sent %n notifications", nullptr, 1));
    const QFontMetricsF metrics(form.pillFont());
    qreal words = metrics.horizontalAdvance(said) - form.em() / 2;
    if (form.kind == CardForm::Kind::Large) { // the text may wrap onto two lines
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

CardForm formWith(const lab::picture::Plan& plan, CardForm::Kind kind, const Measure& measure)
{
    auto form = smallestCardForm(plan.nodes, kind, measure.letters);
    form.gap = measure.gap;
    form.rowGap = std::max(measure.gap / 2, form.em() * 0.9);
    return form;
}

/// Returns the style for `kind` and `density`, or std::nullopt if the cards don't fit.
std::optional<CardForm> tried(
    const lab::picture::Plan& plan, const QSizeF& room, CardForm::Kind kind, const Measure& measure)
{
    auto form = formWith(plan, kind, measure);
    const auto spare = spareWidth(plan, measuresFor(plan, form, room), room);
    if (!spare)
        return std::nullopt;
    std::set<std::size_t> columns; // columns with cards, which share the spare width
    for (const auto& node : plan.nodes)
        if (node.kind != lab::NodeKind::Target)
            columns.insert(lab::columnOf(node.kind));
    const qreal forCards = plan.bundles.empty() ? 1 : 0.3; // many lines need wide gaps
    const qreal limit = (kind == CardForm::Kind::Large ? widestLarge : widest) * form.em();
    if (kind != CardForm::Kind::Shape && !columns.empty())
        widenCards(form, plan.nodes, std::min(form.card.width() + *spare * forCards / qreal(columns.size()), limit));
    return form;
}

/// Returns the size of a node's card. `heightPerTarget` is the height available to each scrape target.
lab::picture::Measures::Card measured(
    const lab::picture::Plan& plan, const lab::NodeView& node, const CardForm& form, qreal share)
{
    constexpr qreal circle = 3.5, flattest = 0.72, besideChip = 30;
    const auto* job = plan.jobOf(node.name);
    if (!job && node.kind == lab::NodeKind::Target) {
        const QFontMetricsF name(form.targetFont());
        const qreal high = std::clamp(share, form.target.height() * flattest, form.target.height());
        return {.size = {std::max(form.target.width(), name.horizontalAdvance(shownLine(node.name)) + 2), high},
            .rim = std::min(circle * form.em(), high - name.height() - 2)};
    }
    if (!job && form.kind == CardForm::Kind::Shape)
        return {.size = {form.card.width(), form.card.height()}, .rim = form.shapeSide()};
    auto size =
        job ? jobSize(*job, form.em(), paintedWidth) : lab::picture::Size{form.card.width(), form.card.height()};
    if (const auto marks = shownLine(lab::picture::marksOf(node)); !marks.isEmpty()) {
        size.width = std::max(size.width, QFontMetricsF(form.chipFont()).horizontalAdvance(marks) + besideChip);
        size.height += !job && form.kind == CardForm::Kind::Low ? form.em() * 0.7 : 0;
    }
    return {.size = size};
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
QFont CardForm::chipFont() const { return font(0.78, QFont::DemiBold); }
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

lab::picture::Measures measuresFor(const lab::picture::Plan& plan, const CardForm& form, const QSizeF& room)
{
    constexpr qreal edges = 24, between = 4;
    lab::picture::Measures out{.em = form.em(), .gap = form.gap, .rowGap = form.rowGap, .gossipGap = form.rowGap};
    const auto targets =
        std::max(1.0, qreal(std::ranges::count(plan.nodes, lab::NodeKind::Target, &lab::NodeView::kind)));
    for (const auto& node : plan.nodes)
        out.cards[node.name] = measured(plan, node, form, (room.height() - edges) / targets - between);
    for (const auto& frame : plan.frames)
        out.titles.push_back(titleWidth(frame, form.em(), paintedWidth));
    return out;
}

std::optional<qreal> spareWidth(
    const lab::picture::Plan& plan, const lab::picture::Measures& measures, const QSizeF& room)
{
    constexpr qreal rounding = 0.01;
    const auto least = leastSize(plan, measures);
    if (least.width > room.width() + rounding || least.height > room.height() + rounding)
        return std::nullopt;
    return std::max(0.0, room.width() - least.width);
}

CardForm cardFormFor(const lab::picture::Plan& plan, const QSizeF& room, bool isStill, bool isFar)
{
    using Kind = CardForm::Kind;
    for (const auto& measure : farMeasures)
        if (const auto form = isFar ? tried(plan, room, Kind::Large, measure) : std::nullopt)
            return *form;
    for (const auto kind : {Kind::Full, Kind::Low, Kind::Shape})
        for (const auto& measure : nearMeasures)
            if (measure.letters * Theme::letter() >= leastPixels && !(isStill && kind == Kind::Full))
                if (const auto form = tried(plan, room, kind, measure))
                    return *form;
    return formWith(plan, Kind::Low, {.letters = 0.92, .gap = 24});
}

} // namespace halab::app
