#pragma once

#include "gui/learn/course/lab_info.h"
#include "gui/teach/classroom/plan/day_plan.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;
class QToolButton;

namespace halab::app {

class PlanModel;
class Stepper;
class WrapLabel;

/// Edits the plan of a course day. Shows the available exercises next to the planned items and their times.
class PlanDialog : public QDialog {
    Q_OBJECT

public:
    PlanDialog(const CourseInfo& course, const DayPlan& plan, QWidget* parent = nullptr);

    DayPlan plan() const;
    void accept() override; ///< Closes the dialog only if the start time is valid.

private:
    QWidget* makeHeader();
    QWidget* makeExerciseList(const CourseInfo& course);
    QWidget* makeTrackChooser(const CourseInfo& course, QWidget* parent);
    QWidget* makePlan();
    QWidget* makeTools();
    void setPlanned(const LabInfo& lab, bool isPlanned);
    /// Applies `command` to the plan and then selects `row`. `command` may be empty.
    void editPlan(const std::function<void(DayPlan&)>& command, int row);
    void moveSelectedItem(int offset);
    void refresh();
    int selectedRow() const;

    PlanModel* m_model;
    QLineEdit* m_course = nullptr;
    QLineEdit* m_start = nullptr;
    QMap<QString, QCheckBox*> m_labCheckBoxes; ///< The check box of each lab, keyed by lab ID.
    QTableView* m_table = nullptr;
    Stepper* m_minutes = nullptr;
    QToolButton* m_up = nullptr;
    QToolButton* m_down = nullptr;
    QPushButton* m_remove = nullptr;
    WrapLabel* m_summaryLabel = nullptr;
};

/// Parses a time such as "9:00", "9.30", "0915" or "9". Returns an invalid QTime for anything else.
QTime parseTimeOfDay(const QString& text);

} // namespace halab::app
