#pragma once

#include <QAbstractButton>

namespace halab::app {

/// An expression to be tried, and below it what it tells. Breaks into lines.
class ExampleButton : public QAbstractButton {
    Q_OBJECT

public:
    ExampleButton(const QString& expression, const QString& about, QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {80, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void enterEvent(QEnterEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    QRect expressionRect(int width) const;
    QRect aboutRect(int width) const;

    QString m_about;
};

} // namespace halab::app
