#pragma once

// The picture of the cluster: a card for each node, the links between them, and what travels along them. What stands
// still is painted into a pixmap, of which only those parts are painted again that change. What travels is drawn over
// it, and only where it was and where it is.
//
// Keyboard: arrows walk from node to node, Enter or Space selects, the menu key (or M) opens the
// node's verbs, Delete stops it, Esc chooses the cluster as a whole. Where many targets are one circle, Enter lists them.

#include "lab/exercise/snapshot.h"
#include "link/message_animator.h"
#include "link/node_mark.h"
#include "topology/card_form.h"
#include "topology/label_room.h"
#include "topology/link_ways.h"
#include "topology/picture_state.h"
#include "topology/target_crowd.h"

#include <QMap>
#include <QPixmap>
#include <QRegion>
#include <QSet>
#include <QWidget>

namespace halab::app {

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
    /// So many pixels at the top are for something that lies over the picture: no card and no line is there.
    void setTopRoom(int pixels);
    /// Shows that a new node can be let go here.
    void setDropWanted(bool on);
    void setMovable(bool on) { m_isMovable = on; }
    void setLayerVisible(lab::LinkLayer layer, bool visible);
    bool isLayerVisible(lab::LinkLayer layer) const { return !m_hiddenLayers.contains(int(layer)); }
    void clear();

    /// Where a node's card is, for tests and menus; empty if unknown.
    QRectF cardOf(const QString& node) const;
    const CardForm& cardForm() const { return m_form; }
    /// The line of a link, in the picture's own pixels.
    QPainterPath wayOf(const lab::LinkView& link) const;
    /// It is drawn now: its layer is shown, and it does not only hide others.
    bool isShown(const lab::LinkView& link) const;
    qreal scale() const { return m_scale; }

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
    void nodeDropped(const QString& node, const QString& place);
    void stopWanted(const QString& node);
    void laidOut(); ///< other nodes, other state or another size

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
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

    QSizeF room() const { return QSizeF(size()) / m_scale; } ///< in the picture's own pixels
    QString nodeAt(const QPointF& position) const;
    const lab::LinkView* linkAt(const QPointF& position) const;
    QString messageAt(const QPointF& position) const; ///< in words, if one is held there
    void moveSelection(const QPointF& direction);
    void layOut();
    bool makeRoomForBands(const QSizeF& room);
    void invalidate(); ///< all of it
    void invalidate(const QRectF& area); ///< in the picture's own pixels
    void invalidateNode(const QString& place);
    void invalidateChanges(const lab::Snapshot& before);
    void invalidateChanges(const PictureState& before);
    /// Null for a plain card.
    const HeldState* shownStateOf(const std::string& node) const { return m_showsState ? m_state.of(node) : nullptr; }
    /// Where links begin and end: a card's edge, a target's circle, a shape.
    QRectF rimOf(const QString& node) const;

    void paintStale();
    void paintStatic(QPainter& painter, const QRectF& area) const;
    void paintGrid(QPainter& painter, const QRectF& area) const;
    void paintLink(QPainter& painter, const lab::LinkView& link, const QRectF& area) const;
    void paintArrow(QPainter& painter, const QPainterPath& way, const QColor& color) const;
    std::vector<QPointF> linePoints() const;
    bool isFaultTold(const lab::LinkView& link) const;
    bool isLookedAt(const lab::LinkView& link) const; ///< an end of it is
    static bool isBusy(const lab::Snapshot& snapshot, const lab::LinkView& link);
    void placeLabels();
    void placeFault(const lab::LinkView& link, LabelRoom& room, bool hasWords);
    void paintFault(QPainter& painter, const LinkLabel& label) const;
    void paintGround(QPainter& painter, const QRectF& box, const lab::NodeView& view, qreal radius) const;
    void setHovered(const QString& node);
    qreal settledShare(const lab::NodeView& view) const;
    void paintNode(QPainter& painter, const lab::NodeView& view) const;
    void paintCard(QPainter& painter, const lab::NodeView& view) const;
    /// Returns what is left of the card above it.
    QRectF paintBand(QPainter& painter, const QRectF& card, const lab::NodeView& view) const;
    void paintPhone(QPainter& painter, const lab::NodeView& view) const;
    void paintLarge(QPainter& painter, const lab::NodeView& view) const;
    void paintTarget(QPainter& painter, const lab::NodeView& view) const;
    void paintChip(QPainter& painter, const QRectF& box, const lab::NodeView& view) const;
    void paintSmall(QPainter& painter, const lab::NodeView& view) const;
    void paintPill(QPainter& painter, const QRectF& box, const lab::NodeView& view) const;
    void placeMessages();
    bool isStateOnItsWay(const MovingGlyph& message) const;
    bool isLostAtCut(const MovingGlyph& message) const;
    Flying placed(const MovingGlyph& message, std::vector<QRectF>& written) const;
    void paintMessage(QPainter& painter, const Flying& message) const;
    const lab::NodeView* node(const QString& name) const;
    void updateAccessibility();

    /// The targets that are one circle, by their names: to choose one, or to open its menu.
    void showCrowd(const QPoint& at, bool forMenu);
    QString crowdText() const;
    void paintCrowd(QPainter& painter, const QRectF& rim, const lab::NodeView& view) const;

    lab::SnapshotPtr m_snapshot; ///< with one node for many targets
    TargetCrowd m_crowd;
    PictureState m_state;
    bool m_showsState = false, m_showsBands = false;
    qreal m_scale = 1;
    int m_topRoom = 0;
    QMap<QString, QRectF> m_cards; ///< the picture's own pixels
    CardForm m_form;
    LinkWays m_ways;
    QString m_layoutKey; ///< node names; a change lays out again
    QString m_selected;
    QString m_hovered;
    QSet<int> m_hiddenLayers;
    NodeMarks m_marks;
    std::vector<lab::LinkView> m_missing;
    bool m_isStill = false;
    bool m_isFar = false, m_isMovable = false;
    bool m_isReadOnly = false;
    bool m_isDropWanted = false; ///< a new node hovers over it
    QPixmap m_static;
    QRegion m_stale; ///< of m_static, in the widget's pixels
    std::vector<LinkLabel> m_labels; ///< of m_static
    std::vector<MovingGlyph> m_glyphs;
    std::vector<Flying> m_flying; ///< those of them that are shown
};

} // namespace halab::app
