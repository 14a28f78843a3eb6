#pragma once

// The teacher's view of the class: who is where, who needs help, what they answered.

#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/seat_order.h"
#include "gui/teach/classroom/seat_view.h"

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
class PageNotice;
class SeatGrid;
class SeatPanel;
class SeatTable;
class SeatWatch;
class StepSpread;
class WallView;
class WrapLabel;

class ClassPage : public QWidget {
    Q_OBJECT

public:
    explicit ClassPage(ClassDesk& desk, QWidget* parent = nullptr);
    ~ClassPage() override;

    enum class Filter { All, Stuck, Done };
    void setFilter(Filter filter);
    SeatGrid* grid() const { return m_grid; }
    SeatTable* table() const { return m_table; }
    SeatPanel* panel() const { return m_panel; }
    SeatWatch* watch() const { return m_watch; }
    /// Cards or a table; the same for who looks at a student's lab.
    void toggleTable();
    /// That seat's lab, in the place of the seats; 0 = the seats again.
    void look(int seat);
    QString status() const; ///< "23 of 24 seats are here · 5 are done · 3 are stuck"
    void focusFirst();
    /// Asks for a file and writes the results.
    void saveResults();
    /// What the class sees on the projector (wall_view.h); again: not any more.
    void toggleWall();
    void closeWall();
    WallView* wall() const { return m_wall.get(); } ///< null while it is not shown

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void closeWanted();
    void exerciseWanted(); ///< another one for the class
    void sendingWanted(); ///< the exercise as it is now
    void nextWanted(); ///< what the plan has next
    void planWanted(); ///< to make or change the plan of the day
    void papersWanted(); ///< certificates and the report of the class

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
    void addChips(QVBoxLayout& column);
    void connectSeats();
    void connectPanel();
    QFrame* makeFoot();
    void beginClass();
    void showLesson();
    void showInvitation();
    void refresh();
    QList<SeatView> seatsNow(); ///< all, as they sit
    void showSeats(const QList<SeatView>& seats);
    void showPanel();
    void offerToSave();
    bool isTable() const { return m_wantsTable.value_or(m_all > cardsMax); }
    void freezeAll();
    void applyTheme();
    std::vector<int> seatsOf(const QList<int>& chosen) const { return {chosen.begin(), chosen.end()}; }

    ClassDesk& m_desk;
    static constexpr int cardsMax = 60; ///< more seats are a table, unless somebody wants cards

    Filter m_filter = Filter::All;
    SeatOrder m_order;
    std::optional<bool> m_wantsTable;
    int m_looked = 0; ///< whose lab is shown; 0 = nobody's
    std::unique_ptr<WallView> m_wall;
    int m_here = 0, m_stuck = 0, m_done = 0, m_hindered = 0, m_all = 0;
    bool m_isFrozen = false;

    QToolButton* m_back = nullptr;
    ElidedLabel* m_exercise = nullptr;
    QLabel* m_clock = nullptr;
    QPushButton* m_next = nullptr;
    QPushButton* m_freeze = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_close = nullptr;
    QToolButton* m_theme = nullptr;
    WrapLabel* m_invitation = nullptr;
    QLabel* m_code = nullptr;
    PageNotice* m_pageNotice = nullptr;
    QFrame* m_changed = nullptr;
    QList<QToolButton*> m_filters;
    StepSpread* m_spread = nullptr;
    QStackedWidget* m_stack = nullptr; ///< the seats, or the lab of one
    QScrollArea* m_scroll = nullptr;
    QToolButton* m_asTable = nullptr;
    SeatGrid* m_grid = nullptr;
    SeatTable* m_table = nullptr;
    SeatWatch* m_watch = nullptr;
    QLabel* m_empty = nullptr;
    AnswerCard* m_predicted = nullptr;
    AnswerCard* m_answered = nullptr;
    SeatPanel* m_panel = nullptr;
    QScrollArea* m_side = nullptr;
    ElidedLabel* m_status = nullptr;
};

} // namespace halab::app
