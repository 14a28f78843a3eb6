#pragma once

// Handles a step's slider and the “What if” forks in the calm view. It has the variation simulated, and shows it beside
// the guide instead of the student's lab. That lab is not affected, and is shown again when the step changes.

#include "gui/workspace/runs/variation_view.h"

#include <QObject>

#include <optional>

namespace halab::app {

class GuidePanel;
class LabAccess;
class LabPanes;

class Variations : public QObject {
    Q_OBJECT

public:
    Variations(const LabAccess& lab, GuidePanel& guide, LabPanes& panes);

    void playFork(int index); ///< Plays the “What if” at `index` in GuideView::forks.
    /// Cancels or hides the variation and shows the student's lab again.
    void close();
    VariationView* view() const { return m_view; } ///< nullptr until the first variation is shown.

Q_SIGNALS:
    void outcomeShown(const QString& outcome);
    void failed(const QString& reason);

private:
    void playSliderValue(int step, int value);
    /// Starts a simulation. If `value` is set, it selects one of a slider's values, and `index` is the exercise step
    /// that has the slider. Otherwise `index` selects a “What if” in GuideView::forks.
    void play(int index, std::optional<std::size_t> value, const VariationView::Texts& texts);
    void show(const PlayedVariationPtr& played);
    void returnToGuide();

    const LabAccess& m_lab;
    GuidePanel& m_guide;
    LabPanes& m_panes;
    VariationPlayer m_player;
    VariationView* m_view = nullptr;
    VariationView::Texts m_texts; ///< Texts of the most recently requested variation.
    /// The exercise step whose slider requested the latest variation; -1 if that variation is a “What if”.
    int m_sliderStep = -1;
    int m_shownStep = -1; ///< The step that the guide is showing.
};

} // namespace halab::app
