#include "gui/views/topology/state_card_style.h"

#include "common/node_state/state_texts.h"
#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <numeric>

namespace halab::app {

namespace {

/// A combination of card variant, font scale and column spacing to try when fitting the diagram. stateStyleCandidates
/// lists the combinations from most spacious to most compact.
struct StateStyleCandidate {
    NodeCardStyle::Kind kind;
    qreal fontScale;
    qreal gap; ///< The minimum horizontal space between two columns of node cards, in pixels.
};
constexpr auto fullCard = NodeCardStyle::Kind::Full, compactCard = NodeCardStyle::Kind::Compact;
constexpr std::array<StateStyleCandidate, 10> stateStyleCandidates{{{fullCard, 1.08, comfortableLinkLength},
    {fullCard, 1, comfortableLinkLength}, {fullCard, 0.94, comfortableLinkLength},
    {fullCard, 0.88, comfortableLinkLength}, {fullCard, 1, 46}, {fullCard, 0.94, 34}, {compactCard, 1, 46},
    {fullCard, 0.88, 24}, {compactCard, 0.94, 34}, {compactCard, 0.88, 24}}};
constexpr qreal stateFontPixelsMin = 11; ///< Minimum size of the base font, from which the other fonts are derived.
// Sizes in em.
constexpr qreal stateCardWidthMax = 18, phoneWidthMax = 14.5, targetCardWidthMax = 12, groupKeyWidth = 17;
/// Vertical spacing in em between Alertmanager cards, and between other cards. Alertmanagers need more, for the
/// animated log entries and the marker of a cut link.
constexpr qreal gossipGapEm = 2.9, rowGapEm = 1;
constexpr int phoneNotificationsMin = 2, phoneNotificationsMax = 4;

qreal paddedTextWidth(const QFont& font, const QString& text) { return cachedTextWidth(font, text) + 1; }

/// Computes card widths from sample texts rather than the current texts, so that cards don't resize when their text
/// changes.
class CardWidthCalculator {
public:
    CardWidthCalculator(const lab::picture::DiagramPlan& plan, const TopologyState& state, const NodeCardStyle& style)
        : m_plan(plan)
        , m_state(state)
        , m_style(style)
        , m_metrics(style)
    {
    }

    qreal cardWidth(const lab::NodeView& node, const NodeCardState& card) const
    {
        const qreal name = paddedTextWidth(m_style.nameFont(), sanitizeLine(node.shownName()));
        if (card.phone)
            return std::max(name, phoneContentWidth()) + 2 * (m_metrics.phoneBorderWidth + m_metrics.spacing);
        return std::max(node.kind == lab::NodeKind::Target ? name + 2 * m_style.em() : 0, contentWidth(card)) +
            2 * m_style.padding();
    }

private:
    /// Returns `text` up to the first " · ". This drops the timestamp, which is the first thing omitted when space is
    /// short.
    static QString firstClause(const QString& text) { return text.section(QStringLiteral(" · "), 0, 0); }

    qreal senderTextWidth() const
    {
        qreal width = 0;
        for (const auto& node : m_plan.nodes)
            if (node.kind == lab::NodeKind::Alertmanager)
                width = std::max(
                    width, paddedTextWidth(m_metrics.plainFont, StateText::notificationSender({.sender = node.name})));
        return width;
    }

    qreal contentWidth(const NodeCardState& card) const
    {
        constexpr int sampleCount = 888;
        const auto& m = m_metrics;
        qreal width = 0;
        for (const auto& link : m_plan.links)
            if (card.strip && link.layer == lab::LinkLayer::Scrape)
                width = std::max(width, paddedTextWidth(m.plainFont, StateText::stripCaption(link.from, link.to)));
        for (const auto& count : card.scrapeCounts)
            width = std::max(
                {width, m.iconWidth + paddedTextWidth(m.plainFont, StateText::scrapesBy({count.server, sampleCount})),
                    paddedTextWidth(m.boldFont, StateText::totalScrapes({{count.server, sampleCount}}))});
        if (card.log || card.silences)
            width = std::max({width, m.iconWidth + m.spacing * 2 + senderTextWidth(),
                paddedTextWidth(m.boldFont, StateText::logHeading() + QStringLiteral(" +8")),
                paddedTextWidth(m.plainFont, StateText::noEntry({.isComplete = false}))});
        if (card.copies)
            width = std::max(
                width, m.iconWidth + 2 * m.spacing + paddedTextWidth(m.boldFont, StateText::silenceCopies({}).last()));
        if (card.log && m_state.parts.groupKeys)
            width = std::max(width, groupKeyWidth * m_style.em());
        return width;
    }

    qreal phoneContentWidth() const
    {
        constexpr int sampleCount = 88;
        const auto& m = m_metrics;
        const qreal textWidth =
            std::max({senderTextWidth(), m.iconWidth + paddedTextWidth(m.boldFont, StateText::noHeartbeat()),
                m.iconWidth +
                    paddedTextWidth(m.boldFont,
                        firstClause(
                            StateText::notificationKind({.kind = PhoneNotification::Kind::FalseResolved}, m_state)) +
                            StateText::tr("Why?"))});
        return std::max(
            textWidth + 2 * m.spacing, paddedTextWidth(m.countFont, StateText::notificationCount(sampleCount)));
    }

    const lab::picture::DiagramPlan& m_plan;
    const TopologyState& m_state;
    const NodeCardStyle& m_style;
    StateCardMetrics m_metrics;
};

/// Returns the height of a card that displays its node's state. A receiver, which is drawn as a phone, gets space for
/// `notificationCount` notifications.
qreal stateCardHeight(
    const lab::NodeView& node, const NodeCardState& card, const NodeCardStyle& style, int notificationCount)
{
    const StateCardMetrics m(style);
    if (card.phone)
        return 2 * m.phoneBorderWidth + m.phoneHeaderHeight + notificationCount * (m.notificationHeight + m.spacing) +
            2 * m.lineHeight + m.spacing;
    const bool lacksPill = node.kind == lab::NodeKind::Target && style.kind == NodeCardStyle::Kind::Full;
    return style.cardSize.height() + m.heightOf(card) - (lacksPill ? style.pillHeight() : 0);
}

/// Gives part of the `spare` width to the cards and leaves the rest for the links.
void distributeSpareWidth(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, qreal spare, TopologyStyle& out)
{
    const qreal cardFraction = out.cards.hasFooters ? 0.9 : 0.55; // a footer needs room for its buttons
    std::array<qreal, lab::columnCount> needed{}, widest{};
    for (const auto& node : plan.nodes) {
        const auto* card = state.findCard(node.name);
        qreal widthMaxEm = card && card->phone ? phoneWidthMax : stateCardWidthMax;
        if (node.kind == lab::NodeKind::Target)
            widthMaxEm = card || out.cards.hasFooters ? targetCardWidthMax : 0;
        const auto column = plan.columnOf(node);
        needed[column] = std::max(needed[column], out.measures.cards[node.name].size.width);
        widest[column] = std::max({widest[column], needed[column], widthMaxEm * out.cards.em()});
    }
    const qreal desiredGrowth =
        std::accumulate(widest.begin(), widest.end(), 1.0) - std::accumulate(needed.begin(), needed.end(), 0.0);
    const qreal growth = std::min(1.0, spare * cardFraction / desiredGrowth);
    qreal narrowest = std::ranges::max(widest);
    for (const auto& node : plan.nodes) {
        const auto column = plan.columnOf(node);
        const qreal width = needed[column] + (widest[column] - needed[column]) * growth;
        out.measures.cards[node.name].size.width = width;
        if (node.kind != lab::NodeKind::Target)
            narrowest = std::min(narrowest, width);
    }
    widenCards(out.cards, plan.nodes, narrowest);
}

std::optional<TopologyStyle> tryStateCardStyle(const lab::picture::DiagramPlan& plan, const TopologyState& state,
    const QSizeF& available, StateStyleCandidate candidate, int tokenSlots, CardUse use)
{
    auto style = smallestCardStyle(plan, candidate.kind, candidate.fontScale, use);
    style.columnGap = candidate.gap;
    style.tokenSlots = tokenSlots;
    style.rowGap = rowGapEm * style.em();
    TopologyStyle out{.cards = style, .measures = measureTopology(plan, style, available), .showsState = true};
    out.measures.alertmanagerGap = std::max(out.measures.alertmanagerGap, gossipGapEm * style.em());
    const CardWidthCalculator widths(plan, state, style);
    const auto plainCards = out.measures.cards;
    for (int notificationCount = phoneNotificationsMax; notificationCount >= phoneNotificationsMin;
         --notificationCount) {
        for (const auto& node : plan.nodes) {
            const auto* card = plan.jobOf(node.name) ? nullptr : state.findCard(node.name);
            auto& measured = out.measures.cards[node.name] = plainCards.at(node.name);
            if (card)
                measured = {.size = {std::max(measured.size.width, widths.cardWidth(node, *card)),
                                stateCardHeight(node, *card, style, notificationCount) + style.footerHeight()}};
            if (state.tokens.contains(node.name)) // tokens extend into the padding
                measured.size.height += tokenSlots * style.tokenHeight() - style.pillHeight() -
                    style.padding() * (style.kind == fullCard ? 0.9 : 0) * (style.hasFooters ? 0.8 : 1);
        }
        if (const auto spare = spareWidth(plan, out.measures, available)) {
            distributeSpareWidth(plan, state, *spare, out);
            return out;
        }
    }
    return std::nullopt;
}

bool hasTwoNewAlerts(const std::vector<CardToken>& tokens, Time stepStart)
{
    return std::ranges::count_if(
               tokens, [&](const CardToken& token) { return token.isFiring && token.changedAt > stepStart; }) > 1;
}

} // namespace

StateCardMetrics::StateCardMetrics(const NodeCardStyle& style)
    : plainFont(style.font(0.92))
    , boldFont(style.font(0.92, QFont::DemiBold))
    , countFont(style.font(1.2, QFont::Bold))
    , lineHeight(QFontMetricsF(boldFont).height())
    , spacing(style.em() * 0.4)
    , iconWidth(style.em() * 1.35)
    , stripHeight(style.em() * 2.1)
    , recordHeight(2 * lineHeight + spacing)
    , notificationHeight(3 * lineHeight + 1.5 * spacing)
    , phoneBorderWidth(style.em() * 0.5)
    , phoneHeaderHeight(2 * spacing + QFontMetricsF(style.nameFont()).height() + QFontMetricsF(countFont).height() +
          spacing + 2 * lineHeight)
{
}

qreal StateCardMetrics::heightOf(const NodeCardState& state) const
{
    qreal height = spacing;
    if (state.strip)
        height += lineHeight + stripHeight + spacing;
    if (!state.scrapeCounts.empty())
        height += lineHeight * qreal(1 + state.scrapeCounts.size()) + spacing;
    for (const auto* records : {&state.log, &state.silences})
        if (*records)
            height += lineHeight + 2 + recordHeight + spacing;
    return height;
}

std::optional<TopologyStyle> chooseStateCardStyle(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const QSizeF& available, CardUse use)
{
    const auto hasState = [&](const lab::NodeView& node) {
        return state.findCard(node.name) != nullptr || state.tokens.contains(node.name);
    };
    if (std::ranges::none_of(plan.nodes, hasState) || !plan.bundles.empty())
        return std::nullopt;
    // If a node got two alerts in this step, both matter more than the line with its role.
    if (std::ranges::any_of(
            state.tokens, [&](const auto& entry) { return hasTwoNewAlerts(entry.second, state.stepStart); }))
        for (const auto kind : {fullCard, compactCard})
            for (const auto& candidate : stateStyleCandidates)
                if (candidate.gap >= comfortableLinkLength &&
                    candidate.fontScale * Theme::letter() >= stateFontPixelsMin)
                    if (auto style = tryStateCardStyle(
                            plan, state, available, {kind, candidate.fontScale, candidate.gap}, 2, use))
                        return style;
    // Long links matter more than a second token, and a second token more than a large font.
    for (const bool hasLongLinks : {true, false})
        for (int tokenSlots = state.tokenSlotsWanted(); tokenSlots > 0; --tokenSlots)
            for (const auto& candidate : stateStyleCandidates)
                if ((candidate.gap >= comfortableLinkLength) == hasLongLinks &&
                    candidate.fontScale * Theme::letter() >= stateFontPixelsMin)
                    if (auto style = tryStateCardStyle(plan, state, available, candidate, tokenSlots, use))
                        return style;
    return std::nullopt;
}

} // namespace halab::app
