#pragma once

// The presenter's window: a preview of the projector, the position in the lesson, and the speaker notes for the current
// moment.

#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/pair.h"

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

    /// Updates the selector to what the projector shows. std::nullopt stands for the moment's own content.
    void setPair(const std::optional<Pair>& pair);
    /// Sets whether this window covers the projector view because there is only one screen.
    void setCovering(bool isCovering);
    /// Shows `text` in the status bar, for example the status of the class.
    void setStatus(const QString& text);
    /// Leaves the notes editor, if it is open, and saves the text.
    void keepEdited();

Q_SIGNALS:
    void pairChosen(const std::optional<halab::app::Pair>& pair);
    void stepWanted(int step); ///< Asks to restart the lab at `step`, with the earlier steps solved.

protected:
    /// Passes presentation keys such as the arrows and Enter to the presenter, whichever button has the focus.
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeHead();
    QFrame* makeProjector();
    QFrame* makeMoments();
    QFrame* makeNotes();
    QFrame* makeFoot();
    void showMoment();
    void showList();
    void showNotes();
    void showPicture();
    void showTime();
    void fillPairs();
    void fillSteps();
    void edit(bool on);
    void enlargeNotes(int by);
    void applyTheme();
    QString defaultNotes() const; ///< Returns the step's text and hints, which are shown if the moment has no notes.
    QString comingText() const;

    Presenter& m_presenter;
    LessonNotes m_notes;
    QString m_notedLab;
    QBoxLayout* m_columns = nullptr;
    ElidedLabel* m_title = nullptr;
    QLabel* m_passed = nullptr;
    ScoreBar* m_bar = nullptr;
    QLabel* m_clock = nullptr;
    QPushButton* m_end = nullptr;
    TopologyView* m_picture = nullptr;
    QLabel* m_shown = nullptr;
    QComboBox* m_pairs = nullptr;
    QList<Pair> m_offered;
    WrapLabel* m_sentence = nullptr;
    QLabel* m_place = nullptr;
    QTableWidget* m_list = nullptr;
    QToolButton* m_begin = nullptr;
    QPushButton* m_next = nullptr;
    QToolButton* m_back = nullptr;
    QToolButton* m_again = nullptr;
    QToolButton* m_black = nullptr;
    QStackedWidget* m_pages = nullptr;
    QLabel* m_text = nullptr;
    QPlainTextEdit* m_editor = nullptr;
    QPushButton* m_edit = nullptr;
    QString m_edited; ///< Key of the moment whose notes are being edited.
    WrapLabel* m_coming = nullptr;
    ElidedLabel* m_status = nullptr;
    qreal m_notesScale = 1.4;
    QTimer m_seconds;
};

} // namespace halab::app
