#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QLabel;
class QSlider;

namespace halab::app {

class WrapLabel;

/// The "Try it yourself" box of a finished step: a slider for one setting, and the simulated outcome of its value.
class SliderBox : public QWidget {
    Q_OBJECT

public:
    SliderBox(const lab::SliderView& slider, QWidget* parent);

    /// Shows `text`, the outcome of simulating the chosen slider value. If `text` is empty, shows an explanation of the
    /// slider instead.
    void showOutcome(const QString& text);

Q_SIGNALS:
    /// Emitted when the student picks a slider value. `index` is its position in SliderView::values.
    void valueChosen(int index);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showValue();

    lab::SliderView m_view;
    QLabel* m_valueLabel;
    QSlider* m_slider;
    WrapLabel* m_outcome;
};

} // namespace halab::app
