// The state, layout and invalidation logic of TopologyView.

#include "gui/views/topology/topology_view.h"

#include "cluster/picture/ways.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/picture_form.h"
#include "gui/views/topology/picture_port.h"
#include "gui/views/topology/state_texts.h"
#include "gui/views/topology/topology_accessible.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace halab::app {

namespace {

/// Pixels around a card for its shadow, selection outline and chip.
constexpr qreal cardRim = 12;

/// Returns true if both nodes' cards look the same. Counters that aren't displayed are ignored.
bool looksLike(const lab::NodeView& one, const lab::NodeView& other)
{
    const auto shown = [](const lab::NodeView& node) {
        constexpr int finely = 200;
        return std::make_tuple(node.stateText, node.badge, node.badgeKind, int(node.waitFraction * finely),
            node.position, node.turn, node.members, node.membersExpected, node.isGuest);
    };
    return shown(one) == shown(other) && one.state != lab::NodeState::Settling; // the settling ring is animated
}

bool hasSameLines(const lab::picture::Plan& one, const lab::picture::Plan& other)
{
    const auto line = [](const lab::LinkView& link) {
        return std::tie(link.from, link.to, link.layer, link.cut, link.degraded, link.fault, link.areStrangers);
    };
    // An Alertmanager without peers has no gossip line.
    const auto node = [](const lab::NodeView& view) { return std::pair(view.state, view.members < 2); };
    return one.frames == other.frames && std::ranges::equal(one.links, other.links, {}, line, line) &&
        std::ranges::equal(one.nodes, other.nodes, {}, node, node);
}

} // namespace

TopologyView::TopologyView(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("topology"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    installTopologyAccessible();
    setAccessibleName(tr("Picture of the cluster"));
    // not in the initializer list: creating its widgets calls event(), which reads the pointer
    m_port = new PicturePort(*this);
    connect(m_port, &PicturePort::moved, this, [this] {
        m_stale = rect();
        update();
    });
    connect(&Theme::instance(), &Theme::changed, this, &TopologyView::layOut);
}

void TopologyView::showSnapshot(const lab::SnapshotPtr& snapshot, PictureState state)
{
    const bool isFirst = std::exchange(m_snapshot, snapshot) == nullptr;
    const auto before = std::exchange(m_scene.plan, lab::picture::planOf(*snapshot));
    const auto stateBefore = std::exchange(m_state, std::move(state));
    if (isFirst || !plan().hasShapeOf(before) || !m_state.hasSameParts(stateBefore))
        return layOut();
    invalidateChanges(before);
    invalidateChanges(stateBefore);
}

void TopologyView::invalidateChanges(const PictureState& before)
{
    if (before.lost != m_state.lost)
        return invalidate();
    if (!m_showsState && !m_showsBands)
        return;
    for (const auto& [name, card] : m_state.cards)
        if (card != *before.of(name))
            invalidateCard(name);
}

/// Lines depend on the state of their endpoints, and changing them can move any label, so that repaints everything.
void TopologyView::invalidateChanges(const lab::picture::Plan& before)
{
    const auto& now = plan();
    if (!hasSameLines(before, now))
        return invalidate();
    for (std::size_t i = 0; i < now.nodes.size(); ++i) {
        const auto& name = now.nodes[i].name;
        if (!looksLike(before.nodes[i], now.nodes[i]) || (now.jobOf(name) && *now.jobOf(name) != *before.jobOf(name)))
            invalidateCard(name);
    }
    for (std::size_t i = 0; i < now.links.size(); ++i) {
        if (isBusy(before, before.links[i]) == isBusy(now, now.links[i]))
            continue;
        if (now.bundleOf(now.links[i]))
            return invalidate();
        m_figures.reset();
        invalidate(rectOf(lab::picture::boundsOf(way(now.links[i])).grown(cardRim)));
    }
}

QString TopologyView::descriptionOf(const lab::NodeView& view) const
{
    const auto machine = view.machine.empty() ? std::string() : lab::picture::titleOf({.name = view.machine});
    QStringList parts{shownLine(view.stateText), shownLine(view.badge), StateText::spoken(m_state, view),
        shownLine(machine), shownLine(lab::picture::marksOf(view))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(". "));
}

void TopologyView::updateAccessibility()
{
    const auto text = [this]() -> QString {
        if (const auto* frame = focus().frame)
            return shownLine(lab::picture::titleOf(*frame));
        if (!m_snapshot)
            return {};
        for (const auto& link : m_snapshot->links)
            if (m_link && link.from == m_link->from && link.to == m_link->to && link.layer == m_link->layer)
                return linkText(link);
        const auto node = std::ranges::find(m_snapshot->nodes, m_selected.toStdString(), &lab::NodeView::name);
        return node == m_snapshot->nodes.end() ? QString()
                                               : shownText(node->name + ": " + node->stateText + ". " + node->badge);
    }();
    if (text != accessibleDescription())
        setAccessibleDescription(text);
}

void TopologyView::clear()
{
    m_snapshot.reset();
    m_scene = {};
    m_glyphs.clear();
    m_flying.clear();
    m_selected.clear();
    m_hovered.clear();
    m_link.reset();
    m_frame.reset();
    m_press.reset();
    m_marks.clear();
    m_missing.clear();
    m_state = {};
    m_showsState = m_showsBands = false;
    m_port->setButtonsWanted(false);
    m_port->reset();
    invalidate();
}

void TopologyView::setSelected(const QString& name)
{
    if (m_selected == name && !m_link && !m_frame)
        return;
    m_selected = name;
    m_link.reset();
    m_frame.reset();
    invalidate();
    if (const auto card = cardOf(name); !card.isNull() && !m_press) // don't scroll the card away from under the pointer
        m_port->reveal(card.adjusted(-cardRim, -cardRim, cardRim, cardRim));
}

void TopologyView::selectPart(const std::optional<lab::LinkView>& link, const std::optional<lab::picture::Frame>& frame)
{
    if (link == m_link && frame == m_frame)
        return;
    m_link = link;
    m_frame = frame;
    invalidate();
}

void TopologyView::setHovered(const std::string& card)
{
    if (std::exchange(m_hovered, card) != card)
        invalidate();
}

lab::picture::Focus TopologyView::focus() const
{
    lab::picture::Focus out{.pointed = m_hovered, .selected = cardName(m_selected), .hidden = m_hiddenLayers};
    if (m_link)
        out.link = lineOf(*m_link);
    for (const auto& frame : plan().frames)
        if (m_frame && frame.name == m_frame->name && frame.isZone == m_frame->isZone)
            out.frame = &frame;
    for (const auto& [name, card] : m_state.cards)
        if (m_showsState && !card.scrapes.empty())
            out.counting.insert(name);
    if (Theme::instance().isDark())
        out.quiet = 0.5;
    return out;
}

void TopologyView::setMarks(const NodeMarks& marks)
{
    if (marks == m_marks)
        return;
    m_marks = marks;
    invalidate();
}

void TopologyView::setMissing(std::vector<lab::LinkView> ways)
{
    if (ways == m_missing)
        return;
    m_missing = std::move(ways);
    invalidate();
}

void TopologyView::setStill(bool still)
{
    m_isStill = still;
    setFocusPolicy(still ? Qt::NoFocus : Qt::StrongFocus);
    updateGeometry();
    setAlwaysFitted(still);
}

void TopologyView::setScale(qreal scale)
{
    if (!qFuzzyCompare(std::exchange(m_scale, scale), scale))
        layOut();
}

void TopologyView::setFar(bool far)
{
    m_isFar = far;
    setAlwaysFitted(far);
}

void TopologyView::setAlwaysFitted(bool on)
{
    m_port->setAlwaysFitted(on);
    layOut();
}

void TopologyView::setTopRoom(int pixels)
{
    if (std::exchange(m_topRoom, pixels) != pixels)
        layOut();
}

void TopologyView::setPanelRoom(const QSize& room, bool isOpen)
{
    if (room == m_panelRoom && isOpen == m_isPanelOpen)
        return;
    m_panelRoom = room;
    m_isPanelOpen = isOpen;
    layOut();
}

void TopologyView::setDropWanted(bool on)
{
    if (std::exchange(m_isDropWanted, on) != on)
        update();
}

void TopologyView::setLayerVisible(lab::LinkLayer layer, bool visible)
{
    if (visible)
        m_hiddenLayers.erase(layer);
    else
        m_hiddenLayers.insert(layer);
    invalidate();
}

void TopologyView::invalidate()
{
    m_figures.reset();
    m_ways.clear();
    m_areLabelsStale = true;
    m_stale = rect();
    placeMessages();
    updateAccessibility();
    update();
}

void TopologyView::invalidate(const QRectF& area)
{
    const auto pixels = m_port->transform().mapRect(area).toAlignedRect() & rect();
    m_stale += pixels;
    update(pixels);
}

void TopologyView::invalidateCard(const std::string& card)
{
    if (card == cardName(m_selected))
        updateAccessibility();
    if (const auto place = m_scene.layout.places.find(card); place != m_scene.layout.places.end())
        invalidate(rectOf(place->second.card.grown(cardRim)));
}

void TopologyView::resizeEvent(QResizeEvent* /*event*/) { layOut(); }

void TopologyView::layOut()
{
    m_usedWidth = width();
    if (m_snapshot) {
        m_port->setButtonsWanted(m_snapshot->guide.isCluster);
        QRectF room(0, m_topRoom, width(), height() - m_topRoom - (m_isPanelOpen ? m_panelRoom.height() : 0));
        layOutIn(room);
        const auto buttons = m_port->transform().inverted().mapRect(QRectF(m_port->covered()));
        const auto isCovered = [&](const auto& place) { return rectOf(place.second.card).intersects(buttons); };
        if (std::ranges::any_of(m_scene.layout.places, isCovered)) {
            room.setBottom(m_port->covered().top());
            layOutIn(room);
        }
    }
    invalidate();
    Q_EMIT laidOut();
}

/// Leaves the space of the closed node panel free, unless the cards would then show less detail.
void TopologyView::layOutIn(QRectF room)
{
    const auto formIn = [this](const QRectF& area) {
        return pictureFormFor(plan(), m_state, area.size() / m_scale, m_isStill, m_isFar);
    };
    auto form = formIn(room);
    if (!m_isPanelOpen && m_panelRoom.width() > 0) {
        const auto beside = room.adjusted(0, 0, -m_panelRoom.width(), 0);
        auto narrow = formIn(beside);
        const bool isAsGood = narrow.showsState == form.showsState && narrow.cards.kind != CardForm::Kind::Shape;
        if (isAsGood && spareWidth(plan(), narrow.measures, beside.size() / m_scale)) {
            form = std::move(narrow);
            room = beside;
        }
    }
    m_usedWidth = int(room.width());
    m_form = form.cards;
    m_showsState = form.showsState;
    m_showsBands = form.showsBands;
    m_scene.em = form.measures.em;
    m_scene.layout = lab::picture::layOut(plan(), form.measures, {room.width() / m_scale, room.height() / m_scale});
    m_port->setContent({m_scene.layout.size.width, m_scene.layout.size.height}, room, m_scale);
}

std::string TopologyView::cardName(const QString& node) const
{
    const auto* card = plan().cardOf(node.toStdString());
    return card ? card->name : std::string();
}

lab::LinkView TopologyView::lineOf(lab::LinkView link) const
{
    for (auto* end : {&link.from, &link.to})
        if (const auto* card = plan().cardOf(*end))
            *end = card->name;
    return link;
}

const lab::picture::Way& TopologyView::way(const lab::LinkView& line) const
{
    const auto [place, isNew] = m_ways.try_emplace({line.from, line.to, line.layer});
    if (isNew) {
        const auto known = std::ranges::find_if(plan().links, [&](const lab::LinkView& one) {
            return one.layer == line.layer && one.from == line.from && one.to == line.to;
        });
        place->second = known == plan().links.end() && line.cut
            ? lab::picture::ownWay(m_scene.layout, line) // a missing link
            : lab::picture::wayOf(m_scene, known == plan().links.end() ? line : *known, focus());
    }
    return place->second;
}

QPainterPath TopologyView::wayOf(const lab::LinkView& link) const
{
    return m_port->transform().map(pathOf(way(lineOf(link))));
}

QRectF TopologyView::boxOf(const lab::NodeView& card) const { return rectOf(m_scene.layout.places.at(card.name).card); }

QRectF TopologyView::cardOf(const QString& name) const
{
    const auto* card = plan().cardOf(name.toStdString());
    return card ? m_port->transform().mapRect(boxOf(*card)) : QRectF();
}

QRectF TopologyView::titleOf(std::size_t frame) const
{
    return m_port->transform().mapRect(rectOf(m_scene.layout.frames[frame].title));
}

qreal TopologyView::scale() const { return m_port->scale(); }

} // namespace halab::app
