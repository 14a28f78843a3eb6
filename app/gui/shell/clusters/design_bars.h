#pragma once

// The two bars of a user's own cluster: the commands in the header, and the verdict below the picture.

#include <QFrame>

class QToolButton;

namespace halab::app {

class ElidedLabel;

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

/// Has the verdict's sentence, which thus stays in view while the side panel shows a form.
class VerdictBar : public QFrame {
    Q_OBJECT
public:
    explicit VerdictBar(QWidget* parent);

    /// `role` is the text's style.
    void setSentence(const QString& text, const QString& role);

Q_SIGNALS:
    void detailsRequested();

private:
    ElidedLabel* m_text;
};

} // namespace halab::app
