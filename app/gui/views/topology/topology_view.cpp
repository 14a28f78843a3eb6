// The state, layout and invalidation logic of TopologyView.

#include "gui/views/topology/topology_view.h"

#include "cluster/picture/link_routing.h"
#include "common/demo/scene_card.h"
#include "common/node_state/state_texts.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_painter.h"
#include "gui/views/topology/topology_accessible.h"
#include "gui/views/topology/topology_style.h"
#include "gui/views/topology/topology_viewport.h"

#include <QMetaMethod>

#include <algorithm>
#include <tuple>
#include <utility>

namespace halab::app {

namespace {

/// Pixels around a card for its selection outline and the tag on its upper edge.
constexpr qreal cardInvalidationMargin = 12;

/// Returns true if the card needs no repaint when its node changes from `a` to `b`. Counters that aren't displayed are
/// ignored. The caller checks separately whether `state` has changed.
bool hasSameCardAppearance(const lab::NodeView& a, const lab::NodeView& b)
{
    const auto visibleFields = [](const lab::NodeView& node) {
        constexpr int progressSteps = 200;
        return std::make_tuple(node.stateText, node.cardTitle, node.routeText, node.badge, node.badgeKind,
            int(node.waitFraction * progressSteps), node.position, node.peerWaitSeconds, node.members,
            node.membersExpected, node.isGuest, node.address, node.webUrl);
    };
    return visibleFields(a) == visibleFields(b) && a.state != lab::NodeState::Settling; // the settling ring is animated
}

bool hasSameLines(const lab::picture::DiagramPlan& a, const lab::picture::DiagramPlan& b)
{
    const auto line = [](const lab::LinkView& link) {
        return std::tie(
            link.from, link.to, link.layer, link.cut, link.degraded, link.fault, link.areNotPeers, link.deadEnd);
    };
    // An Alertmanager without peers has no gossip line.
    const auto node = [](const lab::NodeView& view) { return std::pair(view.state, view.members < 2); };
    return a.frames == b.frames && std::ranges::equal(a.links, b.links, {}, line, line) &&
        std::ranges::equal(a.nodes, b.nodes, {}, node, node);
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
    setAccessibleName(tr("Topology of the cluster"));
    // not in the initializer list: creating its widgets calls event(), which reads the pointer
    m_viewport = new TopologyViewport(*this);
    connect(m_viewport, &TopologyViewport::fitted, this, &TopologyView::layOut);
    connect(m_viewport, &TopologyViewport::zoomed, this, [this] {
        if (m_replicas == lab::picture::ReplicaDisplay::Folded)
            layOut();
    });
    connect(m_viewport, &TopologyViewport::transformChanged, this, [this] {
        m_dirtyRegion = rect();
        update();
        Q_EMIT contentChanged();
    });
    connect(&Theme::instance(), &Theme::changed, this, &TopologyView::layOut);
}

void TopologyView::showSnapshot(const lab::SnapshotPtr& snapshot, TopologyState state)
{
    const bool isFirst = std::exchange(m_snapshot, m_calm.reduce(snapshot, state)) == nullptr;
    const auto before = std::exchange(m_scene.plan, m_calm.planOf(*m_snapshot, m_replicas));
    const auto stateBefore = std::exchange(m_state, std::move(state));
    // The size of a projector's card depends on its text.
    if (isFirst || m_isProjector || !plan().hasSameLayoutAs(before) || !m_state.hasSameParts(stateBefore))
        return layOut();
    // Cards that have made room for an alert keep it, so that an earlier moment or a resolved alert moves nothing.
    if (m_state.tokenSlotsWanted() > m_tokenSlotsWanted)
        return layOut();
    invalidateChanges(before);
    invalidateChanges(stateBefore);
    Q_EMIT contentChanged();
}

void TopologyView::invalidateChanges(const TopologyState& before)
{
    if (before.lostGossip != m_state.lostGossip || before.actions != m_state.actions ||
        before.linkNotes != m_state.linkNotes || before.highlightedNodes != m_state.highlightedNodes ||
        before.senders() != m_state.senders())
        return invalidate();
    if (!m_showsState && !m_showsBands)
        return;
    for (const auto& [name, card] : m_state.cards)
        if (card != *before.findCard(name) || before.stepStart != m_state.stepStart)
            invalidateCardState(name);
    for (const auto& [name, tokens] : m_state.tokens)
        if (tokens != before.tokens.at(name))
            invalidateCard(name);
}

/// Schedules a repaint of whatever has changed since `before`. A changed line can move any label, so it causes a full
/// repaint. A changed node state also causes a full repaint, because lines depend on the state of their endpoints.
void TopologyView::invalidateChanges(const lab::picture::DiagramPlan& before)
{
    const auto& current = plan();
    if (!hasSameLines(before, current))
        return invalidate();
    for (std::size_t i = 0; i < current.nodes.size(); ++i) {
        const auto& name = current.nodes[i].name;
        if (!hasSameCardAppearance(before.nodes[i], current.nodes[i]) ||
            (current.jobOf(name) && *current.jobOf(name) != *before.jobOf(name)))
            invalidateCard(name);
    }
    for (std::size_t i = 0; i < current.links.size(); ++i) {
        if (before.links[i].delivery == current.links[i].delivery &&
            isLinkActive(before, before.links[i]) == isLinkActive(current, current.links[i]) &&
            carriesOnlyResolved(before, before.links[i]) == carriesOnlyResolved(current, current.links[i]))
            continue;
        if (current.bundleOf(current.links[i]))
            return invalidate();
        m_figures.reset();
        invalidate(toQRectF(lab::picture::boundsOf(routeOf(current.links[i])).expanded(cardInvalidationMargin)));
    }
}

QString TopologyView::descriptionOf(const lab::NodeView& view) const
{
    const auto machine = view.machine.empty() ? std::string() : lab::picture::titleOf({.name = view.machine});
    QStringList parts{sanitizeLine(view.cardTitle), sanitizeLine(view.stateText), sanitizeLine(view.badge),
        StateText::accessibleDescription(m_state, view), sanitizeLine(machine),
        sanitizeLine(lab::picture::nodeTagsText(view))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(". "));
}

void TopologyView::updateAccessibility()
{
    const auto text = [this]() -> QString {
        if (const auto* frame = focus().highlightedFrame)
            return sanitizeLine(lab::picture::titleOf(*frame));
        if (!m_snapshot)
            return {};
        for (const auto& link : m_snapshot->links)
            if (m_selectedLink && link.from == m_selectedLink->from && link.to == m_selectedLink->to &&
                link.layer == m_selectedLink->layer)
                return linkText(link);
        const auto* node = m_snapshot->node(m_selectedNode.toStdString());
        return node == nullptr ? QString() : sanitizeText(node->name + ": " + node->stateText + ". " + node->badge);
    }();
    if (text != accessibleDescription())
        setAccessibleDescription(text);
}

void TopologyView::clear()
{
    m_snapshot.reset();
    m_scene = {};
    m_messages.setMessages({});
    m_selectedNode.clear();
    m_hoveredCard.clear();
    m_selectedLink.reset();
    m_selectedFrame.reset();
    m_press.reset();
    m_marks.clear();
    m_missingLinks.clear();
    m_state = {};
    m_showsState = m_showsBands = false;
    m_viewport->setShowsCluster(false);
    m_viewport->reset();
    invalidate();
}

void TopologyView::setSelectedNode(const QString& name)
{
    if (m_selectedNode == name && !m_selectedLink && !m_selectedFrame)
        return;
    m_selectedNode = name;
    m_selectedLink.reset();
    m_selectedFrame.reset();
    invalidate();
    // don't scroll the card away from under the pointer
    if (const auto card = cardRect(name); !card.isNull() && !m_press)
        m_viewport->ensureVisible(card.adjusted(
            -cardInvalidationMargin, -cardInvalidationMargin, cardInvalidationMargin, cardInvalidationMargin));
}

void TopologyView::selectLinkOrFrame(
    const std::optional<lab::LinkView>& link, const std::optional<lab::picture::DiagramFrame>& frame)
{
    if (link == m_selectedLink && frame == m_selectedFrame)
        return;
    m_selectedLink = link;
    m_selectedFrame = frame;
    invalidate();
}

void TopologyView::setHovered(const std::string& card)
{
    if (std::exchange(m_hoveredCard, card) != card)
        invalidate();
}

lab::picture::DiagramFocus TopologyView::focus() const
{
    lab::picture::DiagramFocus out{
        .hovered = m_hoveredCard, .selected = cardName(m_selectedNode), .hiddenLayers = m_hiddenLayers};
    if (m_isProjector && m_snapshot)
        out.senders = findAudienceSenders(*m_snapshot, m_state);
    else if (m_showsState)
        out.senders = m_state.senders();
    out.way = wayCards();
    if (m_selectedLink)
        out.selectedLink = lineOf(*m_selectedLink);
    for (const auto& frame : plan().frames)
        if (m_selectedFrame && frame.name == m_selectedFrame->name && frame.isZone == m_selectedFrame->isZone)
            out.highlightedFrame = &frame;
    for (const auto& [name, card] : m_state.cards)
        if (m_showsState && !card.scrapeCounts.empty())
            out.cardsWithScrapeCount.insert(name);
    if (Theme::instance().isDark())
        out.idleOpacity = 0.5;
    return out;
}

void TopologyView::setMarks(const NodeMarks& marks)
{
    if (marks == m_marks)
        return;
    m_marks = marks;
    invalidate();
}

void TopologyView::setWay(std::optional<std::set<std::string>> nodes)
{
    if (std::exchange(m_way, std::move(nodes)) != m_way)
        invalidate();
}

std::optional<std::set<std::string>> TopologyView::wayCards() const
{
    return m_way.transform([this](const std::set<std::string>& nodes) {
        std::set<std::string> out;
        for (const std::string& node : nodes)
            if (const auto* card = plan().cardOf(node))
                out.insert(card->name);
        return out;
    });
}

void TopologyView::setMissingLinks(std::vector<lab::LinkView> links)
{
    if (links == m_missingLinks)
        return;
    m_missingLinks = std::move(links);
    invalidate();
}

void TopologyView::setPreviewMode(bool isPreview)
{
    m_isPreview = isPreview;
    setFocusPolicy(isPreview ? Qt::NoFocus : Qt::StrongFocus);
    updateGeometry();
    setAlwaysFitted(isPreview);
}

void TopologyView::setScale(qreal scale)
{
    if (!qFuzzyCompare(std::exchange(m_scale, scale), scale))
        layOut();
}

void TopologyView::setProjectorMode(bool isProjector)
{
    m_isProjector = isProjector;
    setAlwaysFitted(isProjector);
}

void TopologyView::setAlwaysFitted(bool on)
{
    m_viewport->setAlwaysFitted(on);
    layOut();
}

void TopologyView::setHasFooters(bool on)
{
    if (std::exchange(m_hasFooters, on) != on)
        layOut();
}

void TopologyView::setCalmStage(const std::optional<lab::CalmStage>& stage)
{
    if (!m_calm.setStage(stage) || !m_snapshot)
        return;
    showSnapshot(m_calm.source(), m_state);
    invalidate();
}

void TopologyView::setDropHighlight(bool on)
{
    if (std::exchange(m_showsDropHighlight, on) != on)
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
    m_routeCache.clear();
    m_areLabelsStale = true;
    m_dirtyRegion = rect();
    m_messages.placeMessages();
    updateAccessibility();
    update();
    Q_EMIT contentChanged();
}

void TopologyView::invalidate(const QRectF& area)
{
    const auto pixels = m_viewport->transform().mapRect(area).toAlignedRect() & rect();
    m_dirtyRegion += pixels;
    update(pixels);
}

void TopologyView::invalidateCard(const std::string& card)
{
    if (card == cardName(m_selectedNode))
        updateAccessibility();
    if (const auto entry = m_scene.layout.cards.find(card); entry != m_scene.layout.cards.end())
        invalidate(toQRectF(entry->second.card.expanded(cardInvalidationMargin)));
}

/// Schedules a repaint of the part of a card that shows its NodeCardState. That part changes with every scrape.
void TopologyView::invalidateCardState(const std::string& card)
{
    const auto* view = plan().cardOf(card);
    const QRectF box = view ? NodePainter(*this).stateBox(*view) : QRectF();
    if (box.isEmpty())
        return invalidateCard(card);
    // Outlines reach beyond the left and right of the box. The top is moved down, so that rounding to whole pixels does
    // not include the card's header.
    constexpr qreal outlineWidth = 2;
    invalidate(box.adjusted(-outlineWidth, 1, outlineWidth, -outlineWidth));
}

void TopologyView::resizeEvent(QResizeEvent* /*event*/) { layOut(); }

void TopologyView::layOut()
{
    if (m_snapshot) {
        m_viewport->setShowsCluster(m_snapshot->guide.isCluster);
        setReplicaDisplay(lab::picture::ReplicaDisplay::Separate);
        layOutAroundButtons();
        constexpr int foldedServersMin = 7; // Folding fewer saves little room.
        const auto isServer = [](const lab::NodeView& node) {
            return node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
        };
        const bool isReadable = m_cardStyle.kind != NodeCardStyle::Kind::Icon && m_viewport->scale() >= m_scale &&
            m_scene.layout.size.height * m_viewport->scale() <= height() + 1;
        if (m_snapshot->guide.isCluster && !m_isProjector && !isReadable && !m_viewport->isZoomedByUser() &&
            std::ranges::count_if(plan().nodes, isServer) >= foldedServersMin) {
            setReplicaDisplay(lab::picture::ReplicaDisplay::Folded);
            layOutAroundButtons();
        }
    }
    invalidate();
    Q_EMIT laidOut();
}

void TopologyView::setReplicaDisplay(lab::picture::ReplicaDisplay replicas)
{
    if (std::exchange(m_replicas, replicas) != replicas)
        m_scene.plan = m_calm.planOf(*m_snapshot, replicas);
}

void TopologyView::layOutAroundButtons()
{
    QRectF layoutArea(rect());
    layOutIn(layoutArea);
    const auto buttons = m_viewport->transform().inverted().mapRect(QRectF(m_viewport->areaUnderButtons()));
    const auto isCovered = [&](const auto& entry) { return toQRectF(entry.second.card).intersects(buttons); };
    if (std::ranges::any_of(m_scene.layout.cards, isCovered)) {
        layoutArea.setBottom(m_viewport->areaUnderButtons().top());
        layOutIn(layoutArea);
    }
}

void TopologyView::layOutIn(const QRectF& layoutArea)
{
    const auto ordinaryUse = m_hasFooters ? CardUse::Control : CardUse::Display;
    const auto screenUse = m_isPreview ? CardUse::Preview : ordinaryUse;
    const auto& wholePlan = m_calm.wholePlan(plan());
    const auto style = chooseTopologyStyle(
        wholePlan, m_state, layoutArea.size() / m_scale, m_isProjector ? CardUse::Projector : screenUse);
    m_cardStyle = style.cards;
    m_tokenSlotsWanted = m_state.tokenSlotsWanted();
    m_showsState = style.showsState;
    m_showsBands = style.showsBands;
    m_scene.em = style.measures.em;
    const auto layOutAt = [&](qreal drawnScale) {
        m_scene.layout = lab::picture::layOut(
            wholePlan, style.measures, {layoutArea.width() / drawnScale, layoutArea.height() / m_scale});
        m_calm.removeHiddenCards(m_scene.layout);
        m_viewport->setContent({m_scene.layout.size.width, m_scene.layout.size.height}, layoutArea, m_scale);
    };
    layOutAt(m_scale);
    if (!m_viewport->isZoomedByUser() &&
        m_viewport->scale() < m_scale) // a diagram that shrinks to fit keeps the full width
        layOutAt(m_viewport->scale());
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

const lab::picture::Polyline& TopologyView::routeOf(const lab::LinkView& line) const
{
    const auto [entry, isNew] = m_routeCache.try_emplace({line.from, line.to, line.layer});
    if (isNew) {
        const auto found = std::ranges::find_if(plan().links, [&](const lab::LinkView& link) {
            return link.layer == line.layer && link.from == line.from && link.to == line.to;
        });
        entry->second = found == plan().links.end() && line.cut
            ? lab::picture::routeLink(m_scene.layout, line) // a missing link
            : lab::picture::linkPath(m_scene, found == plan().links.end() ? line : *found, focus());
    }
    return entry->second;
}

QPainterPath TopologyView::linkPath(const lab::LinkView& link) const
{
    return m_viewport->transform().map(toPainterPath(routeOf(lineOf(link))));
}

QRectF TopologyView::boxOf(const lab::NodeView& card) const
{
    return toQRectF(m_scene.layout.cards.at(card.name).card);
}

QRectF TopologyView::cardRect(const QString& name) const
{
    const auto* card = plan().cardOf(name.toStdString());
    return card ? m_viewport->transform().mapRect(boxOf(*card)) : QRectF();
}

QRectF TopologyView::anchorRect(const QString& name) const
{
    const auto* card = plan().cardOf(name.toStdString());
    return card ? m_viewport->transform().mapRect(toQRectF(m_scene.layout.cards.at(card->name).anchor)) : QRectF();
}

QRectF TopologyView::footerOf(const lab::NodeView& card) const
{
    if (!m_cardStyle.hasFooters || plan().jobOf(card.name))
        return {};
    const auto* state = m_showsState ? m_state.findCard(card.name) : nullptr;
    const qreal em = m_cardStyle.em(), margin = state && state->phone ? 0.9 * em : 0.4 * em;
    QRectF footer = boxOf(card).adjusted(margin, 0, -margin, -margin + 0.1 * em);
    footer.setTop(footer.bottom() - m_cardStyle.footerHeight() + 0.2 * em);
    return footer;
}

QRectF TopologyView::footerRect(const QString& name) const
{
    const auto* card = plan().cardOf(name.toStdString());
    return card ? m_viewport->transform().mapRect(footerOf(*card)) : QRectF();
}

QRectF TopologyView::frameTitleRect(std::size_t frame) const
{
    return m_viewport->transform().mapRect(toQRectF(m_scene.layout.frames[frame].title));
}

QRectF TopologyView::frameRect(std::size_t frame) const
{
    return m_viewport->transform().mapRect(toQRectF(m_scene.layout.frames[frame].box));
}

bool TopologyView::offersWhy() const
{
    return !m_state.isOfCopy && isSignalConnected(QMetaMethod::fromSignal(&TopologyView::whyRequested));
}

qreal TopologyView::scale() const { return m_viewport->scale(); }

} // namespace halab::app
