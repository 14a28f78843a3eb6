#pragma once

// The column of icons beside the topology of a user's own cluster. Each adds a part.

#include "cluster/design/forms/design_form.h"
#include "exercise/design_edit.h"
#include "exercise/snapshot.h"

#include <QFrame>

#include <functional>
#include <vector>

class QMenu;
class QToolButton;

namespace halab::app {

class DesignPalette : public QFrame {
    Q_OBJECT
public:
    explicit DesignPalette(QWidget* parent);

    void setSnapshot(const lab::SnapshotPtr& snapshot) { m_snapshot = snapshot; }
    void focusFirstTile();

Q_SIGNALS:
    void editRequested(const halab::lab::DesignEdit& edit);
    void newPartRequested(halab::lab::PartKind kind); ///< Asks for the form of a new part.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    using IconRenderer = std::function<QPixmap(int side)>; ///< Uses the colours of the current theme.

    void addTile(QToolButton* tile, const QString& text, IconRenderer icon);
    void addNodeTile(lab::NodeKind kind);
    void addPartTile(
        lab::PartKind kind, const char* name, const QString& text, const QString& toolTip, IconRenderer icon);
    void fillMoreMenu(QMenu& menu);
    /// Leaves out the tiles' texts if the window is too low or too narrow for them.
    void fitTiles();

    std::vector<std::pair<QToolButton*, IconRenderer>> m_tiles;
    lab::SnapshotPtr m_snapshot;
};

} // namespace halab::app
