#pragma once

// In a small window the finished steps are numbers in a row; each opens its step above the current one.

#include <QAbstractButton>
#include <QWidget>

namespace halab::app {

class StepCard;

/// A finished step as its number.
class StepNumber : public QAbstractButton {
    Q_OBJECT

public:
    StepNumber(int number, QWidget* parent);
    /// `name`: of the step's title, for who cannot see it.
    void show(const QString& title, const QString& name, bool isOpen);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    bool m_isOpen = false;
};

class StepNumbers : public QWidget {
    Q_OBJECT

public:
    explicit StepNumbers(QWidget* parent = nullptr);

    /// The steps of another exercise.
    void begin(const QList<StepCard*>& cards);
    /// Shows each finished step either as its card or as its number. `isSmall`: there is no room for their titles.
    void arrange(bool isSmall);

private:
    QList<StepCard*> m_cards;
    QList<StepNumber*> m_numbers;
};

} // namespace halab::app
