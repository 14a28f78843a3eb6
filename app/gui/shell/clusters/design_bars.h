#pragma once

// The commands of a user's own cluster in the header.

#include <QWidget>

class QToolButton;

namespace halab::app {

/// Undo, Redo, Fire an alert, Save and Export.
class DesignCommandBar : public QWidget {
    Q_OBJECT
public:
    explicit DesignCommandBar(QWidget* parent);

    /// Names the steps that Undo and Redo would take. An empty name disables the button.
    void setHistory(const QString& undoName, const QString& redoName);
    /// Hides the buttons that do not fit into `width` pixels. The menu has the same commands.
    void setRoom(int width);
    QToolButton* fireButton() const { return m_fire; }

Q_SIGNALS:
    void historyStepRequested(int direction); ///< -1 is undo, and 1 is redo.
    void saveRequested();
    void exportRequested();

private:
    QToolButton *m_undo, *m_redo, *m_fire, *m_save, *m_export;
};

} // namespace halab::app
