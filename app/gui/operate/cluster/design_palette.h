#pragma once

// The top of the left pane of a user's own cluster: the tiles that add nodes, machines and zones, and undo and redo.

#include "exercise/design_edit.h"
#include "exercise/snapshot.h"

#include <QWidget>

class QGridLayout;
class QToolButton;
class QUndoStack;

namespace halab::app {

class DesignPalette : public QWidget {
    Q_OBJECT

public:
    explicit DesignPalette(QWidget* parent);

    void setSnapshot(const lab::SnapshotPtr& snapshot) { m_snapshot = snapshot; }
    /// Makes the buttons for undo and redo follow `history`.
    void showHistory(const QUndoStack& history);
    void focusFirstTile();

Q_SIGNALS:
    void editRequested(const halab::lab::DesignEdit& edit);
    void historyStepRequested(int direction); ///< -1 is undo, and 1 is redo.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* makeButton(const char* name, const QString& text);
    void addPlaceTiles();
    void elideUndoText();

    lab::SnapshotPtr m_snapshot;
    QGridLayout* m_grid;
    QList<QToolButton*> m_tiles;
    QToolButton *m_undo = nullptr, *m_redo = nullptr;
};

} // namespace halab::app
