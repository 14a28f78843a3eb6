#pragma once

// What the teacher sees: the projector's picture in small, where one is in the lesson, and the notes for this moment.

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

    void setPair(const std::optional<Pair>& pair);
    /// There is one screen: the projector shows what is under this.
    void setCovering(bool isCovering);
    /// What else the teacher should know, e.g. of the class.
    void setStatus(const QString& text);
    /// Ends writing, and keeps what was written.
    void keepEdited();

Q_SIGNALS:
    void pairChosen(const std::optional<halab::app::Pair>& pair);
    void stepWanted(int step); ///< the lab is to begin there, with the steps before it done

protected:
    /// Arrows and Enter go through the moments, whatever button has the focus.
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
    QString defaultNotes() const; ///< the step's text and hints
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
    QString m_edited; ///< the moment whose notes are being written
    WrapLabel* m_coming = nullptr;
    ElidedLabel* m_status = nullptr;
    qreal m_notesScale = 1.4;
    QTimer m_seconds;
};

} // namespace halab::app
