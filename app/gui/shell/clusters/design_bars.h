#pragma once

// The two bars of a user's own cluster: the commands in the header, and the verdict below the picture.

#include <QFrame>

class QToolButton;

namespace halab::app {

class WrapLabel;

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

/// Says in one sentence what the findings and the search for weak spots show.
class VerdictBar : public QFrame {
    Q_OBJECT
public:
    explicit VerdictBar(QWidget* parent);

    /// `errors` is -1 before the first check.
    void setFindingCounts(int errors, int warnings);
    /// Shows the heading of the search while its button is checked. `role` is the text's style.
    void setSearchVerdict(const QString& text, const char* role);
    QToolButton* weakSpotsButton() const { return m_weakSpots; }

Q_SIGNALS:
    void drillRequested();
    void detailsRequested();

private:
    void updateText();

    WrapLabel* m_text;
    QToolButton* m_weakSpots;
    int m_errors = -1, m_warnings = 0;
    QString m_searchVerdict, m_searchRole;
};

} // namespace halab::app
