#pragma once

// The presenter's window: a preview of the projector, the position in the lesson, and the speaker notes for the current
// moment.

#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/projector_content.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QBoxLayout;
class QComboBox;
class QFrame;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;
class QTableWidget;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class Presenter;
class ScoreBar;
class TopologyView;
class WrapLabel;

class NotesView : public QWidget {
    Q_OBJECT

public:
    explicit NotesView(Presenter& presenter, QWidget* parent = nullptr);

    /// Updates the selector to match what the projector shows. std::nullopt means that the projector shows the default
    /// content of the current LessonMoment.
    void setProjectorContent(const std::optional<ProjectorContent>& content);
    /// Sets whether this window covers the projector view because there is only one screen.
    void setCovering(bool isCovering);
    /// Shows `text` in the status bar, for example the status of the class.
    void setStatus(const QString& text);
    /// Leaves the notes editor, if it is open, and saves the text.
    void finishEditing();

Q_SIGNALS:
    void projectorContentSelected(const std::optional<halab::app::ProjectorContent>& content);
    void stepRequested(int step); ///< Asks to restart the lab at `step`, with the earlier steps solved.

protected:
    /// Passes presentation keys such as the arrows and Enter to the presenter, whichever button has the focus.
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeHeader();
    QFrame* makeProjectorPreview();
    QFrame* makeMomentList();
    QFrame* makeNotes();
    QFrame* makeFooter();
    void showMoment();
    void showMomentList();
    void showNotes();
    void showTopology();
    void showTime();
    void fillContentSelector();
    void fillStepMenu();
    void setEditing(bool on);
    void zoomNotes(int steps);
    void applyTheme();
    /// Returns the text to show if the presentation's current pause point has no speaker notes. It consists of the
    /// pause point's details, any answer choices and the step's text. For a question, the step's hints are added.
    QString defaultNotes() const;
    QString nextMomentText() const;

    Presenter& m_presenter;
    LessonNotes m_notes;
    QString m_notesLabId;
    QBoxLayout* m_columns = nullptr;
    ElidedLabel* m_title = nullptr;
    QLabel* m_elapsedLabel = nullptr;
    ScoreBar* m_timeBar = nullptr;
    QLabel* m_clock = nullptr;
    QPushButton* m_endButton = nullptr;
    TopologyView* m_topology = nullptr;
    QLabel* m_projectorStateLabel = nullptr;
    QComboBox* m_contentSelector = nullptr;
    QList<ProjectorContent> m_contentChoices;
    WrapLabel* m_sentence = nullptr;
    QLabel* m_positionLabel = nullptr;
    QTableWidget* m_momentList = nullptr;
    QToolButton* m_beginAtButton = nullptr;
    QPushButton* m_next = nullptr;
    QToolButton* m_back = nullptr;
    QToolButton* m_replayButton = nullptr;
    QToolButton* m_blackScreenButton = nullptr;
    QStackedWidget* m_pages = nullptr;
    QLabel* m_notesLabel = nullptr;
    QPlainTextEdit* m_editor = nullptr;
    QPushButton* m_edit = nullptr;
    /// Identifies the speaker notes that are being edited. This is the LessonMoment::key of a pause point in the
    /// presentation.
    QString m_editedKey;
    WrapLabel* m_nextMomentLabel = nullptr;
    ElidedLabel* m_status = nullptr;
    qreal m_notesScale = 1.4;
    QTimer m_clockTimer;
};

} // namespace halab::app
