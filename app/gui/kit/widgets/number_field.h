#pragma once

#include <QDoubleSpinBox>

class QToolButton;

namespace halab::app {

/// A number with − and + beside it: for the mouse, and for who does not know what the arrow keys do. Enter says that
/// the number is meant.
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
    void showLimits();

    QToolButton* m_less = nullptr;
    QToolButton* m_more = nullptr;
};

} // namespace halab::app
