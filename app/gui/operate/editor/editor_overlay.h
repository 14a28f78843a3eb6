#pragma once

// A transparent layer over the topology view of a user's own cluster. It paints the link handles, the running drag,
// the followed way, the addresses that lead nowhere, and the weak spots. TopologyEditor handles the input.

#include "cluster/design/design_links.h"
#include "drill/weak_spots.h"

#include <QWidget>

#include <optional>
#include <set>
#include <vector>

namespace halab::app {

class TopologyView;

/// What a drag looks like at one moment.
struct DragPicture {
    std::string node; ///< The node at which the drag began.
    QPointF position;
    bool drawsLine = false;
    std::vector<std::string> validEnds = {}; ///< The nodes at which a link could end.
    QRectF target = {}; ///< The card or frame that a drop would affect; null if a drop would do nothing.
    QString label = {}; ///< What a drop would do. It may have several lines.
};

class EditorOverlay : public QWidget {
    Q_OBJECT

public:
    struct Mark {
        drill::WeakSpot::Place place;
        QString text;
        std::size_t spot = 0; ///< The index of its problem in the verdict.
    };

    /// Creates the overlay as a child of `view`. It follows the size of the view.
    explicit EditorOverlay(TopologyView& view);

    void setDrag(std::optional<DragPicture> drag);
    void setDeadAddresses(std::vector<lab::DeadAddress> addresses);
    /// Sets the nodes that are selected together.
    void setGroup(std::vector<std::string> nodes);
    const std::vector<std::string>& group() const { return m_group; }
    /// Sets the receivers that miss alerts while the followed one fires.
    void setInhibitedNodes(std::set<std::string> nodes);
    void setMarks(std::vector<Mark> marks);
    const std::vector<Mark>& marks() const { return m_marks; }

    // All positions are in the coordinates of the view.
    QPointF handleCenter(const std::string& node) const;
    /// Returns the first node of the card whose handle is at `position`, or an empty string.
    std::string handleAt(const QPointF& position) const;
    QRectF markRect(const Mark& mark) const; ///< Returns a null rectangle if its place is not in the picture.
    const Mark* markAt(const QPointF& position) const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRectF cardRect(const std::string& node) const;
    /// Returns the outline of a node, machine or zone, or a point on a link.
    std::optional<QRectF> placeRect(const drill::WeakSpot::Place& place) const;
    void paintWay(QPainter& painter) const;
    void paintHandles(QPainter& painter) const;
    void paintDeadAddresses(QPainter& painter) const;
    void paintMarks(QPainter& painter) const;
    void paintDrag(QPainter& painter, const DragPicture& drag) const;

    TopologyView& m_view;
    std::optional<DragPicture> m_drag;
    std::vector<lab::DeadAddress> m_deadAddresses;
    std::vector<Mark> m_marks;
    std::vector<std::string> m_group;
    std::set<std::string> m_inhibitedNodes;
};

} // namespace halab::app
