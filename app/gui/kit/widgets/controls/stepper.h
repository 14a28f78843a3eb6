#pragma once

#include <QSpinBox>

class QToolButton;

namespace halab::app {

/// A spin box for counts, with the number between − and + buttons. The arrow, + and − keys step the value, and digits
/// set it.
class Stepper : public QSpinBox {
    Q_OBJECT

public:
    explicit Stepper(QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }
    void stepBy(int steps) override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    /// Disables − at the minimum and + at the maximum.
    void updateStepButtons();

    QToolButton* m_decrementButton = nullptr;
    QToolButton* m_incrementButton = nullptr;
};

} // namespace halab::app
