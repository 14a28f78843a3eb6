#pragma once

// The row above the picture of a user's own cluster: the tiles that add its parts.

#include "cluster/design/forms/design_form.h"
#include "exercise/design_edit.h"
#include "exercise/snapshot.h"

#include <QFrame>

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

private:
    QToolButton* addButton(const char* name, const QString& text);
    void addNodeTile(lab::NodeKind kind);
    void addPartTile(lab::PartKind kind, const char* name, const QString& text, const QString& toolTip);
    void fillMoreMenu(QMenu& menu);

    QLayout* m_tiles;
    lab::SnapshotPtr m_snapshot;
};

} // namespace halab::app
