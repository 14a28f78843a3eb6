#pragma once

// The diagram of the cluster: a card for each node, the links between them, and the messages that travel along the
// links. Static content is cached in a pixmap, of which only changed parts are repainted. Messages are drawn on top,
// updating only their old and new areas.
//
// The engine (cluster/picture) computes the layout and decides which lines are drawn.
//
// Keyboard: the arrow keys move between nodes, L cycles through a node's links, and G through machines and zones. Enter
// or Space selects, the menu key or M opens the context menu, Delete stops a node, and Esc selects the entire cluster.
// On a job, Enter lists its nodes. In a user's own cluster, the editor (operate/editor) gets keys and drags first.

#include "cluster/picture/figures.h"
#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"
#include "gui/session/node_mark.h"
#include "gui/views/topology/calm_picture.h"
#include "gui/views/topology/link_label_placer.h"
#include "gui/views/topology/link_labels.h"
#include "gui/views/topology/message_layer.h"
#include "gui/views/topology/node_card_style.h"

#include <QPainterPath>
#include <QPixmap>
#include <QRegion>
#include <QWidget>

#include <tuple>

namespace halab::app {

class TopologyViewport;

class TopologyView : public QWidget {
    Q_OBJECT

public:
    explicit TopologyView(QWidget* parent = nullptr);

    /// Displays `snapshot`. The cards show `state` in full if there is enough space. With less space, they show a
    /// one-line summary or omit the state.
    void showSnapshot(const lab::SnapshotPtr& snapshot, TopologyState state = {});
    const TopologyState& state() const { return m_state; }
    bool showsState() const { return m_showsState; }
    /// Returns true if the cards show a one-line summary (a band) instead of their full state.
    bool showsBands() const { return m_showsBands; }
    /// Returns a node's description for screen readers. The node's state is included even if the card is too small to
    /// show it.
    QString descriptionOf(const lab::NodeView& view) const;
    /// Sets the messages in flight, which are drawn over the diagram.
    void showMessages(const std::vector<MovingGlyph>& messages);
    void setSelectedNode(const QString& name);
    QString selectedNode() const { return m_selectedNode; }
    /// Returns the displayed lab snapshot, or nullptr before the first one has arrived.
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const lab::picture::DiagramScene& scene() const { return m_scene; }
    const lab::picture::DiagramPlan& plan() const { return m_scene.plan; }
    /// Highlights the nodes in `marks` at the request of another view. The text given for a node replaces that node's
    /// status badge.
    void setMarks(const NodeMarks& marks);
    /// Lights the links between `nodes`, which an alert passes. std::nullopt ends that.
    void setWay(std::optional<std::set<std::string>> nodes);
    std::optional<std::set<std::string>> wayCards() const; ///< Returns the names of the cards that show those nodes.
    /// Sets links that should exist but don't. They are drawn as if they were cut.
    void setMissingLinks(std::vector<lab::LinkView> links);
    /// Makes the view a non-interactive preview of nodes that aren't running.
    void setPreviewMode(bool isPreview);
    /// Lets nodes be selected but offers no actions on them. For nodes that this lab doesn't control.
    void setReadOnly(bool on) { m_isReadOnly = on; }
    /// Scales everything, including lines, for viewing from a distance. The default is 1.
    void setScale(qreal scale);
    /// Uses the cards of audience_card.h. If space allows, no text is smaller than the theme's font multiplied by the
    /// scale. The diagram is painted without a cache, so that a PDF gets real text.
    void setProjectorMode(bool isProjector);
    /// Keeps the entire diagram visible and disables scrolling. Preview and projector mode imply this.
    void setAlwaysFitted(bool on);
    /// Gives each card a footer with the node's address, if there is room. The owner may cover it with actions.
    void setHasFooters(bool on);
    /// Leaves out what the calm view has not revealed yet, also from snapshot() and plan(). std::nullopt ends that.
    void setCalmStage(const std::optional<lab::CalmStage>& stage);
    /// Shows or hides the outline that indicates that a new node can be dropped here.
    void setDropHighlight(bool on);
    void setLayerVisible(lab::LinkLayer layer, bool visible);
    bool isLayerVisible(lab::LinkLayer layer) const { return !m_hiddenLayers.contains(layer); }
    void clear();

    /// Returns a node's card in widget coordinates, or an empty rectangle for an unknown node. For tests and menus.
    QRectF cardRect(const QString& name) const;
    QRectF anchorRect(const QString& name) const; ///< Like cardRect(), but for the part to which links attach.
    /// Returns the usable part of a card's footer in widget coordinates, or an empty rectangle if it has no footer.
    QRectF footerRect(const QString& name) const;
    const NodeCardStyle& cardStyle() const { return m_cardStyle; }
    /// Returns the path of `link` in widget coordinates.
    QPainterPath linkPath(const lab::LinkView& link) const;
    /// Returns the rectangle of a machine's or zone's title, in widget coordinates. `frame` is an index into
    /// plan().frames.
    QRectF frameTitleRect(std::size_t frame) const;
    QRectF frameRect(std::size_t frame) const; ///< Like frameTitleRect(), but for the whole frame.
    std::string cardAt(const QPointF& position) const;
    QString nodeAt(const QPointF& position) const;
    const lab::picture::DiagramFrame* frameAt(const QPointF& position, bool titleOnly) const;
    /// Forgets the pressed mouse button, so that its release is no click. For an event filter that takes over a drag.
    void cancelPress() { m_press.reset(); }
    void scrollTowards(const QPointF& position); ///< Scrolls if a drag at `position` is near the edge.
    /// Returns the notification whose "Why?" link is at `position`, or nullptr.
    const PhoneNotification* whyLinkAt(const QPointF& position) const;
    qreal scale() const; ///< Returns the factor by which the diagram is scaled on screen, including the user's zoom.
    const std::optional<lab::LinkView>& selectedLink() const { return m_selectedLink; }
    /// Returns the hover, selection and layer state that determines which lines are drawn and emphasized.
    lab::picture::DiagramFocus focus() const;

    /// activateCard(), activateFrame() and activateLink() act like a click on a node's card, on the frame around a
    /// machine or zone, and on a link. If the element represents several nodes or links, a menu lets the user choose
    /// among them. `at` is in screen coordinates.
    void activateCard(const std::string& card, const QPoint& at, bool forMenu);
    void activateFrame(const lab::picture::DiagramFrame& frame, const QPoint& at);
    void activateLink(const std::vector<lab::LinkView>& links, const QPoint& at);
    static QString linkText(const lab::LinkView& link);

    /// Returns the name of the card that contains `node`, or an empty string.
    std::string cardName(const QString& node) const;
    /// Returns `link` as the diagram draws it. Each node name is replaced by the name of the card that shows the node.
    lab::LinkView lineOf(lab::LinkView link) const;
    /// Returns the polyline along which `line` is drawn. The result is cached.
    const lab::picture::Polyline& routeOf(const lab::LinkView& line) const;
    QRectF boxOf(const lab::NodeView& card) const; ///< Returns a card's box in scene coordinates.
    QRectF footerOf(const lab::NodeView& card) const; ///< Like footerRect(), but in scene coordinates.
    const NodeMarks& marks() const { return m_marks; }
    const std::string& hoveredCard() const { return m_hoveredCard; }
    /// Returns true if something answers whyRequested(). Otherwise a phone must not offer “Why?”.
    bool offersWhy() const;
    bool isPreview() const { return m_isPreview; }
    /// Paints all static content in scene coordinates.
    void paintEntireScene(QPainter& painter);

    /// Returns the labels of the links between nodes as last painted, in scene coordinates.
    const std::vector<LinkLabel>& linkLabels() const { return m_linkLabels.labels(); }
    const std::vector<PlacedLinkNote>& linkNotes() const { return m_linkLabels.notes(); }

    QSize sizeHint() const override { return {760, 520}; }
    QSize minimumSizeHint() const override { return m_isPreview ? QSize(240, 200) : QSize(420, 280); }

Q_SIGNALS:
    void nodeSelected(const QString& node);
    void nodePressed(const QString& node); ///< Emitted after nodeSelected() on a click, Enter or Space.
    void contentChanged(); ///< Emitted when the selection, or the state or position of a node, may have changed.
    void clusterSelected(); ///< Emitted on a click on the background, or on Esc.
    void nodeMenuRequested(const QString& node, const QPoint& globalPosition);
    void linkMenuRequested(const QString& from, const QString& to, const QPoint& globalPosition);
    void frameMenuRequested(const QString& machineOrZone, bool isZone, const QPoint& globalPosition);
    void stopRequested(const QString& node);
    void browserRequested(const QString& node); ///< Emitted on a click on the address in a card's footer.
    /// Emitted on a click on "Why?" beside an unwanted notification. `received` is its time in RFC 3339.
    void whyRequested(const QString& group, const QString& received);
    void laidOut(); ///< Emitted after a new layout, caused by a change of nodes, displayed state or size.

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    /// The state of a left button press until its release.
    struct MousePress {
        QPointF startPosition, currentPosition;
        QString node; ///< The pressed node; empty if there is none.
        bool isDrag = false;
    };

    // Positions are in widget coordinates; areas, boxes and routes are in scene coordinates.
    QPointF mapToScene(const QPointF& position) const;
    std::vector<lab::LinkView> linksAt(const QPointF& position) const;
    std::vector<lab::LinkView> linksForLines(const std::function<bool(const lab::LinkView&)>& accepts) const;
    /// Returns a description of the held message at `position`, or an empty string if there is none. A held message is
    /// one that a pause has frozen in flight.
    QString heldMessageTextAt(const QPointF& position) const;
    /// Returns the node whose address is at `position`, or nullptr. Only an address that a browser can open counts.
    const lab::NodeView* addressAt(const QPointF& position) const;
    QString toolTipAt(const QPointF& position) const;
    QString nodeToolTip(const lab::NodeView& view) const;
    void handleClick(const QPointF& position, bool forMenu);
    void dragTo(const QPointF& position);
    void moveSelection(const QPointF& direction);
    void selectNextLink();
    void selectNextFrame();
    void activateSelection(bool forMenu);
    void selectLinkOrFrame(
        const std::optional<lab::LinkView>& link, const std::optional<lab::picture::DiagramFrame>& frame);
    void setHovered(const std::string& card);

    void layOut();
    void layOutAroundButtons();
    /// Plans the snapshot again, with or without folded replicas.
    void setReplicaDisplay(lab::picture::ReplicaDisplay replicas);
    void layOutIn(const QRectF& layoutArea);
    void invalidate(); ///< Schedules a repaint of everything.
    void invalidate(const QRectF& area);
    void invalidateCard(const std::string& card);
    void invalidateCardState(const std::string& card);
    void invalidateChanges(const lab::picture::DiagramPlan& before);
    void invalidateChanges(const TopologyState& before);

    void prepareStaticLayer();
    void paintFromCache(QPainter& painter, const QRegion& region);
    void repaintDirtyRegion();
    void paintStaticPart(QPainter& painter, const QRect& part) const;
    void paintStatic(QPainter& painter, const QRectF& area) const;
    void paintFrameMenuArrows(QPainter& painter, const QRectF& area) const;
    void updateAccessibility();

    CalmPicture m_calm;
    lab::SnapshotPtr m_snapshot;
    lab::picture::DiagramScene m_scene;
    TopologyViewport* m_viewport = nullptr;
    TopologyState m_state;
    bool m_showsState = false, m_showsBands = false;
    qreal m_scale = 1;
    NodeCardStyle m_cardStyle;
    int m_tokenSlotsWanted = 0; ///< TopologyState::tokenSlotsWanted() at the last layout.
    QString m_selectedNode;
    /// The selected link, if any. A node (m_selectedNode) can be selected at the same time.
    std::optional<lab::LinkView> m_selectedLink;
    std::optional<lab::picture::DiagramFrame> m_selectedFrame; ///< The selected machine or zone.
    std::string m_hoveredCard;
    std::optional<MousePress> m_press;
    std::set<lab::LinkLayer> m_hiddenLayers;
    NodeMarks m_marks;
    std::optional<std::set<std::string>> m_way;
    lab::picture::ReplicaDisplay m_replicas = lab::picture::ReplicaDisplay::Separate;
    std::vector<lab::LinkView> m_missingLinks;
    bool m_isPreview = false;
    bool m_isProjector = false, m_hasFooters = false;
    bool m_isReadOnly = false;
    bool m_showsDropHighlight = false; ///< A new node is being dragged over the view.
    QPixmap m_staticLayer;
    QRegion m_dirtyRegion; ///< The part of m_staticLayer that must be repainted, in widget coordinates.
    std::optional<lab::picture::Figures> m_figures; ///< Cached frames and lines; std::nullopt if they must be rebuilt.
    LinkLabels m_linkLabels{*this};
    bool m_areLabelsStale = true;
    mutable std::map<std::tuple<std::string, std::string, lab::LinkLayer>, lab::picture::Polyline> m_routeCache;
    MessageLayer m_messages{*this};
};

} // namespace halab::app
