#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;

namespace halab::app {

class WrapLabel;

/// A card that introduces the program to users who haven't done an exercise yet.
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
