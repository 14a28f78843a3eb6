#pragma once

// In a small window, finished steps collapse into a row of numbered buttons. Each button expands its step above the
// current one.

#include <QAbstractButton>
#include <QWidget>

namespace halab::app {

class StepCard;

/// A round, numbered button that represents a finished step.
class StepNumber : public QAbstractButton {
    Q_OBJECT

public:
    StepNumber(int number, QWidget* parent);
    /// `title` becomes the tooltip, and `name` the accessible name.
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

    /// Recreates the buttons for the steps of a new exercise.
    void begin(const QList<StepCard*>& cards);
    /// Shows finished steps as numbered buttons if `isCompact` is true, and as cards otherwise.
    void arrange(bool isSmall);

private:
    QList<StepCard*> m_cards;
    QList<StepNumber*> m_numbers;
};

} // namespace halab::app
