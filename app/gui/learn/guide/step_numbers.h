#pragma once

// In a small window, finished steps collapse into a row of numbered buttons. Each button expands its step above the
// current one.

#include <QAbstractButton>
#include <QWidget>

namespace halab::app {

class StepCard;

/// A round, numbered button that represents a finished step.
class StepNumberButton : public QAbstractButton {
    Q_OBJECT

public:
    StepNumberButton(int number, QWidget* parent);
    /// `title` becomes the tooltip, and `name` the accessible name.
    void show(const QString& title, const QString& name, bool isExpanded);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    bool m_isExpanded = false;
};

class StepNumberRow : public QWidget {
    Q_OBJECT

public:
    explicit StepNumberRow(QWidget* parent = nullptr);

    /// Recreates the buttons for the steps of a new exercise.
    void setCards(const QList<StepCard*>& cards);
    /// Shows finished steps as numbered buttons if `isCompact` is true, and as cards otherwise.
    void updateVisibility(bool isCompact);

private:
    QList<StepCard*> m_cards;
    QList<StepNumberButton*> m_buttons;
};

} // namespace halab::app
