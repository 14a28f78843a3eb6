#pragma once

// Turns drags in the topology view into edits of the cluster. A drag from a card's handle draws a link. A dragged card
// moves to the machine or zone under it, swaps places with a card of its kind, or links to a card of another kind.

#include "gui/operate/editor/editor_overlay.h"

#include <QObject>

class QMouseEvent;

namespace halab::app {

class TopologyEditor : public QObject {
    Q_OBJECT

public:
    /// Creates a disabled editor as a child of `view`.
    explicit TopologyEditor(TopologyView& view);

    void setEnabled(bool isEnabled);
    /// Sets the specs of the nodes in the view, which determine the possible links.
    void setNodes(std::vector<lab::NodeSpec> nodes);
    const std::vector<lab::NodeSpec>& nodes() const { return m_nodes; }
    /// Adds `node` to the nodes that are selected together, or takes it out.
    void toggleInGroup(const std::string& node);
    /// Returns `edit` for the whole group, if it moves or removes one of its nodes.
    lab::DesignEdit extendToGroup(lab::DesignEdit edit) const;
    EditorOverlay& overlay() const { return *m_overlay; }

Q_SIGNALS:
    void editRequested(const halab::lab::DesignEdit& edit);
    /// Emitted when a drag reaches a valid end of a link, with the edit that a drop would request.
    void linkPreviewed(const halab::lab::DesignEdit& edit);
    void previewEnded();
    void dropRefused(const QString& reason);
    /// Emitted on a click on a handle, which offers the links without a drag.
    void linkMenuRequested(const QString& node, const QPoint& globalPosition);
    void markPressed(std::size_t spot, const QPoint& globalPosition);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Drag {
        std::string node;
        QPointF start;
        bool isFromHandle = false, hasMoved = false;
        std::vector<lab::DesignLink> possibleLinks = {};
        std::optional<lab::DesignEdit> edit = {}; ///< What a drop at the current position would do.
        QString refusal = {}; ///< Why the card at the current position takes no link.
    };

    // These return true if the view must not get the event.
    bool press(const QMouseEvent& event);
    bool move(const QMouseEvent& event);
    bool release(const QMouseEvent& event);
    void endDrag();
    std::optional<lab::DesignLink> linkAt(const Drag& drag, const QPointF& position) const;
    /// Returns the edit for a drop at the position of `picture`, and completes `picture`.
    std::optional<lab::DesignEdit> findDrop(const Drag& drag, DragPicture& picture) const;
    /// Returns why no link can end at `to`, or an empty string if that is no other node.
    QString explainRefusal(const std::string& from, const std::string& to) const;
    QString linkLabel(const lab::DesignLink& link) const;

    TopologyView& m_view;
    EditorOverlay* m_overlay;
    std::vector<lab::NodeSpec> m_nodes;
    std::optional<Drag> m_drag;
};

} // namespace halab::app
