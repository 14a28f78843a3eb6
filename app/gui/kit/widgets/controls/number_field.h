#pragma once

#include <QDoubleSpinBox>

class QToolButton;

namespace halab::app {

/// A number input with − and + buttons, for mouse users and anyone who doesn't know about the arrow keys. Pressing
/// Enter submits the value.
class NumberField : public QDoubleSpinBox {
    Q_OBJECT

public:
    explicit NumberField(QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    void submitted();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    int buttonWidth() const;
    void applyTheme();
    /// Disables − at the minimum and + at the maximum.
    void updateStepButtons();

    QToolButton* m_decrementButton = nullptr;
    QToolButton* m_incrementButton = nullptr;
};

} // namespace halab::app
