#pragma once

// The teacher's overview of the class: each student's progress, who needs help, and their answers.

#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/seats/seat_view.h"

#include <QWidget>

#include <memory>
#include <optional>

class QFrame;
class QLabel;
class QPushButton;
class QScrollArea;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class AnswerCard;
class ElidedLabel;
class WebBuildNotice;
class SeatGrid;
class SeatPanel;
class SeatTable;
class SeatWatch;
class StepDistributionBar;
class VoteCard;
class WallView;
class WrapLabel;

class ClassPage : public QWidget {
    Q_OBJECT

public:
    explicit ClassPage(ClassHost& classHost, QWidget* parent = nullptr);
    ~ClassPage() override;

    enum class Filter { All, Stuck, Done };
    void setFilter(Filter filter);
    SeatGrid* grid() const { return m_grid; }
    SeatTable* table() const { return m_table; }
    SeatPanel* panel() const { return m_panel; }
    SeatWatch* watch() const { return m_watch; }
    /// Shows the students as cards or as a table. Also switches a watched student's lab between the topology view and
    /// its table.
    void toggleTable();
    /// Replaces the list of students with the lab of one student. `seat` is that student's seat number. Pass 0 to
    /// return to the list.
    void watchSeat(int seat);
    QString status() const; ///< Returns a summary such as "23 of 24 students connected · 5 done · 3 stuck".
    void focusFirst();
    /// Asks the teacher for a file name, and saves the class's results as XLSX or CSV.
    void saveResults();
    /// Opens or closes the class's projector view (WallView).
    void toggleWall();
    void closeWall();
    WallView* wall() const { return m_wall.get(); } ///< Returns the projector view, or nullptr if it is closed.

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void closeRequested();
    void presentRequested(); ///< The teacher wants to show the demo of the class's exercise.
    void changeExerciseRequested(); ///< The teacher wants to choose another exercise for the class.
    void resendRequested(); ///< The teacher wants to send the modified exercise to the students again.
    void nextPlanItemRequested();
    void editPlanRequested();
    void saveDocumentsRequested(); ///< The teacher wants to save the certificates and the class report.

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QFrame* makeTopBar();
    QFrame* makeInvitation();
    QFrame* makeChangeNotice();
    QWidget* makeSeats();
    void addFilterButtons(QVBoxLayout& column);
    void connectSeats();
    void connectPanel();
    QFrame* makeFooter();
    void beginClass();
    void showLesson();
    void showInvitation();
    void refresh();
    QList<SeatView> buildSeatViews(); ///< Returns the view data of all seats, in display order.
    void showSeats(const QList<SeatView>& seats);
    void showPanel();
    void showSaveMenu();
    bool isTable() const { return m_wantsTable.value_or(m_seatCount > cardsMax); }
    void toggleFreezeAll();
    void applyTheme();
    std::vector<int> toSeatVector(const QList<int>& chosen) const { return {chosen.begin(), chosen.end()}; }

    ClassHost& m_classHost;
    /// The largest class for which student cards are the default view. A larger class is shown as a table by default.
    static constexpr int cardsMax = 60;

    Filter m_filter = Filter::All;
    /// The seat numbers in the order that the teacher has arranged. It lasts while the class is open, and includes
    /// students who are offline or filtered out.
    QList<int> m_seatOrder;
    /// The teacher's choice of table or cards; std::nullopt to decide by class size.
    std::optional<bool> m_wantsTable;
    /// The seat number of the student whose lab is shown, or 0 if the teacher is watching nobody.
    int m_watchedSeat = 0;
    std::unique_ptr<WallView> m_wall;
    /// The number of students in each state; m_seatCount is the total. "Blocked" students could not open the exercise.
    int m_connectedCount = 0, m_stuckCount = 0, m_doneCount = 0, m_blockedCount = 0, m_seatCount = 0, m_phoneCount = 0;
    bool m_isFrozen = false;

    QToolButton* m_back = nullptr;
    ElidedLabel* m_exercise = nullptr;
    QLabel* m_clock = nullptr;
    QPushButton* m_freeze = nullptr;
    QPushButton* m_save = nullptr;
    QToolButton* m_theme = nullptr;
    WrapLabel* m_invitation = nullptr;
    QLabel* m_joinCode = nullptr;
    WebBuildNotice* m_pageNotice = nullptr;
    QFrame* m_labChangedNotice = nullptr;
    QList<QToolButton*> m_filters;
    StepDistributionBar* m_stepDistribution = nullptr;
    /// Switches between the overview of all students and the view of one student's lab.
    QStackedWidget* m_stack = nullptr;
    QScrollArea* m_scroll = nullptr;
    QToolButton* m_asTable = nullptr;
    SeatGrid* m_grid = nullptr;
    SeatTable* m_table = nullptr;
    SeatWatch* m_watch = nullptr;
    QLabel* m_emptyLabel = nullptr;
    AnswerCard* m_predictionsCard = nullptr;
    AnswerCard* m_answersCard = nullptr;
    VoteCard* m_voteCard = nullptr;
    SeatPanel* m_panel = nullptr;
    QScrollArea* m_sideScrollArea = nullptr;
    ElidedLabel* m_status = nullptr;
};

} // namespace halab::app
