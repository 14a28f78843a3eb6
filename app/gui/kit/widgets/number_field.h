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
    void entered();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* makeButton(const char* name, const QString& text, int steps);
    int buttonWidth() const;
    void applyTheme();
    /// Disables − at the minimum and + at the maximum.
    void showLimits();

    QToolButton* m_less = nullptr;
    QToolButton* m_more = nullptr;
};

} // namespace halab::app
