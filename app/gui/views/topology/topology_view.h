#pragma once

// The picture of the cluster: a card for each node, the links between them, and what travels along them. What stands
// still is painted into a pixmap, of which only those parts are painted again that change. What travels is drawn over
// it, and only where it was and where it is.
//
// Where everything stands, and which lines are drawn, is the engine's business (cluster/picture).
//
// Keyboard: arrows walk from node to node, L through its links, G through machines and zones. Enter or Space selects,
// the menu key (or M) opens the verbs, Delete stops a node, Esc chooses the cluster as a whole. On a job Enter lists
// its nodes.

#include "cluster/picture/figures.h"
#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"
#include "gui/session/node_mark.h"
#include "gui/views/topology/card_form.h"
#include "gui/views/topology/label_room.h"
#include "gui/views/topology/picture_state.h"

#include <QPixmap>
#include <QRegion>
#include <QWidget>

#include <tuple>

namespace halab::app {

class PicturePort;

class TopologyView : public QWidget {
    Q_OBJECT

public:
    explicit TopologyView(QWidget* parent = nullptr);

    /// With `state` on the cards: all of it, or else one line of it on each, as far as there is room.
    void showSnapshot(const lab::SnapshotPtr& snapshot, PictureState state = {});
    const PictureState& state() const { return m_state; }
    bool showsState() const { return m_showsState; }
    bool showsBands() const { return m_showsBands; }
    /// What a screen reader is told of a node: its state too, with or without room for it.
    QString descriptionOf(const lab::NodeView& view) const;
    /// What is under way now, drawn over the picture.
    void showMessages(const std::vector<MovingGlyph>& messages);
    void setSelected(const QString& node);
    QString selected() const { return m_selected; }
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; } ///< null before there is one
    const lab::picture::Scene& scene() const { return m_scene; }
    const lab::picture::Plan& plan() const { return m_scene.plan; }
    /// They stand where a node's own badge would.
    void setMarks(const NodeMarks& marks);
    /// Ways that should be there, drawn as if they were cut.
    void setMissing(std::vector<lab::LinkView> ways);
    /// A picture of nodes that nobody runs: it is looked at, and nothing can be done to them.
    void setStill(bool still);
    /// Nodes of somebody else: they are looked at one by one, and nothing is offered that could be done to them.
    void setReadOnly(bool on) { m_isReadOnly = on; }
    /// Everything larger by this factor, lines too: for who sits far away. 1 at first.
    void setScale(qreal scale);
    /// The same for a whole room: no letters smaller than the theme's, times the scale.
    void setFar(bool far);
    /// Nobody can scroll it, so all of it is always seen. Still and far ones are so by themselves.
    void setAlwaysFitted(bool on);
    /// An open panel takes the width of `room` at the right, and frees its height below.
    void setPanelRoom(const QSize& room, bool isOpen);
    int widthBesidePanel() const { return width() - (m_isPanelOpen ? 0 : m_panelRoom.width()); }
    int usedWidth() const { return m_usedWidth; } ///< from the left: that, or all
    /// So many pixels at the top are for something that lies over the picture: no card and no line is there.
    void setTopRoom(int pixels);
    /// Shows that a new node can be let go here.
    void setDropWanted(bool on);
    /// Nodes can be dragged to machines and zones.
    void setMovable(bool on) { m_isMovable = on; }
    void setLayerVisible(lab::LinkLayer layer, bool visible);
    bool isLayerVisible(lab::LinkLayer layer) const { return !m_hiddenLayers.contains(layer); }
    void clear();

    /// Where a node's card is, for tests and menus; empty if unknown.
    QRectF cardOf(const QString& node) const;
    const CardForm& cardForm() const { return m_form; }
    QPainterPath wayOf(const lab::LinkView& link) const;
    QRectF titleOf(std::size_t frame) const; ///< of the plan
    qreal scale() const; ///< with the zoom
    const std::optional<lab::LinkView>& selectedLink() const { return m_link; }
    lab::picture::Focus focus() const;

    /// As a click does. A card of several nodes lists them first. `at` is on the screen.
    void chooseOnCard(const std::string& card, const QPoint& at, bool forMenu);
    void chooseFrame(const lab::picture::Frame& frame, const QPoint& at);
    void chooseLink(const std::vector<lab::LinkView>& links, const QPoint& at);
    static QString linkText(const lab::LinkView& link);
    /// All that stands still, in the picture's own pixels.
    void paintWhole(QPainter& painter);

    /// What is written beside a link.
    struct LinkLabel {
        lab::LinkView link;
        LabelRoom::Place place;
        QStringList lines;
        bool hasLoss = false; ///< the second line says what was lost there
    };
    /// As they were painted last, in the picture's own pixels.
    const std::vector<LinkLabel>& linkLabels() const { return m_labels; }

    QSize sizeHint() const override { return {760, 520}; }
    QSize minimumSizeHint() const override { return m_isStill ? QSize(240, 200) : QSize(420, 280); }

Q_SIGNALS:
    void nodeSelected(const QString& node);
    void nodePressed(const QString& node); ///< by the mouse, after it was selected
    void clusterSelected(); ///< no node: a click beside them, or Esc
    void menuWanted(const QString& node, const QPoint& globalPosition);
    void linkMenuWanted(const QString& one, const QString& other, const QPoint& globalPosition);
    void placeMenuWanted(const QString& place, bool isZone, const QPoint& globalPosition);
    void nodeDropped(const QString& node, const QString& place); ///< on a zone, or on another machine than its own
    void stopWanted(const QString& node);
    void laidOut(); ///< other nodes, other state or another size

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
    /// A message where it is now.
    struct Flying {
        MovingGlyph glyph;
        QPointF at;
        QRectF words; ///< null: nothing is written beside it
        QRectF area; ///< all of it

        bool looksLike(const Flying& other) const;
    };

    /// The left button, while it is down.
    struct Press {
        QPointF from, at;
        QString node; ///< that can be dragged
        bool isDrag = false;
    };

    // Positions are in the widget's pixels; areas, boxes and ways in the picture's own.
    QPointF inPicture(const QPointF& position) const;
    std::string cardAt(const QPointF& position) const;
    QString nodeAt(const QPointF& position) const;
    const lab::picture::Frame* frameAt(const QPointF& position, bool byTitle) const;
    std::vector<lab::LinkView> linksAt(const QPointF& position) const;
    std::vector<lab::LinkView> linksBehind(const std::function<bool(const lab::LinkView&)>& wanted) const;
    QString messageAt(const QPointF& position) const; ///< in words, if one is held there
    QString tipAt(const QPointF& position) const;
    QString nodeTip(const lab::NodeView& view) const;
    void click(const QPointF& position, bool forMenu);
    void dragTo(const QPointF& position);
    void moveSelection(const QPointF& direction);
    void selectNextLink();
    void selectNextFrame();
    void openSelected(bool forMenu);
    void selectPart(const std::optional<lab::LinkView>& link, const std::optional<lab::picture::Frame>& frame);
    void setHovered(const std::string& card);

    void layOut();
    void layOutIn(QRectF room);
    void invalidate(); ///< all of it
    void invalidate(const QRectF& area);
    void invalidateCard(const std::string& card);
    void invalidateChanges(const lab::picture::Plan& before);
    void invalidateChanges(const PictureState& before);
    /// Null for a plain card.
    const HeldState* shownStateOf(const std::string& node) const { return m_showsState ? m_state.of(node) : nullptr; }
    std::string cardName(const QString& node) const; ///< empty if it has none
    lab::LinkView lineOf(lab::LinkView link) const; ///< between the cards of its ends
    const lab::picture::Way& way(const lab::LinkView& line) const;
    QRectF boxOf(const lab::NodeView& card) const;

    void prepareStatic();
    void paintStale();
    void paintStatic(QPainter& painter, const QRectF& area) const;
    void paintGrid(QPainter& painter, const QRectF& area) const;
    void paintFrameSigns(QPainter& painter, const QRectF& area) const;
    void paintPanelHint(QPainter& painter) const;
    void paintDragged(QPainter& painter) const;
    std::vector<QPointF> linePoints() const;
    void placeLabels();
    void placeFault(const lab::LinkView& link, LabelRoom& room, bool hasWords);
    void paintFault(QPainter& painter, const LinkLabel& label) const;
    void paintGround(QPainter& painter, const QRectF& box, const lab::NodeView& view, qreal radius) const;
    qreal settledShare(const lab::NodeView& view) const;
    void paintNode(QPainter& painter, const lab::NodeView& view) const;
    void paintCard(QPainter& painter, const lab::NodeView& view) const;
    /// Returns what is left of the card above it.
    QRectF paintBand(QPainter& painter, const QRectF& card, const lab::NodeView& view) const;
    void paintPhone(QPainter& painter, const lab::NodeView& view) const;
    void paintLarge(QPainter& painter, const lab::NodeView& view) const;
    void paintTarget(QPainter& painter, const lab::NodeView& view) const;
    void paintJob(QPainter& painter, const lab::NodeView& view) const;
    void paintChip(QPainter& painter, const QRectF& box, const lab::NodeView& view) const;
    void paintSmall(QPainter& painter, const lab::NodeView& view) const;
    void paintPill(QPainter& painter, const QRectF& box, const lab::NodeView& view) const;
    void placeMessages();
    bool isStateOnItsWay(const MovingGlyph& message) const;
    bool isLostAtCut(const MovingGlyph& message) const;
    Flying placed(const MovingGlyph& message, std::vector<QRectF>& written) const;
    void paintMessage(QPainter& painter, const Flying& message) const;
    void updateAccessibility();

    lab::SnapshotPtr m_snapshot;
    lab::picture::Scene m_scene;
    PicturePort* m_port = nullptr;
    PictureState m_state;
    bool m_showsState = false, m_showsBands = false;
    qreal m_scale = 1;
    int m_topRoom = 0, m_usedWidth = 0;
    QSize m_panelRoom{0, 0};
    bool m_isPanelOpen = false;
    CardForm m_form;
    QString m_selected; ///< a node
    std::optional<lab::LinkView> m_link; ///< that is selected beside it
    std::optional<lab::picture::Frame> m_frame; ///< likewise
    std::string m_hovered; ///< a card
    std::optional<Press> m_press;
    std::set<lab::LinkLayer> m_hiddenLayers;
    NodeMarks m_marks;
    std::vector<lab::LinkView> m_missing;
    bool m_isStill = false;
    bool m_isFar = false, m_isMovable = false;
    bool m_isReadOnly = false;
    bool m_isDropWanted = false; ///< a new node hovers over it
    QPixmap m_static;
    QRegion m_stale; ///< of m_static, in the widget's pixels
    std::optional<lab::picture::Figures> m_figures; ///< its frames and lines
    std::vector<LinkLabel> m_labels; ///< of m_static
    bool m_areLabelsStale = true;
    mutable std::map<std::tuple<std::string, std::string, lab::LinkLayer>, lab::picture::Way> m_ways;
    std::vector<MovingGlyph> m_glyphs;
    std::vector<Flying> m_flying; ///< those of them that are shown
};

} // namespace halab::app
