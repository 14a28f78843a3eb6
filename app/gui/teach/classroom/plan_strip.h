#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class ClassDesk;
class WrapLabel;

/// What the class does now and until when, what comes next, and the button that begins it.
class PlanStrip : public QFrame {
    Q_OBJECT

public:
    explicit PlanStrip(ClassDesk& desk, QWidget* parent = nullptr);

Q_SIGNALS:
    void nextWanted();
    void planWanted(); ///< to make or change it

private:
    void refresh();

    ClassDesk& m_desk;
    WrapLabel* m_now;
    WrapLabel* m_then;
    QPushButton* m_next;
    QPushButton* m_plan;
};

} // namespace halab::app
