#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;

namespace halab::app {

class WrapLabel;

/// What the program is and how one works with it, for who has not done an exercise yet.
class FirstSteps : public QFrame {
    Q_OBJECT

public:
    explicit FirstSteps(QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void dress();

    QBoxLayout* m_steps;
    QList<WrapLabel*> m_headings;
    QLabel* m_badge;
};

} // namespace halab::app
