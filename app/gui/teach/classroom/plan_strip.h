#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class ClassDesk;
class WrapLabel;

/// Shows the teacher the current plan item with its end time, the next item, and a button to start that.
class PlanStrip : public QFrame {
    Q_OBJECT

public:
    explicit PlanStrip(ClassDesk& desk, QWidget* parent = nullptr);

Q_SIGNALS:
    void nextWanted();
    void planWanted();

private:
    void refresh();

    ClassDesk& m_desk;
    WrapLabel* m_now;
    WrapLabel* m_then;
    QPushButton* m_next;
    QPushButton* m_plan;
};

} // namespace halab::app
