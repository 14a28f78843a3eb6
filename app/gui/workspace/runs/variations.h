#pragma once

// Simulates and shows variations of an exercise in the calm view. A step's slider or a “What if” fork requests the
// variation. The result temporarily covers the student's lab beside the guide. The lab is not affected, and reappears
// when the step changes.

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
    /// Starts simulating a variation. For a slider, `index` is the exercise step and `value` is an index into the
    /// slider's values. For a “What if”, `index` is an index into GuideView::forks and `value` is std::nullopt.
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
