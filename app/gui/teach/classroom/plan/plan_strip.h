#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class ClassHost;
class WrapLabel;

/// Shows the teacher the current item of the day's plan, its end time, and the next item. A button starts the next
/// item.
class PlanStrip : public QFrame {
    Q_OBJECT

public:
    explicit PlanStrip(ClassHost& classHost, QWidget* parent = nullptr);

Q_SIGNALS:
    void presentRequested();
    void nextPlanItemRequested();
    void editPlanRequested();

private:
    void refresh();

    ClassHost& m_classHost;
    WrapLabel* m_currentLabel;
    WrapLabel* m_nextLabel;
    QPushButton* m_startNextButton;
    QPushButton* m_editPlanButton;
};

} // namespace halab::app
