#include "gui/views/topology/state_form.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/state_texts.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <numeric>

namespace halab::app {

namespace state_form_detail {

/// A card variant and density to try. The table below goes from spacious to tight.
struct Try {
    CardForm::Kind kind;
    qreal letters;
    qreal gap; ///< Minimum gap between columns.
};
constexpr auto full = CardForm::Kind::Full, low = CardForm::Kind::Low;
constexpr std::array<Try, 7> stateTries{{{full, 1.08, 60}, {full, 1, 46}, {full, 0.94, 34}, {low, 1, 46},
    {full, 0.88, 24}, {low, 0.94, 34}, {low, 0.88, 24}}};
constexpr qreal leastStateLetters = 11; ///< Minimum size of the base font, from which the other fonts are derived.
// Sizes in em.
constexpr qreal widestCard = 18, widestPhone = 14.5, widestTarget = 12;
/// Alertmanagers need a larger gap, for travelling log entries and the marker of a cut link.
constexpr qreal gossipGap = 2.9, rowGap = 1;
constexpr int callsLeast = 2, callsMost = 4;

qreal widthOf(const QFont& font, const QString& text) { return QFontMetricsF(font).horizontalAdvance(text) + 1; }

/// Computes card widths that also fit any text that a card may show later, so that cards don't resize when their text
/// changes.
class Widths {
public:
    Widths(const lab::picture::Plan& plan, const PictureState& state, const CardForm& form)
        : m_plan(plan)
        , m_state(state)
        , m_form(form)
        , m_measures(form)
    {
    }

    qreal of(const lab::NodeView& node, const HeldState& card) const
    {
        const qreal name = widthOf(m_form.nameFont(), shownLine(node.name));
        if (card.phone)
            return std::max(name, phone()) + 2 * (m_measures.frame + m_measures.air);
        return std::max(node.kind == lab::NodeKind::Target ? name + 2 * m_form.em() : 0, inside(card)) +
            2 * m_form.pad();
    }

private:
    /// Drops the timestamp, which is the first thing omitted when space is short.
    static QString firstClause(const QString& text) { return text.section(QStringLiteral(" · "), 0, 0); }

    qreal fromPeer() const
    {
        qreal wide = 0;
        for (const auto& node : m_plan.nodes)
            if (node.kind == lab::NodeKind::Alertmanager)
                wide = std::max(wide, widthOf(m_measures.plain, StateText::callSender({.sender = node.name})));
        return wide;
    }

    qreal inside(const HeldState& card) const
    {
        constexpr int many = 888;
        const auto& m = m_measures;
        qreal wide = 0;
        for (const auto& link : m_plan.links)
            if (card.strip && link.layer == lab::LinkLayer::Scrape)
                wide = std::max(wide, widthOf(m.plain, StateText::stripCaption(link.from, link.to)));
        for (const auto& count : card.scrapes)
            wide = std::max({wide, m.icon + widthOf(m.plain, StateText::scrapesBy({count.server, many})),
                widthOf(m.strong, StateText::scrapesInAll({{count.server, many}}))});
        if (card.log || card.silences)
            wide = std::max({wide, m.icon + m.air * 2 + fromPeer(),
                widthOf(m.strong, StateText::logHeading() + QStringLiteral(" +8")),
                widthOf(m.plain, StateText::noEntry({.isWhole = false}))});
        return wide;
    }

    qreal phone() const
    {
        constexpr int many = 88;
        const auto& m = m_measures;
        const qreal words = std::max({fromPeer(), m.icon + widthOf(m.strong, StateText::noHeartbeat()),
            m.icon +
                widthOf(
                    m.strong, firstClause(StateText::callKind({.kind = PhoneCall::Kind::FalseResolved}, m_state)))});
        return std::max(words + 2 * m.air, widthOf(m.count, StateText::received(many)));
    }

    const lab::picture::Plan& m_plan;
    const PictureState& m_state;
    const CardForm& m_form;
    StateMeasures m_measures;
};

/// Returns the height of a card with state. A phone gets space for `notificationCount` notifications.
qreal heightOf(const lab::NodeView& node, const HeldState& card, const CardForm& form, int calls)
{
    const StateMeasures m(form);
    if (card.phone)
        return 2 * m.frame + m.phoneHead + calls * (m.call + m.air) + m.line;
    const bool lacksPill = node.kind == lab::NodeKind::Target && form.kind == CardForm::Kind::Full;
    return form.card.height() + m.heightOf(card) - (lacksPill ? form.pillHeight() : 0);
}

/// Gives part of the `spare` width to the cards and leaves the rest for the links.
void widen(const lab::picture::Plan& plan, const PictureState& state, qreal spare, StateForm& out)
{
    constexpr qreal forCards = 0.55;
    std::array<qreal, lab::columnCount> needed{}, widest{};
    for (const auto& node : plan.nodes) {
        const auto* card = state.of(node.name);
        qreal letters = card && card->phone ? widestPhone : widestCard;
        if (node.kind == lab::NodeKind::Target)
            letters = card ? widestTarget : 0;
        const auto column = lab::columnOf(node.kind);
        needed[column] = std::max(needed[column], out.measures.cards[node.name].size.width);
        widest[column] = std::max({widest[column], needed[column], letters * out.cards.em()});
    }
    const qreal wanted =
        std::accumulate(widest.begin(), widest.end(), 1.0) - std::accumulate(needed.begin(), needed.end(), 0.0);
    const qreal growth = std::min(1.0, spare * forCards / wanted);
    qreal narrowest = std::ranges::max(widest);
    for (const auto& node : plan.nodes) {
        const auto column = lab::columnOf(node.kind);
        const qreal wide = needed[column] + (widest[column] - needed[column]) * growth;
        out.measures.cards[node.name].size.width = wide;
        if (node.kind != lab::NodeKind::Target)
            narrowest = std::min(narrowest, wide);
    }
    widenCards(out.cards, plan.nodes, narrowest);
}

std::optional<StateForm> tried(const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room, Try how)
{
    auto form = smallestCardForm(plan.nodes, how.kind, how.letters);
    form.gap = how.gap;
    form.rowGap = rowGap * form.em();
    StateForm out{.cards = form, .measures = measuresFor(plan, form, room)};
    out.measures.gossipGap = gossipGap * form.em();
    const Widths widths(plan, state, form);
    for (int calls = callsMost; calls >= callsLeast; --calls) {
        for (const auto& node : plan.nodes) {
            const auto* card = plan.jobOf(node.name) ? nullptr : state.of(node.name);
            if (auto& measured = out.measures.cards[node.name]; card)
                measured = {.size = {std::max(measured.size.width, widths.of(node, *card)),
                                heightOf(node, *card, form, calls)}};
        }
        if (const auto spare = spareWidth(plan, out.measures, room)) {
            widen(plan, state, *spare, out);
            return out;
        }
    }
    return std::nullopt;
}

} // namespace state_form_detail

StateMeasures::StateMeasures(const CardForm& form)
    : plain(form.font(0.92))
    , strong(form.font(0.92, QFont::DemiBold))
    , count(form.font(1.2, QFont::Bold))
    , line(QFontMetricsF(strong).height())
    , air(form.em() * 0.4)
    , icon(form.em() * 1.35)
    , strip(form.em() * 2.1)
    , record(2 * line + air)
    , call(3 * line + 1.5 * air)
    , frame(form.em() * 0.5)
    , phoneHead(2 * air + QFontMetricsF(form.nameFont()).height() + QFontMetricsF(count).height() + air)
{
}

qreal StateMeasures::heightOf(const HeldState& state) const
{
    qreal high = air;
    if (state.strip)
        high += line + strip + air;
    if (!state.scrapes.empty())
        high += line * qreal(1 + state.scrapes.size()) + air;
    for (const auto* records : {&state.log, &state.silences})
        if (*records)
            high += line + 2 + record + air;
    return high;
}

std::optional<StateForm> stateFormFor(const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room)
{
    using namespace state_form_detail;
    const auto hasState = [&](const lab::NodeView& node) { return state.of(node.name) != nullptr; };
    if (std::ranges::none_of(plan.nodes, hasState) || !plan.bundles.empty())
        return std::nullopt;
    for (const auto& how : stateTries)
        if (how.letters * Theme::letter() >= leastStateLetters)
            if (auto form = tried(plan, state, room, how))
                return form;
    return std::nullopt;
}

} // namespace halab::app
