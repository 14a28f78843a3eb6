#include "topology/state_form.h"

#include "theme/kind_looks.h"
#include "theme/theme.h"
#include "topology/state_texts.h"
#include "topology/topology_layout.h"
#include "widgets/shown_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>

namespace halab::app {

namespace state_form_detail {

/// From roomy to tight.
struct Try {
    CardForm::Kind kind;
    qreal letters;
    qreal gap; ///< between two columns, at least
};
constexpr auto full = CardForm::Kind::Full, low = CardForm::Kind::Low;
constexpr std::array<Try, 7> stateTries{{{full, 1.08, 60}, {full, 1, 46}, {full, 0.94, 34}, {low, 1, 46},
    {full, 0.88, 24}, {low, 0.94, 34}, {low, 0.88, 24}}};
constexpr qreal leastStateLetters = 11; ///< of the letters that the others are measured by
constexpr qreal sides = 28; ///< beside all cards
// In letters.
constexpr qreal widestCard = 18, widestPhone = 14.5, widestTarget = 12;
constexpr qreal gossipGap = 2.9, rowGap = 1; ///< between Alertmanagers an entry travels, and a cut has its mark
constexpr int callsLeast = 2, callsMost = 4;

qreal widthOf(const QFont& font, const QString& text) { return QFontMetricsF(font).horizontalAdvance(text) + 1; }

/// Measures all that a card may have to say, now and later: it would jump while the words change.
class Widths {
public:
    Widths(const lab::Snapshot& snapshot, const PictureState& state, const CardForm& form)
        : m_snapshot(snapshot)
        , m_state(state)
        , m_form(form)
        , m_measures(form)
    {
    }

    qreal of(const lab::NodeView& node) const
    {
        const auto* card = m_state.of(node.name);
        const qreal name = widthOf(m_form.nameFont(), shownLine(node.name));
        if (card && card->phone)
            return std::max(name, phone()) + 2 * (m_measures.frame + m_measures.air);
        if (node.kind == lab::NodeKind::Target)
            return card ? std::max(name + 2 * m_form.em(), inside(*card)) + 2 * m_form.pad() : m_form.target.width();
        return std::max(m_form.card.width(), card ? inside(*card) + 2 * m_form.pad() : 0);
    }

private:
    /// Without the time, which goes first where there is no room.
    static QString firstClause(const QString& text) { return text.section(QStringLiteral(" · "), 0, 0); }

    qreal fromPeer() const
    {
        qreal wide = 0;
        for (const auto& node : m_snapshot.nodes)
            if (node.kind == lab::NodeKind::Alertmanager)
                wide = std::max(wide, widthOf(m_measures.plain, StateText::callSender({.sender = node.name})));
        return wide;
    }

    qreal inside(const HeldState& card) const
    {
        constexpr int many = 888;
        const auto& m = m_measures;
        qreal wide = 0;
        for (const auto& link : m_snapshot.links)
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

    const lab::Snapshot& m_snapshot;
    const PictureState& m_state;
    const CardForm& m_form;
    StateMeasures m_measures;
};

struct Column {
    std::vector<const lab::NodeView*> nodes;
    qreal needed = 0, widest = 0;
};

/// False if the cards of the column do not fit below each other. A phone is as high as it can be, and a circle shrinks.
bool setHeights(const Column& column, const PictureState& state, qreal room, StateForm& out)
{
    const auto& form = out.cards;
    const StateMeasures m(form);
    const auto count = qreal(column.nodes.size());
    const bool gossips = column.nodes.front()->kind == lab::NodeKind::Alertmanager;
    const qreal share = (room - (count - 1) * form.em() * (gossips ? gossipGap : rowGap)) / count;
    const auto phoneWith = [&](int calls) { return 2 * m.frame + m.phoneHead + calls * (m.call + m.air) + m.line; };
    for (const auto* node : column.nodes) {
        const auto* card = state.of(node->name);
        const bool isTarget = node->kind == lab::NodeKind::Target;
        qreal high = form.card.height();
        if (card && card->phone) {
            int calls = callsMost;
            while (calls > callsLeast && phoneWith(calls) > share)
                --calls;
            high = phoneWith(calls);
        } else if (card) {
            high += m.heightOf(*card) - (isTarget && form.kind == CardForm::Kind::Full ? form.pillHeight() : 0);
        } else if (isTarget) {
            high = std::clamp(share, form.target.height() * 3 / 4, form.target.height());
        }
        if (high > share)
            return false;
        out.sizes[QString::fromStdString(node->name)].setHeight(high);
    }
    return true;
}

std::optional<StateForm> tried(const lab::Snapshot& snapshot, const PictureState& state, const QSizeF& room, Try how)
{
    StateForm out{.cards = smallestCardForm(snapshot.nodes, how.kind, how.letters), .sizes = {}};
    const qreal em = out.cards.em();
    const Widths widths(snapshot, state, out.cards);
    std::map<int, Column> columns;
    for (const auto& node : snapshot.nodes) {
        const auto* card = state.of(node.name);
        qreal widest = card && card->phone ? widestPhone : widestCard;
        if (node.kind == lab::NodeKind::Target)
            widest = card ? widestTarget : 0;
        auto& column = columns[lookOf(node.kind).column];
        column.nodes.push_back(&node);
        column.needed = std::max(column.needed, widths.of(node));
        column.widest = std::max({column.widest, column.needed, widest * em});
    }
    qreal spare = room.width() - sides - how.gap * qreal(columns.size() - 1), wanted = 1;
    for (const auto& [place, column] : columns) {
        spare -= column.needed;
        wanted += column.widest - column.needed;
    }
    if (spare < 0)
        return std::nullopt;
    constexpr qreal forCards = 0.55; // of what is spare; the lines get the rest
    const qreal growth = std::min(1.0, spare * forCards / wanted);
    qreal narrowest = room.width();
    for (const auto& [place, column] : columns) {
        if (!setHeights(column, state, room.height(), out))
            return std::nullopt;
        const qreal wide = column.needed + (column.widest - column.needed) * growth;
        for (const auto* node : column.nodes) {
            out.sizes[QString::fromStdString(node->name)].setWidth(wide);
            if (node->kind != lab::NodeKind::Target)
                narrowest = std::min(narrowest, wide);
        }
    }
    widenCards(out.cards, snapshot.nodes, narrowest);
    return out;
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

std::optional<StateForm> stateFormFor(const lab::Snapshot& snapshot, const PictureState& state, const QSizeF& room)
{
    using namespace state_form_detail;
    const auto hasState = [&](const lab::NodeView& node) { return state.of(node.name) != nullptr; };
    if (std::ranges::none_of(snapshot.nodes, hasState) || needsRing(snapshot.nodes))
        return std::nullopt;
    for (const auto& how : stateTries)
        if (how.letters * Theme::letter() >= leastStateLetters)
            if (auto form = tried(snapshot, state, room, how))
                return form;
    return std::nullopt;
}

} // namespace halab::app
