#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QLabel;
class QSlider;

namespace halab::app {

class WrapLabel;

/// "Try it yourself", in a finished step: one setting, and what came of the value that was chosen last.
class SliderBox : public QWidget {
    Q_OBJECT

public:
    SliderBox(const lab::SliderView& slider, QWidget* parent);

    /// Empty: no value is being tried.
    void showOutcome(const QString& text);

Q_SIGNALS:
    void chosen(int value); ///< by its place

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showValue();

    lab::SliderView m_view;
    QLabel* m_value;
    QSlider* m_slider;
    WrapLabel* m_outcome;
};

} // namespace halab::app
