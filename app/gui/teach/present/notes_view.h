#pragma once

// The presenter's window: a preview of the projector, the position in the lesson, and the speaker notes for the current
// scene.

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
class SceneView;
class ScoreBar;
class WrapLabel;

class NotesView : public QWidget {
    Q_OBJECT

public:
    explicit NotesView(Presenter& presenter, QWidget* parent = nullptr);

    /// Updates the selector to match what the projector shows. std::nullopt means that the projector shows the scene's
    /// own subject.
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
    void showEvent(QShowEvent* event) override;

private:
    QFrame* makeHeader();
    QFrame* makeProjectorPreview();
    QFrame* makeSceneList();
    QFrame* makeNotes();
    QFrame* makeFooter();
    void showScene();
    void showSceneList();
    void showNotes();
    void showPreview();
    void showTime();
    void fillContentSelector();
    void fillStepMenu();
    void setEditing(bool on);
    void zoomNotes(int steps);
    void applyTheme();
    /// Returns the text to show if the scene has no speaker notes: what a student would read there. For a question,
    /// the step's hints are added.
    QString defaultNotes() const;
    /// Returns the paragraphs of the notes that would otherwise stay hidden. The opening scene lists those that match
    /// nothing, and the last scene those that no scene has shown.
    QStringList unplacedNotes() const;
    QString nextSceneText() const;

    Presenter& m_presenter;
    LessonNotes m_notes;
    QString m_notesLabId;
    QBoxLayout* m_columns = nullptr;
    ElidedLabel* m_title = nullptr;
    QLabel* m_elapsedLabel = nullptr;
    ScoreBar* m_timeBar = nullptr;
    QLabel* m_clock = nullptr;
    QPushButton* m_endButton = nullptr;
    SceneView* m_preview = nullptr;
    QLabel* m_projectorStateLabel = nullptr;
    QLabel* m_privacyLabel = nullptr;
    QComboBox* m_contentSelector = nullptr;
    QList<ProjectorContent> m_contentChoices;
    WrapLabel* m_sentence = nullptr;
    QLabel* m_positionLabel = nullptr;
    QTableWidget* m_sceneList = nullptr;
    QToolButton* m_beginAtButton = nullptr;
    QPushButton* m_next = nullptr;
    QToolButton* m_back = nullptr;
    QToolButton* m_replayButton = nullptr;
    QToolButton* m_blackScreenButton = nullptr;
    QStackedWidget* m_pages = nullptr;
    QLabel* m_notesLabel = nullptr;
    QPlainTextEdit* m_editor = nullptr;
    QPushButton* m_edit = nullptr;
    /// Identifies the speaker notes that are being edited. This is one of lab::Scene::noteKeys.
    QString m_editedKey;
    QString m_storyboardNote; ///< What the lab says about the scene whose note is being edited.
    WrapLabel* m_nextSceneLabel = nullptr;
    ElidedLabel* m_status = nullptr;
    qreal m_notesScale = 1.4;
    QTimer m_clockTimer;
};

} // namespace halab::app
