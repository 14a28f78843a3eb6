#include "gui/views/topology/node_card_style.h"

#include "base/i18n.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_texts.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

using lab::picture::cardDetailScale, lab::picture::cardNameScale;

namespace {

/// A combination of font scale and column gap to try when fitting the node cards into the view. Lists of these
/// combinations are ordered from spacious to tight.
struct CardDensity {
    qreal fontScale, gap;
};
constexpr std::array<CardDensity, 11> screenDensities{
    {{1.12, 90}, {1.05, comfortableLinkLength}, {1, comfortableLinkLength}, {0.94, comfortableLinkLength},
        {0.88, comfortableLinkLength}, {1, 60}, {0.94, 48}, {0.88, 38}, {0.82, 30}, {0.76, 26}, {0.7, 24}}};
/// Minimum font size of a card, in pixels. Smaller fonts are illegible.
constexpr qreal cardFontPixelsMin = 10.5;
/// Maximum width of a node card, in em.
constexpr qreal cardWidthMax = 17.5;

qreal widestNameWidth(const std::vector<lab::NodeView>& nodes, const QFont& font, bool withTargets)
{
    const QFontMetricsF metrics(font);
    qreal longest = 0;
    for (const auto& node : nodes)
        if (withTargets || node.kind != lab::NodeKind::Target)
            longest = std::max(longest, metrics.horizontalAdvance(sanitizeLine(node.shownName())));
    return longest;
}

/// Returns the width to reserve for a card's text, based on the widest node name and a sample status text. Using a
/// sample keeps cards from resizing when their status changes.
qreal cardTextWidth(const std::vector<lab::NodeView>& nodes, const NodeCardStyle& style)
{
    const auto sampleText = QString::fromStdString(I18n::tr("sent %n notification|sent %n notifications", nullptr, 1));
    const QFontMetricsF metrics(style.pillFont());
    const qreal pillWidth = metrics.horizontalAdvance(sampleText) - style.em() / 2;
    return std::max(widestNameWidth(nodes, style.nameFont(), false), pillWidth);
}

QSizeF minimumCardSize(const std::vector<lab::NodeView>& nodes, const NodeCardStyle& style)
{
    const qreal name = QFontMetricsF(style.nameFont()).height();
    if (style.kind == NodeCardStyle::Kind::Icon)
        return {widestNameWidth(nodes, style.nameFont(), true) + 6, style.iconSize() + 2 * name + 4};
    const bool isLow = style.kind == NodeCardStyle::Kind::Compact;
    const qreal paddingShare = style.hasFooters ? 0.7 : 1;
    const qreal role = isLow ? 0 : QFontMetricsF(style.roleFont()).height() + 2;
    return {cardTextWidth(nodes, style) + 2 * style.padding(),
        2 * style.padding() * (isLow ? 0.4 : paddingShare) + name + role + style.em() * (isLow ? 0.15 : 0.45) +
            style.pillHeight()};
}

NodeCardStyle cardStyleWith(
    const lab::picture::DiagramPlan& plan, NodeCardStyle::Kind kind, const CardDensity& density, CardUse use)
{
    auto style = smallestCardStyle(plan, kind, density.fontScale, use);
    style.columnGap = density.gap;
    style.rowGap = std::max(density.gap / 2, style.em() * 0.9);
    return style;
}

/// Returns the style for `kind` and `density`, or std::nullopt if the cards don't fit.
std::optional<NodeCardStyle> tryCardStyle(const lab::picture::DiagramPlan& plan, const QSizeF& available,
    NodeCardStyle::Kind kind, const CardDensity& density, CardUse use)
{
    auto style = cardStyleWith(plan, kind, density, use);
    const auto spare = spareWidth(plan, measureTopology(plan, style, available), available);
    if (!spare)
        return std::nullopt;
    std::set<std::size_t> columns; // columns with cards, which share the spare width
    for (const auto& node : plan.nodes)
        if (node.kind != lab::NodeKind::Target)
            columns.insert(plan.columnOf(node));
    const qreal cardFraction = plan.bundles.empty() ? 1 : 0.5; // many lines need wide gaps
    const qreal limit = cardWidthMax * style.em();
    if (kind != NodeCardStyle::Kind::Icon && !columns.empty())
        widenCards(
            style, plan.nodes, std::min(style.cardSize.width() + *spare * cardFraction / qreal(columns.size()), limit));
    return style;
}

/// Returns the size of a node's card. `heightPerTarget` is the height available to each scrape target.
lab::picture::DiagramMetrics::Card measureCard(
    const lab::picture::DiagramPlan& plan, const lab::NodeView& node, const NodeCardStyle& style, qreal heightPerTarget)
{
    constexpr qreal circleDiameter = 3.5, heightScaleMin = 0.72, chipMargin = 30;
    const auto* job = plan.jobOf(node.name);
    if (!job && node.kind == lab::NodeKind::Target && style.hasFooters) {
        constexpr qreal widthMinEm = 6; // fits two buttons
        const QFontMetricsF name(style.nameFont());
        const qreal width = name.horizontalAdvance(sanitizeLine(node.shownName())) + 2 * style.padding() + 1;
        return {.size = {std::max(width, widthMinEm * style.em()),
                    name.height() + QFontMetricsF(style.roleFont()).height() + style.padding() + style.footerHeight()}};
    }
    if (!job && node.kind == lab::NodeKind::Target) {
        const QFontMetricsF name(style.targetFont());
        const qreal height =
            std::clamp(heightPerTarget, style.targetSize.height() * heightScaleMin, style.targetSize.height());
        return {.size = {std::max(style.targetSize.width(), name.horizontalAdvance(sanitizeLine(node.shownName())) + 2),
                    height},
            .anchorSize = std::min(circleDiameter * style.em(), height - name.height() - 2)};
    }
    if (!job && style.kind == NodeCardStyle::Kind::Icon)
        return {.size = {style.cardSize.width(), style.cardSize.height()}, .anchorSize = style.iconSize()};
    auto size = job ? jobCardSize(*job, style.em(), paintedTextWidth)
                    : lab::picture::Size{style.cardSize.width(), style.cardSize.height() + style.footerHeight()};
    if (const auto marks = cardTagsText(node); !marks.isEmpty()) {
        size.width = std::max(size.width, QFontMetricsF(style.chipFont()).horizontalAdvance(marks) + chipMargin);
        size.height += !job && style.kind == NodeCardStyle::Kind::Compact ? style.em() * 0.7 : 0;
    }
    return {.size = size};
}

} // namespace

QFont NodeCardStyle::font(qreal scale, QFont::Weight weight) const
{
    return Theme::font(fontScale * (kind == Kind::Large ? std::max(1.0, scale) : scale), weight);
}
QFont NodeCardStyle::nameFont() const
{
    return font(kind == Kind::Icon ? cardDetailScale : cardNameScale, QFont::DemiBold);
}
QFont NodeCardStyle::roleFont() const { return font(cardDetailScale); }
QFont NodeCardStyle::pillFont() const { return font(cardDetailScale, QFont::DemiBold); }
QFont NodeCardStyle::targetFont() const { return pillFont(); }
QFont NodeCardStyle::targetStateFont() const { return font(0.78); }
QFont NodeCardStyle::chipFont() const { return font(0.78, QFont::DemiBold); }
qreal NodeCardStyle::em() const { return fontScale * Theme::letter(); }
qreal NodeCardStyle::pillHeight() const { return em() * (kind == Kind::Compact ? 1.5 : 1.75); }

NodeCardStyle smallestCardStyle(
    const lab::picture::DiagramPlan& plan, NodeCardStyle::Kind kind, qreal fontScale, CardUse use)
{
    NodeCardStyle style;
    style.kind = kind;
    style.fontScale = fontScale;
    style.hasFooters = use == CardUse::Control && kind != NodeCardStyle::Kind::Icon && plan.bundles.empty();
    style.targetSize = QSizeF(6, 5.6) * style.em();
    style.cardSize = minimumCardSize(plan.nodes, style);
    return style;
}

void widenCards(NodeCardStyle& style, const std::vector<lab::NodeView>& nodes, qreal width)
{
    style.cardSize.setWidth(std::max(style.cardSize.width(), width));
    const qreal besideName =
        style.cardSize.width() - 2 * style.padding() - widestNameWidth(nodes, style.nameFont(), false);
    style.showsIcon = besideName >= QFontMetricsF(style.nameFont()).height() + style.em() / 2;
}

lab::picture::DiagramMetrics measureTopology(
    const lab::picture::DiagramPlan& plan, const NodeCardStyle& style, const QSizeF& available)
{
    constexpr qreal verticalMargin = 24, targetSpacing = 4;
    lab::picture::DiagramMetrics out{.em = style.em(),
        .columnGap = style.columnGap,
        .rowGap = style.rowGap,
        .alertmanagerGap =
            style.columnGap >= comfortableLinkLength && plan.bundles.empty() ? comfortableLinkLength : style.rowGap};
    const auto targets =
        std::max(1.0, qreal(std::ranges::count(plan.nodes, lab::NodeKind::Target, &lab::NodeView::kind)));
    for (const auto& node : plan.nodes)
        out.cards[node.name] =
            measureCard(plan, node, style, (available.height() - verticalMargin) / targets - targetSpacing);
    for (const auto& frame : plan.frames)
        out.titleWidths.push_back(titleWidth(frame, style.em(), paintedTextWidth));
    return out;
}

std::optional<qreal> spareWidth(
    const lab::picture::DiagramPlan& plan, const lab::picture::DiagramMetrics& measures, const QSizeF& available)
{
    constexpr qreal tolerance = 0.01;
    const auto minimumSize = minimumDiagramSize(plan, measures);
    if (minimumSize.width > available.width() + tolerance || minimumSize.height > available.height() + tolerance)
        return std::nullopt;
    return std::max(0.0, available.width() - minimumSize.width);
}

NodeCardStyle chooseCardStyle(const lab::picture::DiagramPlan& plan, const QSizeF& available, CardUse use)
{
    using Kind = NodeCardStyle::Kind;
    for (const auto kind : {Kind::Full, Kind::Compact, Kind::Icon}) {
        if (use == CardUse::Control && kind == Kind::Icon) // cards without footers are better than icons
            return chooseCardStyle(plan, available, CardUse::Display);
        for (const auto& density : screenDensities)
            if (density.fontScale * Theme::letter() >= cardFontPixelsMin &&
                !(use == CardUse::Preview && kind == Kind::Full))
                if (const auto style = tryCardStyle(plan, available, kind, density, use))
                    return *style;
    }
    return cardStyleWith(plan, Kind::Compact, {.fontScale = 0.92, .gap = 24}, use);
}

} // namespace halab::app
