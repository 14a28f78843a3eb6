#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class ClassHost;
class WrapLabel;

/// Shows the teacher the current plan item with its end time, the next item, and a button to start that.
class PlanStrip : public QFrame {
    Q_OBJECT

public:
    explicit PlanStrip(ClassHost& classHost, QWidget* parent = nullptr);

Q_SIGNALS:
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
